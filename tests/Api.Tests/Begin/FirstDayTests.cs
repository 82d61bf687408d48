using Procedures.Api.Application.Timers;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Setup;
using Procedures.Api.Tests.Timers;

namespace Procedures.Api.Tests.Begin;

/// <summary>From which day on procedures open cases by themselves.</summary>
public sealed class FirstDayTests
{
    private const string Recognition = "recognition";

    [Fact]
    public async Task Procedures_applied_from_18_12_open_one_recognition_at_six_that_morning()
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
    public async Task Without_a_first_day_nothing_opens_by_itself()
    {
        await using var host = await StartAsync();
        (await host.MoveToAsync("2027-03-01T08:00")).Opened.ShouldBe(0);
        (await host.Get<FirstDayStore>().AllAsync()).ShouldBeEmpty();
    }

    private static async Task<TimersHost> StartAsync()
    {
        var host = await TimersHost.StartAsync("2026-12-17T15:00", join: true);
        await host.Get<BulkRegister>().WriteAsync(SampleRegister.Seed(new(2026, 12, 17)));
        return host;
    }
}
