using Procedures.Api.Storage.Cases.Projecting;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Meetings.Campaigns;

/// <summary>The rows that a step writes, in its own commit, for the campaign that its case belongs to and for one that it launches.</summary>
internal static class SubCaseCalls
{
    /// <summary>Builds a sub-case's row in one of its campaigns.</summary>
    public static SubCaseRow RowOf(CaseState @case, ParentCase parent, string unitPath, OrganisationId grassroots) =>
        new()
        {
            Parent = parent.Case,
            Step = parent.Step,
            Row = parent.Row,
            CaseId = @case.Id,
            Organisation = @case.Organisation,
            Person = @case.Subject.Person,
            UnitPath = unitPath,
            Grassroots = grassroots,
            State = StateOf(@case, parent),
            Result = parent.Progress?.Result,
            DoneOn = parent.Progress?.Done,
            UndoneBy = parent.Progress?.UndoneBy,
            Structure = parent.Progress is { Structure: > 0 and var structure } ? structure : null,
            Shown = parent.Progress?.Shown?.GetRawText(),
            Late = parent.Progress?.WasLate ?? false,
            NextDue = parent.Progress?.NextDue,
            Milestones = parent.Progress?.Milestones ?? [],
        };

    private static string StateOf(CaseState @case, ParentCase parent) =>
        @case switch
        {
            { Outcome: ScopeChange.OutOfScope or CaseEnds.Discarded } => SubCaseRow.Removed,
            _ when parent.Progress?.Done is not null => SubCaseRow.Done,
            { IsClosed: true } => SubCaseRow.Ended,
            _ => SubCaseRow.Open,
        };

    /// <summary>
    /// Returns the calls that store and recount a sub-case in all its campaigns. For a new one it writes only the row, because
    /// the opener counts the whole block.
    /// </summary>
    /// <param name="moved">the step has moved the case to another place in the tree</param>
    public static IEnumerable<Call> CallsForSubCase(
        CaseState? before,
        Accepted accepted,
        string unitPath,
        bool moved,
        OrganisationDirectory directory,
        DateOnly today
    )
    {
        var after = accepted.State;
        if (after is { Parent: null, AdoptedBy: null })
            return [];
        var grassroots = GrassrootsOf(after.Organisation, directory, today);
        if (before is null)
            return [SubCaseStatements.BuildBeginCall(RowOf(after, after.Parent!, unitPath, grassroots))];

        var adopter = accepted.Events.OfKind<CaseAdopted>().FirstOrDefault()?.Campaign.Case;
        var changes = new List<Call>();
        var adoption = new List<Call>();
        foreach (var campaign in after.AllCampaigns())
        {
            var row = RowOf(after, campaign, unitPath, grassroots);
            var earlier = before.CountedBy().FirstOrDefault(counting => counting.Case == campaign.Case);
            if (campaign.Case == adopter && !campaign.HasLeft)
                adoption.AddRange(CallsForAdoption(row));
            else if (earlier is null)
                continue;
            else if (campaign.HasLeft)
                changes.Add(SubCaseStatements.Leave.With(row.Parent, row.Step, row.Row, after.Id));
            else if (moved || !AreSame(row, RowOf(before, earlier, unitPath, grassroots)))
                changes.Add(SubCaseStatements.BuildPutCall(row));
        }
        if (changes.Count == 0)
            return adoption;
        return
        [
            SubCaseStatements.LockCase.With(after.Id),
            SubCaseStatements.UncountCase.With(after.Id),
            .. changes,
            SubCaseStatements.CountCase.With(after.Id),
            .. adoption,
        ];
    }

    private static bool AreSame(SubCaseRow row, SubCaseRow other) =>
        SubCaseStatements.BuildPutCall(row).Values.SequenceEqual(SubCaseStatements.BuildPutCall(other).Values);

    /// <summary>The row has no case yet, so it is found by its key. If it is missing, the subject came after the launch.</summary>
    private static Call[] CallsForAdoption(SubCaseRow row)
    {
        object?[] key = [row.Parent, row.Step, row.Row, row.Row];
        return
        [
            SubCaseStatements.LockRows.With(key),
            SubCaseStatements.UncountRows.With(key),
            SubCaseStatements.BuildPutCall(row with { Added = true }),
            SubCaseStatements.CountRows.With(key),
        ];
    }

    /// <summary>
    /// Checks whether a call is one of those that <see cref="CallsForSubCase"/> uses to recount a case.
    /// </summary>
    public static bool IsRecount(Call call) =>
        call.Statement == SubCaseStatements.LockCase
        || call.Statement == SubCaseStatements.UncountCase
        || call.Statement == SubCaseStatements.Put
        || call.Statement == SubCaseStatements.CountCase;

    /// <summary>Combines the recounts among these calls, so that all their cases are recounted at once.</summary>
    public static IEnumerable<Call> RecountTogether(IEnumerable<Call> calls)
    {
        var byStatement = calls.ToLookup(call => call.Statement);
        var cases = byStatement[SubCaseStatements.LockCase].Select(call => call.Values[0]);
        return
        [
            .. SubCaseStatements.LockCases.Calls(cases),
            .. SubCaseStatements.UncountCases.Calls(cases),
            .. byStatement[SubCaseStatements.Put],
            .. SubCaseStatements.CountCases.Calls(cases),
        ];
    }

    /// <summary>Returns the calls for the campaigns that the entry launches, adjusts or ends.</summary>
    public static IEnumerable<Call> CallsForCampaigns(
        CaseState? before,
        CaseState after,
        CaseEntry entry,
        Definition definition,
        ReferenceData referenceData,
        DateOnly today
    )
    {
        foreach (var @event in entry.Events)
            switch (@event)
            {
                case CampaignLaunched launched:
                    yield return SubCaseStatements.Launch.With(
                        after.Id,
                        launched.Step,
                        launched.Name,
                        after.DefinitionVersion,
                        after.Organisation,
                        ClassOf(after, launched.Step, definition, referenceData),
                        entry.At,
                        CaseJson.Write([launched])
                    );
                    break;
                case MilestoneMoved moved:
                    yield return SubCaseStatements.MoveMilestone.With(
                        after.Id,
                        moved.Step,
                        CaseJson.Write([moved.Launch])
                    );
                    break;
                case AskingEnded { Discarded: true } discarded:
                    yield return SubCaseStatements.EndWithSubCases.With(
                        after.Id,
                        discarded.Step,
                        CampaignStates.Discarded
                    );
                    yield return SubCaseStatements.AnnulExcluded.With($"{after.Id}/{discarded.Step}", entry.At);
                    break;
                case AskingEnded ended:
                    yield return SubCaseStatements.EndWithSubCases.With(
                        after.Id,
                        ended.Step,
                        ended.Answered ? CampaignStates.Answered : CampaignStates.Withdrawn
                    );
                    break;
                case ClosingUndone:
                    foreach (var step in after.WorkItems.Values.Select(item => item.Step).Distinct())
                        if (definition.Nodes.GetValueOrDefault(step)?.Campaign is not null)
                            yield return SubCaseStatements.Resume.With(after.Id, step);
                    break;
                case ScopeAdjusted adjusted:
                    foreach (var call in CallsForScopeChanges(after, adjusted, referenceData, today))
                        yield return call;
                    break;
            }
        if (before is null)
            yield break;
        foreach (var step in after.WorkItems.Values.Select(item => item.Step).Distinct())
            if (
                before.Visits.ContainsKey(step)
                && definition.Nodes.GetValueOrDefault(step)?.Campaign is not null
                && before.WorkItems.Values.All(item => item.Step != step)
            )
                yield return SubCaseStatements.Resume.With(after.Id, step);
        foreach (var step in before.WorkItems.Values.Select(item => item.Step).Distinct())
            if (
                definition.Nodes.GetValueOrDefault(step)?.Campaign is not null
                && after.WorkItems.Values.All(item => item.Step != step)
            )
                yield return SubCaseStatements.End.With(after.Id, step);
    }

    private static IEnumerable<Call> CallsForScopeChanges(
        CaseState after,
        ScopeAdjusted adjusted,
        ReferenceData referenceData,
        DateOnly today
    )
    {
        foreach (var change in adjusted.Changes)
        {
            object?[] rowRange = [after.Id, adjusted.Step, change.Row, change.Row];
            yield return SubCaseStatements.LockRows.With(rowRange);
            yield return SubCaseStatements.UncountRows.With(rowRange);
            yield return change.Added
                ? SubCaseStatements.Plan.With(
                    after.Id,
                    adjusted.Step,
                    change.Row,
                    change.Organisation,
                    change.Person,
                    PathOf(change.Organisation, referenceData.Directory, today),
                    GrassrootsOf(change.Organisation, referenceData.Directory, today)
                )
                : SubCaseStatements.Remove.With(after.Id, adjusted.Step, change.Row, change.Ground);
            yield return SubCaseStatements.CountRows.With(rowRange);
        }
        yield return SubCaseStatements.Reopen.With(after.Id, adjusted.Step);
    }

    /// <summary>
    /// Returns the highest class of the launching step and the procedures that it opens, because the counts reveal their cases.
    /// </summary>
    private static Confidentiality ClassOf(
        CaseState @case,
        string step,
        Definition definition,
        ReferenceData referenceData
    ) =>
        (definition.Nodes[step].Campaign?.Opens ?? [])
            .Select(opens => referenceData.Definitions.Latest(opens.Procedure)?.Class ?? @case.Class)
            .Append(Projection.ClassOf(step, @case.Class, definition))
            .Max();

    public static OrganisationId GrassrootsOf(
        OrganisationId organisation,
        OrganisationDirectory directory,
        DateOnly today
    ) =>
        directory.Find(organisation) is null
            ? organisation
            : directory.Place(Places.Grassroots, organisation, today) ?? organisation;

    private static string PathOf(OrganisationId organisation, OrganisationDirectory directory, DateOnly today) =>
        directory.Find(organisation) is null ? OrganisationDirectory.Everywhere : directory.PathAt(organisation, today);
}
