using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Content;
using Procedures.Api.Application.Cases.Corrections;
using Procedures.Api.Application.Cases.Questions;
using Procedures.Api.Application.Cases.Requests;
using Procedures.Api.Application.Designing.Flowcharts;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Registration;

internal static class CasesRegistration
{
    /// <summary>Registers the queries and commands that pages and the API share.</summary>
    public static IServiceCollection AddCases(this IServiceCollection services) =>
        services
            .AddSingleton<ViewContexts>()
            .AddSingleton<UploadParser>()
            .AddSingleton<PersonLookup>()
            .AddSingleton<AvailableActions>()
            .AddSingleton<CaseQueries>()
            .AddSingleton<FlowchartQueries>()
            .AddSingleton<ContentQueries>()
            .AddSingleton<ReceiptQueries>()
            .AddSingleton<CaseCommands>()
            .AddSingleton<UnitRequestCommands>()
            .AddSingleton<UndoCommands>()
            .AddSingleton<CorrectionQueries>()
            .AddSingleton<CorrectionCommands>()
            .AddSingleton<AffectedPapers>()
            .AddSingleton<PaperFollowUps>()
            .AddSingleton<PaperRequests>()
            .AddSingleton<FixContacts>()
            .AddSingleton<MeetingCorrections>()
            .AddSingleton<MeetingForms>()
            .AddSingleton<MeetingRecords>()
            .AddSingleton<FixPlanner>()
            .AddSingleton<FixCommands>()
            .AddSingleton<QuestionQueries>()
            .AddSingleton<QuestionCommands>()
            .AddSingleton<RestrictedCaseAccess>()
            .AddSingleton<JointRepairs>()
            .AddSingleton<StrandedWork>()
            .AddSingleton<AnchorQueries>()
            .AddSingleton<IListExport, CaseExport>()
            .AddSingleton<IListExport, DeadlineExport>();
}
