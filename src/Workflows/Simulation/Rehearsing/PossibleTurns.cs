using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Simulation;

/// <summary>One thing that people can do next.</summary>
/// <param name="Name">the same on every path that comes to this point</param>
internal sealed record Turn(string Name, ScenarioStep Step)
{
    /// <summary>It gives an unusual answer, on which a later branch may depend.</summary>
    public bool Steers { get; init; }
}

/// <summary>Lists what people can do in a rehearsed case.</summary>
internal sealed class PossibleTurns(Definition definition)
{
    private readonly SteeringAnswers answers = new(definition);

    /// <summary>Completes the work with its first outcome.</summary>
    public static ScenarioStep Usual(WorkItem item) =>
        new()
        {
            Do = "complete",
            Step = item.Step,
            RequiredOnly = true,
        };

    public static string PersonAlias(PersonId person) =>
        string.Create(CultureInfo.InvariantCulture, $"@person-{person.Value}");

    /// <summary>The outcomes that somebody chooses. A return is tried to each step that the case has passed.</summary>
    public IEnumerable<Turn> Outcomes(Walk walk, WorkItem item) =>
        from outcome in definition.Step(item.Step).Outcomes
        where !outcome.Computed
        from target in outcome.ReturnsTo.Where(walk.State.Visits.ContainsKey).DefaultIfEmpty()
        select new Turn(
            $"{item.Step}:{outcome.Id}>{target}",
            Usual(item) with
            {
                Outcome = outcome.Id,
                ReturnTo = target,
            }
        );

    /// <summary>Other answers, each also with every outcome that has a condition.</summary>
    public IEnumerable<Turn> Answers(Walk walk, WorkItem item)
    {
        var step = definition.Step(item.Step);
        var conditional = step.Outcomes.Where(outcome => outcome is { When: not null, Computed: false });
        return from answer in answers.List(step, walk)
            from outcome in conditional.Select(outcome => outcome.Id).Prepend(null)
            select new Turn(
                $"{item.Step}/{item.Part}:{outcome} {answer}",
                Usual(item) with
                {
                    Data = answer,
                    Outcome = outcome,
                }
            )
            {
                Steers = true,
            };
    }

    /// <summary>The counts that lead to the outcomes which the step computes.</summary>
    public IEnumerable<Turn> Counts(Walk walk, WorkItem item)
    {
        var step = definition.Step(item.Step);
        if (!step.Outcomes.Any(outcome => outcome.Computed))
            return [];
        var actor = item.Assignees.Select(SimulatedProvince.ActorOf).FirstOrDefault(Actor.Clock);
        var offer = walk.Province.PreviewTask(walk.Case, item.Id, actor);
        // a campaign ends as incomplete only after its last day
        var completion = step.Campaign is null
            ? Usual(item)
            : walk.WaitUntil(walk.Province.Today.AddYears(1)) with
            {
                Do = "complete",
                Step = item.Step,
            };
        return OtherCounts
            .List(step, offer)
            .Select(counts => JsonSerializer.SerializeToElement(counts))
            .Select(counts => new Turn($"{item.Step}/{item.Part} {counts}", completion with { Vote = counts })
            {
                Steers = step.RuleOfGrades is not null,
            });
    }

    /// <summary>Lets the deadline pass, if a path begins there.</summary>
    public IEnumerable<Turn> Lateness(Walk walk, WorkItem item)
    {
        var hasPath = !definition.Map.From(item.Step, HumanStep.Overdue).IsEmpty;
        if (hasPath && walk.Case.DeadlineOf(item.Step) is { } deadline && deadline.Due >= walk.Province.Today)
            yield return new($"{item.Step} late", walk.WaitUntil(deadline.Due.AddDays(1)));
    }

    /// <summary>The event or withdrawal, raised by the first person who may; null if it cannot be raised now.</summary>
    public static Turn? ForInterrupt(Interrupt interrupt, Walk walk) => walk.Province.Evaluate(walk.Case, run =>
        {
            if (!run.Interrupts.Fits(interrupt))
                return null;
            var raiser = interrupt.Who.SelectMany(who => run.Routing.Assignees(who, null)).FirstOrDefault();
            var form = new TaskStep(interrupt.Id, interrupt.Name)
            {
                Fields = interrupt.Fields.RemoveAll(field => !field.Required),
            };
            var step = new ScenarioStep
            {
                Do = interrupt.Command,
                Interrupt = interrupt.Id,
                By = raiser is null ? null : PersonAlias(raiser.Person),
                Data = FormReader.Example(form, null, run.Values(), run.Today, new RunDirectory(run, run.Today)),
            };
            return new Turn(interrupt.Id, step);
        });
}
