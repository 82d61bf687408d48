using Procedures.Definitions;
using Procedures.Formats;
using Procedures.Simulation;

namespace Procedures.Api.Application.Designing.Checking;

/// <summary>A scenario in a file.</summary>
internal sealed class ScenarioFile
{
    public const string Folder = "scenarios";

    public ScenarioFile(JsonFile file)
    {
        File = file;
        if (file.Fault is { } fault)
        {
            Problems = [fault];
            return;
        }
        var unknown = UnknownProperties.CheckScenario(JsonElement.Parse(file.Text));
        try
        {
            Scenario = Scenario.Read(file.Text);
            Problems = [.. unknown.Select(property => Locate(property, Severity.Warning))];
        }
        catch (FormatException exception)
        {
            Problems = unknown.IsEmpty
                ? [Locate(exception)]
                : [.. unknown.Select(property => Locate(property, Severity.Error))];
        }
    }

    public JsonFile File { get; }

    /// <summary>Null if it cannot be read.</summary>
    public Scenario? Scenario { get; }

    /// <summary>What was found while reading.</summary>
    public IReadOnlyList<FileProblem> Problems { get; }

    public FileProblem Locate(DefinitionProblem unknown, Severity severity) =>
        File.ReportProblem(unknown.Path, severity, $"{unknown.Sentence.En} [unknown-property]");

    private FileProblem Locate(FormatException exception)
    {
        if (exception.InnerException is not JsonException { Path: { } path })
            return File.ReportProblem(
                exception.Data[Scenario.PathOfFault] as string ?? "$",
                Severity.Error,
                $"{exception.Message} [unreadable]"
            );
        const string Hint = "Check its type; dates use the format 2026-02-03.";
        return File.ReportProblem(path, Severity.Error, $"The value of {path} cannot be read. {Hint} [unreadable]");
    }
}
