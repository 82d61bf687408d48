using DiffPlex.DiffBuilder;
using DiffPlex.DiffBuilder.Model;

namespace Procedures.Api.Application.Rules;

/// <param name="Number">the line number in the later text; null if the line was removed</param>
public sealed record ComparedLine(int? Number, string Text, LineChange Change);

public enum LineChange
{
    None,
    Gone,
    New,
}

/// <summary>Two long texts, line by line. Lines far from any change are left out.</summary>
public static class ComparedText
{
    private const int ContextLines = 2;

    public static IReadOnlyList<ComparedLine> Compare(string before, string after)
    {
        ComparedLine[] lines =
        [
            .. InlineDiffBuilder
                .Diff(Normalise(before), Normalise(after))
                .Lines.Select(line => new ComparedLine(
                    line.Position,
                    line.Text,
                    line.Type switch
                    {
                        ChangeType.Deleted => LineChange.Gone,
                        ChangeType.Inserted => LineChange.New,
                        _ => LineChange.None,
                    }
                )),
        ];
        return
        [
            .. lines.Where(
                (_, index) =>
                    lines
                        .Skip(Math.Max(0, index - ContextLines))
                        .Take(index - Math.Max(0, index - ContextLines) + ContextLines + 1)
                        .Any(near => near.Change != LineChange.None)
            ),
        ];
    }

    private static string Normalise(string text) => text.ReplaceLineEndings("\n").TrimEnd('\n');
}
