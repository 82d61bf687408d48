using Procedures.Api.Application.Cases.Occasions;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Reminders.Timers;

namespace Procedures.Api.Tests.Operation.Setup;

/// <summary>From which day on procedures open cases by themselves.</summary>
[Trait("group", "slow")]
public sealed class FirstDayTests
{
    private const string Recognition = "recognition";
    private const string Monthly = "cell-meeting";
    private const string Quarterly = "thematic-meeting";

    [Fact]
    public async Task A_procedure_opens_its_first_case_at_six_in_the_morning_of_its_first_day()
    {
        await using var host = await StartAsync();
        var recognition = host.Get<DefinitionStore>().Latest(Recognition)!;
        (await host.Get<DailyOpenings>().ForecastAsync(recognition, new(2026, 12, 18))).ShouldBe(1);
        await host.Get<FirstDayStore>().SetAsync(Recognition, new(2026, 12, 18));

        (await host.MoveToAsync("2026-12-18T05:59")).Opened.ShouldBe(0);
        (await host.MoveToAsync("2026-12-18T06:00")).Opened.ShouldBe(1);
        // Lê Thị Mẫu 0014, whose probation ends on 16-2-2027
        (await host.CasesAsync(Recognition)).ShouldHaveSingleItem().SubjectPerson.ShouldBe(new PersonId(14));
    }

    [Fact]
    public async Task A_meeting_that_was_planned_before_the_first_day_gets_no_case()
    {
        await using var host = await StartAsync();
        await SetAsync(host, Monthly, new(2026, 12, 18), fromNextPeriod: false);

        await host.MoveToAsync("2027-01-05T08:00");

        (await OpenedAsync(host, Monthly)).Select(opened => opened.Period).Distinct().ShouldBe(["2027-01"]);
    }

    [Fact]
    public async Task Without_a_first_day_nothing_opens_automatically()
    {
        await using var host = await StartAsync();
        (await host.MoveToAsync("2027-03-01T08:00")).Opened.ShouldBe(0);
        host.Get<ReferenceDataCache>().Current.FirstDays.ShouldBeEmpty();
    }

    [Fact]
    public async Task From_the_next_period_the_running_quarter_gets_no_case_and_the_next_one_does()
    {
        await using var host = await StartAsync();
        await SetAsync(host, Quarterly, new(2026, 12, 18), fromNextPeriod: true);

        (await host.MoveToAsync("2026-12-31T08:00")).Opened.ShouldBe(0);
        await host.MoveToAsync("2027-01-05T08:00");

        (await OpenedAsync(host, Quarterly)).Select(opened => opened.Period).Distinct().ShouldBe(["2027-Q1"]);
    }

    [Fact]
    public async Task A_pilot_goes_on_when_the_rest_of_the_province_joins_with_the_next_period()
    {
        await using var host = await StartAsync();
        var pilot = SampleRegister.At("52.202.001");
        await SetAsync(host, Quarterly, new(2026, 12, 18), fromNextPeriod: false, "52.202.001");
        await host.MoveToAsync("2026-12-21T08:00");
        (await OpenedAsync(host, Quarterly)).ShouldBe([(pilot, "2026-Q4")]);

        await SetAsync(host, Quarterly, new(2027, 2, 1), fromNextPeriod: true);
        await host.MoveToAsync("2027-02-02T08:00");
        (await OpenedAsync(host, Quarterly)).ShouldBe([(pilot, "2026-Q4"), (pilot, "2027-Q1")], ignoreOrder: true);

        await host.MoveToAsync("2027-04-02T08:00");
        (await OpenedAsync(host, Quarterly)).Count(opened => opened.Period == "2027-Q2").ShouldBe(8);
    }

    [Fact]
    public async Task Cases_about_members_open_only_below_the_pilot()
    {
        await using var host = await StartAsync();
        await SetAsync(host, Recognition, new(2026, 12, 18), fromNextPeriod: false, "52.202");

        await host.MoveToAsync("2027-05-03T08:00");

        // the recognitions of three probationary members in the other commune are due too
        (await host.CasesAsync(Recognition)).ShouldHaveSingleItem().SubjectPerson.ShouldBe(new PersonId(33));
    }

    private static async Task SetAsync(
        TimersHost host,
        string procedure,
        DateOnly day,
        bool fromNextPeriod,
        params string[] pilots
    )
    {
        var cache = host.Get<ReferenceDataCache>();
        var firstDay = new FirstDay(day)
        {
            FromNextPeriod = fromNextPeriod,
            Pilots = [.. pilots.Select(SampleRegister.At)],
        };
        var stored = firstDay.CombineWith(cache.Current.FirstDays.GetValueOrDefault(procedure));
        await host.Get<IDatabase>()
            .WriteAsync([.. FirstDayStore.BuildSetCalls(procedure, stored), ReferenceDataCache.BuildInvalidateCall()]);
        await cache.RefreshAsync();
    }

    private static async Task<List<(OrganisationId Cell, string Period)>> OpenedAsync(TimersHost host, string procedure)
    {
        var opened = new List<(OrganisationId, string)>();
        foreach (var row in await host.CasesAsync(procedure))
            opened.Add((row.Organisation, (await host.StateAsync(row.Id)).Occasion!.Period!.Id));
        return opened;
    }

    private static async Task<TimersHost> StartAsync()
    {
        var host = await TimersHost.StartAsync("2026-12-17T15:00", join: true);
        await host.Get<BulkRegister>().WriteAsync(SampleRegister.Seed(new(2026, 12, 17)));
        return host;
    }
}
