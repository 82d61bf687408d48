using Procedures.Api.Tests.WholeSystem.Walkers;

namespace Procedures.Api.Tests.WholeSystem.RealOffices;

/// <summary>Walks in a cell with namesakes, under two oracles. See "The walk with namesakes" in docs/reference/test-suites.md.</summary>
[Trait("group", "slow")]
public sealed class NamesakeWalkTests(WalkedRealOffice office) : IClassFixture<WalkedRealOffice>
{
    private const int SeedCount = 5;
    private const string Clerk = "Lê Thị Mẫu 312";

    private static readonly int FirstSeed = int.TryParse(
        Environment.GetEnvironmentVariable("NAMESAKE_SEED"),
        out var seed
    )
        ? seed
        : 1;

    private readonly WalkLog log = new();

    public static IEnumerable<TheoryDataRow<int>> Seeds =>
        from seed in Enumerable.Range(FirstSeed, SeedCount)
        let row = new TheoryDataRow<int>(seed)
        select seed == FirstSeed ? row : row.WithTrait("group", "procedures");

    /// <summary>The seeds take turns.</summary>
    public static IEnumerable<TheoryDataRow<string, int>> Procedures =>
        WayTests.Shipped.Select(
            (row, index) =>
                new TheoryDataRow<string, int>(row.Data, FirstSeed + ((index + FirstSeed) % SeedCount)).WithTrait(
                    "group",
                    "procedures"
                )
        );

    [Theory, MemberData(nameof(Seeds))]
    public async Task A_meeting_and_a_rating_accept_their_prefills_and_tell_namesakes_apart(int seed)
    {
        var (tasks, namesakes, prefills) = await BeginAsync(seed);
        var admission = await tasks.AdmissionAtVoteAsync();
        var meeting = await tasks.ConveneAsync();
        await OfficeTasks.SendAsync(await tasks.TypeMeetingAsync(meeting, "Tăng mức đóng góp"));
        await tasks.Walker.ProcessAsync(meeting.Case.Id);
        // the committee votes on the admission and on the rating in one day, so the sheet has something to propose
        var clerk = await office.PersonAsync(Clerk);
        tasks.Walker.OnArrival = (_, page) => page?.Type("f.minutesTaker", $"{clerk}");
        await tasks.ProcessUntilAsync(admission, "decision-received");

        var rated = await new CellRating(office, tasks) { KeepsPrefills = true }.RunAsync();

        foreach (var id in rated.Select(found => found.State.Id).Prepend(admission).Prepend(meeting.Case.Id))
            await namesakes.ReadPapersAsync(id);
        log.Faults.ShouldBeEmpty();
        namesakes.ToldApart.ShouldBeGreaterThan(0);
        prefills.Prefilled.ShouldBeGreaterThan(0);
    }

    [Theory, MemberData(nameof(Procedures))]
    public async Task A_case_accepts_its_prefills_and_tells_namesakes_apart(string procedure, int seed)
    {
        var (tasks, namesakes, _) = await BeginAsync(seed);

        await FinishAsync(PlannedCase.Of(procedure));

        log.Faults.ShouldBeEmpty();

        async Task FinishAsync(PlannedCase planned)
        {
            foreach (var earlier in planned.After)
            {
                if (DateOnly.TryParseExact(earlier, "O", out var day))
                    await office.WaitUntilAsync(day);
                else
                    await FinishAsync(PlannedCase.Of(earlier));
            }
            tasks.Walker.Period = $"{RealOffice.FirstDay.Year - 1}";
            var id = await tasks.StartAsync(planned.Procedure, planned.About);
            (await tasks.Walker.ProcessAsync(id)).ShouldBeTrue(string.Join('\n', log.Faults));
            await namesakes.ReadPapersAsync(id);
        }
    }

    private async Task<(OfficeTasks, NamesakeOracle, PrefillOracle)> BeginAsync(int seed)
    {
        log.Way = $"seed {seed}";
        await office.BeginAsync();
        var namesakes = new NamesakeOracle(office, log, seed);
        await namesakes.RenameAsync();
        var prefills = new PrefillOracle(log);
        var tasks = new OfficeTasks(office, log);
        tasks.Walker.OnPage = page =>
        {
            prefills.Watch(page);
            log.Faults.ShouldBeEmpty();
        };
        return (tasks, namesakes, prefills);
    }
}
