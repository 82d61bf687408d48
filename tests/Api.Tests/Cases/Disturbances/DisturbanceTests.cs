using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Tests.WholeSystem.Storms;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.Cases.Disturbances;

/// <summary>One office with a case in every waiting state, and how each of them ends when nothing disturbs it.</summary>
public sealed class WaitingOffice : IAsyncLifetime
{
    private readonly TemporaryFolder folder = new();

    internal WaitingCaseRow[] Rows { get; private set; } = [];

    internal Instant Now { get; private set; }

    internal Dictionary<CaseId, List<string>> Possible { get; } = [];

    internal Dictionary<CaseId, List<string>> Ends { get; } = [];

    /// <summary>The cells of the table, by disturbance and row.</summary>
    internal SortedDictionary<string, Dictionary<string, string>> Cells { get; } = [];

    internal Finding[] Findings { get; private set; } = [];

    internal string Database => folder.File("waiting.db");

    internal string Backup => folder.File("waiting.backup");

    /// <summary>A sitting comes before its item, and a case after its sub-case.</summary>
    internal CaseId[] Cases => [.. Rows.SelectMany(row => new[] { row.Beside, row.Case }).OfType<CaseId>().Distinct()];

    public async ValueTask InitializeAsync()
    {
        await using var office = await Office.OpenAsync();
        var carrier = new Carrier(await Desk.OfAsync(office));
        Rows = await new WaitingStates(carrier).PrepareAsync();
        Now = office.Now;
        await office.CopyToAsync(Database);
        await office.Get<Backups>().WriteAsync(Backup, forTests: false);

        foreach (var row in Rows)
            Possible[row.Case] = await Observations.PossibleAsync(carrier.At(row.Case));
        await carrier.FinishAsync(Cases);
        foreach (var row in Rows)
        {
            var turn = carrier.At(row.Case);
            office.Findings.AddUnless(turn.Case.IsClosed, $"{row.Name} does not end", () =>
                $"{turn.Case.Procedure} at {turn.Item()?.Step}"
            );
            Ends[row.Case] = await Observations.EndAsync(turn);
        }
        Findings = office.Findings.All;
    }

    public async ValueTask DisposeAsync()
    {
        var lines = from column in Cells from cell in column.Value select $"{column.Key}\t{cell.Key}\t{cell.Value}";
        var results = Directory.CreateDirectory(Path.Combine(Repository.Root, "artifacts", "storms"));
        await File.WriteAllLinesAsync(Path.Combine(results.FullName, "disturbances.tsv"), lines);
        folder.Dispose();
    }
}

/// <summary>Harmless disturbances change nothing. Each test is a column of the table, and runs on a copy of the office.</summary>
[Trait("group", "slow")]
public sealed class DisturbanceTests(WaitingOffice waiting, PostgresServer postgres) : IClassFixture<WaitingOffice>
{
    public static TheoryData<string> OnSqlite =>
        [.. Disturbance.All.Select(disturbance => disturbance.Name).Except([Disturbance.LostCommit])];

    [Fact]
    public void Every_waiting_case_ends_when_nothing_disturbs_it() => waiting.Findings.ShouldBeEmpty();

    [Theory]
    [MemberData(nameof(OnSqlite))]
    public async Task A_harmless_disturbance_changes_no_waiting_case(string disturbance)
    {
        await using var office =
            disturbance == Disturbance.Restore
                ? await Office.RestoreAsync(waiting.Backup, waiting.Now)
                : await Office.CopyAsync(waiting.Database, waiting.Now);

        await ShouldChangeNothingAsync(office, disturbance);
    }

    [Fact]
    [Trait("needs", "postgres")]
    public async Task No_waiting_case_is_changed_when_PostgreSQL_loses_the_answer_to_every_first_commit()
    {
        await using var office = await Office.RestoreAsync(
            waiting.Backup,
            waiting.Now,
            await postgres.NewDatabaseAsync()
        );

        await ShouldChangeNothingAsync(office, Disturbance.LostCommit);
    }

    [Fact]
    [Trait("needs", "postgres")]
    public async Task A_block_of_commands_is_written_once_when_the_answer_to_its_commit_is_lost()
    {
        await using var office = await Office.RestoreAsync(
            waiting.Backup,
            waiting.Now,
            await postgres.NewDatabaseAsync()
        );
        var id = waiting.Rows[0].Case;
        var version = (await new TrackedCases(office).ReadAsync(id)).State.Version;

        office.Line!.LoseNextCommit();
        var results = await office
            .Get<CaseRunner>()
            .RunInOrderSkippingRefusedAsync([(id, new AddComment(Turn.Reason) { By = Actor.Clock })]);

        office.Line.HasLost.ShouldBeTrue();
        results.ShouldHaveSingleItem().ShouldBeOfType<RunResult.Done>().Entry.ShouldBe(version + 1);
    }

    private static IEnumerable<string> Differences(List<string> expected, List<string> found) =>
        expected.SequenceEqual(found)
            ? []
            : expected
                .Except(found)
                .Select(line => $"- {line}")
                .Concat(found.Except(expected).Select(line => $"+ {line}"))
                .DefaultIfEmpty("something happened more or less often");

    private async Task ShouldChangeNothingAsync(Office office, string name)
    {
        var disturbance = Disturbance.All.Single(column => column.Name == name);
        var desk = new Desk(office);
        await desk.Cases.RefreshAsync();
        var carrier = new Carrier(desk);

        var replies = await disturbance.HappenAsync(carrier, waiting.Cases);
        var changes = new Dictionary<CaseId, List<string>>();
        foreach (var row in waiting.Rows)
            changes[row.Case] = [.. await LostAsync(carrier.At(row.Case), disturbance)];
        desk.Delivery = disturbance.Delivery;
        carrier.PressesTwice = disturbance.PressesTwice;
        await carrier.FinishAsync(waiting.Cases);

        var cells = waiting.Cells[name] = [];
        foreach (var row in waiting.Rows)
        {
            var expected = waiting.Ends[row.Case];
            var found = await Observations.EndAsync(carrier.At(row.Case));
            changes[row.Case]
                .AddRange(
                    disturbance.TakesDays
                        ? Differences(Observations.WithoutDays(expected), Observations.WithoutDays(found))
                        : Differences(expected, found)
                );
            var procedure = desk.Cases[row.Case].Procedure;
            cells[$"{row.Name} ({procedure})"] = replies.GetValueOrDefault(row.Case)?.Words is { } refusal
                ? $"refused: {refusal}"
                : "same";
            if (changes[row.Case].Count > 0)
                office.Findings.Add(
                    $"{row.Name} ({procedure})",
                    cells[$"{row.Name} ({procedure})"] = string.Join(" | ", changes[row.Case])
                );
        }
        string.Join('\n', office.Findings.All.AsEnumerable()).ShouldBeEmpty();
        (await office.Get<Verification>().RunAsync()).Faults.ShouldBeEmpty();
    }

    private async Task<IEnumerable<string>> LostAsync(Turn turn, Disturbance disturbance) =>
        from line in waiting.Possible[turn.Case.Id].Except(await Observations.PossibleAsync(turn))
        where !(disturbance.IsActInCase && line.Contains(Observations.TakeBack, StringComparison.Ordinal))
        where !(disturbance.TakesDays && line.Contains(Observations.Due, StringComparison.Ordinal))
        select $"lost: {line}";
}
