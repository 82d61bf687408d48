using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Campaigns;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.Secrecy;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Steps;
using Procedures.Votes.Grades;

namespace Procedures.Api.Application.Printing;

/// <summary>One row of a paper that lists many cases.</summary>
/// <param name="Step">the step of that case from which the paper is printed</param>
public sealed record ListedCase(CaseState State, Definition Drawing, string Step);

/// <summary>
/// Finds the cases that a paper lists: those below the issuer that have the same paper, and the same campaign or else the same period. A
/// reader gets no row for a case that the reader may not know.
/// </summary>
public sealed class ListedCases(
    SubCaseStore subCases,
    ListedCaseStore withoutCampaign,
    CaseStore cases,
    CaseDryRun dryRuns,
    PaperEditions editions
)
{
    /// <summary>
    /// Returns the subjects below the issuer that were excluded from the campaign, with the reasons. Empty unless the viewer sees the whole
    /// unit.
    /// </summary>
    public async Task<IReadOnlyList<(string Name, string Reason)>> WithoutAsync(
        CasePaper paper,
        CaseState of,
        SeenDrawings drawings,
        Viewer viewer,
        ViewContext context
    )
    {
        if (
            of.Parent is not { } parent
            || context.Organisations.ReachAt(paper.Issuer, paper.Date) is not { Length: > 0 } path
            || !viewer.Sees(path)
        )
            return [];
        var rows = new List<(string, string)>();
        foreach (var (name, reason, step) in await subCases.ExcludedWithinAsync(parent.Case, path))
        {
            var campaign = drawings.Find(parent.Version)?.Nodes.GetValueOrDefault(step)?.Campaign;
            var drawn = campaign?.Excluded.FirstOrDefault(exclusion => exclusion.Id == reason);
            rows.Add((name, drawn is null ? reason ?? "" : context.SayWithRuleValues(drawn.Label)));
        }
        return rows;
    }

    /// <param name="of">the case in which the paper is printed, as it was at that time</param>
    public async Task<ImmutableArray<ListedCase>> OnAsync(
        CasePaper paper,
        CaseState of,
        SeenDrawings drawings,
        Viewer viewer,
        ViewContext context
    )
    {
        var others = await OthersAsync(paper, of, drawings, viewer, context);
        var rows = others
            .Append(of)
            .SelectMany(state =>
                drawings.Find(state.DefinitionVersion) is { } drawing
                    ? StepsOn(paper, state, drawing).Select(step => new ListedCase(state, drawing, step))
                    : []
            );
        return InOrder(rows, paper.Date, context);
    }

    /// <summary>Returns the other cases that may be on the paper, or may have been on it.</summary>
    internal async Task<IEnumerable<CaseState>> OthersAsync(
        CasePaper paper,
        CaseState of,
        SeenDrawings drawings,
        Viewer viewer,
        ViewContext context
    )
    {
        var ids = await CandidatesAsync(paper, of, drawings, context.Organisations);
        var others = await cases.StatesAsync(viewer.ForReads(), [.. ids.Except([of.Id])]);
        return others.Values;
    }

    private async Task<List<CaseId>> CandidatesAsync(
        CasePaper paper,
        CaseState of,
        SeenDrawings drawings,
        OrganisationDirectory organisations
    )
    {
        if (organisations.ReachAt(paper.Issuer, paper.Date) is not { Length: > 0 } path)
            return [];
        if (of.Parent is { Case: var campaign })
            return await subCases.CasesWithinAsync(campaign, path);
        if (of.Class.IsNeedToKnow() || await WasIssuedAloneAsync(paper, of))
            return [];

        var procedures = drawings
            .Book.Published.Where(drawing => drawing.Papers.Any(drawn => drawn.List && drawn.Code == paper.Drawn.Code))
            .Select(drawing => drawing.Id)
            .Append(of.Procedure)
            .Distinct();
        var ids = new List<CaseId>();
        foreach (var procedure in procedures)
            ids.AddRange(await withoutCampaign.WithinAsync(procedure, of.Occasion?.Period?.Id, path, paper.Date));
        return ids;
    }

    /// <summary>Outside a campaign, the first revision listed only the paper's own case. Such a paper stays as it was issued.</summary>
    private async Task<bool> WasIssuedAloneAsync(CasePaper paper, CaseState of) =>
        of.Written.GetValueOrDefault(paper.Step) is { } made
        && await editions.RevisionOfAsync(editions.At(made.At)) == MergeFieldRevision.First;

    /// <summary>By organisation, then by post, then by name.</summary>
    /// <param name="made">at the time of the paper, so that a later change of a name does not move its rows</param>
    internal static ImmutableArray<ListedCase> InOrder(IEnumerable<ListedCase> rows, DateOnly on, ViewContext made) =>
        [
            .. rows.OrderBy(
                    row => made.Organisations.Find(row.State.Organisation)?.Named(made.Now).Name,
                    StringComparer.Ordinal
                )
                .ThenBy(row => Rank(row.State, on, made.Organisations))
                .ThenBy(row => NameOrder.Of(row.State.Subject.Name), StringComparer.Ordinal)
                .ThenBy(row => row.State.Number, StringComparer.Ordinal),
        ];

    /// <summary>
    /// Describes each group's use of its quota for the best grade, according to the last ballot before the paper: "Nhóm ngoài hệ thống
    /// chính trị: 12/12 chỉ tiêu xuất sắc …".
    /// </summary>
    /// <param name="of">the case in which the paper is printed, as it was at that time</param>
    public async Task<IReadOnlyList<string>> QuotasAsync(
        CasePaper paper,
        CaseState of,
        Definition drawing,
        ImmutableArray<ListedCase> rows,
        Viewer viewer,
        ViewContext vietnamese
    )
    {
        var ballots = of
            .Written.Where(visit => !visit.Value.Lapsed)
            .OrderBy(visit => visit.Value.Number)
            .Select(visit => drawing.Nodes.GetValueOrDefault(visit.Key))
            .OfType<HumanStep>();
        if (
            ballots.LastOrDefault(ballot => ballot.HasQuota) is not { RuleOfGrades: { } ruleOfGrades } last
            || !vietnamese.Rules.TryAt(ruleOfGrades, paper.Date, out var rule)
            || rule.Content is not GradesRule { Grades: var grades }
        )
            return [];
        var counted = rows.Where(row => row.Drawing.Id == drawing.Id && row.State.Written.ContainsKey(last.Id))
            .Select(row => (row.State, last.Id))
            .ToArray();
        OfferedQuota[] found =
        [
            .. (await dryRuns.DecidedAsync(counted, Actors.At(viewer, of.Organisation, vietnamese)))
                .Select(row => row.Quota)
                .OfType<OfferedQuota>(),
        ];
        if (found is not [var quota, ..] || grades.FirstOrDefault(grade => grade.Id == quota.Grade) is not { } best)
            return [];
        var lower = grades.ElementAtOrDefault(grades.IndexOf(best) + 1) ?? best;
        return
        [
            .. QuotaCounting
                .Count(
                    quota.Cap,
                    [.. grades.Select(grade => grade.Id)],
                    quota.Grade,
                    quota.Groups,
                    found.Select((otherQuota, at) => otherQuota.Row with { Key = $"{at}", Fixed = true }),
                    tieNeeded: 0
                )
                .Select(group => group.Words(best.Short, lower.Short).Vi),
        ];
    }

    /// <summary>
    /// Returns the steps of a case that are on a list. The issuer is compared too, because merged cells may have used the same number on
    /// the same day, and bodies of two levels may have met on it.
    /// </summary>
    internal static IEnumerable<string> StepsOn(CasePaper paper, CaseState state, Definition drawing) =>
        drawing
            .Papers.Where(drawn => drawn.List && drawn.Code == paper.Drawn.Code)
            .Where(drawn =>
                paper.Number is not null || drawn.Issuer != Places.Cell || state.Organisation == paper.Issuer
            )
            .SelectMany(drawn => drawn.Of)
            .Distinct()
            .Where(step =>
                state.Written.GetValueOrDefault(step) is { Lapsed: false } visit
                && (visit.Body is not { } body || body.Organisation == paper.Issuer)
                && (
                    paper.Number is { } number
                        ? state.Papers.Any(issued =>
                            issued.Step == step
                            && issued.Issuer == paper.Issuer
                            && issued.Number == number
                            && issued.Date == paper.Date
                            && !issued.Lapsed
                        )
                        // a step without an event date (ballots that are printed in advance) matches whatever day it was typed
                        : drawing.Step(step).EventDate is null || visit.EventDate == paper.Date
                )
            );

    /// <summary>Secretary, deputy, the others, and at the end the organisation itself.</summary>
    private static int Rank(CaseState state, DateOnly on, OrganisationDirectory organisations)
    {
        if (state.Subject.Person is not { } person)
            return 3;
        var posts = organisations.PostsOf(person, on).Select(post => post.Role).ToArray();
        return posts.Contains(Roles.CellSecretary) ? 0
            : posts.Contains(Roles.CellDeputy) ? 1
            : 2;
    }
}
