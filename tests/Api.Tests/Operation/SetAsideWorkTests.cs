using Procedures.Api.Application.Operation.Health;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Reminders.Timers;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.SetAside;
using Procedures.Api.Storage.Reports.Search;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;
using Procedures.Running;

namespace Procedures.Api.Tests.Operation;

[Collection<WithOwnProcedures>]
[Trait("group", "slow")]
public sealed class SetAsideWorkTests(AHost host)
{
    [Fact]
    public async Task A_damaged_case_holds_up_no_other_and_is_taken_up_again_once_it_is_repaired()
    {
        await using var timers = await TimersHost.StartAsync();
        var damaged = await timers.OpenCeremonyAsync(new(2026, 1, 5));
        var sound = await timers.OpenCeremonyAsync(new(2026, 1, 5), "Người xin vào Đảng 015");
        var database = timers.Get<IDatabase>();
        var read = new Statement("select state from cases where id = $1:case");
        var write = new Statement("update cases set state = $2:bytes where id = $1:case");
        var state = await database.SingleAsync(read.With(damaged.Id), row => row.Bytes(0));
        await database.WriteAsync([write.With(damaged.Id, new byte[] { 1, 2, 3 })]);

        await timers.MoveToAsync("2026-02-16T09:00");

        (await timers.StateAsync(sound.Id)).Version.ShouldBeGreaterThan(sound.Version);
        var failing = (await timers.Get<SetbackStore>().FailingAsync()).Select(work => work.Kind).ToArray();
        failing.ShouldContain(WorkKind.Deadlines);
        failing.ShouldContain(WorkKind.MorningEmails);

        await database.WriteAsync([write.With(damaged.Id, state)]);
        timers.Time.Advance(TimeSpan.FromHours(1));
        await timers.Get<DueWork>().RunDueAsync(timers.Clock.Now);

        (await timers.StateAsync(damaged.Id)).Version.ShouldBeGreaterThan(damaged.Version);
        (await timers.Get<SetbackStore>().ListAsync(WorkKind.Deadlines, default)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Work_that_has_taken_a_failed_item_off_its_queue_comes_back_to_it()
    {
        await using var timers = await TimersHost.StartAsync();
        var @case = await timers.OpenCeremonyAsync(new(2026, 1, 5));
        await CatchUpAsync();
        var setbacks = timers.Get<SetbackStore>();
        var failed = new Setbacks(Failures: 1, Crashes: 0, At: default);
        await setbacks.SaveAsync(WorkKind.Search, $"{@case.Id}", failed);
        await setbacks.SaveAsync(WorkKind.Papers, $"{@case.Id}", failed);
        await setbacks.SaveAsync(WorkKind.Rerouting, $"{@case.Id} moved", failed);
        await setbacks.SaveAsync(WorkKind.Openings, "recognition", failed);

        await CatchUpAsync();

        (await setbacks.FailingAsync()).ShouldBeEmpty();

        async Task CatchUpAsync()
        {
            await timers.Get<DueWork>().RunDueAsync(timers.Clock.Now);
            await timers.Get<FrozenPapers>().FreezeWaitingAsync();
            await timers.Get<SearchIndexer>().CatchUpAsync();
        }
    }

    [Fact]
    public async Task The_health_page_names_the_work_that_is_set_aside_and_lets_it_be_tried_again()
    {
        var crashing = new Setbacks(Failures: 0, Setbacks.MaxAttempts, At: default);
        await host.Get<SetbackStore>().SaveAsync(WorkKind.Imports, "77777", crashing);
        var page = await Visitor.AtAsync(host, "quantri", "/administration/begin");
        page.Text.ShouldContain("đã tạm gác lại: đọc danh sách tải lên");
        page.Text.ShouldNotContain("77777");

        await page.PostAsync("try-again");

        (await host.Get<SetAsideChecks>().RunAsync()).Single().IsBad.ShouldBeFalse();
        (await host.Get<Quarantine>().KeysDueForRetryAsync(WorkKind.Imports, default)).ShouldBe(["77777"]);
    }

    [Fact]
    public void A_rerouting_that_failed_is_sent_again_as_the_same_kind_of_command()
    {
        var reroute = new RerouteWork("") { By = Actor.Clock };
        Command[] commands =
        [
            new FollowLife { By = Actor.Clock },
            new JoinSubject(new(7)) { By = Actor.Clock },
            reroute,
            reroute with
            {
                Moved = true,
            },
        ];

        var keys = commands.Select(command => new ReroutedCase(new(Guid.NewGuid()), command).Key).ToArray();

        keys.Select(key => ReroutedCase.From(key).Key).ShouldBe(keys);
        keys.Select(key => key.Split(' ')[1]).ShouldBeUnique();
    }
}
