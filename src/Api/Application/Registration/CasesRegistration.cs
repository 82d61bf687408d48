using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Content;
using Procedures.Api.Application.Cases.Talks;
using Procedures.Api.Application.Corrections;
using Procedures.Api.Application.Exports;
using Procedures.Api.Application.Flowcharts;
using Procedures.Api.Application.Viewing;

namespace Procedures.Api.Application.Registration;

internal static class CasesRegistration
{
    /// <summary>Registers the queries and commands that pages and the API share.</summary>
    public static IServiceCollection AddCases(this IServiceCollection services) =>
        services
            .AddSingleton<Views>()
            .AddSingleton<People>()
            .AddSingleton<OfferedActs>()
            .AddSingleton<CaseQueries>()
            .AddSingleton<FlowchartQueries>()
            .AddSingleton<ContentQueries>()
            .AddSingleton<ReceiptQueries>()
            .AddSingleton<CaseCommands>()
            .AddSingleton<UndoCommands>()
            .AddSingleton<CorrectionQueries>()
            .AddSingleton<CorrectionCommands>()
            .AddSingleton<StatingPapers>()
            .AddSingleton<PaperFollowUps>()
            .AddSingleton<PaperRequests>()
            .AddSingleton<FixHelpers>()
            .AddSingleton<MeetingCorrections>()
            .AddSingleton<FixPlanner>()
            .AddSingleton<FixCommands>()
            .AddSingleton<TalkQueries>()
            .AddSingleton<TalkCommands>()
            .AddSingleton<CircleQueries>()
            .AddSingleton<JointRepairs>()
            .AddSingleton<StrandedWork>()
            .AddSingleton<AnchorQueries>()
            .AddSingleton<ITakenList, CaseList>()
            .AddSingleton<ITakenList, DeadlineList>();
}
