namespace Procedures.Deadlines;

/// <summary>
/// Computes new moons and the sun's longitude for the lunar calendar. The series are those of Jean Meeus, Astronomical Algorithms,
/// chapters 25 and 49. A moment is a Julian day in universal time.
/// </summary>
internal static class Astronomy
{
    private const double FirstNewMoon = 2451550.09766;
    private const double MeanMonth = 29.530588861;
    private const double Year2000 = 2451545;
    private const double Century = 36525;

    /// <summary>Each term is days × sin of a sum of multiples of the two anomalies and the moon's argument of latitude.</summary>
    private static readonly (double Days, int Sun, int Moon, int Latitude)[] NewMoonTerms =
    [
        (-0.40720, 0, 1, 0),
        (0.17241, 1, 0, 0),
        (0.01608, 0, 2, 0),
        (0.01039, 0, 0, 2),
        (0.00739, -1, 1, 0),
        (-0.00514, 1, 1, 0),
        (0.00208, 2, 0, 0),
        (-0.00111, 0, 1, -2),
        (-0.00057, 0, 1, 2),
        (0.00056, 1, 2, 0),
        (-0.00042, 0, 3, 0),
        (0.00042, 1, 0, 2),
        (0.00038, 1, 0, -2),
        (-0.00024, -1, 2, 0),
    ];

    /// <summary>The number of the mean new moon nearest to a moment. Number 0 is that of 6 January 2000.</summary>
    public static int LunationNear(double moment) => (int)Math.Round((moment - FirstNewMoon) / MeanMonth);

    public static double NewMoon(int lunation)
    {
        var centuries = lunation * MeanMonth / Century;
        var squared = centuries * centuries;
        var sunAnomaly = 2.5534 + 29.10535670 * lunation;
        var moonAnomaly = 201.5643 + 385.81693528 * lunation + 0.0107582 * squared;
        var latitude = 160.7108 + 390.67050284 * lunation - 0.0016118 * squared;
        var eccentricity = 1 - 0.002516 * centuries;

        var moment = FirstNewMoon + MeanMonth * lunation + 0.00015437 * squared;
        foreach (var term in NewMoonTerms)
        {
            var angle = term.Sun * sunAnomaly + term.Moon * moonAnomaly + term.Latitude * latitude;
            moment += term.Days * Math.Pow(eccentricity, Math.Abs(term.Sun)) * Sin(angle);
        }
        var nodeCorrection = -0.00017 * Sin(124.7746 - 1.56375588 * lunation);
        var planetCorrection =
            0.000325 * Sin(299.77 + 0.107408 * lunation) + 0.000165 * Sin(251.88 + 0.016321 * lunation);
        return moment + nodeCorrection + planetCorrection - DeltaT(centuries);
    }

    /// <summary>The sun's apparent longitude, from 0 to 360 degrees.</summary>
    public static double SunLongitude(double moment)
    {
        var centuries = (moment - Year2000) / Century;
        var mean = 280.46646 + 36000.76983 * centuries + 0.0003032 * centuries * centuries;
        var anomaly = 357.52911 + 35999.05029 * centuries;
        var centre = (1.914602 - 0.004817 * centuries) * Sin(anomaly) + 0.019993 * Sin(2 * anomaly);
        var apparent = mean + centre - 0.00569 - 0.00478 * Sin(125.04 - 1934.136 * centuries);
        return apparent - 360 * Math.Floor(apparent / 360);
    }

    /// <summary>An estimate of the days by which the slowing earth lags behind uniform time (ΔT).</summary>
    private static double DeltaT(double centuries) =>
        TimeSpan.FromSeconds(63 + 32 * centuries + 56 * centuries * centuries).TotalDays;

    private static double Sin(double degrees) => Math.Sin(double.DegreesToRadians(degrees));
}
