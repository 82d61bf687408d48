using Procedures.Api.Application;
using Procedures.Api.Host.Access;
using Procedures.Api.Host.Demo;
using Procedures.Api.Host.Elsa;
using Procedures.Api.Host.Endpoints.Access;
using Procedures.Api.Host.Endpoints.Access.TwoPeople;
using Procedures.Api.Host.Endpoints.Cases;
using Procedures.Api.Host.Endpoints.Cases.Closings;
using Procedures.Api.Host.Endpoints.Cases.WorkItems;
using Procedures.Api.Host.Endpoints.Designing;
using Procedures.Api.Host.Endpoints.Meetings;
using Procedures.Api.Host.Endpoints.Meetings.Campaigns;
using Procedures.Api.Host.Endpoints.Meetings.Ratings;
using Procedures.Api.Host.Endpoints.Meetings.Sittings;
using Procedures.Api.Host.Endpoints.Operation.Setup;
using Procedures.Api.Host.Endpoints.Operation.Systems;
using Procedures.Api.Host.Endpoints.Papers;
using Procedures.Api.Host.Endpoints.Papers.Signing;
using Procedures.Api.Host.Endpoints.Register;
using Procedures.Api.Host.Endpoints.Register.Imports;
using Procedures.Api.Host.Endpoints.Register.Records;
using Procedures.Api.Host.Endpoints.Register.Seats;
using Procedures.Api.Host.Endpoints.Reminders.Mail;
using Procedures.Api.Host.Endpoints.Reminders.Timers;
using Procedures.Api.Host.Endpoints.Reports;
using Procedures.Api.Host.Endpoints.Reports.Exports;
using Procedures.Api.Host.Endpoints.Reports.Figures;
using Procedures.Api.Host.Endpoints.Reports.Leading;
using Procedures.Api.Host.Endpoints.Rules;
using Procedures.Api.Host.Http;
using Procedures.Api.Host.Operation;
using Procedures.Api.Host.Timers;
using Procedures.Api.OfficeFiles.Isolation;
using Procedures.Api.Portal;
using Procedures.Api.Storage;
using Procedures.Api.Storage.Operation.Encryption;

// Stored text must be the same on every host, whatever its system language is.
CultureInfo.DefaultThreadCurrentCulture = CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;

if (args is [ParserCommand.Name])
    return ParserCommand.Run();

try
{
    using var line = CommandLine.Read(args);
    if (line.AsksForHelp)
    {
        line.PrintHelp(Console.Out);
        return 0;
    }
    if (line.Has(CommandList.Version))
    {
        Console.WriteLine(ProgramVersion.Describe());
        return 0;
    }
    if (line.Command == CommandList.Check)
        return CheckCommand.Parse(line).Run(Console.Out);
    var builder = WebApplication.CreateBuilder(line.Options);
    if (line.Command is not null)
        builder.Configuration.RemoveDatabaseTimeout();
    if (UpgradeCommands.CanRun(line))
        return await UpgradeCommands.RunAsync(line, builder, Console.Out);
    builder.AddHost();
    builder.Services.AddStorage(builder.Configuration);
    builder.Services.AddApplication(builder.Configuration);
    builder.Services.AddAccess(builder.Configuration);
    builder.Services.AddJobs(builder.Configuration);
    builder.Services.AddElsa();
    builder.Services.AddDemo();
    builder.Services.AddPortal();
    builder.AddTelemetry();

    using var shutdownTimeout = line.Command is null ? new ShutdownTimeout() : null;
    await using var app = builder.Build();
    await app.CheckSettingsAsync(isServer: line.Command is null);
    if (line.Command is not null)
        return await app.Services.RunAsync(line, Console.Out, Console.Error);
    app.WarnOfUnknownSettings();
    await using (line.IsDemo ? await StartingPage.ShowAsync(app) : null)
    {
        await app.Services.ClaimStorageAsync();
        await app.Services.PrepareStorageAsync();
        app.Services.GetRequiredService<DatabaseEncryption>().ThrowIfPending();
        await app.Services.SeedDemoAsync();
    }

    app.UsePortalStates();
    app.UseHost();
    app.MapHealth();
    app.MapMetrics();
    app.MapApiDescription();
    app.MapAccess();
    app.MapSessions();
    app.MapBackChannelLogout();
    app.MapDemo();
    app.MapProcedures();
    app.MapChecks();
    app.MapSimulator();
    app.MapPaperFields();
    app.MapReminderPreview();
    app.MapCases();
    app.MapRequests();
    app.MapClosings();
    app.MapWorkItems();
    app.MapSuggestions();
    app.MapRatings();
    app.MapCampaigns();
    app.MapFiles();
    app.MapOverrides();
    app.MapRegulations();
    app.MapTemplates();
    app.MapPaperFiles();
    app.MapQrCodes();
    app.MapOrganisations();
    app.MapSeats();
    app.MapSampleFiles();
    app.MapLists();
    app.MapImports();
    app.MapUsers();
    app.MapPosts();
    app.MapContacts();
    app.MapSetup();
    app.MapRollout();
    app.MapGaps();
    app.MapApprovals();
    app.MapPaperRegister();
    app.MapIssuing();
    app.MapSigning();
    app.MapSignedFiles();
    app.MapNationalIssuing();
    app.MapOutbox();
    app.MapServiceCalls();
    app.MapDigest();
    app.MapCalendars();
    app.MapClock();
    app.MapElsa();
    app.MapDesigner();
    app.MapStatistics();
    app.MapMeetings();
    app.MapRecords();
    app.MapEarlierRecords();
    app.MapSittings();
    app.MapPaperEntries();
    app.MapWrittenRounds();
    app.MapFigures();
    app.MapLeading();
    app.MapOverdueTasks();
    app.MapCalendarFeed();
    app.MapReportForms();
    app.MapRequestTotals();
    app.MapPortal();
    app.GreetDemo();

    await app.RunAsync();
    return 0;
}
catch (Exception fault) when (StartFaults.MessageOf(fault) is { } sentence)
{
    await Console.Error.WriteLineAsync(sentence);
    return 1;
}

/// <summary>The host; public so that tests can start it.</summary>
public partial class Program;
