using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>
/// Enters votes at a sitting. The sitting only fills in the vote's own form, so the case records the same as without a sitting.
/// </summary>
internal sealed class SittingVotes(Run run) : RunPart(run)
{
    /// <summary>The right by which the holder of a sitting enters a vote that is assigned to somebody else.</summary>
    private const string AsSitting = "sitting";

    internal static readonly Refusal OtherBody = new(
        "other-body",
        "Hồ sơ này không chờ tập thể đang họp biểu quyết.",
        "This case is not awaiting a vote by this body."
    );

    private static readonly Refusal NotInBlock = new(
        "not-in-block",
        "Việc này phải bỏ phiếu kín. Đề nghị xét riêng và ghi số phiếu.",
        "This item requires a secret ballot. Consider it separately and enter the votes."
    );

    internal WaitingVote AsWaitingVote(WorkItem item)
    {
        var step = Definition.Step(item.Step);
        var prefill = Run.Offers.DefaultValues(step);
        var sheetFieldIds = step.KindFields.Select(field => field.Id);
        var asksForMore = step
            .Fields.ExceptBy(sheetFieldIds, field => field.Id)
            .Any(field => field.Required && !prefill.ContainsKey(field.Id));
        var mayBeOpen = WaitingVote.MayBeOpen(State, step, VoteSheetFields.MemberCard);
        return new(
            SeatOfVote(item),
            FitsBlock: mayBeOpen && !asksForMore && Run.Deadlines.OverdueStatutoryDeadline(item, step) is null
        );
    }

    /// <summary>The body for which the vote was opened; null: no meeting can take this step.</summary>
    internal Seat? SeatOfVote(WorkItem item)
    {
        var step = Definition.Step(item.Step);
        return WaitingVote.MayJoin(State, step)
            ? WaitingVote.SeatWhenOpened(item, step) ?? Run.Routing.SeatOf(step)
            : null;
    }

    internal Accepted VoteAtSitting(WorkItem item, HumanStep step, CompleteWorkItem done, SittingCall call)
    {
        RefuseUnless(
            !WaitingVote.IsRestricted(State, step) && item is { Pending: null, InWriting: null },
            Refusal.AlreadyDone
        );
        RefuseUnless(SeatOfVote(item) == call.Seat, OtherBody);
        var treatment = Value.TextAt(done.Data, ItemTreatments.Field) ?? ItemTreatments.Separate;
        if (treatment == ItemTreatments.PutOff)
            return PutOffAtSitting(item, done.Data, call);
        RefuseUnless(treatment is ItemTreatments.Separate or ItemTreatments.Block, Refusal.UnknownOutcome);
        RefuseUnless(
            treatment == ItemTreatments.Separate || WaitingVote.MayBeOpen(State, step, VoteSheetFields.MemberCard),
            NotInBlock
        );

        var form = Run.Offers.DefaultValues(step);
        if (treatment == ItemTreatments.Separate)
            Offers.Overlay(form, done.Data, step);
        var sheet = new AgendaItemForm(new StepContext(Run, step, item) { Typed = call.Form }, call.Link.Item);
        var errors = new Errors([]);
        sheet.FillHeader(form, errors);
        sheet.FillCounts(form, withoutObjection: treatment == ItemTreatments.Block, errors);
        RefuseOn(errors);

        var how = item.Assignees.FirstOrDefault(assignee => assignee.Person == By.Person)?.How ?? AsSitting;
        var filled = JsonSerializer.SerializeToElement(form);
        var warning = Run.LateEntry.OrderWarnings(step, item, filled).FirstOrDefault();
        var entered = Run.Completion.Enter(item, step, done with { Data = filled }, how);
        return entered.Answer.AtSitting is { } result && warning is not null
            ? entered with
            {
                Answer = entered.Answer with { AtSitting = result with { Warning = warning } },
            }
            : entered;
    }

    private Accepted PutOffAtSitting(WorkItem item, JsonElement entry, SittingCall call)
    {
        var reason = Value.TextAt(entry, MeetingFields.Reason)?.Trim() ?? "";
        var day = TypedDay.Read(Value.TextAt(entry, MeetingFields.NewDate)) ?? default;
        Run.SharedSheets.CheckPutOff(item, reason, day, Value.GetValue(call.Form, MeetingFields.MeetingDate).Day);
        RequireReason(reason);

        Emit(new VotePutOff(item.Id, item.Step, call.Link, day, reason));
        var words = new Text($"Hoãn đến ngày {day.Print()}: {reason}", $"Postponed to {day.Print()}: {reason}");
        return Accept(Nothing with { AtSitting = new(ItemResult.PutOff, words) });
    }

    /// <summary>
    /// Prefills a vote that is entered on its own page with what its meeting has recorded so far. Such a vote is restricted, or its first
    /// result is void.
    /// </summary>
    internal void PrefillFromSitting(JsonObject start, StepContext context)
    {
        if (
            context.Item!.Sitting is not { } link
            || Run.Agendas.SittingOf(link.Case) is not { Day: { } day } sitting
            || day > Today
        )
            return;
        start[VoteSheetFields.MeetingDate] = Value.Of(day).ToJson();
        if (!sitting.HasResults)
            return;
        if (!WaitingVote.IsRestricted(State, context.Step))
        {
            foreach (var (field, value) in FactsForNewEntry(context, sitting.Form, link.Item, new([])))
                start[field] = value?.DeepClone();
            return;
        }
        new AgendaItemForm(context with { Typed = sitting.Form }, link.Item, isRestricted: true).FillHeader(
            start,
            new Errors([])
        );
        // the second person gains access to the case, so the assignee must choose that person again
        start.Remove(VoteSheetFields.SecondPerson);
        start.Remove(PaperConfirmation.Id);
    }

    /// <summary>
    /// Corrects the restricted votes of a sitting. If a vote cannot take over all the changes, whoever entered it is
    /// notified.
    /// </summary>
    internal Decision FollowSitting(FollowSitting follow)
    {
        foreach (var (id, visit) in State.Visits)
        {
            if (
                visit is not { Lapsed: false, Sitting: { } link }
                || link.Case != follow.Sitting
                || Definition.Nodes.GetValueOrDefault(id) is not HumanStep step
                || !WaitingVote.IsRestricted(State, step)
                || Run.Corrections.FindSentForm(id) is not { } sent
                || TryToFollow(sent, follow, link, without: [])
            )
                continue;
            // the counts may not fit the new roll, but the day and the place still follow
            TryToFollow(sent, follow, link, without: SittingFields.FromRoll);
            NotifyOfCorrectedMinutes(
                id,
                [visit.By],
                link,
                new(
                    $"Bước “{step.Label.Vi}” không tự sửa theo được hết. Đề nghị đối chiếu và đính chính.",
                    $"“{step.Label.En}” could not follow in full. Compare the two, and correct it."
                )
            );
        }
        foreach (var item in State.WorkItems.Values)
            NotifyAboutPendingCount(item, follow);
        return Accept(Nothing);
    }

    /// <summary>A count stays as its author has sent it until the second person has answered.</summary>
    private void NotifyAboutPendingCount(WorkItem item, FollowSitting follow)
    {
        if (item.Pending is not { } count || Sitting.UnconfirmedAt(item) is not { } link || link.Case != follow.Sitting)
            return;
        var vote = new StepContext(Run, Definition.Step(item.Step), item);
        if (
            !WaitingVote.IsRestricted(State, vote.Step)
            || JsonNode.DeepEquals(FactsOf(follow.Before), FactsOf(follow.After))
        )
            return;
        var label = vote.Step.Label;
        NotifyOfCorrectedMinutes(
            item.Step,
            [count.EnteredBy, count.Second],
            link,
            new(
                $"Kết quả ở bước “{label.Vi}” đang chờ xác nhận nên chưa sửa theo. "
                    + "Đề nghị đối chiếu; nếu khác thì trả lại để nhập lại.",
                $"The count of “{label.En}” awaits confirmation, so it has not followed. "
                    + "Compare the two, and return the count if they differ."
            )
        );

        JsonObject FactsOf(JsonElement form) => FactsForNewEntry(vote, form, link.Item, new([]));
    }

    private void NotifyOfCorrectedMinutes(string step, PersonId[] people, SittingLink sitting, Text body) =>
        Emit(
            new NoticeSent(
                step,
                [.. people.Select(person => new Recipient(person, Run.Names.NameOf(person), "author"))],
                new(
                    $"Biên bản cuộc họp {sitting.Number} đã được sửa",
                    $"The minutes of meeting {sitting.Number} were corrected"
                ),
                body
            )
        );

    private bool TryToFollow(SentForm sent, FollowSitting follow, SittingLink link, ImmutableArray<string> without)
    {
        try
        {
            var change = new MeetingChange(follow.Before, follow.After, link.Item, WithoutObjection: false);
            var values = Run.CorrectionCheck.FieldsChangedByMeeting(sent, change, CaseJson.Empty);
            var taken = FormFields.Build(values.EnumerateObject().Where(field => !without.Contains(field.Name)));
            return taken.GetPropertyCount() == 0
                || Run.Corrections.ApplyFollowUp(
                    new(sent.Done.Step, taken, follow.Reason) { By = By, IsFollowUp = true }
                ) is Accepted;
        }
        catch (RefusedException)
        {
            return false;
        }
    }

    /// <summary>Returns the values that a vote takes from its meeting's form. A null empties a field.</summary>
    internal static JsonObject SharedFacts(StepContext vote, JsonElement meeting, int place, Errors errors)
    {
        var head = new JsonObject();
        var isRestricted = WaitingVote.IsRestricted(vote.Case, vote.Step);
        new AgendaItemForm(vote with { Typed = meeting }, place, isRestricted: isRestricted).FillHeader(head, errors);
        var shared = SittingFields.Shared.Where(field => vote.Step.Field(field) is not null);
        return new(shared.Select(field => KeyValuePair.Create(field, head[field]?.DeepClone())));
    }

    /// <summary>Returns the shared facts without the second person, who belongs to one entry.</summary>
    internal static JsonObject FactsForNewEntry(StepContext vote, JsonElement meeting, int place, Errors errors)
    {
        var shared = SharedFacts(vote, meeting, place, errors);
        foreach (var field in SittingFields.ConfirmationFields)
            shared.Remove(field);
        return shared;
    }

    /// <summary>A vote that is entered again for the day of its meeting must agree with that meeting.</summary>
    internal void CheckAgainstMeeting(StepContext context, JsonElement data, Errors errors)
    {
        if (
            context.Item?.Sitting is not { } link
            || WaitingVote.IsRestricted(State, context.Step)
            || Run.Agendas.SittingOf(link.Case) is not { IsRecorded: true } meeting
            || meeting.Day != context.On
        )
            return;
        var shared = JsonSerializer.SerializeToElement(FactsForNewEntry(context, meeting.Form, link.Item, new([])));
        foreach (
            var field in FormFields.FindDifferingIds(shared, data).Where(id => !Value.GetValue(shared, id).IsEmpty)
        )
            errors.Add(field, BelongsToMeeting(link));
    }

    internal static Text BelongsToMeeting(SittingLink meeting) =>
        new(
            $"Mục này lấy từ biên bản cuộc họp {meeting.Number}. Nếu sai, đề nghị sửa ở cuộc họp đó; hồ sơ này sẽ đổi theo.",
            $"This comes from the minutes of meeting {meeting.Number}. If it is wrong, correct it there, and this case will follow."
        );

    /// <summary>A count that is returned still belongs to its meeting.</summary>
    internal void KeepPlace(WorkItem returned)
    {
        if (returned.Pending?.Sitting is { } link)
            Emit(new PlacedAtSitting(returned.Id, returned.Step, link, Reason: null));
    }

    /// <summary>Returns the sitting at which a vote of that day was taken; null if it was not taken at a sitting.</summary>
    internal SittingLink? SittingOfVote(WorkItem item, CompleteWorkItem done, DateOnly on) =>
        done.Sitting?.Link
        ?? item.Pending?.Sitting
        ?? (item.Sitting is { } place && Run.Agendas.SittingOf(place.Case)?.Day == on ? place : null);
}
