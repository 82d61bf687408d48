using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>What was entered waits for a second person, who confirms it or sends it back.</summary>
internal sealed class Confirmations(Run run) : RunPart(run), IWaiting
{
    internal const string SecondPerson = VoteSheetFields.SecondPerson;

    internal static readonly Refusal CannotConfirmOwnCount = new(
        "second-person",
        "Người xác nhận phải là người khác với người đã nhập kết quả.",
        "The result must be confirmed by someone other than the person who entered it."
    );

    private Text MissingSignatureAnswerError(JsonElement form)
    {
        var name = Run.Names.NameOf(GradedFields.PersonIn(form, SecondPerson));
        return new(
            $"Người xác nhận, đồng chí {name}, chưa có tài khoản. Đề nghị cho biết đồng chí ấy đã ký xác nhận trên giấy chưa.",
            $"The second person, {name}, has no account. Say whether they have signed on paper."
        );
    }

    internal PersonId? CheckSecondPerson(JsonElement data, Errors errors)
    {
        if (Value.GetValue(data, SecondPerson).Whole is not { } id)
            return null;
        var person = new PersonId(id);
        if (person == By.Person)
        {
            var notOneself = new Text(
                "Người xác nhận phải là người khác với người nhập kết quả.",
                "The result must be confirmed by someone other than the person entering it."
            );
            // if this is the only error, it is refused with a specific code
            RefuseUnless(!errors.IsEmpty, Refusal.ForField(SecondPerson, "second-person", notOneself));
            errors.Add(SecondPerson, notOneself);
        }
        return person;
    }

    /// <summary>Whether the form names a second person who cannot confirm in the system.</summary>
    internal bool IsOnPaper(HumanStep step, JsonElement form) =>
        step.IsConfirmed
        && Recusal.HolderOf(SecondPerson, new StepContext(Run, step) { Typed = form }) is { } second
        && !Facts.HasAccount(second);

    /// <summary>Whether a count waits for its second person. An officer who enters it from paper has seen their signature.</summary>
    internal bool WaitsFor(PersonId second, WorkItem item, CompleteWorkItem done) =>
        Facts.HasAccount(second) && (done.FromPaper is null || !Run.PaperEntries.IsOfficerFor(item));

    /// <summary>
    /// Returns the step with the question whether a second person without an account has signed on paper.
    /// </summary>
    internal static HumanStep WithQuestion(HumanStep step) =>
        step.IsConfirmed && step.Field(PaperConfirmation.Id) is { } stored
            ? step with
            {
                Fields = step.Fields.Replace(stored, PaperConfirmation.FormField),
            }
            : step;

    /// <summary>
    /// Returns the form as it is recorded. A second person without an account counts as not having signed, unless the
    /// form says that they have.
    /// </summary>
    internal JsonElement WithPaperConfirmation(HumanStep step, JsonElement data, bool mustAnswer, Errors errors)
    {
        if (!step.IsConfirmed)
            return data;
        if (!IsOnPaper(step, data))
            return WithConfirmation(data, null);
        var answer = Value.TextAt(data, PaperConfirmation.Id);
        if (answer is null && mustAnswer && !errors.Has(SecondPerson))
            errors.Add(PaperConfirmation.Id, MissingSignatureAnswerError(data));
        return answer == PaperConfirmation.OnPaper ? data : WithConfirmation(data, PaperConfirmation.NotGiven);
    }

    private static JsonElement WithConfirmation(JsonElement data, string? how)
    {
        if (how == Value.TextAt(data, PaperConfirmation.Id))
            return data;
        return FormFields.Overlay(
            data,
            JsonSerializer.SerializeToElement(new JsonObject { [PaperConfirmation.Id] = how })
        );
    }

    internal Accepted AskToConfirm(WorkItem item, CompleteWorkItem done, PersonId second, Settled settled)
    {
        var name = Facts.Member(second, Today)?.Name ?? "";
        Emit(
            new SheetEntered(
                item.Id,
                new PendingSheet(
                    By.Person ?? default,
                    By.Name,
                    second,
                    done.Data.GetRawText(),
                    done.Comment.TrimOrNull(),
                    item.Assignees
                )
                {
                    Outcome = done.Outcome,
                    Sitting = done.Sitting?.Link,
                    Passages = done.Passages,
                },
                [new Assignee(second, name, Roles.Confirmer, State.Organisation, Routing.AsPerson)]
            )
        );
        foreach (var (code, tick) in done.Dossier)
            Run.Dossier.TickLine(code, tick);
        return Accept(
            new Answer(null, settled.Words, item.Id)
            {
                AtSitting = done.Sitting is null ? null : ItemResult.From(settled),
            }
        );
    }

    /// <summary>Removes second persons who can no longer sign in. If none is left, the sheet goes back with its figures.</summary>
    private void FollowSecondPerson(WorkItem item)
    {
        const string Reason = "Người xác nhận không còn tài khoản. Đề nghị chọn người khác.";
        var remaining = item.Assignees.RemoveAll(assignee => !Facts.HasAccount(assignee.Person));
        if (remaining.Length == item.Assignees.Length)
            return;
        if (!remaining.IsEmpty)
        {
            Emit(Assignment.Assigned(item.Id, "rerouted", remaining, null, null, Reason));
            return;
        }
        SendBack(item, Actor.Clock.Name, Reason);
        Run.Rerouting.UpdateAssignees(State.WorkItems[item.Id], Reason);
    }

    /// <summary>
    /// Whoever entered a sheet may undo that until it is confirmed. What a sitting has decided stays.
    /// </summary>
    internal Accepted TakeBack(WorkItem item)
    {
        var isOfSitting =
            item.Pending!.Sitting is not null || Definition.Step(item.Step) is Meeting { IsSitting: true };
        RefuseUnless(item.Pending.EnteredBy == By.Person && !isOfSitting, Refusal.NothingToTakeBack);
        SendBack(item, By.Name, "Người nhập lấy lại để sửa.");
        Run.Rerouting.UpdateAssignees(State.WorkItems[item.Id], "Người giữ chức danh đã thay đổi.");
        return Accept(Nothing);
    }

    /// <summary>Returns the form, with its figures, to those who entered it.</summary>
    private void SendBack(WorkItem item, string byName, string reason)
    {
        var sheet = item.Pending!;
        var returned = new Returned(item.Step, byName, reason, Now);
        Emit(
            new SheetDisputed(item.Id, default, reason, sheet.First, returned)
            {
                Unconfirmed = JsonElement.Parse(sheet.Data),
            }
        );
        Run.SittingVotes.KeepPlace(item);
    }

    internal Decision Confirm(WorkItem item, HumanStep step, PendingSheet pending, CompleteWorkItem done, string how)
    {
        RefuseUnless(
            By.Person != pending.EnteredBy,
            Refusal.ForField(SecondPerson, CannotConfirmOwnCount.Code, CannotConfirmOwnCount.Sentence)
        );
        switch (done.Outcome)
        {
            case "dispute":
                RequireReason(done.Comment);
                Emit(
                    new SheetDisputed(
                        item.Id,
                        By.Person ?? default,
                        done.Comment!,
                        pending.First,
                        new Returned(step.Id, By.Name, done.Comment!, Now)
                    )
                    {
                        Unconfirmed = JsonElement.Parse(pending.Data),
                    }
                );
                Run.SittingVotes.KeepPlace(item);
                Run.Rerouting.UpdateAssignees(State.WorkItems[item.Id], "Người giữ chức danh đã thay đổi.");
                return Accept(new Answer("dispute", null));
            case "confirm":
                Run.Recusal.RequireRightToConfirm();
                var data = JsonElement.Parse(pending.Data);
                var context = new StepContext(Run, step, item)
                {
                    Typed = data,
                    Chosen = step.Outcomes.FirstOrDefault(outcome => outcome.Id == pending.Outcome),
                };
                var errors = new Errors([]);
                var settled = step.Settle(context, data, errors);
                RefuseOn(errors);
                (data, settled) = Run.Scores.WithComputedPoints(context.Step, data, settled!);
                if (By.Person != pending.Second)
                    data = WithConfirmation(data, PaperConfirmation.ByOther);
                Run.Completion.Write(
                    item,
                    context,
                    settled,
                    done with
                    {
                        Outcome = pending.Outcome,
                        Comment = pending.Comment ?? done.Comment,
                        Data = data,
                        Passages = pending.Passages,
                    },
                    data,
                    how
                );
                return Accept(new Answer(Completion.OutcomeOf(context, settled).Id, settled.Words));
            default:
                return Decision.Refuse(Refusal.UnknownOutcome);
        }
    }

    // The entered sheet stays, and the engine refuses its confirmation until the case is resumed.
    void IWaiting.OnSuspension(string reason) { }

    // The second person finds the sheet as it was.
    void IWaiting.OnResumption(DateOnly suspendedOn, string reason) { }

    // The second person was at the meeting, so the sheet stays with that person.
    void IWaiting.OnMoveToCell(CellMove move) { }

    void IWaiting.OnMoveToVersion(WorkItem item, StepChange change)
    {
        const string Reason = "Phiên bản mới của quy trình đã thay đổi bước này.";
        var isStillConfirmed = change.Step.Id == item.Step && change.Step.IsConfirmed;
        if (item.Pending is not null && !isStillConfirmed)
            SendBack(item, By.Name, Reason);
    }

    // It may go to anybody but the person who entered it. Assignment checks the receiver.
    Refusal? IWaiting.RefusalToHandOver(WorkItem item) => null;

    // A confirmation has no day of its own.
    void IWaiting.OnCalendarChange(string reason) { }

    void IWaiting.OnPeopleChange(WorkItem item, string reason)
    {
        if (item.Pending is not null)
            FollowSecondPerson(item);
    }
}
