using Procedures.Api.Application.Access;
using Procedures.Api.Application.Timers;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.Setup;

namespace Procedures.Api.Host.Demo;

/// <summary>Fills an empty database with the demo province, once, and with the cases of some months when the demo is to be lived in.</summary>
internal static class DemoSeeding
{
    public static IServiceCollection AddDemo(this IServiceCollection services) =>
        services
            .AddSingleton<DemoHand>()
            .AddSingleton<DemoPast>()
            .AddSingleton<DemoTargets>()
            .AddHostedService<DemoOutbox>();

    public static async Task SeedDemoAsync(this IServiceProvider services, CancellationToken cancel = default)
    {
        var demo = services.GetRequiredService<DemoMode>();
        if (!demo.On)
            return;
        var past = services.GetRequiredService<DemoPast>();
        var register = services.GetRequiredService<BulkRegister>();
        var clock = services.GetRequiredService<CaseClock>();
        if (await register.IsEmptyAsync(cancel))
        {
            if (demo.LivedIn)
                await past.BeginAsync(cancel);
            await WriteRegisterAsync(register, demo.Full, cancel);
        }
        else if (!await past.IsUnfinishedAsync(cancel))
        {
            return;
        }
        var lives = await past.IsUnfinishedAsync(cancel);
        var firstDays = services.GetRequiredService<FirstDayStore>();
        foreach (var procedure in services.GetRequiredService<DefinitionStore>().Published)
            await firstDays.SetAsync(procedure.Id, lives ? past.From : clock.Today, cancel);
        if (lives || demo.Full)
            await services.GetRequiredService<DemoTargets>().SetAsync(cancel);
        if (lives)
        {
            Console.WriteLine("Đang dựng hồ sơ của những tháng trước … / The months before are being lived through …");

            await past.LiveAsync(day => ShowProgress(day, past.From, clock.FirstDay), cancel);
        }
        // a movable clock runs nothing by itself: what is due on the first day is done before the first visitor comes
        else if (clock.IsMovable)
        {
            await services.GetRequiredService<DueWork>().RunDueAsync(clock.Now, cancel);
        }
    }

    private static void ShowProgress(DateOnly day, DateOnly from, DateOnly until)
    {
        const int DaysBetweenLines = 10;
        var done = day.DayNumber - from.DayNumber;
        if (done % DaysBetweenLines == 0)
            Console.WriteLine($"  {day:dd/MM/yyyy}  {100 * done / (until.DayNumber - from.DayNumber), 3} %");
    }

    private static async Task WriteRegisterAsync(BulkRegister register, bool full, CancellationToken cancel)
    {
        var province = full ? DemoProvince.Full() : DemoProvince.Small();
        // one hash for all: the password is no secret, and thousands of slow hashes would keep the demo from starting
        var password = PasswordHashes.Hash(DemoAccount.Password);
        await register.WriteAsync(
            new RegisterSeed(
                province.Organisations,
                province.Positions,
                province.Absences,
                province.BodyMembers,
                province.Members,
                [
                    .. province.Accounts.Select(account => new AccountSeed(
                        account.UserName,
                        password,
                        account.Person,
                        account.Email
                    )),
                ],
                DemoProvince.Start
            )
            {
                // the whole province has had no years before: a demo of its size shows how fast it is
                Records = province.Congresses(),
                MemberRecords = full ? [] : DemoRatings.Of(province.Members()),
            },
            cancel
        );
    }
}
