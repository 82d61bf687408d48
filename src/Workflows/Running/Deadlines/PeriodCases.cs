using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>
/// Handles the cases of a period. Each is opened once, ends automatically if nothing was entered, and is reopened for a late entry.
/// </summary>
internal sealed class PeriodCases(Run run) : RunPart(run)
{
    /// <summary>Sets a timer for the day after the last day on which the case may be entered.</summary>
    internal void ScheduleClosing()
    {
        if (State.IsClosed || State.Occasion is not { Closes: { } closes } occasion)
            return;
        // a case that is opened late gets as many days as the others had after the period
        var last =
            closes >= Today
                ? closes
                : Today.AddDays(Math.Max(1, closes.DayNumber - (occasion.Period?.End ?? closes).DayNumber));
        Emit(
            new DeadlineChanged(
                new Deadline
                {
                    Id = State.Deadlines.Values.FirstOrDefault(deadline => deadline.Reminder == Deadline.Closing)?.Id
                        ?? Run.NextId(),
                    Of = Deadline.Closing,
                    Reminder = Deadline.Closing,
                    Start = Today,
                    Due = last,
                    OriginalDue = last,
                    Next = Instant.StartOf(last.AddDays(1)),
                    Explanation = new($"Nhập được đến hết ngày {last.Print()}", $"Open for entry until {last.Print()}"),
                },
                "started",
                null
            )
        );
    }

    internal void ClosePeriod(Deadline closing)
    {
        Run.Deadlines.Cancel(closing);
        if (HasEntry())
            return;
        var lackedQuorum = State.Visits.Values.Any(visit => !visit.Lapsed && visit.Outcome == Outcome.NoMeeting);
        var outcome = lackedQuorum ? Outcome.NoMeeting : PeriodEnds.NoEntry;
        Run.Finish(IsStillInScope() ? outcome : PeriodEnds.OutOfScope, withdrawn: false);
    }

    private bool IsStillInScope() =>
        new OpeningCheck(Definition, Facts, State.Subject, State.Organisation, Now).IsInScope(State.Occasion?.Period);

    /// <summary>Whether something was entered: a step with its own event date is done, and the case has moved on from it.</summary>
    private bool HasEntry()
    {
        var steps = Definition.HumanSteps;
        return steps
            .Where(step => step.EventDate is not null || steps.All(other => other.EventDate is null))
            .Any(step => Run.IsDone(step.Id) && State.WorkItems.Values.All(item => item.Step != step.Id));
    }

    /// <summary>
    /// Whether the organisation was dissolved before the end of the period and nothing was entered. Then nobody will enter anything.
    /// </summary>
    internal bool EndedWithItsOrganisation() =>
        State is { Occasion.Period: { } period, Subject.Organisation: { } organisation }
        && Facts.Organisations.Find(organisation)?.Dissolved < period.End
        && !HasEntry();

    /// <summary>Returns an error if the case has a planned date, and its first dated step is outside the period.</summary>
    internal Text? PeriodError(HumanStep step, JsonElement data)
    {
        if (
            step.EventDate is not { } field
            || field == StepDay.FieldId
            || Value.GetValue(data, field).Day is not { } on
        )
            return null;
        if (Definition.HumanSteps.Any(other => other != step && other.EventDate is not null && Run.IsDone(other.Id)))
            return null;
        return State.Occasion?.DateError(step.Field(field)?.Label ?? new("Ngày", "The date"), on);
    }

    /// <summary>
    /// Sends one alert after the set number of periods without an entry. Further missed periods send none. A late entry
    /// withdraws the alert.
    /// </summary>
    internal void AlertIfMissed(string outcome)
    {
        if (
            State.Occasion?.Period is not { } period
            || outcome is PeriodEnds.OutOfScope or CaseEnds.Discarded or ClosingReasons.OpenedByMistake
            || !IsMissed(outcome) && !State.EnteredLater
        )
            return;
        if (Definition.Start.Openings.FirstOrDefault(candidate => candidate.AlertAfter is not null) is not { } opening)
            return;
        var threshold = Rule(opening.AlertAfter!, Today).Count;
        var missedBefore = CountMissedInARow(EarlierCases());
        if (!IsMissed(outcome))
            WithdrawAlert(opening, period, missedBefore, threshold);
        else if (missedBefore + 1 == threshold)
            Alert(
                opening,
                PeriodNews.Missed,
                new(
                    $"{State.Subject.Name}: {threshold} kỳ liền chưa có “{Definition.Name.Vi}”",
                    $"{State.Subject.Name}: {Plural.Format(threshold, "period")} in a row without “{Definition.Name.En}”"
                ),
                new(
                    $"{State.Subject.Name} chưa có thông tin về “{Definition.Name.Vi}” {threshold} kỳ liền, gần nhất là {period.Name.Vi}. Đề nghị đồng chí trao đổi với đơn vị.",
                    $"{State.Subject.Name} has not submitted “{Definition.Name.En}” for "
                        + $"{Plural.Format(threshold, "period")} in a row, most recently {period.Name.En}. Please "
                        + "follow up with them."
                )
            );
    }

    /// <summary>
    /// Notifies the alert's recipients that it no longer applies, unless enough other periods in a row are still without an entry.
    /// </summary>
    /// <param name="missedBefore">periods in a row without an entry before this one</param>
    private void WithdrawAlert(Opening opening, Period period, int missedBefore, int threshold)
    {
        var missedAfter = CountMissedInARow(
            OtherCases(null)
                .Where(other => string.CompareOrdinal(other.Period, period.Id) > 0)
                .OrderBy(other => other.Period, StringComparer.Ordinal)
        );
        if (missedBefore + 1 + missedAfter < threshold || Math.Max(missedBefore, missedAfter) >= threshold)
            return;
        Alert(
            opening,
            PeriodNews.Entered,
            new(
                $"{State.Subject.Name}: đã nhập “{Definition.Name.Vi}” {period.Name.Vi}",
                $"{State.Subject.Name}: “{Definition.Name.En}” for {period.Name.En} has now been submitted"
            ),
            new(
                $"{State.Subject.Name} đã nhập sau “{Definition.Name.Vi}” {period.Name.Vi}. Thông báo trước về các kỳ liền chưa có thông tin không còn hiệu lực.",
                $"{State.Subject.Name} has now submitted “{Definition.Name.En}” for {period.Name.En}. Please "
                    + "disregard the earlier notice about missed periods."
            )
        );
    }

    private void Alert(Opening opening, string noticeKind, Text subject, Text body)
    {
        var holders = opening
            .AlertTo.SelectMany(who => Run.Routing.Addressees(who, null))
            .ToLookup(assignee => assignee.How == Holder.OnBehalf);
        // people who act on behalf of a vacant post are notified only if there is no other recipient
        var to = Recipient.FromAssignees(holders.Contains(false) ? holders[false] : holders[true]);
        if (!to.IsEmpty)
            Emit(new NoticeSent(noticeKind, to, subject, body));
    }

    private static bool IsMissed(string? outcome) =>
        outcome is PeriodEnds.NoEntry or PeriodEnds.NotHeld or ClosingReasons.Lapsed;

    private static int CountMissedInARow(IEnumerable<EarlierCase> cases) =>
        cases
            .Where(earlier => earlier.Outcome != PeriodEnds.OutOfScope)
            .TakeWhile(earlier => IsMissed(earlier.Outcome))
            .Count();

    /// <summary>The subject's cases of this procedure before this one, the latest first.</summary>
    internal ImmutableArray<EarlierCase> EarlierCases() => OtherCases(State.Occasion?.Period?.Id);

    /// <param name="beforePeriod">only those of periods before this one</param>
    internal ImmutableArray<EarlierCase> OtherCases(string? beforePeriod) =>
        Facts.EarlierCases(
            new(
                State.Procedure,
                State.Subject.Person,
                State.Subject.Person is null ? Facts.Organisations.PathAt(State.Organisation, Today) : null,
                State.Id,
                beforePeriod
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
                    "This case is still open. Complete it as usual."
                )
        );
        var missed = State.Missed!.Value;
        Emit(new CaseReopened(new KeptCorrections(Facts.History(), missed).ApplyTo(Facts.StateBefore(missed))));
        RefuseUnless(
            Run.Rights.IsHandler()
                || State.WorkItems.Values.Any(item => Run.Rights.MayActOnBehalf(Definition.Step(item.Step))),
            Refusal.NotAllowed
        );
        Run.Disturbances.FollowCalendar("Nhập sau");
        Run.Deadlines.SkipMissedReminders();
        ScheduleClosing();
        return Run.Rerouting.RerouteWork(new RerouteWork("Nhập sau") { By = By });
    }
}
