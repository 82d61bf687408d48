using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Simulation;

/// <summary>
/// Decides whether a stopped test case is a proven dead end. The proof uses only the workflow and the entered values.
/// It never depends on the register, the date, or the rehearsal's failure to invent a valid value.
/// </summary>
internal sealed class DeadEnds(Walk walk)
{
    private Definition Definition => walk.Case.Definition;

    /// <summary>Another branch or an event could still move the case.</summary>
    private bool HasOtherPath =>
        walk.State.Tokens.Count > 1
        || Definition.Interrupts.Any(interrupt => interrupt is { GoTo: not null, Command: not "withdraw" });

    public RehearsalFinding ReportParked(Token token)
    {
        var node = Definition[token.Node];
        var fault = walk.Case.Events.OfType<TokenFaulted>().Last(faulted => faulted.Token == token.Id);
        var lacking = Definition.Expand(fault.Lacking?.SelectMany(term => term.References) ?? []);
        var currentStep = node as HumanStep;
        var fields = lacking.Select(path => Definition.FieldAt(path, currentStep)).ToArray();
        if (!fields.All(IsTyped) || fields.FirstOrDefault(IsEmpty) is not var (step, field))
            return ReportStop(node, new(fault.Reason, fault.English));

        Text advice = walk.State.Visits.ContainsKey(step.Id)
            ? new("Đề nghị đặt trường này là bắt buộc.", "Make that field required.")
            : new("Trên lối này hồ sơ không qua bước đó.", "This path skips that step.");
        if (field.Required && walk.State.Visits.ContainsKey(step.Id))
            advice = new("Hồ sơ đã qua bước đó mà không phải nhập.", "That step was completed without it.");
        Text why = new(
            $"Bước này cần “{field.Label.Vi}” của bước “{step.Label.Vi}”, nhưng trường đó trống. {advice.Vi}",
            $"It needs “{field.Label.En}” from “{step.Label.En}”, which is empty. {advice.En}"
        );
        return DeadEnd(node, why, lacking);
    }

    public RehearsalFinding ReportRefused(HumanStep step, Text refusal)
    {
        var endsByTime =
            !Definition.Map.From(step.Id, HumanStep.Overdue).IsEmpty
            || step.Outcomes.Any(outcome => outcome.ByItself is not null);
        if (HasOtherPath || endsByTime)
            return ReportStop(step, refusal);
        if (
            step.Outcomes.All(FormReader.RequiresCompleteForm)
            && step.Fields.Except(step.KindFields).FirstOrDefault(HasNoValidValue) is { } field
        )
        {
            Text why = new(
                $"Trường bắt buộc “{field.Label.Vi}” không nhận giá trị nào. Đề nghị xem lại các lựa chọn hoặc giới hạn của trường.",
                $"No value is valid for the required field “{field.Label.En}”. Check its choices or limits."
            );
            return DeadEnd(step, why, []);
        }
        var blockers = step.Outcomes.Select(outcome => BlockerOf(step, outcome)).ToArray();
        if (blockers.Contains(null))
            return ReportStop(step, refusal);
        Text noOutcome = new(
            "Với nội dung đã nhập ở các bước trước, không chọn được kết quả nào. Đề nghị xem lại điều kiện của các kết quả.",
            "No outcome is available with the data entered so far. Check the outcome conditions."
        );
        return DeadEnd(step, noOutcome, Definition.Expand(blockers.SelectMany(blocker => blocker!.References)));
    }

    /// <summary>Finds a loop whose branches only read fields that the case can no longer return to.</summary>
    public RehearsalFinding? ReportLoop()
    {
        if (HasOtherPath)
            return null;
        var portsTaken = walk.Case.Events.OfType<RouteTaken>().ToLookup(route => route.Node, route => route.Port);
        var ahead = NodesAhead(portsTaken);
        var branches = ahead.Where(portsTaken.Contains).Select(id => Definition[id]).ToArray();
        if (branches.Length == 0 || ahead.Any(id => Definition[id].Ports.IsEmpty))
            return null;
        var causes = Definition.Expand(branches.SelectMany(branch => Definition.ReadBy(branch)));
        var readsRules = branches
            .SelectMany(branch => branch.AllUses.OfType<ReferenceUse>())
            .SelectMany(use => use.References)
            .Any(path => path.IsRule);
        if (readsRules || !causes.All(path => CanNoLongerChange(path, ahead)))
            return null;
        Text why = new(
            "Hồ sơ cứ quay lại đây mãi, vì không bước nào trong vòng lặp đổi được câu trả lời. Đề nghị xem lại điều kiện.",
            "The case loops forever, because no step in the loop can change the answer. Check the condition."
        );
        return DeadEnd(branches[0], why, causes);
    }

    public RehearsalFinding ReportGrowth()
    {
        var node = Definition[walk.State.Tokens.Values.CountBy(token => token.Node).MaxBy(count => count.Value).Key];
        Text why = new(
            "Bước này cứ mở thêm mãi. Đề nghị xem lại các nhánh song song.",
            "The step keeps starting new copies of itself. Check the parallel branches."
        );
        return ReportStop(node, why);
    }

    public RehearsalFinding ReportStop(Node node, Text why)
    {
        Text sentence = new(
            $"Hồ sơ thử không qua được bước “{node.Label.Vi}”. {why.Vi}",
            $"The test case could not get past “{node.Label.En}”. {why.En}"
        );
        return new(FindingKind.Stop, node.Id, sentence, walk.Steps);
    }

    private RehearsalFinding DeadEnd(Node node, Text why, ImmutableArray<Reference> causes)
    {
        Text sentence = new(
            $"Hồ sơ bị tắc ở bước “{node.Label.Vi}”. {why.Vi}",
            $"A case gets stuck at “{node.Label.En}”. {why.En}"
        );
        return new(FindingKind.DeadEnd, node.Id, sentence, walk.Steps) { Causes = causes };
    }

    /// <summary>Where the case can go if every branch answers as it has before.</summary>
    private HashSet<string> NodesAhead(ILookup<string, string> portsTaken)
    {
        var ahead = new HashSet<string>();
        var open = new Queue<string>(walk.State.Tokens.Values.Select(token => token.Node));
        while (open.TryDequeue(out var id))
        {
            if (!ahead.Add(id))
                continue;
            var ports = portsTaken.Contains(id) ? portsTaken[id] : Definition[id].Ports;
            var next = ports.SelectMany(port => Definition.Map.From(id, port)).Select(line => line.To);
            if (Definition[id] is HumanStep step)
                next = next.Concat(Definition.Map.OnwardOrBack(id).Where(walk.State.Visits.ContainsKey))
                    .Append(step.Reroute ?? id);
            next.ToList().ForEach(open.Enqueue);
        }
        return ahead;
    }

    /// <summary>A condition that forbids the outcome, whatever is typed at its step.</summary>
    private Condition? BlockerOf(HumanStep step, Outcome outcome)
    {
        if (outcome.Computed)
            return null;
        return step
            .Checks.Where(check => !check.Warns && (check.Outcomes.IsEmpty || check.Outcomes.Contains(outcome.Id)))
            .Select(check => check.EffectiveCondition)
            .Append(outcome.When)
            .OfType<Condition>()
            .Where(condition => !condition.References.Any(path => path.IsRule))
            .Where(condition => Definition.Expand(condition.References).All(path => CanNoLongerChange(path, [step.Id])))
            .FirstOrDefault(condition => !walk.Province.Evaluate(walk.Case, run => condition.Holds(run.Values())));
    }

    private bool CanNoLongerChange(Reference path, HashSet<string> stepsAhead) =>
        Definition.FieldAt(path) is { } found && IsTyped(found) && !stepsAhead.Contains(found.Step.Id);

    private bool IsEmpty((HumanStep Step, Field Field)? found) =>
        found is var (step, field)
        && walk.Province.Evaluate(walk.Case, run => run.Values().GetValue($"{step.Id}.{field.Id}").IsEmpty);

    private static bool IsTyped((HumanStep Step, Field Field)? found) =>
        found?.Field is { Prefill: null, ReadOnly: false, IsFedByKind: false };

    private static bool HasNoValidValue(Field field) =>
        field is { Required: true, ShownWhen: null, ReadOnly: false, IsFedByKind: false }
        && (
            field is { Type: FieldType.Choice or FieldType.MultiChoice, Options.IsEmpty: true, OptionsFrom: null }
            || field.Type == FieldType.Number && field.Min > field.Max
        );
}
