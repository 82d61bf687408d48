using Procedures.Definitions;
using Procedures.Running;
using Procedures.Simulation;

namespace Procedures.Api.Application.Designing.Simulator;

/// <summary>What would go to other systems. The simulator shows it among the emails.</summary>
internal static class SimulatedMessages
{
    private static readonly Text Receiver = new("Hệ thống khác", "Another system");

    public static IEnumerable<SimulatedMailView> List(SimulatedCase @case, Language language) =>
        from entry in @case.Entries
        from sent in entry.Events.OfKind<DataSent>()
        let lines = sent.Fields.Select(field =>
            $"{field.Label.In(language)}: {Format(Value.GetValue(sent.Values, field.Id))}"
        )
        select new SimulatedMailView(
            entry.At.Day,
            Receiver.In(language),
            @case.Definition[sent.Step].Label.In(language),
            string.Join('\n', lines.Prepend(@case.State.Number)),
            sent.Step
        );

    private static string Format(Value value) =>
        string.Join("; ", value.Items.Select(item => item is ObjectValue row ? Format(row) : item.Print()));

    private static string Format(ObjectValue row) =>
        string.Join(", ", row.Json.EnumerateObject().Select(column => Format(Value.From(column.Value))));
}
