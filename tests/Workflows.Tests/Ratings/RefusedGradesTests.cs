using Procedures.Simulation;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Ratings;

/// <summary>The messages with which the shipped rules refuse a grade.</summary>
public sealed class RefusedGradesTests
{
    private const string Best = "không xếp được mức Hoàn thành xuất sắc nhiệm vụ, vì ",
        Leader = """{ "official": 5, "post": "organisation-head@commune" }""";

    [Theory]
    [InlineData("""{ "tasks": "some-late" }""", Best + "còn nhiệm vụ chưa xong hoặc chậm hạn.")]
    [InlineData("""{ "assigned": 20, "above": 5 }""", " nhiệm vụ vượt yêu cầu, cần 30 %.")]
    [InlineData("""{ "pastFaults": "open" }""", Best + "hạn chế trước đây chưa khắc phục hết.")]
    [InlineData("""{ "points": 89.9 }""", Best + "tổng điểm là 89,9.")]
    [InlineData(
        "{ }",
        Best + "bị kỷ luật trong năm.",
        """[{ "record": "sanction", "from": "2026-08-14", "values": { "grade": "reprimand" } }]"""
    )]
    [InlineData(
        "{ }",
        Best + "chức vụ được xếp Hoàn thành tốt nhiệm vụ.",
        """[{ "record": "rating", "from": "2026-10-20", "values": { "year": 2026, "object": "leader", "grade": "good" } }]"""
    )]
    public void An_unearned_excellent_self_rating_is_refused_with_the_reason(
        string typed,
        string refused,
        string records = "[]"
    ) =>
        ShouldPass(
            "member-rating",
            """{ "official": 5 }""",
            records,
            $$"""
            { "do": "open", "period": "2026" },
            { "do": "complete", "step": "self-review", "data": {{Over(
                """{ "points": 95, "selfGrade": "excellent" }""",
                typed
            )}}, "expect": { "refused": "{{refused}}", "errorAt": "selfGrade" } }
            """
        );

    [Fact]
    public void A_member_without_a_self_review_cannot_be_rated_above_completed() =>
        ShouldPass(
            "member-rating",
            """{ "official": 5 }""",
            "[]",
            """
            { "do": "open", "period": "2026" },
            { "do": "complete", "step": "self-review", "outcome": "not-handed-in", "comment": "Không nộp" },
            { "do": "complete", "step": "cell-proposal", "data": { "points": 80, "proposed": "good" }, "expect": { "refused": "không xếp được mức Hoàn thành tốt nhiệm vụ, vì không nộp bản kiểm điểm.", "errorAt": "proposed" } },
            { "do": "complete", "step": "cell-proposal", "data": { "points": 80, "proposed": "completed" }, "expect": { "waitsAt": ["cell-vote"] } }
            """
        );

    [Fact]
    public void A_leader_whose_area_falls_short_is_not_excellent() =>
        ShouldPass(
            "leader-rating",
            Leader,
            "[]",
            $$"""
            { "do": "open", "by": "organisation-officer@commune" },
            { "do": "complete", "step": "open", "data": { "posts": [{ "post": "Trưởng ban xây dựng Đảng", "collective": "Ban Thường vụ Đảng ủy", "highest": true }], "firstQuarter": "4" } },
            { "do": "complete", "step": "self-review", "data": { "points": { "general": 28, "results": 65 }, "selfGrade": "excellent", "areaFine": false, "lastQuarter": 91.5 }, "expect": { "refused": "{{Best}}lĩnh vực phụ trách chưa đạt.", "errorAt": "selfGrade" } }
            """
        );

    [Fact]
    public void A_member_whose_rating_is_under_review_cannot_be_commended() =>
        ShouldPass(
            "commendation",
            """{ "official": 7 }""",
            """[{ "record": "rating", "from": "2026-12-20", "values": { "year": 2026, "object": "member", "grade": "excellent", "state": "under-review" } }]""",
            """
            { "do": "open" },
            { "do": "complete", "step": "open-round", "data": { "kind": "year", "form": "certificate", "year": "2026" } },
            { "do": "complete", "step": "nominate", "data": { "achievement": "x" }, "expect": { "refused": " đang được xem xét lại kết quả xếp loại nên chưa đề nghị khen thưởng.", "errorAt": "achievement" } }
            """,
            "2026-12-28"
        );

    private static void ShouldPass(
        string procedure,
        string subject,
        string records,
        string steps,
        string clock = "2026-11-02"
    )
    {
        var scenario = Scenario.Read(
            $$"""
            { "specification": 0, "name": "refused", "procedure": "{{procedure}}", "cases": [ { "name": "refused", "given": { "clock": "{{clock}}", "subject": {{subject}}, "records": {{records}} }, "steps": [ {{steps}} ] } ] }
            """
        );
        ScenarioRun.Run(scenario, scenario.Cases[0], Shipped.Tables, Shipped.Definitions).Failures.ShouldBeEmpty();
    }

    private static string Over(string usual, string typed)
    {
        var data = System.Text.Json.Nodes.JsonNode.Parse(usual)!.AsObject();
        foreach (var (field, value) in System.Text.Json.Nodes.JsonNode.Parse(typed)!.AsObject())
            data[field] = value?.DeepClone();
        return data.ToJsonString();
    }
}
