using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Completing a work item: what was typed is checked as a whole, then written, then the token moves.</summary>
internal sealed partial class Run
{
    internal Decision Complete(CompleteWorkItem done)
    {
        RefuseUnless(State.WorkItems.TryGetValue(done.WorkItem, out var item), Refusal.AlreadyDone);
        RefuseUnless(done.Version is null || done.Version == item!.Version, Refusal.StaleVersion);
        var step = definition.Step(item!.Step);
        if (done.Sitting is { } call)
            return VoteAtSitting(item, step, done, call);
        var how = RightTo(item, step);

        return item.Pending is { } pending ? Confirm(item, step, pending, done, how) : Enter(item, step, done, how);
    }

    private Accepted Enter(WorkItem item, HumanStep step, CompleteWorkItem done, string how)
    {
        if (
            step.IsComputed
            && done.Outcome is { } wanted
            && step.NotByChoice(new Look(this, step, item) { Typed = done.Data }, wanted) is { } no
        )
            throw new RefusedException(no);
        var look = new Look(this, step, item) { Typed = done.Data, Chosen = ChosenIn(step, done.Outcome) };
        look = look with { Typed = step.Fill(look) };
        var asked = look.Step with { Fields = step.Sheet(look) };
        done = done with { Data = Graded(asked, look.Typed) };
        look = look with { Typed = done.Data };
        var data = ReadForm(asked, look.Chosen, done, step.DayOfEvent(look), out var errors);
        var refused = look.Chosen is { } chosen ? Withheld(asked, chosen, data) : null;
        RefuseUnless(refused is null, refused!);
        look = look with { Typed = data };
        if ((asked.EventDate is not { } day || !errors.Has(day)) && Reroute(item, step, look.On) is { } rerouted)
            return rerouted;
        var formIsRight = errors.IsEmpty;
        var settled = formIsRight ? step.Settle(look, data, errors) : null;
        if (!formIsRight)
            step.Miss(look, data, errors);
        if (settled is not null)
            (data, settled) = Measured(asked, data, settled);
        RefuseUnless(settled is not null || !errors.IsEmpty, Refusal.UnknownOutcome);
        if (
            (settled is null ? look.Chosen : OutcomeOf(look, settled)) is { } outcome
            && settled is not { TookPlace: false }
        )
        {
            CheckPapers(asked, outcome, done, data, errors);
            if (formIsRight)
                Check(asked, outcome, done, data, errors, ends: settled?.Next is null);
        }
        CheckInvolved(asked, data, errors);
        var second = step.IsConfirmed ? CheckSecondPerson(step, data, errors) : null;
        RefuseOn(errors);
        if (second is { } person && facts.HasAccount(person))
            return AskToConfirm(item, done with { Data = data }, person, settled!);
        Write(item, look, settled!, done, data, how);
        return Accept(
            new Answer(OutcomeOf(look, settled!).Id, settled!.Words)
            {
                AtSitting = done.Sitting is null ? null : ItemResult.Of(settled),
            }
        );
    }

    /// <summary>The outcome that somebody chose; null when the step finds it, or a part of it is finished.</summary>
    private static Outcome? ChosenIn(HumanStep step, string? id)
    {
        if (id is null)
        {
            if (step.Outcomes is [{ Computed: false } only] && step.Parts.IsEmpty)
                return only;
            RefuseUnless(step.Outcomes.Any(outcome => outcome.Computed) || !step.Parts.IsEmpty, Refusal.UnknownOutcome);
            return null;
        }
        var chosen = step.Outcomes.FirstOrDefault(outcome => outcome.Id == id);
        RefuseUnless(
            !step.IsComputed && chosen is not { Computed: true },
            new Refusal(
                "computed-outcome",
                "Kết quả này do hệ thống tính từ số liệu đã nhập, không chọn tay.",
                "This result is computed from what was entered; it is not chosen."
            )
        );
        RefuseUnless(chosen is not null, Refusal.UnknownOutcome);
        return chosen;
    }

    /// <summary>What the step came to: one of its outcomes, or the part that was finished, which stands in the place of one.</summary>
    private static Outcome OutcomeOf(Look look, Settled settled)
    {
        var id = settled.Next is null ? settled.Outcome! : look.Part!.Id;
        return look.Step.Outcome(id) ?? new Outcome(id, new Text(id));
    }

    private JsonElement ReadForm(
        HumanStep step,
        Outcome? outcome,
        CompleteWorkItem done,
        DateOnly on,
        out Errors errors
    )
    {
        var read = FormReader.Read(
            step,
            outcome,
            done.Data,
            Values(step, done.Data, outcome?.Id),
            Today,
            new RunDirectory(this, on)
        );
        errors = new Errors(
            read.Errors.GroupBy(error => error.Path)
                .Select(group =>
                    KeyValuePair.Create(group.Key, group.Select(error => error.Sentence).ToImmutableArray())
                )
        );
        CheckBirths(step, read.Data, errors);
        return Score(step, read.Data, FormReader.Demands(outcome), errors);
    }

    /// <summary>What is asked for beside the fields, and is missing whatever stands in them: comment, return-to, dossier. It is said together with what is wrong in the fields.</summary>
    private void CheckPapers(HumanStep step, Outcome outcome, CompleteWorkItem done, JsonElement data, Errors errors)
    {
        var values = Values(step, data, outcome.Id);
        if (outcome.CommentRequired && string.IsNullOrWhiteSpace(done.Comment))
            errors.Add("comment", new("Đề nghị ghi lý do.", "Give the reason."));
        if (
            outcome.SuspendsUntil is null
            && ReturnTarget(step, outcome, done.ReturnTo) is null
            && (
                done.ReturnTo is not null
                || !outcome.ReturnsTo.IsEmpty && definition.Map.From(step.Id, outcome.Id).IsEmpty
            )
        )
            errors.Add("returnTo", new("Đề nghị chọn bước trả lại.", "Choose the step it goes back to."));
        if (outcome.Joins is { } joined && !errors.Has(joined) && JoinedAt(step, joined, data) is null)
            errors.Add(joined, Refusal.NoSuchCase.Sentence);
        CheckLines(done.Dossier, errors);
        foreach (var line in step.Dossier.Where(line => line.Outcomes.Contains(outcome.Id)))
        {
            if (definition.DossierLine(line.Code)?.When is { } asked && !asked.Holds(values))
                continue;
            if (definition.Makes(step, outcome.Id, line.Code))
                continue;
            var state = done.Dossier.TryGetValue(line.Code, out var tick)
                ? tick.State
                : State.Dossier.GetValueOrDefault(line.Code)?.State;
            if (state == DossierState.Checked)
                continue;
            var name = definition.DossierLine(line.Code)?.Name ?? new Text(line.Code);
            errors.Add(
                $"dossier.{line.Code}",
                new($"{line.Code} ({name.Vi}) chưa được kiểm tra.", $"{line.Code} ({name.En}) has not been checked.")
            );
        }
    }

    /// <summary>What is wrong with the lines themselves, whatever the step asks for.</summary>
    private void CheckLines(ImmutableSortedDictionary<string, DossierTick> lines, Errors errors)
    {
        foreach (var (code, tick) in lines)
        {
            if (definition.DossierLine(code) is null)
                errors.Add(
                    $"dossier.{code}",
                    new($"Hồ sơ này không có mục “{code}”.", $"This case has no line “{code}”.")
                );
            if (tick.PaperDate > Today)
                errors.Add(
                    $"dossier.{code}",
                    new(
                        $"{code}: ngày của giấy {tick.PaperDate:dd/MM/yyyy} ở sau hôm nay ({Today:dd/MM/yyyy}).",
                        $"{code}: the paper's date {tick.PaperDate:dd/MM/yyyy} is after today ({Today:dd/MM/yyyy})."
                    )
                );
        }
    }

    /// <summary>What the whole of the form must satisfy once its fields are right: drawn checks, and the reason for being late.</summary>
    /// <param name="ends">the step is done with it; no other part follows</param>
    private void Check(
        HumanStep step,
        Outcome outcome,
        CompleteWorkItem done,
        JsonElement data,
        Errors errors,
        bool ends
    )
    {
        var values = Values(step, data, outcome.Id);
        foreach (
            var check in step.Checks.Where(check =>
                !check.Warns && (check.Outcomes.IsEmpty || check.Outcomes.Contains(outcome.Id))
            )
        )
        {
            if (check.That.Holds(values))
                continue;
            var row = check.That.FailingRow(values);
            errors.Add(
                row is { } index ? check.Path.Replace("[]", $"[{index}]", StringComparison.Ordinal) : check.Path,
                Merge.Fill(check.Sentence, check.That.WhereItFails(values))
            );
        }
        if (
            errors.IsEmpty
            && step.Foresees is { } later
            && outcome is { Unfinished: false, Computed: false, ReturnsTo.IsEmpty: true, CommentRequired: false }
            && Foresee(later, values).Trouble is { } trouble
        )
            throw new RefusedException(new Refusal("register-refuses", trouble.Vi, trouble.En));
        if (ends && WrongPeriod(step, data) is { } outside)
            errors.Add(step.EventDate!, outside);
        if (ends)
            CheckLateness(step, data, done, errors);
    }

    private static void RefuseOn(Errors errors) =>
        RefuseUnless(errors.IsEmpty, errors.IsEmpty ? Refusal.AlreadyDone : errors.ToRefusal());

    /// <summary>An outcome that the case does not offer now.</summary>
    private Refusal? Withheld(HumanStep step, Outcome outcome, JsonElement data) =>
        outcome.When is null || outcome.When.Holds(Values(step, data, outcome.Id))
            ? null
            : Refusal.At(
                "outcome",
                "outcome-not-offered",
                outcome.Otherwise is { } sentence
                    ? Merge.Fill(sentence, Values(step, data, outcome.Id))
                    : new Text(
                        $"Hiện chưa chọn được “{outcome.Label.Vi}”.",
                        $"“{outcome.Label.En}” cannot be chosen now."
                    )
            );

    private string? ReturnTarget(HumanStep step, Outcome outcome, string? asked)
    {
        var passed = outcome.ReturnsTo.Where(target => State.Visits.ContainsKey(target) || target == step.Id).ToArray();
        if (asked is not null)
            return passed.Contains(asked) ? asked : null;
        return passed.Length == 1 && definition.Map.From(step.Id, outcome.Id).IsEmpty ? passed[0] : null;
    }

    /// <summary>Everything a completion does, in one order: dossier, deadlines, the visit, papers, register, spans, roads.</summary>
    private void Write(WorkItem item, Look look, Settled settled, CompleteWorkItem done, JsonElement data, string how)
    {
        var (step, outcome, token, seat) = (
            look.Step,
            OutcomeOf(look, settled),
            State.Tokens[item.Token],
            look.Step.Seat(look)
        );
        var on = EventDateOf(step, data);
        var reason = BreachReason(data, done);
        foreach (
            var line in step.Dossier.Where(line =>
                step.Decides && !done.Dossier.ContainsKey(line.Code) && definition.Makes(step, outcome.Id, line.Code)
            )
        )
            TickLine(line.Code, new(DossierState.Checked, on, null, null, null));
        foreach (var (code, tick) in done.Dossier)
            TickLine(code, tick);
        var target =
            settled.Next is not null || outcome.SuspendsUntil is not null
                ? step.Id
                : ReturnTarget(step, outcome, done.ReturnTo);
        var again =
            (target ?? (definition.Map.From(step.Id, outcome.Id) is [{ To: var next }] ? next : null)) == step.Id;
        EndReminders(item);
        if (outcome.Supplement)
            RestForSupplement(item, on);
        // put off to another day it is counted from there
        else if (again && look.Part?.Due is null && outcome is not { ReturnsToItself: true, Unfinished: true })
            KeepDeadline(item);
        else
            EndDeadlineOf(item, on, reason);
        Emit(
            new WorkItemCompleted(
                item.Id,
                step.Id,
                outcome.Id,
                data,
                on,
                now,
                by.Person ?? default,
                how,
                token.From,
                Blank(done.Comment),
                target,
                settled.Vote
            )
            {
                Next = settled.Next,
                Record = settled.Record,
                Words = settled.Vote is null ? settled.Words : null,
                Seat = settled.Vote is null ? seat : null,
                Handler = HandledAt(item, step, seat),
                OnSheet = done.OnSheet && item.Together is not null,
                Sitting = SittingOfVote(item, done, on),
            }
        );
        NameCase(step);
        foreach (var brought in settled.Brings)
            Emit(brought);
        if (settled.Next is not null)
        {
            if (
                ChangeRegister(
                    token,
                    step.Id,
                    step.Effects.Where(effect => effect.On == outcome.Id),
                    Values(step, data, outcome.Id)
                )
            )
                OpenWorkItem(State.Tokens[token.Id], definition.Step(step.Id), null);
            Settle();
            return;
        }
        StopAsking(token);
        Disclose(step.Id, outcome.Id);
        EndSpans(step.Id, on, reason, outcome.Id);
        var values = Values(step, data, outcome.Id);
        Lapse(outcome, target, token);
        StartSpans(step.Id, values);
        if (
            !ChangeRegister(
                token,
                step.Id,
                step.Effects.Where(effect => effect.On is null || effect.On == outcome.Id),
                values
            )
        )
        {
            CloseSideRoads(item.Id, "Bước chính đã xong.");
            Settle();
            return;
        }
        OpenOthers(step.Id, outcome.Opens, values);
        if (outcome.Joins is { } joined)
            HandOver(step, joined, data);
        if (token.Host is { } host)
            ActOnHost(host, outcome, values);
        if (outcome.MovesTo is { } field && values.At(field).Number is { } moved)
            Relocate(new OrganisationId((int)moved), outcome.Label.Vi, on, HoldersToday);
        if (!again)
            CloseSideRoads(item.Id, "Bước chính đã xong.");
        var returned =
            target is not null || outcome.Supplement ? new Returned(step.Id, by.Name, done.Comment ?? "", now) : null;
        if (outcome.SuspendsUntil is { } until)
        {
            OpenWorkItem(State.Tokens[token.Id] with { From = step.Id }, definition.Step(step.Id), null);
            Halt(done.Comment ?? outcome.Label.Vi, on, until.Of(values).Day, drawn: true);
            Settle();
            return;
        }
        if (target is not null)
            GoBack(State.Tokens[token.Id], target, step.Id, returned);
        else if (State.Tokens.TryGetValue(token.Id, out var here))
            Leave(here, outcome.Id, step.Id, returned);
        Settle();
    }

    private void Lapse(Outcome outcome, string? target, Token token)
    {
        var to = target
            ?? (
                outcome.Lapse.IsEmpty ? null
                : definition.Map.From(token.Node, outcome.Id) is [{ To: var next }] ? next
                : null
            );
        ImmutableArray<string> steps = to is null
            ? []
            : [.. VisitedFrom(to).Where(step => step != token.Node || target is not null)];
        Lapse(outcome.Lapse, steps, outcome.Label.Vi);
    }

    /// <summary>Papers and steps that count no more; who had asked for a supplement in them asks anew, with a new deadline.</summary>
    private void Lapse(ImmutableArray<string> codes, ImmutableArray<string> steps, string reason)
    {
        if (codes.IsEmpty && steps.IsEmpty)
            return;
        Emit(new Lapsed(codes, steps, reason));
        foreach (
            var resting in State.Deadlines.Values.Where(deadline =>
                deadline.AwaitsSupplement && steps.Contains(deadline.Of)
            )
        )
            End(resting, null, null);
    }

    /// <summary>A decided side road closes its host, or gives its deadline a new day.</summary>
    private void ActOnHost(int host, Outcome outcome, IValues values)
    {
        if (!State.WorkItems.TryGetValue(host, out var item))
            return;
        if (
            outcome.ExtendsHost?.Of(values).Day is { } due
            && item.Deadline is { } id
            && State.Deadlines.TryGetValue(id, out var deadline)
        )
            Emit(
                new DeadlineChanged(
                    Afresh(
                        deadline with
                        {
                            Due = due,
                            Passed = false,
                            Extensions = deadline.Extensions + 1,
                            Length = null,
                            Explanation = new(
                                $"Được đồng ý đến ngày {due:dd/MM/yyyy}",
                                $"Allowed until {due:dd/MM/yyyy}"
                            ),
                        }
                    ),
                    "extended",
                    outcome.Label.Vi
                )
            );
        if (!outcome.ClosesHost)
            return;
        var token = State.Tokens[item.Token];
        EndReminders(item);
        // The side road itself goes on; only the host and its other side roads end.
        EndDeadlineOf(item, null, null);
        Emit(new WorkItemClosed(item.Id, item.Step, outcome.Label.Vi));
        Emit(new TokenConsumed(token.Id));
        foreach (var side in State.Tokens.Values.Where(one => one.Host == host))
            Emit(new TokenPlaced(side with { Host = null }));
    }

    internal Decision Tick(TickDossier tick)
    {
        RefuseUnless(
            definition.DossierLine(tick.Code) is not null,
            Refusal.At(
                $"dossier.{tick.Code}",
                "unknown-line",
                new($"Hồ sơ này không có mục “{tick.Code}”.", $"This case has no line “{tick.Code}”.")
            )
        );
        RefuseUnless(
            tick.Tick.PaperDate is not { } date || date <= Today,
            Refusal.At(
                "paperDate",
                "invalid",
                new(
                    $"Ngày của giấy {tick.Tick.PaperDate:dd/MM/yyyy} ở sau hôm nay ({Today:dd/MM/yyyy}).",
                    $"The paper's date {tick.Tick.PaperDate:dd/MM/yyyy} is after today ({Today:dd/MM/yyyy})."
                )
            )
        );
        TickLine(tick.Code, tick.Tick);
        return Accept(Nothing);
    }

    internal Decision Tick(TickPapers papers)
    {
        var errors = new Errors([]);
        CheckLines(papers.Lines, errors);
        RefuseOn(errors);
        foreach (var (code, tick) in papers.Lines)
            TickLine(code, tick);
        return Accept(Nothing);
    }

    private void TickLine(string code, DossierTick tick)
    {
        var known = State.Dossier.GetValueOrDefault(code);
        var line = new DossierState(
            tick.State,
            tick.PaperDate,
            tick.ValidUntil,
            Blank(tick.KeptAt),
            tick.State == DossierState.Checked ? by.Person : null,
            tick.Scan ?? known?.Scan
        );
        if (known != line)
            Emit(new DossierTicked(code, line));
    }

    private static string? Blank(string? text) => string.IsNullOrWhiteSpace(text) ? null : text.Trim();
}
