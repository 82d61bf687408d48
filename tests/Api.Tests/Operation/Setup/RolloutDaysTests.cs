using Procedures.Api.Application.Operation.Setup;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Organisations;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation.Setup;

/// <summary>How the rollout settings affect automatic cases, reminders and suggestions.</summary>
[Trait("group", "slow")]
public sealed class RolloutDaysTests(PostgresServer server)
{
    private const string Suggested = "select place from suggestions";
    private static readonly OrganisationId Commune = DemoProvince.Commune;

    [Fact]
    public async Task With_admission_in_one_commune_nobody_else_gets_a_mail_or_work_in_100_days()
    {
        await using var host = await NewInstallationAsync();
        var queries = Create<RolloutQueries>(host);
        queries.GetTable(separateUnits: [], Language.English).IsNew.ShouldBeTrue();

        await ChangeAsync(host, InCommune("joining", RolloutStates.On) with { RestOff = true });
        await host.MoveToAsync("2026-04-15T08:00");

        var directory = host.Get<ReferenceDataCache>().Current.Directory;
        var places = directory.WithinAt(Commune, host.Clock.Today).Append(directory.Root);
        var concerned = places.SelectMany(directory.AllPostsAt).Select(post => post.Person).ToHashSet();
        var mailed = await ReadAsync(host, "select person from outbox", row => row.Person(0));
        var working = await ReadAsync(host, "select person from work_item_assignees", row => row.Person(0));
        mailed.ShouldNotBeEmpty();
        mailed.Except(concerned).ShouldBeEmpty();
        working.ShouldNotBeEmpty();
        working.Except(concerned).ShouldBeEmpty();
        (await ReadAsync(host, "select distinct procedure from cases", row => row.Text(0))).ShouldBe(["recognition"]);
        (await ReadAsync(host, Suggested, row => row.Organisation(0))).ShouldBeEmpty();
        queries.GetTable(separateUnits: [], Language.English).IsNew.ShouldBeFalse();
    }

    [Fact]
    public Task On_its_start_date_a_group_opens_what_the_preview_counted_and_nothing_is_late() =>
        OpensAsPreviewedAsync(postgres: null);

    [Fact, Trait("needs", "postgres")]
    public async Task On_PostgreSQL_too_a_group_opens_what_the_preview_counted() =>
        await OpensAsPreviewedAsync(await server.NewDatabaseAsync());

    private static async Task OpensAsPreviewedAsync(string? postgres)
    {
        await using var host = await NewInstallationAsync(postgres);
        await host.MoveToAsync("2026-01-05T09:00");
        (await ReadAsync(host, Suggested, row => row.Organisation(0))).ShouldNotBeEmpty();
        var change = InCommune("meetings", RolloutStates.From) with
        {
            Day = new(2026, 1, 7),
            FromNextPeriod = false,
            RestOff = true,
        };
        var (preview, _) = await Previews(host).PreviewAsync(change, Language.English);
        var counted = preview!.Starts!.Opens.Sum(opening => opening.Cases);
        counted.ShouldBeGreaterThan(0);

        await ChangeAsync(host, change);

        (await ReadAsync(host, Suggested, row => row.Organisation(0))).ShouldBeEmpty();
        (await host.MoveToAsync("2026-01-07T05:59")).Opened.ShouldBe(0);
        (await host.MoveToAsync("2026-01-07T06:00")).Opened.ShouldBe(counted);
        (await LateAsync(host)).ShouldBeEmpty();
        var (off, _) = await Previews(host).PreviewAsync(InCommune("meetings", RolloutStates.Off), Language.English);
        off!.Stops!.Running.ShouldBe(counted);
    }

    [Fact]
    public async Task A_running_case_that_is_switched_off_is_not_late_reminds_nobody_and_can_be_finished()
    {
        await using var host = await TimersHost.StartAsync();
        var receivedOn = new DateOnly(2025, 11, 24);
        var running = await host.OpenCeremonyAsync(receivedOn);
        await ChangeAsync(host, InCommune("other", RolloutStates.Off));

        await host.MoveToAsync("2026-01-21T08:00");

        (await LateAsync(host)).ShouldBeEmpty();
        var reminders = await ReadAsync(host, "select state from outbox where kind = 'reminder'", row => row.Text(0));
        reminders.Distinct().ShouldBe(["outdated"]);
        await ChangeAsync(host, InCommune("other", RolloutStates.On));
        (await LateAsync(host)).ShouldHaveSingleItem().Case.Id.ShouldBe(running.Id);

        await ChangeAsync(host, InCommune("other", RolloutStates.Off));
        var held = new { ceremonyDate = "2026-01-05" };
        (await host.CompleteAsync(await host.StateAsync(running.Id), "ceremony", "held", held)).IsClosed.ShouldBeTrue();
    }

    [Fact]
    public async Task An_installation_that_switches_one_commune_keeps_the_first_days_of_the_others()
    {
        await using var host = await NewInstallationAsync();
        var pilot = DemoProvince.CommuneWithoutStandingCommittee;
        var earlier = new FirstDay(host.Clock.Today) { Pilots = [pilot] };
        await host.Get<IDatabase>().WriteAsync(FirstDayStore.BuildSetCalls("thematic-meeting", earlier));

        await ChangeAsync(host, InCommune("meetings", RolloutStates.On) with { FromNextPeriod = false });
        await host.MoveToAsync("2026-01-06T08:00");

        var current = host.Get<ReferenceDataCache>().Current;
        var opened = await host.CasesAsync("thematic-meeting");
        var units = opened.Select(row => RolloutSwitches.UnitOf(row.Organisation, current.Directory, host.Clock.Today));
        units.Distinct().ShouldBe([Commune, pilot], ignoreOrder: true);
        current.InUse.UnitsNotUsing("thematic-meeting", host.Clock.Today).ShouldBeEmpty();
    }

    /// <summary>The demo's register, with no first day and an untouched switchboard.</summary>
    private static async Task<TimersHost> NewInstallationAsync(string? postgres = null)
    {
        var host = await TimersHost.StartAsync(postgres: postgres, join: true);
        await host.Get<BulkRegister>().WriteAsync(DemoRegister.Build(new DemoMode(On: true)));
        return host;
    }

    private static RolloutChange InCommune(string group, string to) => new([new(group, [Commune.Value])], to);

    private static T Create<T>(TimersHost host, params object[] given) =>
        ActivatorUtilities.CreateInstance<T>(host.Get<IServiceProvider>(), given);

    private static RolloutPreviews Previews(TimersHost host) => Create<RolloutPreviews>(host, Create<GapQueries>(host));

    private static async Task ChangeAsync(TimersHost host, RolloutChange change)
    {
        var administrator = host.ViewerOf(TimersHost.As(Roles.Administrator, DemoProvince.Province));
        (await Create<RolloutCommands>(host).ChangeAsync(ActingUser.From(administrator), change)).ShouldBeNull();
    }

    private static Task<IReadOnlyList<OverdueItem>> LateAsync(TimersHost host) =>
        host.Get<OverdueTaskStore>().WithinAsync(OrganisationDirectory.Everywhere, host.Clock.Today);

    private static Task<List<T>> ReadAsync<T>(TimersHost host, string sql, Func<Row, T> read) =>
        host.Get<IDatabase>().ListAsync(new Statement(sql).With(), read);
}
