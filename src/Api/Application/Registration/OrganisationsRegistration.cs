using Procedures.Api.Application.Register;
using Procedures.Api.Application.Register.Records.Earlier;
using Procedures.Api.Application.Register.Seats;
using Procedures.Api.Application.Shared.Exports;

namespace Procedures.Api.Application.Registration;

internal static class OrganisationsRegistration
{
    /// <summary>Reads the register, and changes it by hand. Needs the timers, which re-route open tasks.</summary>
    public static IServiceCollection AddOrganisations(this IServiceCollection services)
    {
        services.AddSingleton<OrganisationQueries>();
        services.AddSingleton<MemberQueries>().AddSingleton<MemberReads>();
        services.AddSingleton<IListExport, OrganisationExport>();
        services.AddSingleton<MemberSanctions>();
        services.AddSingleton<SubCaseUpdates>();
        services.AddSingleton<MovePreview>();
        services.AddSingleton<RegisterCommands>();
        services.AddSingleton<ProposalCommands>();
        services.AddSingleton<SeatCommands>().AddSingleton<SeatQueries>().AddSingleton<SeatSuggestions>();
        services.AddSingleton<EarlierRecords>().AddSingleton<EarlierFiles>().AddSingleton<CellBasics>();
        return services;
    }
}
