using Procedures.Api.Application.WorkItems.RowFiles;

namespace Procedures.Api.Application.Exports;

internal static class ListsRegistration
{
    /// <summary>Every <see cref="ITakenList"/> that a subject has registered, as a workbook.</summary>
    public static IServiceCollection AddLists(this IServiceCollection services) =>
        services.AddSingleton<TakenLists>().AddSingleton<TakenPeople>().AddSingleton<RowExport>();
}
