using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>
/// Keeps the access list of a restricted case up to date. Every entry records who gains or loses access.
/// </summary>
internal sealed class CaseAccess(Run run) : RunPart(run)
{
    /// <summary>For this long, a person who has just sent something may still see it and undo it.</summary>
    private static readonly TimeSpan GracePeriod = TimeSpan.FromHours(1);

    internal void Update()
    {
        if (State.Circle is null)
            return;
        Run.Involvement.ReassignFromInvolved();
        var previous = State.Circle.Values.ToImmutableArray();
        var rows = State.IsClosed ? GrantsAfterClosing(previous) : GrantsWhileOpen(previous);
        ImmutableArray<AccessGrant> changed =
        [
            .. rows.Where(row => !previous.Contains(row))
                .Select(row => row.Id == 0 ? row with { Id = Run.NextId(), By = By.Name } : row),
        ];
        ImmutableArray<int> removed =
        [
            .. previous.Where(row => rows.All(grant => grant.Id != row.Id)).Select(row => row.Id),
        ];
        if (!changed.IsEmpty || !removed.IsEmpty)
            Emit(new AccessListChanged(changed, removed));
    }

    /// <summary>
    /// Returns the access list of an open case: the people with open work, those admitted for a time, and recent
    /// actors. New rows have no id yet.
    /// </summary>
    private ImmutableArray<AccessGrant> GrantsWhileOpen(ImmutableArray<AccessGrant> previous)
    {
        var excluded = Run.Involvement.Excluded;
        var rows = ImmutableArray.CreateBuilder<AccessGrant>();
        // a case that waits for a day or for a repair stays with the people who had it last
        var needed = State.WorkItems.IsEmpty
            ? previous.Where(row => row is { Until: null, Person: not null })
            : PeopleWithWork();
        foreach (
            var row in needed.Where(row => !excluded.Contains(row.Person!.Value)).Concat(excluded.Select(ExclusionOf))
        )
            if (!rows.Any(row.IsSameAs))
                rows.Add(previous.FirstOrDefault(row.IsSameAs) is { } same ? same with { Until = null } : row);
        rows.AddRange(
            previous.Where(row =>
                row is { Until: not null, Person: { } person }
                && row.GrantsAccessAt(Now)
                && !excluded.Contains(person)
                && rows.All(grant => grant.Id != row.Id)
            )
        );
        foreach (var (person, actedAt) in RecentActors())
        {
            if (excluded.Contains(person) || rows.Any(row => row.Person == person))
                continue;
            var row = previous.FirstOrDefault(row => row.Person == person);
            if (row is null && person == By.Person)
                row = CreateGrant(
                    person,
                    By.Name,
                    By.Role ?? "",
                    By.Organisation ?? State.Organisation,
                    AccessGrant.Handles,
                    null
                );
            if (row is not null)
                rows.Add(row with { Until = actedAt + GracePeriod });
        }
        return [.. rows, .. BoardRows()];
    }

    /// <summary>
    /// Returns who has acted within the grace period, the latest first. They keep the access that they have. Whoever entered a
    /// count has acted when it is confirmed, because its minutes exist only from then on.
    /// </summary>
    private IEnumerable<(PersonId Person, Instant At)> RecentActors()
    {
        if (By.Person is { } actor)
            yield return (actor, Now);
        foreach (var completed in Run.Events.OfType<WorkItemCompleted>())
            if (Run.Before?.WorkItems.GetValueOrDefault(completed.WorkItem)?.Pending is { } confirmed)
                yield return (confirmed.EnteredBy, Now);
        foreach (var visit in State.Visits.Values.OrderByDescending(visit => visit.Number))
            if (visit.At + GracePeriod > Now)
                yield return (visit.By, visit.At);
    }

    /// <summary>
    /// Returns the access list of a closed case. Its last members may read it for a while. After that, the inspection
    /// commission of the deciding body may.
    /// </summary>
    private ImmutableArray<AccessGrant> GrantsAfterClosing(ImmutableArray<AccessGrant> previous)
    {
        if (previous.Any(row => row.As == AccessGrant.Inspects))
            return previous;
        var excluded = Run.Involvement.Excluded;
        var end = Definition.Circle?.AfterClose is { } rule ? EndOf(rule) : Now + GracePeriod;
        ImmutableArray<AccessGrant> people =
        [
            .. excluded.Select(ExclusionOf).Select(row => previous.FirstOrDefault(row.IsSameAs) ?? row),
            .. previous
                .Where(row => row.GrantsAccessAt(Now) && row.Person is { } person && !excluded.Contains(person))
                .Select(row => row with { Until = row.Until is { } sooner && sooner < end ? sooner : end }),
        ];
        if (IsPersonnel)
            return [.. people, .. previous.Where(row => row.As == AccessGrant.Keeps)];
        var lastMeeting = State.Visits.Values.Where(visit => visit.Body is not null).MaxBy(visit => visit.Number);
        var commission = CommissionOf(lastMeeting?.Body?.Organisation ?? State.Organisation);
        return
        [
            .. people,
            new AccessGrant(0, null, "", Roles.InspectionOfficer, commission, AccessGrant.Inspects, null, end),
        ];
    }

    /// <summary>The first moment after the time that a rule gives from today.</summary>
    internal Instant EndOf(string rule) =>
        Instant.StartOf(
            DeadlineArithmetic
                .Due(Today, Facts.Rules.GetValue(rule, Today, Facts.Province).Duration.Duration, Calendar)
                .AddDays(1)
        );

    internal AccessGrant CreateGrant(
        PersonId person,
        string name,
        string role,
        OrganisationId organisation,
        string @as,
        string? step
    ) => new(0, person, name, role, organisation, @as, step, Now);

    /// <summary>Creates the row that excludes an involved person by name, so that no future post gives that person access.</summary>
    private AccessGrant ExclusionOf(PersonId person) =>
        CreateGrant(
            person,
            person == Concerned ? State.Subject.Name : Run.Names.NameOf(person),
            "",
            State.Organisation,
            AccessGrant.Involved,
            null
        );

    private IEnumerable<AccessGrant> PeopleWithWork()
    {
        // a person whom the case names works for the inspection commission that named that person
        var commission = IsPersonnel ? OrganisationBoards().First() : CommissionOf(State.Organisation);
        foreach (var item in State.WorkItems.Values)
        {
            foreach (var assignee in item.Assignees)
                yield return AssigneeGrant(
                    assignee,
                    assignee.How == Routing.AsPerson ? commission : assignee.Organisation
                );
            // delegated work and a disputed count both go back, so the people who had them keep their access
            if (item.DelegatedBy is { } delegator && item.Assignees is [.., var colleague])
                yield return CreateGrant(
                    delegator,
                    Run.Names.NameOf(delegator),
                    Roles.PostOf(colleague.Role),
                    colleague.Organisation,
                    AccessGrant.Handles,
                    item.Step
                );
            if (item.Pending is { } sheet)
            {
                foreach (var assignee in sheet.First.Where(first => first.Person == sheet.EnteredBy))
                    yield return AssigneeGrant(assignee, assignee.Organisation);
                foreach (var duty in IsPersonnel ? [] : MeetingDuties)
                    if (Value.GetValue(JsonElement.Parse(sheet.Data), duty).Whole is { } personId)
                        yield return NamedPersonGrant(new(personId), duty);
            }
            foreach (var path in Definition.Circle?.Knows.GetValueOrDefault(item.Step, []) ?? [])
            foreach (var person in PeopleAt(path))
                yield return NamedPersonGrant(person, path.Split('.')[^1]);

            AccessGrant AssigneeGrant(Assignee assignee, OrganisationId organisation) =>
                CreateGrant(
                    assignee.Person,
                    assignee.Name,
                    assignee.Role,
                    organisation,
                    AccessGrant.Handles,
                    item.Step
                );

            AccessGrant NamedPersonGrant(PersonId person, string role) =>
                CreateGrant(person, Run.Names.NameOf(person), role, commission, AccessGrant.Named, item.Step);
        }
    }

    private static readonly string[] MeetingDuties = [VoteSheetFields.Chair, VoteSheetFields.MinutesTaker];

    /// <summary>Returns the people named at a path: one person, or everybody in the rows of a repeat.</summary>
    internal IEnumerable<PersonId> PeopleAt(string path)
    {
        var columns =
            path.Split('.', 2) is [var step, var rest]
            && Definition.Nodes.GetValueOrDefault(step) is HumanStep human
            && human.Field(rest) is { Type: FieldType.Repeat } rows
                ? rows.Fields.Where(field => field.Type == FieldType.Member).Select(field => field.Id).ToArray()
                : [];
        return Values()
            .GetValue(path)
            .Items.SelectMany(value =>
                value is ObjectValue row
                    ? columns.Select(column => Value.GetValue(row.Json, column).Whole)
                    : [value.Whole]
            )
            .OfType<int>()
            .Select(id => new PersonId(id));
    }

    /// <summary>Whether a person has access to the case. Always true for the system, and for a case without an access list.</summary>
    internal bool HasAccess(PersonId? person) =>
        State.Circle is not { } circle
        || person is not { } id
        || !Run.Involvement.Excluded.Contains(id)
            && (
                State.WorkItems.Values.Any(item => item.Assignees.Any(assignee => assignee.Person == id))
                || circle.Values.Any(row =>
                    row.GrantsAccessAt(Now) && (row.Person == id || row.Person is null && HoldsPostOf(id, row))
                )
            );

    private bool HoldsPostOf(PersonId person, AccessGrant row) =>
        Facts
            .Organisations.PostsOf(person, Today)
            .Where(post => post.Organisation == row.Organisation)
            .Any(post =>
                row.As == AccessGrant.Keeps
                    ? Roles.IsOfBoard(post.Role)
                    : Facts.Organisations.Roles.IsInspection(post.Role)
            );

    private OrganisationId CommissionOf(OrganisationId organisation) =>
        Facts.Organisations.CommissionOf(organisation, Today);

    /// <summary>
    /// Removes recipients without access from an email. A reminder that has no recipient left goes to the step's handlers.
    /// </summary>
    internal CaseEvent RestrictRecipients(CaseEvent @event) =>
        @event switch
        {
            Reminded reminded => reminded with
            {
                To = WithAccess(reminded.To) is { IsEmpty: false } known ? known : HandlersOf(reminded.Deadline),
            },
            NoticeSent notice => notice with { To = WithAccess(notice.To) },
            MeetingCalled called => called with { To = WithAccess(called.To) },
            _ => @event,
        };

    private ImmutableArray<Recipient> WithAccess(ImmutableArray<Recipient> to) =>
        [.. to.Where(recipient => HasAccess(recipient.Person))];

    private ImmutableArray<Recipient> HandlersOf(int deadline) =>
        State.Deadlines.GetValueOrDefault(deadline)?.WorkItem is { } item
        && State.WorkItems.TryGetValue(item, out var open)
            ? [.. open.Assignees.Select(assignee => new Recipient(assignee.Person, assignee.Name, "handler"))]
            : [];

    internal bool IsPersonnel => Definition.Circle is { IsPersonnel: true };

    internal bool IsReview => State.Class.IsNeedToKnow() && !IsPersonnel;

    /// <summary>The rows that give the organisation boards (personnel departments) access to a personnel case.</summary>
    private IEnumerable<AccessGrant> BoardRows() =>
        from board in IsPersonnel ? OrganisationBoards() : []
        let row = new AccessGrant(0, null, "", Roles.OrganisationOfficer, board, AccessGrant.Keeps, null, Now)
        select State.Circle!.Values.FirstOrDefault(row.IsSameAs) ?? row;

    /// <summary>The proposer and the decider; without a row of the competence table, the grassroots committee.</summary>
    private IEnumerable<OrganisationId> OrganisationBoards() =>
        Run.Competence.FindForPaper(State.EventDate) is { } table
            ? new[] { table.Proposer ?? table.Decider, table.Decider }.Distinct()
            : [Run.Routing.PlaceOf(Places.Grassroots)!.Value];

    /// <summary>Discloses the steps that were secret until this step or outcome, and lowers the case's class if that ends here too.</summary>
    internal void Disclose(string step, string outcome)
    {
        ImmutableArray<string> open =
        [
            .. Definition
                .HumanSteps.Where(node =>
                    node.SecretUntil is { } until
                    && (until == step || until == $"{step}.{outcome}")
                    && State.Disclosed?.Contains(node.Id) != true
                )
                .Select(node => node.Id),
        ];
        if (!open.IsEmpty)
            Emit(new Disclosed(open));
        if (Definition.Passing is { } passing && passing.EndsWith(step, outcome) && State.Class > passing.Then)
            Emit(new ClassEased(passing.Then));
    }
}
