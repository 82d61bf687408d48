using Procedures.Api.Application.Cases.Guards;
using Procedures.Api.Application.Cases.Occasions;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Cases.WorkItems.FromPaper;
using Procedures.Api.Application.Meetings.Sittings;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Registration;

internal static class WorkItemsRegistration
{
    public static IServiceCollection AddWorkItems(this IServiceCollection services) =>
        services
            .AddSingleton<WorkItemQueries>()
            .AddSingleton<Namesakes>()
            .AddSingleton<WorkItemCommands>()
            .AddSingleton<InboxQueries>()
            .AddSingleton<DeviceQueries>()
            .AddSingleton<HandOver>()
            .AddSingleton<BulkCompletionQueries>()
            .AddSingleton<BulkCommands>()
            .AddSingleton<SheetCommands>()
            .AddSingleton<AgendaCommands>()
            .AddSingleton<OpenVotes>()
            .AddSingleton<AgendaItemCommands>()
            .AddSingleton<SittingQueries>()
            .AddSingleton<SittingForms>()
            .AddSingleton<SittingPacks>()
            .AddSingleton<SittingCommands>()
            .AddSingleton<PaperEntryCommands>()
            .AddSingleton<WrittenVoteCommands>()
            .AddSingleton<WorkGuards>()
            .AddSingleton<QuotaGuard>()
            .AddSingleton<QuotaLists>()
            .AddSingleton<SuggestedWork>()
            .AddSingleton<SheetDrafts>()
            .AddSingleton<SheetTypists>()
            .AddSingleton<ImpactPreview>()
            .AddSingleton<IListExport, InboxExport>();
}
