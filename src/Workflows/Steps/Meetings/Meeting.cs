using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Votes;

namespace Procedures.Steps;

/// <summary>
/// A meeting of a body. It is convened first, if the workflow says so. Then the roll says who came, and the system computes whether the
/// meeting may decide and what it adopted by member card.
/// </summary>
public sealed record Meeting(string Id, Text Label) : HumanStep(Id, Label)
{
    public const string Convene = "convene",
        Hold = "hold",
        Held = "held",
        NoMeeting = Steps.Outcome.NoMeeting,
        Postpone = "postpone",
        NotHeld = "not-held";

    internal static readonly Part ConvenePart = new(Convene, new("Chuẩn bị, triệu tập", "Invitation"));
    internal static readonly Part HoldPart = new(Hold, new("Kết quả buổi họp", "Meeting results"));

    public override string Kind => "meeting";

    public override bool IsMeeting => true;

    public override bool IsHeldIn(string? part) => part != Convene;

    public required VotingBody Body { get; init; }

    /// <summary>Path to the repeat whose members meet (delegates, learners), in place of a body.</summary>
    public string? Rows { get; init; }

    /// <summary>The rule for the share that must be present; null: the meeting is valid with any attendance.</summary>
    public string? Quorum { get; init; }

    /// <summary>Rule of the smallest base that may meet.</summary>
    public string? Minimum { get; init; }

    /// <summary>The rule for the share of the organisations directly below that must have somebody present; null: this is not checked.</summary>
    public string? Represented { get; init; }

    /// <summary>The rule for the minimum length in minutes. A shorter meeting is valid, but is marked as short.</summary>
    public string? Minutes { get; init; }

    /// <summary>The rule for the minimum length when the field <c>combined</c> says that two meetings were held as one.</summary>
    public string? MinutesCombined { get; init; }

    /// <summary>How it is convened; null: it has no such part.</summary>
    public Convening? Convening { get; init; }
    public ImmutableArray<Motion> Motions { get; init; } = [];

    /// <summary>The rule for the share that a motion in the meeting's own words needs; null: the meeting takes no such motions.</summary>
    public string? OwnMotions { get; init; }

    /// <summary>Returns the workflow's motions, followed by the motions that were typed into the form.</summary>
    public ImmutableArray<Motion> MotionsIn(JsonElement form) =>
        OwnMotions is { } threshold ? [.. Motions, .. Motion.ReadOwnMotions(form, threshold)] : Motions;

    /// <summary>The name of the shared sheet whose open tasks form the agenda.</summary>
    public string? Lines { get; init; }
    public bool Confirmed { get; init; }

    /// <summary>
    /// For a sitting: the step at which the votes of other cases are put on its agenda. Null: the meeting decides no other cases.
    /// </summary>
    public string? AgendaStep { get; init; }

    public bool IsSitting => AgendaStep is not null;

    /// <summary>
    /// The result form also takes the votes that wait for this body in the organisation's other cases. It needs a second person only if
    /// one of them is entered.
    /// </summary>
    public bool TakesVotes { get; init; }

    /// <summary>
    /// A meeting with automatic invitations needs nobody to convene it, so it can also be recorded when no invitation
    /// was sent.
    /// </summary>
    internal bool MayBeHeldUninvited => Convening?.ByItself is not null && !IsSitting;

    /// <summary>
    /// In a sitting, the "no objection" field gave each item its count. A correction would not update those items.
    /// </summary>
    internal override ImmutableArray<string> Uncorrectable => IsSitting ? [SittingFields.NoObjection] : [];

    /// <summary>The members of a cell meet, not a committee or the people whom a step names.</summary>
    internal bool IsOfCell => Rows is null && Body.IsCell;

    internal bool IsOfCommittee => Rows is null && !Body.IsCell;

    /// <summary>The people named in a repeat are delegates if the workflow's term <c>ofDelegates</c> holds.</summary>
    internal bool IsOfDelegates(StepContext context) =>
        Rows is not null && context.StoredValues.GetValue("terms.ofDelegates").YesNo == true;

    public override bool IsConfirmed => Confirmed || TakesVotes;
    public override bool StandsAlone => true;
    public override string? Agenda => Lines;
    public override Text? Act => new("Gửi kết quả", "Submit results");

    internal override ImmutableArray<Part> KindParts =>
        [
            .. Convening is null
                ? []
                : (Part[])
                    [
                        ConvenePart with
                        {
                            Fields = IsSitting
                                ? SittingFields.Adapt(MeetingFields.ConveningFields)
                                : MeetingFields.ListForInviting(this),
                            Due = Convening.Due,
                            Act = new("Triệu tập", "Convene"),
                        },
                    ],
            HoldPart with
            {
                Fields = IsSitting
                    ? [.. SittingFields.Adapt(MeetingFields.ListForHolding(this)), .. SittingFields.ExtraFields]
                    : MeetingFields.ListForHolding(this),
                EventDate = MeetingFields.MeetingDate,
            },
        ];

    /// <summary>
    /// Starts with the invitation, also after a postponement. Skips it when the planned date is today or earlier, or when the last meeting
    /// had no quorum.
    /// </summary>
    internal override Part? FirstPart(StepContext context) =>
        Convening is not null
        && context.Case.Visits.GetValueOrDefault(Id)?.Outcome != NoMeeting
        && (PlannedDate(context) is not { } day || day > context.Today)
            ? Part(Convene)
            : Part(Hold);

    internal override DateOnly? AutomaticCompletionDate(StepContext context)
    {
        if (IsConvened(context) || Convening?.ByItself is not { } rule || PlannedDate(context) is not { } day)
            return null;
        var on = context.Values.LastWorkingDayOnOrBefore(context.Before(day, rule));
        // if it is too late to invite anybody, the part ends on the meeting's day, and the step then waits for the result
        return on > context.Today ? on : day;
    }

    internal override Seat? Seat(StepContext context) => Rows is null ? context.Seat(Body) : null;

    public override ImmutableArray<RecordPath> Paths => MeetingFields.PathsOf(this);

    internal override IEnumerable<RecordPath> MergeFields => [.. base.MergeFields, .. MinutesPaths.OfMeeting];

    public override IEnumerable<Use> Uses =>
        [
            .. Use.PostOrBodyKind("body", body: Body.CompetentAs is null ? Body.Kind : null, votes: true),
            .. Use.Value("body.rows", Rows),
            .. Use.Place("body.of", Body.Of),
            .. Use.Rule<ThresholdRule>("quorum", Quorum),
            .. Use.Rule<CountRule>("minimum", Minimum),
            .. Use.Rule<ThresholdRule>("represented", Represented),
            .. Use.Rule<CountRule>("minutes", Minutes),
            .. Use.Rule<CountRule>("minutesCombined", MinutesCombined),
            .. Use.Term("convening.planned", Convening?.Planned),
            .. Use.Term("convening.due", Convening?.Due),
            .. Use.Step("agendaStep", AgendaStep),
            .. Use.Rule<ThresholdRule>("ownMotions", OwnMotions),
            .. Use.Rule<DurationRule>("convening.notice", Convening?.Notice),
            .. Use.Rule<DurationRule>("convening.byItself", Convening?.ByItself),
            .. Motions.SelectMany(motion =>
                Use.Rule<ThresholdRule>($"motions[{motion.Id}].threshold", motion.Threshold)
                    .AddRange(Use.Condition($"motions[{motion.Id}].when", motion.When))
            ),
        ];

    internal override JsonObject Prefill(StepContext context)
    {
        var prefill = IsConvened(context)
            ? MeetingForm.ResultPrefill(this, context)
            : MeetingForm.InvitationPrefill(this, context);
        return IsSitting ? SittingForm.Prefill(this, context, prefill) : prefill;
    }

    internal override void PrefillFromMeeting(JsonObject start, JsonElement meeting)
    {
        base.PrefillFromMeeting(start, meeting);
        if (meeting.TryGetProperty(MeetingFields.Roll, out var absentees))
            MeetingForm.CopyAttendance(start, absentees);
    }

    internal override JsonObject Example(StepContext context)
    {
        if (!IsConvened(context))
            return MeetingForm.InvitationExample(this, context);
        var example = MeetingForm.ResultExample(this, context);
        MeetingForm.AssignExampleDuties(example, this, context);
        return IsSitting ? SittingForm.Example(example) : example;
    }

    internal override JsonElement Fill(StepContext context) =>
        IsConvened(context) && context.Chosen is null ? MeetingForm.WithDefaults(this, context) : context.Typed;

    /// <summary>A meeting without a quorum has put nothing to the vote.</summary>
    internal override JsonElement DataToStore(JsonElement data, Settled settled) =>
        settled.Outcome == NoMeeting
            ? FormFields.Build(
                data.EnumerateObject()
                    .Where(typed => typed.Name is not (MeetingFields.Motions or MeetingFields.AllInFavour))
            )
            : data;

    internal override OfferedSheet? Offer(StepContext context) =>
        IsConvened(context) ? MeetingOffer.GetOrBuild(this, context) : null;

    internal override Settled? Settle(StepContext context, JsonElement data, Errors errors)
    {
        if (context.Chosen is { } chosen && (IsConvened(context) || chosen.Id == NotHeld))
        {
            if (context.Case.Agenda?.FirstOrDefault(item => item.IsVoted) is { } voted)
                throw new RefusedException(AlreadyVotedRefusal(voted));
            var calledOff = CallOff(context, data, chosen, errors);
            return calledOff is not null && IsSitting && chosen.Id == Postpone
                ? SittingForm.WithTitle(calledOff, this, context, Value.GetValue(data, MeetingFields.NewDate))
                : calledOff;
        }
        var settled = IsConvened(context) ? SettleResult(context, data, errors) : Invite(context, data, errors);
        if (settled is null)
            return null;
        if (IsSitting)
            return SittingForm.WithAgenda(settled, this, context, data);
        var hasTakenVotes = TakesVotes && IsConvened(context) && context.Case.Agenda is { IsEmpty: false };
        return hasTakenVotes ? SittingForm.WithItems(settled, context) : settled;
    }

    internal override void ApplyShortForm(JsonObject example, JsonObject shortForm)
    {
        var members = MeetingDuties.MembersOn(example);
        base.ApplyShortForm(example, shortForm);
        MeetingDuties.ReassignToPresentMember(example, shortForm, members);
    }

    internal override ImmutableArray<CaseEvent> Abandon(StepContext context, string reason) =>
        MeetingInvitation.BuildCancellations(this, context, reason, staying: []);

    internal override ImmutableArray<CaseEvent> FollowRoll(StepContext context) =>
        Convening is null ? [] : MeetingInvitation.BuildCancellationsForLeavers(this, context);

    internal override void ReportMissing(StepContext context, JsonElement data, Errors errors)
    {
        if (
            IsConvened(context)
            && context.Chosen is null
            && !errors.Has(MeetingFields.MeetingDate)
            && !errors.Has(MeetingFields.Roll)
        )
            MeetingForm.ReadRoll(this, context, data, errors);
    }

    private static Refusal AlreadyVotedRefusal(AgendaItem item) =>
        Refusal.Invalid(
            "outcome",
            $"Cuộc họp này đã biểu quyết hồ sơ {item.Number}. Nếu không họp, đề nghị mở lại bước biểu quyết của hồ sơ đó trước.",
            $"This meeting has voted on case {item.Number}. If it did not take place, reopen that vote first."
        );

    private static bool IsConvened(StepContext context) => context.Part?.Id != Convene;

    /// <summary>Returns the invitation that is in force, also if it went out by other means. It lists no recipients.</summary>
    public MeetingCalled? InvitationIn(CaseState @case) => MeetingInvitation.InForce(this, @case);

    /// <summary>Returns the planned date, from the last invitation, a postponement or the workflow.</summary>
    internal DateOnly? PlannedDate(StepContext context)
    {
        if (context.Finished.LastOrDefault(part => part.Part == Convene) is { } invited)
            return Value.GetValue(invited.Data, MeetingFields.PlannedOn).Day;
        if (context.Case.Visits.GetValueOrDefault(Id) is { Outcome: Postpone } postponement)
            return Value.GetValue(postponement.Data, MeetingFields.NewDate).Day;
        return Convening?.Planned.Evaluate(context.Values).Day;
    }

    private Settled? Invite(StepContext context, JsonElement data, Errors errors)
    {
        if (Value.GetValue(data, MeetingFields.PlannedOn).Day is not { } day)
        {
            errors.Add(MeetingFields.PlannedOn, new("Đồng chí ghi ngày họp.", "Enter the meeting date."));
            return null;
        }
        if (context.By.Person is null && day <= context.Today)
            return Settled.ContinueWithPart(Hold, new("Không gửi giấy mời", "No invitation was sent")) with
            {
                PrintsNothing = true,
            };
        if (IsOutOfPeriod(context, data, MeetingFields.PlannedOn, new("Ngày họp", "The meeting date"), errors))
            return null;
        if (day < context.Today && MayBeHeldUninvited)
        {
            var words = new Text(
                $"Đã họp ngày {day.Print()}; không gửi giấy mời",
                $"Met on {day.Print()}; no invitation was sent"
            );
            return Settled.ContinueWithPart(Hold, words) with { PrintsNothing = true };
        }
        if (Convening!.Notice is { } notice && context.Before(day, notice) < context.Today)
        {
            // tomorrow this meeting could be entered as held, so refusing it would only make people type another day
            if (day == context.Today && MayBeHeldUninvited)
            {
                var words = new Text(
                    $"Họp hôm nay, {day.Print()}; không kịp hạn báo trước nên không có giấy mời",
                    $"Meeting today, {day.Print()}; too late for a formal invitation"
                );
                return Settled.ContinueWithPart(Hold, words) with { PrintsNothing = true };
            }
            var rule = context.Rule(notice).Duration.Duration;
            errors.Add(
                MeetingFields.PlannedOn,
                new(
                    $"Triệu tập ngày {context.Today.Print()} cho cuộc họp ngày {day.Print()} là quá gấp; cần báo trước {rule.Vi}.",
                    $"An invitation sent on {context.Today.Print()} is too late for a meeting on "
                        + $"{day.Print()}. The notice period is {rule.En}."
                )
            );
            return null;
        }
        return Settled.ContinueWithPart(Hold, new($"Họp ngày {day.Print()}", $"Meeting on {day.Print()}")) with
        {
            Record = MeetingPack.Build(this, context, day),
            Brings = IsInvitedElsewhere(data)
                ? []
                :
                [
                    .. MeetingInvitation.BuildCancellationsForLeavers(this, context),
                    MeetingInvitation.BuildInvitation(this, context, data),
                ],
        };
    }

    private Settled? CallOff(StepContext context, JsonElement data, Outcome chosen, Errors errors) =>
        IsOutOfPeriod(context, data, MeetingFields.NewDate, new("Ngày họp mới", "The new date"), errors)
        || IsBroughtIntoPast(context, data, errors)
            ? null
            : new(chosen.Id)
            {
                // keep the participants' attendance counts, although this meeting does not take place
                Record = ResumedMeeting.WithEarlierAttendees(
                    Rows is null ? null : MeetingRecord.SessionsOnly(context.Visit(Id)?.Record),
                    this,
                    context
                ),
                // notify the people who were invited to a day that has not passed, or who must come on a new date
                Brings =
                    LastInvitation(context) is { } invited
                    && (invited.Day >= context.Today || (chosen.Id == Postpone && !IsNewDateInPast(context, data)))
                    && !IsInvitedElsewhere(invited.Data)
                        ?
                        [
                            .. MeetingInvitation.BuildCancellationsForLeavers(this, context),
                            MeetingInvitation.BuildCallOffNotice(this, context, data, invited.Day, invited.Data),
                        ]
                        : [],
            };

    private static bool IsNewDateInPast(StepContext context, JsonElement data) =>
        Value.GetValue(data, MeetingFields.NewDate).Day < context.Today;

    /// <summary>
    /// Refuses a new date that is in the past and not after the planned date. Any other past date is allowed, because a
    /// postponement may be entered late.
    /// </summary>
    private bool IsBroughtIntoPast(StepContext context, JsonElement data, Errors errors)
    {
        if (!IsNewDateInPast(context, data) || PlannedDate(context) is not { } planned)
            return false;
        if (Value.GetValue(data, MeetingFields.NewDate).Day > planned)
            return false;
        errors.Add(
            MeetingFields.NewDate,
            new(
                $"Ngày họp mới phải sau ngày đã định ({planned.Print()}). Nếu đã họp sớm hơn, đồng chí ghi kết quả với ngày họp đó.",
                $"The new date must be after the planned one ({planned.Print()}). If the meeting was held earlier, "
                    + "record its result with that date."
            )
        );
        return true;
    }

    /// <summary>Refuses a day outside the case's period before anybody is invited, because the result would be refused for that day.</summary>
    private static bool IsOutOfPeriod(StepContext context, JsonElement data, string field, Text name, Errors errors)
    {
        if (
            Value.GetValue(data, field).Day is not { } day
            || context.Case.Occasion?.DateError(name, day) is not { } refusal
        )
            return false;
        errors.Add(field, refusal);
        return true;
    }

    /// <summary>Checks whether the invitation went out by other means. Changes then go the same way, so that nobody is notified twice.</summary>
    private static bool IsInvitedElsewhere(JsonElement invitation) =>
        Value.GetValue(invitation, MeetingFields.InvitedElsewhere).YesNo == true;

    /// <summary>Returns the day that was last announced to the invited people, and the data of the invitation.</summary>
    private (DateOnly Day, JsonElement Data)? LastInvitation(StepContext context)
    {
        var invited = context.Finished.LastOrDefault(part => part.Part == Convene)
            ?? context.Voided.LastOrDefault(part => part.Part == Convene);
        if (invited is not null)
            return Value.GetValue(invited.Data, MeetingFields.PlannedOn).Day is { } day ? (day, invited.Data) : null;
        return
            context.Visit(Id) is { Outcome: Postpone, Data: var postponement }
            && !Value.GetValue(postponement, MeetingFields.PlannedOn).IsEmpty
            && Value.GetValue(postponement, MeetingFields.NewDate).Day is { } moved
            ? (moved, postponement)
            : null;
    }

    /// <summary>
    /// Returns the attendance sentence, followed by notes: that the meeting was too short, and the result of each
    /// rejected motion and each own motion.
    /// </summary>
    internal Text WithNotes(StepContext context, JsonElement data, MeetingRoll roll, MeetingCount count)
    {
        var words = WithLengthNote(context, data, count.Words);
        foreach (var motion in count.IsValid ? MotionsIn(data) : [])
        {
            if (MeetingForm.MissingVotes(context, motion, data) is not null)
                continue;
            var votes = MeetingForm.CountMotion(this, context, motion, data, roll, count.Summoned);
            if (votes is not { AddsUp: true } || (votes.IsAdopted && !motion.IsOwn))
                continue;
            var result = votes.Result(motion.Label);
            words = new($"{words.Vi} {result.Vi}", $"{words.En} {result.En}");
        }
        return words;
    }

    /// <summary>Adds a note to the attendance sentence when the meeting was too short.</summary>
    private Text WithLengthNote(StepContext context, JsonElement data, Text words)
    {
        var typed = Value.GetValue(data, MeetingFields.Length).Print();
        var isCombined = Value.GetValue(data, MeetingFields.Combined).YesNo == true;
        var rule = isCombined ? MinutesCombined ?? Minutes : Minutes;
        if (rule is null || !int.TryParse(typed, NumberStyles.None, CultureInfo.InvariantCulture, out var lasted))
            return words;
        var least = context.Rule(rule).Count;
        if (lasted >= least)
            return words;
        return new(
            $"{words.Vi} Họp {lasted} phút, dưới {least} phút.",
            $"{words.En} The meeting lasted {Plural.Format(lasted, "minute")}, below the minimum of {least}."
        );
    }

    private Settled? SettleResult(StepContext context, JsonElement data, Errors errors)
    {
        var roll = MeetingForm.ReadRoll(this, context, data, errors);
        if (!errors.IsEmpty)
            return null;
        var sittingRoll = new SittingRoll(data);
        sittingRoll.Check(IsSitting ? context.Case.Agenda?.Length ?? 0 : null, errors);
        if (IsSitting)
            roll = sittingRoll.WithLatecomers(roll);
        MeetingDuties.Check(roll, data, errors);
        var quorum = Quorum is { } quorumRuleId ? context.Rule(quorumRuleId).Threshold : null;
        var summoned = MeetingForm.Base(this, context, quorum?.Base, roll);
        var count = MeetingForm.Count(this, context, summoned, roll, quorum?.Threshold);
        if (IsSitting)
            count = SittingForm.ApplyItemQuorums(count, context);
        var motions = CountMotions(context, data, roll, count, errors);
        if (!errors.IsEmpty)
            return null;
        var sessions = Rows is null ? null : MeetingRecord.SessionsOf(roll, context.Visit(Id)?.Record);
        var record = MeetingRecord.Build(roll, count, motions, sessions);
        if (MayBeHeldUninvited)
            record = MeetingRecord.WithAnnouncement(
                record,
                context,
                Value.GetValue(data, MeetingFields.MeetingDate).Day
            );
        return new Settled(
            count.IsValid ? Held : NoMeeting,
            count.IsValid ? WithNotes(context, data, roll, count) : count.Words
        )
        {
            TookPlace = count.IsValid,
            Record = ResumedMeeting.WithEarlierAttendees(record, this, context),
        };
    }

    /// <summary>Returns the votes of each motion that was put. Without a quorum nobody has voted.</summary>
    private List<(string Motion, MotionCount Count)> CountMotions(
        StepContext context,
        JsonElement data,
        MeetingRoll roll,
        MeetingCount attendance,
        Errors errors
    )
    {
        var counts = new List<(string, MotionCount)>();
        foreach (var motion in MotionsIn(data))
        {
            if (MeetingForm.CountMotion(this, context, motion, data, roll, attendance.Summoned) is not { } votes)
                continue;
            if (!attendance.IsValid)
                votes = votes with { For = 0, Against = 0, NoOpinion = 0 };
            else if (MeetingForm.MissingVotes(context, motion, data) is var (path, sentence))
            {
                if (!errors.Has(path))
                    errors.Add(path, sentence);
            }
            else if (!votes.AddsUp)
                errors.Add(motion.PathIn(data), votes.Refusal(motion.Label));
            else if (motion.MustPass && motion.IsPut(context) && !votes.IsAdopted)
                errors.Add(motion.PathIn(data), motion.RejectionError(votes));
            counts.Add((motion.Id, votes));
        }
        return counts;
    }
}

/// <summary>How a meeting is convened.</summary>
/// <param name="Planned">the initial planned date</param>
/// <param name="Notice">rule: the least time between invitation and meeting</param>
/// <param name="ByItself">rule: how long before the day an untouched invitation goes out automatically</param>
public sealed record Convening(Term Planned, string? Notice, string? ByItself)
{
    /// <summary>The day by which the invitation goes out. The step's own deadline then begins after it.</summary>
    public Term? Due { get; init; }
}

internal static class MeetingKind
{
    public static readonly StepKind Kind = new(
        "Procedures.Meeting",
        new("Hội nghị", "Meeting"),
        new(
            "Triệu tập một tập thể, điểm danh, biểu quyết bằng thẻ; hệ thống tính đủ người và kết quả.",
            "Convenes a body and records attendance and votes on motions. The quorum and results are "
                + "calculated automatically."
        ),
        Read
    )
    {
        IsHuman = true,
        Parts = [Meeting.ConvenePart, Meeting.HoldPart],
        Icon = "users",
        Paths = [VoteSheetFields.DatePath, .. MeetingFields.ResultPaths, .. MeetingFields.MotionPaths],
        Outcomes =
        [
            new(Meeting.Held, new("Đã họp", "Held")) { Computed = true },
            Outcome.NoQuorum,
            new(Meeting.Postpone, new("Hoãn", "Postponed"))
            {
                CommentRequired = true,
                Unfinished = true,
                DidNotHappen = true,
                ReturnsToItself = true,
            },
            new(Meeting.NotHeld, new("Không họp", "Not held"))
            {
                CommentRequired = true,
                Unfinished = true,
                DidNotHappen = true,
            },
        ],
        Ports = StepKind.Overdue,
        Inputs =
        [
            StepInput.Json(
                "Body",
                InputEditor.Body,
                "Tập thể họp",
                "Body",
                "{\"kind\": \"cell-meeting\", \"of\": \"cell\"}, hoặc {\"rows\": \"call.learners\"}: những người đã nêu ở bước trước",
                "A body at a given level, or the members listed in a repeating group"
            ) with
            {
                Options = [new("rows", new("Những người nêu ở một bước", "The members named in a step"))],
            },
            VoteInputs.Quorum,
            VoteInputs.Minimum,
            StepInput.Text(
                "Represented",
                InputEditor.Rule,
                "Số tổ chức trực thuộc có người dự",
                "Organisations represented",
                "Mã quy định: tỷ lệ tổ chức trực tiếp bên dưới phải có người có mặt",
                "A rule id: the proportion of directly subordinate organisations that must be represented"
            ),
            StepInput.Text(
                "Minutes",
                InputEditor.Rule,
                "Thời lượng tối thiểu",
                "Minimum duration",
                "Mã quy định; ngắn hơn vẫn tính, có ghi chú. So với thời gian họp đã ghi",
                "A rule id; compared with the “length” field. A shorter meeting still counts, but is flagged"
            ),
            StepInput.Text(
                "MinutesCombined",
                InputEditor.Rule,
                "Thời lượng khi kết hợp",
                "Minimum duration if combined",
                "Mã quy định, khi họp kết hợp",
                "A rule id; applies when the “combined” field is ticked"
            ),
            StepInput.Object(
                "Convening",
                "Triệu tập",
                "Convening",
                "Có mục này thì họp theo hai phần: triệu tập, rồi ghi kết quả",
                "Splits the step into two parts: sending invitations and recording results",
                StepInput.Json(
                    "Planned",
                    InputEditor.Term,
                    "Ngày dự kiến",
                    "Planned date",
                    "Ngày điền sẵn trong giấy mời",
                    "The date prefilled in the invitation"
                ),
                StepInput.Json(
                    "Due",
                    InputEditor.Term,
                    "Hạn gửi giấy mời",
                    "Invitation due",
                    "Để trống: theo thời hạn của bước",
                    "Default: the deadline of the step"
                ),
                StepInput.Rule("Notice", "Báo trước ít nhất", "Notice period"),
                StepInput.Text(
                    "ByItself",
                    InputEditor.Rule,
                    "Tự gửi trước ngày họp",
                    "Send automatically",
                    "Mã quy định; để trống: chờ người gửi",
                    "A rule id; leave empty to send manually"
                )
            ),
            StepInput.NamedList(
                "Motions",
                "Nội dung biểu quyết bằng thẻ",
                "Motions (show of cards)",
                "Người ghi kết quả đánh dấu tất cả tán thành, hoặc ghi số phiếu",
                "The user says that all were in favour, or enters the votes",
                StepInput.Rule("Threshold", "Tỷ lệ cần đạt", "Threshold"),
                StepInput.YesNo("Required", "Luôn đưa ra biểu quyết", "Always put to a vote", "", ""),
                StepInput.YesNo("MustPass", "Phải được thông qua mới họp tiếp", "Must pass to go on", "", ""),
                StepInput.Json(
                    "When",
                    InputEditor.Condition,
                    "Chỉ khi",
                    "Only when",
                    "Để trống: ở mọi cuộc họp",
                    "Default: at every meeting"
                )
            ),
            StepInput.Text(
                "OwnMotions",
                InputEditor.Rule,
                "Tỷ lệ cần đạt của nội dung tự nêu",
                "Threshold for own motions",
                "Mã quy định; có mục này thì cuộc họp tự nêu được nội dung để biểu quyết",
                "A rule id; lets the meeting word motions of its own"
            ),
            StepInput.Text(
                "Lines",
                InputEditor.Text,
                "Mã phiếu chung của buổi họp",
                "Shared sheet",
                "Việc của phiếu này là nội dung họp",
                "Its open tasks form the agenda"
            ),
            StepInput.Text(
                "AgendaStep",
                InputEditor.Step,
                "Bước lập chương trình xét hồ sơ",
                "Agenda step",
                "Hội nghị biểu quyết các hồ sơ được chọn ở bước đó",
                "The meeting votes on the cases selected in that step"
            ),
            StepInput.YesNo(
                "TakesVotes",
                "Biểu quyết luôn các hồ sơ đang chờ",
                "Take waiting votes",
                "Ghi số phiếu của các hồ sơ đang chờ tập thể này ngay trên kết quả buổi họp",
                "The results form also records the votes that wait for this body in other cases"
            ),
            StepInput.YesNo(
                "Confirmed",
                "Người thứ hai xác nhận",
                "Confirmed by a second person",
                "Kết quả chỉ có hiệu lực khi người thứ hai xác nhận",
                "The result counts once a second person has confirmed it"
            ),
            StepInput.YesNo(
                "SharesMeeting",
                "Chung phiên họp",
                "Reuse meeting details",
                "Lấy sẵn nơi họp, chủ trì, thư ký từ việc khác của cùng phiên họp",
                "Copies the venue, chair and minute-taker from other tasks for the same meeting"
            ),
            .. StepKind.HumanInputs,
            StepKind.OutcomesInput,
        ],
    };

    private static Meeting Read(Source activity, string id, Text label)
    {
        var rows = activity["body"].Input["rows"].Text;
        var convening = activity["convening"].Input;
        var agendaStep = activity["agendaStep"].Input.Text is { Length: > 0 } named ? named : null;
        return StepReader.ReadHumanStep(
            activity,
            new Meeting(id, label)
            {
                Body = rows is null
                    ? VotingBody.Read(activity) with
                    {
                        ChosenAt = agendaStep,
                    }
                    : new VotingBody(VotingBody.CellMeeting, null),
                Rows = rows,
                AgendaStep = agendaStep,
                Quorum = activity["quorum"].Input.Text,
                Minimum = activity["minimum"].Input.Text,
                Represented = activity["represented"].Input.Text,
                Minutes = activity["minutes"].Input.Text,
                MinutesCombined = activity["minutesCombined"].Input.Text,
                Convening = convening.IsObject
                    ? new Convening(
                        StepReader.RequiredTerm(convening["planned"]),
                        convening["notice"].Text,
                        convening["byItself"].Text
                    )
                    {
                        Due = convening["due"].Term,
                    }
                    : null,
                Motions = [.. activity["motions"].Input.Items.Select(ReadMotion)],
                OwnMotions = activity["ownMotions"].Input.Text,
                TakesVotes = activity["takesVotes"].Input.Flag && agendaStep is null && rows is null,
                Lines = activity["lines"].Input.Text,
                // every vote needs a second person
                Confirmed = activity["confirmed"].Input.Flag || agendaStep is not null,
                SharesMeeting = activity["sharesMeeting"].Input.Flag,
            },
            Kind!
        );
    }

    private static Motion ReadMotion(Source source)
    {
        var id = source["id"].RequiredText("id");
        return new Motion(
            id,
            source.Label(id),
            source["threshold"].RequiredText("threshold"),
            source["required"].Flag,
            source["when"].Condition
        )
        {
            MustPass = source["mustPass"].Flag,
        };
    }
}
