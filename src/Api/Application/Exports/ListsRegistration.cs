using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;

namespace Procedures.Api.Application.Exports;

internal static class ListsRegistration
{
    /// <summary>Every <see cref="ITakenList"/> that a subject has registered, as a workbook.</summary>
    public static IServiceCollection AddLists(this IServiceCollection services) =>
        services
        .AddSingleton(it => new TakenLists(it.GetServices<ITakenList>(), it.GetRequiredService<IStore>(), it.GetRequiredService<CaseClock>()))
        .AddSingleton(it => new TakenPeople(it.GetRequiredService<IStore>(), it.GetRequiredService<ReferenceDataCache>()));
}
