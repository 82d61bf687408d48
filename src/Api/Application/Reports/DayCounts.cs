namespace Procedures.Api.Application.Reports;

/// <summary>Counts how often each number of days occurs, so that a median needs no sorting.</summary>
internal sealed class DayCounts
{
    private int[] counts = [];

    public int Count { get; private set; }

    public long Sum { get; private set; }

    public int? Max { get; private set; }

    public decimal? Mean => Count == 0 ? null : (decimal)Sum / Count;

    public decimal? Median => Count == 0 ? null : (ValueAt((Count - 1) / 2) + ValueAt(Count / 2)) / 2m;

    /// <summary>The 90th percentile.</summary>
    public int? NineOfTen => Count == 0 ? null : ValueAt((int)((Count * 9L + 9) / 10 - 1));

    /// <param name="days">not negative</param>
    public void Add(int days)
    {
        if (days >= counts.Length)
            Array.Resize(ref counts, 2 * days + 1);
        counts[days]++;
        Count++;
        Sum += days;
        Max = Math.Max(Max ?? 0, days);
    }

    /// <summary>The value at a position of the sorted values, counted from 0.</summary>
    private int ValueAt(int position)
    {
        var days = 0;
        for (var passed = counts[0]; passed <= position; passed += counts[days])
            days++;
        return days;
    }
}
