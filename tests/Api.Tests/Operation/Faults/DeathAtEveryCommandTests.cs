using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation.Faults;

/// <summary>
/// The host dies before each database command of each kind of step. After a restart the case is either before or after
/// the step, and a retry of the request takes effect once.
/// </summary>
public sealed class DeathAtEveryCommandTests(PostgresServer server, ITestOutputHelper output)
{
    /// <summary>Longer than any lease that a dead host may hold.</summary>
    private static readonly TimeSpan Later = TimeSpan.FromMinutes(3);

    [Fact, Trait("group", "stress")]
    public async Task On_SQLite_what_the_disk_holds_at_any_command_is_before_or_after_the_step()
    {
        using var folder = new TemporaryFolder();
        var file = folder.File("procedures.db");
        var images = new ImageAtEveryCommand(file);
        await using var host = await FaultHost.StartAsync(FaultHost.Sqlite(file), images);
        var officials = new Officials(host.Http);
        var steps = await EveryKindOfStep.WalkAsync(
            () => officials,
            async act =>
            {
                await officials.TokenAsync(act.User);
                var before = await host.CountsAsync();
                var imageFolder = folder.File(act.Step + "-" + act.Key);
                images.Begin(imageFolder);
                var answer = await (await officials.SendAsync(act)).JsonAsync();
                var diskImages = images.End();
                output.WriteLine(
                    $"{act.Kind} {act.Step}: {images.Commands.Count} commands leave {diskImages.Length} different disks"
                );
                var after = await host.CountsAsync();
                await Parallel.ForAsync(
                    0,
                    diskImages.Length,
                    new ParallelOptions { MaxDegreeOfParallelism = 2 },
                    async (n, _) =>
                        await RestartAsync(
                            FaultHost.Sqlite(diskImages[n].File),
                            officials,
                            act,
                            before,
                            after,
                            $"{act.Step}, dead before command {diskImages[n].Command} of {images.Commands.Count}: {images.Commands[diskImages[n].Command - 1]}"
                        )
                );
                Directory.Delete(imageFolder, recursive: true);
                return answer;
            }
        );
        steps.ShouldContain(step => step.StartsWith("Vote", StringComparison.OrdinalIgnoreCase));
        await host.VerifyAsync("in the end");
    }

    [Fact, Trait("needs", "postgres"), Trait("group", "stress")]
    public async Task On_PostgreSQL_a_host_that_is_gone_at_any_command_leaves_the_case_before_or_after_the_step()
    {
        var database = FaultHost.Postgres(await server.NewDatabaseAsync());
        var watch = new DeadFromCommand();
        var restarts = 0;
        var host = await FaultHost.StartAsync(database, watch);
        var officials = new Officials(host.Http);
        try
        {
            await EveryKindOfStep.WalkAsync(
                () => officials,
                async act =>
                {
                    await officials.TokenAsync(act.User);
                    var before = await host.CountsAsync();
                    string? after = null;
                    for (var n = 1; ; n++)
                    {
                        watch.Arm(n);
                        using var answer = await officials.SendAsync(act);
                        if (!watch.Died)
                        {
                            watch.Arm(int.MaxValue);
                            (await host.CountsAsync()).ShouldBe(
                                after ?? await host.CountsAsync(),
                                $"{act.Step} was done before, by {n} commands"
                            );
                            output.WriteLine($"{act.Kind} {act.Step}: {n - 1} commands");
                            return await answer.JsonAsync();
                        }
                        await host.DisposeAsync();
                        host = await FaultHost.StartAsync(database, watch = new DeadFromCommand(), Later * ++restarts);
                        // the restarts add up to more than the lifetime of a session
                        officials = new Officials(host.Http);
                        await officials.TokenAsync(act.User);
                        var when = $"{act.Step}, dead before command {n}";
                        await host.VerifyAsync(when);
                        var now = await host.CountsAsync();
                        if (act.Kind == "Wait")
                            continue;
                        if (now != before)
                            after ??= now;
                        now.ShouldBeOneOf(before, after ?? before);
                    }
                }
            );
            await host.VerifyAsync("in the end");
        }
        finally
        {
            await host.DisposeAsync();
        }
    }

    private static async Task RestartAsync(
        Dictionary<string, string?> database,
        Officials people,
        Act act,
        string before,
        string after,
        string when
    )
    {
        await using var host = await FaultHost.StartAsync(database, later: Later);
        await host.VerifyAsync(when);
        // the clock acts on many cases, each in a step of its own: some may be before and some after
        if (act.Kind != "Wait")
            (await host.CountsAsync()).ShouldBeOneOf([before, after], when);
        var officials = people.At(host.Http);
        for (var i = 0; i < 2; i++)
        {
            using var answer = await officials.SendAsync(act);
            answer.IsSuccessStatusCode.ShouldBeTrue($"{when}: {await answer.Content.ReadAsStringAsync()}");
            (await host.CountsAsync()).ShouldBe(after, when);
        }
        await host.VerifyAsync(when + ", done again");
    }
}
