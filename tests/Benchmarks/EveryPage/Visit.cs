namespace Procedures.Benchmarks.EveryPage;

/// <summary>One page for one person, with its times on both sides.</summary>
/// <param name="Bytes">of its HTML in the province, not compressed</param>
internal sealed record Visit(Visitor Visitor, string UserName, string Name, string Route, string Address, int Bytes)
{
    private const double TimesSmall = 3;
    private const double TimesMedianPage = 10;

    /// <summary>The first request in the province, which may compile code and fill caches.</summary>
    public double FirstMs { get; init; }

    public Sample Small { get; } = new();

    public Sample Province { get; } = new();

    public double SmallMs => Small.Percentile(0.5);

    public double ProvinceMs => Province.Percentile(0.5);

    public double LimitMs(double medianPageMs) => Math.Max(TimesSmall * SmallMs, TimesMedianPage * medianPageMs);
}
