using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Designing.Simulator;
using Procedures.Api.Application.Mail;
using Procedures.Api.Application.Papers;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Definitions;
using Procedures.Running;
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
    public sealed record SimulateRequest(JsonElement? Definition, string? Version, JsonElement? Scenario, int? From);

    public sealed record RunRequest(JsonElement? Definition, string? Version);

    public sealed record SideRequest(JsonElement? Definition, string? Version);

    public sealed record CompareRequest(SideRequest? Left, SideRequest? Right, JsonElement? Scenario);

    public sealed record SaveRequest(JsonElement? Scenario);

    public sealed record ScenarioView(
        string Name,
        string Title,
        bool Shipped,
        string? Author,
        DateTimeOffset? At,
        JsonElement Scenario
    );

    public sealed record ScenariosAnswer(IReadOnlyList<ScenarioView> Items);

    public sealed record RunItemView(string File, string Name, string Case, bool Passed, string? Failure, bool Shipped)
    {
        /// <summary>The failure in the reader's language.</summary>
        public string? Explanation { get; init; } = Failure;
    }

    public sealed record RunAnswer(IReadOnlyList<RunItemView> Items, CoverageView Coverage);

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

    private static readonly Refusal NoScenario = Refusal.At(
        "scenario",
        "no-scenario",
        new("Thiếu kịch bản.", "The story is missing.")
    );
    private static readonly Refusal ReadOnly = new(
        "shipped-scenario",
        "Kịch bản đi kèm hệ thống không sửa được. Đề nghị lưu với tên khác.",
        "A story that comes with the system cannot be changed. Save it under another name."
    );
    private static readonly Refusal BadName = Refusal.At(
        "name",
        "invalid",
        new(
            "Tên kịch bản dài tối đa 80 ký tự và không có dấu gạch chéo.",
            "A story's name has 80 characters at most and no slash."
        )
    );

    public static IServiceCollection AddSimulator(this IServiceCollection services) =>
        services.AddSingleton<SimulatorDesk>();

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
        Asking asking,
        HttpContext http
    )
    {
        var (tried, unknown) = await desk.DefinitionAsync(id, request.Definition, request.Version, http.RequestAborted);
        if (unknown is not null)
            return Problems.Of(unknown, http);
        var (scenario, unread) = Read(id, request.Scenario);
        if (unread is not null)
            return Problems.Of(unread, http);
        var variant = scenario!.Cases[0];
        if (request.From is { } from && from < variant.Steps.Length)
            variant = variant with { Steps = [.. variant.Steps.Take(Math.Max(0, from))] };
        var (shown, refused) = await desk.ShowAsync(scenario, variant, tried!, asking, http.RequestAborted);
        return refused is null ? TypedResults.Ok(shown) : Problems.Of(refused, http);
    }

    private static async Task<Results<Ok<CompareAnswer>, ProblemHttpResult>> Compare(
        string id,
        CompareRequest request,
        SimulatorDesk desk,
        Asking asking,
        HttpContext http
    )
    {
        var (scenario, unread) = Read(id, request.Scenario);
        if (unread is not null)
            return Problems.Of(unread, http);
        var sides = new List<(SimulationView View, IReadOnlyList<ScenarioMoment> Moments)>();
        foreach (var side in new[] { request.Left, request.Right })
        {
            var (tried, unknown) = await desk.DefinitionAsync(id, side?.Definition, side?.Version, http.RequestAborted);
            if (unknown is not null)
                return Problems.Of(unknown, http);
            var (simulation, refused) = await desk.RunAsync(scenario!, scenario!.Cases[0], tried!, http.RequestAborted);
            if (refused is not null)
                return Problems.Of(refused, http);
            sides.Add((desk.Show(simulation!, tried!, asking), simulation!.Run.Moments));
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
            var (moment, other) = (left.ElementAtOrDefault(step), right.ElementAtOrDefault(step));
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

    private static async Task<Ok<ScenariosAnswer>> List(string id, ScenarioStore scenarios, HttpContext http)
    {
        var all = await scenarios.OfAsync(id, http.RequestAborted);
        return TypedResults.Ok(
            new ScenariosAnswer([
                .. all.Select(scenario => new ScenarioView(
                    scenario.Name,
                    Title(scenario.Json) ?? scenario.Name,
                    scenario.IsShipped,
                    scenario.Author,
                    scenario.At?.InVietnam,
                    JsonElement.Parse(scenario.Json)
                )),
            ])
        );
    }

    private static string? Title(string json) =>
        JsonElement.Parse(json).TryGetProperty("name", out var name) && name.ValueKind == JsonValueKind.String
            ? name.GetString()
            : null;

    private static async Task<Results<Ok<RunAnswer>, ProblemHttpResult>> RunAll(
        string id,
        RunRequest request,
        SimulatorDesk desk,
        ScenarioStore scenarios,
        HttpContext http
    )
    {
        var (tried, unknown) = await desk.DefinitionAsync(id, request.Definition, request.Version, http.RequestAborted);
        if (unknown is not null)
            return Problems.Of(unknown, http);
        var items = new List<RunItemView>();
        var coverage = Coverage.None;
        foreach (var file in await scenarios.OfAsync(id, http.RequestAborted))
        {
            var (scenario, unread) = Read(id, JsonElement.Parse(file.Json));
            if (scenario is null)
            {
                items.Add(new(file.Name, file.Name, "", false, unread!.Sentence.In(http.Language()), file.IsShipped));
                continue;
            }
            foreach (var variant in scenario.Cases)
            {
                var (simulation, refused) = await desk.RunAsync(scenario, variant, tried!, http.RequestAborted);
                var failure = refused is not null
                    ? refused.Sentence.In(http.Language())
                    : (simulation!.Run.Failures is [var first, ..] ? first.ToString() : null);
                var explanation = simulation?.FirstFailure?.In(http.Language()) ?? failure;
                items.Add(
                    new(file.Name, scenario.Name, variant.Name, failure is null, failure, file.IsShipped)
                    {
                        Explanation = explanation,
                    }
                );
                if (simulation is not null)
                    coverage = simulation
                        .Run.Province.Cases.Where(@case => @case.Definition == tried!.Definition)
                        .Aggregate(coverage, (sum, @case) => sum.With(Coverage.Of(tried!.Definition, @case.Events)));
            }
        }
        return TypedResults.Ok(new RunAnswer(items, SimulationViews.Cover(coverage)));
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> Save(
        string id,
        string name,
        SaveRequest request,
        ScenarioStore scenarios,
        Asking asking,
        HttpContext http
    )
    {
        if (!StoredScenario.IsName(name))
            return Problems.Of(BadName, http);
        if (scenarios.IsShipped(id, name.Trim()))
            return Problems.Of(ReadOnly, http);
        var (scenario, unread) = Read(id, request.Scenario, name);
        if (scenario is null)
            return Problems.Of(unread!, http);
        var json = Whole(id, request.Scenario!.Value, name.Trim()).ToJsonString();
        await scenarios.SaveAsync(
            id,
            new Dictionary<string, string> { [name.Trim()] = json },
            asking.Viewer.Name,
            http.RequestAborted
        );
        return TypedResults.NoContent();
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> Delete(
        string id,
        string name,
        ScenarioStore scenarios,
        HttpContext http
    )
    {
        if (await scenarios.DeleteAsync(id, name, http.RequestAborted))
            return TypedResults.NoContent();
        return Problems.Of(scenarios.IsShipped(id, name) ? ReadOnly : Refusals.NotFound, http);
    }

    /// <summary>A whole scenario file, or one variant alone: what is given, and the steps.</summary>
    private static (Scenario? Scenario, Refusal? Refusal) Read(
        string procedure,
        JsonElement? given,
        string name = "Thử"
    )
    {
        if (given is not { ValueKind: JsonValueKind.Object } json)
            return (null, NoScenario);
        try
        {
            var scenario = Scenario.Read(Whole(procedure, json, name).ToJsonString());
            return scenario.Cases.Length == 0 ? (null, NoScenario) : (scenario, null);
        }
        catch (FormatException wrong)
        {
            return (
                null,
                Refusal.At(
                    "scenario",
                    "unreadable-scenario",
                    new($"Kịch bản chưa đúng: {wrong.Message}", $"The story is not right: {wrong.Message}")
                )
            );
        }
    }

    private static JsonObject Whole(string procedure, JsonElement json, string name)
    {
        var read = JsonObject.Create(json)!;
        if (read.ContainsKey("cases"))
        {
            read["procedure"] = procedure;
            return read;
        }
        return new JsonObject
        {
            ["specification"] = 0,
            ["name"] = name,
            ["procedure"] = procedure,
            ["cases"] = new JsonArray(
                new JsonObject
                {
                    ["name"] = name,
                    ["given"] = read["given"]?.DeepClone(),
                    ["steps"] = read["steps"]?.DeepClone(),
                }
            ),
        };
    }
}

/// <summary>Prepares what every simulator response needs: the drawing under test and the viewer.</summary>
internal sealed class SimulatorDesk(
    Simulations simulations,
    DefinitionStore definitions,
    ReferenceDataCache referenceData,
    MailAddresses addresses,
    PaperPress press
)
{
    private static readonly Refusal Empty = new(
        "no-steps",
        "Quy trình chưa có bước nào để chạy thử.",
        "The procedure has no steps to try."
    );

    /// <summary>The drawing from the designer or a stored version, with the problems found while reading it.</summary>
    public sealed record Tried(Definition Definition, ImmutableArray<DefinitionProblem> Problems);

    public async Task<(Tried? Tried, Refusal? Refusal)> DefinitionAsync(
        string procedure,
        JsonElement? drawn,
        string? version,
        CancellationToken cancel
    )
    {
        if (drawn is { ValueKind: JsonValueKind.Object })
            return CheckEndpoints.Read(drawn, out var document) is { } refused ? (null, refused) : Read(document!);
        if (version is null)
            return referenceData.Current.Definitions.LatestDrawn(procedure) is { } latest
                ? (new(latest, []), null)
                : (null, Refusals.NotFound);
        return await definitions.JsonAsync(version, cancel) is { } json
            ? Read(WorkflowDocument.Parse(json))
            : (null, Refusals.NotFound);
    }

    private static (Tried? Tried, Refusal? Refusal) Read(WorkflowDocument document)
    {
        var definition = document.ToDefinition();
        return definition.Nodes.Count == 0 ? (null, Empty) : (new(definition, document.Problems), null);
    }

    public Task<(Simulations.Simulation? Simulation, Refusal? Refusal)> RunAsync(
        Scenario scenario,
        ScenarioCase variant,
        Tried tried,
        CancellationToken cancel
    ) => simulations.RunAsync(scenario with { Procedure = tried.Definition.Id }, variant, tried.Definition, cancel);

    public async Task<(SimulationView? View, Refusal? Refusal)> ShowAsync(
        Scenario scenario,
        ScenarioCase variant,
        Tried tried,
        Asking asking,
        CancellationToken cancel
    )
    {
        var (simulation, refused) = await RunAsync(scenario, variant, tried, cancel);
        return refused is null ? (Show(simulation!, tried, asking), null) : (null, refused);
    }

    public SimulationView Show(Simulations.Simulation simulation, Tried tried, Asking asking) =>
        new SimulationViews(
            simulation.Run,
            tried.Definition,
            simulation.UserNames,
            asking.Viewer,
            asking.Language,
            addresses,
            referenceData.Current,
            press
        ).Show(tried.Problems);
}
