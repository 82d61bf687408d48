using System.Text.Json;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Who is competent: what the table says on a day, and what the ballots so far have come to.</summary>
internal sealed partial class Run
{
    /// <summary>What the competence table says on that day for the case, after the ballots so far.</summary>
    internal Competence CompetenceOn(DateOnly day)
    {
        // a case that has followed a merger is older than its organisation, and so are its dates
        var founded = facts.Organisations.Get(State.Organisation).Founded;
        var on = day < founded && State.OpenedAt.Day < founded ? founded : day;
        var table = facts.Competence.For(
            definition.Matter,
            PlaceOfMatter(),
            on,
            facts.Organisations,
            target => IsTarget(target, on),
            TermOf
        );
        return table.IsByGrade ? table.After(LastVoted) : table;
    }

    /// <summary>The row on which a paper of that day stands. Its subject is what he was the day before: the paper itself may end his post.</summary>
    internal Competence? CompetenceOfPaper(DateOnly on) =>
        facts.Competence.Find(
            definition.Matter,
            PlaceOfMatter(),
            on,
            facts.Organisations,
            target => IsTarget(target, on.AddDays(-1)),
            TermOf
        );

    /// <summary>What the subject is by the register on a day: one of <see cref="CompetenceTargets"/>.</summary>
    internal string? TargetOn(DateOnly on) =>
        Concerned is { } person
            ? CompetenceTargets.Of(person, facts.Member(person, on)?.State, IsManagedAbove(on), on, facts.Organisations)
            : null;

    // the post of somebody who sits on the provincial committee may be managed above all the same
    private bool IsTarget(string target, DateOnly on) =>
        target == CompetenceTargets.ManagedAbove ? IsManagedAbove(on) : target == TargetOn(on);

    private bool IsManagedAbove(DateOnly on) =>
        Concerned is { } person
        && Records(RecordKinds.PostManagement, person, null)
            .Any(row => row.From <= on && (row.To is not { } last || on <= last));

    /// <summary>A member's case lies at his cell, but it may be the matter of another committee.</summary>
    private OrganisationId PlaceOfMatter()
    {
        if (definition.MatterAt is not { } path || reading)
            return State.Organisation;
        var named = OutsideTable(new PathTerm(path)).Whole ?? GivenAtOpening(path).Whole;
        return named is { } id && facts.Organisations.Find(new OrganisationId(id)) is { } place
            ? place.Id
            : State.Organisation;
    }

    /// <summary>What a field of the first form starts with, until that form is sent.</summary>
    private Value GivenAtOpening(string path) =>
        path.Split('.') is [var step, var field]
        && definition.Nodes.ContainsKey(step)
        && (prefill ?? State.WorkItems.Values.FirstOrDefault(item => item.Step == step)?.Prefill) is { } form
            ? Value.At(form, field)
            : Value.Empty;

    /// <summary>Where a field names the place of the matter and nobody has given it, it is the committee for which the opener works.</summary>
    private JsonElement WithOpenersCommittee(JsonElement given)
    {
        if (
            definition.MatterAt?.Split('.') is not [_, var field]
            || !Value.At(given, field).IsEmpty
            || by.Organisation is not { } office
        )
            return given;
        var tree = facts.Organisations;
        if (!tree.IsWithin(State.Organisation, office, Today) || OrganisationTypes.IsCell(tree.TypeAt(office, Today)))
            return given;
        return FormFields.Over(
            given,
            JsonSerializer.SerializeToElement(new Dictionary<string, int> { [field] = office.Value })
        );
    }

    private bool reading;

    /// <summary>A term that a row asks for. One that asks the table itself is empty there.</summary>
    private Value TermOf(string name) =>
        !reading && definition.Terms.TryGetValue(name, out var term) ? OutsideTable(term) : Value.Empty;

    private Value OutsideTable(Term term)
    {
        reading = true;
        try
        {
            return term.Of(Values());
        }
        finally
        {
            reading = false;
        }
    }

    /// <summary>The last ballot that still counts, or the organisation that has taken the case itself since; null: nobody has voted.</summary>
    internal LastBallot? LastVoted =>
        State
            .Visits.Where(one => !one.Value.Lapsed || MeetsAgain(one.Key, one.Value))
            .OrderByDescending(one => one.Value.Number)
            .Select(one =>
                definition.Nodes.GetValueOrDefault(one.Key) is HumanStep step ? step.Voted(one.Value)
                : definition.Interrupts.Any(interrupt => interrupt.Id == one.Key && interrupt.TakesOver)
                    ? new LastBallot(null, one.Value.Handler ?? State.Organisation, null, IsDecided: false)
                : null
            )
            .FirstOrDefault(ballot => ballot is not null);

    /// <summary>A meeting did not come about and the step waits for the next one.</summary>
    private bool MeetsAgain(string step, Visit visit) =>
        visit.Outcome == Outcome.NoMeeting && State.Tokens.Values.Any(token => token.Node == step);

    /// <summary>The organisation that handles a work item through whoever does it now: that of the body or the post, whoever stands in for its holder. Null: the case's own.</summary>
    private OrganisationId? HandledAt(WorkItem item, HumanStep step, Seat? seat)
    {
        var place = seat?.Organisation
            ?? (
                item.Assignees.FirstOrDefault(one => one.Person == by.Person) is { How: not Holder.OnBehalf } own
                    ? own.Organisation
                    : HandledAt(step.Who, State.Tokens[item.Token])
            );
        return place == State.Organisation ? null : place;
    }

    /// <summary>The same of those who may do something; on behalf of a post it is still done where the post is.</summary>
    private OrganisationId? HandledAt(IEnumerable<Who> who, Token? token)
    {
        var (acting, before) = token is null ? (null, null) : (ActingBody(token), HandlerBefore(token));
        Who[] posts = [.. who.Where(one => one.Role is not null && one.When?.Holds(Values()) != false)];
        var post = posts.FirstOrDefault(one =>
            Assignees(one, acting, before).Any(assignee => assignee.Person == by.Person)
        ) ?? posts.FirstOrDefault();
        return
            post is not null
            && PlaceOf(post.Of ?? Places.Cell, acting, before) is { } place
            && place != State.Organisation
            ? place
            : null;
    }

    /// <summary>The organisation that handled the step, or raised the event, from which the token came.</summary>
    private OrganisationId? HandlerBefore(Token token) =>
        (token.From ?? token.Via) is { } step && State.Visits.TryGetValue(step, out var visit)
            ? visit.Handler ?? State.Organisation
            : null;
}
