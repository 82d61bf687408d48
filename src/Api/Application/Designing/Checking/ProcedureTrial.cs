using Procedures.Api.Application.Designing.Bundles;
using Procedures.Api.Application.Designing.Rehearsing;
using Procedures.Api.Application.Designing.Simulator;
using Procedures.Api.Storage.Rules;
using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Formats;
using Procedures.Rules;
using Procedures.Simulation;

namespace Procedures.Api.Application.Designing.Checking;

/// <summary>The checks, the rehearsal and the scenarios of one procedure file.</summary>
internal sealed class ProcedureTrial(ProcedureFile procedure, SampleOffice office)
{
    private readonly Definition definition = procedure.Definition;
    private readonly ReferenceData data = office.ReferenceDataWith(procedure.Definition);

    /// <summary>How many variants of scenarios were run so far.</summary>
    public int ScenariosRun { get; private set; }

    /// <summary>What the designer's checks find, and what an import would refuse.</summary>
    public List<FileProblem> Defects()
    {
        var facts = ReferenceDataCache.CheckFacts(data, office.Today);
        var overrideProblems = office
            .OverridesIn(definition)
            .Faults.Select(fault =>
                procedure.File.ReportProblem($"$.{ProcedureBundle.Property}", Severity.Error, fault.En)
            );
        List<FileProblem> problems =
        [
            .. overrideProblems,
            .. DefinitionChecks.Defects(procedure.Document, facts).Select(procedure.Locate),
        ];
        var hasErrors = problems.Exists(problem => problem.Severity == Severity.Error);
        if (!hasErrors && !IncomingDefinition.TryRead(procedure.File.Text, imported: true, out _, out var refusal))
            problems.Add(procedure.File.ReportProblem("$", Severity.Error, refusal.Sentence.En));
        return problems;
    }

    /// <summary>Only a dead end is an error, because only that blocks publishing.</summary>
    public IEnumerable<FileProblem> Rehearse()
    {
        var rehearsal = RehearsalPlaces
            .SampleSubjects(definition, Simulations.TablesOf(data), office.Today)
            .Select(subject => new ScenarioGiven(office.Today, Subject: subject))
            .Select(given =>
                Rehearsal.Run(definition, given, CreateSetting(given), data.Definitions.PublishedOrSwitchedOff, default)
            )
            .FirstOrDefault(opened => opened is not null);
        if (rehearsal is null)
            return [NotRehearsedWarning];
        var gaps = new PaperGaps(
            definition,
            office.Catalogue.On(data.Overrides, office.Today),
            office.Catalogue.Citations
        );
        var findings =
            from finding in rehearsal.Findings.Concat(gaps.List(rehearsal))
            let severity = finding.Kind == FindingKind.DeadEnd ? Severity.Error : Severity.Warning
            select procedure.File.ReportProblem(
                procedure.PathOf(finding.Node),
                severity,
                $"{finding.Sentence.En} [rehearsal]"
            );
        return rehearsal.IsCutShort ? findings.Append(CutShortWarning(rehearsal)) : findings;
    }

    public List<FileProblem> Run(ScenarioFile file)
    {
        var problems = new List<FileProblem>();
        foreach (var (index, variant) in file.Scenario!.Cases.Index())
            problems.AddRange(Run(file, variant, $"$.cases[{index}]"));
        return problems;
    }

    private FileProblem CutShortWarning(Rehearsal rehearsal)
    {
        string[] outcomes = [.. Rehearsal.OutcomesOf(definition)];
        var covered = outcomes.Count(rehearsal.Reached.Contains);
        return procedure.File.ReportProblem(
            "$.root",
            Severity.Warning,
            $"The workflow has too many paths, so the rehearsal was cut short. It covered {covered} of {outcomes.Length} outcomes. [rehearsal]"
        );
    }

    private FileProblem NotRehearsedWarning =>
        procedure.File.ReportProblem(
            "$.customProperties.procedure.start",
            Severity.Warning,
            "Nobody in the sample organisation can open a case, so the workflow was not rehearsed. [rehearsal]"
        );

    private IEnumerable<FileProblem> Run(ScenarioFile file, ScenarioCase variant, string path)
    {
        const string NeedsServer =
            "Skipped: a scenario that uses a real cell or an earlier version needs a server. [scenario]";
        if (variant.Given is not { Unit: null, Version: null })
            return [file.File.ReportProblem($"{path}.given", Severity.Warning, NeedsServer)];
        ScenariosRun++;
        try
        {
            var setting = CreateSetting(variant.Given);
            var run = ScenarioRun.Run(
                file.Scenario!,
                variant,
                setting,
                data.Definitions.PublishedOrSwitchedOff,
                checksReplay: false
            );
            var failures =
                from failure in run.Failures
                let step = $"{path}.steps[{failure.Step - 1}]"
                select file.File.ReportProblem(step, Severity.Error, $"{InEnglish(failure, run)} [scenario]");
            var procedures = run.Province.Cases.Select(@case => @case.Definition).Distinct();
            var unknown = UnknownProperties.CheckForms(variant, path, procedures);
            return failures.Concat(unknown.Select(property => file.Locate(property, Severity.Warning)));
        }
        catch (Exception exception)
            when (exception is RuleFaultException or FormatException or InvalidOperationException or ArgumentException)
        {
            var reason = (exception as RuleFaultException)?.Sentence.En ?? exception.Message;
            return [file.File.ReportProblem($"{path}.given", Severity.Error, $"{reason} [scenario]")];
        }
    }

    /// <summary>
    /// Translates the refusal that a failure quotes. The quote is in Vietnamese, because scenarios expect refusals in
    /// that language.
    /// </summary>
    private static string InEnglish(ScenarioFailure failure, ScenarioRun run)
    {
        if (run.Refusal is not { } refusal || failure.QuotesExpectedRefusal)
            return failure.Sentence;
        var sentence = failure.Sentence;
        var quoted = refusal.Errors.Values.SelectMany(errors => errors).Append(refusal.Sentence);
        foreach (var text in quoted.Where(text => text.Vi.Length > 0))
            sentence = sentence.Replace(text.Vi, text.En, StringComparison.Ordinal);
        return sentence.TrimEnd();
    }

    private ScenarioSetting CreateSetting(ScenarioGiven given) =>
        ScenarioSetting.Create(given.Scene ?? new(), given.Subject ?? new(), Simulations.TablesOf(data));
}
