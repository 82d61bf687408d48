using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>What a long list shows of one of its rows: enough to tell whether somebody should look at it. What else its form offers is asked for when it is opened or sent.</summary>
/// <param name="Values">what its fields start with, by field</param>
/// <param name="Marks">which of the <see cref="SharedSheet.Marks"/> it has</param>
public sealed record OfferedLine(JsonElement Values, ImmutableArray<string> Marks) : OfferResult
{
    /// <summary>How it counts among those of whom only so many may have a grade; null: nobody counts them.</summary>
    public OfferedQuota? Quota { get; init; }

    /// <summary>What whoever does it should know before, and may do it all the same.</summary>
    public ImmutableArray<Text> Warnings { get; init; } = [];
}

/// <summary>Looks at a row of a shared sheet without changing anything.</summary>
public static class RowWork
{
    /// <param name="typed">what stands in its form; null: what it starts with</param>
    public static OfferResult Look(
        CaseState @case,
        Definition definition,
        Facts facts,
        int workItem,
        Actor by,
        Instant now,
        JsonElement? typed = null
    ) => Try(() => new Run(@case, definition, facts, by, now).Offers.OfferRow(@case.WorkItems[workItem], typed));

    /// <summary>A row that has the step behind it, with the grade that was decided there.</summary>
    public static OfferResult LookAtDecided(
        CaseState @case,
        Definition definition,
        Facts facts,
        string step,
        Actor by,
        Instant now
    ) => Try(() => new Run(@case, definition, facts, by, now).Offers.OfferDecided(definition.Step(step)));

    private static OfferResult Try(Func<OfferedLine> look)
    {
        try
        {
            return look();
        }
        catch (FactMissing missing)
        {
            return new OfferNeeds(missing.Keys);
        }
        catch (Rules.RuleFaultException)
        {
            return new OfferedLine(CaseJson.Empty, []);
        }
    }
}
