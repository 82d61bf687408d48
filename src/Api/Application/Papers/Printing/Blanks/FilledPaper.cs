using System.Net;
using System.Text;
using Procedures.Papers;
using Procedures.Steps;

namespace Procedures.Api.Application.Papers.Printing.Blanks;

/// <summary>A printed paper with the office's own words in its blanks and its free passages.</summary>
internal sealed class FilledPaper
{
    /// <summary>A dotted line of this length fills a line of the page.</summary>
    private const int LongLineLength = 25;

    private readonly string printed;
    private readonly CasePaper paper;
    private readonly IReadOnlyDictionary<string, string> typedTexts;
    private readonly MarkedPlace[] places;
    private readonly List<PaperSegment> segments = [];
    private readonly OrderedDictionary<string, PaperBlank> blanks = [];
    private readonly Dictionary<string, int> timesPrinted = [];

    /// <param name="printed">with its <see cref="BlankMarks"/></param>
    /// <param name="typedTexts">the office's words, by the id of their passage or blank. Those of a draft may be too long to print whole</param>
    public FilledPaper(string printed, CasePaper paper, IReadOnlyDictionary<string, string> typedTexts)
    {
        this.printed = printed;
        this.paper = paper;
        this.typedTexts = typedTexts;
        places = BlankMarks.List(printed);

        var end = 0;
        foreach (var paragraph in FreePassages.List(printed, paper))
        {
            segments.Add(new(Fill(end, paragraph.Start), null));
            segments.Add(FillPassage(paragraph));
            end = paragraph.End;
        }
        segments.Add(new(Fill(end, printed.Length), null));
    }

    public string Html => string.Concat(segments.Select(segment => segment.Html));

    public ImmutableArray<PaperSegment> Segments => [.. segments];

    /// <summary>All blanks in the order of the paper, including those that were filled or left blank.</summary>
    public ImmutableArray<PaperBlank> Blanks => [.. blanks.Values];

    private IEnumerable<MarkedPlace> PlacesBetween(int start, int end) =>
        places.Where(place => start <= place.Start && place.End <= end);

    /// <param name="reportsBlanks">false: its blanks are not reported</param>
    private string Fill(int start, int end, bool reportsBlanks = true)
    {
        var html = new StringBuilder();
        var copied = start;
        foreach (var place in PlacesBetween(start, end))
        {
            html.Append(printed, copied, place.Start - copied);
            copied = place.End;
            var blank = place.IsBlank ? BlankAt(place) : null;
            if (blank is not null && reportsBlanks)
                blanks.TryAdd(blank.Id, blank);
            html.Append(blank?.Words is { } words ? Encoded(FormLimits.Shorten(words)) : place.Html);
        }
        return html.Append(printed, copied, end - copied).ToString();
    }

    private PaperSegment FillPassage(FreeParagraph paragraph)
    {
        var words = typedTexts.GetValueOrDefault(paragraph.Id);
        var isOneBlank = IsOneBlank(paragraph);
        var defaultHtml = Fill(paragraph.Start, paragraph.End, reportsBlanks: words is null && !isOneBlank);
        var passage = new FreePassage(paragraph.Id, FreePassages.PlainText(defaultHtml), words)
        {
            Values = [.. ValuesIn(paragraph)],
        };
        if (words is not null)
            return new(
                paragraph.ToHtml(FormLimits.Shorten(words)),
                passage with
                {
                    Omitted = [.. ValuesMissingIn(words, passage)],
                }
            );
        if (isOneBlank)
            blanks.Add(paragraph.Id, BlankFor(paragraph));
        return new(defaultHtml, passage);
    }

    /// <summary>A passage that is only space to write in, such as for a meeting's speakers, is one blank.</summary>
    private bool IsOneBlank(FreeParagraph paragraph)
    {
        var dottedLines = PlacesBetween(paragraph.Start, paragraph.End)
            .Count(place => place.IsBlank && place.IsLiteral);
        var text = FreePassages.PlainText(printed[paragraph.Start..paragraph.End]);
        return dottedLines > 1 || dottedLines == 1 && !BlankLabels.HasLetters(text);
    }

    /// <summary>Typed text is not updated with the form, so it may contain an outdated name or date.</summary>
    private static IEnumerable<string> ValuesMissingIn(string words, FreePassage passage) =>
        passage
            .Values.Select(value => value.Text)
            .Where(value => !words.Contains(value, StringComparison.OrdinalIgnoreCase))
            .Distinct();

    private IEnumerable<(string Path, string Text)> ValuesIn(FreeParagraph paragraph) =>
        from place in PlacesBetween(paragraph.Start, paragraph.End)
        let text = FreePassages.PlainText(place.Html)
        where text.Any(char.IsLetterOrDigit) && !text.Contains(TemplateCatalogue.Blank, StringComparison.Ordinal)
        select (place.Name, text);

    private PaperBlank BlankFor(FreeParagraph paragraph)
    {
        var choiceId = BlankIds.Prefix + paragraph.Id;
        return new(paragraph.Id, BlankLabels.Describe(printed, paragraph.Start, paragraph.End))
        {
            ChoiceId = choiceId,
            IsLeftBlank = typedTexts.GetValueOrDefault(choiceId) == BlankIds.LeftBlank,
            IsLong = true,
            IsPassage = true,
        };
    }

    private PaperBlank BlankAt(MarkedPlace place)
    {
        var choiceId = BlankIds.Prefix + NameOf(place);
        var id = choiceId + SuffixOf(place, choiceId);
        if (blanks.TryGetValue(id, out var known))
            return known;

        var typed = typedTexts.GetValueOrDefault(id);
        var words = typed == BlankIds.LeftBlank ? null : typed;
        return new(id, BlankLabels.Describe(printed, place.Start, place.End))
        {
            Words = words,
            IsLeftBlank = words is null && (typed ?? typedTexts.GetValueOrDefault(choiceId)) == BlankIds.LeftBlank,
            ChoiceId = choiceId,
            IsLong = place.Html.Length >= LongLineLength,
            Field = FieldOf(id),
        };
    }

    private string NameOf(MarkedPlace place)
    {
        if (place.IsLiteral || place.IsInRepeat)
            return $"{paper.Definition.Template ?? TemplateTexts.DefaultTemplate}:{place.Name}";
        var isOfOwnStep = place.Name.StartsWith($"{paper.Step}.", StringComparison.Ordinal);
        return isOfOwnStep ? $"step{place.Name[paper.Step.Length..]}" : place.Name;
    }

    /// <summary>
    /// Returns the suffix that gives a row's blank its own id. The rows of a list share one text instead, because the
    /// list can still grow and change its order.
    /// </summary>
    private string SuffixOf(MarkedPlace place, string name)
    {
        if (place.Name.StartsWith("row.", StringComparison.Ordinal))
            return $"#{paper.Id}";
        if (paper.Definition.List || !(place.IsLiteral || place.IsInRepeat))
            return "";
        timesPrinted[name] = timesPrinted.GetValueOrDefault(name) + 1;
        return $"#{timesPrinted[name]}";
    }

    private static string? FieldOf(string id)
    {
        // the register has no native place, so a step may have a field for it
        if (id == $"{BlankIds.Prefix}subject.{PaperField.NativePlace}")
            return PaperField.NativePlace;
        return id.StartsWith(TypedTexts.StepPrefix, StringComparison.Ordinal)
            ? id[TypedTexts.StepPrefix.Length..]
            : null;
    }

    private static string Encoded(string words) =>
        string.Join(LineKeepingEncoder.Break, words.Split('\n').Select(WebUtility.HtmlEncode));
}
