using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Designing;
using Procedures.Formats;
using Procedures.Running;
using Procedures.Simulation;

namespace Procedures.Api.Application.Designing.Simulator;

public sealed record ScenarioView(
    string Name,
    string Title,
    bool Shipped,
    string? Author,
    DateTimeOffset? At,
    JsonElement Scenario
);

public sealed record RunItemView(string File, string Name, string Case, bool Passed, string? Failure, bool Shipped)
{
    /// <summary>The failure in the reader's language.</summary>
    public string? Explanation { get; init; } = Failure;
}

public sealed record RunAnswer(IReadOnlyList<RunItemView> Items, CoverageView Coverage);

/// <summary>The scenarios of a procedure: those that come with the system, and those that administrators saved.</summary>
[Singleton]
public sealed class ScenarioLibrary(ScenarioStore scenarios, ScenarioRuns runs)
{
    private static readonly Refusal NoScenario = Refusal.ForField(
        "scenario",
        "no-scenario",
        new("Thiếu kịch bản.", "The scenario is missing.")
    );
    private static readonly Refusal ReadOnly = new(
        "shipped-scenario",
        "Kịch bản đi kèm hệ thống không sửa được. Đề nghị lưu với tên khác.",
        "Built-in scenarios cannot be changed. Save this one under a different name."
    );
    private static readonly Refusal BadName = Refusal.Invalid(
        "name",
        "Tên kịch bản dài tối đa 80 ký tự và không có dấu gạch chéo.",
        "A scenario name can have up to 80 characters and cannot contain a slash."
    );

    public async Task<ScenarioView[]> ListAsync(string procedure, CancellationToken cancel) =>
        [.. (await scenarios.ListAsync(procedure, cancel)).Select(ViewOf)];

    public async Task<RunAnswer> RunAllAsync(
        string procedure,
        SimulatorQueries.WorkflowUnderTest workflow,
        Language language,
        CancellationToken cancel
    )
    {
        var items = new List<RunItemView>();
        var coverage = Coverage.None;
        var rulesOf = await runs.RulesAsync(cancel);
        foreach (var file in await scenarios.ListAsync(procedure, cancel))
        {
            var (scenario, unreadable) = Read(procedure, JsonElement.Parse(file.Json));
            if (scenario is null)
            {
                items.Add(new(file.Name, file.Name, "", false, unreadable!.Sentence.In(language), file.IsShipped));
                continue;
            }
            var rules = rulesOf(file);
            foreach (var variant in scenario.Cases)
            {
                var verdict = await runs.JudgeAsync(scenario, variant, workflow.Definition, rules, cancel);
                var (simulation, refusal) = verdict.Run;
                var failure = refusal?.Sentence.In(language)
                    ?? (simulation!.Run.Failures is [var first, ..] ? first.ToString() : null);
                var item = new RunItemView(
                    file.Name,
                    scenario.Name,
                    variant.Name,
                    failure is null,
                    failure,
                    file.IsShipped
                );
                items.Add(item with { Explanation = simulation?.FirstFailure?.In(language) ?? failure });
                if (simulation is not null)
                    coverage = simulation
                        .Run.Province.Cases.Where(@case => @case.Definition == workflow.Definition)
                        .Aggregate(coverage, (sum, @case) =>
                            sum.With(Coverage.Compute(workflow.Definition, @case.Events))
                        );
            }
        }
        return new RunAnswer(items, SimulationViews.CoverageOf(coverage));
    }

    public async Task<Refusal?> SaveAsync(
        Viewer viewer,
        string procedure,
        string name,
        JsonElement? scenario,
        CancellationToken cancel
    )
    {
        if (!StoredScenario.IsValidName(name))
            return BadName;
        if (scenarios.IsShipped(procedure, name.Trim()))
            return ReadOnly;
        if (Read(procedure, scenario, name).Refusal is { } unreadable)
            return unreadable;
        var json = AsScenarioFile(procedure, scenario!.Value, name.Trim()).ToJsonString();
        await scenarios.SaveAsync(
            procedure,
            new Dictionary<string, string> { [name.Trim()] = json },
            viewer.Name,
            cancel
        );
        return null;
    }

    public async Task<Refusal?> DeleteAsync(string procedure, string name, CancellationToken cancel)
    {
        if (await scenarios.DeleteAsync(procedure, name, cancel))
            return null;
        return scenarios.IsShipped(procedure, name) ? ReadOnly : Refusals.NotFound;
    }

    /// <summary>Reads a whole scenario file, or a single variant that has only "given" and "steps".</summary>
    public static Result<Scenario> Read(string procedure, JsonElement? given, string name = "Thử")
    {
        if (given is not { ValueKind: JsonValueKind.Object } json)
            return NoScenario;
        var fileJson = AsScenarioFile(procedure, json, name).ToJsonString();
        try
        {
            var scenario = Scenario.Read(fileJson);
            return scenario.Cases.Length == 0 ? NoScenario : scenario;
        }
        catch (FormatException exception)
        {
            var reason = UnknownProperties.CheckScenario(JsonElement.Parse(fileJson)) is [var unknown, ..]
                ? new Text($"{unknown.Sentence.Vi} ({unknown.Path})", $"{unknown.Sentence.En} ({unknown.Path})")
                : new Text(exception.Message);
            return Refusal.ForField(
                "scenario",
                "unreadable-scenario",
                new($"Kịch bản chưa đúng: {reason.Vi}", $"The scenario is not valid: {reason.En}")
            );
        }
    }

    private static JsonObject AsScenarioFile(string procedure, JsonElement json, string name)
    {
        var content = JsonObject.Create(json)!;
        if (content.ContainsKey("cases"))
        {
            content["procedure"] = procedure;
            return content;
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
                    ["given"] = content["given"]?.DeepClone(),
                    ["steps"] = content["steps"]?.DeepClone(),
                }
            ),
        };
    }

    private static ScenarioView ViewOf(StoredScenario stored)
    {
        var json = JsonElement.Parse(stored.Json);
        var hasTitle = json.TryGetProperty("name", out var title) && title.ValueKind == JsonValueKind.String;
        var shown = hasTitle ? title.GetString()! : stored.Name;
        return new(stored.Name, shown, stored.IsShipped, stored.Author, stored.At?.InVietnam, json);
    }
}
