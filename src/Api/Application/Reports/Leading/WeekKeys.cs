namespace Procedures.Api.Application.Reports.Leading;

/// <summary>The names under which a week's figures are stored. They never change.</summary>
public static class WeekKeys
{
    /// <summary>The overdue tasks of the unit itself. This figure has no period.</summary>
    public const string Late = $"{UnitFigure.Late}/";

    internal static string Create(UnitFigure figure) => $"{figure.Id}/{figure.Period}";

    /// <summary>The overdue tasks of a unit directly below. A unit without any is not stored.</summary>
    public static string ForOverdueAt(OrganisationId unit) => $"late-at/{unit}";
}
