using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Application.Reminders.Timers;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Reports;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Host.Demo;

/// <summary>Fills an empty database with the demo province, once. If the demo should have a history, it adds some months of cases.</summary>
internal static class DemoSeeding
{
    public static IServiceCollection AddDemo(this IServiceCollection services)
    {
        foreach (var showcase in DemoScenario.Showcases)
            services.AddSingleton(showcase);
        return services
            .AddSingleton<DemoActor>()
            .AddSingleton<DemoEarlierMonths>()
            .AddSingleton<DemoEvents>()
            .AddSingleton<IExampleWords, DemoExamples>()
            .AddSingleton<DemoOwnProcedure>()
            .AddSingleton<DemoScenarios>()
            .AddSingleton<DemoOfficials>()
            .AddSingleton<DemoMeetings>()
            .AddSingleton<DemoPast>()
            .AddSingleton<DemoProgress>()
            .AddSingleton<DemoTargets>()
            .AddHostedService<DemoOutbox>();
    }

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
            await register.WriteAsync(DemoRegister.Build(demo), cancel);
        }
        else if (!await past.IsUnfinishedAsync(cancel))
        {
            return;
        }
        var needsPast = await past.IsUnfinishedAsync(cancel);
        var procedures = services.GetRequiredService<DefinitionStore>().Published.Select(procedure => procedure.Id);
        var firstDay = needsPast && !demo.Full ? past.From : clock.FirstDay;
        await services.GetRequiredService<FirstDayStore>().SetAsync(procedures, firstDay, cancel);
        if (needsPast || demo.Full)
            await services.GetRequiredService<DemoTargets>().SetAsync(cancel);
        if (needsPast)
        {
            Console.WriteLine("Đang dựng hồ sơ của những tháng trước … / Creating past cases …");
            var progress = services.GetRequiredService<DemoProgress>();
            await past.SimulateAsync(
                day => progress.Report(day, past.From, clock.FirstDay),
                withJobs: !demo.Full,
                cancel
            );
            if (demo.Full)
            {
                await services.GetRequiredService<DemoMeetings>().HoldAsync(cancel);
                // The full demo's past ran no morning emails. The job's first call only schedules a round, so call it
                // once here for the first day to get its emails.
                await services.GetRequiredService<MorningMails>().RunDueAsync(Instant.StartOf(clock.FirstDay), cancel);
            }
            else
            {
                await services.GetRequiredService<DemoEarlierMonths>().SaveAsync();
            }
            await past.EndAsync(cancel);
            await services.GetRequiredService<ReportIndexer>().CatchUpAsync(cancel);
        }
        // a movable clock runs no jobs by itself, so run what is due on the first day before the first visitor comes
        else if (clock.IsMovable)
        {
            await services.GetRequiredService<DueWork>().RunDueAsync(clock.Now, cancel);
        }
    }
}
