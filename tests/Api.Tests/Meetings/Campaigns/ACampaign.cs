using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.Meetings.Campaigns;

/// <summary>Runs a test campaign over the cells of the demo province.</summary>
internal sealed class ACampaign(TimersHost host, CaseId id)
{
    public const int Cells = 26,
        TooSmallCells = 1;

    public CaseId Id => id;

    public static Actor Officer => TimersHost.As(Roles.ProvincialOrganisationOfficer, DemoProvince.Province);

    /// <summary>Planned, and waiting to be launched.</summary>
    /// <param name="about">The subject, by default the main cell. Each can have one open campaign.</param>
    public static async Task<ACampaign> PlannedAsync(
        TimersHost host,
        string heldBy = "2026-06-30",
        string closedBy = "2026-08-31",
        string scheduledBy = "2026-02-02",
        bool secret = false,
        OrganisationId? about = null
    )
    {
        var definitions = host.Get<DefinitionStore>();
        await definitions.ImportAsync(CampaignProcedures.CongressJson(secret), publish: true);
        await definitions.ImportAsync(CampaignProcedures.CampaignJson(secret), publish: true);
        var at = about ?? DemoProvince.MainCell;
        var open = new OpenCase(
            CaseIds.New(),
            at,
            new Subject(Subject.OrganisationKind, null, at, "Đảng bộ tỉnh Lam Giang"),
            CaseJson.Empty
        )
        {
            By = Officer,
        };
        var opened = (await host.Runner.OpenAsync(CampaignProcedures.Campaign, open))
            .ShouldBeOfType<RunResult.Done>()
            .Case;
        var campaign = new ACampaign(host, opened.Id);
        ShouldBeDone(
            await campaign.CompleteAsync(
                opened,
                "plan",
                "accept",
                Officer,
                new
                {
                    name = "Đại hội chi bộ 2026",
                    termName = "2026–2031",
                    scheduledBy,
                    heldBy,
                    closedBy,
                }
            )
        );
        return campaign;
    }

    public static async Task<ACampaign> LaunchedAsync(
        TimersHost host,
        string heldBy = "2026-06-30",
        bool secret = false,
        OrganisationId? about = null
    )
    {
        var campaign = await PlannedAsync(host, heldBy, secret: secret, about: about);
        ShouldBeDone(await campaign.LaunchAsync());
        await host.Get<CampaignLauncher>().RunAsync();
        return campaign;
    }

    public async Task<RunResult> LaunchAsync() =>
        await CompleteAsync(await StateAsync(), CampaignProcedures.Step, null, Officer, new { });

    public async Task<RunResult> AdjustAsync(params object[] rows) =>
        await CompleteAsync(await StateAsync(), CampaignProcedures.Step, null, Officer, new { rows });

    public static object Row(OrganisationId organisation, string change, string ground = "merged") =>
        new
        {
            organisation = organisation.Value,
            change,
            ground,
            on = "2026-01-05",
            documentNo = "12-QĐ/TU",
        };

    public Task<CaseState> StateAsync() => host.StateAsync(id);

    /// <summary>The congress of a cell.</summary>
    public async Task<CaseState> CongressOfAsync(OrganisationId cell) =>
        await host.StateAsync(
            (await host.CasesAsync(CampaignProcedures.Congress)).Single(row => row.Organisation == cell).Id
        );

    /// <summary>The cell does its next step.</summary>
    public async Task DoAsync(OrganisationId cell, string step, string outcome, object data) =>
        ShouldBeDone(await TryAsync(cell, step, outcome, data));

    public async Task<RunResult> TryAsync(OrganisationId cell, string step, string outcome, object data)
    {
        var @case = await CongressOfAsync(cell);
        return await CompleteAsync(
            @case,
            step,
            outcome,
            new Actor(@case.WorkItems.Values.Single().Assignees[0].Person, "Bí thư", Roles.CellSecretary, cell),
            data
        );
    }

    public async Task HoldAsync(OrganisationId cell, string on)
    {
        await DoAsync(cell, "congress", "held", new { heldOn = on });
        await DoAsync(cell, "report", "done", new { });
    }

    public Viewer As(string role, OrganisationId organisation)
    {
        var post = TimersHost.Demo.Positions.First(position =>
            position.Role == role && position.Organisation == organisation
        );
        return Viewer.Create(
            "",
            post.Person,
            "",
            post.Name,
            host.Get<ReferenceDataCache>().Current.Directory,
            host.Clock.Today
        );
    }

    public Viewer Province => As(Roles.ProvincialOrganisationOfficer, DemoProvince.Province);

    public async Task<BoardView> BoardAsync(Viewer? viewer = null, OrganisationId? unit = null) =>
        (
            await host.Get<CampaignQueries>()
                .BoardAsync(viewer ?? Province, id, null, unit?.Value, null, Language.Vietnamese)
        ).ShouldNotBeNull();

    public async Task<IReadOnlyList<SubCaseView>> ListAsync(
        string show,
        Viewer? viewer = null,
        OrganisationId? unit = null
    ) =>
        (
            await host.Get<CampaignQueries>()
                .SubCasesAsync(viewer ?? Province, id, null, unit?.Value, new SubCaseFilter(show), Language.Vietnamese)
        )
            .ShouldNotBeNull()
            .Items;

    private async Task<RunResult> CompleteAsync(CaseState @case, string step, string? outcome, Actor by, object data)
    {
        var item = @case.WorkItems.Values.Single(task => task.Step == step);
        return await host.Runner.RunAsync(
            @case.Id,
            new CompleteWorkItem(
                item.Id,
                item.Version,
                outcome,
                JsonSerializer.SerializeToElement(data),
                ImmutableSortedDictionary<string, DossierTick>.Empty,
                null,
                null
            )
            {
                By = by,
            }
        );
    }

    private static void ShouldBeDone(RunResult result) =>
        result.ShouldBeOfType<RunResult.Done>(
            result is RunResult.Refused refused
                ? $"{refused.Refusal.Sentence} {string.Join(' ', refused.Refusal.Errors.SelectMany(error => error.Value.Select(text => $"{error.Key}: {text}")))}"
                : null
        );
}
