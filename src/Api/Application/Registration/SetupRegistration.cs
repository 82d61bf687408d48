using Procedures.Api.Application.Operation.Setup;

namespace Procedures.Api.Application.Registration;

public static class SetupRegistration
{
    /// <summary>Registers the initial setup of an office.</summary>
    public static IServiceCollection AddSetup(this IServiceCollection services) =>
        services
            .AddSingleton<SetupWizard>()
            .AddSingleton<OfficeCommands>()
            .AddSingleton<AccountSteps>()
            .AddSingleton<StaffingQueries>()
            .AddSingleton<StaffingCommands>()
            .AddSingleton<GroupAssumptions>()
            .AddSingleton<SwitchCommands>()
            .AddSingleton<RolloutQueries>()
            .AddSingleton<RolloutPreviews>()
            .AddSingleton<RolloutCommands>()
            .AddSingleton<GapQueries>()
            .AddSingleton<TestEmail>();
}
