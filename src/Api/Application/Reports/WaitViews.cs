using System.Text.Json.Serialization;
using Procedures.Api.Storage.Reports.Leading;

namespace Procedures.Api.Application.Reports;

/// <summary>The view "Where they wait" of a report.</summary>
/// <param name="Cases">how many cases the report covers</param>
public sealed record StepStatisticsView(
    string Procedure,
    string Name,
    int Version,
    int Cases,
    IReadOnlyList<StatisticsVersion> Versions,
    IReadOnlyList<StepTimeView> Steps
)
{
    /// <summary>Waiting and working time by "step", "unit" and "month".</summary>
    public required IReadOnlyDictionary<string, TimeBarView[]> Bars { get; init; }

    /// <summary>Where the open tasks have waited most; null if none has waited a working day.</summary>
    public required Bottleneck? Bottleneck { get; init; }

    public required WholeCasesView Whole { get; init; }

    /// <summary>The steps that have sent cases back, the most frequent first.</summary>
    public required IReadOnlyList<ReturnsView> Returns { get; init; }

    /// <summary>Always false, because an incomplete report is refused.</summary>
    public bool IsCut { get; init; }
}

/// <summary>How long a step took.</summary>
/// <param name="MedianWorkingDays">null: none is done yet</param>
/// <param name="LateShare">of those done and those open; 0 to 1</param>
public sealed record StepTimeView(
    string Step,
    string Name,
    int Done,
    int Open,
    decimal? MedianWorkingDays,
    decimal LateShare
)
{
    /// <summary>The 90th percentile of the working days.</summary>
    public int? NineOfTenWorkingDays { get; init; }

    /// <summary>How often it was or is late.</summary>
    public int Late { get; init; }

    /// <summary>The total working days that its open tasks have waited.</summary>
    public long TotalOpenDays { get; init; }

    /// <summary>The age of the oldest open task; null if none is open.</summary>
    public int? OldestOpenDays { get; init; }
}

/// <summary>The tasks of a step, a unit or a month. Days are means over those that are done, so the two add up.</summary>
/// <param name="WaitingDays">until an assignee first acted</param>
/// <param name="WorkingDays">from then until it was done</param>
/// <param name="Address">the URL of the list behind the bar</param>
public sealed record TimeBarView(
    string Name,
    int Count,
    decimal? WaitingDays,
    decimal? WorkingDays,
    int Late,
    int Returns,
    string Address
)
{
    /// <summary>How many of the tasks are open now.</summary>
    public int Open { get; init; }

    /// <summary>The mean age of the open ones; null if none is open.</summary>
    public decimal? OpenDays { get; init; }

    /// <summary>The age of the oldest open one; null if none is open.</summary>
    public int? OldestOpenDays { get; init; }

    [JsonIgnore]
    public decimal? DoneDays => WaitingDays + WorkingDays;

    /// <summary>A step is as slow as its finished or its open tasks, whichever take longer.</summary>
    [JsonIgnore]
    public decimal LongerDays => Math.Max(DoneDays ?? 0, OpenDays ?? 0);
}

/// <summary>The step whose open tasks have waited the most working days in total.</summary>
/// <param name="Unit">the unit that has most of them</param>
public sealed record Bottleneck(string Step, string StepName, int Open, int OldestDays, string Unit, int OpenInUnit);

/// <summary>Figures about whole cases. Each is a number of cases, except the durations in days.</summary>
/// <param name="MedianDays">in calendar days, of the cases that have reached an end and were not stopped</param>
/// <param name="Ended">the number of those cases</param>
public sealed record WholeCasesView(int Running, int Ended, decimal? MedianDays, int? NineOfTenDays)
{
    public const int NearDays = NearLimitStore.DaysAhead;

    public int MetLimits { get; init; }

    public int MissedLimits { get; init; }

    /// <summary>Those with a statutory deadline today or in the next <see cref="NearDays"/> days.</summary>
    public int NearLimits { get; init; }

    public int Returned { get; init; }
}

/// <param name="Reasons">the most frequent ones. Texts that differ only in accents or capitals count as one</param>
/// <param name="Address">the list of all its returns</param>
public sealed record ReturnsView(string StepName, int Count, IReadOnlyList<ReturnReasonView> Reasons, string Address);

public sealed record ReturnReasonView(string Words, int Count);
