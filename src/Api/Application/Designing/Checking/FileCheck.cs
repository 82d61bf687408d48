using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Rules;

namespace Procedures.Api.Application.Designing.Checking;

/// <summary>Checks procedures on disk, runs their scenarios and rehearses them. It needs no database.</summary>
public sealed class FileCheck
{
    private static readonly string[] DataFolders = ["rules", "regulations", "calendars"];
    private static readonly JsonReaderOptions WithComments = new()
    {
        AllowTrailingCommas = true,
        CommentHandling = JsonCommentHandling.Skip,
    };

    private readonly List<FileProblem> problems = [];
    private readonly List<ProcedureTrial> trials = [];

    private FileCheck() { }

    /// <param name="path">the full path of a file or a folder that exists</param>
    /// <param name="shipped">the folder "workflows" of the program; it is used unless the path is in such a folder itself</param>
    /// <param name="today">the day of the rules that are checked, and of the rehearsal</param>
    public static FileReport Run(string path, string shipped, DateOnly today)
    {
        var found = FoundFiles.FromPath(path);
        var check = new FileCheck();
        check.Check(found, FindWorkflowsFolder(path) ?? shipped, today);
        var problems = check
            .problems.OrderBy(problem => problem.File, StringComparer.Ordinal)
            .ThenBy(problem => problem.Line);
        return new(found.Procedures.Length, check.trials.Sum(trial => trial.ScenariosRun), [.. problems.Distinct()]);
    }

    private static string? FindWorkflowsFolder(string? path)
    {
        while (path is not null && !File.Exists(Path.Combine(path, "rules", "competence.json")))
            path = Path.GetDirectoryName(path);
        return path;
    }

    private void Check(FoundFiles found, string workflows, DateOnly today)
    {
        ProcedureFile[] procedures = [.. found.Procedures.Select(path => Read(path, problems)).OfType<ProcedureFile>()];
        ScenarioFile[] scenarios = [.. found.Scenarios.Select(path => new ScenarioFile(new(path)))];
        problems.AddRange(scenarios.SelectMany(scenario => scenario.Problems));
        var areAllRead = procedures.Length == found.Procedures.Length;

        // errors in the other procedures are ignored here; they are reported when those files are checked
        var others = FoundFiles
            .JsonFilesIn(workflows)
            .Where(path => Path.GetFileName(path) == ProcedureFile.DefaultFileName)
            .Except(found.Procedures)
            .Select(path => Read(path, faults: []))
            .OfType<ProcedureFile>();
        var known = procedures
            .OrderBy(procedure => Path.GetFileName(procedure.File.Path) != ProcedureFile.DefaultFileName)
            .Concat(others)
            .DistinctBy(procedure => procedure.Definition.Id)
            .ToDictionary(procedure => procedure.Definition.Id);
        if (
            CreateSampleOffice(workflows, [.. known.Values.Select(procedure => procedure.Definition)], today)
            is not { } office
        )
            return;

        var trialOf = procedures.ToDictionary(procedure => procedure, procedure => CheckAndRehearse(procedure, office));
        foreach (var file in scenarios.Where(file => file.Scenario is not null))
        {
            var id = file.Scenario!.Procedure ?? "";
            if (known.TryGetValue(id, out var procedure))
            {
                var trial = trialOf.TryGetValue(procedure, out var existing) ? existing : AddTrial(procedure, office);
                problems.AddRange(trial?.Run(file) ?? []);
            }
            else if (areAllRead)
                problems.Add(
                    file.File.ReportProblem("$.procedure", Severity.Error, $"There is no procedure “{id}”. [scenario]")
                );
        }
    }

    /// <summary>Returns null if the procedure has errors, because no case can run in it then.</summary>
    private ProcedureTrial? CheckAndRehearse(ProcedureFile procedure, SampleOffice office)
    {
        var trial = AddTrial(procedure, office);
        var defects = trial.Defects();
        problems.AddRange(defects);
        if (defects.Exists(defect => defect.Severity == Severity.Error))
            return null;
        problems.AddRange(trial.Rehearse());
        return trial;
    }

    private ProcedureTrial AddTrial(ProcedureFile procedure, SampleOffice office)
    {
        trials.Add(new(procedure, office));
        return trials[^1];
    }

    private static ProcedureFile? Read(string path, List<FileProblem> faults)
    {
        var file = new JsonFile(path);
        try
        {
            if (file.Fault is null)
                return new(file);
            faults.Add(file.Fault);
        }
        catch (DefinitionException exception)
        {
            faults.Add(file.ReportProblem("$", Severity.Error, exception.Problem.Sentence.En));
        }
        return null;
    }

    /// <summary>Returns null if the rules or calendars cannot be read.</summary>
    private SampleOffice? CreateSampleOffice(string workflows, Definition[] procedures, DateOnly today)
    {
        var faults = DataFolders
            .SelectMany(name => FoundFiles.JsonFilesIn(Path.Combine(workflows, name)))
            .Select(path => new JsonFile(path, WithComments).Fault)
            .OfType<FileProblem>()
            .ToArray();
        problems.AddRange(faults);
        try
        {
            return faults.Length > 0 ? null : new(new ShippedFiles(workflows, Province: null), procedures, today);
        }
        catch (Exception exception)
            when (exception
                    is FormatException
                        or JsonException
                        or ArgumentException
                        or IOException
                        or RuleFaultException
            )
        {
            problems.Add(
                new(workflows, 1, Severity.Error, $"The rules or calendars cannot be read: {exception.Message}")
            );
            return null;
        }
    }
}
