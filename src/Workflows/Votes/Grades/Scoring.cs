using Procedures.Definitions;
using Procedures.Rules;

namespace Procedures.Votes.Grades;

/// <summary>Arithmetic of points, in exact decimals. Results are truncated.</summary>
public static class Scoring
{
    /// <summary>The points of a computed criterion; null: the value from which they are computed is missing.</summary>
    public static decimal? ComputePoints(Criterion criterion, Value sourceValue)
    {
        if (sourceValue.IsEmpty)
            return null;
        if (criterion.Worth.IsEmpty)
            return sourceValue.Number is { } share
                ? Truncate(criterion.Max * Math.Clamp(share, 0, 1), criterion.Step)
                : null;
        var worth = sourceValue.Number is { } number
            ? criterion.Worth.Where(level => level.Of.Number <= number).MaxBy(level => level.Of.Number)
            : criterion.Worth.FirstOrDefault(level => level.Of.Print() == sourceValue.Print());
        return criterion.Max * (worth?.PerCent ?? 0) / 100;
    }

    /// <summary>Scales the points of the criteria that apply up to the total of all criteria. The result is truncated to one decimal.</summary>
    /// <param name="applicableMax">the maximum points of the criteria that apply</param>
    /// <param name="fullMax">the maximum points of all criteria, including those that were left out</param>
    public static decimal ScaleToFullTotal(decimal points, decimal applicableMax, decimal fullMax) =>
        applicableMax == fullMax || applicableMax == 0 ? points : Truncate(points * fullMax / applicableMax, 0.1m);

    /// <summary>Whether points are given in steps of this size.</summary>
    public static bool IsMultipleOfStep(decimal points, decimal step) => step <= 0 || points % step == 0;

    // round before truncating, so that a third of 30 is 10 although a decimal cannot hold 1/3 exactly
    private static decimal Truncate(decimal points, decimal step) =>
        step <= 0 ? points : decimal.Truncate(decimal.Round(points / step, 12)) * step;
}
