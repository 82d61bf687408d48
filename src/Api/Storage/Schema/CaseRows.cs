using Procedures.Running;

namespace Procedures.Api.Storage.Schema;

/// <summary>
/// The table of cases, under one name for each kind of reader. SQL names the table only through these: <c>from {CaseRows.ForAnybody} c</c>.
/// A test fails on every other mention. Queries of EF Core go through <c>Gate</c>.
/// </summary>
internal static class CaseRows
{
    /// <summary>
    /// For counts, figures and lists that anybody who sees the organisation may read. It leaves out restricted cases
    /// and cases opened by mistake.
    /// </summary>
    public static readonly string ForAnybody = $"(select * from cases where {ByClass.Unrestricted} and {NotMistaken})";

    /// <summary>A case that was discarded, or closed in bulk as opened by mistake, counts nowhere.</summary>
    public const string NotMistaken =
        $"(outcome is null or outcome not in ('{CaseEnds.Discarded}', '{ClosingReasons.OpenedByMistake}'))";

    /// <summary>A discarded case also does not block a new case. It appears only in lists of cases.</summary>
    public const string NotDiscarded = $"(outcome is null or outcome <> '{CaseEnds.Discarded}')";

    /// <summary>For one person. The statement ties every row to that person: by their work, or by <c>CaseAccessStatements.Exists</c>.</summary>
    public const string ForViewer = "cases";

    /// <summary>
    /// For the engine, jobs, backups and checks. It has every case, so a caller must check the gate before it shows anything.
    /// </summary>
    public const string ForSystem = "cases";
}
