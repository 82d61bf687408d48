using System.Text.Json.Serialization;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Cases;

namespace Procedures.Api.Application.Figures.Statistics;

/// <summary>Which cases the statistics of a procedure are about.</summary>
/// <param name="Version">null: the one in force; <see cref="AllVersions"/>: all</param>
/// <param name="Unit">null: all that the viewer sees</param>
/// <param name="Period">when they were opened, written as on the board of figures; null: at any time</param>
public sealed record StatisticsQuery(string Procedure, string? Version, int? Unit, string? Period)
{
    public const string AllVersions = "all";

    public string Address => Addresses.With("/statistics", Parameters);

    private (string, string?)[] Parameters =>
        [("procedure", Procedure), ("version", Version), ("organisation", $"{Unit}"), ("period", Period)];

    /// <summary>The list behind one bar.</summary>
    public string AddressOf(string by, string key) =>
        Addresses.With("/statistics/cases", [.. Parameters, ("by", by), ("key", key)]);
}

/// <summary>One time that a step was handled. Days are working days, and null while it is open.</summary>
/// <param name="Unit">the unit directly below the unit that is shown</param>
/// <param name="WaitingDays">until an assignee first acted</param>
/// <param name="WorkingDays">from then until it was done</param>
public sealed record Handling(
    StepTime Time,
    string StepName,
    OrganisationReference Unit,
    int? WaitingDays,
    int? WorkingDays
)
{
    public const string ByStep = "step";
    public const string ByUnit = "unit";
    public const string ByMonth = "month";

    /// <summary>The working days for which it has been open; null if it is done.</summary>
    public int? OpenDays { get; init; }

    /// <summary>Returns the key and name of the bar to which it belongs.</summary>
    public (string Key, string Name) GroupBy(string? by) =>
        by switch
        {
            ByUnit => ($"{Unit.Id}", Unit.Name),
            ByMonth => ($"{Time.OpenedOn:yyyy-MM}", $"{Time.OpenedOn:MM/yyyy}"),
            _ => (Time.Step, StepName),
        };

    /// <summary>Returns a grouping key without formatting a name, which is slow for thousands of rows.</summary>
    internal (int Number, string? Step) BarOf(string by) =>
        by switch
        {
            ByUnit => (Unit.Id, null),
            ByMonth => (Time.OpenedOn.Year * 12 + Time.OpenedOn.Month, null),
            _ => (0, Time.Step),
        };
}

/// <summary>The handlings of a step, a unit or a month. Days are means over those that are done, so the two add up.</summary>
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
    /// <summary>How many of the handlings are open now.</summary>
    public int Open { get; init; }

    /// <summary>The mean age of the open ones; null if none is open.</summary>
    public decimal? OpenDays { get; init; }

    /// <summary>The age of the oldest open one; null if none is open.</summary>
    public int? OldestOpenDays { get; init; }

    /// <summary>A step is as slow as its finished or its open tasks, whichever take longer.</summary>
    [JsonIgnore]
    public decimal LongerDays => Math.Max(WaitingDays + WorkingDays ?? 0, OpenDays ?? 0);

    /// <summary>Months are in calendar order. Steps and units are sorted with the slowest first.</summary>
    internal static TimeBarView[] Of(IEnumerable<Handling> handlings, string by, StatisticsQuery query)
    {
        var bars = handlings
            .GroupBy(handling => handling.BarOf(by))
            .OrderBy(group => group.Key.Number)
            .ThenBy(group => group.Key.Step, StringComparer.Ordinal)
            .Select(group => OfOneBar([.. group], by, query));
        return [.. by == Handling.ByMonth ? bars : bars.OrderByDescending(bar => bar.LongerDays)];
    }

    private static TimeBarView OfOneBar(Handling[] handlings, string by, StatisticsQuery query)
    {
        var (key, name) = handlings[0].GroupBy(by);
        decimal done = handlings.Count(handling => handling.WaitingDays is not null);
        return new(
            Name: name,
            Count: handlings.Length,
            WaitingDays: done == 0 ? null : handlings.Sum(handling => handling.WaitingDays) / done,
            WorkingDays: done == 0 ? null : handlings.Sum(handling => handling.WorkingDays) / done,
            Late: handlings.Count(handling => handling.Time.Late),
            Returns: handlings.Count(handling => handling.Time.ReturnReason is not null),
            Address: query.AddressOf(by, key)
        )
        {
            Open = handlings.Count(handling => handling.OpenDays is not null),
            OpenDays = handlings.Average(handling => (decimal?)handling.OpenDays),
            OldestOpenDays = handlings.Max(handling => handling.OpenDays),
        };
    }
}
