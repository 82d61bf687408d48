using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Steps;

/// <summary>Opens cases for others and waits for them: one proposal, ten tasks, or a campaign over a whole province.</summary>
public record SubCases(string Id, Text Label) : HumanStep(Id, Label)
{
    public const string Complete = "complete",
        Incomplete = "incomplete";

    /// <summary>
    /// The two parts of the step. First somebody reviews the scope and launches the campaign. Then the scope can be
    /// adjusted until the system ends the step.
    /// </summary>
    public const string Launching = "launch",
        Adjusting = "adjust";

    /// <summary>The path, in an earlier case, to the rows whose sub-cases are not done.</summary>
    internal const string Left = "left";
    private const string Rows = "rows",
        Change = "change",
        Add = "add",
        Remove = "remove";

    internal static readonly Part LaunchPart = new(Launching, new("Phát động", "Launch"));
    internal static readonly Part AdjustPart = new(Adjusting, new("Điều chỉnh phạm vi", "Adjust the scope"));

    public override string Kind => "sub-cases";

    /// <summary>The campaign's settings: which cases it opens, their milestones, and what it waits for.</summary>
    public required Campaign Opened { get; init; }
    public override Campaign Campaign => Opened;

    /// <summary>Without an assignee, the campaign is launched as soon as the case reaches the step.</summary>
    public override bool IsUnattended => AtOnce;
    public bool AtOnce { get; init; }

    // the launch part has no fields
    public override Text? Act => Fields.IsEmpty ? new("Phát động", "Launch") : new("Ghi thay đổi", "Save changes");

    private bool OpensForMembers => Opened.Opens.Any(opens => opens.For is MembersIn);
    private bool OpensForBoth => OpensForMembers && Opened.Opens.Any(opens => opens.For is OrganisationsIn);

    /// <summary>A case that returns after the last day continues with adjusting, because the scope is fixed only once.</summary>
    internal override Part? FirstPart(StepContext context) =>
        context.Case.Visits.ContainsKey(Id) ? Part(Adjusting) : base.FirstPart(context);

    internal override ImmutableArray<Part> KindParts =>
        AtOnce
            ? []
            :
            [
                LaunchPart with
                {
                    Stands = true,
                },
                AdjustPart with
                {
                    Stands = true,
                    Fields =
                    [
                        new(Rows, FieldType.Repeat, new("Thêm, bớt", "Scope changes"))
                        {
                            Required = true,
                            MinItems = 1,
                            Fields =
                            [
                                .. OpensForMembers
                                    ?
                                    [
                                        new Field("member", FieldType.Member, new("Đảng viên", "Member"))
                                        {
                                            Required = !OpensForBoth,
                                        },
                                    ]
                                    : Array.Empty<Field>(),
                                .. !OpensForMembers || OpensForBoth
                                    ?
                                    [
                                        new Field("organisation", FieldType.Organisation, new("Đơn vị", "Organisation"))
                                        {
                                            Required = !OpensForBoth,
                                        },
                                    ]
                                    : Array.Empty<Field>(),
                                new(Change, FieldType.Choice, new("Thêm hay bớt", "Add or remove"))
                                {
                                    Required = true,
                                    Options = [new(Add, new("Thêm", "Add")), new(Remove, new("Bớt", "Remove"))],
                                },
                                new("ground", FieldType.Choice, new("Lý do", "Reason"))
                                {
                                    Required = true,
                                    Options =
                                    [
                                        .. ScopeGrounds.All.Select(ground => new FieldOption(ground.Id, ground.Name)),
                                    ],
                                },
                                new("on", FieldType.Date, new("Từ ngày", "Effective date")) { Required = true },
                                new("documentNo", FieldType.Text, new("Số văn bản", "Document number")),
                            ],
                        },
                    ],
                },
            ];

    internal override void Arrive(Run run, Token token, Returned? returned)
    {
        if (AtOnce)
            run.Campaigns.LaunchAtOnce(token, this);
        else
            base.Arrive(run, token, returned);
    }

    /// <summary>Returns the event that launches the campaign of this step now.</summary>
    internal virtual CampaignLaunched CreateLaunchEvent(CaseState @case, Facts facts, IValues values, DateOnly today) =>
        Launch.Create(Id, Label, Opened, @case, facts, values, today);

    /// <summary>Returns the step's result for these counts of its cases; null: it keeps waiting.</summary>
    internal override Settled? End(StepContext context, CampaignCounts counts)
    {
        var isEnough = Opened.Waits switch
        {
            Campaign.All => counts.Open == 0,
            // the step waits for no case: it continues at once, or on its last day
            Campaign.None => Opened.Until is null,
            var rule => counts.Done >= context.Rule(rule).Threshold.Threshold.VotesNeeded(Math.Max(1, counts.Scope)),
        };
        var isOver = Opened.Until?.Evaluate(context.StoredValues).Day is { } until && until <= context.Today;
        return !isEnough && !isOver
            ? null
            : new(
                isEnough ? Complete : Incomplete,
                new Text(
                    $"Hoàn thành {counts.Done}/{counts.Scope}, đạt {counts.Share}",
                    $"{Numbers.Format(counts.Done).En} of {Numbers.Format(counts.Scope).En} completed, "
                        + $"{new Share(counts.Done, counts.Scope).PercentIn(Language.English)}"
                )
            )
            {
                Record = Settled.SerializeRecord(counts),
            };
    }

    internal override Settled? Settle(StepContext context, JsonElement data, Errors errors) =>
        context.Part?.Id == Adjusting ? Adjust(context, data, errors) : LaunchNow(context, errors);

    private Settled? LaunchNow(StepContext context, Errors errors)
    {
        var launched = CreateLaunchEvent(context.Case, context.Facts, context.Values, context.Today);
        if (context.Case.Visits.TryGetValue(Id, out var before))
            throw new RefusedException(
                CampaignRefusals.LaunchedTwice(launched.Name, before.OpenedOn ?? before.EventDate)
            );
        if (Launch.CheckOrder([.. Launch.DueDates(Opened, context.Facts, context.Values)]) is { } refusal)
            throw new RefusedException(refusal);
        return errors.IsEmpty
            ? Settled.ContinueWithPart(
                Adjusting,
                new(
                    $"Đã phát động “{launched.Name}”, phạm vi theo danh sách ngày {launched.On.Print()}.",
                    $"“{launched.Name}” was launched, based on the register as of {launched.On.Print()}."
                )
            ) with
            {
                Brings = [launched],
            }
            : null;
    }

    private Settled? Adjust(StepContext context, JsonElement data, Errors errors)
    {
        var changes = ImmutableArray.CreateBuilder<ScopeChange>();
        foreach (var (index, row) in Value.GetValue(data, Rows).Items.OfType<ObjectValue>().Index())
        {
            var isPerson = OpensForMembers && (!OpensForBoth || Value.GetValue(row.Json, "member").Number is not null);
            var field = isPerson ? "member" : "organisation";
            if (Value.GetValue(row.Json, field).Number is not { } number)
            {
                if (OpensForBoth)
                    errors.Add(
                        $"{Rows}[{index}].member",
                        new("Đồng chí chọn đảng viên hoặc đơn vị.", "Choose a member or an organisation.")
                    );
                continue;
            }
            var person = isPerson ? new PersonId((int)number) : (PersonId?)null;
            var record = person is { } id ? context.Facts.Member(id, context.Today) : null;
            var organisation = record?.Cell ?? new OrganisationId((int)number);
            var name = record?.Name ?? context.Facts.Organisations.NameOf(organisation);
            var key = new ScopeKey(
                Math.Max(
                    0,
                    Opened.Opens.IndexOf(Opened.Opens.FirstOrDefault(opens => opens.For is MembersIn == isPerson)!)
                ),
                (int)number
            ).Row;
            var added = Value.GetValue(row.Json, Change).Print() == Add;
            if (added && IsOutsideUnit(organisation, context))
                errors.Add($"{Rows}[{index}].{field}", CampaignRefusals.OutsideUnit);
            else if (ScopeError(context.Facts.ScopeStandingOf(context.Case.Id, Id, key), name, added) is { } sentence)
                errors.Add($"{Rows}[{index}].{field}", sentence);
            else
                changes.Add(
                    new(
                        key,
                        organisation,
                        person,
                        name,
                        added,
                        Value.GetValue(row.Json, "ground").Print(),
                        Value.GetValue(row.Json, "on").Day ?? context.Today,
                        Value.GetValue(row.Json, "documentNo").Print() is { Length: > 0 } document ? document : null
                    )
                );
        }
        if (!errors.IsEmpty)
            return null;
        var addedCount = changes.Count(change => change.Added);
        var removedCount = changes.Count(change => !change.Added);
        return Settled.ContinueWithPart(
            Adjusting,
            new(
                $"Phạm vi: thêm {addedCount}, bớt {removedCount}.",
                $"Scope: {addedCount} added, {removedCount} removed."
            )
        ) with
        {
            Brings = [new ScopeAdjusted(Id, changes.ToImmutable())],
        };
    }

    /// <summary>A unit's own campaign opens no cases in other units.</summary>
    private bool IsOutsideUnit(OrganisationId organisation, StepContext context) =>
        Opened.Adopts
        && Opened.Opens.All(opens => opens.Under is null)
        && !context.Facts.Organisations.IsWithin(organisation, context.Case.Organisation, context.Today);

    private static Text? ScopeError(ScopeStanding? status, string name, bool added) =>
        (status, added) switch
        {
            ({ IsMeant: true, Number: { } number }, true) => CampaignRefusals.OpenAlready(name, number).Sentence,
            ({ IsMeant: true }, true) => CampaignRefusals.AlreadyInScope(name),
            (null or { IsMeant: false }, false) => CampaignRefusals.NotInScope(name),
            ({ State: "done", DoneOn: { } on }, false) => CampaignRefusals.AlreadyFinished(name, on),
            _ => null,
        };

    internal override Command? AutomaticCommand(WorkItem item, JsonObject? shortForm)
    {
        if (!AtOnce && item.Part != Adjusting)
            return null;
        var counts = shortForm?.Deserialize<CampaignCounts>(CaseJson.Options) ?? ExampleCounts;
        return new EndCampaign(Id, counts) { By = Actor.Clock };
    }

    /// <summary>The counts for a scenario that gives none: one sub-case, which is done.</summary>
    private protected virtual CampaignCounts ExampleCounts =>
        new()
        {
            Scope = 1,
            ScopeAtLaunch = 1,
            Done = 1,
        };

    public override IEnumerable<Use> Uses =>
        [
            .. Opened
                .Opens.Index()
                .SelectMany(opens =>
                    Use.Place($"opens[#{opens.Index}].under", opens.Item.Under)
                        .Concat(Use.Value($"opens[#{opens.Index}].for.rows", (opens.Item.For as RowsAt)?.Path))
                        .Concat(
                            opens.Item.For is RowsAt
                                ? []
                                : opens.Item.Data.SelectMany(given =>
                                    Use.Term($"opens[#{opens.Index}].data.{given.Key}", given.Value)
                                )
                        )
                ),
            .. Use.Term("on", Opened.On),
            .. Use.Term("until", Opened.Until),
            .. Opened.Waits is Campaign.All or Campaign.None ? [] : Use.Rule<ThresholdRule>("waits", Opened.Waits),
            .. Opened.Milestones.SelectMany(milestone =>
                Use.Rule<ReminderScheduleRule>($"milestones[{milestone.Id}].ladder", milestone.Ladder)
            ),
            .. Opened.Results.SelectMany(result =>
                Use.Rule<CapRule>($"results[{result.Id}].most.rule", result.Most?.Rule)
            ),
            .. Use.Rule<ListRule>("groups", Opened.Groups),
            .. Opened.Noted is { } noted
                ? noted.Values.SelectMany(value => Use.Term($"noted.values.{value.Key}", value.Value))
                : [],
        ];

    public override ImmutableArray<RecordPath> Paths =>
        [.. ResultPaths, .. Opened.Results.Select(result => ResultCountPath.ForItem(result.Id, result.Label))];

    /// <summary>
    /// Adds a path for each result to the campaign's figures. Its label names the subjects, because several procedures may have a result
    /// with the same name.
    /// </summary>
    internal override IEnumerable<RecordPath> MergeFields =>
        [
            .. ResultPaths,
            .. Opened.Results.Select(result =>
                ResultCountPath.ForItem(
                    result.Id,
                    Opened.Opens.FirstOrDefault(opens => opens.Procedure == result.Of)?.For.Subjects is { } subjects
                        ? new($"Xếp “{result.Label.Vi}”, {subjects.Vi}", $"“{result.Label.En}”, {subjects.En}")
                        : new($"Kết quả “{result.Label.Vi}”", $"Result “{result.Label.En}”")
                )
            ),
        ];

    internal static readonly ImmutableArray<RecordPath> ResultPaths =
    [
        new("scope", "number", new("Phạm vi", "Scope")),
        new("scopeAtLaunch", "number", new("Phạm vi lúc phát động", "Scope at launch")),
        new("added", "number", new("Thêm", "Added")),
        new("removed", "number", new("Bớt", "Removed")),
        new("excluded", "number", new("Không mở hồ sơ", "Without a case")),
        new("done", "number", new("Hoàn thành", "Completed")),
        new("open", "number", new("Chưa xong", "Open")),
        new("late", "number", new("Chậm", "Overdue")),
        new("share", "text", new("Tỷ lệ", "Percentage")),
        new("areas", "rows", new("Từng đơn vị", "By unit"))
        {
            Columns =
            [
                new("name", "text", new("Đơn vị", "Unit")),
                new("scope", "number", new("Phạm vi", "Scope")),
                new("done", "number", new("Hoàn thành", "Completed")),
                new("share", "text", new("Tỷ lệ", "Percentage")),
            ],
        },
    ];

    internal static readonly RecordPath ResultCountPath = new("count.{id}", "number", new("{name}", "{name}"))
    {
        EachOf = "results",
    };
}

internal static class SubCasesKind
{
    public static readonly StepKind Kind = new(
        "Procedures.SubCases",
        new("Triển khai cấp dưới", "Sub-cases"),
        new(
            "Mở hồ sơ cho từng đơn vị hoặc đảng viên trong phạm vi, theo dõi các mốc và chờ kết quả.",
            "Opens a case for each unit or member in scope, tracks milestones and waits for the results."
        ),
        (activity, id, label) =>
            StepReader.ReadHumanStep(
                activity,
                new SubCases(id, label)
                {
                    Opened = CampaignReader.Read(activity),
                    AtOnce = activity["who"].Input.IsNothing,
                },
                Kind!
            )
    )
    {
        Icon = "network",
        ShortFormKey = "counts",
        IsHuman = true,
        Parts = [SubCases.LaunchPart, SubCases.AdjustPart],
        Unattended = new(
            "Tự mở ngay khi hồ sơ đến bước này, không ai xem trước và phát động",
            "Launches automatically when the case reaches this step, without a preview"
        ),
        Outcomes =
        [
            new(SubCases.Complete, new("Hoàn thành", "Complete")) { Computed = true },
            new(SubCases.Incomplete, new("Hết hạn", "Deadline reached")) { Computed = true },
        ],
        Ports = StepKind.Overdue,
        Paths = [.. SubCases.ResultPaths, SubCases.ResultCountPath],
        Asks = new Dictionary<string, Asked>
        {
            ["opens.for.organisations"] = Asked.EachInScope,
            ["opens.for.members"] = Asked.EachInScope,
            ["excluded.when"] = Asked.EachInScope,
            ["milestones.due"] = Asked.SubCase,
            ["milestones.reached"] = Asked.SubCase,
            ["milestones.when"] = Asked.SubCase,
            ["milestones.unless"] = Asked.SubCase,
            ["done"] = Asked.SubCase,
            ["results.when"] = Asked.SubCase,
            ["group"] = Asked.SubCase,
            ["structure.when"] = Asked.SubCase,
            ["structure.people"] = Asked.SubCase,
        }.ToImmutableDictionary(),
        Inputs =
        [
            StepInput.List(
                "Opens",
                "Mở hồ sơ gì, cho ai",
                "Cases to open",
                "Mỗi dòng một quy trình",
                "One procedure per row",
                StepInput.Text(
                    "Procedure",
                    InputEditor.Procedure,
                    "Quy trình",
                    "Procedure",
                    "Chỉ quy trình đã công bố",
                    "Published procedures only"
                ),
                ScopeInputs.For("Cho ai", "Scope"),
                ScopeInputs.Under,
                StepInput.Json(
                    "Data",
                    InputEditor.Given,
                    "Điền sẵn",
                    "Prefilled values",
                    "Trường của biểu mẫu đầu tiên lấy giá trị từ hồ sơ này",
                    "Fills in the first form with values from this case"
                )
            ),
            StepInput.YesNo(
                "Adopts",
                "Tính cả hồ sơ đã có",
                "Adopt existing cases",
                "Khi nhiều cấp cùng phát động: hồ sơ đã mở được tính vào đợt, không mở lại",
                "For a campaign that several levels launch. Existing cases count in it and are not opened again"
            ),
            StepInput.NamedList(
                "Excluded",
                "Không mở cho ai",
                "Exclusions",
                "Điều kiện đầu tiên đúng là lý do",
                "The first matching condition is given as the reason",
                StepInput.Json("When", InputEditor.Condition, "Khi", "When", "", "")
            ),
            StepInput.Object(
                "Noted",
                "Ghi vào danh sách người không mở",
                "Register entry for exclusions",
                "Để năm đó không thành năm thiếu",
                "Avoids a gap in their records for that year",
                StepInput.Text(
                    "Record",
                    InputEditor.Text,
                    "Loại ghi nhận",
                    "Record type",
                    "Ví dụ: xếp loại",
                    "For example: rating"
                ),
                StepInput.Json(
                    "Values",
                    InputEditor.Json,
                    "Giá trị",
                    "Values",
                    "{\"giá trị\": <đường dẫn>}",
                    "{\"value\": <path>}"
                ),
                StepInput.Text(
                    "Reason",
                    InputEditor.Text,
                    "Lý do ghi ở",
                    "Reason field",
                    "Tên một giá trị",
                    "The name of a field in the record"
                )
            ),
            StepInput.Json(
                "On",
                InputEditor.Term,
                "Theo danh sách ngày",
                "Register as of",
                "Để trống: ngày phát động",
                "Default: the launch date"
            ),
            StepInput.NamedList(
                "Milestones",
                "Các mốc",
                "Milestones",
                "Theo thứ tự phải đạt",
                "In the order in which they are reached",
                StepInput.Json(
                    "Late",
                    InputEditor.Words,
                    "Khi chậm gọi là",
                    "Label when overdue",
                    "Ví dụ: Chưa có lịch",
                    "For example: Not scheduled"
                ),
                StepInput.Json(
                    "Due",
                    InputEditor.Term,
                    "Hạn",
                    "Due",
                    "Của hồ sơ này hoặc của từng hồ sơ con; để trống: chỉ đếm",
                    "A date from this case or each sub-case. Leave empty for no deadline"
                ),
                StepInput.Text(
                    "Reached",
                    InputEditor.Step,
                    "Đạt khi xong bước",
                    "Reached by",
                    "Bước của hồ sơ con, hoặc một kết quả của bước đó",
                    "A step of the sub-case, or one of its outcomes"
                ),
                StepInput.Text(
                    "Of",
                    InputEditor.Procedure,
                    "Chỉ của quy trình",
                    "Only for procedure",
                    "Khi mở nhiều quy trình; để trống: mọi quy trình",
                    "If several procedures are opened. Default: all"
                ),
                StepInput.Json(
                    "When",
                    InputEditor.Condition,
                    "Chỉ khi",
                    "Only when",
                    "Theo hồ sơ con; để trống: mọi hồ sơ",
                    "Evaluated for each sub-case. Default: all"
                ),
                StepInput.Json(
                    "Unless",
                    InputEditor.Condition,
                    "Không chờ nữa khi",
                    "Stop waiting when",
                    "Theo hồ sơ con",
                    "Evaluated for each sub-case"
                ),
                StepInput.Json(
                    "Who",
                    InputEditor.Who,
                    "Nhắc ai",
                    "Who to remind",
                    "Để trống: người phụ trách đơn vị",
                    "Default: the person responsible for the unit"
                ),
                StepInput.Rule("Ladder", "Mốc nhắc", "Reminder schedule")
            ),
            StepInput.Json(
                "Done",
                InputEditor.Condition,
                "Thế nào là hoàn thành",
                "Completion condition",
                "Để trống: khi hồ sơ con kết thúc",
                "Default: when it is finished"
            ),
            StepInput.NamedList(
                "Results",
                "Cột kết quả",
                "Result columns",
                "Để trống: theo kết quả khi kết thúc",
                "Default: one for each case result",
                StepInput.Json("When", InputEditor.Condition, "Khi", "When", "", ""),
                StepInput.Text(
                    "Of",
                    InputEditor.Procedure,
                    "Chỉ của quy trình",
                    "Only for procedure",
                    "Để trống: mọi quy trình",
                    "Default: all"
                ),
                StepInput.Object(
                    "Most",
                    "Tối đa",
                    "Maximum",
                    "Để trống: không giới hạn",
                    "Leave empty for no limit",
                    StepInput.Text(
                        "Rule",
                        InputEditor.Rule,
                        "Quy định",
                        "Rule",
                        "Tỷ lệ tối đa",
                        "A proportional limit"
                    ),
                    StepInput.Text(
                        "Among",
                        InputEditor.Text,
                        "Tính trên các cột",
                        "Based on columns",
                        "Mã các cột kết quả",
                        "Result IDs"
                    )
                )
            ),
            StepInput.Json(
                "Group",
                InputEditor.Term,
                "Tính tối đa theo nhóm",
                "Apply limits by group",
                "Theo hồ sơ con",
                "Evaluated for each sub-case"
            ),
            StepInput.Rule("Groups", "Thứ tự các nhóm", "Group order"),
            StepInput.Json(
                "Counted",
                InputEditor.Words,
                "Câu tổng hợp",
                "Summary text",
                "Ví dụ: chi bộ hoàn thành đại hội",
                "For example: cells have held their congress"
            ),
            StepInput.Text(
                "Waits",
                InputEditor.Rule,
                "Chờ đến khi",
                "Wait for",
                "all: tất cả; none: không chờ; hoặc mã quy định về tỷ lệ",
                "all, none, or the ID of a threshold rule"
            ) with
            {
                Options =
                [
                    new(Campaign.All, new("Tất cả xong", "All sub-cases")),
                    new(Campaign.None, new("Không chờ", "Do not wait")),
                ],
            },
            StepInput.Json(
                "Until",
                InputEditor.Term,
                "Kết thúc ngày",
                "End date",
                "Kết thúc dù còn hồ sơ chưa xong",
                "Ends on this date even if cases are still open"
            ),
            .. StepKind.HumanInputs,
            StepKind.OutcomesInput,
            StepInput.NamedList(
                "Structure",
                "Cơ cấu",
                "Breakdown",
                "Đếm trong số đã hoàn thành, mỗi điều kiện một cột",
                "Counts completed cases, with a column for each condition",
                StepInput.Json(
                    "When",
                    InputEditor.Condition,
                    "Khi",
                    "When",
                    "Theo hồ sơ con",
                    "Evaluated for each sub-case"
                ),
                StepInput.Json(
                    "People",
                    InputEditor.Term,
                    "Đếm số người",
                    "Count people",
                    "Mỗi hồ sơ con có bao nhiêu người; để trống: đếm hồ sơ",
                    "The number of people in each sub-case. Leave empty to count cases"
                )
            ),
            StepInput.Object(
                "Table",
                "Bảng của từng đơn vị",
                "Unit table",
                "Đơn vị thấy các hồ sơ của mình với những cột này",
                "A unit sees its own sub-cases with these columns",
                StepInput.Json(
                    "Save",
                    InputEditor.Words,
                    "Nút lưu",
                    "Button",
                    "Ví dụ: Lưu lịch",
                    "For example: Save the schedule"
                ),
                StepInput.NamedList(
                    "Columns",
                    "Các cột",
                    "Columns",
                    "",
                    "",
                    StepInput.Text(
                        "Of",
                        InputEditor.Text,
                        "Lấy từ",
                        "Source",
                        "Thông tin của tổ chức, hoặc một trường của hồ sơ con",
                        "An organisation detail or a sub-case field"
                    ),
                    StepInput.Text(
                        "Typed",
                        InputEditor.Text,
                        "Ghi vào",
                        "Save to",
                        "Trường được ghi ngay trong bảng khi bước đang chờ; để trống: như trên",
                        "The field edited in the table while its step is open. Default: the source field"
                    )
                )
            ),
            StepInput.Text(
                "Plan",
                InputEditor.Text,
                "So với lịch theo mốc",
                "Compare with",
                "Mã một mốc có ngày riêng của từng hồ sơ; để trống: không so",
                "The ID of a milestone with a date for each sub-case. Leave empty for no comparison"
            ),
        ],
    };
}
