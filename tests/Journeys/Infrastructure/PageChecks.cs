using System.Runtime.CompilerServices;
using System.Text.Json;
using Microsoft.Playwright;

namespace Procedures.Journeys;

/// <summary>The accessibility and layout checks that every page must pass.</summary>
internal static class PageChecks
{
    private static readonly string Axe = File.ReadAllText(
        Path.Combine(Repository.Peers, "node_modules", "axe-core", "axe.min.js")
    );

    /// <summary>Describes a page's theme and structure without its text and numbers. Similar rows of a list count once.</summary>
    private const string StructureScript = """
        () => {
          const withValue = ['id', 'for', 'name', 'role', 'type', 'lang', 'tabindex', 'style', 'hidden', 'disabled', 'open'];
          const withoutValue = ['href', 'alt', 'title', 'aria-label'];
          const describeAttribute = ({ name, value }) => {
            if (withoutValue.includes(name)) return value ? name : `${name}=`;
            return withValue.includes(name) || name.startsWith('aria-') ? `${name}=${value.replace(/[0-9]+/g, '0')}` : '';
          };
          const describeText = node => node.nodeType === 3 && node.data.trim() ? 'words' : '';
          const build = element => {
            const own = [...element.attributes].map(describeAttribute).filter(Boolean).sort();
            const inside = [...element.childNodes].map(node => node.nodeType === 1 ? build(node) : describeText(node)).filter(Boolean);
            const withoutRepeats = inside.filter((child, index) => child !== inside[index - 1]);
            return `${element.localName}.${element.getAttribute('class') ?? ''}[${own}](${withoutRepeats})`;
          };
          return matchMedia('(prefers-color-scheme: dark)').matches + build(document.documentElement);
        }
        """;

    /// <summary>Finds disabled buttons with a contrast below 4.5 to 1, which axe-core skips.</summary>
    private const string LowContrastButtonsScript = """
        () => {
          const light = ([r, g, b]) => [r, g, b].map(part => part / 255).map(part => part <= .04045 ? part / 12.92 : ((part + .055) / 1.055) ** 2.4).reduce((sum, part, index) => sum + part * [.2126, .7152, .0722][index], 0);
          const parts = colour => { const found = (colour.match(/[0-9.]+/g) ?? []).map(Number); return found.length === 3 ? [...found, 1] : found; };
          const over = ([r, g, b], [x, y, z], share) => [r * share + x * (1 - share), g * share + y * (1 - share), b * share + z * (1 - share)];
          const behind = element => { const own = element === null ? [255, 255, 255, 1] : parts(getComputedStyle(element).backgroundColor); return own[3] === 1 ? own : over(own, behind(element.parentElement), own[3]); };
          return [...document.querySelectorAll('button:disabled')].filter(button => button.checkVisibility() && button.innerText.trim() !== '').filter(button => {
            const style = getComputedStyle(button), ground = behind(button), words = over(parts(style.color), behind(button.parentElement), Number(style.opacity));
            const [dark, bright] = [light(ground), light(words)].sort((a, b) => a - b);
            return (bright + .05) / (dark + .05) < 4.5;
          }).map(button => button.outerHTML);
        }
        """;

    /// <summary>What each browser tab has passed. No test relies on what another has checked.</summary>
    private static readonly ConditionalWeakTable<IPage, HashSet<(string Structure, int? Width)>> PassedLayouts = [];

    /// <summary>The page is accessible on a phone and at a desk, and fits four widths. It is left at the width that it had.</summary>
    public static async Task ShouldSuitAllWidthsAsync(this IPage page)
    {
        await page.WaitUntilLoadedAsync();
        var originalSize = page.ViewportSize!;
        await page.ShouldFitItsWidthAsync();
        await page.ShouldBeAccessibleAsync();
        await page.SetViewportSizeAsync(
            originalSize.Width == Widths.Phone ? Widths.Desk : Widths.Phone,
            originalSize.Height
        );
        await page.ShouldFitItsWidthAsync();
        await page.ShouldBeAccessibleAsync();
        foreach (var width in (int[])[Widths.Laptop, Widths.Wide])
        {
            await page.SetViewportSizeAsync(width, originalSize.Height);
            await page.ShouldFitItsWidthAsync();
        }
        await page.SetViewportSizeAsync(originalSize.Width, originalSize.Height);
    }

    public static async Task ShouldFitATabletAsync(this IPage page)
    {
        var originalSize = page.ViewportSize!;
        await page.SetViewportSizeAsync(Widths.Tablet, originalSize.Height);
        await page.ShouldFitItsWidthAsync();
        await page.SetViewportSizeAsync(originalSize.Width, originalSize.Height);
    }

    public static async Task ShouldBeAccessibleInTheDarkAsync(this IPage page)
    {
        await page.EmulateMediaAsync(new() { ColorScheme = ColorScheme.Dark });
        await page.ShouldBeAccessibleAsync();
        await page.EmulateMediaAsync(new() { ColorScheme = ColorScheme.Light });
    }

    /// <summary>
    /// Checks WCAG 2.2 A and AA with axe-core, once for each structure and width in a tab. JavaScript must be enabled.
    /// </summary>
    public static async Task ShouldBeAccessibleAsync(this IPage page)
    {
        await page.WaitForPreviewAsync();
        var layout = (await page.EvaluateAsync<string>(StructureScript), page.ViewportSize?.Width);
        var passedLayouts = PassedLayouts.GetOrCreateValue(page);
        if (passedLayouts.Contains(layout))
            return;
        // evaluated, not added as a script: the page's content security policy stays as it is
        if (await page.EvaluateAsync<bool>("() => window.axe === undefined"))
            await page.EvaluateAsync(Axe);
        var violations = await page.EvaluateAsync<JsonElement>(
            """
            async () => {
              // A step's bar covers whatever is scrolled under it. In its own place, every target is measured whole.
              const bars = [...document.querySelectorAll('.in-sight, .endings')];
              for (const bar of bars) bar.style.position = 'static';
              const result = await axe.run(document, { resultTypes: ['violations'], runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'] });
              for (const bar of bars) bar.style.position = '';
              return result.violations.map(v => `${v.id}: ${v.help}\n${v.nodes.map(n => '    ' + n.html + ' ' + n.failureSummary).join('\n')}`);
            }
            """
        );
        violations
            .EnumerateArray()
            .Select(violation => violation.GetString())
            .ShouldBeEmpty($"{page.Url} at {page.ViewportSize?.Width} px");
        (await page.EvaluateAsync<string[]>(LowContrastButtonsScript)).ShouldBeEmpty(
            $"{page.Url} at {page.ViewportSize?.Width} px"
        );
        passedLayouts.Add(layout);
    }

    /// <summary>Finds inputs that are too narrow to read.</summary>
    private const string NarrowInputsScript = """
        () => [...document.querySelectorAll('input:not([type=radio], [type=checkbox], [type=hidden])')].filter(input => input.checkVisibility() && input.getBoundingClientRect().width < 36).map(input => input.outerHTML)
        """;

    /// <summary>
    /// Finds the controls whose middle lies under something else, even when they are scrolled to the middle of the
    /// screen. What a user has opened may cover the page, and a diagram is moved by dragging.
    /// </summary>
    private const string CoveredControlsScript = """
        () => {
          const panel = [...document.querySelectorAll('.inspector')].find(box => getComputedStyle(box).position === 'fixed');
          const scope = document.querySelector('dialog:modal, :is(.who, .actions, .bar details)[open]') ?? panel ?? document;
          const scrolled = [...document.querySelectorAll('*')].filter(box => box.scrollHeight > box.clientHeight || box.scrollWidth > box.clientWidth);
          const positions = scrolled.map(box => [box, box.scrollLeft, box.scrollTop]);
          const isShown = control => control.checkVisibility({ visibilityProperty: true }) && control.offsetWidth > 1
            && !control.closest('.skip, .unseen, .react-flow, .cards thead, [inert]');
          const coverOf = control => {
            // a whole row may open a fold-out and have inputs on it, so its chevron counts
            const target = control.matches('.below summary') ? control.querySelector('.icon') : control;
            const { x, y, width, height } = [...target.getClientRects()].find(line => line.width > 1);
            const top = document.elementFromPoint(x + width / 2, y + height / 2);
            return control.contains(top) || top?.closest('label')?.control === control ? null : top ?? document.documentElement;
          };
          const covered = [];
          for (const control of [...scope.querySelectorAll('a[href], button, input, select, textarea, summary')].filter(isShown)) {
            if (!coverOf(control)) continue;
            control.scrollIntoView({ block: 'center', inline: 'center', behavior: 'instant' });
            const cover = coverOf(control);
            if (cover) covered.push(`${control.outerHTML.slice(0, 160)} is under ${cover.cloneNode().outerHTML}`);
          }
          for (const [box, left, top] of positions) box.scrollTo({ left, top, behavior: 'instant' });
          return covered;
        }
        """;

    private const string MainButtonsScript = """
        () => [...(document.querySelector('dialog:modal') ?? document).querySelectorAll('.button.main')].filter(button => button.checkVisibility()).map(button => button.innerText)
        """;

    /// <summary>
    /// Nothing has to be scrolled sideways, no field is squeezed, no control is covered, and at most one button is the
    /// main one.
    /// </summary>
    public static async Task ShouldFitItsWidthAsync(this IPage page)
    {
        (
            await page.EvaluateAsync<int>(
                "() => document.documentElement.scrollWidth - document.documentElement.clientWidth"
            )
        ).ShouldBe(0, $"{page.Url} at {page.ViewportSize?.Width} px");
        (await page.EvaluateAsync<string[]>(NarrowInputsScript)).ShouldBeEmpty(
            $"{page.Url} at {page.ViewportSize?.Width} px"
        );
        var place = $"{page.Url} at {page.ViewportSize?.Width} px";
        (await page.EvaluateAsync<string[]>(CoveredControlsScript)).ShouldBeEmpty(place);
        var mainButtons = await page.EvaluateAsync<string[]>(MainButtonsScript);
        mainButtons.Length.ShouldBeLessThanOrEqualTo(1, $"{place}: {string.Join(", ", mainButtons)}");
    }
}
