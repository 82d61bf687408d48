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
    private const int Around = 2;

    public static IReadOnlyList<ComparedLine> Of(string before, string after)
    {
        ComparedLine[] lines =
        [
            .. InlineDiffBuilder
                .Diff(Plain(before), Plain(after))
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
                (_, at) =>
                    lines
                        .Skip(Math.Max(0, at - Around))
                        .Take(at - Math.Max(0, at - Around) + Around + 1)
                        .Any(near => near.Change != LineChange.None)
            ),
        ];
    }

    private static string Plain(string text) => text.ReplaceLineEndings("\n").TrimEnd('\n');
}
