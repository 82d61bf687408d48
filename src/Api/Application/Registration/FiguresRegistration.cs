using Procedures.Api.Application.Register.Records;
using Procedures.Api.Application.Reports;
using Procedures.Api.Application.Reports.Figures;
using Procedures.Api.Application.Reports.Figures.Forms;
using Procedures.Api.Application.Reports.Figures.Locks;
using Procedures.Api.Application.Reports.Home;
using Procedures.Api.Application.Reports.Leading.UnitFollowUps;
using Procedures.Api.Application.Reports.Requests;
using Procedures.Api.Application.Reports.Upwards;
using Procedures.Api.Application.Reports.Years;
using Procedures.Api.Application.Shared.Exports;

namespace Procedures.Api.Application.Registration;

internal static class FiguresRegistration
{
    /// <summary>The board and the leader's first page. Needs the storage, the cases, the campaigns and the digests.</summary>
    public static IServiceCollection AddFigures(this IServiceCollection services)
    {
        services.AddSingleton<FigureEntries>();
        services.AddSingleton<BoardFigures>();
        services.AddSingleton<FigureQueries>();
        services.AddSingleton<IListExport, RequestExport>();
        services.AddSingleton<FigureCaseLists>();
        services.AddSingleton<FigureLists>();
        services.AddSingleton<HomeQueries>();
        services.AddSingleton<RecordQueries>();
        services.AddSingleton<FigureChoices>().AddSingleton<FigureFollowUps>();
        services.AddSingleton<IListExport, FigureBoardExport>();
        services.AddSingleton<IListExport, FigureListExport>();
        services
            .AddSingleton<FormQueries>()
            .AddSingleton<FormFiles>()
            .AddSingleton<UpwardFigures>()
            .AddSingleton<UpwardReports>();
        services.AddSingleton<YearQueries>().AddSingleton<YearSources>();
        services.AddSingleton<LockCommands>().AddSingleton<DueLocks>();
        services
            .AddSingleton<CaseTables>()
            .AddSingleton<TaskLists>()
            .AddSingleton<IListExport, ReportExport>()
            .AddSingleton<StepTotals>()
            .AddSingleton<DisciplineFigures>()
            .AddSingleton<IListExport, StepTimeExport>();
        return services;
    }
}
