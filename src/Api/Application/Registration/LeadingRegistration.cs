using Procedures.Api.Application.Reports;
using Procedures.Api.Application.Reports.Leading;
using Procedures.Api.Application.Reports.Leading.Duties;
using Procedures.Api.Application.Reports.Leading.Situations;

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
            .AddSingleton<DutyStatusReader>()
            .AddSingleton<SituationQueries>()
            .AddSingleton<Briefs>()
            .AddSingleton<ReportSelector>()
            .AddSingleton<SavedViews>()
            .AddSingleton<ViewSummaries>();
}
