using System.Text;
using System.Text.RegularExpressions;
using Procedures.Api.OfficeFiles.Texts;

namespace Procedures.Api.Application.Rules.Regulations.Texts;

/// <summary>Splits a regulation into its numbered clauses. The first one is the preamble, which may be empty.</summary>
public sealed partial class ClauseSplitter
{
    private const string Preamble = "phần mở đầu";

    private readonly List<Draft> drafts = [new(Marker: null, Page: 1, Parent: null)];
    private string previousLine = "";

    private ClauseSplitter() { }

    /// <param name="Marker">null for the preamble and for a note</param>
    private sealed record Draft(ClauseMarker? Marker, int Page, int? Parent)
    {
        public StringBuilder Text { get; } = new();
    }

    private sealed record OpenClause(int Index, ClauseMarker Marker);

    public static ImmutableArray<Clause> Split(IEnumerable<TextPage> pages)
    {
        var splitter = new ClauseSplitter();
        foreach (var page in PageMargins.Remove([.. pages.Select(NormalizePage)]))
        foreach (var line in page.Lines)
            splitter.Add(line, page.Number);
        return splitter.ToClauses();
    }

    private static TextPage NormalizePage(TextPage page)
    {
        var lines = page.Lines.Select(line =>
            line with
            {
                Text = Spaces().Replace(Spelling.Normalize(line.Text), " ").Trim(),
            }
        );
        return page with { Lines = [.. lines.Where(line => line.Text.Length > 0)] };
    }

    private void Add(TextLine line, int page)
    {
        var followsSentence = previousLine is "" or [.., '.' or ':' or ';'];
        var isAfterBreak = line.BeginsParagraph || followsSentence;
        if (ClauseMarker.Parse(line.Text) is { } marker && BeginsClause(marker, isAfterBreak))
        {
            drafts.Add(new(marker, page, ParentOf(marker)));
            drafts[^1].Text.Append(line.Text[marker.Written.Length..].TrimStart());
        }
        else if (isAfterBreak && Note().IsMatch(line.Text) && OpenClauses().FirstOrDefault() is { Marker.IsItem: true })
        {
            // a note may be about the whole list, so it is cited as the clause that holds the list
            var listParent = OpenClauses().FirstOrDefault(open => !open.Marker.IsItem);
            drafts.Add(new(Marker: null, page, listParent?.Index));
            drafts[^1].Text.Append(line.Text);
        }
        else
        {
            var text = drafts[^1].Text;
            // a Word file that was made from a PDF has a paragraph for each line
            var continuesSentence = !followsSentence && char.IsLower(line.Text[0]);
            var isListItem = followsSentence && line.Text[0] is '-' or '+' or '–' or '•';
            var beginsParagraph = (line.BeginsParagraph && !continuesSentence) || isListItem;
            if (text.Length > 0)
                text.Append(beginsParagraph ? '\n' : ' ');
            text.Append(line.Text);
        }
        previousLine = line.Text;
    }

    /// <summary>A wrapped line may begin with a number too: "… nêu tại điểm" and then "4.2. Chi bộ …".</summary>
    private bool BeginsClause(ClauseMarker marker, bool isAfterBreak)
    {
        if (isAfterBreak)
            return true;
        if (marker.Kind == MarkerKind.Bracketed || EndsBeforeReference().IsMatch(previousLine))
            return false;
        // a heading has no full stop, and is followed by its first clause
        var isFirst = marker.Name is "1" or "a" or "I" || marker.Name.EndsWith(".1", StringComparison.Ordinal);
        var followsCapitals = !previousLine.Any(char.IsLower);
        return isFirst || followsCapitals || marker.Depth > 1 || marker.Kind == MarkerKind.Letter;
    }

    private int? ParentOf(ClauseMarker marker)
    {
        var items = OpenClauses().TakeWhile(open => open.Marker.IsItem).ToArray();
        if (!marker.IsItem || items.Length == 0)
            return OpenClauses().FirstOrDefault(open => open.Marker.CanContain(marker))?.Index;
        // an item continues the list of its kind, or else begins a list below the last item
        return Array.Find(items, item => item.Marker.Kind == marker.Kind) is { } sibling
            ? drafts[sibling.Index].Parent
            : items[0].Index;
    }

    /// <summary>The last numbered clause and those above it, from the bottom up.</summary>
    private IEnumerable<OpenClause> OpenClauses() =>
        NumberedClausesUpFrom(drafts.FindLastIndex(draft => draft.Marker is not null));

    private IEnumerable<OpenClause> NumberedClausesUpFrom(int index)
    {
        for (int? next = index; next is >= 0 and { } current; next = drafts[current].Parent)
            if (drafts[current].Marker is { } marker)
                yield return new(current, marker);
    }

    private ImmutableArray<Clause> ToClauses()
    {
        var usedLabels = new HashSet<string>();
        var clauses = ImmutableArray.CreateBuilder<Clause>();
        foreach (var (index, draft) in drafts.Index())
        {
            ClauseMarker[] markers = [.. NumberedClausesUpFrom(index).Select(above => above.Marker)];
            var (label, path) = NameOf(markers);
            if (draft is { Marker: null, Parent: { } parent })
                label = clauses[parent].Label;
            // the numbers may begin again in each section or annex
            else if (!usedLabels.Add(label) && markers.Skip(1).FirstOrDefault(IsHeading) is { } heading)
                label = $"{label} {LabelOf(heading)}";
            clauses.Add(new(label, path, draft.Marker?.Written ?? "", draft.Text.ToString(), draft.Page, draft.Parent));
        }
        return clauses.ToImmutable();
    }

    /// <param name="markers">the clause's marker first, then those of the clauses above it</param>
    private static (string Label, string Path) NameOf(ClauseMarker[] markers)
    {
        if (markers is [])
            return (Preamble, "");
        if (IsHeading(markers[0]))
            return (LabelOf(markers[0]), "");
        var article = MarkerNameOf(MarkerKind.Article);
        var number = MarkerNameOf(MarkerKind.Number);
        string[] items = [.. markers.Where(marker => marker.IsItem).Select(marker => marker.Cited).Reverse()];
        var path = string.Join('.', new[] { article, number }.OfType<string>().Concat(items));
        if (article is null)
            return ($"điểm {number}{string.Concat(items)}", path);
        var label = $"Điều {article}";
        if (number is not null)
            label = $"{(number.Contains('.') ? "điểm" : "khoản")} {number} {label}";
        return (items is [] ? label : $"điểm {string.Concat(items)} {label}", path);

        string? MarkerNameOf(MarkerKind kind) => Array.Find(markers, marker => marker.Kind == kind)?.Name;
    }

    private static bool IsHeading(ClauseMarker marker) => marker.Kind < MarkerKind.Article;

    private static string LabelOf(ClauseMarker heading) =>
        heading.Kind == MarkerKind.Section ? $"mục {heading.Name}" : heading.Name;

    [GeneratedRegex(@"^[*(]? ?(lưu ý|chú ý|ghi chú) ?:", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Note();

    [GeneratedRegex(@"[\s\p{Cc}]+")]
    private static partial Regex Spaces();

    [GeneratedRegex(
        @"(,|\b(điểm|khoản|mục|điều|tiết|tại|và|theo|số))$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.RightToLeft
    )]
    private static partial Regex EndsBeforeReference();
}
