using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>Describes what happens when an outcome is chosen. It uses the workflow's own sentence, or else derives one from the paths.</summary>
/// <param name="hidden">the steps that the viewer may not know of</param>
internal sealed class Consequences(Definition definition, IReadOnlySet<string> hidden, ViewContext context)
{
    public string Describe(HumanStep step, Outcome outcome)
    {
        var sentence = outcome.Consequence is { } text ? context.Say(text) : Derive(step, outcome);
        if (outcome.Lapse.IsEmpty || outcome.Consequence is not null)
            return sentence;
        var codes = string.Join(", ", outcome.Lapse);
        return $"{sentence} {context.Say($"Hết hiệu lực: {codes}.", $"No longer valid: {codes}.")}";
    }

    private string Derive(HumanStep step, Outcome outcome)
    {
        var lines = definition.Map.From(step.Id, outcome.Id);
        if (outcome.Supplement)
            return context.Say(
                "Hồ sơ được bổ sung rồi quay lại thẳng bước này; thời hạn pháp định vẫn tính.",
                "The case returns straight to this step once the missing items are supplied. The statutory "
                    + "deadline is not paused."
            );
        if (lines.IsEmpty)
            return outcome.ReturnsTo is [var only]
                ? context.Say($"Hồ sơ trở lại bước “{Name(only)}”.", $"The case goes back to “{Name(only)}”.")
                : context.Say("Hồ sơ trở lại bước được chọn.", "The case goes back to the step you choose.");

        var reached = new Destinations();
        foreach (var line in lines)
            Follow(line.To, reached, []);
        var parts = new List<string>();
        if (reached.Steps.Count > 0)
        {
            var names = reached.Steps.Select(name => $"“{name}”").ToArray();
            parts.Add(
                names.Length == 1 ? context.Say($"Hồ sơ chuyển đến bước {names[0]}.", $"The case goes to {names[0]}.")
                : reached.Choice
                    ? context.Say(
                        $"Hồ sơ chuyển đến bước {string.Join(" hoặc ", names)}, tùy trường hợp.",
                        $"The case goes to {string.Join(" or ", names)}, depending on the details."
                    )
                : context.Say(
                    $"Hồ sơ chuyển đến các bước {string.Join(", ", names)}.",
                    $"The case goes to {string.Join(", ", names)}."
                )
            );
        }
        if (reached.Joins)
            parts.Add(
                context.Say("Các nhánh khác còn đang làm thì hồ sơ chờ.", "The case waits for the other branches.")
            );
        if (reached.Sends)
            parts.Add(context.Say("Thông tin được gửi sang hệ thống khác.", "Data is sent to another system."));
        if (reached.Register)
            parts.Add(context.Say("Danh sách được cập nhật.", "The register is updated."));
        foreach (var finish in reached.Finishes)
            parts.Add(
                reached.Steps.Count == 0 && reached.Finishes.Count == 1
                    ? context.Say($"Hồ sơ kết thúc: {finish}.", $"The case closes: {finish}.")
                    : context.Say($"Có thể kết thúc: {finish}.", $"The case may close: {finish}.")
            );
        return parts.Count > 0
            ? string.Join(" ", parts)
            : context.Say("Việc này kết thúc.", "This completes the task.");

        string Name(string id) => context.Say(definition[id].Label);
    }

    private sealed class Destinations
    {
        public List<string> Steps { get; } = [];
        public List<string> Finishes { get; } = [];
        public bool Choice { get; set; }
        public bool Joins { get; set; }
        public bool Register { get; set; }
        public bool Sends { get; set; }
    }

    private void Follow(string id, Destinations reached, HashSet<string> seen)
    {
        if (!seen.Add(id) || hidden.Contains(id))
            return;
        var node = definition[id];
        reached.Sends |= node is ISendingStep;
        if (node.OnlyWhen is not null && definition.PortWhenSkipped(node) is { } onward)
        {
            reached.Choice = true;
            foreach (var line in definition.Map.From(id, onward))
                Follow(line.To, reached, seen);
        }
        switch (node)
        {
            case { Holds: true }:
                reached.Steps.Add(context.Say(node.Label));
                return;
            case FinishNode:
                reached.Finishes.Add(context.Say(node.Label));
                return;
            case FlowDecision or FlowSwitch:
                reached.Choice = true;
                break;
            case FlowJoin:
                reached.Joins = true;
                break;
            case { ChangesRegister: true }:
                reached.Register = true;
                break;
        }
        foreach (var line in definition.Lines.Where(line => line.From == id))
            Follow(line.To, reached, seen);
    }
}
