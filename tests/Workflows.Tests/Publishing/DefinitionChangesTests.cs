using System.Text.Json.Nodes;
using Procedures.Definitions;
using Procedures.Publishing;
using Procedures.Workflows.Tests.Rules;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Publishing;

/// <summary>What changed between two versions, in words: each row edits one thing of the same workflow.</summary>
public sealed class DefinitionChangesTests
{
    internal const string Drawing = """
        { "id": "p-1", "definitionId": "p", "name": "Xét đơn", "customProperties": { "procedure": { "prefix": "XD", "subject": "applicant", "class": "B", "start": { "who": [ { "role": "cell-secretary", "of": "cell" } ] },
            "terms": { "age": { "monthsBetween": [ "check.on", "today" ] } }, "dossier": [ { "code": "D1", "vi": "Đơn", "en": "Request" } ],
            "spans": [ { "id": "all", "vi": "Cả quy trình", "en": "All of it", "rule": "admission.decide", "from": "check.on", "startsAt": "check", "until": "decide" } ],
            "interrupts": [ { "id": "withdrawn", "command": "withdraw", "vi": "Rút đơn", "en": "Withdrawn" } ] } },
          "root": { "type": "Elsa.Flowchart", "activities": [
            { "id": "start", "type": "Elsa.Start", "metadata": { "displayText": "Bắt đầu" } },
            { "id": "check", "type": "Procedures.Task", "metadata": { "displayText": "Kiểm tra", "designer": { "position": { "x": 0, "y": 0 } } }, "en": { "displayText": "Check" }, "who": [ { "role": "cell-secretary", "of": "cell" } ],
              "fields": [ { "id": "on", "type": "date", "vi": "Ngày", "en": "Date", "required": true } ], "deadline": { "rule": "sla.admission.opinions", "ladder": "ladder.internal" }, "outcomes": [ { "id": "ok", "vi": "Được", "en": "OK" }, { "id": "no", "vi": "Không được", "en": "Not OK" } ] },
            { "id": "vote", "type": "Procedures.Vote", "metadata": { "displayText": "Biểu quyết" }, "en": { "displayText": "Vote" }, "body": { "kind": "cell-meeting", "of": "cell" }, "threshold": "vote.cell.admit", "quorum": "quorum.cell", "who": [ { "role": "cell-secretary", "of": "cell" } ] },
            { "id": "young", "type": "Elsa.FlowDecision", "metadata": { "displayText": "Còn trẻ" }, "condition": { "expression": { "type": "Condition", "value": { "field": "terms.age", "op": "less-than", "value": 400 } } } },
            { "id": "decide", "type": "Procedures.Approval", "metadata": { "displayText": "Quyết định" }, "en": { "displayText": "Decide" }, "who": [ { "role": "committee-secretary", "of": "grassroots" } ], "outcomes": [ { "id": "agree", "vi": "Đồng ý", "en": "Agree" } ] },
            { "id": "done", "type": "Elsa.Finish", "metadata": { "displayText": "Xong" }, "en": { "displayText": "Done" } } ],
          "connections": [ { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "check" } }, { "source": { "activity": "check", "port": "ok" }, "target": { "activity": "vote" } }, { "source": { "activity": "check", "port": "no" }, "target": { "activity": "done" } },
            { "source": { "activity": "vote", "port": "reached" }, "target": { "activity": "young" } }, { "source": { "activity": "vote", "port": "not-reached" }, "target": { "activity": "done" } }, { "source": { "activity": "vote", "port": "no-meeting" }, "target": { "activity": "done" } },
            { "source": { "activity": "young", "port": "True" }, "target": { "activity": "decide" } }, { "source": { "activity": "young", "port": "False" }, "target": { "activity": "done" } }, { "source": { "activity": "decide", "port": "agree" }, "target": { "activity": "done" } } ] } }
        """;

    private static string[] Changes(Action<JsonObject> edit, bool english = false)
    {
        var before = WorkflowDocument.Parse(Drawing);
        var after = WorkflowDocument.Parse(Drawing);
        edit(after.Json);
        after = WorkflowDocument.Parse(after.Write());
        return
        [
            .. DefinitionChanges
                .Between(before, after, ShippedRules.Book, ShippedRules.Day("02-03-2026"))
                .Select(change => english ? change.Sentence.En : change.Sentence.Vi),
        ];
    }

    internal static JsonObject Step(JsonObject drawing, string id) =>
        drawing["root"]!["activities"]!.AsArray().OfType<JsonObject>().First(step => (string?)step["id"] == id);

    public static TheoryData<string, string, string, string> Edits =>
        new()
        {
            {
                "check.deadline.rule",
                "\"sla.admission.sponsor-statements\"",
                "Bước 1 “Kiểm tra”: hạn 10 thay vì 15 ngày làm việc.",
                "Step 1 “Check”: due in 10 instead of 15 working days."
            },
            {
                "check.deadline.rule",
                "\"sla.admission.union-resolution\"",
                "Bước 1 “Kiểm tra”: hạn vẫn 15 ngày làm việc, theo quy định “Nghị quyết Đoàn",
                "15 working days as before"
            },
            {
                "check.deadline",
                "{\"lasts\":{\"amount\":20,\"unit\":\"working-days\"},\"ladder\":\"ladder.internal\"}",
                "Bước 1 “Kiểm tra”: hạn 20 thay vì 15 ngày làm việc.",
                "due in 20 instead of 15 working days"
            },
            {
                "check.deadline.remind",
                "[-2,0]",
                "Bước 1 “Kiểm tra”: bỏ lần nhắc quá hạn 2 ngày làm việc → người xử lý, người đứng đầu đơn vị xử lý.",
                "removed reminder 2 working days after"
            },
            {
                "check.deadline.schedule",
                """
                    [{"offset":-2,"to":"handler"},{"offset":0,"to":"handler"},{"offset":2,"to":["handler","head"]},
                     {"offset":3,"to":"clerk@province","note":"Xem {case.number}"}]
                    """,
                "Bước 1 “Kiểm tra”: thêm lần nhắc quá hạn 3 ngày làm việc → Văn thư (Tỉnh ủy), kèm lời nhắc “Xem [Số hồ sơ]”.",
                "new reminder 3 working days after"
            },
            {
                "decide.deadline",
                "{\"lasts\":{\"amount\":2,\"unit\":\"months\"}}",
                "Bước 3a “Quyết định”: có hạn 2 tháng.",
                "has a deadline of 2 months"
            },
            {
                "customProperties.procedure.start.single",
                "false",
                "Mở hồ sơ › mỗi đối tượng chỉ một hồ sơ đang mở: không thay vì có.",
                "for each subject: no instead of yes"
            },
            {
                "check.en.displayText",
                "\"Review\"",
                "Bước 1 “Kiểm tra”: tên tiếng Anh: “Review” thay vì “Check”.",
                "English name: “Review” instead of “Check”"
            },
            {
                "check.deadline.statutory",
                "true",
                "Bước 1 “Kiểm tra”: thời hạn › là hạn pháp định: có thay vì không.",
                "statutory: yes instead of no"
            },
            { "check.deadline.ladder", "\"ladder.statutory\"", "Bước 1 “Kiểm tra”: thêm lần nhắc", "new reminder" },
            {
                "check.deadline.from",
                "\"check.on\"",
                "Bước 1 “Kiểm tra”: thời hạn › tính từ: “Ngày” (trước không có).",
                "counted from: “Date” (it had none)"
            },
            {
                "check.deadline",
                "null",
                "Bước 1 “Kiểm tra”: không còn hạn (trước là 15 ngày làm việc).",
                "no longer has a deadline (it was 15 working days)"
            },
            {
                "decide.deadline",
                "{\"rule\":\"sla.admission.cell-comment\"}",
                "Bước 3a “Quyết định”: có hạn 5 ngày làm việc.",
                "has a deadline of 5 working days"
            },
            {
                "check.who",
                "[{\"role\":\"organisation-officer\",\"of\":\"grassroots\"}]",
                "Bước 1 “Kiểm tra”: ai xử lý: Cán bộ tổ chức (đảng ủy (chi ủy) cơ sở) thay vì Bí thư chi bộ (chi bộ của hồ sơ).",
                "assignee: Organisation officer"
            },
            { "check.class", "\"C\"", "Bước 1 “Kiểm tra”: mức bảo mật: C (trước không có).", "confidentiality: C" },
            {
                "check.metadata.displayText",
                "\"Thẩm tra\"",
                "Bước 1 “Thẩm tra”: tên: “Thẩm tra” thay vì “Kiểm tra”.",
                "Vietnamese name: “Thẩm tra” instead of “Kiểm tra”"
            },
            {
                "check.instructions",
                "\"Xem kỹ\"",
                "Bước 1 “Kiểm tra”: hướng dẫn: “Xem kỹ” (trước không có).",
                "instructions: “Xem kỹ”"
            },
            {
                "check.type",
                "\"Procedures.Approval\"",
                "Bước 1 “Kiểm tra”: nay là bước “Phê duyệt” thay vì “Thực hiện” (",
                "changed type from “Task” to “Approval”"
            },
            {
                "check.fields",
                "[{\"id\":\"on\",\"type\":\"date\",\"vi\":\"Ngày\",\"en\":\"Date\"}]",
                "Bước 1 “Kiểm tra”: mục “Ngày” › bắt buộc: không thay vì có.",
                "required: no instead of yes"
            },
            {
                "check.fields",
                "[{\"id\":\"on\",\"type\":\"date\",\"vi\":\"Ngày\",\"en\":\"Date\",\"required\":true},{\"id\":\"n\",\"type\":\"number\",\"vi\":\"Số\",\"en\":\"Number\",\"required\":true}]",
                "Bước 1 “Kiểm tra”: thêm mục “Số” (kiểu: “Số”; bắt buộc).",
                "added the field “Number” (type: “Number”; required)"
            },
            {
                "check.fields",
                "[{\"id\":\"on\",\"type\":\"date\",\"vi\":\"Ngày\",\"en\":\"Date\",\"required\":true,\"future\":true}]",
                "Bước 1 “Kiểm tra”: mục “Ngày” › được ghi ngày tương lai: có thay vì không.",
                "may be in the future: yes instead of no"
            },
            {
                "check.outcomes",
                "[{\"id\":\"ok\",\"vi\":\"Đạt\",\"en\":\"OK\"},{\"id\":\"no\",\"vi\":\"Không được\",\"en\":\"Not OK\"}]",
                "Bước 1 “Kiểm tra”: kết quả “Đạt” › tên: “Đạt” thay vì “Được”.",
                "outcome “OK” › Vietnamese name: “Đạt” instead of “Được”"
            },
            {
                "check.outcomes",
                "[{\"id\":\"ok\",\"vi\":\"Được\",\"en\":\"OK\",\"commentRequired\":true},{\"id\":\"no\",\"vi\":\"Không được\",\"en\":\"Not OK\"}]",
                "Bước 1 “Kiểm tra”: kết quả “Được” › phải ghi ý kiến: có thay vì không.",
                "needs a comment: yes instead of no"
            },
            {
                "vote.threshold",
                "\"competence\"",
                "Bước 2 “Biểu quyết”: tỷ lệ cần đạt: “theo bảng thẩm quyền” thay vì “Kết nạp",
                "threshold: “from the competence table” instead of"
            },
            {
                "young.condition.expression.value.value",
                "2000000",
                "“Còn trẻ”: điều kiện: “age” dưới 2.000.000 thay vì “age” dưới 400.",
                "less than 2,000,000 instead of “age” is less than 400"
            },
            {
                "name",
                "\"Xét đơn nghỉ\"",
                "Tên quy trình: “Xét đơn nghỉ” thay vì “Xét đơn”.",
                "name: “Xét đơn nghỉ” instead of “Xét đơn”"
            },
            {
                "customProperties.procedure.start.every",
                "\"month\"",
                "Mở hồ sơ › mỗi kỳ một hồ sơ, theo: “tháng” (trước không có).",
                "one case for each: “month”"
            },
            {
                "customProperties.procedure.class",
                "\"C\"",
                "Mức bảo mật: C thay vì B.",
                "Confidentiality: C instead of B"
            },
            {
                "customProperties.procedure.prefix",
                "\"XN\"",
                "Chữ đầu của số hồ sơ: “XN” thay vì “XD”.",
                "Case number prefix"
            },
            {
                "customProperties.procedure.matter",
                "\"admission\"",
                "Việc theo bảng thẩm quyền: “admission” thay vì “p”.",
                "“admission” instead of “p”"
            },
            {
                "customProperties.procedure.start",
                "{\"who\":[{\"role\":\"clerk\",\"of\":\"grassroots\"}]}",
                "Mở hồ sơ › người được mở: Văn thư (đảng ủy (chi ủy) cơ sở) thay vì Bí thư chi bộ (chi bộ của hồ sơ).",
                "who may open: Clerk"
            },
            {
                "customProperties.procedure.dossier",
                "[{\"code\":\"D1\",\"vi\":\"Đơn\",\"en\":\"Request\",\"required\":true}]",
                "Giấy tờ “Đơn” › bắt buộc: có thay vì không.",
                "“Request” › required: yes instead of no"
            },
            { "customProperties.procedure.dossier", "[]", "Bỏ giấy tờ “Đơn”.", "Removed the dossier item “Request”." },
            {
                "customProperties.procedure.terms.age",
                "\"today\"",
                "Cách tính “age”: “Hôm nay” thay vì số tháng từ “Kiểm tra › Ngày” đến “Hôm nay”.",
                "instead of months from “Check › Date” to “Today”"
            },
            {
                "customProperties.procedure.spans",
                "[]",
                "Bỏ thời hạn “Cả quy trình”.",
                "Removed the deadline “All of it”."
            },
            {
                "customProperties.procedure.interrupts",
                "[{\"id\":\"withdrawn\",\"command\":\"withdraw\",\"vi\":\"Rút đơn\",\"en\":\"Withdrawn\",\"goTo\":\"done\"}]",
                "Sự việc giữa chừng “Rút đơn” › đi tiếp ở bước: “Xong” (trước không có).",
                "continues at: “Done”"
            },
        };

    [Theory, MemberData(nameof(Edits))]
    public void An_edit_is_one_sentence_in_each_language(string path, string value, string vi, string en)
    {
        void Edit(JsonObject drawing)
        {
            var parts = path.Split('.');
            var at = parts[0] is "name" or "customProperties" ? drawing : Step(drawing, parts[0]);
            foreach (var part in parts[0] is "name" or "customProperties" ? parts[..^1] : parts[1..^1])
                at = at[part]!.AsObject();
            at[parts[^1]] = JsonNode.Parse(value);
        }
        Changes(Edit).ShouldHaveSingleItem().ShouldStartWith(vi);
        Changes(Edit, english: true).ShouldHaveSingleItem().ShouldContain(en);
    }

    /// <summary>Whatever kind has such a list: motions of a meeting, milestones of a campaign.</summary>
    [Fact]
    public void Added_and_removed_list_items_are_named()
    {
        var drawing = File.ReadAllText(Path.Combine(Shipped.Folder, "cell-meeting", "workflow.json"));
        var after = JsonNode.Parse(drawing)!.AsObject();
        after["root"]!["activities"]!
            .AsArray()
            .OfType<JsonObject>()
            .Single(step => (string?)step["type"] == "Procedures.Meeting")["motions"] = JsonNode.Parse(
            """[ { "id": "budget", "vi": "Dự toán năm", "en": "Budget", "threshold": "vote.cell.ordinary" } ]"""
        );
        DefinitionChanges
            .Between(
                WorkflowDocument.Parse(drawing),
                WorkflowDocument.Parse(after.ToJsonString()),
                ShippedRules.Book,
                ShippedRules.Day("02-03-2026")
            )
            .Select(change => change.Sentence.Vi.Split(": ")[1].Split(" (")[0])
            .ShouldBe([
                "thêm nội dung biểu quyết bằng thẻ “Dự toán năm”",
                "bỏ nội dung biểu quyết bằng thẻ “Thông qua nghị quyết, kết luận”.",
            ]);
    }

    [Fact]
    public void Setting_the_default_matter_explicitly_is_no_change() =>
        Changes(drawing => drawing["customProperties"]!["procedure"]!["matter"] = (string)drawing["definitionId"]!)
            .ShouldBeEmpty();

    [Fact]
    public void The_same_workflow_stored_in_another_order_and_moved_on_the_canvas_has_no_changes() =>
        Changes(drawing =>
            {
                var steps = drawing["root"]!["activities"]!.AsArray();
                var first = steps[1]!.AsObject();
                steps.RemoveAt(1);
                steps.Add(first);
                first["metadata"]!["designer"]!["position"]!["x"] = 700;
                first["nodeId"] = "Workflow1:root:check";
                first["checks"] = new JsonArray();
                first["customProperties"] = new JsonObject { ["canStartWorkflow"] = false };
                first["who"] = first["who"]![0]!.DeepClone();
                first["deadline"]!["statutory"] = false;
                drawing["id"] = "p-2";
                drawing["version"] = 2;
                drawing["toolVersion"] = "3.8.2.0";
            })
            .ShouldBeEmpty();

    [Fact]
    public void Added_and_removed_steps_and_redirected_lines_are_listed() =>
        Changes(drawing =>
            {
                var steps = drawing["root"]!["activities"]!.AsArray();
                steps.Remove(Step(drawing, "vote"));
                steps.Add(
                    JsonNode.Parse(
                        """{ "id": "ask", "type": "Procedures.Task", "metadata": { "displayText": "Hỏi ý kiến" }, "who": [ { "role": "clerk", "of": "grassroots" } ] }"""
                    )
                );
                drawing["root"]!["connections"] = JsonNode.Parse(
                    """
                    [ { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "check" } }, { "source": { "activity": "check", "port": "ok" }, "target": { "activity": "ask" } },
                      { "source": { "activity": "ask", "port": "done" }, "target": { "activity": "young" } }, { "source": { "activity": "young", "port": "True" }, "target": { "activity": "decide" } }, { "source": { "activity": "young", "port": "False" }, "target": { "activity": "check" } },
                      { "source": { "activity": "decide", "port": "agree" }, "target": { "activity": "done" } } ]
                    """
                );
            })
            .ShouldBe([
                "Bước 1 “Kiểm tra”: “Được” nay dẫn tới “Hỏi ý kiến” thay vì “Biểu quyết”.",
                "Bước 1 “Kiểm tra”: “Không được” không còn nối tới “Xong”.",
                "Thêm bước 2 “Hỏi ý kiến” (loại bước: “Thực hiện”; ai xử lý: Văn thư (đảng ủy (chi ủy) cơ sở); “Xong” dẫn tới “Còn trẻ”).",
                "“Còn trẻ”: “Không” nay dẫn tới “Kiểm tra” thay vì “Xong”.",
                "Bỏ bước “Biểu quyết”.",
            ]);
}
