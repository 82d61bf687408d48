using Procedures.Api.Application.Cases.WorkItems.RowFiles;
using Procedures.Api.Application.Shared.Exports;

namespace Procedures.Api.Application.Registration;

internal static class ListsRegistration
{
    /// <summary>Registers the services that export every registered <see cref="IListExport"/> as a workbook.</summary>
    public static IServiceCollection AddLists(this IServiceCollection services) =>
        services.AddSingleton<ListExporter>().AddSingleton<ExportMonitor>().AddSingleton<RowExport>();
}
