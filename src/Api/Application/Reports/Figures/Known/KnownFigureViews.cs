using Procedures.Api.Application.Shared.Viewing;
using Procedures.Figures;

namespace Procedures.Api.Application.Reports.Figures.Known;

/// <summary>A known figure of one unit.</summary>
/// <param name="N">null: it is unknown, or not in use</param>
/// <param name="Of">the whole of which it is a part; null: it is not a share</param>
/// <param name="Words">"45", "38/40", "chưa có" or "chưa áp dụng"</param>
public sealed record KnownValue(long? N, long? Of, string Words)
{
    /// <summary>The unit does not use the procedure that feeds the figure.</summary>
    public bool NotInUse { get; init; }

    /// <summary>The register began within the period, so earlier events are missing.</summary>
    public bool IsPartial { get; init; }

    public FigureNumber ToNumber() => new(N, Of);
}

/// <param name="When">"ngày 05/01/2026" for a state, the period for events, the year for ratings</param>
/// <param name="Total">of the whole organisation. A transfer between two of its units is in their values, but not in the total</param>
public sealed record KnownFigureView(string Id, string Name, string When, KnownValue Total);

/// <param name="Values">in the order of the figures</param>
public sealed record KnownUnitView(OrganisationReference Unit, IReadOnlyList<KnownValue> Values);

/// <summary>Known figures of an organisation and of units in it.</summary>
/// <param name="On">the day on which states are counted: the period's last day, or today while the period runs</param>
public sealed record KnownFiguresView(
    OrganisationReference Unit,
    DateOnly On,
    IReadOnlyList<KnownFigureView> Figures,
    IReadOnlyList<KnownUnitView> Units
);
