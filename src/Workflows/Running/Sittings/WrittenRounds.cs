using Procedures.Deadlines;
using Procedures.Organisations;
using Procedures.Steps;
using Procedures.Votes;

namespace Procedures.Running;

/// <summary>A vote in writing, between sittings. The answers fill in the vote's own form.</summary>
internal sealed class WrittenRounds(Run run) : RunPart(run), IWaiting
{
    private const string AsMember = "member";

    internal static readonly Refusal BeingAsked = new(
        "asked-in-writing",
        "Việc này đang xin ý kiến bằng văn bản.",
        "A written vote on this item is in progress."
    );

    private static readonly Refusal AnswersOver = new(
        "answers-closed",
        "Việc này không còn nhận ý kiến bằng văn bản.",
        "The written vote has closed."
    );

    private static readonly Refusal NotInWriting = new(
        "not-in-writing",
        "Việc này phải biểu quyết tại hội nghị, không xin ý kiến bằng văn bản được.",
        "This item must be voted on at a sitting, not in writing."
    );

    private static readonly Refusal CompetenceMoved = new(
        NotInWriting.Code,
        "Thẩm quyền đã chuyển sang cấp ủy khác từ khi việc này mở, nên chưa xin ý kiến bằng văn bản được.",
        "Authority has passed to another committee since this task was assigned, so a written vote cannot be started."
    );

    internal Decision AskInWriting(AskInWriting ask)
    {
        var item = Run.WorkItems.Require(ask.WorkItem);
        var step = Definition.Step(item.Step);
        RefuseUnless(item.InWriting is null, BeingAsked);
        RefuseUnless(item.Pending is null, Refusal.AlreadyDone);
        RefuseUnless(
            WaitingVote.MayBeOpen(State, step, VoteSheetFields.WrittenOpinion) && !item.MustBeDiscussed,
            NotInWriting
        );
        var seat = Run.SittingVotes.SeatOfVote(item)!.Value;
        RefuseUnless(Run.Routing.SeatOf(step)?.Organisation == seat.Organisation, CompetenceMoved);
        RefuseUnless(
            By.Person is { } asker && WrittenRound.MayAsk(asker, seat.Organisation, Facts.Organisations, Today),
            Refusal.NotAllowed
        );

        var form = Run.Offers.DefaultValues(step);
        Offers.Overlay(form, ask.Data, step);
        var length = Rule(WrittenRound.Rule, Today).Duration.Duration;
        var time = new TimeToAnswer(Today, length with { Amount = Math.Abs(length.Amount) });
        var until = time.LastDay(Calendar);
        var members = MembersToAsk(step).Select(member => new AskedMember(member.Member, member.Name));
        var round = new WrittenRound(By, until, JsonSerializer.SerializeToElement(form), item.Assignees, [.. members])
        {
            Time = time,
        };
        RequireUsableForm(item, round);

        ChangeRound(
            item,
            round,
            new(
                $"Xin ý kiến {round.Members.Length} đồng chí bằng văn bản, hạn {until.Print()}.",
                $"Sent a written vote to {Plural.Format(round.Members.Length, "member")}, due by {until.Print()}."
            )
        );
        Run.Reminders.Schedule(until.AddDays(1), WrittenRound.Closing, item);
        Emit(
            new NoticeSent(
                item.Step,
                [.. round.Members.Select(member => new Recipient(member.Person, member.Name, AsMember))],
                new($"Xin ý kiến về hồ sơ {State.Number}", $"Your vote is requested on case {State.Number}"),
                new(
                    $"Đề nghị đồng chí cho ý kiến chậm nhất ngày {until.Print()}. Không trả lời thì không tính là tán thành.",
                    $"Please respond by {until.Print()}. If you do not respond, you will not be counted as in favour."
                )
            )
        );
        return Accept(Nothing);
    }

    internal Decision AnswerInWriting(AnswerInWriting answer)
    {
        if (
            State.WorkItems.GetValueOrDefault(answer.WorkItem) is not { InWriting: { } round } item
            || Today > round.Until
        )
            return Decision.Refuse(AnswersOver);
        var member = round.Members.FirstOrDefault(voter => voter.Person == answer.Member)
            ?? throw new RefusedException(Refusal.NotYours);
        var onPaper = member.Person != By.Person;
        var hasAnsweredDirectly = member is { Answer: not null, OnPaper: false };
        RefuseUnless(!onPaper || round.IsManagedBy(By.Person) && !hasAnsweredDirectly, Refusal.NotYours);
        RefuseUnless(
            answer.Answer is WrittenRound.Agree or WrittenRound.Disagree or WrittenRound.Discuss,
            Refusal.Invalid("answer", "Đề nghị chọn một ý kiến.", "Choose an answer.")
        );

        if (answer.Answer == WrittenRound.Discuss)
        {
            EndRound(
                item with
                {
                    MustBeDiscussed = true,
                },
                new(
                    $"Đồng chí {member.Name} đề nghị thảo luận. Việc này chờ hội nghị gần nhất.",
                    $"{member.Name} requested a discussion. The item will go to the next sitting."
                ),
                answer.Remark.TrimOrNull()
            );
            return Accept(Nothing);
        }

        var answered = member with { Answer = answer.Answer, Remark = answer.Remark.TrimOrNull(), OnPaper = onPaper };
        if (answered == member)
            return Accept(Nothing);
        round = round with { Members = round.Members.Replace(member, answered) };
        ChangeRound(
            item,
            round,
            onPaper
                ? new($"Ghi phiếu ý kiến của đồng chí {member.Name}.", $"Recorded a paper response from {member.Name}.")
                : new($"Đồng chí {member.Name} đã cho ý kiến.", $"{member.Name} responded.")
        );
        if (round.Members.All(voter => voter.Answer is not null))
            CountAnswers(State.WorkItems[item.Id], Today);
        return Accept(Nothing);
    }

    internal Decision StopAskingInWriting(StopAskingInWriting stop)
    {
        if (State.WorkItems.GetValueOrDefault(stop.WorkItem) is not { InWriting: { } round } item)
            return Decision.Refuse(AnswersOver);
        RefuseUnless(round.IsManagedBy(By.Person), Refusal.NotYours);
        RequireReason(stop.Reason);
        EndRound(item, new("Thôi xin ý kiến bằng văn bản.", "Cancelled the written vote."), stop.Reason.TrimOrNull());
        return Accept(Nothing);
    }

    /// <summary>
    /// A member who is asked can see the case, so the person concerned is not asked and counts as absent.
    /// </summary>
    private IEnumerable<VoteBaseMember> MembersToAsk(HumanStep step) =>
        Run.Bodies.BaseOf(step.Voters!, Today, Attendance.Unknown).Counted.Where(member => member.Member != Concerned);

    /// <summary>
    /// Updates the round's assignees and members. A member who has lost the seat is no longer asked, and that member's
    /// answer does not count.
    /// </summary>
    private void UpdateAskedMembers(WorkItem item)
    {
        var round = item.InWriting!;
        var step = Definition.Step(item.Step);
        var seated = MembersToAsk(step).Select(member => member.Member).ToHashSet();
        var leavers = round.Members.RemoveAll(member => seated.Contains(member.Person));
        var holders = CurrentAssigneesOf(item);
        if (leavers.IsEmpty && holders.SequenceEqual(round.Holders))
            return;

        var names = string.Join(", ", leavers.Select(member => member.Name));
        Text words = leavers.IsEmpty
            ? new("Người theo dõi việc xin ý kiến đã thay đổi.", "The written vote has a new organiser.")
            : new(
                $"Đồng chí {names} không còn trong tập thể được hỏi; ý kiến đã gửi, nếu có, không được tính.",
                $"No longer in the voting body: {names}. Any response from them will not be counted."
            );
        round = round with { Holders = holders, Members = round.Members.RemoveRange(leavers) };
        ChangeRound(item, round, words);
        if (State.Status == CaseStatus.Running && round.Members.All(voter => voter.Answer is not null))
            CountAnswers(State.WorkItems[item.Id], Today < round.Until ? Today : round.Until);
    }

    /// <summary>Nobody can answer in a suspended case, so the members get those working days back.</summary>
    private void ExtendAfterSuspension(DateOnly suspendedOn)
    {
        foreach (
            var item in State.WorkItems.Values.Where(open =>
                open.InWriting?.Until >= suspendedOn && suspendedOn < Today
            )
        )
        {
            var round = item.InWriting!;
            var daysLeft = Calendar.WorkingDaysBetween(suspendedOn, round.Until);
            var time = new TimeToAnswer(Today, new(daysLeft, DeadlineUnit.WorkingDays));
            var until = time.LastDay(Calendar);
            if (until <= round.Until)
                continue;
            var words = new Text(
                $"Hạn cho ý kiến lùi đến {until.Print()} vì hồ sơ đã tạm dừng.",
                $"The response deadline moved to {until.Print()} because the case was suspended."
            );
            MoveLastDay(item, round with { Until = until, Time = time }, words);
        }
    }

    /// <summary>Recomputes the last date for answers. It is never brought forward to before the next working day.</summary>
    private void Recount(string reason)
    {
        var lastRunningDay = State.Suspension?.At.Day ?? Today;
        var nextWorkingDay = Calendar.AddWorkingDays(lastRunningDay, 1);
        foreach (var item in State.WorkItems.Values.Where(open => open.InWriting?.Until >= lastRunningDay))
        {
            var round = item.InWriting!;
            var counted = round.Time?.LastDay(Calendar) ?? Calendar.FirstWorkingDayOnOrAfter(round.Until);
            var earliest = round.Until < nextWorkingDay ? round.Until : nextWorkingDay;
            var until = counted < earliest ? earliest : counted;
            if (until == round.Until)
                continue;
            var words = new Text(
                $"Hạn cho ý kiến nay là {until.Print()} vì lịch làm việc thay đổi.",
                $"The response deadline moved to {until.Print()} because the working calendar changed."
            );
            MoveLastDay(item, round with { Until = until }, words, reason);
        }
    }

    /// <summary>The members were given another date, so those who have not answered are notified.</summary>
    private void MoveLastDay(WorkItem item, WrittenRound round, Text words, string? reason = null)
    {
        Emit(new WrittenRoundChanged(item with { InWriting = round }, words, reason));
        foreach (var closing in ClosingTimersOf(item))
            Run.Reminders.Move(closing, round.Until.AddDays(1));
        if (State.Status != CaseStatus.Running)
            return;
        var unanswered = round.Members.Where(member => member.Answer is null);
        Emit(
            new NoticeSent(
                item.Step,
                [.. unanswered.Select(member => new Recipient(member.Person, member.Name, AsMember))],
                new(
                    $"Đổi hạn cho ý kiến về hồ sơ {State.Number}",
                    $"New deadline for your vote on case {State.Number}"
                ),
                words
            )
        );
    }

    private IEnumerable<Deadline> ClosingTimersOf(WorkItem item) =>
        State.Deadlines.Values.Where(timer => timer.Reminder == WrittenRound.Closing && timer.WorkItem == item.Id);

    private void CancelClosingTimers(WorkItem item)
    {
        foreach (var closing in ClosingTimersOf(item))
            Run.Deadlines.Cancel(closing);
    }

    internal void CloseRound(Deadline closing)
    {
        Run.Deadlines.Cancel(closing);
        if (State.WorkItems.GetValueOrDefault(closing.WorkItem ?? 0) is { InWriting: { } round } item)
            CountAnswers(item, round.Until);
    }

    /// <summary>Refuses to start a round if the form would be refused even when everybody agrees.</summary>
    private void RequireUsableForm(WorkItem item, WrittenRound round)
    {
        var unanimous = round with
        {
            Members = [.. round.Members.Select(member => member with { Answer = WrittenRound.Agree })],
        };
        var trial = EnterAnswers(item, unanimous, Today);
        RefuseUnless(trial.Answer.Outcome != Answer.Rerouted, SittingVotes.OtherBody);
    }

    private void CountAnswers(WorkItem item, DateOnly closingDay)
    {
        var round = item.InWriting!;
        var answers = $"{round.Members.Count(member => member.Answer is not null)}/{round.Members.Length}";
        EndRound(
            item with
            {
                Prefill = round.SheetOn(closingDay),
            },
            new(
                $"Kết thúc xin ý kiến: {answers} đồng chí trả lời.",
                $"The written vote closed: {answers} members responded."
            )
        );
        try
        {
            Run.Adopt(EnterAnswers(State.WorkItems[item.Id], round, closingDay));
        }
        catch (Exception exception) when (exception is RefusedException or Rules.RuleFaultException)
        {
            // The form now lacks something, such as a reason for being late. The work stays open for its assignee, with the form prefilled.
        }
    }

    /// <summary>Enters the answers as the asker in a trial run. It changes nothing in this run.</summary>
    private Accepted EnterAnswers(WorkItem item, WrittenRound round, DateOnly day)
    {
        var done = CompleteWorkItem.Create(item.Id, null, round.SheetOn(day), round.AskedBy);
        var trial = new Run(State, Definition, Facts, round.AskedBy, Now);
        return trial.Completion.Enter(item, Definition.Step(item.Step), done, Holder.AsHolder);
    }

    /// <summary>Stores the changed round. The vote stays in each member's inbox until that member has answered.</summary>
    private void ChangeRound(WorkItem item, WrittenRound round, Text words)
    {
        var committee = Run.SittingVotes.SeatOfVote(item)!.Value.Organisation;
        var unanswered = round
            .Members.Where(member => member.Answer is null)
            .Select(member => new Assignee(member.Person, member.Name, AsMember, committee, Routing.AsPerson));
        var waiting = item with
        {
            InWriting = round,
            Assignees = [.. round.Holders.UnionBy(unanswered, holder => holder.Person)],
            ClaimedBy = null,
            DelegatedBy = null,
            Together = null,
            Version = item.Version + 1,
        };
        Emit(new WrittenRoundChanged(waiting, words));
    }

    /// <summary>Today's assignees of the vote. Where the rules name nobody, as after a merger, the round keeps its assignees.</summary>
    private ImmutableArray<Assignee> CurrentAssigneesOf(WorkItem item) =>
        Run.Routing.AssigneesToday(item with { Assignees = item.InWriting!.Holders });

    private void EndRound(WorkItem item, Text words, string? reason = null)
    {
        CancelClosingTimers(item);
        var ordinary = item with
        {
            InWriting = null,
            Assignees = CurrentAssigneesOf(item),
            Together = Run.SharedSheets.RowToday(item),
            Version = item.Version + 1,
        };
        Emit(new WrittenRoundChanged(ordinary, words, reason));
    }

    // The round stays open, and the engine refuses answers until the case is resumed.
    void IWaiting.OnSuspension(string reason) { }

    void IWaiting.OnResumption(DateOnly suspendedOn, string reason) => ExtendAfterSuspension(suspendedOn);

    // The committee that has asked goes on asking, but the new cell may have other days off.
    void IWaiting.OnMoveToCell(CellMove move) => Recount(move.Reason);

    void IWaiting.OnMoveToVersion(WorkItem item, StepChange change)
    {
        var step = change.Step;
        var staysAsked =
            step.Id == item.Step
            && step.Voters is not null
            && WaitingVote.MayBeOpen(State, step, VoteSheetFields.WrittenOpinion);
        if (item.InWriting is null || staysAsked)
            return;
        CancelClosingTimers(item);
        var words = new Text(
            "Thôi xin ý kiến bằng văn bản: phiên bản mới của quy trình không còn việc biểu quyết này.",
            "The written vote was cancelled, because it is not in the new version of the procedure."
        );
        Emit(new WrittenRoundChanged(item with { InWriting = null }, words));
    }

    Refusal? IWaiting.RefusalToHandOver(WorkItem item) => item.InWriting is null ? null : BeingAsked;

    void IWaiting.OnCalendarChange(string reason) => Recount(reason);

    void IWaiting.OnPeopleChange(WorkItem item, string reason)
    {
        if (item.InWriting is not null)
            UpdateAskedMembers(item);
    }
}
