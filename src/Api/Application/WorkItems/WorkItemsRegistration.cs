using Procedures.Api.Application.Exports;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Application.WorkItems;

internal static class WorkItemsRegistration
{
    public static IServiceCollection AddWorkItems(this IServiceCollection services) => services
        .AddSingleton<WorkItemQueries>().AddSingleton<WorkItemCommands>().AddSingleton<InboxQueries>().AddSingleton<HandOver>().AddSingleton<BulkCompletionQueries>().AddSingleton<BulkCommands>().AddSingleton<SheetCommands>().AddSingleton<AgendaCommands>()
        .AddSingleton<QuotaGuard>().AddSingleton<QuotaLists>().AddSingleton(provider => new Turns(provider.GetRequiredService<IStore>()))
        .AddSingleton(provider => new ImpactPreview(provider.GetRequiredService<IStore>()))
        .AddSingleton<ITakenList, InboxExport>();
}
