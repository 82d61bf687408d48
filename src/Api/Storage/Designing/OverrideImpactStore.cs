using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Storage.Designing;

/// <summary>An open case that an override affects.</summary>
/// <param name="Step">the waiting step that uses the override; null if that step comes later or is already done</param>
public sealed record AffectedCase(
    CaseId Id,
    string Number,
    string Procedure,
    string SubjectName,
    OrganisationId Organisation,
    string? Step
);

/// <summary>Finds the open cases and deadlines that a change of the office's overrides would affect.</summary>
[Singleton]
public sealed class OverrideImpactStore(IDatabase database, CaseStore cases)
{
    private static readonly CaseStatus[] Open = [CaseStatus.Running, CaseStatus.Suspended];

    /// <summary>Counts the running cases of these procedures that the reader may see.</summary>
    public async Task<IReadOnlyDictionary<string, int>> CountRunningAsync(
        ReadScope scope,
        string[] procedures,
        CancellationToken cancel = default
    )
    {
        if (procedures is [])
            return ImmutableDictionary<string, int>.Empty;
        await using var db = database.Open();
        return await db.CasesVisibleTo(scope)
            .Where(row => Open.Contains(row.Status) && procedures.Contains(row.Procedure))
            .GroupBy(row => row.Procedure)
            .Select(group => new { group.Key, Count = group.Count() })
            .ToDictionaryAsync(group => group.Key, group => group.Count, cancel);
    }

    /// <summary>
    /// Returns the open cases of some procedures. Those that wait at one of the steps come first, and <c>There</c> is
    /// their total number.
    /// </summary>
    /// <param name="steps">as "procedure/step"</param>
    public async Task<(ImmutableArray<AffectedCase> Cases, int There)> CasesAsync(
        ReadScope scope,
        string[] procedures,
        string[] steps,
        int take,
        CancellationToken cancel = default
    )
    {
        await using var db = database.Open();
        var open = db.CasesVisibleTo(scope)
            .Where(row => Open.Contains(row.Status) && procedures.Contains(row.Procedure));
        // restricted steps are not counted as waiting
        var atSteps =
            from row in open
            join item in db.WorkItems on row.Id equals item.CaseId
            where
                item.State == WorkItemRow.Open
                && item.Class < NeedToKnow.LowestRestrictedClass
                && steps.Contains(row.Procedure + "/" + item.Step)
            select new
            {
                row.Id,
                row.Number,
                row.Procedure,
                row.SubjectName,
                row.Organisation,
                row.OpenedAt,
                item.Step,
            };
        var count = await atSteps.Select(row => row.Id).Distinct().CountAsync(cancel);
        var first = await atSteps
            .OrderByDescending(row => row.OpenedAt)
            .ThenByDescending(row => row.Number)
            .Take(take)
            .ToListAsync(cancel);
        var listedIds = first.Select(row => row.Id).Distinct().ToArray();
        var others =
            listedIds.Length >= take
                ? []
                : await open.Where(row => !listedIds.Contains(row.Id))
                    .OrderByDescending(row => row.OpenedAt)
                    .ThenByDescending(row => row.Number)
                    .Take(take - listedIds.Length)
                    .Select(row => new AffectedCase(
                        row.Id,
                        row.Number,
                        row.Procedure,
                        row.SubjectName,
                        row.Organisation,
                        null
                    ))
                    .ToListAsync(cancel);
        var listed = first
            .DistinctBy(row => row.Id)
            .Select(row => new AffectedCase(
                row.Id,
                row.Number,
                row.Procedure,
                row.SubjectName,
                row.Organisation,
                row.Step
            ))
            .Concat(others);
        return ([.. listed.Select(row => row with { SubjectName = db.Cipher.Decrypt(row.SubjectName) })], count);
    }

    /// <summary>
    /// Returns the running deadlines whose due date would change under the given rules, the earliest first. Restricted deadlines are
    /// included, so a caller that shows the list must leave them out.
    /// </summary>
    /// <param name="rules">ids of the rules that have changed</param>
    /// <param name="from">the first day on which one of them has a different value</param>
    public async Task<ImmutableArray<DeadlineMove>> MovesAsync(
        ReferenceData referenceData,
        IReadOnlyCollection<string> rules,
        DateOnly from,
        DateOnly today,
        CancellationToken cancel = default
    )
    {
        var ruleByDeadline = referenceData
            .Definitions.All.SelectMany(definition =>
                DeadlinesBy(definition, rules).Select(entry => (Key: (definition.VersionId, entry.Of), entry.Rule))
            )
            .DistinctBy(entry => entry.Key)
            .ToDictionary(entry => entry.Key, entry => entry.Rule);
        if (ruleByDeadline.Count == 0)
            return [];
        string[] versions = [.. ruleByDeadline.Keys.Select(key => key.VersionId).Distinct()],
            stepsAndSpans = [.. ruleByDeadline.Keys.Select(key => key.Of).Distinct()];
        await using var db = database.Open();
        var rows = await (
            from row in db.Deadlines
            join @case in db.CasesVisibleTo(ReadScope.ForSystem) on row.CaseId equals @case.Id
            where
                !row.IsWait
                && !row.IsReminder
                && row.Start >= @from
                && stepsAndSpans.Contains(row.Of)
                && versions.Contains(@case.DefinitionVersion)
            orderby row.Due, row.CaseId, row.Deadline
            select new
            {
                row,
                @case.Number,
                @case.SubjectName,
                @case.Organisation,
                @case.DefinitionVersion,
                @case.Class,
            }
        ).ToListAsync(cancel);
        var moves = ImmutableArray.CreateBuilder<DeadlineMove>();
        foreach (var deadline in rows)
        {
            if (
                !ruleByDeadline.TryGetValue((deadline.DefinitionVersion, deadline.row.Of), out var rule)
                || !referenceData.Rules.TryAt(rule, deadline.row.Start, out var value, referenceData.Province)
            )
                continue;
            // the day that selects a rule value may differ from the day from which the deadline is counted
            if (
                value.Content is DurationRule { ChosenBy: { } field }
                && (await cases.FindAsync(ReadScope.ForSystem, deadline.row.CaseId, cancel))?.State.LatestDateOf(field)
                    is { } chosen
            )
                referenceData.Rules.TryAt(rule, chosen, out value, referenceData.Province);
            if (value?.Content is not DurationRule { Duration: var length })
                continue;
            var calendar = referenceData.CalendarOf(deadline.Organisation, today);
            var due = calendar.AddWorkingDays(
                DeadlineArithmetic.Due(deadline.row.Start, length, calendar),
                deadline.row.ExtendedBy
            );
            // a paused deadline follows the calendar only when it resumes
            var hasNewLength = length != new Duration(deadline.row.WorkingDays ?? 0, DeadlineUnit.WorkingDays);
            if (due != deadline.row.Due && (hasNewLength || !deadline.row.Resting))
                moves.Add(
                    new(
                        deadline.row.CaseId,
                        deadline.row.Deadline,
                        deadline.row.Of,
                        deadline.row.Statutory,
                        deadline.row.Due,
                        due,
                        deadline.Number,
                        db.Cipher.Decrypt(deadline.SubjectName),
                        deadline.Organisation,
                        deadline.DefinitionVersion,
                        deadline.row.Class.IsNeedToKnow() || deadline.Class.IsNeedToKnow()
                    )
                    {
                        HasNewLength = hasNewLength,
                    }
                );
        }
        return moves.ToImmutable();
    }

    /// <summary>Returns the deadlines of a workflow that are counted by one of the rules, except those with a fixed due date.</summary>
    private static IEnumerable<(string Of, string Rule)> DeadlinesBy(
        Definition definition,
        IReadOnlyCollection<string> rules
    ) =>
        [
            .. definition
                .HumanSteps.Where(step => step.Deadline is { Due: null, Rule: { } rule } && rules.Contains(rule))
                .Select(step => (step.Id, step.Deadline!.Rule!)),
            .. definition
                .Spans.Where(span => span is { Due: null, Rule: { } rule } && rules.Contains(rule))
                .Select(span => (span.Id, span.Rule!)),
        ];
}
