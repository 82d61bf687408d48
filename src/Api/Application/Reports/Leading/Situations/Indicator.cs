using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Figures;

namespace Procedures.Api.Application.Reports.Leading.Situations;

/// <summary>A unit's status in one indicator.</summary>
/// <param name="Gap">how many cells, people or tasks are missing. It orders units that have the same signal</param>
internal readonly record struct Judgement(Signal Signal, long Gap = 0)
{
    public bool IsProblem => Signal >= Signal.Watch;

    public static Judgement Determine(Signal signal, FigureNumber share) =>
        new(signal, signal >= Signal.Watch ? share.Of!.Value - share.N!.Value : 0);
}

/// <summary>An indicator by which units are assessed. It is a column of the heat table, and writes its own news.</summary>
/// <param name="top">the unit that the reader leads</param>
internal abstract class Indicator(Overview top)
{
    public abstract HeatColumnView Column { get; }

    /// <summary>The indicator's name within a sentence.</summary>
    public abstract Text NameInSentence { get; }

    protected Overview Top => top;
    protected ViewContext Context => top.Context;
    protected Thresholds Thresholds => top.Metrics.Thresholds;

    public abstract Judgement Judge(OrganisationId unit);

    /// <summary>Null if the indicator does not concern the unit.</summary>
    public abstract UnitFigure? FigureOf(OrganisationId unit);

    /// <summary>The values for the small trend chart, the earliest first.</summary>
    public abstract IEnumerable<double?> MonthlyValuesOf(OrganisationId unit);

    /// <summary>Null unless the unit is behind or at risk.</summary>
    public UnitProblem? ProblemOf(OrganisationId unit) =>
        Judge(unit) is { IsProblem: true } judgement ? Describe(unit, judgement.Signal) : null;

    /// <summary>What is wrong in the whole of <see cref="Top"/>.</summary>
    /// <param name="isInNews">whether another news line already reports a unit's problem with a figure</param>
    public NewsLine? News(Func<OrganisationId, string, bool> isInNews)
    {
        if ((ProblemOf(Top.Unit) ?? OtherNews()) is not { } problem)
            return null;
        var line = problem.AsNewsOf(Top.Unit, Context);
        return line with { Detail = SituationWords.JoinNonEmpty(line.Detail, DescribeWorstUnit(problem, isInNews)) };
    }

    protected abstract UnitProblem Describe(OrganisationId unit, Signal signal);

    /// <summary>Counts how many of a problem's cells, people or tasks belong to a lower unit.</summary>
    protected abstract long? CountInLowerUnit(UnitProblem problem, OrganisationId unit);

    /// <summary>A problem to report even though the unit as a whole is on track.</summary>
    protected virtual UnitProblem? OtherNews() => null;

    protected string SmallGapExplanation =>
        Context.Say(
            $" Thiếu ít (không quá {Thresholds.SmallGapMost} và không quá {Thresholds.SmallGapPercent} %) vẫn là ổn.",
            $" A small shortfall (no more than {Thresholds.SmallGapMost} and no more than "
                + $"{Thresholds.SmallGapPercent}%) still counts as on track."
        );

    private string? DescribeWorstUnit(UnitProblem problem, Func<OrganisationId, string, bool> isInNews)
    {
        var worst = Top
            .Below.Select(child => (child.Unit, Count: CountInLowerUnit(problem, child.Unit)))
            .DefaultIfEmpty()
            .MaxBy(part => part.Count);
        if (worst.Count is not > 1 || isInNews(worst.Unit, problem.Figure))
            return null;
        var place = $"{Context.Organisation(worst.Unit).Name} ({FormatNumber(worst.Count)})";
        return Context.Say($"nhiều nhất ở {place}", $"{place} has the most");
    }

    protected string FormatNumber(long? number) => Context.Number(number ?? 0);
}
