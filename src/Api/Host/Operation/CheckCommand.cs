using Procedures.Api.Application.Designing.Checking;
using Procedures.Api.Storage.Database;
using Procedures.Definitions;

namespace Procedures.Api.Host.Operation;

/// <summary>The command "check". It writes each problem as compilers do, so that editors and CI can link to the line.</summary>
/// <param name="Target">a file, a procedure's folder or a folder of procedures</param>
internal sealed record CheckCommand(string Target)
{
    public const int Passed = 0,
        Failed = 1,
        NothingToCheck = 2;

    /// <summary>Warnings fail too.</summary>
    public bool IsStrict { get; init; }

    /// <summary>The day of the rules and of the rehearsal; null: today.</summary>
    public DateOnly? Day { get; init; }

    public static CheckCommand Parse(CommandLine line) =>
        new(line.Argument!) { IsStrict = line.Has(CommandList.Strict), Day = DayOf(line.ValueOf(CommandList.Day)) };

    public int Run(TextWriter output)
    {
        var path = Path.GetFullPath(Target.Length == 0 ? "." : Target);
        if (!Path.Exists(path))
        {
            output.WriteLine($"{Target}: error: There is no such file or folder.");
            return NothingToCheck;
        }
        var shipped = Path.Combine(AppContext.BaseDirectory, "workflows");
        var today = Day ?? Instant.From(TimeProvider.System.GetUtcNow()).Day;
        var report = FileCheck.Run(Path.TrimEndingDirectorySeparator(path), shipped, today);
        if (report is { Procedures: 0, Scenarios: 0, Problems: [] })
        {
            output.WriteLine($"{Target}: error: There is no procedure or scenario here.");
            return NothingToCheck;
        }

        foreach (var problem in report.Problems)
            output.WriteLine(LineOf(problem));
        var errors = report.Problems.Count(problem => problem.Severity == Severity.Error);
        var warnings = report.Problems.Count - errors;
        output.WriteLine(
            $"Checked {Plural.Format(report.Procedures, "procedure")} and ran {Plural.Format(report.Scenarios, "scenario")}: "
                + $"{Plural.Format(errors, "error")}, {Plural.Format(warnings, "warning")}."
        );
        return errors > 0 || (IsStrict && warnings > 0) ? Failed : Passed;
    }

    private static DateOnly? DayOf(string? typed)
    {
        if (typed is null)
            return null;
        return Dates.ParseIsoOrNull(typed) is { Year: >= 2000 and < 2100 } day
            ? day
            : throw new ConfigurationFaultException(
                $"{CommandList.Day} must be a date in this century, in the format 2027-03-01."
            );
    }

    private string LineOf(FileProblem problem)
    {
        var file = Path.IsPathRooted(Target) ? problem.File : Path.GetRelativePath(".", problem.File);
        var severity = problem.Severity == Severity.Error ? "error" : "warning";
        return $"{file}:{problem.Line}: {severity}: {problem.Message.ReplaceLineEndings(" ")}";
    }
}
