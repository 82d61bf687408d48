using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Secrecy;

/// <summary>What a drawn circle lets somebody know of a case.</summary>
internal static class Circles
{
    /// <summary>The steps that he needs to know; none: all of them. Null: he stands outside.</summary>
    public static IReadOnlyCollection<string>? StepsOf(CaseState @case, ReadScope scope, DefinitionBook book)
    {
        var rows = @case.Circle!.Values.Where(scope.Is).ToArray();
        if (rows.Length == 0 || @case.Circle.Values.Any(row => row.As == Knower.Involved && row.Person == scope.Person))
            return null;
        var sees = book.Find(@case.DefinitionVersion)?.Circle?.Sees;
        var steps = new HashSet<string>();
        foreach (var row in rows)
        {
            if (row.Step is not { } step || sees is null || !sees.TryGetValue(step, out var shown))
                return [];
            steps.UnionWith(shown.Append(step));
        }
        // what he wrote himself he may read again
        steps.UnionWith(@case.Visits.Where(visit => visit.Value.By == scope.Person).Select(visit => visit.Key));
        return steps;
    }

    /// <summary>The state as he may know it; null: not at all.</summary>
    /// <param name="whole">of a case without a drawn circle: he knows its secret steps</param>
    public static CaseState? VisibleState(CaseState @case, ReadScope scope, DefinitionBook book, bool whole)
    {
        if (scope.IsHost || (@case.Circle is null && whole))
            return @case;
        if (@case.Circle is null)
            return Redaction.Of(@case, Redaction.VersionsOf(@case, book), scope.Person);
        return StepsOf(@case, scope, book) switch
        {
            null => null,
            { Count: 0 } => @case,
            { } steps => Part(
                Redaction.Of(@case with { Class = Confidentiality.B }, VersionsOf(@case, steps, book), scope.Person),
                @case.Class,
                steps
            ),
        };
    }

    /// <summary>What else the state holds of other steps: its title, and events that came in between.</summary>
    public static CaseState Part(CaseState told, Confidentiality @class, IReadOnlyCollection<string> steps) =>
        told with
        {
            Class = @class,
            Title = null,
            Visits = told.Visits.RemoveRange(told.Visits.Keys.Where(step => !steps.Contains(step))),
        };

    /// <summary>The versions on which it has run, as drawn for who needs to know these steps alone.</summary>
    public static Definition[] VersionsOf(CaseState @case, IReadOnlyCollection<string> steps, DefinitionBook book) =>
        [.. Redaction.VersionsOf(@case, book).Select(version => version.Showing(steps))];
}
