using Procedures.Running;

namespace Procedures.Api.Storage.Reports;

/// <summary>What reports know of a case. It holds only data that every reader of the case may see.</summary>
/// <remarks>It holds dates and not working days, so a change of the calendar rewrites no row.</remarks>
public sealed record ReportedCase(CaseId Id, OrganisationId Organisation, string Version, Instant OpenedAt)
{
    public DateOnly OpenedOn { get; } = OpenedAt.Day;

    public CaseStatus Status { get; init; }

    public string? Outcome { get; init; }

    /// <summary>The calendar days from its beginning to its end. Null unless it has reached an end of its workflow without being stopped.</summary>
    public int? Days { get; init; }

    /// <summary>The age of its subject when it was opened. Null if that is not known exactly.</summary>
    public int? Age { get; init; }

    public StatutoryLimits Limits { get; init; }

    public ImmutableArray<StepTime> Tasks { get; init; } = [];

    /// <summary>Most reports need no value of a form, so those of a stored case are unpacked on first use.</summary>
    public ImmutableArray<ReportedValue> Values
    {
        get => field.IsDefault ? field = ReportedCaseFormat.ReadValues(PackedValues) : field;
        init;
    }

    internal byte[]? PackedValues { private get; init; }
}

/// <summary>Whether a case has met or missed its statutory deadlines.</summary>
/// <param name="Next">the last day of the earliest one that is still running</param>
public readonly record struct StatutoryLimits(bool HasMet, bool HasMissed, DateOnly? Next);

/// <summary>The value of a <see cref="ReportField"/>: a number, or else a text.</summary>
/// <param name="Number">for a date, its <see cref="DateOnly.DayNumber"/></param>
/// <param name="Text">for a choice, its id. Several ids are joined by <see cref="Separator"/></param>
public readonly record struct ReportedValue(string Path, ReportType Type, decimal? Number, string? Text)
{
    public const char Separator = '\n';
}

/// <summary>One task. <c>DoneOn</c> is the day on which it happened on paper; null while it is open.</summary>
public readonly record struct StepTime(string Step, DateOnly OpenedOn, DateOnly? DoneOn)
{
    /// <summary>The day of an assignee's first act before the completion, such as claiming it; null if there was none.</summary>
    public DateOnly? TakenOn { get; init; }

    /// <summary>For an open task: the last day on which it is not late.</summary>
    public DateOnly? Due { get; init; }

    public bool WasDoneLate { get; init; }

    /// <summary>Set if the task sent the case back.</summary>
    public StepReturn? Return { get; init; }

    public bool IsLateOn(DateOnly today) => WasDoneLate || Due < today;
}

/// <param name="Reason">as it was typed; it may be empty</param>
public sealed record StepReturn(string Outcome, string Reason);
