using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Votes.Grades;

namespace Procedures.Steps;

/// <summary>A body marks one of several grades on a secret ballot; the result is found from the counts.</summary>
public sealed record GradedVote(string Id, Text Label) : HumanStep(Id, Label)
{
    /// <summary>How a grade was found, beside <see cref="GradedCounting.Majority"/> and <see cref="GradedCounting.Accumulated"/>.</summary>
    public const string ByList = "list",
        ByQuota = "quota";
    public const string Decided = "decided",
        Proposes = "proposed",
        NoneReached = "none-reached",
        None = Grade.None,
        NoMeeting = Steps.Outcome.NoMeeting;

    public override string Kind => "graded-vote";

    public override string RuleOfGrades => Grades;

    public override bool HasQuota => Quota is not null;

    public override bool VotesOnList => IsList;
    public required VotingBody Body { get; init; }

    /// <summary>The id of a grades rule.</summary>
    public required string Grades { get; init; }

    /// <summary>What bars grades from the ballot: a gates rule, or the path of a field of points.</summary>
    public string? Gates { get; init; }

    /// <summary>Rule id of the threshold, or <see cref="VotingBody.OfCompetence"/>.</summary>
    public required string Threshold { get; init; }
    public required string Quorum { get; init; }

    /// <summary>Rule id of the smallest base that may meet.</summary>
    public string? Minimum { get; init; }

    /// <summary>A question that is decided by card first. The ballot is held only if the answer is yes.</summary>
    public FirstQuestion? Asked { get; init; }

    /// <summary>Path to the grade that is proposed for the case: its grade on a list, or the usual result of its ballot.</summary>
    public string? Proposed { get; init; }
    public Quota? Quota { get; init; }

    /// <summary>One count may apply to many cases.</summary>
    public bool IsList { get; init; }

    internal override ImmutableArray<Field> KindFields => GradedFields.Build(this);
    public override bool IsConfirmed => true;
    public override bool StandsAlone => true;
    public override bool NeedsFacts => true;
    public override Text? Act => new("Ký và chuyển kết quả bỏ phiếu", "Sign and submit the ballot result");
    public override string? CompetentAs => Body.CompetentAs;

    internal override Seat? Seat(StepContext context) => context.Seat(Body);

    public override string? DecidesWith => Body.CompetentAs == Places.Decider ? Decided : null;

    internal override LastBallot? BallotOf(Visit visit)
    {
        if (visit.Record is not { } record)
            return null;
        // no ballot was held, so the previous ballot stays valid
        if (visit.Outcome == NoMeeting)
            return record.TryGetProperty(GradedBallot.PreviousBallotKey, out var before)
                ? before.Deserialize<LastBallot>(CaseJson.Options)
                : null;
        return visit.Seat is not { } seat
            ? null
            : new(
                Value.TextAt(record, "grade") is { } grade and not Grade.None ? grade : null,
                seat.Organisation,
                seat.Body,
                visit.Outcome is Decided or None
            );
    }

    internal override Refusal? RefusalToChoose(StepContext context, string outcome) =>
        outcome == Decided
        && StepContext.Try(() => new GradedBallot(this, context with { Typed = Fill(context) }), out _) is { } ballot
        && ballot.Count()?.Result is { Decides: false } found
            ? Refusal.ForField("outcome", "not-competent", ballot.MayOnlyProposeError(found.Grade))
            : null;

    internal override bool ListsEverybody => Together is not null;

    internal override VotingBody Voters => Body;

    internal override Votes.VoteBase BaseOfOwnBallot(StepContext context, Votes.Attendance attendance)
    {
        var baseRuleId = context.Threshold(Threshold, Body).Threshold.Base;
        return context.Base(
            Body,
            attendance,
            baseRuleId == Votes.WhoCounts.Present ? context.Rule(Quorum).Threshold.Base : baseRuleId,
            listsEverybody: false
        );
    }

    public override ImmutableArray<string> OfRow =>
        IsList
            ?
            [
                GradedFields.Listed,
                VoteSheetFields.Issued,
                VoteSheetFields.Collected,
                GradedFields.Votes,
                VoteSheetFields.Valid,
                GradedFields.Down,
                GradedFields.TieFor,
            ]
            : [GradedFields.Votes, VoteSheetFields.Valid];

    public override IEnumerable<Use> Uses =>
        [
            .. Use.Body("body", Body),
            .. Threshold == VotingBody.OfCompetence
                ? Use.Matter("threshold", of: Body)
                : Use.Rule<ThresholdRule>("threshold", Threshold),
            .. Use.Rule<ThresholdRule>("quorum", Quorum),
            .. Use.Rule<CountRule>("minimum", Minimum),
            .. Use.Step("reroute", Reroute),
            .. Use.Rule<GradesRule>("grades", Grades),
            .. Use.RuleOrValue<GatesRule>("gates", Gates),
            .. Use.Rule<ThresholdRule>("question.threshold", Asked?.Threshold),
            .. Use.Value("proposed", Proposed),
            .. Quota?.Uses(Fields) ?? [],
            new BallotUse("grades", Grades, Threshold, Asked is not null),
        ];

    public override IEnumerable<(string Path, Text? Words)> Texts =>
        Asked is { } question ? [("question", question.Label)] : [];

    internal static readonly ImmutableArray<RecordPath> ResultPaths =
    [
        new("grade", RecordPath.Text, new("Mức", "Grade")),
        new("gradeName", RecordPath.Text, new("Mức, bằng chữ", "Grade name")),
        new("how", RecordPath.Text, new("Cách xác định", "Method")),
        new("sum", RecordPath.Number, new("Số phiếu của mức", "Votes for the grade")),
        new("needed", RecordPath.Number, new("Số phiếu cần đạt", "Votes needed")),
        new("base", RecordPath.Number, new("Số người được tính", "Eligible voters")),
        new("valid", RecordPath.Number, new("Số phiếu hợp lệ", "Valid ballots")),
        new("invalid", RecordPath.Number, new("Số phiếu không hợp lệ", "Invalid ballots")),
        new("presentNeeded", RecordPath.Number, new("Số người cần có mặt", "Quorum")),
        new("threshold", RecordPath.Text, new("Tỷ lệ cần đạt", "Threshold")),
        new("words", RecordPath.Text, new("Kết quả bỏ phiếu", "Ballot result")),
        new("notCounted", RecordPath.Rows, new("Không tính vào số phải biểu quyết", "Not counted"))
        {
            Columns =
            [
                new("name", RecordPath.Text, new("Họ và tên", "Name")),
                new("reason", RecordPath.Text, new("Lý do", "Reason")),
            ],
        },
        new("added", RecordPath.Rows, new("Cộng dồn từng mức", "Cumulative votes by grade"))
        {
            Columns =
            [
                new("name", RecordPath.Text, new("Mức", "Grade")),
                new("sum", RecordPath.Number, new("Cộng dồn đến mức này", "Running total")),
            ],
        },
    ];

    /// <summary>Adds the merge fields that the minutes of a graded ballot need.</summary>
    internal override IEnumerable<RecordPath> MergeFields =>
        [.. base.MergeFields, MinutesPaths.Tally, MinutesPaths.Removal, .. MinutesPaths.OfList];

    public override ImmutableArray<RecordPath> Paths =>
        [.. ResultPaths, new("votes.*", RecordPath.Number, new("Số phiếu của một mức", "Votes for one grade"))];

    private GradedBallot? TryCreateBallot(StepContext context) =>
        StepContext.Try(() => new GradedBallot(this, context), out _);

    /// <summary>The tellers and their counts are not required when no ballot was held.</summary>
    internal override ImmutableArray<Field> CurrentFields(StepContext context)
    {
        var ballot = TryCreateBallot(context);
        var fields = VoteSheetFields.FieldsForBase(ballot?.Base, context.Step.Fields);
        return ballot is { IsHeld: false }
            ? [.. fields.Select(field => IsTellerField(field) ? field with { Required = false } : field)]
            : fields;

        static bool IsTellerField(Field field) =>
            field.Id
                is GradedFields.Tellers
                    or VoteSheetFields.Issued
                    or VoteSheetFields.Collected
                    or VoteSheetFields.Valid;
    }

    /// <summary>
    /// A case's own ballot paper is printed from these rows, so a grade that was left empty keeps a row, with no votes.
    /// Votes that do not fit the paper stay as typed, because a refusal names a row by its position.
    /// </summary>
    private JsonArray RowsOf(JsonObject byGrade, StepContext context)
    {
        var counted = byGrade.Select(vote => vote.Key).Where(grade => !VotesFor(grade).IsEmpty).ToArray();
        var ballot = IsList || counted is [] ? null : TryCreateBallot(context);
        var onPaper = ballot?.OpenGrades.Select(open => open.Grade.Id).ToArray() ?? [];
        var fitsPaper = counted.All(grade => onPaper.Contains(grade) && VotesFor(grade).Whole >= 0);
        return new JsonArray([.. (fitsPaper ? onPaper : counted).Select(RowOf)]);

        Value VotesFor(string grade) => Value.GetValue(context.Typed, $"{GradedFields.Votes}.{grade}");

        JsonObject RowOf(string grade) =>
            new()
            {
                [GradedFields.Grade] = grade,
                [GradedFields.Count] = counted.Contains(grade) ? byGrade[grade]?.DeepClone() : 0,
            };
    }

    internal override JsonObject Prefill(StepContext context)
    {
        if (TryCreateBallot(context) is not { } ballot)
            return [];
        var prefill = new JsonObject { [GradedFields.Votes] = ballot.NoVotes };
        if (
            IsList
            && Proposed is { } path
            && context.Values.GetValue(path).Print() is { Length: > 0 } proposed
            && ballot.OpenGrades.Any(option => option.Grade.Id == proposed)
        )
            prefill[GradedFields.Listed] = proposed;
        return prefill;
    }

    /// <summary>Prefills the proposed grade of a list row. Whether that grade is still open is checked when the list is decided.</summary>
    internal override JsonObject PrefillOfRow(StepContext context) =>
        IsList && Proposed is { } path && context.Values.GetValue(path).Print() is { Length: > 0 } proposed
            ? new() { [GradedFields.Listed] = proposed }
            : Prefill(context);

    /// <summary>In the example, everybody who is present votes for the first open grade.</summary>
    internal override JsonObject Example(StepContext context) =>
        StepContext.Try(() => new GradedBallot(this, context).Example(), out _) ?? [];

    /// <summary>Fills in the counts that follow from the others, and gives the duties of the person who is graded to others.</summary>
    internal override JsonElement Fill(StepContext context)
    {
        if (context.Typed.ValueKind != JsonValueKind.Object)
            return context.Typed;
        var typed = JsonObject.Create(context.Typed)!;
        if (Asked is not null)
            VoteSheetFields.FillImpliedAbstentions(typed);
        var ballot = TryCreateBallot(context);
        if (ballot is not { IsHeld: false })
            VoteSheetFields.FillImpliedBallots(typed);
        if (typed[GradedFields.Votes] is JsonObject byGrade)
            typed[GradedFields.Votes] = RowsOf(byGrade, context);
        if (Value.GetValue(context.Typed, GradedFields.Votes).IsEmpty)
            typed[GradedFields.Votes] = ballot?.NoVotes;
        Recusal.ReplacePersonConcerned(typed, context);
        return JsonSerializer.SerializeToElement(typed);
    }

    internal override OfferedSheet Offer(StepContext context)
    {
        context = context with { Typed = Fill(context) };
        if (StepContext.Try(() => new GradedBallot(this, context).BuildOffer(), out var error) is not { } offered)
            return new() { Trouble = error };
        var isCounted =
            GradedFields.VotesIn(context.Typed).Any(vote => vote.Count > 0)
            || !Value.GetValue(context.Typed, GradedFields.ListFor).IsEmpty
            || !Value.GetValue(context.Typed, VoteSheetFields.For).IsEmpty;
        var proposed = Proposed is { } path ? context.Values.GetValue(path).Print() : null;
        var settled = isCounted ? StepContext.Try(() => Settle(context, context.Typed, new Errors([])), out _) : null;
        return offered with
        {
            Ballot = offered.Ballot! with { Proposed = proposed },
            Quota = StepContext.Try(() => QuotaOf(context), out error),
            Trouble = error,
            Result = settled?.Words,
            Verdict = settled is null ? null : VerdictOf(settled, offered.Ballot!),
        };
    }

    private Text? VerdictOf(Settled settled, OfferedBallot ballot)
    {
        var grade = Value.TextAt(settled.Record ?? CaseJson.Empty, GradedFields.Grade);
        return ballot.Grades.FirstOrDefault(offered => offered.Id == grade)?.Short
            ?? Outcome(settled.Outcome ?? "")?.Label;
    }

    internal override OfferedQuota? QuotaOf(StepContext context) =>
        Quota?.Offer(
            context,
            Value.TextAt(context.Typed, GradedFields.Listed)
                ?? new GradedBallot(this, context with { Typed = Fill(context) }).Count()?.Result?.Grade.Id,
            refuses: true
        );

    internal override Settled? Settle(StepContext context, JsonElement data, Errors errors)
    {
        if (context.Case.Rests?.FirstOrDefault(suspension => suspension.Covers(context.On)) is { } suspension)
            errors.Add(
                VoteSheetFields.MeetingDate,
                new(
                    $"Từ ngày {suspension.From.Print()} đến ngày {suspension.To.Print()} hồ sơ chưa xem xét, nên không bỏ phiếu ngày {context.On.Print()}.",
                    $"The case was deferred from {suspension.From.Print()} to {suspension.To.Print()}, so a "
                        + $"vote cannot be held on {context.On.Print()}."
                )
            );
        return new GradedBallot(this, context with { Typed = data }).Settle(errors);
    }

    /// <summary>
    /// Applies a scenario's short form: <c>"grades": {"excellent": 12, "good": 4, "of": 17, "invalid": 1}</c>. It may also contain fields
    /// of the sheet.
    /// </summary>
    internal override void ApplyShortForm(JsonObject example, JsonObject shortForm)
    {
        var votes = shortForm
            .Where(pair => Field(pair.Key) is null && pair.Key is not ("of" or "invalid"))
            .Select(pair => KeyValuePair.Create(pair.Key, Whole(pair.Value)))
            .ToArray();
        if (votes.Length > 0)
        {
            var valid = votes.Sum(vote => vote.Value);
            example[GradedFields.Votes] = GradedFields.Rows(votes);
            example[VoteSheetFields.Valid] = valid;
            foreach (
                var count in (string[])[VoteSheetFields.Present, VoteSheetFields.Issued, VoteSheetFields.Collected]
            )
                example[count] = shortForm["of"] is { } of ? Whole(of) : valid + Whole(shortForm["invalid"]);
        }
        foreach (var (name, value) in shortForm.Where(pair => Field(pair.Key) is not null))
            example[name] = value?.DeepClone();

        static int Whole(JsonNode? number) =>
            number is null ? 0 : int.Parse(number.ToString(), CultureInfo.InvariantCulture);
    }
}

/// <summary>A motion that is put before the ballot.</summary>
/// <param name="Threshold">rule of the share that it needs; null: more than half</param>
public sealed record FirstQuestion(Text Label, string? Threshold);

internal static class GradedVoteKind
{
    public static readonly StepKind Kind = new(
        "Procedures.GradedVote",
        new("Bỏ phiếu nhiều mức", "Graded ballot"),
        new(
            "Một tập thể bỏ phiếu kín, đánh dấu một trong nhiều mức; hệ thống tìm mức đạt, cộng dồn khi không mức nào đủ phiếu.",
            "A body chooses a grade by secret ballot. If no grade has enough votes, they are counted cumulatively."
        ),
        Read
    )
    {
        IsHuman = true,
        Icon = "list-checks",
        ShortFormKey = "grades",
        Paths = [VoteSheetFields.DatePath, .. GradedVote.ResultPaths],
        Outcomes =
        [
            new(GradedVote.Decided, new("Đã quyết định", "Decided")) { Computed = true, Optional = true },
            new(GradedVote.Proposes, new("Đề nghị cấp trên", "Proposed")) { Computed = true, Optional = true },
            new(GradedVote.NoneReached, new("Không mức nào đạt", "No grade reached"))
            {
                Computed = true,
                ReturnsToItself = true,
            },
            new(GradedVote.None, new("Không áp dụng", "None applies")) { Computed = true, Optional = true },
            Outcome.NoQuorum,
        ],
        Ports = StepKind.Overdue,
        Inputs =
        [
            StepInput.Json(
                "Body",
                InputEditor.Body,
                "Tập thể bỏ phiếu",
                "Body",
                "{\"kind\": \"cell-meeting\", \"of\": \"cell\"}, hoặc \"proposer\", \"decider\" theo bảng thẩm quyền",
                "A body at a given level, or from the competence table"
            ),
            StepInput.Rule("Grades", "Các mức", "Grades"),
            StepInput.Text(
                "Gates",
                InputEditor.Text,
                "Điều kiện chặn",
                "Grade restrictions",
                "Mã quy định, hoặc đường dẫn tới một trường chấm điểm",
                "A rule id, or a score field"
            ),
            VoteInputs.Threshold,
            VoteInputs.Quorum,
            VoteInputs.Minimum,
            StepInput.Object(
                "Question",
                "Biểu quyết trước khi bỏ phiếu",
                "Preliminary question",
                "Không thông qua thì không bỏ phiếu",
                "The ballot is held only if this passes",
                StepInput.Text("Vi", InputEditor.Text, "Nội dung", "In Vietnamese", "", ""),
                StepInput.Text("En", InputEditor.Text, "Bằng tiếng Anh", "In English", "", ""),
                StepInput.Text(
                    "Threshold",
                    InputEditor.Rule,
                    "Tỷ lệ cần đạt",
                    "Threshold",
                    "Để trống: quá nửa",
                    "Default: more than half"
                )
            ),
            StepInput.Text(
                "Proposed",
                InputEditor.Path,
                "Mức đề nghị trên danh sách",
                "Proposed grade on the list",
                "Trường ghi mức được đề nghị",
                "The field with the proposed grade"
            ),
            Quota.Input,
            VoteInputs.Reroute,
            VoteInputs.SharesMeeting,
            .. StepKind.HumanInputs.Where(input => input.Name != "Question"),
            StepKind.OutcomesInput,
        ],
    };

    private static GradedVote Read(Source activity, string id, Text label)
    {
        var question = activity["question"].Input;
        var step = StepReader.ReadHumanStep(
            activity,
            new GradedVote(id, label)
            {
                Body = VotingBody.Read(activity),
                Grades = activity["grades"].Input.RequiredText("grades"),
                Gates = activity["gates"].Input.Text,
                Threshold = activity["threshold"].Input.RequiredText("threshold"),
                Quorum = activity["quorum"].Input.RequiredText("quorum"),
                Minimum = activity["minimum"].Input.Text,
                Asked = question.IsObject
                    ? new FirstQuestion(question.Label("question"), question["threshold"].Text)
                    : null,
                Proposed = activity["proposed"].Input.Text,
                Quota = Quota.Read(activity["quota"].Input),
                IsList = activity["together"].Input["list"].Flag,
                Reroute = activity["reroute"].Input.Text,
                SharesMeeting = activity["sharesMeeting"].Input.Flag,
                EventDate = VoteSheetFields.MeetingDate,
            },
            Kind
        );
        return !question.IsObject
            ? step
            : step with
            {
                Question = null, // in other steps this is the page title
                // the first question may be answered with no, so the outcome "none" is not optional
                Outcomes =
                [
                    .. step.Outcomes.Select(outcome =>
                        outcome.Id == GradedVote.None ? outcome with { Optional = false } : outcome
                    ),
                ],
            };
    }
}
