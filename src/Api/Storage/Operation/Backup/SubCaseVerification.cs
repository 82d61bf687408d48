using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Campaigns;
using Procedures.Running;

namespace Procedures.Api.Storage.Operation.Backup;

/// <summary>Compares what campaigns count with what the cases say: each row with its case, each sum with its rows.</summary>
internal static class SubCaseVerification
{
    private static readonly Statement ReadRows = CaseBatch.SelectInRange(
        "sub_cases",
        $"grassroots, unit_path, state, result, done_on, late, next_due, added, undone_by, structure, shown, {SubCaseStatements.MilestoneColumns}, parent"
    );

    private static readonly Statement ReadRowExists = new(
        "select 1 from sub_cases where parent = $1:case and step = $2:text and \"row\" = $3:long"
    );

    /// <summary>Describes each row that is missing or differs from its case.</summary>
    /// <param name="cases">consecutive cases, in the order of their ids</param>
    public static async Task<List<(CaseId Case, string Fault)>> FindRowFaultsAsync(
        IDatabase database,
        List<CaseState> cases,
        CancellationToken cancel
    )
    {
        var faults = new List<(CaseId, string)>();
        if (cases.Count == 0)
            return faults;
        var withoutRow = cases
            .SelectMany(@case => @case.CountedBy(), (@case, campaign) => (Case: @case, Campaign: campaign))
            .ToDictionary(counted => (counted.Case.Id, counted.Campaign.Case));
        await database.ReadAsync(cancel, new Query(ReadRows.With(cases[0].Id, cases[^1].Id), row =>
            {
                var key = (row.Case(row.LastColumn), row.Case(row.LastColumn - 1));
                if (withoutRow.Remove(key, out var counted) && !Agrees(row, counted.Case, counted.Campaign))
                    faults.Add((counted.Case.Id, "its campaign status does not match its entries"));
            }));
        foreach (var (@case, campaign) in withoutRow.Values)
            if (!await IsReplacedAsync(database, @case, campaign, cancel))
                faults.Add((@case.Id, "is not in the scope of any campaign"));
        return faults;
    }

    private static bool Agrees(Row row, CaseState @case, ParentCase campaign)
    {
        // take the stored unit path, which follows the tree, and accept that a subject was removed from the scope
        var expected = SubCaseCalls.RowOf(@case, campaign, row.Text(1), row.Organisation(0)) with
        {
            Added = row.Flag(7),
        };
        var stored = expected with
        {
            State = row.Text(2) == SubCaseRow.Removed ? expected.State : row.Text(2),
            Result = row.TextOrNull(3),
            DoneOn = row.DayOrNull(4),
            Late = row.Flag(5),
            NextDue = row.DayOrNull(6),
            UndoneBy = row.TextOrNull(8),
            Structure = row.IntOrNull(9),
            Shown = row.DecryptedTextOrNull(10),
            Milestones = SubCaseStatements.DaysOf(row, 11),
        };
        return SubCaseStatements
            .BuildPutCall(stored)
            .Values.SequenceEqual(SubCaseStatements.BuildPutCall(expected).Values);
    }

    /// <summary>Whoever is taken out of the scope and added again gets a new case, which takes the row of the closed one.</summary>
    private static async Task<bool> IsReplacedAsync(
        IDatabase database,
        CaseState @case,
        ParentCase parent,
        CancellationToken cancel
    )
    {
        if (!@case.IsClosed)
            return false;
        return await database.AnyAsync(ReadRowExists.With(parent.Case, parent.Step, parent.Row), cancel);
    }

    /// <summary>Lists the sums that do not match their rows.</summary>
    public static async Task<List<string>> FindSumFaultsAsync(IDatabase database, CancellationToken cancel) =>
        await database.ListAsync(
            SubCaseStatements.ReadMismatches.With(),
            row =>
                $"campaign {row.Case(0)}: \"{row.Text(3)}\" of organisation {row.Organisation(2)} is {-row.Int(4)} more than the total of its rows",
            cancel
        );
}
