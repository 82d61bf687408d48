using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Designing.Simulator;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Simulation;

namespace Procedures.Api.Host.Endpoints.Designing;

/// <summary>
/// Tests a draft: runs one scenario from its start, all scenarios, or one scenario under two versions. For administrators only.
/// It stores nothing except the scenarios themselves.
/// </summary>
internal static class SimulatorEndpoints
{
    /// <param name="Definition">the workflow from the designer; defaults to the version with the given ID, then to the published one</param>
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

    /// <param name="Step">the zero-based scenario step after which the two runs differ</param>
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
            .WithMetadata(LargeWorkflow.Limit);
        procedure.MapPost("simulate", Simulate).Describe("SimulateProcedure", "Run a scenario without saving anything");
        procedure
            .MapPost("compare", Compare)
            .Describe("CompareSimulations", "Run a scenario against two versions of a procedure");
        procedure.MapGet("scenarios", List).Describe("ListScenarios", "List a procedure's scenarios");
        procedure.MapPost("scenarios/run", RunAll).Describe("RunScenarios", "Run all of a procedure's scenarios");
        procedure.MapPut("scenarios/{name}", Save).Describe("SaveScenario", "Save a scenario");
        procedure.MapDelete("scenarios/{name}", Delete).Describe("DeleteScenario", "Delete a saved scenario");
    }

    private static async Task<Results<Ok<SimulationView>, ProblemHttpResult>> Simulate(
        string id,
        SimulateRequest request,
        SimulatorQueries simulator,
        Caller caller
    )
    {
        var definition = await simulator.FindWorkflowAsync(id, request.Definition, request.Version, caller.Aborted);
        if (definition.IsRefused)
            return caller.Refuse(definition.Refusal);
        var scenario = ScenarioLibrary.Read(id, request.Scenario);
        if (scenario.IsRefused)
            return caller.Refuse(scenario.Refusal);
        var variant = scenario.Value.Cases[0];
        if (request.From is { } from && from < variant.Steps.Length)
            variant = variant with { Steps = [.. variant.Steps.Take(Math.Max(0, from))] };
        var simulation = await simulator.RunAsync(scenario.Value, variant, definition.Value, caller.Aborted);
        return caller.OkOrRefuse(
            simulation.Map(run => simulator.BuildView(run, definition.Value, caller.Viewer, caller.Language))
        );
    }

    private static async Task<Results<Ok<CompareAnswer>, ProblemHttpResult>> Compare(
        string id,
        CompareRequest request,
        SimulatorQueries simulator,
        Caller caller
    )
    {
        var scenario = ScenarioLibrary.Read(id, request.Scenario);
        if (scenario.IsRefused)
            return caller.Refuse(scenario.Refusal);
        var sides = new List<(SimulationView View, IReadOnlyList<ScenarioMoment> Moments)>();
        foreach (var side in new[] { request.Left, request.Right })
        {
            var definition = await simulator.FindWorkflowAsync(id, side?.Definition, side?.Version, caller.Aborted);
            if (definition.IsRefused)
                return caller.Refuse(definition.Refusal);
            var simulation = await simulator.RunAsync(
                scenario.Value,
                scenario.Value.Cases[0],
                definition.Value,
                caller.Aborted
            );
            if (simulation.IsRefused)
                return caller.Refuse(simulation.Refusal);
            sides.Add(
                (
                    simulator.BuildView(simulation.Value, definition.Value, caller.Viewer, caller.Language),
                    simulation.Value.Run.Moments
                )
            );
        }
        return TypedResults.Ok(
            new CompareAnswer(sides[0].View, sides[1].View, [.. Divergences(sides[0].Moments, sides[1].Moments)])
        );
    }

    /// <summary>Returns each step at which the differences between the two runs are not the same as at the step before.</summary>
    private static IEnumerable<PartingView> Divergences(
        IReadOnlyList<ScenarioMoment> left,
        IReadOnlyList<ScenarioMoment> right
    )
    {
        IReadOnlyList<string> previousDifferences = [];
        for (var step = 0; step < Math.Max(left.Count, right.Count); step++)
        {
            var leftMoment = left.ElementAtOrDefault(step);
            var rightMoment = right.ElementAtOrDefault(step);
            IReadOnlyList<string> differences =
                leftMoment is null || rightMoment is null ? ["stopped"] : leftMoment.DiffersFrom(rightMoment);
            if (differences.Count > 0 && !differences.SequenceEqual(previousDifferences))
                yield return new PartingView(step, differences, ToMomentView(leftMoment), ToMomentView(rightMoment));
            previousDifferences = differences;
        }
    }

    private static MomentView? ToMomentView(ScenarioMoment? moment) =>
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

    private static async Task<Ok<ScenariosAnswer>> List(string id, ScenarioLibrary scenarios, HttpContext http) =>
        TypedResults.Ok(new ScenariosAnswer(await scenarios.ListAsync(id, http.RequestAborted)));

    private static async Task<Results<Ok<RunAnswer>, ProblemHttpResult>> RunAll(
        string id,
        RunRequest request,
        SimulatorQueries simulator,
        ScenarioLibrary scenarios,
        HttpContext http
    )
    {
        var definition = await simulator.FindWorkflowAsync(
            id,
            request.Definition,
            request.Version,
            http.RequestAborted
        );
        return definition.IsRefused
            ? Problems.Create(definition.Refusal, http)
            : TypedResults.Ok(await scenarios.RunAllAsync(id, definition.Value, http.Language(), http.RequestAborted));
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> Save(
        string id,
        string name,
        SaveRequest request,
        ScenarioLibrary scenarios,
        Caller caller
    ) => caller.NoContentOrRefuse(await scenarios.SaveAsync(caller.Viewer, id, name, request.Scenario, caller.Aborted));

    private static async Task<Results<NoContent, ProblemHttpResult>> Delete(
        string id,
        string name,
        ScenarioLibrary scenarios,
        HttpContext http
    ) =>
        await scenarios.DeleteAsync(id, name, http.RequestAborted) is { } refusal
            ? Problems.Create(refusal, http)
            : TypedResults.NoContent();
}
