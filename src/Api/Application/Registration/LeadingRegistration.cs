using Procedures.Api.Application.Reports;
using Procedures.Api.Application.Reports.Figures.Forms;
using Procedures.Api.Application.Reports.Figures.Known;
using Procedures.Api.Application.Reports.Leading;
using Procedures.Api.Application.Reports.Leading.Duties;
using Procedures.Api.Application.Reports.Leading.Situations;
using Procedures.Api.Application.Reports.Requests;

namespace Procedures.Api.Application.Registration;

internal static class LeadingRegistration
{
    /// <summary>Registers overdue tasks, follow-ups, the pages of units and the weekly brief. Needs the cases and the campaigns.</summary>
    public static IServiceCollection AddLeading(this IServiceCollection services) =>
        services
            .AddSingleton<OverdueQueries>()
            .AddSingleton<OverdueGroups>()
            .AddSingleton<FollowUpQueries>()
            .AddSingleton<FollowUpOffers>()
            .AddSingleton<FollowUpCommands>()
            .AddSingleton<OverdueReassignment>()
            .AddSingleton<UnitMetricsReader>()
            .AddSingleton<UnitQueries>()
            .AddSingleton<FormReports>()
            .AddSingleton<KnownFigureQueries>()
            .AddSingleton<RequestReader>()
            .AddSingleton<RequestFigures>()
            .AddSingleton<RequestBoards>()
            .AddSingleton<RequestLoad>()
            .AddSingleton<DutyStatusReader>()
            .AddSingleton<SituationQueries>()
            .AddSingleton<Briefs>()
            .AddSingleton<ReportSelector>()
            .AddSingleton<SavedViews>()
            .AddSingleton<ViewSummaries>();
}
