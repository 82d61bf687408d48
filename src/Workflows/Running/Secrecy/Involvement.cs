using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>
/// Keeps involved people from getting work in a restricted case. The head of a body that handles the case, or may
/// take it over, is admitted after giving a reason.
/// </summary>
internal sealed class Involvement(Run run) : RunPart(run)
{
    /// <summary>The id of the rule that says for how long such a head is admitted.</summary>
    internal const string HeadAccessRule = "circle.head";

    internal Decision RequestAccess(AskToKnow ask)
    {
        var post =
            By.Person is { } actor && State is { Circle: not null, IsClosed: false } && !Excluded.Contains(actor)
                ? HeadingPost(actor) ?? PostAbove(actor)
                : null;
        RefuseUnless(post is not null, Refusal.NoSuchCase);
        RefuseUnless(
            !string.IsNullOrWhiteSpace(ask.Reason),
            Refusal.ForField(
                "reason",
                Refusal.ReasonMissing.Code,
                new("Đồng chí nêu lý do cần biết hồ sơ này.", "Explain why you need access.")
            )
        );
        if (Remarks.TooLong(ask.Reason) is { } tooLong)
            return Decision.Refuse(tooLong);
        var earlierGrantIds = State
            .Circle!.Values.Where(row => row.As == AccessGrant.Asked && row.Person == By.Person)
            .Select(row => row.Id);
        Emit(
            new AccessListChanged(
                [
                    Run.Access.CreateGrant(
                        post!.Person,
                        post.Name,
                        post.Role,
                        post.Organisation,
                        AccessGrant.Asked,
                        null
                    ) with
                    {
                        Id = Run.NextId(),
                        Until = Run.Access.EndOf(HeadAccessRule),
                        Why = ask.Reason!.Trim(),
                        By = By.Name,
                    },
                ],
                [.. earlierGrantIds]
            )
        );
        return Accept(Nothing);
    }

    /// <summary>The post through which somebody heads a body that has work in the case.</summary>
    private Position? HeadingPost(PersonId person) =>
        Facts
            .Organisations.PostsOf(person, Today)
            .FirstOrDefault(post =>
                State.Circle!.Values.Any(row =>
                    row.GrantsAccessAt(Now) && row.IsHeadedBy(post.Role, post.Organisation, Facts.Organisations.Roles)
                )
            );

    /// <summary>The inspection post of a body above that may take the case over, as the workflow says.</summary>
    private Position? PostAbove(PersonId person) =>
        FindAmongInterruptActors(Definition.Interrupts.Where(interrupt => interrupt.TakesOver), person) is { } assignee
            ? Facts
                .Organisations.PostsOf(person, Today)
                .FirstOrDefault(post =>
                    post.Role == assignee.Role
                    && post.Organisation == assignee.Organisation
                    && Facts.Organisations.Roles.IsInspection(post.Role)
                )
            : null;

    private Assignee? FindAmongInterruptActors(IEnumerable<Interrupt> interrupts, PersonId person) =>
        interrupts
            .SelectMany(interrupt => interrupt.Who)
            .SelectMany(who => Run.Routing.Assignees(who, null))
            .FirstOrDefault(assignee => assignee.Person == person);

    /// <summary>Whether the actor has access to the case. A post that the workflow names for interrupts may raise one without access.</summary>
    internal bool Admits(Command command) =>
        Run.Access.HasAccess(command.By.Person)
        || command is InterruptCommand { By.Person: { } person }
            && !Excluded.Contains(person)
            && FindAmongInterruptActors(Definition.Interrupts, person) is not null;

    /// <summary>Reassigns the open work of anybody who turns out to be involved.</summary>
    internal void ReassignFromInvolved()
    {
        var excluded = Excluded;
        foreach (var item in State.WorkItems.Values)
        {
            if (item.Assignees.FirstOrDefault(assignee => excluded.Contains(assignee.Person)) is not { } involved)
                continue;
            var reason = Refusal.Involved(involved.Name).Sentence.Vi;
            var others = Run.Routing.Assignees(Definition.Step(item.Step), State.Tokens[item.Token]);
            if (item.Pending is { } sheet)
            {
                Emit(
                    new SheetDisputed(
                        item.Id,
                        By.Person ?? default,
                        reason,
                        sheet.First.All(assignee => excluded.Contains(assignee.Person))
                            ? others
                            : [.. sheet.First.Where(assignee => !excluded.Contains(assignee.Person))],
                        new Returned(item.Step, By.Name, reason, Now)
                    )
                );
                continue;
            }
            Emit(
                new WorkItemAssigned(
                    item.Id,
                    "rerouted",
                    others,
                    others.Any(assignee => assignee.Person == item.ClaimedBy) ? item.ClaimedBy : null,
                    null,
                    reason
                )
            );
            Run.SharedSheets.FollowSheet(State.WorkItems[item.Id]);
        }
    }

    /// <summary>Checks that a form gives no involved person work in the case or access to it.</summary>
    internal void CheckInvolved(HumanStep step, JsonElement data, Errors errors)
    {
        if (State.Circle is null)
            return;
        var excluded = Excluded;
        var named = Definition
            .HumanSteps.SelectMany(node => node.Who)
            .Select(who => who.Person)
            .OfType<string>()
            .Concat(Definition.Circle?.Knows.Values.SelectMany(paths => paths) ?? [])
            .Where(path => path.StartsWith($"{step.Id}.", StringComparison.Ordinal))
            .Select(path => path[(step.Id.Length + 1)..])
            .Concat(Recusal.Duties);
        foreach (var field in named.Distinct().Select(step.Field).OfType<Field>())
        {
            if (field.Type == FieldType.Member)
                Refuse(field.Id, Value.GetValue(data, field.Id));
            if (field.Type != FieldType.Repeat)
                continue;
            foreach (var (index, row) in Value.GetValue(data, field.Id).Items.OfType<ObjectValue>().Index())
            foreach (var column in field.Fields.Where(column => column.Type == FieldType.Member))
                Refuse(
                    string.Create(CultureInfo.InvariantCulture, $"{field.Id}[{index}].{column.Id}"),
                    Value.GetValue(row.Json, column.Id)
                );
        }

        void Refuse(string path, Value value)
        {
            if (value.Whole is { } id && excluded.Contains(new PersonId(id)) && !errors.Has(path))
                errors.Add(path, Refusal.Involved(Run.Names.NameOf(new PersonId(id))).Sentence);
        }
    }

    /// <summary>The people who may handle nothing in this case: the subject and the others who are involved.</summary>
    internal ImmutableHashSet<PersonId> Excluded
    {
        get
        {
            ImmutableHashSet<PersonId> concerned = Concerned is { } person ? [person] : [];
            return State.Circle is null || Definition.Circle is not { } circle
                ? concerned
                : concerned.Union(circle.Never.SelectMany(Run.Access.PeopleAt));
        }
    }
}
