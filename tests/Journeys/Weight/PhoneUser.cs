using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace Procedures.Journeys.Weight;

/// <summary>Works on a phone with what the screen shows, and counts the taps. Filling a field is one tap.</summary>
internal sealed partial class PhoneUser(IPage page)
{
    private const int MostAttempts = 8;

    /// <summary>The names of the empty fields on the screen.</summary>
    private const string EmptyFields = """
        () => {
          const shown = [...document.querySelectorAll('main form [name^="f."]:not(button, [type=hidden], [readonly], [disabled])')]
            .filter(input => input.checkVisibility());
          const isFilled = input => input.matches('[type=radio], [type=checkbox]') ? input.checked : input.value !== '';
          const filled = shown.filter(isFilled).map(input => input.name);
          return [...new Set(shown.map(input => input.name))].filter(name => !filled.includes(name));
        }
        """;

    public List<string> Taps { get; } = [];

    public async Task TapAsync(ILocator target, string description, Position? at = null)
    {
        Taps.Add(description);
        await target.ClickAsync(new() { Position = at });
        await page.WaitUntilLoadedAsync();
    }

    /// <summary>Taps the first match of a selector, if the screen shows one.</summary>
    public async Task<bool> TryTapAsync(string selector)
    {
        var target = page.Locator($"{selector} >> visible=true").First;
        if (await target.CountAsync() == 0)
            return false;
        await TapAsync(target, selector);
        return true;
    }

    public async Task FillAsync(ILocator input, string value)
    {
        Taps.Add((await input.First.GetAttributeAsync("name"))!);
        var kind = await input.First.EvaluateAsync<string>("input => input.type");
        if (kind is "radio" or "checkbox")
            await input.And(page.Locator($"[value='{value}']")).CheckAsync();
        else if (kind == "select-one")
            await input.SelectOptionAsync(value);
        else
            await input.FillAsync(value);
    }

    /// <summary>Fills in what a step requires, with the demo's examples, and takes its first outcome.</summary>
    /// <param name="item">the work item as the API gives it</param>
    public async Task CompleteStepAsync(JsonElement item)
    {
        var address = $"/work-items/{item.GetProperty("id").GetString()}";
        await TryTapAsync("[data-all], [data-fill]");
        for (var attempt = 0; attempt < MostAttempts; attempt++)
        {
            await AddRowsAsync(item);
            while (await FillShownFieldsAsync(item)) { }
            await TickPapersAsync(item);
            if (await TryTapAsync("a[href='#agenda']"))
            {
                // the page changes its screen a moment after the tap
                await Assertions.Expect(page.Locator("a[href='#agenda']:visible")).ToHaveCountAsync(0);
                continue;
            }
            await TryTapAsync("[name='f.allInFavour']:not(:checked)");
            await TryTapAsync("button[value=send]");
            if (page.Url.Contains("/check?", StringComparison.Ordinal))
            {
                foreach (var blank in await page.Locator(".blanks :is([type=text], textarea)").AllAsync())
                    await FillAsync(blank, "Lời điền thêm");
                await page.RunAndWaitForLoadAsync(() => TapAsync(page.Locator("main form button.main"), "check page"));
            }
            if (new Uri(page.Url).AbsolutePath != address || page.Url.Contains("done=", StringComparison.Ordinal))
                return;
        }
        Assert.Fail(
            $"{await page.TitleAsync()}: {string.Join(' ', await page.Locator(".errors").AllInnerTextsAsync())}"
        );
    }

    private static IEnumerable<JsonElement> FieldsOf(JsonElement item) =>
        item.GetProperty("form").GetProperty("fields").EnumerateArray();

    private async Task AddRowsAsync(JsonElement item)
    {
        foreach (
            var list in FieldsOf(item).Where(field => field.GetProperty("example").ValueKind == JsonValueKind.Array)
        )
        {
            var id = list.GetProperty("id").GetString();
            if (!await IsRequiredAsync(list, $"f-{id}") || await page.Locator($"[name='rows.{id}']").CountAsync() == 0)
                continue;
            var rowCount = list.GetProperty("example").GetArrayLength();
            while (await RowsAsync(id) < rowCount && await TryTapAsync($"button[value='add-row:{id}']")) { }
        }
    }

    private async Task<int> RowsAsync(string? list) =>
        int.Parse(await page.Locator($"[name='rows.{list}']").InputValueAsync(), CultureInfo.InvariantCulture);

    /// <summary>Whether the field is marked as required, or the page shows an error for it.</summary>
    private async Task<bool> IsRequiredAsync(JsonElement field, string id) =>
        field.GetProperty("required").GetBoolean() || await page.Locator($".errors a[href='#{id}']").CountAsync() > 0;

    private async Task<bool> FillShownFieldsAsync(JsonElement item)
    {
        var before = Taps.Count;
        foreach (var name in await page.EvaluateAsync<string[]>(EmptyFields))
        {
            var input = page.Locator($"[name='{name}']:visible");
            var id = NotInIds().Replace(name, "-");
            if (ExampleOf(item, name) is var (field, value) && await IsRequiredAsync(field, id))
                await FillAsync(input, value);
        }
        return Taps.Count > before;
    }

    /// <summary>The field or column behind an input's name, and its example as it is typed. Null: it has no example.</summary>
    private static (JsonElement Field, string Value)? ExampleOf(JsonElement item, string name)
    {
        var parts = name.Split(['.', '[', ']'], StringSplitOptions.RemoveEmptyEntries);
        var field = FieldsOf(item).First(field => field.GetProperty("id").GetString() == parts[1]);
        var example = field.GetProperty("example");
        if (parts is [_, _, var number, var column] && example.ValueKind == JsonValueKind.Array)
        {
            var row = example.EnumerateArray().ElementAtOrDefault(int.Parse(number, CultureInfo.InvariantCulture));
            if (row.ValueKind != JsonValueKind.Object || !row.TryGetProperty(column, out example))
                return null;
            field = field
                .GetProperty("fields")
                .EnumerateArray()
                .First(inner => inner.GetProperty("id").GetString() == column);
        }
        return example.ValueKind is JsonValueKind.Null or JsonValueKind.Array or JsonValueKind.Object
            ? null
            : (field, example.ValueKind == JsonValueKind.String ? example.GetString()! : example.GetRawText());
    }

    private async Task TickPapersAsync(JsonElement item)
    {
        var outcomes = item.GetProperty("outcomes").EnumerateArray().Take(1);
        var requiredPapers = outcomes
            .SelectMany(outcome => outcome.GetProperty("dossierNeeded").EnumerateArray())
            .ToArray();
        if (requiredPapers.Length > 1 && await page.Locator(".lacking input:not(:checked)").CountAsync() > 1)
            await TryTapAsync("[data-all-papers]");
        foreach (var code in requiredPapers)
        {
            await TryTapAsync($"[type=checkbox][name='d.{code}.state']:not(:checked)");
        }
    }

    [GeneratedRegex(@"[^A-Za-z0-9_]+")]
    private static partial Regex NotInIds();
}
