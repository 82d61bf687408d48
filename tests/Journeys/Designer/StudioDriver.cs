using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Playwright;

namespace Procedures.Journeys.Designer;

/// <summary>
/// Operates Elsa Studio as an administrator. It collects console errors, exceptions and requests to other hosts.
/// </summary>
internal sealed class StudioDriver
{
    /// <summary>
    /// Ends after the page's own timers of up to a second, however busy the machine is. Studio saves with such a timer.
    /// </summary>
    private const string LetTimersRun = """
        async () => {
          for (let tick = 0; tick < 10; tick++) await new Promise(done => setTimeout(done, 100));
        }
        """;

    private readonly ConcurrentQueue<string> errors = [];
    private readonly DesignerDriver designer;
    private int startedRequests;
    private int finishedRequests;

    private StudioDriver(DesignerDriver designer, string url)
    {
        this.designer = designer;
        Page.Request += (_, request) => RecordIfExternal(request.Url, url);
        Page.Request += (_, _) => Interlocked.Increment(ref startedRequests);
        Page.RequestFinished += (_, _) => Interlocked.Increment(ref finishedRequests);
        Page.RequestFailed += (_, _) => Interlocked.Increment(ref finishedRequests);
        Page.WebSocket += (_, socket) =>
            RecordIfExternal(socket.Url, url.Replace("http", "ws", StringComparison.Ordinal));
        Page.PageError += (_, error) => errors.Enqueue(error);
        // a rejected publication returns 400, which the browser also logs
        Page.Console += (_, message) =>
        {
            if (
                message.Type == "error"
                && !message.Text.Contains("the server responded with a status of 400", StringComparison.Ordinal)
            )
                errors.Enqueue(message.Text);
        };
    }

    public IPage Page => designer.Page;
    public IReadOnlyCollection<string> Errors => errors;
    public ILocator Steps => Page.Locator(".x6-node");
    public ILocator Notifications => Page.Locator(".mud-snackbar");
    private ILocator Canvas => Page.Locator(".graph-container");

    /// <summary>Signs in, with a window that is large enough for a small diagram.</summary>
    public static async Task<StudioDriver> CreateAsync(Browser browser, string url)
    {
        var designer = await DesignerDriver.CreateAsync(browser, url, 1600);
        await designer.Page.SetViewportSizeAsync(1600, 1000);
        return new(designer, url);
    }

    /// <summary>Opens Studio from the demo's start page, in an English browser that is not signed in.</summary>
    public static async Task<StudioDriver> OpenFromDemoAsync(Browser browser, string url)
    {
        var engineer = new StudioDriver(new(await browser.NewPageAsync(url, locale: "en-GB")), url);
        await engineer.Page.GotoAsync("/demo");
        await engineer.Page.GetByRole(AriaRole.Button, new() { Name = "Open Elsa Studio" }).ClickAsync();
        await engineer.Steps.First.WaitForAsync();
        return engineer;
    }

    public ILocator Card(string step) => Page.Locator($".x6-node[data-cell-id='{step}'] elsa-activity-wrapper");

    public async Task ImportAsync(string json)
    {
        await Page.GotoAsync("/designer");
        await Page.Locator(".procedures").WaitForAsync();
        await Page.Locator("[data-import]")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "quy-trinh.json",
                    MimeType = "application/json",
                    Buffer = System.Text.Encoding.UTF8.GetBytes(json),
                }
            );
        await Page.GetByRole(AriaRole.Button, new() { Name = "Nhập thành bản nháp" }).ClickAsync();
        await Page.GetByRole(AriaRole.Status).WaitForAsync();
    }

    public async Task OpenAsync(string id)
    {
        await Page.GotoAsync($"/studio/workflows/definitions/{id}/edit");
        await Steps.First.WaitForAsync();
    }

    /// <summary>Opens a copy of a procedure, and returns it as it is stored.</summary>
    public async Task<JsonNode> OpenCopyAsync(string id, string copyId)
    {
        var copy = await StoredAsync(id);
        copy["definitionId"] = copyId;
        await ImportAsync(copy.ToJsonString());
        await OpenAsync(copyId);
        return await StoredAsync(copyId);
    }

    /// <summary>Compares the whole stored workflow, with the order of its steps and connections.</summary>
    public async Task ShouldHaveStoredAsync(JsonNode expected)
    {
        var stored = await StoredAsync((string)expected["definitionId"]!);
        if (!JsonNode.DeepEquals(stored, expected))
            stored.ToJsonString().ShouldBe(expected.ToJsonString());
    }

    private async Task<JsonNode> StoredAsync(string id) =>
        JsonNode.Parse(
            await (await Page.APIRequest.GetAsync($"/elsa/api/workflow-definitions/{id}/export")).TextAsync()
        )!;

    public Task SaveAsync() => RunAndWaitForSaveAsync(() => Page.Keyboard.PressAsync("Control+s"));

    /// <summary>Waits until all steps are drawn, and returns the pairs of cards that overlap.</summary>
    public async Task<string[]> OverlapsAsync(int steps)
    {
        await Assertions.Expect(Steps.Locator(".elsa-activity")).ToHaveCountAsync(steps);
        await Eventually.TrueAsync(IsIdleAsync);
        return await Steps.EvaluateAllAsync<string[]>(
            """
            steps => {
              const boxOf = step => step.querySelector('.elsa-activity').getBoundingClientRect();
              const cards = steps.map(step => ({ id: step.dataset.cellId, box: boxOf(step) }));
              const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
              return cards.flatMap(({ id, box }, index) =>
                cards.slice(0, index).filter(other => overlap(box, other.box)).map(other => `${id} on ${other.id}`));
            }
            """
        );
    }

    public Task SavePictureAsync(string name) =>
        Page.ScreenshotAsync(
            new() { Path = Path.Combine(Repository.Root, "artifacts", "tests", $"studio-{name}.png") }
        );

    public Task<JsonElement> DraftAsync(string id) => designer.DraftAsync(id);

    public Task<IReadOnlyList<string>> LinesOfAsync(string id) => designer.LinesOfAsync(id);

    /// <summary>Runs an action and waits for Studio's automatic save.</summary>
    public Task RunAndWaitForSaveAsync(Func<Task> action) => RunAndExpectStatusAsync(action, 200);

    public Task PublishAsync(bool refused = false) =>
        RunAndExpectStatusAsync(
            () => Page.Locator("button.mud-icon-button.mud-primary-text").First.ClickAsync(),
            refused ? 400 : 200
        );

    private async Task RunAndExpectStatusAsync(Func<Task> action, int status)
    {
        var response = await Page.RunAndWaitForResponseAsync(action, response =>
            response.Request.Method == "POST"
            && response.Url.EndsWith("/elsa/api/workflow-definitions", StringComparison.Ordinal)
        );
        if (response.Status != status)
            await Notifications.First.WaitForAsync();
        response.Status.ShouldBe(status, string.Join(" | ", await Notifications.AllInnerTextsAsync()));
    }

    /// <summary>Drags a kind from the palette to the canvas and returns the id of the new step.</summary>
    public async Task<string> DragKindAsync(string category, string kind, float x, float y)
    {
        var before = await IdsAsync();
        await Page.GetByText(category, new() { Exact = true }).ClickAsync();
        await RunAndWaitForSaveAsync(() =>
            Page.Locator("[draggable=true]")
                .Filter(new() { Has = Page.GetByText(kind, new() { Exact = true }) })
                .DragToAsync(
                    Canvas,
                    new()
                    {
                        TargetPosition = new() { X = x, Y = y },
                    }
                )
        );
        return (await IdsAsync()).Except(before).Single();
    }

    private async Task<string[]> IdsAsync() =>
        await Steps.EvaluateAllAsync<string[]>("steps => steps.map(step => step.dataset.cellId)");

    public Task ConnectAsync(string from, string port, string to) =>
        RunAndWaitForSaveAsync(async () =>
        {
            // deselect first: dragging the port of a selected step moves the step
            await Canvas.ClickAsync(
                new()
                {
                    Position = new() { X = 30, Y = 30 },
                }
            );
            var source = await PortCentreAsync(from, port);
            var target = await PortCentreAsync(to, "In");
            await Page.Mouse.MoveAsync(source.X, source.Y);
            await Page.Mouse.DownAsync();
            await Page.Mouse.MoveAsync(target.X, target.Y, new() { Steps = 12 });
            await Page.Mouse.UpAsync();
        });

    private async Task<(float X, float Y)> PortCentreAsync(string step, string port)
    {
        var box = (await Page.Locator($".x6-node[data-cell-id='{step}'] [port='{port}']").BoundingBoxAsync())!;
        return (box.X + box.Width / 2, box.Y + box.Height / 2);
    }

    /// <summary>Zooms out, selects a visible task and returns its id.</summary>
    public async Task<string> SelectVisibleTaskAsync()
    {
        await Page.Locator("button.mud-icon-button").Locator("visible=true").First.ClickAsync();
        var step = (
            await (
                await Page.WaitForFunctionAsync(
                    """
                    () => {
                      const frame = document.querySelector('.graph-container').parentElement.getBoundingClientRect();
                      const inSight = box => box.left > frame.left + 40 && box.right < frame.right - 40 && box.top > frame.top + 40 && box.bottom < frame.top + 300;
                      return [...document.querySelectorAll('.x6-node elsa-activity-wrapper')].find(step => step.getAttribute('activity-json').includes('"type":"Procedures.Task"') && inSight(step.getBoundingClientRect()))?.getAttribute('activity-id');
                    }
                    """
                )
            ).JsonValueAsync<string>()
        );
        await SelectAsync(step);
        return step;
    }

    public Task SelectAsync(string step) => Card(step).ClickAsync();

    public ILocator JsonEditor(string label) =>
        Page.Locator(".mud-input-control")
            .Filter(new() { Has = Page.Locator("legend").GetByText(label, new() { Exact = true }) })
            .Locator(".monaco-editor");

    /// <summary>Replaces an input that Studio edits as JSON.</summary>
    public Task TypeJsonAsync(string label, string json) => EnterAsync(JsonElement.Parse(json), async () =>
        {
            await JsonEditor(label).ClickAsync();
            // a typed bracket would enclose the selection
            await Page.Keyboard.PressAsync("Control+a");
            await Page.Keyboard.PressAsync("Delete");
            await Page.Keyboard.InsertTextAsync(json);
        });

    public Task FillAsync(string label, string text) => EnterAsync(JsonSerializer.SerializeToElement(text), async () =>
        {
            await Page.GetByRole(AriaRole.Textbox, new() { Name = label, Exact = true }).FillAsync(text);
            await Page.Keyboard.PressAsync("Tab");
        });

    /// <summary>
    /// Types a value and waits until it is saved. Studio redraws its fields after a save, so it must be idle first.
    /// </summary>
    private async Task EnterAsync(JsonElement value, Func<Task> type)
    {
        var id = new Uri(Page.Url).Segments[^2].TrimEnd('/');
        async Task<int> TimesInDraftAsync() =>
            ValuesIn(await DraftAsync(id)).Count(found => JsonElement.DeepEquals(found, value));

        await Eventually.TrueAsync(IsIdleAsync);
        var before = await TimesInDraftAsync();
        await type();
        await Eventually.TrueAsync(async () => await TimesInDraftAsync() > before, $"{value} is saved");
        await Eventually.TrueAsync(IsIdleAsync);
    }

    private async Task<bool> IsIdleAsync()
    {
        var finishedBefore = Volatile.Read(ref finishedRequests);
        await Page.EvaluateAsync(LetTimersRun);
        return Volatile.Read(ref startedRequests) == finishedBefore;
    }

    private static IEnumerable<JsonElement> ValuesIn(JsonElement json) =>
        json.ValueKind switch
        {
            JsonValueKind.Array => json.EnumerateArray().SelectMany(ValuesIn).Prepend(json),
            JsonValueKind.Object => json.EnumerateObject().SelectMany(member => ValuesIn(member.Value)).Prepend(json),
            _ => [json],
        };

    /// <summary>Opens a case in Studio's instance viewer.</summary>
    public async Task OpenCaseAsync(string @case)
    {
        await Page.GotoAsync($"/studio/workflows/instances/{@case}/view");
        await Steps.First.WaitForAsync();
    }

    /// <summary>The entries of the journal about a step, as "kind - state".</summary>
    public ILocator JournalOf(string step) =>
        Page.Locator(".mud-timeline-item-content").Filter(new() { Has = Page.GetByText(step, new() { Exact = true }) });

    private void RecordIfExternal(string address, string url)
    {
        if (
            !address.StartsWith(url, StringComparison.Ordinal)
            && !address.StartsWith("data:", StringComparison.Ordinal)
            && !address.StartsWith("blob:", StringComparison.Ordinal)
        )
            errors.Enqueue(address);
    }
}
