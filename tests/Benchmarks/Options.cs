using System.Globalization;
using System.Text.RegularExpressions;

namespace Procedures.Benchmarks;

/// <summary>What the command line asks for.</summary>
/// <param name="Cases">open cases in the store beside those that are measured; null: what the measure usually takes</param>
internal sealed record Options(string Measure, int? Cases, double Seconds, bool Sqlite, bool Postgres)
{
    public const string Usage =
        "dotnet run -c Release --project tests/Benchmarks -- [everything|uploads|steps|hour|tenfold|search|verify|parts|reports|rehearsal|checks|sheets|open|campaign|requests|rating|deadlines|morning|routing|mail|seed|import|size|lists|all] [--cases N] [--seconds S] [--sqlite|--postgres] [--keep FOLDER] [--only REGEX] [--program FOLDER] [--before FOLDER] [--server CONNECTION] [--rate N]";

    /// <summary>A running PostgreSQL on this machine. It keeps the prepared databases from one run to the next.</summary>
    public string? Server { get; init; }

    /// <summary>An earlier build of the product, which "everything", "reports", "hour" and "search" measure in the same run.</summary>
    public string? EarlierProgramFolder { get; init; }

    /// <summary>"hour" tries this rate alone, for a profiler to watch, or to compare two builds.</summary>
    public int? Rate { get; init; }

    /// <summary>Keeps the prepared SQLite files from one run to the next.</summary>
    public string? KeptFolder { get; init; }

    /// <summary>"everything" times only what matches: an address, "start", "act NAME" or "command NAME".</summary>
    public Regex Only { get; init; } = new("");

    /// <summary>A build of the product to measure; null: one is published for this run.</summary>
    public string? ProgramFolder { get; init; }

    public static Options Parse(string[] arguments)
    {
        var options = new Options("steps", null, 1.5, true, true);
        for (var i = 0; i < arguments.Length; i++)
        {
            options = arguments[i] switch
            {
                "--cases" => options with { Cases = int.Parse(Next(ref i), CultureInfo.InvariantCulture) },
                "--seconds" => options with { Seconds = double.Parse(Next(ref i), CultureInfo.InvariantCulture) },
                "--keep" => options with { KeptFolder = Path.GetFullPath(Next(ref i)) },
                "--program" => options with { ProgramFolder = Path.GetFullPath(Next(ref i)) },
                "--before" => options with { EarlierProgramFolder = Path.GetFullPath(Next(ref i)) },
                "--server" => options with { Server = Next(ref i) },
                "--rate" => options with { Rate = int.Parse(Next(ref i), CultureInfo.InvariantCulture) },
                "--only" => options with { Only = new(Next(ref i)) },
                "--sqlite" => options with { Postgres = false },
                "--postgres" => options with { Sqlite = false },
                ['-', ..] => throw new FormatException(Usage),
                var measure => options with { Measure = measure },
            };
        }
        return options;

        string Next(ref int i) => ++i < arguments.Length ? arguments[i] : throw new FormatException(Usage);
    }

    public IEnumerable<Databases> Databases()
    {
        if (Sqlite)
            yield return new SqliteDatabases(KeptFolder);
        if (Postgres)
            yield return new PostgresDatabases(Server);
    }
}
