using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

internal sealed partial class Run
{
    internal OfferedLine OfferRow(WorkItem item, JsonElement? typed)
    {
        var step = definition.Step(item.Step);
        var look = new Look(this, step, item);
        var form = typed
            ?? Prefill(look with { Typed = JsonSerializer.SerializeToElement(Drawn(look.Step)) }, null, row: true);
        var values = Values(look.Step, form);
        return new OfferedLine(form, Marks(step, values))
        {
            Quota = Look.Try(() => step.QuotaOf(look with { Typed = form }), out _),
            Warnings = item.Pending is null ? Warnings(look.Step, form, values) : [],
        };
    }

    internal OfferedLine OfferDecided(HumanStep step)
    {
        var grade = Values().At($"{step.Id}.{GradedFields.Grade}");
        var held = JsonSerializer.SerializeToElement(
            new Dictionary<string, string> { [GradedFields.Listed] = grade.Print() }
        );
        return new OfferedLine(held, [])
        {
            Quota = grade.IsEmpty ? null : Look.Try(() => step.QuotaOf(new Look(this, step) { Typed = held }), out _),
        };
    }

    private static ImmutableArray<string> Marks(HumanStep step, IValues values) =>
        [.. (step.Together?.Marks ?? []).Where(mark => mark.When.Holds(values)).Select(mark => mark.Id)];
}
