using Procedures.Api.Application.Cases.Choosing;
using Procedures.Api.Application.Cases.Starting;
using Procedures.Api.Application.Operation.Demo;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Registration;
using Procedures.Api.Application.Reminders.Timers;
using Procedures.Api.Application.Reports;
using Procedures.Api.Application.Reports.Search;

namespace Procedures.Api.Application;

public static class ApplicationRegistration
{
    /// <summary>The commands and queries of every subject. Needs the storage.</summary>
    public static IServiceCollection AddApplication(this IServiceCollection services, IConfiguration configuration) =>
        services
            .AddUsers(configuration)
            .AddTwoPeople()
            .AddTimers(configuration)
            .AddCases()
            .AddClosings()
            .AddSingleton<ChoiceQueries>()
            .AddSingleton<StartQueries>()
            .AddSingleton<MyCellQueries>()
            .AddSingleton<MemberCaseQueries>()
            .AddWorkItems()
            .AddMeetings()
            .AddRatings()
            .AddCampaigns()
            .AddLeading()
            .AddCampaignService()
            .AddOrganisations()
            .AddFigures()
            .AddPapers()
            .AddSigning()
            .AddOverrides()
            .AddDesigning()
            .AddImports(configuration)
            .AddLists()
            .AddSetup()
            .AddHealth()
            .AddSingleton<DemoLogins>()
            .AddSingleton<DemoDoors>()
            .AddSingleton<DemoBarQueries>()
            .AddSingleton<DemoClock>()
            .AddSingleton<DemoEscalations>()
            .AddSingleton<SearchQueries>()
            .AddSingleton<CaseHits>()
            .AddSingleton<TextHits>()
            .AddHostedService<IndexService>()
            .AddHostedService<ReportIndexService>()
            .AddSingleton<PaperHits>();
}
