using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Completes a step that somebody did on paper. The step's checks, thresholds and deadlines apply as usual.</summary>
internal sealed class PaperEntries(Run run) : RunPart(run)
{
    /// <summary>The path of an error about the person who did the step.</summary>
    internal const string DoneByPath = "paperDoneBy";

    /// <summary>The right through which the typist acts.</summary>
    private const string AsPaper = "paper";

    internal Decision Enter(WorkItem item, CompleteWorkItem done, PaperOrigin origin)
    {
        RefuseUnless(origin.Step == item.Step, Refusal.StaleVersion);
        RefuseUnless(PaperEntryRights.Allows(State, Definition, item), PaperEntryRights.NotFromPaper);
        RefuseUnless(MayEnter(item), PaperEntryRights.NotYours);
        var step = PaperForms.AdaptStep(Definition.Step(item.Step), Definition);
        RefuseUnless(
            FormChecks.ChosenIn(step, done.Outcome) is not { } chosen || PaperEntryRights.Allows(chosen),
            PaperEntryRights.NotFromPaper
        );
        var accepted = Run.Completion.Enter(item, step, done, AsPaper);
        if (accepted.Answer is { Outcome: Answer.Rerouted, Explanation: { } reason })
            return Decision.Refuse(Refusal.ForField(step.EventDate!, PaperEntryRights.NotFromPaper.Code, reason));
        // a step that ends the case counts as a decision, and decisions cannot be entered from paper
        RefuseUnless(!accepted.State.IsClosed, PaperEntryRights.NotFromPaper);
        return accepted;
    }

    internal bool MayEnter(WorkItem item) =>
        By.Person is { } person
        && PaperEntryRights.Allows(State, Definition, item)
        && !Run.Outside.StepOf(item).IsOutside
        && (PaperEntryRights.IsAssignee(item, person) || IsOfficerFor(item));

    internal bool IsOfficerFor(WorkItem item)
    {
        if (By.Person is not { } officer)
            return false;
        var step = Definition.Step(item.Step);
        var handler = Run.Routing.SeatOf(step)?.Organisation
            ?? Run.Routing.HandledAt(step.Who, State.Tokens[item.Token]);
        return PaperEntryRights.IsOfficer(State, Facts.Organisations, officer, handler ?? State.Organisation, Today);
    }

    /// <summary>Returns who may have done the step: those who held its posts on that day, their deputies, and today's assignees.</summary>
    internal PaperAuthor[] AuthorsOf(WorkItem item, DateOnly day)
    {
        var token = State.Tokens[item.Token];
        var tree = Facts.Organisations;
        var holders =
            from who in Definition.Step(item.Step).Who
            where who.Role is not null && who.When?.Holds(Values()) != false
            let place = Run.Routing.PlaceOf(who, Run.Routing.ActingBody(token), Run.Routing.HandlerBefore(token))
            where place is not null
            from role in tree.Roles.StandInChainOf(who.Role!).Prepend(who.Role!)
            from post in tree.PostAt(place.Value, role, day).Concat(tree.PostAt(place.Value, role, Today))
            where post.Person != Concerned || who.Own
            select new PaperAuthor(post.Person, post.Name, post.Role);
        var assignees = item.Assignees.Select(assignee => new PaperAuthor(
            assignee.Person,
            assignee.Name,
            assignee.Role
        ));
        return [.. holders.Concat(assignees).DistinctBy(author => author.Person)];
    }

    internal PaperAuthor? AuthorOf(WorkItem item, PaperOrigin? origin, DateOnly day) =>
        origin is null ? null : AuthorsOf(item, day).FirstOrDefault(author => author.Person == origin.DoneBy);

    /// <summary>Checks what only an entry from paper must say: who did it, the numbers of its papers, and a second signature.</summary>
    /// <param name="typed">the form before the step has filled anything in</param>
    internal void Check(StepContext context, JsonElement typed, PaperOrigin origin, Errors errors)
    {
        if (AuthorOf(context.Item!, origin, context.On) is null)
            errors.Add(DoneByPath, new("Đề nghị chọn người đã làm bước này.", "Choose who did this step."));
        foreach (var paper in context.Step.Issues?.ListUnnumbered(typed) ?? [])
            errors.Add(paper.Path, new("Đề nghị ghi số có trên bản giấy.", "Enter the number that the paper has."));
        if (!context.Step.IsConfirmed)
            return;
        if (
            Value.GetValue(context.Typed, Confirmations.SecondPerson).Whole is { } second
            && second == origin.DoneBy?.Value
        )
            errors.Add(Confirmations.SecondPerson, Confirmations.CannotConfirmOwnCount.Sentence);
        // the second person confirms what the typist has entered, so the record can name nobody else
        var wasDoneByAnother = origin.DoneBy != By.Person && !errors.Has(DoneByPath);
        var secondPersonHasAccount = !Run.Confirmations.IsOnPaper(context.Step, context.Typed);
        if (wasDoneByAnother && secondPersonHasAccount && !IsOfficerFor(context.Item!))
            errors.Add(
                DoneByPath,
                new(
                    "Kết quả biểu quyết do người khác ghi thì người đó hoặc cán bộ tổ chức nhập từ giấy.",
                    "If somebody else recorded this vote, they or an organisation officer must enter it from paper."
                )
            );
        if (Value.TextAt(context.Typed, PaperConfirmation.Id) != PaperConfirmation.OnPaper)
            errors.Add(
                PaperConfirmation.Id,
                new(
                    "Chỉ nhập từ giấy được kết quả mà người thứ hai đã ký.",
                    "A result can be entered from paper only if the second person has signed it."
                )
            );
    }

    internal void Notify(PaperOrigin origin, PaperAuthor author)
    {
        if (origin.Reported.IsEmpty || author.Person == By.Person)
            return;
        var steps = NamesOf(origin.Reported);
        Emit(
            new NoticeSent(
                origin.Step,
                [new(author.Person, author.Name, author.Role)],
                new(
                    $"Hồ sơ {State.Number} ghi việc đồng chí đã làm trên giấy",
                    $"Case {State.Number} records what you did on paper"
                ),
                new(
                    $"{By.Name} đã nhập từ giấy, ghi đồng chí là người làm: {steps.Vi}. "
                        + "Nếu không đúng, đồng chí mở hồ sơ và chọn “Phản đối nội dung nhập từ giấy”.",
                    $"{By.Name} entered these steps from paper as done by you: {steps.En}. "
                        + "If that is wrong, open the case and choose “Object to the entry from paper”."
                )
            )
        );
    }

    /// <summary>Records the objection, and notifies whoever entered the steps, has the case now, or may reopen it.</summary>
    internal Decision RecordObjection(ObjectToPaperEntry objection)
    {
        var steps = PaperEntryRights
            .StepsOf(State, By.Person ?? default)
            .OrderBy(visit => visit.Value.Number)
            .ToArray();
        RefuseUnless(steps.Length > 0, Refusal.NotAllowed);
        RequireReason(objection.Reason);
        var reason = objection.Reason!.Trim();
        var comment = new CommentAdded($"Phản đối nội dung nhập từ giấy: {reason}");
        var isRepeated = Facts.History().Any(entry => entry.Person == By.Person && entry.Events.Contains(comment));
        if (isRepeated)
            return Accept(Nothing);
        Emit(comment);
        var rights = new CorrectionRights(
            State,
            Facts.History(),
            Definition,
            Facts.Organisations,
            By.Person!.Value,
            Today
        );
        var typists = steps.Select(visit => new Recipient(
            visit.Value.By,
            Facts.Organisations.NameOf(visit.Value.By) ?? "",
            "author"
        ));
        var assignees = State
            .WorkItems.Values.Where(item => !Definition.Step(item.Step).Class.IsNeedToKnow())
            .SelectMany(item => item.Assignees)
            .Select(assignee => new Recipient(assignee.Person, assignee.Name, assignee.Role));
        var readers = typists.Concat(assignees).Concat(rights.OfficersWhoReopen(steps[0].Key));
        Emit(
            new NoticeSent(
                steps[0].Key,
                [.. readers.Where(reader => reader.Person != By.Person).DistinctBy(reader => reader.Person)],
                new(
                    $"{By.Name} phản đối nội dung nhập từ giấy của hồ sơ {State.Number}",
                    $"{By.Name} objects to the entry from paper in case {State.Number}"
                ),
                new(reason)
            )
        );
        return Accept(Nothing);
    }

    private Text NamesOf(ImmutableArray<string> steps)
    {
        var labels = steps.Select(step => Definition.Step(step).Label).ToArray();
        return new(
            string.Join("; ", labels.Select(label => label.Vi)),
            string.Join("; ", labels.Select(label => label.En))
        );
    }
}
