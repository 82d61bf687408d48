using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Overrides;

namespace Procedures.Api.Application.Rules;

/// <summary>Validates the lines of a file of overrides together: a template may use a part from the same file.</summary>
internal static class OverrideFileReader
{
    /// <summary>Each round resolves one more level of lines that need other lines.</summary>
    private const int MaxRounds = 10;

    /// <summary>Returns null if the file cannot be read.</summary>
    /// <param name="isChosen">whether the line at this position will be entered, so that others may rely on it</param>
    /// <param name="draft">a template must fit this workflow, and not the published version of its procedure</param>
    public static ImmutableArray<ProposedOverride>? Read(
        string name,
        string text,
        ReferenceData referenceData,
        DateOnly today,
        Func<ProposedOverride, int, bool> isChosen,
        Definition? draft = null
    )
    {
        try
        {
            var checkedSeparately = ValidateAgainst(referenceData);
            var checkedTogether = checkedSeparately;
            var accepted = new SortedSet<int>();
            for (var round = 0; round < MaxRounds; round++)
            {
                var before = accepted.Count;
                accepted.UnionWith(
                    Enumerable
                        .Range(0, checkedSeparately.Length)
                        .Where(index =>
                            checkedTogether[index].Fault is null && isChosen(checkedSeparately[index], index)
                        )
                );
                if (accepted.Count == before)
                    break;
                checkedTogether = ValidateAgainst(
                    referenceData.With(
                        EntriesOf(accepted.Select(index => checkedSeparately[index]), referenceData.Overrides)
                    )
                );
            }
            return
            [
                .. checkedSeparately.Zip(checkedTogether, (line, validated) => line with { Fault = validated.Fault }),
            ];
        }
        catch (Exception exception)
            when (exception
                    is FormatException
                        or InvalidOperationException
                        or ArgumentException
                        or NotSupportedException
            )
        {
            return null;
        }

        ImmutableArray<ProposedOverride> ValidateAgainst(ReferenceData data)
        {
            var context = data.ContextOn(today);
            if (draft is not null)
                context = context with
                {
                    Drawn = [.. context.Drawn.Where(definition => definition.Id != draft.Id), draft],
                };
            return OverrideFile.Read(name, text, TemplateEngine.WithCompileCheck(context));
        }
    }

    /// <summary>Converts the lines to entries, numbered after the existing overrides.</summary>
    public static IEnumerable<OverrideEntry> EntriesOf(IEnumerable<ProposedOverride> lines, OverrideSet overrides) =>
        lines.Select(
            (line, index) =>
                new OverrideEntry(overrides.Last + 1 + index, line.Kind, line.Key, line.From, line.To, line.Content)
                {
                    Basis = line.Basis,
                    State = line.State,
                }
        );
}
