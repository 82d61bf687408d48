using Procedures.Api.Application.Leading;
using Procedures.Api.Application.Leading.Duties;
using Procedures.Api.Application.Leading.Situations;

namespace Procedures.Api.Application.Registration;

internal static class LeadingRegistration
{
    /// <summary>Registers overdue tasks, follow-ups, the pages of units and the weekly brief. Needs the cases and the campaigns.</summary>
    public static IServiceCollection AddLeading(this IServiceCollection services) =>
        services
            .AddSingleton<LateQueries>()
            .AddSingleton<LateGroups>()
            .AddSingleton<UrgingQueries>()
            .AddSingleton<UrgingCommands>()
            .AddSingleton<LateHandOver>()
            .AddSingleton<UnitBooks>()
            .AddSingleton<UnitQueries>()
            .AddSingleton<DutyBooks>()
            .AddSingleton<SituationQueries>()
            .AddSingleton<Briefs>();
}
