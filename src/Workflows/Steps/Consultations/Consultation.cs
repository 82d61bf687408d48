using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Steps;

/// <summary>
/// Asks others for an answer and waits for enough of them. The small procedure of an answer is configured in the step itself; see
/// <see cref="AnswerWorkflow"/>.
/// </summary>
public sealed record Consultation(string Id, Text Label) : SubCases(Id, Label)
{
    public const string Agree = "agree",
        Changes = "changes",
        Disagree = "disagree";

    /// <summary>The value, passed to each answer, that holds the name of the asking organisation.</summary>
    public const string AskedBy = "asked.by";

    public override string Kind => "consultation";

    public override bool AsksUnits => true;

    internal override ImmutableArray<Field>? FormWithoutQuestion =>
        Asked is { Question: null, Instructions: null } ? Form : null;

    /// <summary>
    /// The rules for the time to answer, for one extension when too few have answered, and for how many answers are enough. The last two
    /// are optional.
    /// </summary>
    public required string AnswerWithin { get; init; }
    public string? Extension { get; init; }
    public string? Minimum { get; init; }
    public required AskedAnswer Asked { get; init; }

    /// <summary>The form of an answer, as it is configured.</summary>
    public ImmutableArray<Field> Form { get; init; } = [];

    /// <summary>The answers from which a respondent chooses.</summary>
    public ImmutableArray<Outcome> Answers { get; init; } = [];
    internal bool HasReceipts => Asked.Receipts is not null;

    internal override HumanStep InProcedure(ProcedureHead procedure)
    {
        var definition = AnswerWorkflow.Build(Asked, procedure.ForStep(Id));
        return this with
        {
            Opened = Opened with
            {
                Opens = [.. Opened.Opens.Select(opens => opens with { Procedure = definition.Id, Drawn = definition })],
            },
        };
    }

    internal override CampaignLaunched CreateLaunchEvent(CaseState @case, Facts facts, IValues values, DateOnly today)
    {
        var launched = base.CreateLaunchEvent(@case, facts, values, today);
        // a consultation has no period, because one organisation may be asked twice in a month
        return launched with
        {
            Period = null,
            Given = launched
                .Given.SetItem(AnswerWorkflow.Until, JsonSerializer.SerializeToElement(LastDayFrom(today, values)))
                .SetItem(AnswerWorkflow.Number, JsonSerializer.SerializeToElement(AnswerNumberPrefix(@case)))
                .SetItem(AskedBy, JsonSerializer.SerializeToElement(AskingOrganisation(@case, facts))),
        };
    }

    /// <summary>Returns the prefix of the answers' numbers. A second consultation of a case gets "-L2", so that its numbers are unique.</summary>
    private string AnswerNumberPrefix(CaseState @case)
    {
        var ended = @case
            .Visits.Where(visit => visit.Value.Record?.TryGetProperty(AnswerWorkflow.Silent, out _) == true)
            .Select(visit => visit.Key);
        var running = @case
            .WorkItems.Values.Where(item => item.Assignees.IsEmpty || item.Part == Adjusting)
            .Select(item => item.Step);
        var others = ended.Union(running).Count(step => step != Id);
        return others == 0 ? @case.Number : $"{@case.Number}-L{others + 1}";
    }

    /// <summary>
    /// Returns the name of the organisation that did the last step. So a commune is the asker, even in a case about one of its cells.
    /// </summary>
    private static string AskingOrganisation(CaseState @case, Facts facts) =>
        facts.Organisations.NameOf(@case.Visits.Values.MaxBy(visit => visit.Number)?.Handler ?? @case.Organisation);

    internal override Settled? End(StepContext context, CampaignCounts counts)
    {
        var isOver = LastDay(context) is { } last && last < context.Today;
        var isEnough = counts.Done >= AnswersNeeded(context, counts);
        if (counts.Open > 0 && !isOver)
            return null;
        var silent = Math.Max(0, counts.Scope - counts.Done);
        var record = JsonSerializer.SerializeToNode(counts, CaseJson.Options)!.AsObject();
        record["answered"] = counts.Done;
        record[AnswerWorkflow.Silent] = silent;
        return new(counts.Open == 0 || isEnough ? Complete : Incomplete, DescribeCounts(counts, silent))
        {
            Record = JsonSerializer.SerializeToElement(record),
        };
    }

    internal override MilestoneMoved? TryExtend(StepContext context, CampaignCounts counts)
    {
        if (
            Extension is null
            || context.Facts.Launched(context.Case.Id, Id) is not { } launch
            || LastDay(context) is not { } last
            || last > context.After(launch.On, AnswerWithin)
        )
            return null;
        var to = context.After(last, Extension);
        var reason = $"Mới có {counts.Done}/{counts.Scope} trả lời, cần {AnswersNeeded(context, counts)}.";
        return to <= last
            ? null
            : new(
                Id,
                AnswerWorkflow.Answered,
                Opened.Milestones[0].Label,
                last,
                to,
                reason,
                launch with
                {
                    Given = launch.Given.SetItem(AnswerWorkflow.Until, JsonSerializer.SerializeToElement(to)),
                }
            );
    }

    // with receipts, members who were not reached yet stay on the list after the asking case has moved on
    internal override bool EndsItsCases(bool answered) => !answered || !HasReceipts;

    private int AnswersNeeded(StepContext context, CampaignCounts counts) =>
        Minimum is null
            ? counts.Scope
            : context.Rule(Minimum).Threshold.Threshold.VotesNeeded(Math.Max(1, counts.Scope));

    private DateOnly? LastDay(StepContext context) =>
        context.Facts.Launched(context.Case.Id, Id) is { } launch
        && launch.Given.TryGetValue(AnswerWorkflow.Until, out var until)
            ? Value.From(until).Day
            : null;

    private DateOnly LastDayFrom(DateOnly from, IValues values) =>
        values.AddWorkingDays(from, values.Rule(AnswerWithin).Whole ?? 0);

    /// <summary>Writes the counts as "12/30", never "12 + 11", because silence does not count as agreement.</summary>
    private Text DescribeCounts(CampaignCounts counts, int silent)
    {
        var tally = Answers
            .Where(answer => counts.Count.ContainsKey(answer.Id))
            .Select(answer => (answer.Label, Of: $"{counts.Count[answer.Id]}/{counts.Scope}"))
            .ToArray();
        var vietnamese = string.Concat(tally.Select(entry => $"; {entry.Label.Vi.ToLowerInvariant()} {entry.Of}"));
        var english = string.Concat(tally.Select(entry => $"; {entry.Label.En.ToLowerInvariant()} {entry.Of}"));
        return new(
            $"Trả lời {counts.Done}/{counts.Scope}, đạt {counts.Share}{vietnamese}; im lặng {silent}/{counts.Scope}",
            $"{Numbers.Format(counts.Done).En} of {Numbers.Format(counts.Scope).En} responded, "
                + $"{new Share(counts.Done, counts.Scope).PercentIn(Language.English)}{english}; no response "
                + $"{new Share(silent, counts.Scope).FractionIn(Language.English)}"
        );
    }

    public override IEnumerable<Use> Uses =>
        [
            .. Use.Rule<DurationRule>("deadline", AnswerWithin),
            .. Use.Rule<DurationRule>("extension", Extension),
            .. Use.Rule<ThresholdRule>("minimum", Minimum),
            .. Use.Rule<ReminderScheduleRule>("ladder", Asked.Ladder),
            .. Opened.Opens.SelectMany(opens =>
                Use.Place("under", opens.Under).Concat(Use.Value("for.rows", (opens.For as RowsAt)?.Path))
            ),
        ];

    public override IEnumerable<(string Path, Text? Words)> Texts =>
        [
            .. Form.Select(formField => ($"fields[{formField.Id}].vi", (Text?)formField.Label)),
            .. Answers.Select(answer => ($"answers[{answer.Id}].vi", (Text?)answer.Label)),
        ];

    public override ImmutableArray<RecordPath> Paths =>
        [
            .. ResultPaths.Where(path => path.Path != "areas"),
            .. AnswerCountPaths,
            .. Answers.Select(answer => ResultCountPath.ForItem(answer.Id, answer.Label)),
            .. Form.Where(formField => formField is { Type: FieldType.Number, ReadOnly: false })
                .Select(formField => new RecordPath($"sum.{formField.Id}", RecordPath.Number, formField.Label)),
            .. HasReceipts
                ?
                [
                    new RecordPath(
                        $"sum.{AnswerWorkflow.Reached}",
                        RecordPath.Number,
                        new("Đảng viên đã được phổ biến", "Members briefed")
                    ),
                    new(
                        $"sum.{AnswerWorkflow.Expected}",
                        RecordPath.Number,
                        new("Đảng viên phải được phổ biến", "Members to brief")
                    ),
                ]
                : Array.Empty<RecordPath>(),
            new("answers", RecordPath.Rows, new("Từng ý kiến", "Individual responses"))
            {
                Columns =
                [
                    new(GivenAnswer.WhoKey, RecordPath.Text, new("Ai trả lời", "Respondent")),
                    new(GivenAnswer.OrganisationKey, RecordPath.Organisation, new("Đơn vị trả lời", "Responding unit")),
                    new(
                        GivenAnswer.MemberKey,
                        RecordPath.Member,
                        new("Đồng chí được hỏi riêng", "Member consulted individually")
                    ),
                    new(GivenAnswer.AnswerKey, RecordPath.Text, new("Trả lời", "Answer")),
                    .. Form.SelectMany(formField =>
                        formField
                            .Fields.Select(inner => new RecordPath(
                                $"{formField.Id}.{inner.Id}",
                                FieldKind.IdOf(inner.Type),
                                inner.Label
                            ))
                            .Prepend(new(formField.Id, FieldKind.IdOf(formField.Type), formField.Label))
                    ),
                ],
            },
        ];

    internal static readonly ImmutableArray<RecordPath> AnswerCountPaths =
    [
        new("answered", RecordPath.Number, new("Đã trả lời", "Answered")),
        new(AnswerWorkflow.Silent, RecordPath.Number, new("Im lặng", "No response")),
    ];

    private protected override CampaignCounts ExampleCounts =>
        base.ExampleCounts with
        {
            Count = ImmutableSortedDictionary<string, int>.Empty.Add(Answers.IsEmpty ? Agree : Answers[0].Id, 1),
        };
}

internal static class ConsultationKind
{
    /// <summary>These properties belong to the answer, not to the step that asks for it.</summary>
    internal static readonly string[] AnswerProperties =
    [
        "fields",
        "deadline",
        "together",
        "instructions",
        "question",
        "checks",
        "eventDate",
        "dossier",
        "reminders",
    ];

    private static readonly JsonArray DefaultAnswers =
    [
        Answer(Consultation.Agree, "Đồng ý", "Agree"),
        Answer(Consultation.Changes, "Đồng ý, có sửa đổi", "Agree with changes"),
        Answer(Consultation.Disagree, "Không đồng ý", "Disagree"),
    ];

    private static JsonObject Answer(string id, string vi, string en) =>
        new JsonObject
        {
            ["id"] = id,
            ["vi"] = vi,
            ["en"] = en,
        };

    public static readonly StepKind Kind = new(
        "Procedures.Consultation",
        new("Lấy ý kiến", "Consultation"),
        new(
            "Hỏi từng đơn vị hoặc đảng viên, nhắc người chưa trả lời và tổng hợp khi đủ ý kiến hoặc hết hạn.",
            "Consults units or members, sends reminders, and summarises the answers once there are enough or "
                + "the deadline passes."
        ),
        Read
    )
    {
        Icon = "message-square",
        ShortFormKey = "counts",
        IsHuman = true,
        Unattended = new(
            "Tự hỏi ngay khi hồ sơ đến bước này, không ai xem trước danh sách",
            "Starts automatically when the case reaches this step, without a preview of the recipients"
        ),
        Outcomes =
        [
            new(SubCases.Complete, new("Đủ ý kiến", "Enough answers")) { Computed = true },
            new(SubCases.Incomplete, new("Chưa đủ ý kiến", "Too few answers")) { Computed = true },
        ],
        Ports = StepKind.Overdue,
        Paths =
        [
            .. SubCases.ResultPaths.Where(path => path.Path != "areas"),
            .. Consultation.AnswerCountPaths,
            SubCases.ResultCountPath with
            {
                EachOf = "answers",
            },
        ],
        Asks = new Dictionary<string, Asked>
        {
            ["for.organisations"] = Asked.EachInScope,
            ["for.members"] = Asked.EachInScope,
        }.ToImmutableDictionary(),
        Inputs =
        [
            ScopeInputs.For("Hỏi ai", "Who to consult"),
            ScopeInputs.Under,
            StepInput.Json(
                "AnswerBy",
                InputEditor.Who,
                "Ai trả lời",
                "Respondent",
                "Để trống: đồng chí được hỏi, hoặc bí thư của đơn vị",
                "Default: the member consulted, or the head of the unit"
            ),
            StepInput.NamedList(
                "Answers",
                "Các câu trả lời",
                "Answers",
                "Để trống: đồng ý, đồng ý có sửa đổi, không đồng ý",
                "Default: agree, agree with changes, disagree"
            ),
            StepInput.Text(
                "Deadline",
                InputEditor.Rule,
                "Trả lời trong",
                "Respond within",
                "Mã quy định về số ngày làm việc",
                "A rule that sets the number of working days"
            ),
            StepInput.Text(
                "Extension",
                InputEditor.Rule,
                "Gia hạn một lần",
                "One-off extension",
                "Khi chưa đủ ý kiến; để trống: không gia hạn",
                "Applies if there are too few answers. Leave empty for no extension"
            ),
            StepInput.Text(
                "Minimum",
                InputEditor.Rule,
                "Đủ khi có",
                "Required response rate",
                "Mã quy định về tỷ lệ; để trống: mọi người trả lời",
                "A threshold rule. Leave empty to require all answers"
            ),
            StepInput.Rule("Ladder", "Mốc nhắc người chưa trả lời", "Reminder schedule"),
            StepInput.List(
                "Receipts",
                "Đến từng đảng viên",
                "Track every member",
                "Các cách phổ biến cho người vắng mặt; để trống: đơn vị trả lời là đủ",
                "Ways to brief absent members. Leave empty if the unit’s answer is enough",
                StepInput.Text("Id", InputEditor.Text, "Mã", "ID", "", ""),
                StepInput.Text("Vi", InputEditor.Text, "Cách phổ biến", "In Vietnamese", "", ""),
                StepInput.Text("En", InputEditor.Text, "Bằng tiếng Anh", "In English", "", "")
            ),
            .. StepKind.HumanInputs.Where(input =>
                input.Name
                    is "Who"
                        or "Instructions"
                        or "Question"
                        or "Fields"
                        or "Together"
                        or "Class"
                        or "Neutral"
                        or "Effects"
            ),
            StepKind.OutcomesInput,
        ],
    };

    private static Consultation Read(Source activity, string id, Text label)
    {
        var answers = Items(activity["answers"].Input);
        var form = FieldReader.ReadFields(activity["fields"].Input);
        var scope = CampaignReader.ReadScope(activity["for"].Input);
        var asked = new AskedAnswer(
            label,
            Node(activity["answerBy"].Input),
            Items(activity["fields"].Input),
            answers.Count == 0 ? (JsonArray)DefaultAnswers.DeepClone() : answers,
            Node(activity["together"].Input),
            activity["ladder"].Input.Text,
            activity["instructions"].Input.ReadLocalizedText(activity["en"]["instructions"].Text),
            Items(activity["receipts"].Input) is { Count: > 0 } receipts ? receipts : null
        )
        {
            Question = activity["question"].Input.ReadLocalizedText(),
        };
        var step = new Consultation(id, label)
        {
            AnswerWithin = activity["deadline"].Input.RequiredText("deadline"),
            Extension = activity["extension"].Input.Text,
            Minimum = activity["minimum"].Input.Text,
            Asked = asked,
            Form = form,
            Answers = asked.Receipts is null
                ?
                [
                    .. asked
                        .Answers.OfType<JsonObject>()
                        .Select(answer => new Outcome(
                            answer["id"]!.ToString(),
                            new(answer["vi"]?.ToString() ?? answer["id"]!.ToString(), answer["en"]?.ToString())
                        )),
                ]
                : [],
            AtOnce = activity["who"].Input.IsNothing,
            Opened = new Campaign
            {
                Opens = scope is null
                    ? []
                    :
                    [
                        new Opens(
                            "",
                            scope,
                            activity["under"].Input.Text,
                            ImmutableSortedDictionary<string, Term>.Empty
                        ),
                    ],
                Milestones =
                [
                    new(
                        AnswerWorkflow.Answered,
                        new("Trả lời", "Answered"),
                        new("Chưa trả lời", "Not answered"),
                        new PathTerm(AnswerWorkflow.Until),
                        [AnswerWorkflow.Answer],
                        [],
                        null
                    ),
                ],
                Done = asked.Receipts is null
                    ? Condition.Parse(
                        JsonElement.Parse(
                            $$"""{ "field": "visits.{{AnswerWorkflow.Answer}}", "op": "at-least", "value": 1 }"""
                        ),
                        "done"
                    )
                    : null,
                Until = new PathTerm(AnswerWorkflow.Until),
                Told = [.. ColumnsOf(form, asked)],
                Read =
                [
                    Reference.Path(AnswerWorkflow.Number),
                    Reference.Path(Consultation.AskedBy),
                    .. form.SelectMany(ReferencesOf),
                ],
            },
        };
        return StepReader.ReadHumanStep(activity.Without(AnswerProperties), step, Kind!);
    }

    private static IEnumerable<UnitColumn> ColumnsOf(ImmutableArray<Field> form, AskedAnswer asked)
    {
        if (asked.Receipts is null)
            yield return Column(GivenAnswer.AnswerKey, new("Trả lời", "Answer"), $"{AnswerWorkflow.Answer}.outcome");
        else
            foreach (var term in new[] { AnswerWorkflow.Reached, AnswerWorkflow.Expected })
                yield return Column(term, new(term), $"terms.{term}");
        foreach (
            var field in form.Where(field => field is { ReadOnly: false, Private: false, Type: not FieldType.File })
        )
            yield return Column(field.Id, field.Label, $"{AnswerWorkflow.Answer}.{field.Id}");
    }

    private static UnitColumn Column(string id, Text label, string of) => new(id, label, of, of);

    private static IEnumerable<Reference> ReferencesOf(Field field) =>
        [
            .. field.Prefill?.References ?? [],
            .. field.ShownWhen?.References ?? [],
            .. field.RequiredWhen?.References ?? [],
            .. field.NotBefore.Concat(field.NotAfter).SelectMany(term => term.References),
            .. field.Fields.SelectMany(ReferencesOf),
        ];

    private static JsonNode? Node(Source source) => source.IsNothing ? null : JsonNode.Parse(source.Json.GetRawText());

    private static JsonArray Items(Source source) => [.. source.Items.Select(Node)];
}
