using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>The facts about a procedure that a step needs in order to define a small procedure inside it.</summary>
/// <param name="Class">the confidentiality class, as it is configured; null: the default class</param>
public sealed record ProcedureHead(string Id, string VersionId, int Version, string Prefix, string? Class)
{
    /// <summary>Separates the id of a procedure from the id of the step that defines an inner procedure. No procedure id contains it.</summary>
    public const char StepSeparator = '~';

    public ProcedureHead ForStep(string step) =>
        new(
            $"{Id}{StepSeparator}{step}",
            $"{VersionId}{StepSeparator}{step}",
            Version,
            $"{Prefix}{StepSeparator}",
            Class
        );
}

/// <summary>The settings of the answer that a step asks for.</summary>
/// <param name="Who">who answers: a list of posts and persons as JSON; null: the person asked, or the leader of the unit</param>
/// <param name="Receipts">the ways in which an absent member can be reached, as options; null: one answer counts for all</param>
public sealed record AskedAnswer(
    Text Name,
    JsonNode? Who,
    JsonArray Fields,
    JsonArray Answers,
    JsonNode? Together,
    string? Ladder,
    Text? Instructions,
    JsonArray? Receipts
)
{
    /// <summary>The title of the answer's page; null: the name of the step.</summary>
    public Text? Question { get; init; }
}

/// <summary>
/// Builds the small procedure of an answer, in the usual format. Somebody answers, and may correct the answer until the last day. The case
/// ends with that answer. With receipts, each absent member stays on a list until somebody has informed them.
/// </summary>
internal static class AnswerWorkflow
{
    public const string Answer = "answer",
        Silent = "silent",
        Informed = "told";

    /// <summary>Values that the asking case supplies: the last day for an answer, and its case number.</summary>
    public const string Until = "asked.until",
        Number = "asked.number";

    /// <summary>The milestone of an answer, and the terms of receipts.</summary>
    public const string Answered = "answered",
        Reached = "reached",
        Expected = "expected";
    private const string Absentees = "absentees",
        WaitNode = "kept",
        SwitchNode = "which",
        AnyLeft = "any-left",
        Correct = "correct";

    /// <summary>
    /// The condition for members who were not briefed at the meeting. It uses the roll states that a meeting writes.
    /// </summary>
    private const string AbsentCondition =
        """{ "field": "state", "op": "in", "value": ["excused", "absent", "elsewhere", "suspended"] }""";

    private const string DefaultAssignees = """
        [ { "person": "subject.person", "own": true, "orElse": { "role": "cell-secretary", "of": "cell" }, "when": { "field": "subject.person", "op": "is-not-empty" } },
          { "role": "cell-secretary", "of": "cell", "when": { "field": "subject.person", "op": "is-empty" } }, { "role": "committee-secretary", "of": "cell", "when": { "field": "subject.person", "op": "is-empty" } } ]
        """;

    private const string RollField = """
        { "id": "roll", "type": "repeat", "vi": "Đồng chí chưa được nghe", "en": "Members not yet briefed",
          "help": { "vi": "Ghi cùng buổi họp thì danh sách vắng được lấy sang.", "en": "If recorded with a meeting, absentees are copied from its attendance list." },
          "fields": [ { "id": "member", "type": "member", "vi": "Họ và tên", "en": "Name", "required": true, "optionsFrom": "cell-members" },
            { "id": "state", "type": "choice", "vi": "Vì sao", "en": "Reason", "options": [ { "id": "present", "vi": "Có mặt", "en": "Present" }, { "id": "excused", "vi": "Vắng có lý do", "en": "Excused" }, { "id": "absent", "vi": "Vắng không lý do", "en": "Absent" },
              { "id": "exempt", "vi": "Được miễn sinh hoạt", "en": "Exempt" }, { "id": "elsewhere", "vi": "Ở nơi khác", "en": "Elsewhere" }, { "id": "suspended", "vi": "Đình chỉ sinh hoạt", "en": "Suspended" } ], "example": { "value": "excused" } } ] }
        """;

    public static Definition Build(AskedAnswer settings, ProcedureHead head) =>
        WorkflowDocument.Parse(BuildJson(settings, head).ToJsonString()).ToDefinition();

    private static JsonObject BuildJson(AskedAnswer settings, ProcedureHead head) =>
        new()
        {
            ["id"] = head.VersionId,
            ["definitionId"] = head.Id,
            ["name"] = settings.Name.Vi,
            ["version"] = head.Version,
            ["customProperties"] = new JsonObject { ["procedure"] = Procedure(settings, head) },
            ["root"] = new JsonObject
            {
                ["id"] = "root",
                ["type"] = "Elsa.Flowchart",
                ["activities"] = Activities(settings),
                ["connections"] = Connections(settings),
            },
        };

    private static JsonObject Procedure(AskedAnswer settings, ProcedureHead head)
    {
        var procedure = new JsonObject
        {
            ["en"] = new JsonObject { ["name"] = settings.Name.En },
            ["prefix"] = head.Prefix,
            ["subject"] = "organisation",
            ["start"] = new JsonObject { ["single"] = false },
        };
        if (head.Class is { } secrecy)
            procedure["class"] = secrecy;
        if (settings.Receipts is not null)
            procedure["terms"] = Parse(
                $$"""
                { "{{Expected}}": { "sum": ["organisation.members", { "minus": { "count": "{{Answer}}.roll", "that": { "field": "state", "op": "is", "value": "exempt" } } }] },
                  "left": { "first": [ { "when": { "field": "visits.{{Absentees}}", "op": "at-least", "value": 1 }, "is": { "count": "{{Absentees}}.members", "that": { "field": "how", "op": "is-empty" } } }, { "is": { "count": "{{Answer}}.roll", "that": {{AbsentCondition}} } } ] },
                  "{{Reached}}": { "first": [ { "when": { "field": "visits.{{Answer}}", "op": "at-least", "value": 1 }, "is": { "sum": ["terms.{{Expected}}", { "minus": "terms.left" }] } }, { "is": { "value": 0 } } ] } }
                """
            );
        else
            procedure["interrupts"] = new JsonArray(
                new JsonObject
                {
                    ["id"] = Correct,
                    ["command"] = "event",
                    ["vi"] = "Sửa ý kiến",
                    ["en"] = "Correct the answer",
                    ["consequence"] = Parse(
                        """{ "vi": "Ý kiến cũ vẫn được giữ trong lịch sử.", "en": "The previous answer is kept in the history." }"""
                    ),
                    ["who"] = RespondentsOf(settings),
                    ["after"] = Answer,
                    ["before"] = null,
                    ["goTo"] = Answer,
                }
            );
        return procedure;
    }

    internal static JsonNode RespondentsOf(AskedAnswer settings) =>
        settings.Who?.DeepClone() ?? Parse(DefaultAssignees);

    private static JsonArray Activities(AskedAnswer settings)
    {
        var activities = new JsonArray(Node("start", "Elsa.Start", new("Bắt đầu", "Start"), 0), AnswerStep(settings));
        if (settings.Receipts is not null)
        {
            activities.Add(
                (JsonNode)Node(
                    AnyLeft,
                    "Elsa.FlowDecision",
                    new("Còn người chưa được nghe?", "Anyone still to brief?"),
                    2,
                    (
                        "condition",
                        Parse(
                            $$"""{ "typeName": "Boolean", "expression": { "type": "Condition", "value": { "field": "terms.left", "op": "at-least", "value": 1 } } }"""
                        )
                    )
                )
            );
            activities.Add((JsonNode)AbsenteesStep(settings));
            activities.Add(
                (JsonNode)Node(
                    Reached,
                    "Elsa.Finish",
                    new("Đã đến từng đảng viên", "Everyone briefed"),
                    4,
                    ("result", Reached)
                )
            );
            return activities;
        }
        activities.Add(
            (JsonNode)Node(
                WaitNode,
                "Procedures.Wait",
                new("Chờ tổng hợp", "Wait for the summary"),
                2,
                ("until", Parse($$"""{ "addDays": ["campaign.{{Answered}}", { "value": 1 }] }"""))
            )
        );
        activities.Add(
            (JsonNode)Node(
                SwitchNode,
                "Elsa.FlowSwitch",
                new("Trả lời thế nào?", "Which answer?"),
                3,
                (
                    "cases",
                    new JsonArray([
                        .. AnswerIds(settings)
                            .Select(id =>
                                Parse(
                                    $$"""{ "label": "{{id}}", "condition": { "type": "Condition", "value": { "field": "{{Answer}}.outcome", "op": "is", "value": "{{id}}" } } }"""
                                )
                            ),
                    ])
                )
            )
        );
        foreach (var answer in settings.Answers.OfType<JsonObject>())
            activities.Add(
                (JsonNode)Node(
                    $"is-{Id(answer)}",
                    "Elsa.Finish",
                    new(Text(answer, "vi") ?? Id(answer), Text(answer, "en")),
                    4,
                    ("result", Id(answer))
                )
            );
        activities.Add((JsonNode)Node(Silent, "Elsa.Finish", new("Im lặng", "No response"), 4, ("result", Silent)));
        return activities;
    }

    private static JsonObject AnswerStep(AskedAnswer settings)
    {
        var fields = (JsonArray)settings.Fields.DeepClone();
        if (settings.Receipts is not null)
        {
            fields.Add(
                Parse(
                    """{ "id": "toldOn", "type": "date", "vi": "Ngày phổ biến", "en": "Briefed on", "required": true, "prefill": "today" }"""
                )
            );
            fields.Add(Parse(RollField));
        }
        var step = Node(
            Answer,
            "Procedures.Task",
            settings.Name,
            1,
            ("who", RespondentsOf(settings)),
            ("fields", fields),
            (
                "outcomes",
                settings.Receipts is null
                    ? settings.Answers.DeepClone()
                    : Parse($$"""[{ "id": "{{Informed}}", "vi": "Đã phổ biến", "en": "Briefed" }]""")
            ),
            ("deadline", Deadline(settings))
        );
        if (settings.Receipts is not null)
            step["eventDate"] = "toldOn";
        if (settings.Question is { } question)
            step["question"] = new JsonObject { ["vi"] = question.Vi, ["en"] = question.En };
        if (settings.Together is not null)
            step["together"] = settings.Together.DeepClone();
        if (settings.Instructions is { } words)
        {
            step["instructions"] = words.Vi;
            step["en"]!["instructions"] = words.En;
        }
        // whoever agrees with changes must say which changes
        if (
            settings.Receipts is null
            && AnswerIds(settings).Contains(Consultation.Changes)
            && fields
                .OfType<JsonObject>()
                .FirstOrDefault(field =>
                    Text(field, "type") == "longText" && field["readOnly"]?.GetValue<bool>() != true
                )
                is { } remark
        )
            step["checks"] = Parse(
                $$"""[{ "id": "which-changes", "outcomes": ["{{Consultation.Changes}}"], "path": "{{Id(remark)}}", "that": { "field": "{{Id(remark)}}", "op": "is-not-empty" }, "vi": "Đồng chí ghi rõ điều cần sửa.", "en": "Describe the changes you propose." }]"""
            );
        return step;
    }

    /// <summary>The step that records, with one tap each, how absent members were reached. The others stay on the list.</summary>
    private static JsonObject AbsenteesStep(AskedAnswer settings) =>
        Node(
            Absentees,
            "Procedures.Task",
            new("Phổ biến cho đồng chí vắng", "Brief absent members"),
            3,
            ("who", RespondentsOf(settings)),
            (
                "fields",
                new JsonArray(
                    new JsonObject
                    {
                        ["id"] = "members",
                        ["type"] = "repeat",
                        ["vi"] = "Đồng chí chưa được nghe",
                        ["en"] = "Members not yet briefed",
                        ["required"] = true,
                        ["prefill"] = Parse($$"""{ "values": "{{Answer}}.roll", "that": {{AbsentCondition}} }"""),
                        ["fields"] = new JsonArray(
                            Parse(
                                """{ "id": "member", "type": "member", "vi": "Họ và tên", "en": "Name", "required": true, "optionsFrom": "cell-members" }"""
                            ),
                            new JsonObject
                            {
                                ["id"] = "how",
                                ["type"] = "choice",
                                ["vi"] = "Đã phổ biến",
                                ["en"] = "Reached",
                                ["options"] = settings.Receipts!.DeepClone(),
                            }
                        ),
                    }
                )
            ),
            (
                "checks",
                Parse(
                    """[{ "id": "all-reached", "outcomes": ["done"], "path": "members[].how", "that": { "each": "members", "that": { "field": "how", "op": "is-not-empty" } }, "vi": "Đồng chí này chưa được nghe; chọn cách đã phổ biến, hoặc bấm “Còn người chưa đến”.", "en": "Record how this member was briefed, or choose “Some not yet briefed”." }]"""
                )
            ),
            (
                "outcomes",
                Parse(
                    $$"""[{ "id": "done", "vi": "Đã đến từng đồng chí", "en": "Everyone briefed" }, { "id": "left", "vi": "Còn người chưa đến", "en": "Some not yet briefed", "returnsTo": ["{{Absentees}}"], "consequence": { "vi": "Ghi lại những đồng chí đã đến; việc ở lại đây.", "en": "Your progress is saved and the task stays open." } }]"""
                )
            ),
            ("deadline", Deadline(settings))
        );

    private static JsonObject Deadline(AskedAnswer settings) =>
        new()
        {
            ["due"] = $"campaign.{Answered}",
            ["statutory"] = false,
            ["ladder"] = settings.Ladder,
        };

    private static JsonArray Connections(AskedAnswer settings) =>
        settings.Receipts is not null
            ?
            [
                Connection("start", "Done", Answer),
                Connection(Answer, Informed, AnyLeft),
                Connection(AnyLeft, "True", Absentees),
                Connection(AnyLeft, "False", Reached),
                Connection(Absentees, "done", Reached),
            ]
            :
            [
                Connection("start", "Done", Answer),
                .. AnswerIds(settings).Select(id => (JsonNode)Connection(Answer, id, WaitNode)),
                Connection(WaitNode, "due", SwitchNode),
                .. AnswerIds(settings).Select(id => (JsonNode)Connection(SwitchNode, id, $"is-{id}")),
                Connection(SwitchNode, "Default", Silent),
            ];

    private static IEnumerable<string> AnswerIds(AskedAnswer settings) =>
        settings.Answers.OfType<JsonObject>().Select(Id);

    private static string Id(JsonObject item) => Text(item, "id") ?? "";

    private static string? Text(JsonObject item, string property) =>
        item[property] is JsonValue value && value.TryGetValue<string>(out var text) ? text : null;

    private static JsonNode Parse(string json) => JsonNode.Parse(json)!;

    private static JsonObject Connection(string from, string port, string to) =>
        new()
        {
            ["source"] = new JsonObject { ["activity"] = from, ["port"] = port },
            ["target"] = new JsonObject { ["activity"] = to, ["port"] = "In" },
        };

    private static JsonObject Node(
        string id,
        string type,
        Text label,
        int row,
        params IEnumerable<(string Name, JsonNode? Value)> properties
    )
    {
        var node = new JsonObject
        {
            ["id"] = id,
            ["type"] = type,
            ["en"] = new JsonObject { ["displayText"] = label.En },
            ["metadata"] = new JsonObject
            {
                ["displayText"] = label.Vi,
                ["designer"] = new JsonObject
                {
                    ["position"] = new JsonObject { ["x"] = 0, ["y"] = row * 170 },
                },
            },
        };
        foreach (var (name, value) in properties)
            node[name] = value;
        return node;
    }
}
