using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Storage.Reports;

/// <summary>Makes a <see cref="ReportedCase"/> from the history of a case.</summary>
internal static class ReportedCases
{
    /// <summary>A workflow gives this result to an end at which the case is given up.</summary>
    private const string StoppedResult = "stopped";

    /// <summary>Returns null for a case that counts in no report: a restricted or a mistaken one.</summary>
    public static ReportedCase? Build(
        CaseState fullState,
        IEnumerable<CaseEntry> history,
        DefinitionCatalogue definitions
    )
    {
        var isRestricted = fullState.Class.IsNeedToKnow() || fullState.Circle is not null;
        var isMistaken = fullState.Outcome is CaseEnds.Discarded or ClosingReasons.OpenedByMistake;
        // a step that was restricted for a time stays out of reports after it is disclosed, like the same step in other
        // cases
        var versions = Redaction.VersionsOf(fullState with { Disclosed = null }, definitions);
        if (isRestricted || isMistaken)
            return null;
        if (versions is not [.., var latest])
            throw new InvalidDataException($"The workflow of case {fullState.Id} is missing.");

        var found = new FoundCase(fullState, [.. history], UnitPath: "", new(definitions, ShowsSecrets: false));
        var (state, entries, _, _) = Redaction.ApplyFor(found, versions, reader: default);
        return new(state.Id, state.Organisation, state.DefinitionVersion, state.OpenedAt)
        {
            Status = state.Status,
            Outcome = state.Outcome,
            Days = DaysOf(state, entries, latest),
            Age = versions.Any(ReportField.HidesAge) ? null : AgeOf(state),
            Limits = StatutoryDeadlines.Compute(state, entries, latest),
            Tasks = [.. StepTimes.List(state, entries)],
            Values = [.. ValuesOf(state, versions)],
        };
    }

    private static IEnumerable<ReportedValue> ValuesOf(CaseState state, Definition[] versions)
    {
        var written = state.Written;
        var fields = versions.Reverse().SelectMany(ReportField.List).Where(field => written.ContainsKey(field.Step.Id));
        foreach (var field in fields.DistinctBy(field => field.Path))
        {
            var isHidden = versions.Any(version => ReportField.IsHiddenIn(version, field.Path));
            if (!isHidden && field.ValueIn(written[field.Step.Id].Data) is { } value)
                yield return value;
        }
    }

    /// <summary>A case that was entered from paper lasts from the day of its first step to the day of its last.</summary>
    private static int? DaysOf(CaseState state, ImmutableArray<CaseEntry> entries, Definition definition)
    {
        var hasReachedEnd =
            state.Status == CaseStatus.Finished
            && definition.Nodes.Values.OfType<FinishNode>().Any(end => end.Result == state.Outcome);
        if (!hasReachedEnd || WasStopped(state, definition))
            return null;
        var completing = entries.Where(entry => entry.Events.OfType<WorkItemCompleted>().Any());
        var closing = entries.Last(entry => entry.Events.OfType<CaseFinished>().Any());
        var firstDay = Math.Min(state.OpenedAt.Day.DayNumber, DayOf(completing.FirstOrDefault(closing)));
        return Math.Max(0, DayOf(closing) - firstDay);

        int DayOf(CaseEntry entry)
        {
            var corrections = entries.SelectMany(later => later.Events).OfType<StepCorrected>();
            var corrected = corrections.LastOrDefault(change => change.Entry == entry.Number && change.On is not null);
            return (corrected?.On ?? entry.On).DayNumber;
        }
    }

    /// <summary>The time until a case was given up says nothing about how long its work takes.</summary>
    private static bool WasStopped(CaseState state, Definition definition)
    {
        var raised = definition.Interrupts.Where(interrupt => state.Visits.ContainsKey(interrupt.Id));
        return state.Outcome is StoppedResult or PeriodEnds.NotHeld || raised.Any(StopsCase);

        bool StopsCase(Interrupt interrupt) =>
            interrupt.Command == "withdraw" || (interrupt.GoTo is { } target && definition[target] is FinishNode);
    }

    private static int? AgeOf(CaseState state)
    {
        if (state.Subject.Facts.Born is not { } born)
            return null;
        var day = state.OpenedAt.Day;
        var age = YearsSince(born.First);
        return age == YearsSince(born.Last) ? age : null;

        int YearsSince(DateOnly birth) => day.Year - birth.Year - (birth.AddYears(day.Year - birth.Year) > day ? 1 : 0);
    }
}
