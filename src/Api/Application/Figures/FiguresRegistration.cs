using Procedures.Api.Application.Exports;
using Procedures.Api.Storage.Campaigns;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Figures;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;

namespace Procedures.Api.Application.Figures;

internal static class FiguresRegistration
{
    /// <summary>The board and the leader's first page. Needs the storage, the cases, the campaigns and the digests.</summary>
    public static IServiceCollection AddFigures(this IServiceCollection services)
    {
        services.AddSingleton(it => new MemberBookCache(it.GetRequiredService<IStore>()));
        services.AddSingleton<FigureStore>();
        services.AddSingleton(it => new FigureCaseStore(it.GetRequiredService<IStore>(), new CampaignStore(it.GetRequiredService<IStore>()), it.GetRequiredService<FigureStore>(), it.GetRequiredService<ReferenceDataCache>()));
        services.AddSingleton(it => new FigureEntries(it.GetRequiredService<IStore>(), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<CaseClock>()));
        services.AddSingleton<BoardFigures>();
        services.AddSingleton<FigureQueries>();
        services.AddSingleton<FigureCaseLists>();
        services.AddSingleton<FigureLists>();
        services.AddSingleton<HomeQueries>();
        services.AddSingleton<ITakenList, TakenFigures>();
        services.AddSingleton<ITakenList, TakenFigureList>();
        return services;
    }
}
