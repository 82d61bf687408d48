using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>
/// The description of a kind of step, which the designer, Elsa Studio, the portal and the checks all read. <see cref="StepKinds.All"/>
/// lists every kind.
/// </summary>
public sealed record StepKind
{
    internal StepKind(string typeName, Text name, Text description, Func<Source, string, Text, Node> read) =>
        (TypeName, Name, Description, Read) = (typeName, name, description, read);

    /// <summary>Elsa's activity type: "Procedures.Vote", "Elsa.FlowFork".</summary>
    public string TypeName { get; }
    public Text Name { get; }
    public Text Description { get; }

    /// <summary>Reads an activity's JSON into a <see cref="Node"/>.</summary>
    internal Func<Source, string, Text, Node> Read { get; }
    public const string OurCategory = "Thủ tục",
        FlowCategory = "Luồng";

    public string Category { get; init; } = OurCategory;

    /// <summary>The Lucide name of the icon on its cards. The portal and the designer both include this icon.</summary>
    public string Icon { get; init; } = "circle";

    /// <summary>Somebody does something here; the case waits for them.</summary>
    public bool IsHuman { get; init; }

    /// <summary>What the kind does when no handler is named; null: a handler must be named.</summary>
    public Text? Unattended { get; init; }

    /// <summary>No line leaves it.</summary>
    public bool IsTerminal { get; init; }
    public bool IsStart { get; init; }

    /// <summary>Ports that every step of the kind has; configured outcomes and branches add their own ports.</summary>
    public ImmutableArray<Port> Ports { get; init; } = [];

    /// <summary>Outcomes that a step has when none are configured.</summary>
    public ImmutableArray<Outcome> Outcomes { get; init; } = [];

    /// <summary>Whether a workflow may define its own outcomes for the step.</summary>
    public bool DrawsOutcomes { get; init; }

    /// <summary>The parts in which such a step can be done. A field or an assignee may belong to one of them.</summary>
    public ImmutableArray<Part> Parts { get; init; } = [];

    /// <summary>
    /// The paths that the designer offers for such a step besides its configured fields: the kind's own fields that other steps read, and
    /// its computed values, including those for each item of a configured list.
    /// </summary>
    public ImmutableArray<RecordPath> Paths { get; init; } = [];

    /// <summary>The key of the step's short form in a scenario ("vote"), for <see cref="HumanStep.ApplyShortForm"/>; null: it has no short form.</summary>
    public string? ShortFormKey { get; init; }

    /// <summary>The properties that a new step starts with, as JSON; null: none.</summary>
    public string? Fresh
    {
        get => field ?? StepDefaults.Find(TypeName);
        init;
    }
    public ImmutableArray<StepInput> Inputs { get; init; } = [];

    /// <summary>
    /// The inputs whose conditions, terms and steps refer first to something other than this case, by property: "milestones.due".
    /// </summary>
    public ImmutableDictionary<string, Asked> Asks { get; init; } = ImmutableDictionary<string, Asked>.Empty;

    /// <summary>The type's name without its namespace: "Vote".</summary>
    public string ShortName => TypeName[(TypeName.LastIndexOf('.') + 1)..];

    /// <summary>
    /// Control nodes cannot be skipped, because they direct the case. An intake cannot, because it names the subject.
    /// </summary>
    internal bool CanBeSkipped => Category != FlowCategory && TypeName != "Procedures.Intake";

    internal static readonly StepInput OnlyWhenInput = StepInput.Json(
        "OnlyWhen",
        InputEditor.Condition,
        "Chỉ làm khi",
        "Only when",
        "Không đúng điều kiện thì hồ sơ bỏ qua bước này",
        "If the condition is not met, the case skips this step"
    );

    /// <summary>The inputs of every step that somebody handles, in the order of the form.</summary>
    internal static readonly ImmutableArray<StepInput> HumanInputs =
    [
        StepInput.Json(
            "Who",
            InputEditor.Who,
            "Ai xử lý",
            "Assignee",
            "Danh sách chức danh và nơi: [{\"role\": \"cell-secretary\", \"of\": \"cell\"}]",
            "Posts and levels"
        ),
        StepInput.Text(
            "Instructions",
            InputEditor.LongText,
            "Hướng dẫn",
            "Instructions",
            "Hiện trên trang xử lý của bước",
            "Shown on the step's page"
        ) with
        {
            UiHint = "multiline",
        },
        StepInput.Text(
            "Basis",
            InputEditor.Rule,
            "Căn cứ",
            "Legal basis",
            "Mã quy định hoặc một câu",
            "A rule id or a sentence"
        ),
        StepInput.Choice(
            "Class",
            "Mức bảo mật",
            "Confidentiality",
            "Để trống: như hồ sơ",
            "Default: same as the case",
            ("A", new("A. Công khai", "A. Public")),
            ("B", new("B. Nội bộ", "B. Internal")),
            ("C", new("C. Cần biết mới được xem", "C. Restricted"))
        ) with
        {
            Editor = InputEditor.Class,
        },
        StepInput.Json(
            "Neutral",
            InputEditor.Json,
            "Tên thay thế",
            "Neutral name",
            "Người không được xem bước này thấy tên này: {\"vi\": …, \"en\": …}",
            "What others see instead of the step's name"
        ),
        StepInput.Json(
            "Question",
            InputEditor.Json,
            "Câu hỏi cho người quyết định",
            "Question for the decision maker",
            "Đầu đề trang của bước: {\"vi\": \"Chứng nhận lý lịch của {name}?\", \"en\": …}",
            "The heading of the step’s page; {name} is the subject of the case"
        ),
        StepInput.YesNo(
            "Key",
            "Điều chính",
            "Key fact",
            "Kết quả bước này hiện đầu tiên cho người quyết định sau đó",
            "Shows this result first to later decision makers"
        ),
        StepInput.Json(
            "Fields",
            InputEditor.Form,
            "Biểu mẫu",
            "Form",
            "Các trường của biểu mẫu",
            "The fields of the form"
        ),
        StepInput.Json(
            "Dossier",
            InputEditor.Dossier,
            "Giấy tờ",
            "Dossier",
            "Giấy tờ xử lý ở bước này",
            "Papers handled at this step"
        ),
        StepInput.Json(
            "Checks",
            InputEditor.Checks,
            "Điều kiện phải đạt",
            "Checks",
            "Kiểm tra trước khi chọn kết quả",
            "Conditions that must be met to complete the step"
        ),
        StepInput.Text(
            "EventDate",
            InputEditor.Text,
            "Ngày thực hiện",
            "Event date",
            "Mã trường ngày; để trống: ngày nhập",
            "The date field to use. Default: the date of entry"
        ),
        StepInput.Json(
            "Deadline",
            InputEditor.Deadline,
            "Thời hạn",
            "Deadline",
            "{\"rule\": …, \"from\": …, \"statutory\": …}",
            "How long the step may take"
        ),
        StepInput.Json(
            "Reminders",
            InputEditor.Reminders,
            "Nhắc việc theo dòng",
            "Row reminders",
            "Nhắc từng dòng chưa có trả lời",
            "Sends a reminder for each unanswered row"
        ),
        StepInput.Json(
            "Effects",
            InputEditor.Effects,
            "Cập nhật danh sách",
            "Register changes",
            "Thay đổi danh sách đảng viên khi xong bước",
            "Applied when the step is completed"
        ),
        StepInput.Text(
            "Foresees",
            InputEditor.Step,
            "Cho xem trước thay đổi của bước",
            "Preview the changes made by step",
            "Danh sách không cho phép thì bước này cũng chưa xong được",
            "If the register would reject the changes, this step cannot be completed"
        ),
        StepInput.Object(
            "Together",
            "Phiếu chung",
            "Shared sheet",
            "Nhiều hồ sơ ghi trên một phiếu: {\"sheet\": \"cell-sitting\", \"header\": [trường ghi một lần], \"columns\": [trường của từng dòng]}",
            "Handles several cases on one sheet: "
                + "{\"sheet\": …, \"header\": [common fields], \"columns\": [row fields]}",
            StepInput.Text(
                "Sheet",
                InputEditor.Text,
                "Mã phiếu",
                "Sheet name",
                "Các bước ghi cùng tên phiếu, kể cả của quy trình khác, chung một trang",
                "Steps with the same sheet name share a page, even across procedures"
            ),
            StepInput.Json(
                "Name",
                InputEditor.Words,
                "Tên phần",
                "Section name",
                "Đứng đầu trang; để trống: tên bước",
                "Shown at the top of the page. Default: the step name"
            ),
            StepInput.Json(
                "When",
                InputEditor.Condition,
                "Chỉ khi",
                "Only when",
                "Để trống: luôn ghi trên phiếu này; không đúng thì việc có trang riêng",
                "If the condition is not met, the task has its own page. Default: always"
            ),
            StepInput.Json("Header", InputEditor.Fields, "Ghi một lần cho cả phiếu", "Common fields", "", ""),
            StepInput.Json(
                "Columns",
                InputEditor.Fields,
                "Ghi ngay ở từng dòng",
                "Row fields",
                "Các trường khác mở ra bên dưới dòng",
                "Other fields expand below the row"
            ),
            StepInput.Json("Order", InputEditor.Term, "Xếp theo", "Sort by", "Để trống: theo tên", "Default: by name"),
            StepInput.Json(
                "Group",
                InputEditor.Term,
                "Gộp thành một dòng khi giống nhau",
                "Merge rows with the same",
                "",
                ""
            ),
            StepInput.YesNo(
                "List",
                "Một kết quả cho cả danh sách",
                "One answer for the whole list",
                "Từng dòng vẫn tách ra được",
                "Individual rows can still be handled separately"
            ),
            StepInput.List(
                "Same",
                "Trả lời giống nhau bằng một lần bấm",
                "Quick-fill buttons",
                "Điền các ô còn trống của mọi dòng",
                "Fills in the empty fields in all rows",
                StepInput.Text("Vi", InputEditor.Text, "Tên nút", "Button", "", ""),
                StepInput.Text("En", InputEditor.Text, "Bằng tiếng Anh", "In English", "", ""),
                StepInput.Json(
                    "Set",
                    InputEditor.Given,
                    "Điền",
                    "Values",
                    "Mỗi dòng lấy giá trị từ hồ sơ của mình",
                    "Each row uses values from its own case"
                )
            ),
            StepInput.NamedList(
                "Marks",
                "Dòng cần xem trước",
                "Rows to review first",
                "Mỗi dấu là một bộ lọc của danh sách",
                "Each becomes a filter for the list",
                StepInput.Json("When", InputEditor.Condition, "Khi", "When", "", "")
            )
        ),
    ];

    internal static readonly StepInput OutcomesInput = StepInput.Json(
        "Outcomes",
        InputEditor.Outcomes,
        "Kết quả",
        "Outcomes",
        "Mỗi kết quả là một cổng: [{\"id\": …, \"vi\": …, \"en\": …}]",
        "Each outcome has its own path"
    );
    internal static readonly ImmutableArray<Port> Overdue = [new(HumanStep.Overdue, new("Quá hạn", "Overdue"))];
    internal static readonly ImmutableArray<Port> Done = [new("Done", new("Xong", "Done"))];
}

/// <summary>A port from which a line may leave.</summary>
public sealed record Port(string Id, Text Label);

/// <summary>An input of a kind: its name in PascalCase as Elsa's descriptors have it, its Elsa type and input widget.</summary>
/// <param name="IsWrapped">Stored as <c>{typeName, expression}</c>; our own inputs are stored as plain JSON.</param>
public sealed record StepInput(
    string Name,
    string TypeName,
    Text Label,
    Text Description,
    string UiHint,
    bool IsWrapped
)
{
    /// <summary>The values that may be chosen. If the editor has its own list (rules, bodies), these are additional values.</summary>
    public ImmutableArray<FieldOption> Options { get; init; } = [];

    /// <summary>
    /// The vocabulary list with the options that an office has added: <see cref="Posts"/>, <see cref="Bodies"/> or
    /// <see cref="Connections"/>.
    /// </summary>
    public string? Known { get; init; }
    public const string Posts = "roles",
        Bodies = "bodies",
        Connections = "connections";
    public string? DefaultValue { get; init; }

    /// <summary>Literal, Object or Condition: the expression that Studio stores.</summary>
    public string Syntax { get; init; } = "Literal";

    /// <summary>The editor that our own designer uses for it.</summary>
    public InputEditor Editor { get; init; }

    /// <summary>
    /// For <see cref="InputEditor.List"/> and <see cref="InputEditor.Object"/>: the properties of an item, each edited like an input. With
    /// them the designer needs no special editor for the kind.
    /// </summary>
    public ImmutableArray<StepInput> Fields { get; init; } = [];

    /// <summary>Each item has an id and words of its own: <c>id</c>, <c>vi</c>, <c>en</c>.</summary>
    public bool IsNamed { get; init; }

    /// <summary>The property of the activity: the name with a lower-case first letter.</summary>
    public string Property => Name.LowerFirst();

    internal static StepInput Json(string name, InputEditor editor, string vi, string en, string help, string helpEn) =>
        new(name, "Object", new(vi, en), new(help, helpEn), "json-editor", false) { Editor = editor };

    internal static StepInput Text(string name, InputEditor editor, string vi, string en, string help, string helpEn) =>
        new(name, "String", new(vi, en), new(help, helpEn), "singleline", false) { Editor = editor };

    internal static StepInput Rule(string name, string vi, string en) =>
        Text(name, InputEditor.Rule, vi, en, "Mã quy định", "A rule id");

    internal static StepInput YesNo(string name, string vi, string en, string help, string helpEn) =>
        new(name, "Boolean", new(vi, en), new(help, helpEn), "checkbox", false) { Editor = InputEditor.YesNo };

    /// <summary>A list of objects, each with these properties: motions, milestones.</summary>
    internal static StepInput List(
        string name,
        string vi,
        string en,
        string help,
        string helpEn,
        params ImmutableArray<StepInput> fields
    ) => Json(name, InputEditor.List, vi, en, help, helpEn) with { Fields = fields };

    /// <summary>A list of objects, each of which also has its own id and label.</summary>
    internal static StepInput NamedList(
        string name,
        string vi,
        string en,
        string help,
        string helpEn,
        params ImmutableArray<StepInput> fields
    ) => List(name, vi, en, help, helpEn, fields) with { IsNamed = true };

    /// <summary>One object with these properties.</summary>
    internal static StepInput Object(
        string name,
        string vi,
        string en,
        string help,
        string helpEn,
        params ImmutableArray<StepInput> fields
    ) => Json(name, InputEditor.Object, vi, en, help, helpEn) with { Fields = fields };

    internal static StepInput Choice(
        string name,
        string vi,
        string en,
        string help,
        string helpEn,
        params (string Id, Text Label)[] options
    ) =>
        new(name, "String", new(vi, en), new(help, helpEn), "dropdown", false)
        {
            Editor = InputEditor.Choice,
            Options = [.. options.Select(option => new FieldOption(option.Id, option.Label))],
        };
}

/// <summary>The editors of the designer. Elsa Studio shows its own widget (<see cref="StepInput.UiHint"/>) in their place.</summary>
public enum InputEditor
{
    Json,
    Text,
    LongText,
    Choice,
    YesNo,
    Who,
    Class,
    Form,
    Dossier,
    Outcomes,
    Checks,
    Deadline,
    Reminders,
    Effects,
    Body,
    Rule,
    Step,
    Document,
    Term,
    Condition,
    Cases,
    Branches,
    Mail,

    /// <summary>Words in both languages: <c>{vi, en}</c>.</summary>
    Words,

    /// <summary>A path of the case: "personnel.nominees".</summary>
    Path,
    Place,
    Number,
    List,
    Object,

    /// <summary>A procedure that is published.</summary>
    Procedure,

    /// <summary>Fields of the first form of the procedure named beside it, each with a term of this case. Without a procedure: of the step's own form.</summary>
    Given,

    /// <summary>Fields of the step's own form, by their ids.</summary>
    Fields,
}

/// <summary>Whose fields, dates and steps a property refers to.</summary>
public enum Asked
{
    /// <summary>Each organisation or member for whom a case may be opened.</summary>
    EachInScope,

    /// <summary>The case that the step has opened.</summary>
    SubCase,
}
