using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Cases of a period: opened once, ended by themselves when nothing was entered, opened again by whoever enters it later.</summary>
internal sealed partial class Run
{
    private Occasion? OccasionOf(OpenCase open, Subject subject)
    {
        var look = new OpeningLook(definition, facts, subject, open.Organisation, now);
        // what is at most suggested may be opened for anybody
        if (
            definition.Start.Openings.IsEmpty
            || open.Occasion is null && definition.Start.Openings.All(opening => opening.Suggest is not null)
        )
        {
            if (open.Occasion is not null || definition.Start.Every is not { } every)
                return open.Occasion;
            var named = look.In(every, open.Period);
            RefuseUnless(
                named is not null,
                Refusal.At(
                    "period",
                    "invalid",
                    new($"Không có kỳ “{open.Period}”.", $"There is no period “{open.Period}”.")
                )
            );
            return named;
        }
        // whoever launches a campaign has said whom it means, and of which year
        if (open.Parent is not null)
            return open.Occasion;
        var occasion =
            open.Occasion is not { } found ? look.ByHand(open.Period)
            : look.IsInScope(found.Period) ? found
            : null;
        // the register may not have the record yet
        if (open.Occasion is null && definition.Start.Openings.All(opening => opening.Records is not null))
            return occasion;
        RefuseUnless(
            occasion is not null,
            subject.Kind == Subject.OrganisationKind
                ? new Refusal(
                    "not-eligible",
                    $"Quy trình này không áp dụng cho {subject.Name} trong kỳ này.",
                    $"This procedure does not apply to {subject.Name} in this period."
                )
                : new Refusal(
                    "not-eligible",
                    "Quy trình này không áp dụng cho người này theo danh sách đảng viên.",
                    "By the register this procedure does not apply to this person."
                )
        );
        return occasion;
    }

    /// <summary>The host looks at the case again after the last day on which it may be entered.</summary>
    private void AwaitClosing()
    {
        if (State.IsClosed || State.Occasion is not { Closes: { } closes } occasion)
            return;
        // whoever opens it late has as many days as everybody had after the period
        var last =
            closes >= Today
                ? closes
                : Today.AddDays(Math.Max(1, closes.DayNumber - (occasion.Period?.End ?? closes).DayNumber));
        Emit(
            new DeadlineChanged(
                new Deadline
                {
                    Id = State.Deadlines.Values.FirstOrDefault(one => one.Reminder == Deadline.Closing)?.Id ?? NextId(),
                    Of = Deadline.Closing,
                    Reminder = Deadline.Closing,
                    Start = Today,
                    Due = last,
                    OriginalDue = last,
                    Next = Instant.StartOf(last.AddDays(1)),
                    Explanation = new(
                        $"Nhập được đến hết ngày {last:dd/MM/yyyy}",
                        $"May be entered until {last:dd/MM/yyyy}"
                    ),
                },
                "started",
                null
            )
        );
    }

    private void ClosePeriod(Deadline closing)
    {
        End(closing, null, null);
        if (HasEntry())
            return;
        Finish(
            !IsStillConcerned() ? PeriodEnds.OutOfScope
                : State.Visits.Values.Any(visit => !visit.Lapsed && visit.Outcome == Outcome.NoMeeting)
                    ? Outcome.NoMeeting
                : PeriodEnds.NoEntry,
            withdrawn: false
        );
    }

    private bool IsStillConcerned() =>
        new OpeningLook(definition, facts, State.Subject, State.Organisation, now).IsInScope(State.Occasion?.Period);

    /// <summary>Something happened and was entered: a step with a day of its own is done, and the case has gone on from it.</summary>
    private bool HasEntry()
    {
        var steps = definition.Nodes.Values.OfType<HumanStep>().ToArray();
        return steps
            .Where(step => step.EventDate is not null || steps.All(other => other.EventDate is null))
            .Any(step => IsDone(step.Id) && State.WorkItems.Values.All(item => item.Step != step.Id));
    }

    /// <summary>The organisation ended before the period did: nobody will enter anything for it.</summary>
    private bool EndedWithItsOrganisation() =>
        State is { Occasion.Period: { } period, Subject.Organisation: { } organisation }
        && facts.Organisations.Find(organisation)?.Dissolved < period.End
        && !HasEntry();

    /// <summary>The day of the first step that has one lies in the period.</summary>
    internal Text? WrongPeriod(HumanStep step, JsonElement data)
    {
        if (step.EventDate is not { } field || Value.At(data, field).Day is not { } on)
            return null;
        if (
            definition
                .Nodes.Values.OfType<HumanStep>()
                .Any(other => other != step && other.EventDate is not null && IsDone(other.Id))
        )
            return null;
        return State.Occasion?.Refuses(step.Field(field)?.Label ?? new("Ngày", "The day"), on);
    }

    /// <summary>After so many periods without an entry, one mail; the next one tells nobody again. What is entered later takes it back.</summary>
    private void TellOfMissed(string outcome)
    {
        if (
            State.Occasion?.Period is not { } period
            || outcome is PeriodEnds.OutOfScope or CaseEnds.Discarded
            || !IsMissed(outcome) && !State.EnteredLater
        )
            return;
        if (definition.Start.Openings.FirstOrDefault(one => one.AlertAfter is not null) is not { } opening)
            return;
        var after = Rule(opening.AlertAfter!, Today).Count;
        var before = InARow(Earlier());
        if (!IsMissed(outcome))
            WithdrawAlert(opening, period, before, after);
        else if (before + 1 == after)
            Tell(
                opening,
                PeriodNews.Missed,
                new(
                    $"{State.Subject.Name}: {after} kỳ liền chưa có “{definition.Name.Vi}”",
                    $"{State.Subject.Name}: {after} periods in a row without “{definition.Name.En}”"
                ),
                new(
                    $"{State.Subject.Name} chưa có thông tin về “{definition.Name.Vi}” {after} kỳ liền, gần nhất là {period.Name.Vi}. Đề nghị đồng chí trao đổi với đơn vị.",
                    $"{State.Subject.Name} has no entry of “{definition.Name.En}” for {after} periods in a row, the last being {period.Name.En}. Please speak with them."
                )
            );
    }

    /// <summary>Whoever was told of these periods hears that they are settled, unless as many others are still without an entry.</summary>
    /// <param name="before">periods in a row without an entry before this one</param>
    private void WithdrawAlert(Opening opening, Period period, int before, int after)
    {
        var later = InARow(
            Others(null)
                .Where(one => string.CompareOrdinal(one.Period, period.Id) > 0)
                .OrderBy(one => one.Period, StringComparer.Ordinal)
        );
        if (before + 1 + later < after || Math.Max(before, later) >= after)
            return;
        Tell(
            opening,
            PeriodNews.Entered,
            new(
                $"{State.Subject.Name}: đã nhập “{definition.Name.Vi}” {period.Name.Vi}",
                $"{State.Subject.Name}: “{definition.Name.En}” of {period.Name.En} is entered now"
            ),
            new(
                $"{State.Subject.Name} đã nhập sau “{definition.Name.Vi}” {period.Name.Vi}. Thông báo trước về các kỳ liền chưa có thông tin không còn hiệu lực.",
                $"{State.Subject.Name} has entered “{definition.Name.En}” of {period.Name.En} later. What you were told of periods in a row without an entry no longer holds."
            )
        );
    }

    private void Tell(Opening opening, string of, Text subject, Text body)
    {
        var holders = opening
            .AlertTo.SelectMany(who => Assignees(who, null))
            .ToLookup(one => one.How == Holder.OnBehalf);
        // who would act for a post that nobody holds is told only when nobody else is
        ImmutableArray<Recipient> to =
        [
            .. (holders.Contains(false) ? holders[false] : holders[true])
                .DistinctBy(one => one.Person)
                .Select(one => new Recipient(one.Person, one.Name, one.Role)),
        ];
        if (!to.IsEmpty)
            Emit(new NoticeSent(of, to, subject, body));
    }

    private static bool IsMissed(string? outcome) => outcome is PeriodEnds.NoEntry or PeriodEnds.NotHeld;

    private static int InARow(IEnumerable<EarlierCase> cases) =>
        cases.Where(one => one.Outcome != PeriodEnds.OutOfScope).TakeWhile(one => IsMissed(one.Outcome)).Count();

    /// <summary>The subject's cases of this procedure before this one, the latest first.</summary>
    internal ImmutableArray<EarlierCase> Earlier() => Others(State.Occasion?.Period?.Id);

    /// <param name="before">only those of periods before this one</param>
    private ImmutableArray<EarlierCase> Others(string? before) =>
        facts.EarlierCases(
            new(
                State.Procedure,
                State.Subject.Person,
                State.Subject.Person is null ? facts.Organisations.PathAt(State.Organisation, Today) : null,
                State.Id,
                before
            )
        );

    internal Decision Reopen()
    {
        RefuseUnless(
            State.Missed is not null,
            State.IsClosed
                ? Refusal.CaseClosed
                : new Refusal(
                    "not-closed",
                    "Hồ sơ này đang mở, đồng chí nhập bình thường.",
                    "This case is open; enter it as usual."
                )
        );
        Emit(new CaseReopened(facts.StateBefore(State.Missed!.Value)));
        RefuseUnless(
            IsHandler() || State.WorkItems.Values.Any(item => IsOnBehalf(definition.Step(item.Step))),
            Refusal.NotAllowed
        );
        RecountRunning("Nhập sau");
        SkipMissedReminders();
        AwaitClosing();
        return RerouteWork(new RerouteWork("Nhập sau") { By = by });
    }

    /// <summary>What fell due while the case was closed is not reminded of now.</summary>
    private void SkipMissedReminders()
    {
        // a restored deadline keeps the later timer of its sent reminders, so its day may have gone by without a timer
        var missed = State.Deadlines.Values.Where(deadline =>
            deadline is { Reminder: null, IsWait: false, RestingWith: null }
            && (deadline.Next < now || !deadline.Passed && deadline.Due < Today)
        );
        foreach (var deadline in missed)
        {
            var passed = deadline with { Passed = deadline.Passed || deadline.Due < Today };
            Emit(new DeadlineChanged(Afresh(passed), "kept", null));
        }
    }
}
