using Procedures.Api.Storage.Database;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation.Faults;

/// <summary>The host is killed by SIGKILL before and after the commit of every kind of step.</summary>
public sealed class KilledHostTests(ITestOutputHelper output)
{
    /// <summary>A decision writes the most in one commit: a paper, a change of the register and a notice.</summary>
    [Fact, Trait("group", "stress")]
    public Task A_program_killed_at_the_commit_has_done_nothing_and_one_killed_right_after_it_has_done_it_once() =>
        KillAsync(act => act.Step == "decision");

    [Fact, Trait("group", "stress")]
    public Task A_kill_around_the_commit_of_any_other_step_kind_leaves_it_undone_or_done_once() =>
        KillAsync(act => act.Step != "decision");

    private async Task KillAsync(Func<Act, bool> isFatal)
    {
        var deaths = 0;
        using var folder = TemporaryFolder.OnDisk();
        var database = FaultHost.Sqlite(folder.File("procedures.db"));
        AppProcess? app = await DyingHost.StartAsync(database);
        var http = app.Client();
        var officials = new Officials(http);
        try
        {
            await EveryKindOfStep.WalkAsync(
                () => officials,
                async act =>
                {
                    if (!isFatal(act))
                        return await (await officials.SendAsync(act)).JsonAsync();
                    deaths++;
                    var before = await CountsAsync(database["Database:Sqlite"]!);
                    string? after = null;
                    foreach (var where in (string[])[KillAtCommand.Commit, KillAtCommand.AfterCommit])
                    {
                        await officials.TokenAsync(act.User);
                        await Should.ThrowAsync<HttpRequestException>(
                            () => officials.SendAsync(act, where),
                            $"{act.Step} should die at {where}"
                        );
                        await app!.DisposeAsync();
                        app = null;
                        http.Dispose();
                        var counts = await CountsAsync(database, $"{act.Step} killed at {where}");
                        if (where == KillAtCommand.Commit)
                            counts.ShouldBe(before, act.Step);
                        else
                            (after = counts).ShouldNotBe(before, act.Step);
                        app = await DyingHost.StartAsync(database);
                        officials = officials.At(http = app.Client());
                    }
                    var answer = await (await officials.SendAsync(act)).JsonAsync();
                    (await CountsAsync(database["Database:Sqlite"]!)).ShouldBe(after, $"{act.Step} sent again");
                    output.WriteLine($"{act.Kind} {act.Step}");
                    return answer;
                },
                throughTime: false
            );
            deaths.ShouldBeGreaterThan(0);
        }
        finally
        {
            http.Dispose();
            if (app is not null)
                await app.DisposeAsync();
        }
    }

    /// <summary>Beside a host that works.</summary>
    private static async Task<string> CountsAsync(string file)
    {
        await using var store = new SqliteStore(file);
        return await FaultHost.CountsAsync(store);
    }

    private static async Task<string> CountsAsync(Dictionary<string, string?> database, string when)
    {
        await using var host = await FaultHost.StartAsync(database);
        await host.VerifyAsync(when);
        return await host.CountsAsync();
    }
}
