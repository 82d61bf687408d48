using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Designing.Simulator;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Simulation;

namespace Procedures.Api.Host.Endpoints.Designing;

/// <summary>
/// Tests a draft: runs one scenario from its start, all scenarios, or one scenario under two versions. For administrators only.
/// It stores nothing except the scenarios themselves.
/// </summary>
internal static class SimulatorEndpoints
{
    /// <param name="Definition">the drawing from the designer; if missing, the version with the given id, or else the published one</param>
    /// <param name="From">run only this many steps, to show the case before the later ones</param>
    public sealed record SimulateRequest(
        JsonElement? Definition,
        string? Version,
        [Required] JsonElement? Scenario,
        int? From
    );

    public sealed record RunRequest(JsonElement? Definition, string? Version);

    public sealed record SideRequest(JsonElement? Definition, string? Version);

    public sealed record CompareRequest(SideRequest? Left, SideRequest? Right, [Required] JsonElement? Scenario);

    public sealed record SaveRequest([Required] JsonElement? Scenario);

    public sealed record ScenariosAnswer(IReadOnlyList<ScenarioView> Items);

    /// <param name="Step">the scenario's step, from 0, after which the two runs differ</param>
    public sealed record PartingView(int Step, IReadOnlyList<string> What, MomentView? Left, MomentView? Right);

    public sealed record MomentView(
        DateOnly Today,
        IReadOnlyList<string> Waiting,
        string? State,
        string? Outcome,
        IReadOnlyDictionary<string, DateOnly> Deadlines,
        int Mails,
        IReadOnlyList<string> Papers,
        string? Refused
    );

    public sealed record CompareAnswer(SimulationView Left, SimulationView Right, IReadOnlyList<PartingView> Parts);

    public static void MapSimulator(this IEndpointRouteBuilder routes)
    {
        var procedure = routes
            .MapGroup("/api/procedures/{id}")
            .RequireAuthorization(Policies.Administrator)
            .WithTags("Simulator")
            .WithMetadata(LargeDrawing.Limit);
        procedure
            .MapPost("simulate", Simulate)
            .Describe("SimulateProcedure", "Run a story through a procedure without storing anything");
        procedure
            .MapPost("compare", Compare)
            .Describe("CompareSimulations", "Run one story through two versions of a procedure");
        procedure.MapGet("scenarios", List).Describe("ListScenarios", "The stories of a procedure");
        procedure.MapPost("scenarios/run", RunAll).Describe("RunScenarios", "Run all stories of a procedure");
        procedure.MapPut("scenarios/{name}", Save).Describe("SaveScenario", "Save a story");
        procedure.MapDelete("scenarios/{name}", Delete).Describe("DeleteScenario", "Delete a saved story");
    }

    private static async Task<Results<Ok<SimulationView>, ProblemHttpResult>> Simulate(
        string id,
        SimulateRequest request,
        SimulatorDesk desk,
        Asking asking
    )
    {
        var (tried, unknown) = await desk.DefinitionAsync(id, request.Definition, request.Version, asking.Aborted);
        if (unknown is not null)
            return asking.Refuse(unknown);
        var (scenario, unread) = ScenarioShelf.Read(id, request.Scenario);
        if (unread is not null)
            return asking.Refuse(unread);
        var variant = scenario!.Cases[0];
        if (request.From is { } from && from < variant.Steps.Length)
            variant = variant with { Steps = [.. variant.Steps.Take(Math.Max(0, from))] };
        var (simulation, refused) = await desk.RunAsync(scenario, variant, tried!, asking.Aborted);
        return refused is null
            ? TypedResults.Ok(desk.Show(simulation!, tried!, asking.Viewer, asking.Language))
            : asking.Refuse(refused);
    }

    private static async Task<Results<Ok<CompareAnswer>, ProblemHttpResult>> Compare(
        string id,
        CompareRequest request,
        SimulatorDesk desk,
        Asking asking
    )
    {
        var (scenario, unread) = ScenarioShelf.Read(id, request.Scenario);
        if (unread is not null)
            return asking.Refuse(unread);
        var sides = new List<(SimulationView View, IReadOnlyList<ScenarioMoment> Moments)>();
        foreach (var side in new[] { request.Left, request.Right })
        {
            var (tried, unknown) = await desk.DefinitionAsync(id, side?.Definition, side?.Version, asking.Aborted);
            if (unknown is not null)
                return asking.Refuse(unknown);
            var (simulation, refused) = await desk.RunAsync(scenario!, scenario!.Cases[0], tried!, asking.Aborted);
            if (refused is not null)
                return asking.Refuse(refused);
            sides.Add((desk.Show(simulation!, tried!, asking.Viewer, asking.Language), simulation!.Run.Moments));
        }
        return TypedResults.Ok(
            new CompareAnswer(sides[0].View, sides[1].View, [.. Parts(sides[0].Moments, sides[1].Moments)])
        );
    }

    /// <summary>Returns each step at which the differences between the two runs are not the same as at the step before.</summary>
    private static IEnumerable<PartingView> Parts(
        IReadOnlyList<ScenarioMoment> left,
        IReadOnlyList<ScenarioMoment> right
    )
    {
        IReadOnlyList<string> before = [];
        for (var step = 0; step < Math.Max(left.Count, right.Count); step++)
        {
            var moment = left.ElementAtOrDefault(step);
            var other = right.ElementAtOrDefault(step);
            IReadOnlyList<string> what = moment is null || other is null ? ["stopped"] : moment.DiffersFrom(other);
            if (what.Count > 0 && !what.SequenceEqual(before))
                yield return new PartingView(step, what, View(moment), View(other));
            before = what;
        }
    }

    private static MomentView? View(ScenarioMoment? moment) =>
        moment is null
            ? null
            : new(
                moment.Today,
                moment.Waiting,
                moment.State,
                moment.Outcome,
                moment.Deadlines,
                moment.Mails,
                moment.Papers,
                moment.Refused
            );

    private static async Task<Ok<ScenariosAnswer>> List(string id, ScenarioShelf scenarios, HttpContext http) =>
        TypedResults.Ok(new ScenariosAnswer(await scenarios.OfAsync(id, http.RequestAborted)));

    private static async Task<Results<Ok<RunAnswer>, ProblemHttpResult>> RunAll(
        string id,
        RunRequest request,
        SimulatorDesk desk,
        ScenarioShelf scenarios,
        HttpContext http
    )
    {
        var (tried, unknown) = await desk.DefinitionAsync(id, request.Definition, request.Version, http.RequestAborted);
        return unknown is null
            ? TypedResults.Ok(await scenarios.RunAllAsync(id, tried!, http.Language(), http.RequestAborted))
            : Problems.Of(unknown, http);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> Save(
        string id,
        string name,
        SaveRequest request,
        ScenarioShelf scenarios,
        Asking asking
    ) =>
        await scenarios.SaveAsync(asking.Viewer, id, name, request.Scenario, asking.Aborted) is { } refusal
            ? asking.Refuse(refusal)
            : TypedResults.NoContent();

    private static async Task<Results<NoContent, ProblemHttpResult>> Delete(
        string id,
        string name,
        ScenarioShelf scenarios,
        HttpContext http
    ) =>
        await scenarios.DeleteAsync(id, name, http.RequestAborted) is { } refusal
            ? Problems.Of(refusal, http)
            : TypedResults.NoContent();
}
