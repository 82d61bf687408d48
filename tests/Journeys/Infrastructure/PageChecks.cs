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

    /// <summary>Describes a page's structure without its text and numbers. Similar rows of a list count once.</summary>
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
          return build(document.documentElement);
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

    /// <summary>The page is accessible and fits, on a phone and at a desk. It is left at the width that it had.</summary>
    public static async Task ShouldSuitBothWidthsAsync(this IPage page)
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
        await page.SetViewportSizeAsync(originalSize.Width, originalSize.Height);
    }

    public static async Task ShouldFitATabletAsync(this IPage page)
    {
        var originalSize = page.ViewportSize!;
        await page.SetViewportSizeAsync(Widths.Tablet, originalSize.Height);
        await page.ShouldFitItsWidthAsync();
        await page.SetViewportSizeAsync(originalSize.Width, originalSize.Height);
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

    /// <summary>Nothing has to be scrolled sideways, and no field is squeezed.</summary>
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
    }
}
