using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>
/// What a long list shows for one row: enough to decide whether somebody should check it. The rest of its <see cref="Offer"/> is
/// computed when the row is opened or sent.
/// </summary>
/// <param name="Values">what its fields start with, by field</param>
/// <param name="Marks">which of the <see cref="SharedSheet.Marks"/> it has</param>
public sealed record OfferedLine(JsonElement Values, ImmutableArray<string> Marks) : OfferResult
{
    /// <summary>How the row counts towards the quota of a grade; null: no quota applies.</summary>
    public OfferedQuota? Quota { get; init; }

    /// <summary>Warnings to read before doing the work. They do not block it.</summary>
    public ImmutableArray<Text> Warnings { get; init; } = [];
}

/// <summary>Computes what a row of a shared sheet shows, without changing anything.</summary>
public static class RowWork
{
    /// <summary>Computes the <see cref="OfferedLine"/> of an open task.</summary>
    /// <param name="typed">the form's current values; null: its initial values</param>
    public static OfferResult Preview(
        CaseState @case,
        Definition definition,
        Facts facts,
        int workItem,
        Actor by,
        Instant now,
        JsonElement? typed = null
    ) => Try(() => new Run(@case, definition, facts, by, now).Offers.OfferRow(@case.WorkItems[workItem], typed));

    /// <summary>Returns a row whose step is already done, with the grade that was decided there.</summary>
    public static OfferResult PreviewDecided(
        CaseState @case,
        Definition definition,
        Facts facts,
        string step,
        Actor by,
        Instant now
    ) => Try(() => new Run(@case, definition, facts, by, now).Offers.OfferDecided(definition.Step(step)));

    private static OfferResult Try(Func<OfferedLine> offer) =>
        OfferResult.Compute(offer, onRuleFault: _ => new OfferedLine(CaseJson.Empty, []));
}
