using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Finds the competent bodies from the competence table on a day and from the ballots so far.</summary>
internal sealed class CaseCompetence(Run run) : RunPart(run)
{
    private readonly RecursionGuard termGuard = new();

    /// <summary>What the competence table says on that day for the case, after the ballots so far.</summary>
    internal Competence On(DateOnly day)
    {
        // a case that moved with a merger is older than its new organisation, and so are its dates
        var founded = Facts.Organisations.Get(State.Organisation).Founded;
        var on = day < founded && State.OpenedAt.Day < founded ? founded : day;
        var table = Facts.Competence.For(
            Definition.Matter,
            PlaceOfMatter(),
            on,
            Facts.Organisations,
            TargetTestOn(on),
            TermReader()
        );
        return table.IsByGrade ? table.AfterBallot(LastVoted) : table;
    }

    /// <summary>
    /// Returns the competence row for a paper of that day, after the ballots so far. The subject's category is that of
    /// the day before, because the paper itself may end the subject's post.
    /// </summary>
    internal Competence? FindForPaper(DateOnly on)
    {
        // on the register's first day, it may not know the day before
        var dayBefore = on.AddDays(-1);
        var categoryDay = TargetOn(dayBefore) is null ? on : dayBefore;
        return Facts
            .Competence.Find(
                Definition.Matter,
                PlaceOfMatter(),
                on,
                Facts.Organisations,
                TargetTestOn(categoryDay),
                TermReader()
            )
            ?.AfterBallot(LastVoted);
    }

    /// <summary>Returns the subject's category in the register on a day: one of <see cref="CompetenceTargets"/>.</summary>
    internal string? TargetOn(DateOnly on) =>
        Concerned is { } person
            ? CompetenceTargets.Find(
                person,
                Facts.Member(person, on)?.State,
                IsManagedAbove(on),
                on,
                Facts.Organisations
            )
            : null;

    /// <summary>Returns a test of the subject's category, for one search of the table. It reads the register once for all rows.</summary>
    internal Func<string, bool> TargetTestOn(DateOnly on)
    {
        var category = new Lazy<string?>(() => TargetOn(on), LazyThreadSafetyMode.None);
        bool? isManagedAbove = null;
        // a member of the provincial committee may also hold a post that the level above manages
        return target =>
            target == CompetenceTargets.ManagedAbove ? isManagedAbove ??= IsManagedAbove(on) : target == category.Value;
    }

    private bool IsManagedAbove(DateOnly on) =>
        Concerned is { } person
        && Run.PendingRegister.Records(RecordKinds.PostManagement, person, null)
            .Any(row => row.From <= on && (row.To is not { } last || on <= last));

    /// <summary>
    /// Returns the organisation for which competence is looked up. A member's case belongs to the cell, but may be
    /// another committee's matter.
    /// </summary>
    private OrganisationId PlaceOfMatter()
    {
        if (Definition.MatterAt is not { } path || termGuard.IsEntered)
            return State.Organisation;
        var named = EvaluateGuarded(new PathTerm(path)).Whole ?? Run.Opening.GivenAtOpening(path).Whole;
        return named is { } id && Facts.Organisations.Find(new OrganisationId(id)) is { } place
            ? place.Id
            : State.Organisation;
    }

    /// <summary>Returns the terms for one search of the table. Each is evaluated once for all rows.</summary>
    private Func<string, Value> TermReader()
    {
        var known = new Dictionary<string, Value>();
        return name => known.TryGetValue(name, out var value) ? value : known[name] = TermOf(name);
    }

    /// <summary>Evaluates a term that a row of the table needs. A term that reads the table itself is empty here.</summary>
    private Value TermOf(string name) =>
        !termGuard.IsEntered && Definition.Terms.TryGetValue(name, out var term) ? EvaluateGuarded(term) : Value.Empty;

    private Value EvaluateGuarded(Term term) => termGuard.Enter(() => term.Evaluate(Values()));

    /// <summary>The last ballot that still counts, or the organisation that has taken over the case since; null: nobody has voted.</summary>
    internal LastBallot? LastVoted =>
        State
            .Visits.Where(pair => !pair.Value.Lapsed || MeetsAgain(pair.Key, pair.Value))
            .OrderByDescending(pair => pair.Value.Number)
            .Select(pair => BallotAt(pair.Key, pair.Value))
            .FirstOrDefault(ballot => ballot is not null);

    private LastBallot? BallotAt(string stepOrInterrupt, Visit visit)
    {
        if (Definition.Nodes.GetValueOrDefault(stepOrInterrupt) is HumanStep step)
            return step.BallotOf(visit);
        var isTakeover = Definition.Interrupts.Any(interrupt => interrupt.Id == stepOrInterrupt && interrupt.TakesOver);
        return isTakeover ? new LastBallot(null, visit.Handler ?? State.Organisation, null, IsDecided: false) : null;
    }

    /// <summary>Whether a meeting did not take place and the step waits for the next one.</summary>
    private bool MeetsAgain(string step, Visit visit) =>
        visit.Outcome == Outcome.NoMeeting && State.Tokens.Values.Any(token => token.Node == step);
}
