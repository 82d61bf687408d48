using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Simulation;

/// <summary>What a scenario expects to go to other systems.</summary>
public sealed partial class ScenarioRun
{
    private void CheckSent(ScenarioExpectation expected)
    {
        if (expected.Sent is null)
            return;
        var messages = Current.Entries.SelectMany(entry => entry.Events.OfKind<DataSent>()).ToArray();
        foreach (var (step, values) in expected.Sent)
        {
            if (messages.LastOrDefault(message => message.Step == step) is not { } sent)
            {
                Fail($"{step} has sent nothing", $"Bước {Names.Step(step)} chưa gửi gì.", new(["sent", step]));
                continue;
            }
            foreach (var (id, value) in values)
            {
                var name = sent.Fields.FirstOrDefault(field => field.Id == id)?.Label.Vi ?? id;
                var topic = new ExpectationLabel(
                    ["sent", step, id],
                    $"the sent {step}.{id}",
                    $"Thông tin gửi đi “{name}”"
                )
                {
                    IsConverted = true,
                };
                compare.ExpectEqual(
                    topic,
                    Value.From(value).ToJson()?.ToString(),
                    Value.GetValue(sent.Values, id).ToJson()?.ToString()
                );
            }
        }
    }
}
