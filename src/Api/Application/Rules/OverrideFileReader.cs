using Procedures.Api.Application.Printing;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Own;

namespace Procedures.Api.Application.Rules;

/// <summary>Judges the lines of a file of overrides together: a template may use a part from the same file.</summary>
internal static class OverrideFileReader
{
    /// <summary>Each round resolves one more level of lines that need other lines.</summary>
    private const int MostRounds = 10;

    /// <summary>Null: the file cannot be read.</summary>
    /// <param name="isChosen">whether the line at this position will be entered, so that others may rely on it</param>
    /// <param name="draft">a template must fit this drawing, and not the published version of its procedure</param>
    public static ImmutableArray<OwnProposal>? Read(
        string name,
        string text,
        ReferenceData referenceData,
        DateOnly today,
        Func<OwnProposal, int, bool> isChosen,
        Definition? draft = null
    )
    {
        try
        {
            var alone = JudgedIn(referenceData);
            var together = alone;
            var accepted = new SortedSet<int>();
            for (var round = 0; round < MostRounds; round++)
            {
                var before = accepted.Count;
                accepted.UnionWith(
                    Enumerable.Range(0, alone.Length).Where(at => together[at].Fault is null && isChosen(alone[at], at))
                );
                if (accepted.Count == before)
                    break;
                together = JudgedIn(referenceData.With(EntriesOf(accepted.Select(at => alone[at]), referenceData.Own)));
            }
            return [.. alone.Zip(together, (line, judged) => line with { Fault = judged.Fault })];
        }
        catch (Exception wrong)
            when (wrong is FormatException or InvalidOperationException or ArgumentException or NotSupportedException)
        {
            return null;
        }

        ImmutableArray<OwnProposal> JudgedIn(ReferenceData data)
        {
            var context = data.ContextOn(today);
            if (draft is not null)
                context = context with { Drawn = [.. context.Drawn.Where(drawing => drawing.Id != draft.Id), draft] };
            return OwnFile.Read(name, text, TemplateEngine.Compiling(context));
        }
    }

    /// <summary>The lines as the next entries of a layer.</summary>
    public static IEnumerable<OwnEntry> EntriesOf(IEnumerable<OwnProposal> lines, OwnLayer layer) =>
        lines.Select(
            (line, at) =>
                new OwnEntry(layer.Last + 1 + at, line.Kind, line.Key, line.From, line.To, line.Content)
                {
                    Basis = line.Basis,
                    State = line.State,
                }
        );
}
