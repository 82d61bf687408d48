using Procedures.Api.Lists;
using Procedures.Api.Storage;

namespace Procedures.Api.WorkItems;

internal static class WorkItemsRegistration
{
    public static IServiceCollection AddWorkItems(this IServiceCollection services) => services
        .AddSingleton<WorkItemQueries>().AddSingleton<WorkItemActs>().AddSingleton<InboxQueries>().AddSingleton<HandOver>().AddSingleton<Together>().AddSingleton<BulkActs>().AddSingleton<SheetActs>().AddSingleton<AgendaActs>()
        .AddSingleton<QuotaGuard>().AddSingleton<QuotaLists>().AddSingleton(provider => new Turns(provider.GetRequiredService<IStore>()))
        .AddSingleton(provider => new Foreseen(provider.GetRequiredService<IStore>()))
        .AddSingleton<ITakenList, InboxList>();
}
