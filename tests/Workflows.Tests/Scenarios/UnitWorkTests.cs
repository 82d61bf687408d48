using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Campaigns;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Steps;
using static Procedures.Workflows.Tests.Scenarios.AProvince;

namespace Procedures.Workflows.Tests.Scenarios;

/// <summary>How the everyday procedures use a unit's other cases, and whom they notify.</summary>
public sealed class UnitWorkTests
{
    private static readonly string[] Everyday =
    [
        "cell-meeting",
        "proposal",
        "inspection",
        "programme-task",
        "dissemination",
        "consultation",
        "training-course",
        "work-programme",
    ];

    private static SimulatedCase Opened(
        AProvince province,
        string procedure,
        OrganisationId at,
        Actor by,
        string? period = null
    ) =>
        province
            .Simulated.Open(
                procedure,
                at,
                new Subject(Subject.OrganisationKind, null, at, "Chi bộ"),
                by,
                period: period
            )
            .Case
        ?? throw new InvalidOperationException(procedure);

    private static JsonElement Form(AProvince province, SimulatedCase @case, string step) =>
        province.Simulated.PreviewTask(@case, @case.WorkItemOf(step)!.Id, Actor.Clock).Prefill;

    [Fact]
    public void The_self_report_of_an_inspected_cell_is_prefilled_with_its_meetings_and_proposals()
    {
        var province = new AProvince("2027-02-08", null, Everyday);
        province.Does(
            Opened(province, "cell-meeting", SceneTree.Cell, Actor.Clock, "2027-01"),
            "meeting",
            data: new { meetingDate = "2027-01-04", proposal = "Xây cầu qua suối Ia Mơ" }
        );
        province.Does(Opened(province, "cell-meeting", SceneTree.Cell, Actor.Clock, "2027-02"), "meeting", "not-held");
        var inspection = Opened(
            province,
            "inspection",
            SceneTree.Cell,
            province.Holder("provincial-organisation-head", SceneTree.Province)
        );
        province
            .Does(inspection, "open-inspection", data: new { lookBackFrom = "2027-01-01" })
            .RunsTo(inspection, "self-report");
        var form = Form(province, inspection, "self-report");
        string[] fields = ["meetingsDue", "meetingsHeld", "attendance", "proposals", "proposalsAnswered", "overdue"];
        fields.Select(field => Value.GetValue(form, field).Print()).ShouldBe(["2", "1", "100 %", "1", "0", "0"]);
        province.Does(inspection, "self-report", data: new { comment = "Đúng" });
        Value.GetValue(inspection.State.Visits["self-report"].Data, "meetingsHeld").Whole.ShouldBe(1);
    }

    [Fact]
    public void A_second_inspection_in_one_quarter_is_refused()
    {
        var province = new AProvince("2027-03-08", null, Everyday);
        var head = province.Holder("provincial-organisation-head", SceneTree.Province);
        province.RunsTo(Opened(province, "inspection", SceneTree.Cell, head), "announce");
        // opening another case does not help
        for (var times = 0; times < 2; times++)
            RefusalText(province.Tries(Opened(province, "inspection", SceneTree.Cell, head), "open-inspection"))
                .ShouldBe("Đơn vị đã có một đoàn trong quý này; đồng chí chọn thời gian khác.");
        province.On("2027-04-01").Does(Opened(province, "inspection", SceneTree.Cell, head), "open-inspection");
    }

    [Theory]
    [InlineData(null, null, "Nông thôn")]
    [InlineData("urban", null, "Đô thị")]
    [InlineData("mountain", null, "Nông thôn")]
    [InlineData("urban", "ethnic-minority", "Đồng bào")]
    public void A_cell_gets_the_minority_wording_or_that_of_its_area_or_else_the_rural_one(
        string? area,
        string? flag,
        string read
    )
    {
        var text = ((Consultation)Shipped.Definition("dissemination").Nodes["reach"])
            .Form.Single(field => field.Id == "text")
            .Prefill!;
        text.Evaluate(
                new Definitions.GivenValues(
                    new JsonObject
                    {
                        ["organisation.area"] = area,
                        ["organisation.flags"] = flag is null ? null : new JsonArray(flag),
                        ["variants.rural"] = "Nông thôn",
                        ["variants.urban"] = "Đô thị",
                        ["variants.minority"] = "Đồng bào",
                    }.ToJsonString()
                )
            )
            .Print()
            .ShouldBe(read);
    }

    [Fact]
    public void Recalling_a_resolution_notifies_a_cell_of_the_commune_but_not_one_of_another_commune()
    {
        var province = new AProvince("2027-01-15", null, Everyday);
        var text = Opened(
            province,
            "dissemination",
            SceneTree.Commune,
            province.Holder("propaganda-officer", SceneTree.Commune)
        );
        province.Does(text, "received", data: new { about = "Nghị quyết 57", secret = false }).Does(text, "variants");
        province
            .Simulated.Handle(
                text,
                new Withdraw("Có sai sót", province.Simulated.Today)
                {
                    By = province.Holder("propaganda-officer", SceneTree.Commune),
                }
            )
            .ShouldBeOfType<Accepted>();
        (text.State.Status, text.State.WorkItems.Count).ShouldBe((CaseStatus.Withdrawn, 0));
        var mail = province.Simulated.Mails.Single(sent => sent.Of == "tell-recalled");
        mail.Subject!.Vi.ShouldBe("Thu hồi: Nghị quyết 57");
        var recipients = mail.To.Select(recipient => recipient.Person).ToArray();
        recipients.ShouldContain(province.Holder("cell-secretary", SceneTree.Cell).Person!.Value);
        recipients.ShouldNotContain(province.Holder("cell-secretary", SceneTree.OtherCommuneCell).Person!.Value);
    }

    [Fact]
    public void Recalling_a_resolution_before_circulation_notifies_nobody()
    {
        var province = new AProvince("2027-01-15", null, Everyday);
        var text = Opened(
            province,
            "dissemination",
            SceneTree.Commune,
            province.Holder("propaganda-officer", SceneTree.Commune)
        );
        province.Does(text, "received", data: new { secret = false });
        province
            .Simulated.Handle(
                text,
                new Withdraw("Có sai sót", province.Simulated.Today)
                {
                    By = province.Holder("propaganda-officer", SceneTree.Commune),
                }
            )
            .ShouldBeOfType<Accepted>();
        province.Simulated.Mails.SelectMany(mail => mail.To).ShouldBeEmpty();
    }

    [Fact]
    public void Replacing_a_resolution_opens_a_new_case_for_the_same_audience()
    {
        var province = new AProvince("2027-01-15", null, Everyday);
        var text = Opened(
            province,
            "dissemination",
            SceneTree.Commune,
            province.Holder("propaganda-officer", SceneTree.Commune)
        );
        province
            .Does(
                text,
                "received",
                data: new
                {
                    about = "Nghị quyết 57",
                    audience = "ethnic-minority",
                    secret = false,
                }
            )
            .Does(text, "variants");
        province
            .Simulated.Handle(
                text,
                new RaiseInterrupt("replaced", "Đã thay", province.Simulated.Today)
                {
                    Data = JsonElement.Parse("""{ "by": "51-CT/TW" }"""),
                    By = province.Holder("propaganda-officer", SceneTree.Commune),
                }
            )
            .ShouldBeOfType<Accepted>();
        text.State.Outcome.ShouldBe("superseded");
        var newer = province.Simulated.Cases.Single(@case => @case.State.Procedure == "dissemination" && @case != text);
        var form = Form(province, newer, "received");
        (Value.GetValue(form, "number").Print(), Value.GetValue(form, "audience").Print()).ShouldBe(
            ("51-CT/TW", "ethnic-minority")
        );
    }

    [Fact]
    public void A_consultation_without_an_ethnic_minority_cell_only_gives_a_warning()
    {
        var province = new AProvince("2027-01-04", null, Everyday);
        var asking = province.Of("consultation", SceneTree.Commune);
        var warned = province
            .Simulated.PreviewTask(
                asking,
                asking.WorkItemOf("need")!.Id,
                Actor.Clock,
                JsonElement.Parse($$"""{ "asked": [{ "organisation": {{SceneTree.Cell}} }] }""")
            )
            .Warnings;
        warned.Select(warning => warning.Vi).ShouldBe(["Danh sách chưa có chi bộ vùng đồng bào dân tộc thiểu số nào."]);
        province.Does(asking, "need", "ask", new { asked = new[] { new { organisation = SceneTree.Cell.Value } } });
    }

    [Fact]
    public void Only_the_author_of_a_remark_gets_the_reply()
    {
        var province = new AProvince("2027-01-04", null, Everyday);
        var asking = province.Of("consultation", SceneTree.Commune);
        province.Does(
            asking,
            "need",
            "ask",
            new
            {
                name = "Quy chế làm việc",
                asked = new[]
                {
                    new { organisation = SceneTree.Cell.Value },
                    new { organisation = SceneTree.OtherCell.Value },
                },
            }
        );
        var answers = JsonNode
            .Parse(
                $$"""{ "scope": 2, "done": 2, "count": { "agree": 1, "changes": 1 }, "answers": [{ "who": "Chi bộ 1", "organisation": {{SceneTree.Cell}}, "answer": "changes", "text": "Bỏ điều 3" }, { "who": "Chi bộ 2", "organisation": {{SceneTree.OtherCell}}, "answer": "agree" }] }"""
            )!
            .AsObject();
        province.Simulated.Complete(asking, "ask", new ExampleWork { Told = answers }).ShouldBeOfType<Accepted>();
        var points = Value
            .GetValue(Form(province, asking, "summary"), "points")
            .Items.OfType<ObjectValue>()
            .Select(row => Value.GetValue(row.Json, "point").Print());
        points.ShouldBe(["Bỏ điều 3"]);
        province
            .Does(
                asking,
                "summary",
                "done",
                new
                {
                    points = new[]
                    {
                        new
                        {
                            organisation = SceneTree.Cell.Value,
                            point = "Bỏ điều 3",
                            taken = "yes",
                            why = "Đã bỏ",
                        },
                    },
                }
            )
            .Does(asking, "submit");
        var mail = province.Simulated.Mails.Single(sent => sent.Of == "feedback");
        mail.To.Select(recipient => recipient.Person)
            .ShouldBe([province.Holder("cell-secretary", SceneTree.Cell).Person!.Value]);
        ((NoticeSent)mail.Event).Body.Vi.ShouldBe("Đồng chí đã góp ý: “Bỏ điều 3”. Trả lời: Đã bỏ");
    }

    [Fact]
    public void A_course_takes_attendance_each_half_day_and_certifies_regular_attendees()
    {
        var province = new AProvince("2027-03-22", null, Everyday);
        var course = province.Of("training-course", SceneTree.Commune);
        province
            .Does(
                course,
                "plan",
                data: new
                {
                    name = "Bồi dưỡng bí thư",
                    rollEach = true,
                    places = 2,
                    days = new[]
                    {
                        new { date = "2027-03-22", halfDays = 2 },
                        new { date = "2027-03-23", halfDays = 1 },
                    },
                }
            )
            .Does(course, "call")
            .Does(course, "opening", data: new { learners = new[] { new { member = 5 }, new { member = 6 } } });
        var taught = new { chair = 1, minutesTaker = 1 };
        province.Does(course, "session", data: taught);
        Value.GetValue(Form(province, course, "session"), "chair").Whole.ShouldBe(1);
        province
            .Does(
                course,
                "session",
                data: new
                {
                    chair = 1,
                    minutesTaker = 1,
                    roll = new[] { new { member = 5, state = "present" }, new { member = 6, state = "absent" } },
                }
            )
            .Does(course, "session", "postpone", new { newDate = "2027-03-24" });
        province.Does(course, "session", data: taught);
        var rows = Value
            .GetValue(Form(province, course, "attendance"), "learners")
            .Items.OfType<ObjectValue>()
            .Select(row =>
                (
                    Value.GetValue(row.Json, "member").Whole,
                    Value.GetValue(row.Json, "came").Whole,
                    Value.GetValue(row.Json, "missed").Whole
                )
            );
        rows.ShouldBe([(5, 3, 0), (6, 2, 1)], ignoreOrder: true);
        province.Does(
            course,
            "attendance",
            data: new { learners = new[] { new { member = 5, missed = 0 }, new { member = 6, missed = 1 } } }
        );
        Value
            .GetValue(Form(province, course, "certificates"), "learners.member")
            .Items.Select(member => member.Whole)
            .ShouldBe([5]);
        province.Does(course, "certificates");
        (
            course.State.Outcome,
            course.State.Papers.Count(paper => paper.Code == "GCN"),
            province.Simulated.Register.Records("course", SceneTree.Official(5), null).Length
        ).ShouldBe(("held", 1, 1));
    }

    [Fact]
    public void Learners_are_prefilled_with_those_who_still_need_the_course()
    {
        var province = new AProvince("2027-03-22", null, Everyday);
        var secretary = province.Holder("cell-secretary", SceneTree.Cell).Person!.Value.Value;
        Needing().ShouldContain(secretary);
        Needing().ShouldNotContain(5);
        var course = Planned();
        province
            .Does(course, "call")
            .Does(course, "opening", data: new { learners = new[] { new { member = secretary } } })
            .Does(course, "attendance")
            .Does(course, "certificates");
        Needing().ShouldNotContain(secretary);

        SimulatedCase Planned()
        {
            var opened = province.Of("training-course", SceneTree.Commune);
            province.Does(
                opened,
                "plan",
                data: new Dictionary<string, object> { ["name"] = "Bồi dưỡng bí thư", ["for"] = "cell-secretary" }
            );
            return opened;
        }

        int[] Needing()
        {
            var planned = Planned();
            var call = (Consultation)Shipped.Definition("training-course").Nodes["call"];
            var learners = province.Simulated.Evaluate(
                planned,
                call,
                CaseJson.Empty,
                null,
                call.Form.Single(field => field.Id == "learners").Prefill!.Evaluate
            );
            return
            [
                .. learners.Items.OfType<ObjectValue>().Select(row => Value.GetValue(row.Json, "member").Whole ?? 0),
            ];
        }
    }

    [Fact]
    public void A_new_programme_is_prefilled_with_recurring_and_unfinished_tasks()
    {
        var province = new AProvince("2026-02-02", null, "work-programme", "programme-task");
        var last = Opened(province, "work-programme", SceneTree.Commune, Actor.Clock, "2026");
        object Task(string title, bool recurs) =>
            new
            {
                title,
                product = "plan",
                organisation = SceneTree.Cell.Value,
                dueOn = "2026-12-31",
                recurs,
            };
        province
            .Does(
                last,
                "draft",
                data: new
                {
                    tasks = new[]
                    {
                        Task("Tổng kết năm", true),
                        Task("Đề án xong", false),
                        Task("Đề án dở dang", false),
                    },
                }
            )
            .RunsTo(last, "tasks");
        var next = province
            .On("2026-12-07")
            .Simulated.Cases.Single(@case =>
                @case.State.Organisation == SceneTree.Commune && @case.State.Occasion?.Period?.Id == "2027"
            );
        var facts = new Facts(
            province.Simulated.Organisations,
            province.Simulated.Competence,
            province.Simulated.Rules,
            Calendars.From(province.Simulated.Calendar)
        );
        OfferResult offered;
        while (
            (
                offered = OfferWork.Preview(
                    next.State,
                    next.Definition,
                    facts,
                    next.WorkItemOf("draft")!.Id,
                    Actor.Clock,
                    province.Simulated.Now
                )
            )
                is OfferNeeds needs
        )
            foreach (var key in needs.Keys)
                facts.Add(key, Answer(key));
        Value
            .GetValue(((Offered)offered).Offer.Prefill, "tasks")
            .Items.OfType<ObjectValue>()
            .Select(row => (Value.GetValue(row.Json, "title").Print(), Value.GetValue(row.Json, "dueOn").Print()))
            .ShouldBe([("Tổng kết năm", "31/12/2027"), ("Đề án dở dang", "31/12/2027")]);

        object? Answer(FactKey key) =>
            key switch
            {
                EarlierCasesFact => ImmutableArray.Create(new EarlierCase(last.Id, "2026", null)),
                OtherCaseFact => last.State,
                ScopeFact scope => new ScopeStanding(ScopeKey.From(scope.Row).Id == 3 ? "open" : "done", null, null),
                _ => null,
            };
    }

    [Fact]
    public void Merged_proposals_get_the_same_answer_even_from_a_higher_level()
    {
        var province = new AProvince("2027-01-04", null, Everyday);
        var first = province.Of("proposal", SceneTree.Cell);
        var second = province.Of("proposal", SceneTree.OtherCell);
        var unrelated = province.Of("proposal", SceneTree.OtherCell);
        foreach (
            var (proposal, text) in new[]
            {
                (first, "Xây cầu qua suối Ia Mơ"),
                (second, "Làm cầu Ia Mơ"),
                (unrelated, "Mở lớp xóa mù chữ"),
            }
        )
            province.Does(proposal, "raise", data: new { text });
        province.On("2027-01-11").Does(second, "handle", "merge", new { into = first.State.Number });
        first
            .Events.OfType<CommentAdded>()
            .Single()
            .Text.ShouldBe($"Gộp hồ sơ {second.State.Number} vào hồ sơ này. Chi bộ Mẫu 01-2: Làm cầu Ia Mơ");
        (second.WorkItemOf("handle")!.Returned, second.DeadlineOf("handle")!.Due).ShouldBe(
            (null, first.DeadlineOf("handle")!.Due),
            "whoever proposed it still sees who has it, and until when"
        );
        province
            .Does(first, "handle", "forward")
            .Does(first, "handle-above", "answer", new { reply = "Khởi công trong tháng 6" });
        foreach (var proposal in new[] { first, second })
            Value.GetValue(Form(province, proposal, "told"), "reply").Print().ShouldBe("Khởi công trong tháng 6");
        province
            .Simulated.Mails.Where(mail => mail.Of == "tell")
            .SelectMany(mail => mail.To)
            .Select(recipient => recipient.Person)
            .ShouldBe([
                province.Holder("cell-secretary", SceneTree.Cell).Person!.Value,
                province.Holder("cell-secretary", SceneTree.OtherCell).Person!.Value,
            ]);
        unrelated.WorkItemOf("handle").ShouldNotBeNull();
    }

    [Fact]
    public void A_merged_proposal_can_be_answered_separately_after_the_other_is_withdrawn()
    {
        var province = new AProvince("2027-01-04", null, Everyday);
        var first = province.Of("proposal", SceneTree.Cell);
        var second = province.Of("proposal", SceneTree.OtherCell);
        province
            .Does(first, "raise")
            .Does(second, "raise")
            .Does(second, "handle", "merge", new { into = first.State.Number });
        province
            .Simulated.Handle(
                first,
                new Withdraw("Đã có cầu", province.Simulated.Today)
                {
                    By = province.Holder("cell-secretary", SceneTree.Cell),
                }
            )
            .ShouldBeOfType<Accepted>();
        province.Does(second, "handle", "answer").RunsTo(second, "");
        second.State.Outcome.ShouldBe("answered");
    }

    [Fact]
    public void A_proposal_passed_on_as_a_denunciation_does_not_keep_its_text()
    {
        var province = new AProvince("2027-01-04", null, Everyday);
        var proposal = province.Of("proposal", SceneTree.Cell);
        province.Does(proposal, "raise", "denunciation", new { text = "Đồng chí A nhận tiền", accuses = true });
        (proposal.State.Outcome, proposal.State.Title).ShouldBe(("passed-on", null));
        CaseJson.Write(proposal.State).ShouldNotContain("nhận tiền");
    }
}
