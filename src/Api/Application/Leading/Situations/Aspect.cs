using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Leading;
using Procedures.Figures;

namespace Procedures.Api.Application.Leading.Situations;

/// <summary>How a unit stands in one aspect.</summary>
/// <param name="Gap">how many cells, people or tasks are missing. It orders units that have the same signal</param>
internal readonly record struct Judgement(Signal Signal, long Gap = 0)
{
    public bool IsTrouble => Signal >= Signal.Watch;

    public static Judgement Of(Signal signal, FigureNumber share) =>
        new(signal, signal >= Signal.Watch ? share.Of!.Value - share.N!.Value : 0);
}

/// <summary>One side by which units are judged. It is a column of the heat table, and it writes its own news.</summary>
/// <param name="top">the unit whose leader reads</param>
internal abstract class Aspect(Overview top)
{
    public abstract HeatColumnView Column { get; }

    /// <summary>Its name within a sentence.</summary>
    public abstract Text Duty { get; }

    protected Overview Top => top;
    protected ViewContext Context => top.Context;
    protected Thresholds Thresholds => top.Book.Thresholds;

    public abstract Judgement Judge(OrganisationId unit);

    /// <summary>Null if the aspect does not concern the unit.</summary>
    public abstract UnitFigure? FigureOf(OrganisationId unit);

    /// <summary>The values for the small curve, the earliest first.</summary>
    public abstract IEnumerable<double?> MonthsOf(OrganisationId unit);

    /// <summary>Null unless the unit is poor or to be watched.</summary>
    public Trouble? TroubleOf(OrganisationId unit) =>
        Judge(unit) is { IsTrouble: true } judgement ? Describe(unit, judgement.Signal) : null;

    /// <summary>What is wrong in the whole of <see cref="Top"/>.</summary>
    public NewsLine? News()
    {
        if ((TroubleOf(Top.Unit) ?? OtherNews()) is not { } trouble)
            return null;
        var line = trouble.AsNewsOf(Top.Unit, Context);
        return line with { Detail = SituationWords.Joined(line.Detail, WhereMost(trouble)) };
    }

    protected abstract Trouble Describe(OrganisationId unit, Signal signal);

    /// <summary>How many of a trouble's cells, people or tasks fall to a unit below.</summary>
    protected abstract long? PartOf(Trouble trouble, OrganisationId unit);

    /// <summary>What the leader must know although the whole is not judged to be in trouble.</summary>
    protected virtual Trouble? OtherNews() => null;

    protected string SmallGapMethod =>
        Context.Say(
            $" Thiếu ít (không quá {Thresholds.SmallGapMost} và không quá {Thresholds.SmallGapPercent} %) vẫn là ổn.",
            $" A small gap (at most {Thresholds.SmallGapMost}, and at most {Thresholds.SmallGapPercent} %) is fine."
        );

    private string? WhereMost(Trouble trouble)
    {
        var most = Top
            .Below.Select(child => (child.Unit, Count: PartOf(trouble, child.Unit)))
            .DefaultIfEmpty()
            .MaxBy(part => part.Count);
        if (most.Count is not > 1)
            return null;
        var place = $"{Context.Organisation(most.Unit).Name} ({Number(most.Count)})";
        return Context.Say($"nhiều nhất ở {place}", $"most in {place}");
    }

    protected static string Number(long? number) => FigureNumber.Written(number ?? 0);
}
