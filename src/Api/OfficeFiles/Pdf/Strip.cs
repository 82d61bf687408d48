namespace Procedures.Api.OfficeFiles.Pdf;

/// <summary>A line of text or a row of a table. A page can end only between two strips.</summary>
/// <param name="Marks">measured from the strip's upper left corner</param>
internal sealed record Strip(double Height, IReadOnlyList<Mark> Marks)
{
    /// <summary>Room above and below. Between two strips the larger one counts, as in Word.</summary>
    public double Before { get; init; }

    public double After { get; init; }

    public bool StaysWithNext { get; init; }

    /// <summary>The head of its table, which is repeated when this strip begins a page.</summary>
    public IReadOnlyList<Strip> Head { get; init; } = [];

    public double GapAfter(Strip? above) => Math.Max(above?.After ?? 0, Before);

    /// <summary>The strips below each other, as one.</summary>
    public static Strip Stack(IEnumerable<Strip> strips)
    {
        var marks = new List<Mark>();
        var height = 0.0;
        Strip? above = null;
        foreach (var strip in strips)
        {
            var top = height + strip.GapAfter(above);
            marks.AddRange(strip.Marks.Select(mark => mark.Moved(0, top)));
            height = top + strip.Height;
            above = strip;
        }
        return new(height + (above?.After ?? 0), marks);
    }
}
