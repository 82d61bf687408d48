using System.Text.RegularExpressions;
using DocumentFormat.OpenXml.Wordprocessing;

namespace Procedures.Api.OfficeFiles.Texts;

/// <summary>
/// Computes the numbers that Word puts before paragraphs automatically (ISO 29500-1, 17.9). They are not in the
/// paragraphs'
/// text, and the Open XML library only reads their definitions.
/// </summary>
internal sealed partial class WordNumbering(Numbering? numbering, WordFormats formats)
{
    private const int Levels = 9;
    private const int Letters = 26;
    private static readonly string[] RomanOnes = ["", "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX"];

    private readonly Dictionary<int, NumberedList?> lists = [];

    /// <summary>The current number of each level, if any. Lists with one definition count together.</summary>
    private readonly Dictionary<AbstractNum, int?[]> counters = [];
    private readonly HashSet<StartOverrideNumberingValue> usedRestarts = [];

    private sealed record NumberedList(NumberingInstance Instance, AbstractNum Definition)
    {
        public Level? LevelAt(int level) =>
            OverrideAt(level)?.Level
            ?? Definition.Elements<Level>().FirstOrDefault(found => found.LevelIndex?.Value == level);

        public StartOverrideNumberingValue? RestartAt(int level) => OverrideAt(level)?.StartOverrideNumberingValue;

        public int StartAt(int level) =>
            RestartAt(level)?.Val?.Value ?? LevelAt(level)?.StartNumberingValue?.Val?.Value ?? 0;

        private LevelOverride? OverrideAt(int level) =>
            Instance.Elements<LevelOverride>().FirstOrDefault(found => found.LevelIndex?.Value == level);
    }

    /// <summary>Counts a paragraph, and returns its text after its number, such as "4.3.".</summary>
    public string NumberParagraph(Paragraph paragraph, string text)
    {
        if (PlaceOf(paragraph) is not var (list, level) || list.LevelAt(level) is not { } definition)
            return text;
        var numbers = Count(list, level);
        if (definition.NumberingFormat?.Val?.InnerText == "bullet")
            return $"- {text}";
        var hasOnlyDigits = definition.IsLegalNumberingStyle is { } legal && legal.Val?.Value != false;
        var number = Placeholder()
            .Replace(definition.LevelText?.Val?.Value ?? "", found => NumberAtLevel(found.Value[1] - '1'));
        // without a full stop, "Điều 5" could be the beginning of a sentence
        var needsFullStop =
            number is [.., >= '0' and <= '9'] && text.TrimStart() is [var first, ..] && char.IsLetter(first);
        return needsFullStop ? $"{number}. {text}" : $"{number} {text}";

        string NumberAtLevel(int shown) =>
            FormatNumber(
                numbers[shown] ?? list.StartAt(shown),
                hasOnlyDigits ? null : list.LevelAt(shown)?.NumberingFormat?.Val?.InnerText
            );
    }

    private int?[] Count(NumberedList list, int level)
    {
        if (!counters.TryGetValue(list.Definition, out var numbers))
            counters[list.Definition] = numbers = new int?[Levels];
        for (var upper = 0; upper <= level; upper++)
        {
            var restarts = upper == level && list.RestartAt(level) is { } restart && usedRestarts.Add(restart);
            if (restarts || numbers[upper] is null)
                numbers[upper] = list.StartAt(upper);
            else if (upper == level)
                numbers[upper]++;
        }
        // Restart the lower levels, unless they are set to continue: clauses may be numbered through all chapters.
        for (var lower = level + 1; lower < Levels; lower++)
            if (level < (list.LevelAt(lower)?.LevelRestart?.Val?.Value ?? lower))
                numbers[lower] = null;
        return numbers;
    }

    /// <summary>A paragraph's own properties come before those of its styles.</summary>
    private (NumberedList List, int Level)? PlaceOf(Paragraph paragraph)
    {
        var styles = formats.StylesOf(paragraph).ToArray();
        NumberingProperties?[] sources =
        [
            paragraph.ParagraphProperties?.NumberingProperties,
            .. styles.Select(style => style.StyleParagraphProperties?.NumberingProperties),
        ];
        if (ListOf(sources.Select(source => source?.NumberingId).FirstOrDefault(id => id is not null)) is not { } list)
            return null;
        var ofStyle = styles.SelectMany(style =>
            list.Definition.Elements<Level>()
                .Where(level => level.ParagraphStyleIdInLevel?.Val?.Value == style.StyleId?.Value)
        );
        var index = sources[0]?.NumberingLevelReference?.Val?.Value
            ?? ofStyle.FirstOrDefault()?.LevelIndex?.Value
            ?? sources.Select(source => source?.NumberingLevelReference?.Val?.Value).FirstOrDefault(found => found > 0);
        return (list, Math.Clamp(index ?? 0, 0, Levels - 1));
    }

    private NumberedList? ListOf(NumberingId? reference)
    {
        if (reference?.Val?.Value is not { } id)
            return null;
        if (lists.TryGetValue(id, out var known))
            return known;
        var instance = numbering?.Elements<NumberingInstance>().FirstOrDefault(found => found.NumberID?.Value == id);
        var definitions = numbering?.Elements<AbstractNum>() ?? [];
        var definition = definitions.FirstOrDefault(found =>
            found.AbstractNumberId?.Value == instance?.AbstractNumId?.Val?.Value
        );
        // a definition may only name a list style, which another one defines
        if (definition?.NumberingStyleLink?.Val?.Value is { } style)
            definition = definitions.FirstOrDefault(found => found.StyleLink?.Val?.Value == style);
        return lists[id] = instance is null || definition is null ? null : new(instance, definition);
    }

    private static string FormatNumber(int number, string? format) =>
        format switch
        {
            "none" => "",
            "lowerLetter" or "lowerRoman" => FormatNumber(number, $"upper{format["lower".Length..]}")
                .ToLowerInvariant(),
            "upperLetter" when number is > 0 and <= 3 * Letters => new(
                (char)('A' + (number - 1) % Letters),
                (number - 1) / Letters + 1
            ),
            "upperRoman" when number is > 0 and < 40 => new string('X', number / 10) + RomanOnes[number % 10],
            _ => number.ToString(format == "decimalZero" ? "00" : "0", CultureInfo.InvariantCulture),
        };

    [GeneratedRegex("%[1-9]")]
    private static partial Regex Placeholder();
}
