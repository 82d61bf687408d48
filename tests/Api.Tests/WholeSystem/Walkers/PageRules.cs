using System.Net;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Tests.WholeSystem.Walkers;

/// <summary>What must hold on the pages of every procedure.</summary>
internal static partial class PageRules
{
    /// <summary>Wherever a page shows this text, it must show two lines.</summary>
    public const string TwoLines = "Ý thứ nhất\nÝ thứ hai";

    /// <summary>The elements in which the style sheet keeps line breaks.</summary>
    private const string KeepsLines =
        "textarea, .lines, .summary dd, .facts dd, .opinions p, :is(.paper, .talk) .words, .changes :is(del, ins)";

    public static void OfEveryPage(Screen page, WalkLog log)
    {
        log.Pages++;
        if (page.Status != HttpStatusCode.OK)
            log.Fault("a page does not open", $"{page.Status} at {page.Address}");
        foreach (var text in page.Main.Descendants<IText>())
        {
            if (RawCode().IsMatch(text.Data))
                log.Fault("a raw id or code", Screen.Words(text));
            if (JoinsTwoLines(text))
                log.Fault("a typed line break is lost", $"{text.ParentElement?.OuterHtml} at {page.Address}");
        }
        foreach (var name in page.All(".picked strong, option[selected]"))
        {
            if (int.TryParse(name.TextContent, out _))
                log.Fault("a number in place of a name", name.Closest(".field")?.FirstElementChild?.TextContent);
        }
        foreach (var link in page.All(".errors a[href^='#']"))
        {
            var field = page.Find($"[id='{link.GetAttribute("href")![1..]}']");
            if (field is null || field.Closest("[hidden], details:not([open])") is not null)
                log.Fault("an error points at no visible field", $"{link.GetAttribute("href")} {link.TextContent}");
        }
    }

    private static bool JoinsTwoLines(IText text) =>
        text.Data.Contains(TwoLines, StringComparison.Ordinal)
            ? text.ParentElement?.Closest(KeepsLines) is null
            : text.Data.Contains(TwoLines.Replace('\n', ' '), StringComparison.Ordinal);

    public static void BeforeDeciding(Screen page, Work work, WalkLog log)
    {
        if (work.Item.Pending is { Outcome: null } && page.Find(".to-confirm .need") is null)
            log.Fault("the second person does not see the result", page.TextOf("h1"));
        if (work.Case.Parent is not null && page.Find(".asked-by") is null)
            log.Fault("a sub-case does not say who asks", page.TextOf("h1"));
        if (
            work.Step.NeedsFacts
            && !work.Case.Visits.IsEmpty
            && page.Find(".grounds :is(.key, .opinions, .facts, table), .known, [readonly]") is null
        )
            log.Fault("somebody decides without facts", page.TextOf("h1"));
    }

    /// <summary>Returns the texts, numbers and days that the button of the chosen outcome would send.</summary>
    public static (string Name, string Words)[] TypedInto(Screen page) =>
        [
            .. from input in page.All("form :is(input[type=text], textarea):not([readonly], [disabled])")
            let name = input.GetAttribute("name") ?? ""
            where name.StartsWith("f.", StringComparison.Ordinal) || name == "comment"
            where input.Closest("[hidden], .ending") is null
            let words = input is IHtmlTextAreaElement text ? text.Value : ((IHtmlInputElement)input).Value
            where !string.IsNullOrWhiteSpace(words)
            select (name, AsPagesWrite(words)),
        ];

    /// <summary>A scenario types its days as programs write them.</summary>
    private static string AsPagesWrite(string typed) =>
        DateOnly.TryParseExact(typed, "O", out var day) ? PageDates.Write(day) : typed;

    public static void OnCheckPage(Screen page, IEnumerable<(string Name, string Words)> typed, WalkLog log)
    {
        var shown = Plain(page.Main.TextContent);
        foreach (
            var (name, words) in typed.Where(input =>
                !shown.Contains(Plain(input.Words), StringComparison.OrdinalIgnoreCase)
            )
        )
            log.Fault("the check page leaves out a value", $"{name}: {words}");
        foreach (
            var value in page.All(":is(.summary, .member-facts) dt + dd")
                .Where(value => Plain(value.TextContent).Length == 0)
        )
            log.Fault("the check page has an entry without a value", Screen.Words(value.ParentElement!));
        foreach (var blank in page.All(".blanks .field label"))
            log.Blanks.Add($"{log.Step}\t{Screen.Words(blank)}");

        // a page writes numbers with separators
        static string Plain(string text) => string.Concat(text.Where(char.IsLetterOrDigit));
    }

    /// <summary>The page names the result, and either the end of the case or who has it now.</summary>
    public static void AfterSending(Screen page, Work work, FoundCase after, WalkLog log)
    {
        if (page.Find(".said.left") is not null)
            return;
        var confirmation = page.TextOf(".said") ?? "";
        foreach (
            var words in Expected(work, after).Where(words => !confirmation.Contains(words, StringComparison.Ordinal))
        )
            log.Fault("the page afterwards leaves something out", $"“{words}” in “{confirmation}”");
        if (after.State.IsClosed && confirmation.Contains("Tiếp theo", StringComparison.Ordinal))
            log.Fault("a finished case promises a next step", confirmation);
    }

    private static IEnumerable<string> Expected(Work work, FoundCase after)
    {
        var events = after.Entries.SelectMany(entry => entry.Events);
        if (
            events.OfType<WorkItemCompleted>().LastOrDefault(done => done.WorkItem == work.Item.Id) is { } sent
            && !work.Step.Outcome(sent.Outcome)!.Class.IsNeedToKnow()
        )
            yield return sent.Explanation?.Vi ?? work.Step.Outcome(sent.Outcome)!.Label.Vi;
        if (after.State.IsClosed)
            yield return "Hồ sơ đã kết thúc";
        // in a restricted case a clerk knows only their own step
        if (after.State.Class.IsNeedToKnow())
            yield break;
        var secret = after.Definition.SecretSteps();
        foreach (var next in after.State.WorkItems.Values.Where(item => !secret.Contains(item.Step)))
            yield return after.Definition.Step(next.Step).Label.Vi;
    }

    /// <summary>"#36", "register-imported", "seatsLeft", "{terms.due}", or a date as programs write it.</summary>
    [GeneratedRegex(
        @"#\d|(?<![\w/@.-])[a-z]{2,}(-[a-z]{2,}|[A-Z][a-z]+)+\b|\{[\w""]|\b\d{4}-\d\d-\d\d\b|\b(true|false|null)\b"
    )]
    public static partial Regex RawCode();
}
