using Procedures.Api.Application.Cases.WorkItems.Previews;
using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Papers.Books;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Application.Registration;

public static class PapersRegistration
{
    /// <summary>Papers of cases, their files and scans, and the books of their numbers.</summary>
    public static IServiceCollection AddPapers(this IServiceCollection services) =>
        services
            .AddSingleton(provider => new TemplateCatalogue(provider.GetRequiredService<ShippedFiles>().Shipped))
            .AddSingleton<ListedCases>()
            .AddSingleton<PaperQrCodes>()
            .AddSingleton<FileCommands>()
            .AddSingleton<ScanCommands>()
            .AddSingleton<PaperEditions>()
            .AddSingleton<PaperPrinter>()
            .AddSingleton<FrozenPapers>()
            .AddSingleton<PaperCorrections>()
            .AddSingleton<MinutesCorrections>()
            .AddSingleton<CorrectedPeople>()
            .AddSingleton<RegisterSheets>()
            .AddSingleton<VoidRows>()
            .AddSingleton<PaperUpdateQueries>()
            .AddSingleton<PaperQueries>()
            .AddSingleton<UnfinishedForms>()
            .AddSingleton<StepPreviews>()
            .AddSingleton<RowPreviews>()
            .AddSingleton<BlankQueries>()
            .AddSingleton<PaperPdfs>()
            .AddSingleton<SimulatedPapers>()
            .AddSingleton<TemplatePreviews>()
            .AddSingleton<PaperSummaries>()
            .AddSingleton<PaperBookCommands>()
            .AddSingleton<PaperRegisterQueries>()
            .AddSingleton<PaperCommands>()
            .AddSingleton<IListExport, PaperExport>();
}
