using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Deadlines;

/// <summary>Says what the formulas of due dates depend on.</summary>
public static class DayFormulas
{
    /// <summary>
    /// Whether a change of the calendar can move a date that this step or span computes by a formula, not from a
    /// duration.
    /// </summary>
    public static bool MayFollowCalendar(Definition definition, string stepOrSpan)
    {
        var node = definition.Nodes.GetValueOrDefault(stepOrSpan);
        var span = definition.Spans.FirstOrDefault(candidate => candidate.Id == stepOrSpan);
        List<Term?> formulas = [span?.Due, node?.WaitsUntil];
        if (node is HumanStep step)
        {
            formulas.Add(step.Deadline?.Due);
            formulas.AddRange(step.Parts.Select(part => part.Due));
            formulas.AddRange(step.Outcomes.Select(outcome => outcome.ByItself));
        }
        return formulas.Any(formula => ReadsCalendar(definition, formula));
    }

    /// <summary>Whether the step can have a timer that is counted by a rule: the end of a written vote, or a reminder of a row.</summary>
    public static bool HasCountedTimers(Definition definition, string step) =>
        definition.Nodes.GetValueOrDefault(step)
            is HumanStep { Voters: not null }
                or HumanStep { Reminders.IsEmpty: false };

    /// <summary>Whether the formula counts working days, or reads another deadline, which may count them too.</summary>
    internal static bool ReadsCalendar(Definition definition, Term? formula) =>
        formula is not null
        && (
            ReadsPathUnder(definition, formula, "deadline")
            || WithNamedTerms(definition, formula).Any(CountsWorkingDays)
        );

    /// <summary>Whether the formula, or a term that it depends on, reads a path with this first segment.</summary>
    internal static bool ReadsPathUnder(Definition definition, Term formula, string head) =>
        WithNamedTerms(definition, formula)
            .SelectMany(term => term.References)
            .Any(reference => !reference.IsRule && reference.Name.StartsWith($"{head}.", StringComparison.Ordinal));

    private static bool CountsWorkingDays(Term term) => term.UsesWorkingDays || term.Operands.Any(CountsWorkingDays);

    private static IEnumerable<Term> WithNamedTerms(Definition definition, Term formula)
    {
        var seen = new HashSet<string>();
        var open = new Stack<Term>([formula]);
        while (open.TryPop(out var term))
        {
            yield return term;
            foreach (var name in definition.TermsNamedBy(term).Where(seen.Add))
                open.Push(definition.Terms[name]);
        }
    }
}
