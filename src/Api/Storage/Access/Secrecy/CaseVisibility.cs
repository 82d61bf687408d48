using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Access.Secrecy;

/// <summary>Determines what a person may know of a case whose workflow defines a list of people with access.</summary>
internal static class CaseVisibility
{
    /// <summary>
    /// Returns the steps that the reader needs to know. Empty means all steps. Null means that the reader has no
    /// access.
    /// </summary>
    public static IReadOnlyCollection<string>? VisibleStepsOf(
        CaseState @case,
        ReadScope scope,
        DefinitionCatalogue definitions
    )
    {
        var grants = @case.Circle!.Values.Where(scope.Matches).ToArray();
        if (
            grants.Length == 0
            || @case.Circle.Values.Any(row => row.As == AccessGrant.Involved && row.Person == scope.Person)
        )
            return null;
        var visibleStepsByStep = definitions.Find(@case.DefinitionVersion)?.Circle?.Sees;
        var steps = new HashSet<string>();
        foreach (var row in grants)
        {
            if (
                row.Step is not { } step
                || visibleStepsByStep is null
                || !visibleStepsByStep.TryGetValue(step, out var shown)
            )
                return [];
            steps.UnionWith(shown.Append(step));
        }
        // readers may always read again what they wrote themselves
        steps.UnionWith(@case.Visits.Where(visit => visit.Value.By == scope.Person).Select(visit => visit.Key));
        return steps;
    }

    /// <summary>Returns the state as the reader may know it, or null if the reader may not know of the case.</summary>
    /// <param name="seesSecretSteps">for a case without an access list: whether the reader may see its secret steps</param>
    public static CaseState? VisibleState(
        CaseState @case,
        ReadScope scope,
        DefinitionCatalogue definitions,
        bool seesSecretSteps
    )
    {
        if (scope.IsSystem || (@case.Circle is null && seesSecretSteps))
            return @case;
        if (@case.Circle is null)
            return Redaction.ApplyFor(@case, Redaction.VersionsOf(@case, definitions), scope.Person);
        return VisibleStepsOf(@case, scope, definitions) switch
        {
            null => null,
            { Count: 0 } => @case,
            { } steps => LimitToSteps(
                Redaction.ApplyFor(
                    @case with
                    {
                        Class = Confidentiality.B,
                    },
                    VersionsOf(@case, steps, definitions),
                    scope.Person
                ),
                @case.Class,
                steps
            ),
        };
    }

    /// <summary>Removes what the state still holds of other steps: its title, and the events that happened in between.</summary>
    public static CaseState LimitToSteps(CaseState state, Confidentiality @class, IReadOnlyCollection<string> steps) =>
        state with
        {
            Class = @class,
            Title = null,
            Visits = state.Visits.RemoveRange(state.Visits.Keys.Where(step => !steps.Contains(step))),
        };

    /// <summary>Returns the versions on which the case has run, as shown to a reader who may know only these steps.</summary>
    public static Definition[] VersionsOf(
        CaseState @case,
        IReadOnlyCollection<string> steps,
        DefinitionCatalogue definitions
    ) => [.. Redaction.VersionsOf(@case, definitions).Select(version => version.WithOnlyVisibleSteps(steps))];
}
