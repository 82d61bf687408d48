using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Votes.Elections;

namespace Procedures.Steps;

/// <summary>
/// A meeting elects one office. It makes a list and then holds as many ballots as needed. The counts determine who is elected. See
/// <see cref="ElectionCourse"/> for the arithmetic and <see cref="ElectionDay"/> for the meeting it belongs to.
/// </summary>
public sealed record Election(string Id, Text Label) : HumanStep(Id, Label)
{
    public const string Complete = "complete",
        Incomplete = "incomplete",
        NoMeeting = Steps.Outcome.NoMeeting;
    public const string List = "list",
        Ballot = "ballot";

    internal static readonly Part ListPart = new(List, new("Danh sách bầu cử", "List of candidates"));
    internal static readonly Part BallotPart = new(Ballot, new("Kiểm phiếu", "Vote count"));

    public override string Kind => "election";

    public override bool Elects => true;

    /// <summary>The meeting step whose day, roll and quorum apply.</summary>
    public required string Meeting { get; init; }

    /// <summary>What is elected: the seats of a body, or the one who holds a post.</summary>
    public string? Body { get; init; }
    public string? Role { get; init; }
    public Term? Seats { get; init; }
    public string? SeatsMin { get; init; }
    public string? SeatsMax { get; init; }

    /// <summary>Path to the names that the committee puts forward.</summary>
    public string? Proposed { get; init; }

    /// <summary>Path to the only people who may stand. If it names nobody, everybody who is eligible may stand.</summary>
    public string? Among { get; init; }
    public string? SurplusRequired { get; init; }
    public string? SurplusPrepared { get; init; }
    public string? SurplusMax { get; init; }

    /// <summary>Rule: how many of those present have to agree to a name from the floor.</summary>
    public string? Support { get; init; }

    /// <summary>Rule: whether the convening committee is bound to its own list.</summary>
    public string? Bound { get; init; }
    public required string Threshold { get; init; }

    /// <summary>Rule: whether the highest vote count is enough to win a run-off between tied candidates.</summary>
    public string? Tie { get; init; }

    /// <summary>
    /// Rule: the maximum number of rounds. If there is no rule, or its value is 0, the meeting decides.
    /// </summary>
    public string? Rounds { get; init; }

    public override bool IsConfirmed => true;
    public override bool StandsAlone => true;

    internal override ImmutableArray<Part> KindParts => ElectionFields.Parts(this);

    public override ImmutableArray<RecordPath> Paths => [.. ElectionRecord.Paths, .. ElectionRecord.PaperOnlyPaths];

    internal override IEnumerable<RecordPath> MergeFields => [.. base.MergeFields, .. MinutesPaths.OfElection];

    public override IEnumerable<Use> Uses =>
        [
            .. Use.PostOrBodyKind("elects.body", body: Body),
            .. Use.PostOrBodyKind("elects.role", role: Role),
            .. Use.Step("meeting", Meeting, "meeting"),
            .. Use.Term("seats", Seats),
            .. Use.Value("proposed", Proposed),
            .. Use.Value("among", Among),
            .. Use.Step("among", Among?.Split('.')[0], "election"),
            .. Use.Rule<CountRule>("seatsMin", SeatsMin),
            .. Use.Rule<CountRule>("seatsMax", SeatsMax),
            .. Use.Rule<FlagRule>("surplus.required", SurplusRequired),
            .. Use.Rule<CapRule>("surplus.prepared", SurplusPrepared),
            .. Use.Rule<CapRule>("surplus.max", SurplusMax),
            .. Use.Rule<ThresholdRule>("support", Support),
            .. Use.Rule<FlagRule>("bound", Bound),
            .. Use.Rule<ThresholdRule>("threshold", Threshold),
            .. Use.Rule<FlagRule>("tie", Tie),
            .. Use.Rule<CountRule>("rounds", Rounds),
        ];

    internal override DateOnly DayOfEvent(StepContext context) =>
        context.Values.GetValue($"{Meeting}.meetingDate").Day ?? context.On;

    internal override ImmutableArray<Field> CurrentFields(StepContext context) =>
        CurrentForm(context).CurrentFields(context.Step.Fields);

    internal override JsonObject Prefill(StepContext context) => CurrentForm(context).Prefill();

    internal override JsonObject Example(StepContext context) => CurrentForm(context).Example();

    internal override OfferedSheet? Offer(StepContext context) =>
        StepContext.Try(() => CurrentForm(context).Offer(), out var error) ?? new OfferedSheet { Trouble = error };

    internal override Settled? Settle(StepContext context, JsonElement data, Errors errors) =>
        CurrentForm(context with { Typed = data }).Settle(errors);

    private IElectionWork CurrentForm(StepContext context) =>
        context.Part!.Id == List ? new ElectionListWork(this, context) : new ElectionBallotWork(this, context);

    /// <summary>
    /// Applies a scenario's short form, <c>{"of": 17, "votes": [16, 14, 11, 8]}</c>: the ballots issued (all valid by default), and the
    /// votes for each name in the order of the list.
    /// </summary>
    internal override void ApplyShortForm(JsonObject example, JsonObject shortForm)
    {
        foreach (var (name, value) in shortForm)
            if (name is not ("of" or "votes"))
                example[name] = value?.DeepClone();
        if (shortForm["of"] is { } ballots)
            foreach (var count in (string[])["issued", "collected", "valid"])
                if (shortForm[count] is null)
                    example[count] = ballots.DeepClone();
        if (shortForm["votes"] is not JsonArray votes || example["counts"] is not JsonArray rows)
            return;
        for (var i = 0; i < Math.Min(votes.Count, rows.Count); i++)
            if (votes[i] is JsonObject boxes)
                foreach (var (box, count) in boxes)
                    rows[i]![box] = count?.DeepClone();
            else
                rows[i]!["for"] = votes[i]?.DeepClone();
    }
}

/// <summary>One of an election's two forms while it is filled in: the list of candidates, or a vote count.</summary>
internal interface IElectionWork
{
    /// <summary>Returns the fields that the form shows now.</summary>
    ImmutableArray<Field> CurrentFields(ImmutableArray<Field> fields);
    JsonObject Prefill();
    JsonObject Example();
    OfferedSheet Offer();
    Settled? Settle(Errors errors);
}

internal static class ElectionKind
{
    public static readonly StepKind Kind = new(
        "Procedures.Election",
        new("Bầu cử", "Election"),
        new(
            "Đại hội bầu một chức danh: lập danh sách, bỏ phiếu, bầu lại khi còn thiếu hoặc bằng phiếu; kết quả do hệ thống tính.",
            "A congress elects a body or post, with further rounds for ties or unfilled seats. The result is "
                + "calculated automatically."
        ),
        Read
    )
    {
        IsHuman = true,
        Parts = [Election.ListPart, Election.BallotPart],
        Icon = "user-check",
        ShortFormKey = "ballots",
        Paths =
        [
            new(ElectionFields.MeetingDate, RecordPath.Date, new("Ngày bầu", "Election date")),
            .. ElectionRecord.Paths,
        ],
        Outcomes =
        [
            new(Election.Complete, new("Đủ", "Complete")) { Computed = true },
            new(Election.Incomplete, new("Thiếu", "Incomplete")) { Computed = true },
            new(Election.NoMeeting, new("Không đủ điều kiện họp", "No quorum")) { Computed = true },
        ],
        Ports = StepKind.Overdue,
        Inputs =
        [
            StepInput.Text(
                "Meeting",
                InputEditor.Step,
                "Đại hội, hội nghị",
                "Meeting",
                "Bước họp có danh sách điểm danh",
                "The meeting step where attendance is recorded"
            ),
            StepInput.Object(
                "Elects",
                "Bầu chức danh",
                "Election for",
                "Ủy viên một tập thể, hoặc một chức danh",
                "The seats of a body, or a post",
                StepInput.Choice(
                    "Body",
                    "Tập thể",
                    "Body",
                    "Để trống khi bầu một chức danh",
                    "Leave empty when electing to a post",
                    [.. Bodies.Shipped.Kinds.Select(body => (body.Id, body.Name))]
                ) with
                {
                    Known = StepInput.Bodies,
                },
                StepInput.Choice(
                    "Role",
                    "Chức danh",
                    "Post",
                    "Để trống khi bầu một tập thể",
                    "Leave empty when electing a body",
                    [.. Roles.Shipped.Kinds.Select(role => (role.Id, role.Name))]
                ) with
                {
                    Known = StepInput.Posts,
                }
            ),
            StepInput.Json(
                "Seats",
                InputEditor.Term,
                "Số người cần bầu",
                "Seats",
                "Để trống: một người",
                "Default: one"
            ),
            StepInput.Rule("SeatsMin", "Ít nhất", "Minimum"),
            StepInput.Rule("SeatsMax", "Nhiều nhất", "Maximum"),
            StepInput.Text(
                "Proposed",
                InputEditor.Path,
                "Người được chuẩn bị",
                "Proposed candidates",
                "Danh sách của cấp ủy ghi ở một bước trước",
                "The committee’s nominees from an earlier step"
            ),
            StepInput.Text(
                "Among",
                InputEditor.Path,
                "Chỉ bầu trong số",
                "Limit candidates to",
                "Ví dụ người trúng cử của lần bầu trước; để trống: mọi người đủ điều kiện",
                "For example, the winners of an earlier election. Default: everyone eligible"
            ),
            StepInput.Object(
                "Surplus",
                "Số dư",
                "Surplus candidates",
                "Để trống: danh sách bằng số người cần bầu là được",
                "Leave empty to allow as many candidates as seats",
                StepInput.Text(
                    "Required",
                    InputEditor.Rule,
                    "Phải có số dư",
                    "Required",
                    "Mã quy định có hoặc không",
                    "A rule id, yes or no"
                ),
                StepInput.Rule("Prepared", "Số dư chuẩn bị", "Planned"),
                StepInput.Rule("Max", "Số dư nhiều nhất", "Maximum")
            ),
            StepInput.Text(
                "Support",
                InputEditor.Rule,
                "Đồng ý giới thiệu",
                "Support from the floor",
                "Mã quy định; để trống: không hỏi",
                "A rule id; leave empty if no support is required"
            ),
            StepInput.Text(
                "Bound",
                InputEditor.Rule,
                "Ràng buộc cấp ủy triệu tập",
                "Binds the convening committee",
                "Mã quy định có hoặc không",
                "A rule id, yes or no"
            ),
            StepInput.Rule("Threshold", "Số phiếu trúng cử", "Votes needed"),
            StepInput.Text(
                "Tie",
                InputEditor.Rule,
                "Bầu lại khi bằng phiếu",
                "Run-off",
                "Mã quy định: nhiều phiếu hơn là đủ",
                "A rule id: whether the highest vote count wins"
            ),
            StepInput.Text(
                "Rounds",
                InputEditor.Rule,
                "Số lần bầu nhiều nhất",
                "Maximum rounds",
                "Mã quy định; để trống: đại hội quyết định",
                "A rule id; default: the meeting decides"
            ),
            .. StepKind.HumanInputs,
            StepKind.OutcomesInput,
        ],
    };

    private static Election Read(Source activity, string id, Text label)
    {
        var elects = activity["elects"].Input;
        var surplus = activity["surplus"].Input;
        var body = elects["body"].Text;
        var role = elects["role"].Text;
        if (body is null == role is null)
            elects.ReportError(
                "Bầu chức danh: chọn một tập thể, hoặc một chức danh.",
                "Choose the body or post to be elected."
            );
        if (!surplus["required"].IsNothing && surplus["max"].IsNothing)
            surplus.ReportError(
                "Bắt buộc có số dư thì cần đặt cả số dư nhiều nhất.",
                "If surplus candidates are required, also set the maximum."
            );
        return StepReader.ReadHumanStep(
            activity,
            new Election(id, label)
            {
                Meeting = activity["meeting"].Input.RequiredText("meeting"),
                Body = body,
                Role = role,
                Seats = activity["seats"].Input.Term,
                SeatsMin = activity["seatsMin"].Input.Text,
                SeatsMax = activity["seatsMax"].Input.Text,
                Proposed = activity["proposed"].Input.Text,
                Among = activity["among"].Input.Text,
                SurplusRequired = surplus["required"].Text,
                SurplusPrepared = surplus["prepared"].Text,
                SurplusMax = surplus["max"].Text,
                Support = activity["support"].Input.Text,
                Bound = activity["bound"].Input.Text,
                Threshold = activity["threshold"].Input.RequiredText("threshold"),
                Tie = activity["tie"].Input.Text,
                Rounds = activity["rounds"].Input.Text,
            },
            Kind
        );
    }
}
