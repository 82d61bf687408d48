using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

/// <summary>The inspector of a shipped procedure and of its steps shows names, and neither ids nor JSON.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithOwnDrafts>]
public sealed class InspectorWordsJourney(Browser browser, DemoApp sharedDemo)
{
    [Fact]
    public async Task The_inspector_shows_only_Vietnamese_for_every_fifth_step_of_a_large_workflow() =>
        await ShouldShowOnlyVietnameseAsync(await sharedDemo.UrlAsync(), ["member-discipline"], every: 5);

    [Fact, Trait("group", "browser")]
    public async Task The_inspector_shows_only_Vietnamese_for_every_shipped_step()
    {
        await using var app = await DemoApp.StartAsync();
        var folders = new DirectoryInfo(Repository.Workflows).GetDirectories();
        await ShouldShowOnlyVietnameseAsync(
            app.Url,
            folders.Where(folder => folder.GetFiles("workflow.json").Length > 0).Select(folder => folder.Name)
        );
    }

    private async Task ShouldShowOnlyVietnameseAsync(string url, IEnumerable<string> procedures, int every = 1)
    {
        var designer = await DesignerDriver.CreateAsync(browser, url);
        var steps = designer.Page.Locator(".outline .step");
        var foreignTexts = new List<string>();
        foreach (var id in procedures)
        {
            await designer.OpenAsync(id);
            await designer.PressKeysAsync("Control+2");
            await steps.First.ClickAsync();
            await designer.Inspector.WaitForAsync();
            var texts = await steps.EvaluateAllAsync<string[]>(ReadInspectors, every);
            texts.ShouldContain("Thêm trường", id);
            texts.ShouldContain("Thêm tình huống", id);
            foreignTexts.AddRange(texts.Where(IsForeign).Select(text => $"{id}: {text}"));
        }
        foreignTexts.ShouldBeEmpty();
    }

    private static bool IsForeign(string text) =>
        text.Contains('{', StringComparison.Ordinal) || Spelling.ForeignWordsIn(text).Any();

    /// <summary>
    /// Chooses each step and then the procedure, unfolds every row, and gives all texts and values. It leaves out the
    /// fields for ids and for English, and the search words, which serve both languages.
    /// </summary>
    private const string ReadInspectors = """
        async (steps, every) => {
          const all = selector => [...document.querySelectorAll(`.inspector ${selector}`)];
          const folded = () => all('.item-open[aria-expanded=false]');
          // laying out an unfolded inspector takes long, and only its texts matter here
            document.querySelector('.inspector').style.display = 'none';
            const textOf = (element, labels) => {
                if (/^Mã|^Từ để tìm|tiếng Anh$/.test(labels.get(element))) return '';
            if (element.matches('select')) return element.selectedOptions[0]?.text ?? '';
            if (element.matches('input[type=text], textarea')) return element.value;
            return [...element.childNodes].map(node => node.nodeValue).join('');
          };
          const texts = new Set();
          const read = async opener => {
            // React draws the result of a click in a microtask
            await opener.click();
            while (folded().length > 0) await Promise.all(folded().map(row => row.click()));
            while (document.querySelector('.inspector[aria-busy=true], .inspector [aria-busy=true]'))
              await new Promise(requestAnimationFrame);
            // an element's own `labels` searches the whole page
                const labels = new Map(all('label').reverse().map(label => [label.control, label.textContent]));
                for (const element of all(':not(option)')) texts.add(textOf(element, labels));
          };
          for (const step of steps.filter((_, index) => index % every === 0)) await read(step);
          await read(all('.inspector-acts button')[0]);
          return [...texts].filter(text => !text.startsWith('Đặt mã theo tên'));
        }
        """;
}
