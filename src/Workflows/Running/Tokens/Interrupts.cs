using Procedures.Definitions;
using Procedures.Requests;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>What a workflow lets happen at any time: a withdrawal, a move or a named event.</summary>
internal sealed class Interrupts(Run run) : RunPart(run)
{
    internal Decision Withdraw(Withdraw withdraw)
    {
        var interrupt = FindMatching(withdraw);
        RefuseUnless(
            interrupt is not null,
            new Refusal(
                "cannot-withdraw",
                "Ở bước này không rút hồ sơ được nữa.",
                "The case can no longer be withdrawn at this step."
            )
        );
        Record(interrupt!, withdraw, ValidateAndRead(interrupt!, withdraw));
        if (interrupt!.GoTo is { } target)
            StartAgainAt(interrupt, target);
        else
            Run.Finish(FinishNode.Withdrawn, withdrawn: true);
        Run.Settle();
        return Accept(Nothing);
    }

    internal Decision Raise(RaiseInterrupt raise)
    {
        var interrupt = FindMatching(raise);
        RefuseUnless(
            interrupt is not null,
            new Refusal(
                "no-such-event",
                "Việc này không áp dụng ở bước hiện tại.",
                "This does not apply at the current step."
            )
        );
        var data = ValidateAndRead(interrupt!, raise);
        Record(interrupt!, raise, data);
        var isReturn = Definition.RequestRole is RequestRole.Answers;
        if (interrupt!.GoTo is { } target)
            StartAgainAt(interrupt, target, isReturn ? new(interrupt.Id, By.Name, raise.Reason.Trim(), Now) : null);
        else
            Run.ComputedDates.RecomputeAfterDataChange(interrupt.Id, raise.Reason);
        Run.Settle();
        // the tokens have settled, so the case is suspended where they are now
        if (interrupt.SuspendsUntil is { } until && !State.IsClosed)
            Run.Suspensions.Halt(
                raise.Reason,
                raise.On,
                until.Evaluate(new CaseValues(Run, interrupt.Id, data, raise.On, [])).Day,
                byWorkflow: true
            );
        return Accept(Nothing);
    }

    /// <summary>Returns the first configured interrupt that fits the command. For an event, its id must match too.</summary>
    internal Interrupt? FindMatching(InterruptCommand command) =>
        Definition.Interrupts.FirstOrDefault(interrupt =>
            command switch
            {
                Procedures.Running.Withdraw => interrupt.Command == "withdraw",
                Procedures.Running.MoveCase => interrupt.Command == "move",
                RaiseInterrupt raise => interrupt.Command == "event" && interrupt.Id == raise.Interrupt,
                _ => false,
            } && Fits(interrupt, command)
        );

    // Whether an interrupt fits depends only on the case, the day and the target of a move. Its fields count only once it is raised.
    private bool Fits(Interrupt interrupt, InterruptCommand command) =>
        Fits(interrupt, DataOf(null, command.On, null, (command as MoveCase)?.Organisation), command.On);

    /// <summary>Whether it may be raised today, before anything is filled in.</summary>
    internal bool Fits(Interrupt interrupt) => Fits(interrupt, DataOf(null, Today), Today);

    private bool Fits(Interrupt interrupt, JsonElement data, DateOnly on) =>
        (interrupt.At.IsEmpty || State.Tokens.Values.Any(token => interrupt.At.Contains(token.Node)))
        && (interrupt.After is null || Run.IsDone(interrupt.After))
        && (interrupt.Before is null || !Run.IsDone(interrupt.Before))
        && interrupt.When?.Holds(new CaseValues(Run, interrupt.Id, data, on, [])) != false;

    /// <summary>Returns what was filled in, plus the reason and day that every interrupt has, and the target of a move.</summary>
    internal static JsonElement DataOf(InterruptCommand command) =>
        DataOf(command.Data, command.On, command.Reason, (command as MoveCase)?.Organisation);

    private static JsonElement DataOf(
        JsonElement? given,
        DateOnly on,
        string? reason = null,
        OrganisationId? organisation = null
    )
    {
        var data = given is { ValueKind: JsonValueKind.Object } form ? JsonObject.Create(form)! : [];
        if (!string.IsNullOrWhiteSpace(reason))
            data["reason"] = reason.Trim();
        data["on"] = on.ToIso();
        if (organisation is { } place)
            data["organisation"] = place.Value;
        return JsonSerializer.SerializeToElement(data);
    }

    /// <summary>Checks the actor's permission and the form, and returns the data to store.</summary>
    internal JsonElement ValidateAndRead(Interrupt interrupt, InterruptCommand command)
    {
        RequireReason(command.Reason);
        RequirePast(command.On);
        RefuseUnless(Run.Rights.MayRaise(interrupt), Refusal.NotAllowed);
        var form = new TaskStep(interrupt.Id, interrupt.Name) { Fields = interrupt.Fields };
        var given = command.Data ?? CaseJson.Empty;
        var read = FormReader.Read(
            form,
            null,
            given,
            new CaseValues(Run, interrupt.Id, DataOf(command), command.On, []),
            Today,
            new RunDirectory(Run, command.On)
        );
        var errors = Errors.From(read);
        var data = DataOf(read.Data, command.On, command.Reason, (command as MoveCase)?.Organisation);
        if (errors.IsEmpty)
            FormChecks.Apply(interrupt.Checks, new CaseValues(Run, interrupt.Id, data, command.On, []), errors);
        if (
            interrupt.After is { } step
            && !errors.Has("on")
            && Run.LateEntry.FaultIfBefore(step, command.On) is { } early
        )
            errors.Add("on", early);
        RefuseOn(errors);
        return data;
    }

    internal void Record(Interrupt interrupt, InterruptCommand command, JsonElement json)
    {
        Emit(
            new InterruptRaised(
                interrupt.Id,
                interrupt.Name,
                command.Reason.Trim(),
                command.On,
                interrupt.GoTo,
                interrupt.Document,
                json,
                Now,
                By.Person ?? default
            )
            {
                Handler = Run.Routing.HandledAt(interrupt.Who, null),
            }
        );
        Run.Spans.EndAt(interrupt.Id, command.On, command.Reason.Trim());
        var values = new CaseValues(Run, interrupt.Id, json, command.On, []);
        if (!interrupt.Effects.IsEmpty && State.Tokens.Values.FirstOrDefault() is { } token)
            Run.Effects.ChangeRegister(token, interrupt.Id, interrupt.Effects, values);
        Run.Sequels.Open(interrupt.Id, interrupt.Opens, values);
    }

    /// <summary>Closes the open work and continues at the target. With <c>BranchOnly</c>, it closes only the target's branch.</summary>
    /// <param name="returned">what the target's task says about who sent it back, and why</param>
    internal void StartAgainAt(Interrupt interrupt, string target, Returned? returned = null)
    {
        var scope = 0;
        var closing = State.Tokens.Values.ToArray();
        // the innermost fork around the target
        if (
            interrupt.BranchOnly
            && State.Scopes.Values.LastOrDefault(open =>
                Definition.Map.Leads(open.Fork, target) && !Definition.Map.Leads(target, open.Fork)
            )
                is { } fork
        )
        {
            scope = fork.Id;
            closing =
            [
                .. closing.Where(token =>
                    Run.IsWithin(token.Scope, fork.Id)
                    && (
                        token.Node == target
                        || Definition.Map.Leads(target, token.Node)
                        || Definition.Map.Leads(token.Node, target)
                    )
                    && Definition[token.Node] is not FlowJoin
                ),
            ];
        }
        foreach (var token in closing)
            if (State.Tokens.ContainsKey(token.Id))
                Run.Close(token, interrupt.Name.Vi);
        var goesBack = State.Visits.ContainsKey(target);
        ImmutableArray<string> steps = [.. goesBack ? Run.RepeatedFrom(target) : Run.VisitedFrom(target)];
        Run.Lapse(interrupt.Lapse, steps, interrupt.Name.Vi);
        Run.Place(target, scope, null, interrupt.Id, returned: returned);
    }

    internal OfferedInterrupt Offer(InterruptCommand command)
    {
        Run.Moves.PreviewTarget(
            command is MoveCase { Organisation: var to } && Facts.Organisations.Find(to) is not null ? to : null
        );
        if (FindMatching(command) is not { } interrupt)
            return new OfferedInterrupt(null, ImmutableSortedDictionary<string, ImmutableArray<FieldOption>>.Empty);
        var values = new CaseValues(Run, interrupt.Id, DataOf(command), command.On, []);
        var offered = interrupt with
        {
            Fields =
            [
                .. interrupt.Fields.Select(field =>
                    field with
                    {
                        Required = field.Required || field.RequiredWhen?.Holds(values) == true,
                    }
                ),
            ],
        };
        return new OfferedInterrupt(
            offered,
            Offers.Options(
                new TaskStep(interrupt.Id, interrupt.Name) { Fields = interrupt.Fields },
                values,
                new RunDirectory(Run, command.On),
                []
            )
        );
    }
}
