using System.Text.Json.Nodes;
using Microsoft.Playwright;

namespace Procedures.Journeys.Designer;

// The simple controls. Each leaves its control alone if the blueprint has no value for it.
internal sealed partial class MouseInspector
{
    private async Task FillTextAsync(string path, JsonNode? value)
    {
        if (value is not null)
            await Control(path).Locator("> :is(input, textarea)").FillAsync(Text(value));
    }

    private async Task SelectAsync(string path, JsonNode? value)
    {
        if (value is not null)
            await Control(path).Locator("> select").SelectOptionAsync(Text(value));
    }

    private async Task SetCheckedAsync(string path, JsonNode? value)
    {
        if (value is not null)
            await Control(path).Locator("input[type=checkbox]").SetCheckedAsync(value.GetValue<bool>());
    }

    /// <summary>Fills in a text whose <c>vi</c> and <c>en</c> are among an object's other properties.</summary>
    private async Task FillBothLanguagesAsync(string path, JsonObject words)
    {
        await FillTextAsync($"{path}.vi", words["vi"]);
        await FillTextAsync($"{path}.en", words["en"]);
    }

    /// <summary>Fills in a text that is its own <c>{vi, en}</c> object.</summary>
    private async Task FillTextObjectAsync(string path, JsonNode? words)
    {
        await FillTextAsync(path, words?["vi"]);
        await FillTextAsync($"{path}.en", words?["en"]);
    }

    private Task TickAllAsync(string path, JsonNode? ids) => TickAsync(Control(path), ids);

    private static async Task TickAsync(ILocator group, JsonNode? ids)
    {
        foreach (var id in ids?.AsArray() ?? [])
            await group.Locator($"input[value=\"{id}\"]").ClickAsync();
    }

    private async Task BasisAsync(string path, JsonNode value)
    {
        if (!rules.Contains(Text(value)))
        {
            await FillTextAsync(path, value);
            return;
        }
        await Control(path).Locator("xpath=following-sibling::button[1]").ClickAsync();
        await RuleAsync(path, value);
    }

    private Task RuleAsync(string path, JsonNode? rule) => PathAsync(path, rule);

    private async Task PathAsync(string path, JsonNode? value)
    {
        if (value is not null)
            await PickPathAsync(Control(path).Locator("> .row > button.pick"), Text(value));
    }

    private async Task PathsAsync(string path, JsonNode? values)
    {
        foreach (var (index, value) in (values?.AsArray() ?? []).Index())
        {
            if (await Control($"{path}[{index}]").CountAsync() == 0)
                await Control(path).Locator("> button.pick").ClickAsync();
            await PathAsync($"{path}[{index}]", value);
        }
    }

    private async Task StepAsync(string path, JsonNode? id)
    {
        if (id is not null)
            await PickPathAsync(Control(path).Locator("> .chips > button.pick"), Text(id));
    }

    /// <summary>Picks several steps, then closes the picker.</summary>
    private async Task StepsAsync(string path, JsonNode? ids)
    {
        if (ids is null)
            return;
        await Control(path).Locator("> .chips > button.pick").ClickAsync();
        foreach (var id in ids as JsonArray ?? [ids.DeepClone()])
            await PickAsync(Text(id));
        await Picker.GetByRole(AriaRole.Button, new() { Name = "Đóng" }).ClickAsync();
    }

    private async Task PickPathAsync(ILocator button, string path)
    {
        await button.ClickAsync();
        await PickAsync(path);
    }

    /// <summary>Picks an existing id, or enters one that does not exist yet.</summary>
    private async Task PickAsync(string id)
    {
        await Picker.Locator("input").FillAsync(id);
        var useAsTyped = Picker.GetByText("Dùng đúng như đã gõ");
        if (await useAsTyped.CountAsync() > 0)
            await useAsTyped.ClickAsync();
        else
            await page.Keyboard.PressAsync("Enter");
    }
}
