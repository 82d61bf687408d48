using System.Text.Json.Nodes;
using Microsoft.Playwright;

namespace Procedures.Journeys.Designer;

// The simple controls. Each leaves its control alone if the blueprint has no value for it.
internal sealed partial class MouseInspector
{
    private async Task TextAsync(string path, JsonNode? value)
    {
        if (value is not null)
            await At(path).Locator("> :is(input, textarea)").FillAsync(Text(value));
    }

    private async Task SelectAsync(string path, JsonNode? value)
    {
        if (value is not null)
            await At(path).Locator("> select").SelectOptionAsync(Text(value));
    }

    private async Task CheckAsync(string path, JsonNode? value)
    {
        if (value is not null)
            await At(path).Locator("input[type=checkbox]").SetCheckedAsync(value.GetValue<bool>());
    }

    /// <summary>Words that stand as `vi` and `en` beside other properties.</summary>
    private async Task PairAsync(string path, JsonObject words)
    {
        await TextAsync($"{path}.vi", words["vi"]);
        await TextAsync($"{path}.en", words["en"]);
    }

    /// <summary>Words in an object of their own.</summary>
    private async Task WordsAsync(string path, JsonNode? words)
    {
        await TextAsync(path, words?["vi"]);
        await TextAsync($"{path}.en", words?["en"]);
    }

    private Task ManyAsync(string path, JsonNode? ids) => TickAsync(At(path), ids);

    private static async Task TickAsync(ILocator group, JsonNode? ids)
    {
        foreach (var id in ids?.AsArray() ?? [])
            await group.Locator($"input[value=\"{id}\"]").ClickAsync();
    }

    private async Task BasisAsync(string path, JsonNode value)
    {
        if (!rules.Contains(Text(value)))
        {
            await TextAsync(path, value);
            return;
        }
        await At(path).Locator("xpath=following-sibling::button[1]").ClickAsync();
        await RuleAsync(path, value);
    }

    private Task RuleAsync(string path, JsonNode? rule) => PathAsync(path, rule);

    private async Task PathAsync(string path, JsonNode? value)
    {
        if (value is not null)
            await PickPathAsync(At(path).Locator("> .row > button.pick"), Text(value));
    }

    private async Task PathsAsync(string path, JsonNode? values)
    {
        foreach (var (index, value) in (values?.AsArray() ?? []).Index())
        {
            if (await At($"{path}[{index}]").CountAsync() == 0)
                await At(path).Locator("> button.pick").ClickAsync();
            await PathAsync($"{path}[{index}]", value);
        }
    }

    private async Task StepAsync(string path, JsonNode? id)
    {
        if (id is not null)
            await PickPathAsync(At(path).Locator("> .chips > button.pick"), Text(id));
    }

    /// <summary>One after another; the list stays until it is closed.</summary>
    private async Task StepsAsync(string path, JsonNode? ids)
    {
        if (ids is null)
            return;
        await At(path).Locator("> .chips > button.pick").ClickAsync();
        foreach (var id in ids as JsonArray ?? [ids.DeepClone()])
            await PickAsync(Text(id));
        await Picker.GetByRole(AriaRole.Button, new() { Name = "Đóng" }).ClickAsync();
    }

    private async Task PickPathAsync(ILocator button, string path)
    {
        await button.ClickAsync();
        await PickAsync(path);
    }

    /// <summary>A known id stands first in the list. One that is not drawn yet is taken as it is typed.</summary>
    private async Task PickAsync(string id)
    {
        await Picker.Locator("input").FillAsync(id);
        var typed = Picker.GetByText("Dùng đúng như đã gõ");
        if (await typed.CountAsync() > 0)
            await typed.ClickAsync();
        else
            await page.Keyboard.PressAsync("Enter");
    }
}
