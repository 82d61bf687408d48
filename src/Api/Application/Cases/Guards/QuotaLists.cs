using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;
using Procedures.Votes.Grades;

namespace Procedures.Api.Application.Cases.Guards;

/// <summary>A row that the user is working on.</summary>
/// <param name="Version">the version that the user read</param>
/// <param name="Ballot">see <see cref="QuotaRow.Ballot"/></param>
public sealed record OwnRow(WorkItemKey Key, int Version, string Step, string Ballot)
{
    public (CaseId Case, string Step) Place => (Key.Case, Step);
}

/// <summary>
/// Finds the other rows that share the places of a quota: the rows of the same sheet on any day, in the same campaign or else in the same
/// period. Rows that are decided or wait for the second person keep their places. Rows that are still open count towards their group but
/// take no place.
/// </summary>
[Singleton]
public sealed class QuotaLists(SheetStore sheets, CaseDryRun dryRuns)
{
    /// <summary>Returns the other rows. One of the user's own rows is included if it has changed since it was read.</summary>
    public async Task<IReadOnlyDictionary<(CaseId Case, string Step), QuotaRow>> OtherRowsAsync(
        SheetKey sheet,
        IReadOnlyList<OwnRow> userRows,
        Actor by,
        ViewContext context
    )
    {
        var readVersions = userRows.Select(row => (row.Key.Case, row.Key.Item, row.Version)).ToHashSet();
        var ballots = userRows
            .GroupBy(row => row.Ballot)
            .ToDictionary(sameBallot => sameBallot.Key, sameBallot => sameBallot.First().Key.Case);
        var found = await sheets.ListCasesToCountAsync(
            sheet,
            context.Organisations.PathAt(sheet.Organisation, context.Today),
            ballots.Values,
            readVersions
        );
        var rows = new Dictionary<(CaseId, string), QuotaRow>();
        if (found.Count == 0)
            return rows;

        var items = found
            .Select(pair =>
                (
                    pair.State,
                    pair.Step,
                    Item: pair.State.WorkItems.Values.FirstOrDefault(item => item.Step == pair.Step)
                )
            )
            .ToLookup(row => row.Item is not null);
        SheetDryRun[] open =
        [
            .. items[true].Select(item => new SheetDryRun(item.State, item.Item!, by, item.Item!.WaitingCount)),
        ];
        foreach (var (dryRun, line) in open.Zip(await dryRuns.OfferLinesAsync(open)))
            Add(dryRun.Case, dryRun.Item.Step, line, dryRun.Typed is null || IsDowngraded(dryRun.Typed));
        (CaseState State, string Step)[] decided = [.. items[false].Select(item => (item.State, item.Step))];
        foreach (var (entry, line) in decided.Zip(await dryRuns.OfferDecidedLinesAsync(decided, by)))
            Add(entry.State, entry.Step, line, false);
        return rows;

        void Add(CaseState @case, string step, OfferedLine line, bool takesNoPlace)
        {
            if (line.Quota?.Row is { } row && ballots.ContainsKey(row.Ballot))
                rows[(@case.Id, step)] = row with { Fixed = true, TakesNoPlace = takesNoPlace };
        }
    }

    internal static bool IsDowngraded(JsonElement? typed) =>
        typed is { } data && Value.GetValue(data, GradedFields.Down).YesNo == true;
}
