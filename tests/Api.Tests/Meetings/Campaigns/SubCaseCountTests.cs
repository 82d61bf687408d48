using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Api.Tests.Database;
using Procedures.Campaigns;

namespace Procedures.Api.Tests.Meetings.Campaigns;

/// <summary>The totals that a launch keeps match the database's rows after any change.</summary>
public abstract class SubCaseCountTests(StoreUnderTest store)
{
    private const int Seed = 11,
        Rows = 400;

    [Fact]
    public async Task Rows_that_change_together_are_counted_as_the_database_counts_them()
    {
        var random = new Random(Seed);
        var campaign = CaseIds.New();
        var planned = Enumerable
            .Range(1, Rows)
            .Select(id => new SubCaseRow
            {
                Parent = campaign,
                Step = "open",
                Row = new ScopeKey(id % 3, id).Row,
                Organisation = new OrganisationId(id),
                UnitPath = "/",
                Grassroots = new OrganisationId(random.Next(5)),
                State = SubCaseRow.Planned,
                Added = RandomBool(),
            })
            .ToArray();
        var counts = new SubCaseCount(campaign, "open");
        foreach (var row in planned)
            await store.Store.WriteAsync([
                SubCaseStatements.BuildPutCall(row),
                SubCaseStatements.CountRows.With(campaign, "open", row.Row, row.Row),
            ]);
        (await SubCaseVerification.FindSumFaultsAsync(store.Store, default)).ShouldBeEmpty();

        var after = planned.Select(Changed).ToArray();
        foreach (var (before, now) in planned.Zip(after))
            counts.Change(before, now);
        await store.Store.WriteAsync([
            .. counts.Calls,
            .. after.Select(SubCaseStatements.BuildPutCall),
            .. after
                .Where(row => row.State == SubCaseRow.Excluded)
                .Select(row => SubCaseStatements.Exclude.With(campaign, "open", row.Row, row.Reason)),
        ]);

        (await SubCaseVerification.FindSumFaultsAsync(store.Store, default)).ShouldBeEmpty();
        after.Select(row => row.State).Distinct().Count().ShouldBe(5);

        SubCaseRow Changed(SubCaseRow row) =>
            row with
            {
                CaseId = CaseIds.New(),
                State = AnyOf(
                    SubCaseRow.Planned,
                    SubCaseRow.Open,
                    SubCaseRow.Done,
                    SubCaseRow.Ended,
                    SubCaseRow.Excluded
                ),
                Reason = AnyOf("moved", "abroad"),
                Grassroots = RandomBool() ? row.Grassroots : new OrganisationId(random.Next(5)),
                Result = RandomBool() ? "good" : null,
                Late = RandomBool(),
                NextDue = RandomDate(),
                Structure = RandomBool() ? random.Next(1, 9) : null,
                UndoneBy = RandomBool() ? "check" : null,
                Milestones =
                [
                    .. Enumerable
                        .Range(0, random.Next(Campaign.MaxMilestones + 1))
                        .Select(_ => new MilestoneDay(RandomDate(), RandomDate())),
                ],
            };

        bool RandomBool() => random.Next(2) == 0;
        DateOnly? RandomDate() => RandomBool() ? new DateOnly(2026, 1, 1).AddDays(random.Next(60)) : null;
        string AnyOf(params string[] choices) => choices[random.Next(choices.Length)];
    }
}

public sealed class SubCaseCountOnSqliteTests(SqliteUnderTest store)
    : SubCaseCountTests(store),
        IClassFixture<SqliteUnderTest>;

[Trait("needs", "postgres")]
public sealed class SubCaseCountOnPostgresTests(PostgresUnderTest store)
    : SubCaseCountTests(store),
        IClassFixture<PostgresUnderTest>;
