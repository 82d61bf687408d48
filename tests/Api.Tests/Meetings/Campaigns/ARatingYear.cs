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

/// <summary>The shipped rating campaign over the demo province, with shortened rating procedures.</summary>
internal sealed class ARatingYear(TimersHost host, CaseId id)
{
    private static readonly CaseActor Planner = new(Roles.ProvincialOrganisationOfficer),
        Head = new(Roles.ProvincialOrganisationHead),
        Clerk = new(Roles.Clerk);

    public CaseId Id => id;

    public static async Task<ARatingYear> PlannedAsync(TimersHost host)
    {
        var definitions = host.Get<DefinitionStore>();
        foreach (var json in new[] { RatingProcedures.MemberJson, RatingProcedures.OrganisationJson })
            await definitions.ImportAsync(json, publish: true);
        return await PlannedAsync(
            host,
            new
            {
                name = "Xếp loại năm 2026",
                launchOn = "2026-01-05",
                countingDay = "2026-01-05",
                papersBy = "2026-01-19",
                cellsBy = "2026-02-02",
                membersBy = "2026-02-12",
                organisationsBy = "2026-02-27",
                provinceBy = "2026-03-13",
            }
        );
    }

    /// <summary>With whatever ratings are published.</summary>
    /// <param name="plan">the form in which the campaign is planned</param>
    public static async Task<ARatingYear> PlannedAsync(TimersHost host, object plan)
    {
        var year = new ARatingYear(host, (await OpenAsync(host)).ShouldBeOfType<RunResult.Done>().Case.Id);
        await year.DoAsync("plan", "accept", Planner, plan);
        await year.DoAsync("approve", "agree", Head, new { });
        await year.DoAsync(
            "guidance",
            null,
            Clerk,
            new { number = "1-HD/BTCTU", signedOn = $"{host.Clock.Today:yyyy-MM-dd}" }
        );
        return year;
    }

    public static async Task<ARatingYear> LaunchedAsync(TimersHost host)
    {
        var year = await PlannedAsync(host);
        await year.LaunchAsync();
        return year;
    }

    public async Task LaunchAsync()
    {
        await DoAsync(RatingProcedures.Step, null, Planner, new { });
        await host.Get<CampaignLauncher>().RunAsync();
    }

    public static Task<RunResult> OpenAsync(TimersHost host) =>
        host.Runner.OpenAsync(
            RatingProcedures.Campaign,
            new OpenCase(
                CaseIds.New(),
                DemoProvince.Province,
                new Subject(Subject.OrganisationKind, null, DemoProvince.Province, ""),
                CaseJson.Empty
            )
            {
                By = TimersHost.As(Roles.ProvincialOrganisationOfficer, DemoProvince.Province),
            }
        );

    public Viewer Province => As(Roles.ProvincialOrganisationOfficer, DemoProvince.Province);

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

    public async Task<BoardView> BoardAsync(string? procedure = null, OrganisationId? unit = null) =>
        (
            await host.Get<CampaignQueries>()
                .BoardAsync(
                    Province,
                    id,
                    null,
                    unit?.Value,
                    null,
                    Language.Vietnamese,
                    new UnitFilter { Procedure = procedure }
                )
        ).ShouldNotBeNull();

    public async Task<IReadOnlyList<SubCaseView>> ListAsync(
        string show,
        OrganisationId? unit = null,
        string? procedure = null
    ) =>
        (
            await host.Get<CampaignQueries>()
                .SubCasesAsync(
                    Province,
                    id,
                    null,
                    unit?.Value,
                    new SubCaseFilter(show, Units: new UnitFilter { Procedure = procedure }),
                    Language.Vietnamese
                )
        )
            .ShouldNotBeNull()
            .Items;

    /// <summary>Takes a member's case to its decision.</summary>
    public async Task RateAsync(CaseId rating, string grade, string group = "ngoài hệ thống chính trị")
    {
        foreach (
            var (step, data) in new (string, object)[]
            {
                ("self-review", new { group }),
                ("cell-vote", new { }),
                ("cell-report", new { }),
                ("appraisal", new { }),
                ("decision-vote", new { grade }),
                ("decision", new { signedOn = $"{host.Clock.Today:yyyy-MM-dd}" }),
            }
        )
            await CompleteAsync(await host.StateAsync(rating), step, "done", null, data);
    }

    /// <summary>Completes the campaign's current step.</summary>
    public async Task DoAsync(string step, string? outcome, CaseActor by, object data, string? comment = null) =>
        await CompleteAsync(
            await host.StateAsync(id),
            step,
            outcome,
            TimersHost.As(by.Role, DemoProvince.Province),
            data,
            comment
        );

    private async Task CompleteAsync(
        CaseState @case,
        string step,
        string? outcome,
        Actor? by,
        object data,
        string? comment = null
    )
    {
        var item = @case.WorkItems.Values.Single(task => task.Step == step);
        by ??= new Actor(
            item.Assignees[0].Person,
            item.Assignees[0].Name,
            item.Assignees[0].Role,
            item.Assignees[0].Organisation
        );
        var command = new CompleteWorkItem(
            item.Id,
            item.Version,
            outcome,
            JsonSerializer.SerializeToElement(data),
            ImmutableSortedDictionary<string, DossierTick>.Empty,
            comment,
            null
        )
        {
            By = by,
        };
        var result = await host.Runner.RunAsync(@case.Id, command);
        result.ShouldBeOfType<RunResult.Done>(
            result is RunResult.Refused refused
                ? $"{step}: {refused.Refusal.Sentence} {string.Join(' ', refused.Refusal.Errors.SelectMany(error => error.Value.Select(text => $"{error.Key}: {text}")))}"
                : null
        );
    }

    /// <summary>A post of the province.</summary>
    internal sealed record CaseActor(string Role);
}
