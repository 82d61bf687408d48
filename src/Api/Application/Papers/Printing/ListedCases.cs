using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Papers;
using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Steps;
using Procedures.Votes.Grades;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>One row of a paper that lists many cases.</summary>
/// <param name="Step">the step of that case from which the paper is printed</param>
public sealed record ListedCase(CaseState State, Definition Definition, string Step)
{
    /// <summary>Returns the row of the paper's own case, as it was when the paper was made.</summary>
    internal static ListedCase From(FoundCase found, CasePaper paper) =>
        new(PaperPrinter.StateAfterEntry(found.Entries, paper.Entry), found.Definition, paper.Step);
}

/// <summary>
/// Finds the cases that a paper lists: those below the issuer that have the same paper, and the same campaign or else the same period. A
/// reader gets no row for a case that the reader may not see.
/// </summary>
[Singleton]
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
    public async Task<IReadOnlyList<(string Name, string Reason)>> ExcludedAsync(
        CasePaper paper,
        CaseState @case,
        VisibleDefinitions definitions,
        Viewer viewer,
        ViewContext context,
        MergeFieldRevision revision
    )
    {
        if (
            @case.CampaignAt(paper.Issuer, context.Organisations, paper.Date) is not { } parent
            || context.Organisations.PathPrefixAt(paper.Issuer, paper.Date) is not { Length: > 0 } path
            || !viewer.Sees(path)
        )
            return [];
        var rows = new List<(string, string)>();
        foreach (var (name, reason, step) in await subCases.ExcludedWithinAsync(parent.Case, path))
        {
            var campaign = definitions.Find(parent.Version)?.Nodes.GetValueOrDefault(step)?.Campaign;
            var exclusionRule = campaign?.Excluded.FirstOrDefault(exclusion => exclusion.Id == reason);
            var words = exclusionRule is null
                ? DescribeRefusal(reason, revision)
                : context.SayWithRuleValues(exclusionRule.Label);
            if (words is not null)
                rows.Add((name, words));
        }
        return rows;
    }

    /// <summary>
    /// Returns the reason to print for a subject whose case was refused. The refusal's own text is written for the
    /// screen. Null: the subject already has a case.
    /// </summary>
    internal static string? DescribeRefusal(string? refusal, MergeFieldRevision revision)
    {
        if (revision < MergeFieldRevision.Namesakes)
            return refusal ?? "";
        return CampaignRefusals.IsOpenAlready(refusal) ? null : "chưa mở hồ sơ trong đợt này";
    }

    /// <param name="case">the case in which the paper is printed, as it was at that time</param>
    public async Task<ImmutableArray<ListedCase>> RowsOfAsync(
        CasePaper paper,
        CaseState @case,
        VisibleDefinitions definitions,
        Viewer viewer,
        ViewContext context
    )
    {
        var others = await OthersAsync(paper, @case, definitions, viewer, context);
        var rows = others
            .Append(@case)
            .SelectMany(state =>
                definitions.Find(state.DefinitionVersion) is { } definition
                    ? StepsOn(paper, state, definition).Select(step => new ListedCase(state, definition, step))
                    : []
            );
        return Sort(rows.Concat(await LaterOwnRowsAsync(paper, @case, definitions, viewer)), paper.Date, context);
    }

    /// <summary>
    /// A case may have two votes on the same minutes. The minutes of the first vote then also list the second.
    /// </summary>
    private async Task<IEnumerable<ListedCase>> LaterOwnRowsAsync(
        CasePaper paper,
        CaseState @case,
        VisibleDefinitions definitions,
        Viewer viewer
    )
    {
        var definition = definitions.Find(@case.DefinitionVersion);
        if (definition is null || paper.Definition.Of.Length < 2 || !ListMinutes.IsListMinutes(paper, definition))
            return [];
        var currentState = (await cases.StatesAsync(viewer.ForReads(), [@case.Id])).GetValueOrDefault(@case.Id, @case);
        var later = StepsOn(paper, currentState, definition).Except(StepsOn(paper, @case, definition));
        return later.Select(step => new ListedCase(currentState, definition, step));
    }

    /// <summary>Returns the other cases that may be on the paper, or may have been on it.</summary>
    internal async Task<IEnumerable<CaseState>> OthersAsync(
        CasePaper paper,
        CaseState @case,
        VisibleDefinitions definitions,
        Viewer viewer,
        ViewContext context
    )
    {
        var ids = await CandidatesAsync(paper, @case, definitions, context.Organisations);
        var others = await cases.StatesAsync(viewer.ForReads(), [.. ids.Except([@case.Id])]);
        return others.Values;
    }

    private async Task<List<CaseId>> CandidatesAsync(
        CasePaper paper,
        CaseState @case,
        VisibleDefinitions definitions,
        OrganisationDirectory organisations
    )
    {
        if (organisations.PathPrefixAt(paper.Issuer, paper.Date) is not { Length: > 0 } path)
            return [];
        if (@case.CampaignAt(paper.Issuer, organisations, paper.Date) is { Case: var campaign })
            return await subCases.CasesWithinAsync(campaign, path);
        if (@case.Class.IsNeedToKnow() || await WasIssuedAloneAsync(paper, @case))
            return [];

        var procedures = definitions
            .Catalogue.Published.Where(definition =>
                definition.Papers.Any(listPaper => listPaper.List && listPaper.Code == paper.Definition.Code)
            )
            .Select(definition => definition.Id)
            .Append(@case.Procedure)
            .Distinct();
        var ids = new List<CaseId>();
        foreach (var procedure in procedures)
            ids.AddRange(await withoutCampaign.WithinAsync(procedure, @case.Occasion?.Period?.Id, path, paper.Date));
        return ids;
    }

    /// <summary>Outside a campaign, the first revision listed only the paper's own case. Such a paper stays as it was issued.</summary>
    private async Task<bool> WasIssuedAloneAsync(CasePaper paper, CaseState @case) =>
        @case.Written.GetValueOrDefault(paper.Step) is { } visit
        && await editions.RevisionOfAsync(editions.GetNumber(visit.At)) == MergeFieldRevision.First;

    /// <summary>By organisation, then by post, then by name.</summary>
    /// <param name="context">at the time of the paper, so that a later change of a name does not move its rows</param>
    internal static ImmutableArray<ListedCase> Sort(IEnumerable<ListedCase> rows, DateOnly on, ViewContext context) =>
        [
            .. rows.OrderBy(
                    row => context.Organisations.Find(row.State.Organisation)?.WithNameAt(context.Now).Name,
                    StringComparer.Ordinal
                )
                .ThenBy(row => Rank(row.State, on, context.Organisations))
                .ThenBy(row => NameOrder.GetKey(row.State.Subject.Name), StringComparer.Ordinal)
                .ThenBy(row => row.State.Number, StringComparer.Ordinal),
        ];

    /// <summary>
    /// Describes each group's use of its quota for the best grade, according to the last ballot before the paper: "Nhóm ngoài hệ thống
    /// chính trị: 12/12 chỉ tiêu xuất sắc …".
    /// </summary>
    /// <param name="case">the case in which the paper is printed, as it was at that time</param>
    public async Task<IReadOnlyList<string>> QuotasAsync(
        CasePaper paper,
        CaseState @case,
        Definition definition,
        ImmutableArray<ListedCase> rows,
        Viewer viewer,
        ViewContext context
    )
    {
        var ballots = @case
            .Written.Where(visit => !visit.Value.Lapsed)
            .OrderBy(visit => visit.Value.Number)
            .Select(visit => definition.Nodes.GetValueOrDefault(visit.Key))
            .OfType<HumanStep>();
        if (
            ballots.LastOrDefault(ballot => ballot.HasQuota) is not { RuleOfGrades: { } ruleOfGrades } lastBallot
            || !context.Rules.TryAt(ruleOfGrades, paper.Date, out var rule)
            || rule.Content is not GradesRule { Grades: var grades }
        )
            return [];
        var counted = rows.Where(row =>
                row.Definition.Id == definition.Id && row.State.Written.ContainsKey(lastBallot.Id)
            )
            .Select(row => (row.State, lastBallot.Id))
            .ToArray();
        OfferedQuota[] quotas =
        [
            .. (await dryRuns.OfferDecidedLinesAsync(counted, Actors.FromViewer(viewer, @case.Organisation, context)))
                .Select(row => row.Quota)
                .OfType<OfferedQuota>(),
        ];
        if (quotas is not [var quota, ..] || grades.FirstOrDefault(grade => grade.Id == quota.Grade) is not { } best)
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
                    quotas.Select((rowQuota, at) => rowQuota.Row with { Key = $"{at}", Fixed = true }),
                    tieNeeded: 0
                )
                .Select(group => group.Describe(best.Short, lower.Short).Vi),
        ];
    }

    /// <summary>
    /// Returns the steps of a case that are on a list. The issuer is compared too, because merged cells may have used the same number on
    /// the same day, and bodies of two levels may have met on it.
    /// </summary>
    internal static IEnumerable<string> StepsOn(CasePaper paper, CaseState state, Definition definition) =>
        definition
            .Papers.Where(listPaper => listPaper.List && listPaper.Code == paper.Definition.Code)
            .Where(listPaper =>
                paper.Number is not null || listPaper.Issuer != Places.Cell || state.Organisation == paper.Issuer
            )
            .SelectMany(listPaper => listPaper.Of)
            .Distinct()
            .Where(step => IsOnList(paper, state, definition, step));

    private static bool IsOnList(CasePaper paper, CaseState state, Definition definition, string step)
    {
        if (state.Written.GetValueOrDefault(step) is not { Lapsed: false } visit)
            return false;
        if (visit.Body is { } body && body.Organisation != paper.Issuer)
            return false;
        if (paper.Number is not { } number)
            return visit.EventDate == paper.Date || IsPrintedInAdvance(definition.Step(step), visit);
        return state.Papers.Any(issued =>
            issued.Step == step
            && issued.Issuer == paper.Issuer
            && issued.Number == number
            && issued.Date == paper.Date
            && !issued.Lapsed
        );
    }

    /// <summary>
    /// Whether a ballot paper lists the step whatever its date: a step without a date, or the points that are given
    /// before a vote.
    /// </summary>
    private static bool IsPrintedInAdvance(HumanStep step, Visit visit) =>
        step.EventDate is null || (visit.Body is null && step.Fields.Any(field => field.Type == FieldType.Scores));

    /// <summary>Whether a later step of the same case prints this list again, with the rows of both.</summary>
    internal static bool IsRepeated(CasePaper paper, IEnumerable<CasePaper> papers) =>
        paper is { Definition.List: true, Number: null, LapsedOn: null }
        && papers.Any(later =>
            later is { Definition.List: true, Number: null, LapsedOn: null }
            && later.Entry > paper.Entry
            && later.Step != paper.Step
            && (later.Definition.Code, later.Issuer, later.Date) == (paper.Definition.Code, paper.Issuer, paper.Date)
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
