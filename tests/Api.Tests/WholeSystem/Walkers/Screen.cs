using System.Net;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;
using Procedures.Api.Portal.Shared.Forms;

namespace Procedures.Api.Tests.WholeSystem.Walkers;

/// <summary>A page in a browser without script: it is read, typed into, and left by a link or a button.</summary>
internal sealed class Screen(HttpClient browser, Action<Screen> onLoad)
{
    private IHtmlDocument document = null!;

    /// <summary>Is told of each button that is pressed, and of each visible field that gets another value.</summary>
    public Action<string>? OnAction { get; init; }

    public string Address { get; private set; } = "";
    public HttpStatusCode Status { get; private set; }
    public string Html => document.DocumentElement.OuterHtml;
    public IElement Main => document.QuerySelector("main") ?? document.Body!;

    /// <summary>The summary of errors; null when the page has none.</summary>
    public string? Errors => TextOf(".errors");

    /// <summary>The outcomes of a step page, the main button first. An empty id is the outcome that the step computes.</summary>
    public string[] Outcomes =>
        [
            .. All("[name=straight]")
                .Concat(All("button[name=outcome]"))
                .Select(outcome => outcome.GetAttribute("value") ?? ""),
        ];

    /// <summary>The main button of the unfolded row, or else of the page.</summary>
    public IElement? MainButton => Find(".form-row[open] button.main") ?? Find("button.main");

    public IElement? Find(string selector) => Main.QuerySelector(selector);

    public IEnumerable<IElement> All(string selector) => Main.QuerySelectorAll(selector);

    public string? TextOf(string selector) => Find(selector) is { } element ? Words(element) : null;

    public static string Words(INode node) =>
        string.Join(' ', node.TextContent.Split([' ', '\n', '\r'], StringSplitOptions.RemoveEmptyEntries));

    public async Task OpenAsync(string address) => await ShowAsync(await browser.GetAsync(address));

    /// <summary>Presses a button of a step's form. False: the page has no such button.</summary>
    public async Task<bool> ActAsync(string act)
    {
        if (Find($"button[name=act][value='{act}']") is not { } button)
            return false;
        await PressAsync(button);
        return true;
    }

    public async Task PressAsync(IElement button)
    {
        // a browser with script needs no such button
        if (button.Closest("noscript") is null)
            OnAction?.Invoke(Words(button));
        await ShowAsync(await PostAsync(button));
    }

    /// <summary>Chooses a file for the only list of the form, and has it read.</summary>
    public Task ReadRowsAsync(byte[] file) => UploadAsync(Find("button[value^='read-rows:']")!, file);

    public async Task UploadAsync(IElement button, byte[] file) => await ShowAsync(await PostAsync(button, file));

    /// <summary>Posts a form and leaves the page as it is, as a download does.</summary>
    public async Task<HttpResponseMessage> PostAsync(IElement button, byte[]? file = null)
    {
        var form = ((IHtmlButtonElement)button).Form!;
        var entries = Entries(form).ToList();
        if (button.GetAttribute("name") is { } name)
            entries.Add(new(name, button.GetAttribute("value") ?? ""));
        using HttpContent body =
            form.Enctype == "multipart/form-data" ? Multipart(entries) : new FormUrlEncodedContent(entries);
        if (file is not null)
            ((MultipartFormDataContent)body).Add(
                new ByteArrayContent(file),
                Find("[type=file]")!.GetAttribute("name")!,
                "tep"
            );
        return await browser.PostAsync(
            button.GetAttribute("formaction") ?? form.GetAttribute("action") ?? Address,
            body
        );
    }

    /// <summary>The fields of the step's form that have a value.</summary>
    public IEnumerable<KeyValuePair<string, string>> Filled() =>
        All("form")
            .Cast<IHtmlFormElement>()
            .SelectMany(Entries)
            .Where(entry =>
                entry.Key.StartsWith(FieldPath.Name(""), StringComparison.Ordinal) && entry.Value.Length > 0
            );

    /// <summary>Types, ticks or selects. False: the page has no such input, or does not offer the value.</summary>
    public bool Type(string name, params string[] values)
    {
        string[] before = [.. ValuesOf(name)];
        var isTaken = TrySet(name, values);
        if (!ValuesOf(name).SequenceEqual(before) && Find($"[name='{name}']:not([type=hidden])") is not null)
            OnAction?.Invoke(name);
        return isTaken;
    }

    private bool TrySet(string name, string[] values)
    {
        var inputs = All($"[name='{name}']:not(button, [disabled], [readonly])").ToArray();
        var boxes = inputs.OfType<IHtmlInputElement>().Where(input => input.Type is "radio" or "checkbox").ToArray();
        if (boxes.Length > 0)
        {
            foreach (var box in boxes)
                box.IsChecked = values.Contains(box.Value);
            return boxes.Any(box => box.IsChecked);
        }
        var value = values.FirstOrDefault("");
        switch (inputs.FirstOrDefault())
        {
            case IHtmlInputElement input:
                input.Value = value;
                return true;
            case IHtmlTextAreaElement text:
                text.Value = value;
                return true;
            case IHtmlSelectElement select when select.Options.Any(option => option.Value == value):
                foreach (var option in select.Options)
                    option.IsSelected = option.Value == value;
                return true;
            default:
                return false;
        }
    }

    /// <summary>Types the same into every input that a selector finds.</summary>
    public void TypeAll(string selector, params string[] values)
    {
        foreach (var name in All(selector).Select(input => input.GetAttribute("name")).OfType<string>().Distinct())
            Type(name, values);
    }

    /// <summary>Types the same words into every blank of the page's papers that is still empty.</summary>
    public void FillBlanks(string words = "Lời điền thêm")
    {
        foreach (var blank in All(".blanks :is([type=text], textarea)").Where(input => SubmittedValue(input) is ""))
            Type(blank.GetAttribute("name")!, words);
    }

    public string ValueOf(string name) => (Find($"input[name='{name}']") as IHtmlInputElement)?.Value ?? "";

    /// <summary>What the inputs of this name would send.</summary>
    public IEnumerable<string> ValuesOf(string name) =>
        document.GetElementsByName(name).Select(SubmittedValue).OfType<string>();

    private static IEnumerable<KeyValuePair<string, string>> Entries(IHtmlFormElement form) =>
        from input in form.QuerySelectorAll("[name]:not([disabled])")
        let value = SubmittedValue(input)
        where value is not null
        select KeyValuePair.Create(input.GetAttribute("name")!, value);

    private static string? SubmittedValue(IElement element) =>
        element switch
        {
            IHtmlInputElement { Type: "file" } or IHtmlInputElement { Type: "radio" or "checkbox", IsChecked: false } =>
                null,
            IHtmlInputElement input => input.Value,
            IHtmlTextAreaElement text => text.Value.ReplaceLineEndings("\r\n"),
            IHtmlSelectElement select => (
                select.Options.LastOrDefault(option => option.IsSelected)
                ?? select.QuerySelector<IHtmlOptionElement>("option")
            )?.Value,
            _ => null,
        };

    private static MultipartFormDataContent Multipart(List<KeyValuePair<string, string>> entries)
    {
        var body = new MultipartFormDataContent();
        foreach (var (name, value) in entries)
            body.Add(new StringContent(value), name);
        return body;
    }

    private async Task ShowAsync(HttpResponseMessage answer)
    {
        using (answer)
        {
            if (answer.Headers.Location is { } next)
            {
                await OpenAsync(new Uri(answer.RequestMessage!.RequestUri!, next).PathAndQuery);
                return;
            }
            Address = answer.RequestMessage!.RequestUri!.PathAndQuery;
            Status = answer.StatusCode;
            document = new HtmlParser().ParseDocument(await answer.Content.ReadAsStringAsync());
        }
        onLoad(this);
    }
}
