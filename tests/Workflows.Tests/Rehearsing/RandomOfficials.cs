using System.Text.Json.Nodes;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Steps;

namespace Procedures.Workflows.Tests.Rehearsing;

/// <summary>Processes a case with random answers and outcomes. It uses nothing of the rehearsal, so that it can judge it.</summary>
internal sealed class RandomOfficials(Definition drawing, Random dice)
{
    private const int MostSteps = 2_000;
    private const int MostTokens = 50;

    private readonly SimulatedProvince province = new(
        Rehearsed.Ground().Scene,
        [drawing],
        Instant.StartOf(Rehearsed.Today)
    )
    {
        ChecksReplay = false,
    };

    /// <summary>Returns why the case has not ended, or null.</summary>
    public string? Process()
    {
        PersonId? member = drawing.SubjectKind == Subject.Member ? SceneTree.Official(6) : null;
        var subject = new Subject(drawing.SubjectKind, member, null, "Người mẫu 001");
        var @case = province.Open(drawing.Id, SceneTree.Cell, subject, new(SceneTree.Secretary, "")).Case!;
        Decision? last = null;
        for (var steps = 0; steps < MostSteps && !@case.State.IsClosed; steps++)
        {
            if (@case.State.Faults.FirstOrDefault() is { } parked)
                return parked.Fault;
            if (@case.State.Tokens.Count > MostTokens)
                return "the branches multiply";
            if (@case.State.WorkItems.IsEmpty || last is Refused || dice.Next(10) == 0)
                province.AdvanceTo(province.Today.AddDays(7));
            WorkItem[] work = [.. @case.State.WorkItems.Values];
            if (work.Length == 0)
                continue;
            var step = drawing.Step(work[dice.Next(work.Length)].Step);
            last = province.Complete(@case, step.Id, WorkAt(step, isLooping: steps > 2 * drawing.Nodes.Count));
        }
        return @case.State.IsClosed ? null : $"no end at {@case.State.Tokens.Values.First().Node}: {last as Refused}";
    }

    /// <summary>People mostly take the usual outcome, until they see that the case goes in circles.</summary>
    private ExampleWork WorkAt(HumanStep step, bool isLooping)
    {
        if (step is TaskStep)
            return new() { FromExamples = false, Data = Answers(step) };
        if (dice.Next(10) < (isLooping ? 1 : 7))
            return new();
        if (step is Vote)
            return new()
            {
                Told = new() { ["of"] = dice.Next(1, 19), ["for"] = 1 },
            };
        var outcome = step.Outcomes[dice.Next(step.Outcomes.Length)];
        var target = outcome.ReturnsTo.ElementAtOrDefault(dice.Next(outcome.ReturnsTo.Length));
        return outcome.Computed ? new() : new() { Outcome = outcome.Id, ReturnTo = target };
    }

    private JsonObject Answers(HumanStep step)
    {
        var data = new JsonObject();
        foreach (var field in step.Fields.Where(field => field.Required || dice.Next(2) == 0))
            data[field.Id] =
                field.Type == FieldType.Date ? Value.Of(province.Today.AddDays(3)).ToJson() : dice.Next(60);
        return data;
    }
}
