using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Who is competent: what the table says on a day, and what the ballots so far have come to.</summary>
internal sealed class CaseCompetence(Run run) : RunPart(run)
{
    private readonly RecursionGuard termOfTable = new();

    /// <summary>What the competence table says on that day for the case, after the ballots so far.</summary>
    internal Competence On(DateOnly day)
    {
        // a case that has followed a merger is older than its organisation, and so are its dates
        var founded = Facts.Organisations.Get(State.Organisation).Founded;
        var on = day < founded && State.OpenedAt.Day < founded ? founded : day;
        var table = Facts.Competence.For(
            Definition.Matter,
            PlaceOfMatter(),
            on,
            Facts.Organisations,
            target => IsTarget(target, on),
            TermOf
        );
        return table.IsByGrade ? table.After(LastVoted) : table;
    }

    /// <summary>The row on which a paper of that day stands. Its subject is what he was the day before: the paper itself may end his post.</summary>
    internal Competence? OfPaper(DateOnly on) =>
        Facts.Competence.Find(
            Definition.Matter,
            PlaceOfMatter(),
            on,
            Facts.Organisations,
            target => IsTarget(target, on.AddDays(-1)),
            TermOf
        );

    /// <summary>What the subject is by the register on a day: one of <see cref="CompetenceTargets"/>.</summary>
    internal string? TargetOn(DateOnly on) =>
        Concerned is { } person
            ? CompetenceTargets.Of(person, Facts.Member(person, on)?.State, IsManagedAbove(on), on, Facts.Organisations)
            : null;

    // the post of somebody who sits on the provincial committee may be managed above all the same
    internal bool IsTarget(string target, DateOnly on) =>
        target == CompetenceTargets.ManagedAbove ? IsManagedAbove(on) : target == TargetOn(on);

    private bool IsManagedAbove(DateOnly on) =>
        Concerned is { } person
        && Run.PendingRegister.Records(RecordKinds.PostManagement, person, null)
            .Any(row => row.From <= on && (row.To is not { } last || on <= last));

    /// <summary>A member's case lies at his cell, but it may be the matter of another committee.</summary>
    private OrganisationId PlaceOfMatter()
    {
        if (Definition.MatterAt is not { } path || termOfTable.IsEntered)
            return State.Organisation;
        var named = OutsideTable(new PathTerm(path)).Whole ?? Run.Opening.GivenAtOpening(path).Whole;
        return named is { } id && Facts.Organisations.Find(new OrganisationId(id)) is { } place
            ? place.Id
            : State.Organisation;
    }

    /// <summary>A term that a row asks for. One that asks the table itself is empty there.</summary>
    private Value TermOf(string name) =>
        !termOfTable.IsEntered && Definition.Terms.TryGetValue(name, out var term) ? OutsideTable(term) : Value.Empty;

    private Value OutsideTable(Term term) => termOfTable.Enter(() => term.Of(Values()));

    /// <summary>The last ballot that still counts, or the organisation that has taken the case itself since; null: nobody has voted.</summary>
    internal LastBallot? LastVoted =>
        State
            .Visits.Where(pair => !pair.Value.Lapsed || MeetsAgain(pair.Key, pair.Value))
            .OrderByDescending(pair => pair.Value.Number)
            .Select(pair =>
                Definition.Nodes.GetValueOrDefault(pair.Key) is HumanStep step ? step.Voted(pair.Value)
                : Definition.Interrupts.Any(interrupt => interrupt.Id == pair.Key && interrupt.TakesOver)
                    ? new LastBallot(null, pair.Value.Handler ?? State.Organisation, null, IsDecided: false)
                : null
            )
            .FirstOrDefault(ballot => ballot is not null);

    /// <summary>A meeting did not come about and the step waits for the next one.</summary>
    private bool MeetsAgain(string step, Visit visit) =>
        visit.Outcome == Outcome.NoMeeting && State.Tokens.Values.Any(token => token.Node == step);
}
