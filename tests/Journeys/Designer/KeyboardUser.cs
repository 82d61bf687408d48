using System.Text.Json;
using Microsoft.Playwright;

namespace Procedures.Journeys.Designer;

/// <summary>
/// A user with a keyboard and a screen reader. Scripts only read the page: they never focus, fill or click.
/// </summary>
internal sealed class KeyboardUser(IPage page)
{
    /// <summary>A control that is further away is reached with Ctrl+G instead of Tab.</summary>
    private const int TabsAhead = 9,
        TabsBack = 5;

    /// <summary>Describes the focused control and its neighbours in tab order, by their accessible names.</summary>
    private const string DescribeFocusScript = """
        () => {
          const words = element => element?.textContent.trim().replace(/\s+/g, ' ') ?? '';
          const called = control => control.getAttribute('aria-label') ?? (words(control.querySelector('.section-title, .item-words > span:first-child') ?? control.labels?.[0]) || words(control));
          const active = document.activeElement;
          const pane = active.closest('dialog, .inspector, .stage') ?? document.body;
          const stops = [...pane.querySelectorAll('a[href], summary, input, select, textarea, button, [tabindex]')]
            .filter(control => control.tabIndex >= 0 && !control.matches(':disabled') && control.checkVisibility());
          const at = stops.indexOf(active);
          return {
            name: called(active), kind: active.matches('[role=treeitem]') ? 'treeitem' : active.localName, row: active.dataset?.row ?? '', head: active.matches('.item-open'), value: String(active.value ?? ''), type: active.type ?? '', on: active.checked === true,
            open: active.matches('summary') ? active.parentElement.open : active.getAttribute('aria-expanded') === 'true',
            options: active.matches('select') ? [...active.options].map(option => option.value) : [], chosen: active.selectedIndex ?? -1,
            ahead: stops.slice(at + 1, at + 1 + 40).map(called), behind: stops.slice(Math.max(0, at - 8), Math.max(0, at)).reverse().map(called),
          };
        }
        """;

    public IPage Page => page;

    public async Task<FocusedControl> ReadFocusAsync() =>
        (await page.EvaluateAsync<JsonElement>(DescribeFocusScript)).Deserialize<FocusedControl>(
            JsonSerializerOptions.Web
        )!;

    public async Task PressAsync(params string[] keys)
    {
        foreach (var key in keys)
            await page.Keyboard.PressAsync(key);
    }

    /// <summary>Replaces the text of the focused field.</summary>
    public async Task TypeAsync(string text, FocusedControl? knownFocus = null)
    {
        var focus = knownFocus ?? await ReadFocusAsync();
        focus.Kind.ShouldBeOneOf("input", "textarea");
        if (focus.Value == text)
            return;
        if (focus.Type == "date")
        {
            await TypeDateAsync(text);
            return;
        }
        if (focus.Value != "")
            await PressAsync("Control+a");
        await page.Keyboard.InsertTextAsync(text);
    }

    /// <summary>Types a date in the order that the browser's locale expects.</summary>
    private async Task TypeDateAsync(string isoDate)
    {
        var year = isoDate[..4];
        var month = isoDate[5..7];
        var day = isoDate[8..];
        await page.Keyboard.TypeAsync(month + day + year);
        if ((await ReadFocusAsync()).Value == isoDate)
            return;
        await PressAsync("Shift+Tab", "Shift+Tab");
        await page.Keyboard.TypeAsync(day + month + year);
        (await ReadFocusAsync()).Value.ShouldBe(isoDate);
    }

    /// <summary>Focuses a control by name: with Tab if it is near, otherwise with Ctrl+G.</summary>
    public async Task<FocusedControl> FocusAsync(string name)
    {
        var focus = await ReadFocusAsync();
        return focus.Name == name || (focus.Kind == "button" && MatchesName(focus.Name, name))
            ? focus
            : await FocusNextAsync(name, focus);
    }

    /// <summary>Focuses the next control with this name, even if the current one has it too.</summary>
    public async Task<FocusedControl> FocusNextAsync(string name) => await FocusNextAsync(name, await ReadFocusAsync());

    private async Task<FocusedControl> FocusNextAsync(string name, FocusedControl focus)
    {
        var ahead = focus.Ahead.FindIndex(label => MatchesName(label, name));
        var behind = focus.Behind.FindIndex(label => MatchesName(label, name));
        if (ahead >= 0 && ahead < TabsAhead)
            return await TabAsync("Tab", ahead + 1, name);
        if (ahead < 0 && behind >= 0 && behind < TabsBack)
            return await TabAsync("Shift+Tab", behind + 1, name);
        return await JumpToAsync(name);
    }

    /// <summary>Presses Tab until a control's name starts with this text. Use it on pages without Ctrl+G.</summary>
    public async Task<FocusedControl> TabToAsync(string name)
    {
        for (var stop = 0; stop < 80; stop++)
        {
            // a page may open with the focus on a group of buttons, whose text begins like its first button
            if (
                await ReadFocusAsync() is { Kind: not "div" } focus
                && focus.Name.StartsWith(name, StringComparison.Ordinal)
            )
                return focus;
            await PressAsync("Tab");
        }
        throw new InvalidOperationException($"Tab does not come to “{name}”.");
    }

    /// <summary>Returns to an earlier control with Shift+Tab.</summary>
    public async Task<FocusedControl> TabBackToAsync(string name)
    {
        var focus = await ReadFocusAsync();
        var behind = focus.Behind.FindIndex(label => MatchesName(label, name));
        behind.ShouldBeGreaterThanOrEqualTo(
            0,
            $"“{name}” is not behind “{focus.Name}”, but {string.Join(" | ", focus.Behind)}"
        );
        return await TabAsync("Shift+Tab", behind + 1, name);
    }

    /// <summary>Jumps to a property with Ctrl+G.</summary>
    public async Task<FocusedControl> JumpToAsync(string name)
    {
        await PressAsync("Control+g");
        await PickAsync(name);
        return ShouldHaveName(await ReadFocusAsync(), name);
    }

    /// <summary>Searches the open picker and chooses the first match.</summary>
    public async Task PickAsync(string text)
    {
        (await ReadFocusAsync()).Name.ShouldNotBe("", "no list to choose from has opened");
        await page.Keyboard.InsertTextAsync(text);
        await PressAsync("Enter");
    }

    /// <summary>Opens the picker of the focused button and chooses the first match.</summary>
    public async Task ChooseFromListAsync(string text)
    {
        (await ReadFocusAsync()).Kind.ShouldBe("button");
        await PressAsync("Enter");
        await PickAsync(text);
    }

    /// <summary>Chooses an option of the focused select.</summary>
    public async Task SelectAsync(string choice, FocusedControl? knownFocus = null)
    {
        var focus = knownFocus ?? await ReadFocusAsync();
        focus.Kind.ShouldBe("select", focus.Name);
        var targetIndex = focus.Options.IndexOf(choice);
        targetIndex.ShouldBeGreaterThanOrEqualTo(
            0,
            $"“{choice}” is not among the choices of “{focus.Name}”: {string.Join(" | ", focus.Options)}"
        );
        if (targetIndex == focus.Chosen)
            return;
        // open the list first, or each arrow key would change the value
        await PressAsync("Space");
        for (var step = focus.Chosen; step != targetIndex; step += Math.Sign(targetIndex - focus.Chosen))
            await PressAsync(targetIndex > focus.Chosen ? "ArrowDown" : "ArrowUp");
        await PressAsync("Enter");
        (await ReadFocusAsync()).Value.ShouldBe(choice, focus.Name);
    }

    public async Task TickAsync(bool on, FocusedControl? knownFocus = null)
    {
        if ((knownFocus ?? await ReadFocusAsync()).On != on)
            await PressAsync("Space");
    }

    private async Task<FocusedControl> TabAsync(string key, int times, string name)
    {
        for (var stop = 0; stop < times; stop++)
            await PressAsync(key);
        // a date is three stops: day, month, year
        var focus = await ReadFocusAsync();
        for (
            var extraPresses = 0;
            extraPresses < 6 && !MatchesName(focus.Name, name);
            extraPresses++, focus = await ReadFocusAsync()
        )
            await PressAsync(key);
        return ShouldHaveName(focus, name);
    }

    private static FocusedControl ShouldHaveName(FocusedControl focus, string name)
    {
        MatchesName(focus.Name, name)
            .ShouldBeTrue(
                $"stands at “{focus.Name}”, not at “{name}”; ahead: {string.Join(" | ", focus.Ahead)}; behind: {string.Join(" | ", focus.Behind)}"
            );
        return focus;
    }

    // a button's name includes its value: "Rule: 10 working days"
    private static bool MatchesName(string label, string name) =>
        label == name || label.StartsWith(name + ": ", StringComparison.Ordinal);
}

/// <summary>
/// The focused control. <c>Head</c> marks a list row's header, and <c>On</c> a ticked box. <c>Ahead</c> and
/// <c>Behind</c> name its neighbours in tab order.
/// </summary>
internal sealed record FocusedControl(
    string Name,
    string Kind,
    string Row,
    bool Head,
    string Value,
    string Type,
    bool On,
    bool Open,
    List<string> Options,
    int Chosen,
    List<string> Ahead,
    List<string> Behind
);
