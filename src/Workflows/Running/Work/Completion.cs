using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Completing a work item: what was typed is checked as a whole, then written, then the token moves.</summary>
internal sealed class Completion(Run run) : RunPart(run)
{
    private const string MainStepDoneReason = "Bước chính đã xong.";

    internal Decision Complete(CompleteWorkItem done)
    {
        var item = Run.WorkItems.Require(done.WorkItem);
        RefuseUnless(done.Version is null || done.Version == item.Version, Refusal.StaleVersion);
        var step = Run.Outside.StepOf(item);
        if (done.Sitting is { } call)
            return Run.SittingVotes.VoteAtSitting(item, step, done, call);
        if (done.FromPaper is { } origin)
            return Run.PaperEntries.Enter(item, done, origin);
        var how = Run.Rights.RequireRightTo(item, step);

        return item.Pending is { } pending
            ? Run.Confirmations.Confirm(item, step, pending, done, how)
            : Enter(item, step, done, how);
    }

    internal Accepted Enter(WorkItem item, HumanStep step, CompleteWorkItem sent, string how)
    {
        var form = Run.Submissions.Read(item, step, sent);
        var (currentStep, context, done, _, errors) = form;
        var hasValidDate = currentStep.EventDate is not { } dateField || !errors.Has(dateField);
        if (hasValidDate && Run.Routing.Reroute(item, step, context.On) is { } rerouted)
            return rerouted;

        var (settled, data) = Run.Submissions.Settle(step, form);
        Run.Recusal.Check(currentStep, data, errors);
        done = done with { Passages = TypedPassages.Read(done.Passages, errors) };
        var second = step.IsConfirmed ? Run.Confirmations.CheckSecondPerson(data, errors) : null;
        if (done.FromPaper is { } origin)
            Run.PaperEntries.Check(context, sent.Data, origin, errors);
        else
            data = Run.Confirmations.WithPaperConfirmation(step, data, mustAnswer: done.IsFromPage, errors);
        var standIn = Run.Recusal.WhoEntersInstead(step, done, data, errors);
        Submissions.RefuseIfWrong(form);

        if (standIn is not null)
            return Run.Recusal.PassOn(item, standIn.Value, done with { Data = data });
        if (second is { } person && Run.Confirmations.WaitsFor(person, item, done))
            return Run.Confirmations.AskToConfirm(item, done with { Data = data }, person, settled!);
        var author = Run.PaperEntries.AuthorOf(item, done.FromPaper, context.On);
        Write(item, context, settled!, done, data, how, author);
        if (author is not null)
            Run.PaperEntries.Notify(done.FromPaper!, author);
        return Accept(
            new Answer(OutcomeOf(context, settled!).Id, settled!.Words)
            {
                AtSitting = done.Sitting is null ? null : ItemResult.From(settled),
            }
        );
    }

    /// <summary>Returns the step's outcome. If only a part was finished, that part takes the place of the outcome.</summary>
    internal static Outcome OutcomeOf(StepContext context, Settled settled)
    {
        var id = settled.Next is null ? settled.Outcome! : context.Part!.Id;
        return context.Step.Outcome(id) ?? new Outcome(id, new Text(id));
    }

    /// <summary>Writes a completion, always in this order: dossier, deadlines, the visit, papers, register, spans, paths.</summary>
    internal void Write(
        WorkItem item,
        StepContext context,
        Settled settled,
        CompleteWorkItem done,
        JsonElement data,
        string how,
        PaperAuthor? paperAuthor = null
    )
    {
        var step = context.Step;
        data = step.DataToStore(data, settled);
        var outcome = OutcomeOf(context, settled);
        var token = State.Tokens[item.Token];
        var seat = context.Step.Seat(context);
        var on = Run.EventDateOf(step, data);
        var reason = FormChecks.BreachReason(data, done);
        TickDossier(step, outcome, done, on);
        var staysAtStep = settled.Next is not null || outcome.SuspendsUntil is not null;
        var target = staysAtStep ? step.Id : Run.FormChecks.ReturnTarget(step, outcome, done.ReturnTo);
        var ending = new Ending(item, token, step, outcome, data, on, target, reason, done.Comment);
        EndTimers(ending, context);
        Emit(
            new WorkItemCompleted(
                item.Id,
                step.Id,
                outcome.Id,
                data,
                on,
                Now,
                By.Person ?? default,
                how,
                token.From,
                done.Comment.TrimOrNull(),
                target,
                settled.Vote
            )
            {
                Next = settled.Next,
                Record = settled.Record,
                Words = settled.Vote is null ? settled.Words : null,
                Seat = settled.Vote is null ? seat : null,
                Handler = Run.Routing.HandledAt(item, step, seat),
                PrintedFor = context.PrintsFor,
                OnSheet = done.OnSheet && item.Together is not null,
                Sitting = Run.SittingVotes.SittingOfVote(item, done, on),
                Passages = done.Passages,
                PaperAuthor = paperAuthor,
                PrintsNothing = settled.PrintsNothing,
            }
        );
        Run.Names.NameCase(step);
        Run.Names.FollowRename(step);
        foreach (var @event in settled.Brings)
            Emit(@event);
        if (settled.Next is null)
            Leave(ending);
        else
            OpenNextPart(token, step, outcome, data);
    }

    /// <summary>How one visit of a step ends.</summary>
    /// <param name="Target">the step to which the case returns, or this step if the case stays; null: it follows the lines</param>
    private sealed record Ending(
        WorkItem Item,
        Token Token,
        HumanStep Step,
        Outcome Outcome,
        JsonElement Data,
        DateOnly On,
        string? Target,
        string? BreachReason,
        string? Comment
    );

    private bool LoopsBack(Ending ending) =>
        (ending.Target ?? OnlyNextNode(ending.Step.Id, ending.Outcome)) == ending.Step.Id;

    private void EndTimers(Ending ending, StepContext context)
    {
        Run.Reminders.EndReminders(ending.Item);
        // a step that loops back keeps its deadline, unless it is postponed to another day and counted from there
        var isPutOff = ending.Outcome is { ReturnsToItself: true, Unfinished: true };
        if (ending.Outcome.Supplement)
            Run.Deadlines.PauseForSupplement(ending.Item, ending.On);
        else if (LoopsBack(ending) && context.Part?.Due is null && !isPutOff)
            Run.WorkItems.PassOn(ending.Item);
        else
            Run.Deadlines.EndFor(ending.Item, ending.On, ending.BreachReason);
    }

    /// <summary>Applies the outcome to the spans and the register, and then moves on, unless the register refuses the change.</summary>
    private void Leave(Ending ending)
    {
        var (item, token, step, outcome, data, on, target, breachReason, _) = ending;
        Run.Campaigns.EndConsultationBefore(token);
        Run.Access.Disclose(step.Id, outcome.Id);
        Run.Spans.EndAt(step.Id, on, breachReason, outcome.Id);
        var values = Values(step, data, outcome.Id);
        Lapse(outcome, target, token);
        Run.Spans.StartAt(step.Id, values);
        var effects = step.Effects.Where(effect => effect.On is null || effect.On == outcome.Id);
        if (Run.Effects.ChangeRegister(token, step.Id, effects, Run.ValuesOnDayOf(step, data, outcome.Id)))
            MoveOn(ending, values);
        else
            Run.CloseSidePaths(item.Id, MainStepDoneReason);
        Run.Settle();
    }

    private void MoveOn(Ending ending, IValues values)
    {
        var (item, token, step, outcome, data, on, target, _, comment) = ending;
        Run.Sequels.Open(step.Id, outcome.Opens, values);
        if (outcome.Joins is { } joined)
            Run.Joining.HandOver(step, joined, data);
        if (token.Host is { } host)
            ActOnHost(host, outcome, values);
        if (outcome.MovesTo is { } field && values.GetValue(field).Number is { } moved)
            Run.Moves.Relocate(new OrganisationId((int)moved), on, new(outcome.Label.Vi, IsByHand: false));
        if (!LoopsBack(ending))
            Run.CloseSidePaths(item.Id, MainStepDoneReason);
        if (outcome.SuspendsUntil is { } until)
        {
            Run.WorkItems.Open(State.Tokens[token.Id] with { From = step.Id }, Definition.Step(step.Id), null);
            Run.Suspensions.Halt(comment ?? outcome.Label.Vi, on, until.Evaluate(values).Day, byWorkflow: true);
        }
        else
            MoveToken(token.Id, step, outcome, target, comment);
    }

    /// <summary>Records the user's ticks. A paper that the step itself prints counts as checked.</summary>
    private void TickDossier(HumanStep step, Outcome outcome, CompleteWorkItem done, DateOnly on)
    {
        foreach (var line in step.Dossier)
            if (!done.Dossier.ContainsKey(line.Code) && Definition.PrintsPaper(step, outcome.Id, line.Code))
                Run.Dossier.TickLine(line.Code, new(DossierState.Checked, on, null, null, null), isPrinted: true);
        foreach (var (code, tick) in done.Dossier)
            Run.Dossier.TickLine(code, tick);
    }

    private void OpenNextPart(Token token, HumanStep step, Outcome finishedPart, JsonElement data)
    {
        var effects = step.Effects.Where(effect => effect.On == finishedPart.Id);
        if (Run.Effects.ChangeRegister(token, step.Id, effects, Values(step, data, finishedPart.Id)))
            Run.WorkItems.Open(State.Tokens[token.Id], Definition.Step(step.Id), null);
        Run.Settle();
    }

    private void MoveToken(int tokenId, HumanStep step, Outcome outcome, string? returnTarget, string? comment)
    {
        var isPutOff = returnTarget == step.Id && (outcome.DidNotHappen || outcome.Id == Outcome.NoMeeting);
        var isReturn = returnTarget is not null && !isPutOff || outcome.Supplement;
        var returned = isReturn ? new Returned(step.Id, By.Name, comment ?? "", Now) : null;
        if (returnTarget is not null)
            Run.GoBack(State.Tokens[tokenId], returnTarget, step.Id, returned);
        else if (State.Tokens.TryGetValue(tokenId, out var token))
            Run.Leave(token, outcome.Id, step.Id, returned);
    }

    private string? OnlyNextNode(string step, Outcome outcome) =>
        Definition.Map.From(step, outcome.Id) is [var line] ? line.To : null;

    private void Lapse(Outcome outcome, string? target, Token token)
    {
        ImmutableArray<string> steps = [];
        if (target is not null)
            steps = [.. Run.RepeatedFrom(target)];
        else if (!outcome.Lapse.IsEmpty && OnlyNextNode(token.Node, outcome) is { } next)
            steps = [.. Run.VisitedFrom(next).Where(step => step != token.Node)];
        Run.Lapse(outcome.Lapse, steps, outcome.Label.Vi);
    }

    /// <summary>Applies the outcome of a side path to its host: closes the host, or gives the host's deadline a new date.</summary>
    private void ActOnHost(int host, Outcome outcome, IValues values)
    {
        if (!State.WorkItems.TryGetValue(host, out var item))
            return;
        if (
            outcome.ExtendsHost?.Evaluate(values).Day is { } due
            && item.Deadline is { } id
            && State.Deadlines.TryGetValue(id, out var deadline)
        )
            Emit(
                new DeadlineChanged(
                    Run.Counting.RestartReminders(
                        deadline with
                        {
                            Due = due,
                            Passed = false,
                            Extensions = deadline.Extensions + 1,
                            Length = null,
                            Explanation = new($"Được đồng ý đến ngày {due.Print()}", $"Extended until {due.Print()}"),
                        }
                    ),
                    "extended",
                    outcome.Label.Vi
                )
            );
        if (!outcome.ClosesHost)
            return;
        var token = State.Tokens[item.Token];
        Run.Reminders.EndReminders(item);
        // This side path continues; only the host ends, and its side tokens are detached from it.
        Run.Deadlines.EndFor(item, null, null);
        Emit(new WorkItemClosed(item.Id, item.Step, outcome.Label.Vi));
        Emit(new TokenConsumed(token.Id));
        foreach (var side in State.Tokens.Values.Where(candidate => candidate.Host == host))
            Emit(new TokenPlaced(side with { Host = null }));
    }

    internal Decision VoidPart(VoidPart @void)
    {
        var item = Run.WorkItems.Require(@void.WorkItem);
        var step = Definition.Step(item.Step);
        Run.Rights.RequireRightTo(item, step);
        RequireReason(@void.Reason);
        var part = State.PartsOf(step.Id).FirstOrDefault(part => part.Number == @void.Entry && part.Voided is null);
        RefuseUnless(
            part is not null && step.Part(part.Part)?.Stands != true,
            new Refusal(
                "no-such-part",
                "Phần này không còn để hủy. Đề nghị mở lại việc để xem phần hiện tại.",
                "This part can no longer be voided. Reload the task to see its current status."
            )
        );
        var token = State.Tokens[item.Token];
        Run.Reminders.EndReminders(item);
        if (step.Part(part!.Part)?.Due is null)
            Run.WorkItems.PassOn(item);
        else
            Run.Deadlines.EndFor(item, null, null);
        Emit(new PartVoided(item.Id, step.Id, part.Part, part.Number, @void.Reason.Trim()));
        Run.WorkItems.Open(token, step, null, part.Data);
        return Accept(Nothing);
    }
}
