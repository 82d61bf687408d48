using System.Text.Json;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Steps;
using Procedures.Workflows.Tests.Simulation;

namespace Procedures.Workflows.Tests.Running;

/// <summary>Before a body decides, one of its members hears the subject. Up to three invitations give three working days' notice each.</summary>
public sealed class HearingTests
{
    private static ASimulatedCase Opened(string of = "decider") =>
        new AProcedure()
            .Node("start", "Elsa.Start")
            .Node(
                "hearing",
                "Procedures.Hearing",
                $$"""
                { "who": [ { "role": "cell-secretary", "of": "cell" } ], "of": "{{of}}", "invitations": "hearing.invitations", "notice": "hearing.notice",
                  "fields": [ { "id": "until", "type": "date", "vi": "Đến ngày", "future": true }, { "id": "ownProposal", "options": [ { "id": "warning", "vi": "Cảnh cáo" } ] } ],
                  "outcomes": [ { "id": "heard", "vi": "Đã nghe" }, { "id": "written", "vi": "Bằng văn bản" }, { "id": "declined", "vi": "Từ chối" }, { "id": "absent", "vi": "Vắng mặt" }, { "id": "defer", "vi": "Chưa xem xét", "suspendsUntil": "until" } ] }
                """
            )
            .Step(
                "decide",
                """
                "eventDate": "meetingDate", "fields": [ { "id": "meetingDate", "type": "date", "vi": "Ngày họp", "required": true } ], "outcomes": [ { "id": "done", "vi": "Quyết định" }, { "id": "up", "vi": "Cấp trên quyết định", "returnsTo": [ "hearing" ] } ],
                "checks": [ { "id": "heard", "outcomes": [ "done" ], "path": "meetingDate", "that": { "field": "hearing.heardOn", "op": "at-most", "value": { "field": "meetingDate" } }, "vi": "Hội nghị họp ngày {meetingDate}, cuộc nghe ngày {hearing.heardOn}." } ]
                """
            )
            .Finish("over")
            .Lines(
                "start -> hearing",
                "hearing.heard -> decide",
                "hearing.written -> decide",
                "hearing.declined -> decide",
                "hearing.absent -> decide",
                "decide.done -> over"
            )
            .With("matter", "\"admission\"")
            .OpenedAbout();

    /// <summary>A member of the body that decides.</summary>
    private static int Hearer(ASimulatedCase @case)
    {
        var competent = @case.Province.CompetentIn("test", SceneTree.Cell, @case.Province.Today);
        return @case
            .Province.Organisations.Body(competent.Decider, competent.DeciderBody, @case.Province.Today)[0]
            .Person.Value;
    }

    /// <param name="invited">when an invitation arrived, and for which day it was</param>
    private static string Sheet(
        int hearer,
        string on,
        (string Received, string For)[] invited,
        bool signed = true,
        string answer = "silent",
        string? reason = null
    ) =>
        JsonSerializer.Serialize(
            new
            {
                heardOn = on,
                heardBy = hearer,
                statement = "Nhận khuyết điểm",
                ownProposal = "warning",
                signedByPerson = signed,
                minutesKeptAt = "Tủ hồ sơ",
                invitations = invited.Select(invitation => new
                {
                    sentOn = invitation.Received,
                    way = "by-hand",
                    receivedOn = invitation.Received,
                    forDate = invitation.For,
                    proofKeptAt = "Tủ hồ sơ",
                    answer,
                    reason,
                }),
            }
        );

    private static Dictionary<string, string> Errors(Decision decision) =>
        decision.ShouldBeOfType<Refused>().Refusal.Errors.ToDictionary(error => error.Key, error => error.Value[0].Vi);

    private static readonly (string, string)[] Three =
    [
        ("2026-11-02", "2026-11-09"),
        ("2026-11-10", "2026-11-16"),
        ("2026-11-17", "2026-11-23"),
    ];

    [Fact]
    public void Only_a_member_of_the_deciding_body_may_hold_the_hearing()
    {
        var @case = Opened().On("2026-12-09");
        var competent = @case.Province.CompetentIn("test", SceneTree.Cell, @case.Province.Today);
        Errors(@case.Tries("hearing", "heard", data: Sheet(2, "2026-12-09", [])))
            .ShouldBe(
                new Dictionary<string, string>
                {
                    ["heardBy"] =
                        $"Người nghe phải là thành viên của {Bodies.Shipped.NameOf(competent.DeciderBody).ToLowerInvariant()} {@case.Province.Organisations.NameOf(competent.Decider)}.",
                }
            );
        @case.Does("hearing", "heard", data: Sheet(Hearer(@case), "2026-12-09", [])).OpenSteps.ShouldBe(["decide"]);
    }

    [Fact]
    public void In_a_cell_any_member_but_the_subject_may_hold_the_hearing()
    {
        var @case = Opened("cell").On("2026-10-05");
        Errors(@case.Tries("hearing", "heard", data: Sheet(5, "2026-10-05", []))).Keys.ShouldBe(["heardBy"]);
        @case.Does("hearing", "heard", data: Sheet(2, "2026-10-05", []));
    }

    [Fact]
    public void An_invitation_must_arrive_three_working_days_before_the_hearing()
    {
        (string, string)[] invited = [("2026-11-20", "2026-11-25")];
        var @case = Opened().On("2026-11-26");
        Errors(@case.Tries("hearing", "heard", data: Sheet(Hearer(@case), "2026-11-25", invited)))
            .ShouldBe(
                new Dictionary<string, string>
                {
                    ["invitations[0].receivedOn"] = "Giấy mời phải đến tay trước ngày nghe ít nhất 3 ngày làm việc.",
                }
            );
        @case.Does("hearing", "heard", data: Sheet(Hearer(@case), "2026-11-26", invited));
    }

    [Fact]
    public void Absence_is_recorded_after_three_proved_invitations()
    {
        var @case = Opened().On("2026-11-23");
        Errors(@case.Tries("hearing", "absent", data: Sheet(Hearer(@case), "2026-11-23", Three[..2])))
            .ShouldBe(
                new Dictionary<string, string>
                {
                    ["invitations"] = "Mới có 2/3 lần mời có giấy tờ chứng minh; mời đủ rồi mới ghi vắng mặt.",
                }
            );
        @case.Does("hearing", "absent", data: Sheet(Hearer(@case), "2026-11-23", Three));
        Value.GetValue(@case.State.Visits["hearing"].Record!.Value, "invited").Whole.ShouldBe(3);
    }

    [Fact]
    public void Duplicate_future_and_excused_invitations_do_not_count_as_missed()
    {
        var @case = Opened().On("2026-11-23");
        string Counted(string data) => Errors(@case.Tries("hearing", "absent", data: data))["invitations"];
        Counted(Sheet(Hearer(@case), "2026-11-23", [Three[0], Three[0], Three[1]])).ShouldStartWith("Mới có 2/3");
        Counted(Sheet(Hearer(@case), "2026-11-20", Three)).ShouldStartWith("Mới có 2/3");
        Counted(Sheet(Hearer(@case), "2026-11-23", Three, answer: "asks-delay", reason: "Đi công tác"))
            .ShouldStartWith("Mới có 0/3");
        @case.Does("hearing", "absent", data: Sheet(Hearer(@case), "2026-11-23", Three, answer: "asks-delay"));
    }

    [Fact]
    public void While_a_case_is_deferred_nobody_is_heard_and_the_invitations_stay_for_later()
    {
        var @case = Opened().On("2026-11-02");
        @case.Does(
            "hearing",
            "defer",
            data: """{ "heardOn": "2026-11-02", "until": "2026-11-23", "invitations": [ { "sentOn": "2026-11-02", "way": "post", "forDate": "2026-11-20", "proofKeptAt": "Tủ hồ sơ" } ] }"""
        );
        @case
            .On("2026-11-20")
            .Tries("hearing", "heard", data: Sheet(Hearer(@case), "2026-11-20", []))
            .ShouldBeOfType<Refused>()
            .Refusal.Code.ShouldBe("case-suspended");
        @case.On("2026-11-23").Accepts(new Resume("Đã ra viện", new(2026, 11, 23)) { By = ASimulatedCase.Secretary });
        Errors(@case.Tries("hearing", "heard", data: Sheet(Hearer(@case), "2026-11-20", [])))
            .Keys.ShouldBe(["heardOn"]);
        Value
            .GetValue(
                @case.Province.PreviewTask(@case.Case, @case.Item("hearing"), ASimulatedCase.Secretary).Prefill,
                "invitations.forDate"
            )
            .Print()
            .ShouldBe("20/11/2026");
        @case.Does("hearing", "heard", data: Sheet(Hearer(@case), "2026-11-23", []));
    }

    [Fact]
    public void A_meeting_dated_before_the_hearing_is_refused()
    {
        const string meeting = """{ "meetingDate": "2026-12-10" }""";
        var late = Opened().On("2026-12-11");
        late.Does("hearing", "heard", data: Sheet(Hearer(late), "2026-12-11", []));
        Errors(late.Tries("decide", data: meeting))["meetingDate"]
            .ShouldBe("Hội nghị họp ngày 10/12/2026, cuộc nghe ngày 11/12/2026.");
        var before = Opened().On("2026-12-11");
        before
            .Does("hearing", "heard", data: Sheet(Hearer(before), "2026-12-09", []))
            .Does("decide", data: meeting)
            .State.Outcome.ShouldBe("over");
    }

    [Fact]
    public void Unsigned_minutes_need_two_witnesses_and_a_declined_hearing_stores_no_statement()
    {
        var @case = Opened().On("2026-12-09");
        Errors(@case.Tries("hearing", "written", data: Sheet(Hearer(@case), "2026-12-09", [], signed: false)))
            .Keys.ShouldBe(["witnesses"]);
        var sheet = Sheet(Hearer(@case), "2026-12-09", [], signed: false);
        Errors(
            @case.Tries(
                "hearing",
                "written",
                data: $$"""{{sheet[..^1]}}, "witnesses": [ { "fullName": "Lê Thị Hoa" } ] }"""
            )
        )
            .Keys.ShouldBe(["witnesses"]);
        @case.Does("hearing", "declined", data: sheet);
        var typed = @case.State.Visits["hearing"].Data;
        (
            Value.GetValue(typed, "statement").IsEmpty,
            Value.GetValue(typed, "signedByPerson").IsEmpty,
            Value.GetValue(typed, "minutesKeptAt").Print()
        ).ShouldBe((true, true, "Tủ hồ sơ"));
    }

    [Fact]
    public void A_repeated_hearing_starts_with_an_empty_form()
    {
        var @case = Opened().On("2026-11-26");
        @case
            .Does("hearing", "heard", data: Sheet(Hearer(@case), "2026-11-26", Three))
            .Does("decide", "up", data: """{ "meetingDate": "2026-11-26" }""");
        var start = @case.Province.PreviewTask(@case.Case, @case.Item("hearing"), ASimulatedCase.Secretary).Prefill;
        (Value.GetValue(start, "invitations").IsEmpty, Value.GetValue(start, "statement").IsEmpty).ShouldBe(
            (true, true)
        );
    }

    [Theory, InlineData("heard"), InlineData("written"), InlineData("declined"), InlineData("absent")]
    public void The_example_passes_with_every_outcome(string outcome)
    {
        var @case = Opened().On("2026-12-09");
        var example = @case.Province.PreviewTask(@case.Case, @case.Item("hearing"), ASimulatedCase.Secretary).Examples;
        @case.Does("hearing", outcome, data: example.GetRawText()).OpenSteps.ShouldBe(["decide"]);
    }

    [Fact]
    public void The_proposal_field_appears_only_if_the_workflow_defines_it()
    {
        static HumanStep Drawn(string fields) =>
            new AProcedure()
                .Node("start", "Elsa.Start")
                .Node(
                    "hearing",
                    "Procedures.Hearing",
                    $$"""{ "of": "cell", "invitations": "hearing.invitations", "notice": "hearing.notice", "fields": {{fields}} }"""
                )
                .Finish("over")
                .Lines("start -> hearing", "hearing.heard -> over")
                .Build()
                .Step("hearing");
        Drawn("[]").Field("ownProposal").ShouldBeNull();
        Drawn("""[ { "id": "ownProposal", "optionsFrom": "rule:grades.member" } ]""")
            .Field("ownProposal")!
            .Type.ShouldBe(FieldType.Choice);
    }
}
