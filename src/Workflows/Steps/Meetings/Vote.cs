using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Votes;

namespace Procedures.Steps;

/// <summary>A body votes; the outcome is computed from the counts.</summary>
public sealed record Vote(string Id, Text Label) : HumanStep(Id, Label)
{
    public const string Reached = "reached",
        NotReached = "not-reached",
        NoMeeting = Steps.Outcome.NoMeeting;

    public override string Kind => "vote";
    public required VotingBody Body { get; init; }

    /// <summary>Rule id of the threshold, or <see cref="VotingBody.OfCompetence"/>.</summary>
    public required string Threshold { get; init; }
    public required string Quorum { get; init; }

    /// <summary>Rule id of the smallest base that may meet; a smaller one gives no-meeting.</summary>
    public string? Minimum { get; init; }

    /// <summary>The permitted forms of voting; empty: all.</summary>
    public ImmutableArray<string> Forms { get; init; } = [];

    public bool Permits(string form) => Forms.IsEmpty || Forms.Contains(form);

    internal override bool PermitsForm(string form) => Permits(form);

    internal override string UsualForm =>
        Permits(VoteSheetFields.MemberCard) ? VoteSheetFields.MemberCard : VoteSheetFields.SecretBallot;

    internal override VotingBody Voters => Body;

    internal override ImmutableArray<Field> CurrentFields(StepContext context)
    {
        var @base = StepContext.Try(() => context.Base(Body, Attendance.Unknown), out _);
        var fields = VoteSheetFields.FieldsForBase(@base, Fields);
        return Forms.IsEmpty ? fields : [.. fields.Select(WithPermittedForms)];
    }

    private Field WithPermittedForms(Field field) =>
        field.Id == VoteSheetFields.Form
            ? field with
            {
                Options = [.. field.Options.Where(form => Permits(form.Id))],
            }
            : field;

    internal override ImmutableArray<Field> KindFields => VoteSheetFields.Build(Body);
    public override bool IsConfirmed => true;
    public override bool StandsAlone => true;
    public override bool NeedsFacts => true;
    public override Text? Act => new("Ký và chuyển kết quả biểu quyết", "Sign and submit the vote result");
    public override string? CompetentAs => Body.CompetentAs;

    internal override Seat? Seat(StepContext context) => context.Seat(Body);

    public override string? DecidesWith => Body.CompetentAs == Places.Decider ? Reached : null;

    public override IEnumerable<Use> Uses =>
        [
            .. Use.Body("body", Body),
            .. Threshold == VotingBody.OfCompetence
                ? Use.Matter("threshold", of: Body)
                : Use.Rule<ThresholdRule>("threshold", Threshold),
            .. Use.Rule<ThresholdRule>("quorum", Quorum),
            .. Use.Rule<CountRule>("minimum", Minimum),
            .. Use.Step("reroute", Reroute),
        ];

    internal static readonly ImmutableArray<RecordPath> ResultPaths =
    [
        new("base", RecordPath.Number, new("Số người được tính", "Eligible voters")),
        new("needed", RecordPath.Number, new("Số phiếu cần đạt", "Votes needed")),
        new("presentNeeded", RecordPath.Number, new("Số người cần có mặt", "Quorum")),
    ];

    public override ImmutableArray<RecordPath> Paths => ResultPaths;

    internal override IEnumerable<RecordPath> MergeFields =>
        [.. base.MergeFields, .. PaperOnlyPaths, .. MinutesPaths.OfVote];

    private static readonly ImmutableArray<RecordPath> PaperOnlyPaths =
    [
        new("vote.body", RecordPath.Text, new("Tập thể biểu quyết", "Voting body")),
        new("vote.organisation", RecordPath.Text, new("Tổ chức của tập thể này", "Voting body’s organisation")),
        new("vote.convened", RecordPath.Number, new("Số người triệu tập", "Invited")),
        new("vote.base", RecordPath.Number, new("Số người được tính để biểu quyết", "Eligible voters")),
        new("vote.presentNeeded", RecordPath.Number, new("Số người phải có mặt để họp", "Quorum")),
        new("vote.quorum", RecordPath.Text, new("Quy định về số người có mặt", "Quorum rule")),
        new("vote.for", RecordPath.Number, new("Số tán thành", "In favour")),
        new("vote.needed", RecordPath.Number, new("Số tán thành cần có", "Votes in favour needed")),
        new("vote.invalid", RecordPath.Number, new("Số phiếu không hợp lệ", "Invalid ballots")),
        new("vote.threshold", RecordPath.Text, new("Quy định về tỷ lệ phải đạt", "Threshold rule")),
        new("vote.words", RecordPath.Text, new("Kết quả biểu quyết thành câu", "Result summary")),
        new("vote.reached", RecordPath.YesNo, new("Đạt tỷ lệ", "Threshold reached")),
        new("vote.excluded", RecordPath.Rows, new("Người không được tính", "Members not counted"))
        {
            Columns =
            [
                new("name", RecordPath.Text, new("Họ và tên", "Name")),
                new("reason", RecordPath.Text, new("Lý do", "Reason")),
            ],
        },
    ];

    /// <summary>
    /// Returns an example in which everybody votes in favour. The whole base is present, unless the sheet already has a sufficient number.
    /// </summary>
    internal override JsonObject Example(StepContext context)
    {
        if (StepContext.Try(() => RequirementsOf(context), out _) is not { } vote)
            return [];
        var present =
            Value.GetValue(context.Typed, VoteSheetFields.Present).Number is { } known
            && known >= Math.Max(vote.Needed, vote.QuorumNeeded)
            && known <= vote.Base.Size
                ? (int)known
                : vote.Base.Size;
        var sheet = VoteSheetFields.BuildUnanimousSheet(vote.Base, present, context.Concerned);
        if (!Permits(VoteSheetFields.SecretBallot))
        {
            sheet[VoteSheetFields.Form] = Forms[0];
            sheet[VoteSheetFields.NoOpinion] = 0;
        }
        if (
            context
                .Members(Body)
                .FirstOrDefault(member => member.Person != context.By.Person && member.Person != context.Concerned) is
            { } second
        )
            sheet[VoteSheetFields.SecondPerson] = second.Person.Value;
        return sheet;
    }

    internal override JsonElement Fill(StepContext context)
    {
        if (context.Typed.ValueKind != JsonValueKind.Object)
            return context.Typed;
        var sheet = JsonObject.Create(context.Typed)!;
        VoteSheetFields.FillImpliedBallots(sheet);
        VoteSheetFields.FillImpliedDissent(sheet);
        VoteSheetFields.FillImpliedAbstentions(sheet);
        return JsonSerializer.SerializeToElement(sheet);
    }

    internal override OfferedSheet Offer(StepContext context)
    {
        if (StepContext.Try(() => RequirementsOf(context), out var error) is not { } vote)
            return new() { Trouble = error };
        return new()
        {
            Vote = vote,
            Numbers =
            [
                new("base", ResultPaths[0].Label, vote.Base.Size),
                new("needed", ResultPaths[1].Label, vote.Needed),
                new("presentNeeded", ResultPaths[2].Label, vote.QuorumNeeded),
            ],
            Rows = OfferedRows.List(vote.Base),
            Result = Value.GetValue(context.Typed, VoteSheetFields.For).IsEmpty
                ? null
                : StepContext.Try(() => Settle(context, Fill(context), new Errors([]))?.Words, out _),
        };
    }

    private OfferedVote RequirementsOf(StepContext context)
    {
        var (organisation, body) = context.Seat(Body);
        var @base = context.Base(Body, VoteSheetFields.AttendanceIn(context.Typed));
        var threshold = context.Threshold(Threshold, Body);
        var quorum = context.Rule(Quorum);
        var size = Math.Max(1, @base.Size);
        return new(
            organisation,
            body,
            context.On,
            @base,
            quorum.Threshold.Threshold.VotesNeeded(size),
            threshold.Threshold.Threshold.VotesNeeded(size),
            threshold,
            quorum,
            !Body.IsCell
        );
    }

    internal override Settled? Settle(StepContext context, JsonElement data, Errors errors)
    {
        var threshold = context.Threshold(Threshold, Body);
        var quorum = context.Rule(Quorum);
        var @base = context.Base(Body, VoteSheetFields.AttendanceIn(data)).Without(VoteSheetFields.ExcludedIn(data));
        var minimum = Minimum is { } rule ? context.Rule(rule).Count : 0;
        if (@base.Size == 0)
        {
            errors.Add(VoteSheetFields.Present, VoteSheetFields.NobodyEligible);
            return null;
        }
        var sheet = VoteSheetFields.Read(data, context.On);
        foreach (var problem in VoteCounting.Check(sheet, @base.Size, !Body.IsCell))
            errors.Add(problem.Path, new(problem.Vi, problem.En));
        if (!errors.IsEmpty)
            return null;
        var result = VoteCounting.Count(
            sheet,
            @base,
            threshold.Threshold.Threshold,
            quorum.Threshold.Threshold,
            threshold.Basis
        );
        var tooFew = @base.Size < minimum;
        var outcome = tooFew
            ? NoMeeting
            : result.Verdict switch
            {
                VoteVerdict.Reached => Reached,
                VoteVerdict.NotReached => NotReached,
                VoteVerdict.NoMeeting => NoMeeting,
            };
        var words = tooFew
            ? new Text(
                $"Chi bộ có {@base.Size} đảng viên chính thức, cần ít nhất {minimum}: không đủ điều kiện họp.",
                $"The cell has {Plural.Format(@base.Size, "full member")} and needs at least {minimum} to hold a meeting."
            )
            : new Text(result.Vi, result.En);
        var (organisation, body) = context.Seat(Body);
        var record = new VoteRecord(
            result.Base,
            result.PresentNeeded,
            result.Needed,
            result.For,
            threshold.Recorded,
            quorum.Recorded,
            [.. @base.Counted.Select(member => member.Member)],
            [.. @base.Excluded.Select(excluded => new ExcludedVoter(excluded.Member, excluded.Reason))],
            words.Vi,
            words.En
        )
        {
            Organisation = organisation,
            Body = body,
        };
        return new Settled(outcome, words) { Vote = record, TookPlace = outcome != NoMeeting };
    }

    internal override void ApplyShortForm(JsonObject example, JsonObject shortForm) =>
        VoteSheetFields.ApplyShortForm(example, shortForm);
}

internal static class VoteKind
{
    public static readonly StepKind Kind = new(
        "Procedures.Vote",
        new("Biểu quyết", "Vote"),
        new(
            "Một tập thể biểu quyết; nhập số phiếu, kết quả do hệ thống tính theo quy định của ngày họp.",
            "Records a body’s vote and calculates the result under the rules in force on the meeting date."
        ),
        (activity, id, label) =>
            StepReader.ReadHumanStep(
                activity,
                new Vote(id, label)
                {
                    Body = VotingBody.Read(activity),
                    Threshold = activity["threshold"].Input.RequiredText("threshold"),
                    Quorum = activity["quorum"].Input.Text ?? "",
                    Reroute = activity["reroute"].Input.Text,
                    Minimum = activity["minimum"].Input.Text,
                    Forms = FormsIn(activity["forms"].Input),
                    SharesMeeting = activity["sharesMeeting"].Input.Flag,
                    EventDate = VoteSheetFields.MeetingDate,
                },
                Kind!
            )
    )
    {
        Icon = "vote",
        ShortFormKey = "vote",
        Paths = [VoteSheetFields.DatePath, .. Vote.ResultPaths],
        IsHuman = true,
        Outcomes =
        [
            new(Vote.Reached, new("Đạt", "Passed")) { Computed = true },
            new(Vote.NotReached, new("Không đạt", "Not passed")) { Computed = true },
            Outcome.NoQuorum,
        ],
        Ports = StepKind.Overdue,
        Inputs =
        [
            StepInput.Json(
                "Body",
                InputEditor.Body,
                "Tập thể biểu quyết",
                "Body",
                "{\"kind\": \"cell-meeting\", \"of\": \"cell\"}, hoặc \"proposer\", \"decider\" theo bảng thẩm quyền",
                "A body at a given level, or from the competence table"
            ),
            VoteInputs.Threshold,
            VoteInputs.Quorum,
            VoteInputs.Minimum,
            VoteInputs.Reroute,
            StepInput.Choice(
                "Forms",
                "Chỉ biểu quyết bằng",
                "Voting method",
                "Để trống: hội nghị tự chọn hình thức",
                "Leave empty to let the meeting choose",
                (VoteSheetFields.SecretBallot, new("Bỏ phiếu kín", "Secret ballot")),
                (VoteSheetFields.MemberCard, VoteSheetFields.ShowOfCards)
            ),
            VoteInputs.SharesMeeting,
            .. StepKind.HumanInputs,
            StepKind.OutcomesInput,
        ],
    };

    /// <summary>One form, or a list of them.</summary>
    private static ImmutableArray<string> FormsIn(Source source)
    {
        var forms = source.Texts;
        foreach (
            var unknown in forms.Except([
                VoteSheetFields.SecretBallot,
                VoteSheetFields.MemberCard,
                VoteSheetFields.WrittenOpinion,
            ])
        )
            source.ReportError($"Không có hình thức biểu quyết “{unknown}”.", $"Unknown voting method “{unknown}”.");
        return forms;
    }
}
