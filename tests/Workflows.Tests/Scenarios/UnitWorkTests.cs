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

/// <summary>What cases know of the work of a unit, and what they tell it.</summary>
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
        province.Simulated.Look(@case, @case.WorkItemOf(step)!.Id, Actor.Clock).Prefill;

    [Fact]
    public void An_inspected_cell_finds_its_meetings_and_proposals_filled_in_and_only_remarks()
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
            .Goes(inspection, "self-report");
        var form = Form(province, inspection, "self-report");
        string[] fields = ["meetingsDue", "meetingsHeld", "attendance", "proposals", "proposalsAnswered", "overdue"];
        fields.Select(field => Value.At(form, field).Print()).ShouldBe(["2", "1", "100 %", "1", "0", "0"]);
        province.Does(inspection, "self-report", data: new { comment = "Đúng" });
        Value.At(inspection.State.Visits["self-report"].Data, "meetingsHeld").Whole.ShouldBe(1);
    }

    [Fact]
    public void Two_teams_do_not_come_in_one_quarter()
    {
        var province = new AProvince("2027-03-08", null, Everyday);
        var head = province.Holder("provincial-organisation-head", SceneTree.Province);
        province.Goes(Opened(province, "inspection", SceneTree.Cell, head), "announce");
        // nor does it help to begin anew
        for (var times = 0; times < 2; times++)
            Sentence(province.Tries(Opened(province, "inspection", SceneTree.Cell, head), "open-inspection"))
                .ShouldBe("Đơn vị đã có một đoàn trong quý này; đồng chí chọn thời gian khác.");
        province.On("2027-04-01").Does(Opened(province, "inspection", SceneTree.Cell, head), "open-inspection");
    }

    [Theory]
    [InlineData(null, null, "Nông thôn")]
    [InlineData("urban", null, "Đô thị")]
    [InlineData("mountain", null, "Nông thôn")]
    [InlineData("urban", "ethnic-minority", "Đồng bào")]
    public void A_cell_reads_the_wording_for_its_people_else_for_its_area_else_that_of_rural_areas(
        string? area,
        string? flag,
        string read
    )
    {
        var text = ((Consultation)Shipped.Definition("dissemination").Nodes["reach"])
            .Form.Single(field => field.Id == "text")
            .Prefill!;
        text.Of(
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
    public void A_text_recalled_half_way_is_told_to_every_cell_below_and_to_no_other()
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
        var mail = province.Simulated.Mails.Single(one => one.Of == "tell-recalled");
        mail.Subject!.Vi.ShouldBe("Thu hồi: Nghị quyết 57");
        var told = mail.To.Select(one => one.Person).ToArray();
        told.ShouldContain(province.Holder("cell-secretary", SceneTree.Cell).Person!.Value);
        told.ShouldNotContain(province.Holder("cell-secretary", SceneTree.OtherCommuneCell).Person!.Value);
    }

    [Fact]
    public void Nobody_is_told_that_a_text_is_recalled_which_no_cell_has_seen()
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
        province.Simulated.Mails.SelectMany(one => one.To).ShouldBeEmpty();
    }

    [Fact]
    public void A_newer_text_takes_over_those_whom_the_old_one_has_not_reached()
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
        var newer = province.Simulated.Cases.Single(one => one.State.Procedure == "dissemination" && one != text);
        var form = Form(province, newer, "received");
        (Value.At(form, "number").Print(), Value.At(form, "audience").Print()).ShouldBe(
            ("51-CT/TW", "ethnic-minority")
        );
    }

    [Fact]
    public void Who_asks_no_cell_of_an_ethnic_minority_area_is_told_and_may_go_on()
    {
        var province = new AProvince("2027-01-04", null, Everyday);
        var asking = province.Of("consultation", SceneTree.Commune);
        var warned = province
            .Simulated.Look(
                asking,
                asking.WorkItemOf("need")!.Id,
                Actor.Clock,
                JsonElement.Parse($$"""{ "asked": [{ "organisation": {{SceneTree.Cell}} }] }""")
            )
            .Warnings;
        warned.Select(one => one.Vi).ShouldBe(["Danh sách chưa có chi bộ vùng đồng bào dân tộc thiểu số nào."]);
        province.Does(asking, "need", "ask", new { asked = new[] { new { organisation = SceneTree.Cell.Value } } });
    }

    [Fact]
    public void Whoever_made_a_remark_reads_what_became_of_it_and_nobody_else_does()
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
        var told = JsonNode
            .Parse(
                $$"""{ "scope": 2, "done": 2, "count": { "agree": 1, "changes": 1 }, "answers": [{ "who": "Chi bộ 1", "organisation": {{SceneTree.Cell}}, "answer": "changes", "text": "Bỏ điều 3" }, { "who": "Chi bộ 2", "organisation": {{SceneTree.OtherCell}}, "answer": "agree" }] }"""
            )!
            .AsObject();
        province.Simulated.Complete(asking, "ask", new ExampleWork { Told = told }).ShouldBeOfType<Accepted>();
        var points = Value
            .At(Form(province, asking, "summary"), "points")
            .Items.OfType<ObjectValue>()
            .Select(row => Value.At(row.Json, "point").Print());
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
        var mail = province.Simulated.Mails.Single(one => one.Of == "feedback");
        mail.To.Select(one => one.Person).ShouldBe([province.Holder("cell-secretary", SceneTree.Cell).Person!.Value]);
        ((NoticeSent)mail.Event).Body.Vi.ShouldBe("Đồng chí đã góp ý: “Bỏ điều 3”. Trả lời: Đã bỏ");
    }

    [Fact]
    public void A_class_takes_its_roll_at_every_half_day_and_certifies_who_came_often_enough()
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
        Value.At(Form(province, course, "session"), "chair").Whole.ShouldBe(1);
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
            .At(Form(province, course, "attendance"), "learners")
            .Items.OfType<ObjectValue>()
            .Select(row =>
                (
                    Value.At(row.Json, "member").Whole,
                    Value.At(row.Json, "came").Whole,
                    Value.At(row.Json, "missed").Whole
                )
            );
        rows.ShouldBe([(5, 3, 0), (6, 2, 1)], ignoreOrder: true);
        province.Does(
            course,
            "attendance",
            data: new { learners = new[] { new { member = 5, missed = 0 }, new { member = 6, missed = 1 } } }
        );
        Value
            .At(Form(province, course, "certificates"), "learners.member")
            .Items.Select(one => one.Whole)
            .ShouldBe([5]);
        province.Does(course, "certificates");
        (
            course.State.Outcome,
            course.State.Papers.Count(paper => paper.Code == "GCN"),
            province.Simulated.Register.Records("course", SceneTree.Official(5), null).Length
        ).ShouldBe(("held", 1, 1));
    }

    [Fact]
    public void A_unit_finds_who_needs_the_course_and_has_not_had_it()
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
            var learners = province.Simulated.See(
                planned,
                call,
                CaseJson.Empty,
                null,
                call.Form.Single(field => field.Id == "learners").Prefill!.Of
            );
            return [.. learners.Items.OfType<ObjectValue>().Select(row => Value.At(row.Json, "member").Whole ?? 0)];
        }
    }

    [Fact]
    public void The_programme_of_a_year_begins_with_what_recurs_and_what_the_last_one_left()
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
            .Goes(last, "tasks");
        var next = province
            .On("2026-12-07")
            .Simulated.Cases.Single(one =>
                one.State.Organisation == SceneTree.Commune && one.State.Occasion?.Period?.Id == "2027"
            );
        var facts = new Facts(
            province.Simulated.Organisations,
            province.Simulated.Competence,
            province.Simulated.Rules,
            Calendars.Of(province.Simulated.Calendar)
        );
        OfferResult offered;
        while (
            (
                offered = OfferWork.Look(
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
            .At(((Offered)offered).Offer.Prefill, "tasks")
            .Items.OfType<ObjectValue>()
            .Select(row => (Value.At(row.Json, "title").Print(), Value.At(row.Json, "dueOn").Print()))
            .ShouldBe([("Tổng kết năm", "31/12/2027"), ("Đề án dở dang", "31/12/2027")]);

        object? Answer(FactKey key) =>
            key switch
            {
                EarlierCasesFact => ImmutableArray.Create(new EarlierCase(last.Id, "2026", null)),
                OtherCaseFact => last.State,
                ScopeFact scope => new ScopeStanding(ScopeKey.Of(scope.Row).Id == 3 ? "open" : "done", null, null),
                _ => null,
            };
    }

    [Fact]
    public void Cells_that_propose_the_same_get_one_answer_also_when_it_is_given_higher_up()
    {
        var province = new AProvince("2027-01-04", null, Everyday);
        var first = province.Of("proposal", SceneTree.Cell);
        var second = province.Of("proposal", SceneTree.OtherCell);
        var other = province.Of("proposal", SceneTree.OtherCell);
        foreach (
            var (proposal, text) in new[]
            {
                (first, "Xây cầu qua suối Ia Mơ"),
                (second, "Làm cầu Ia Mơ"),
                (other, "Mở lớp xóa mù chữ"),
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
            Value.At(Form(province, proposal, "told"), "reply").Print().ShouldBe("Khởi công trong tháng 6");
        province
            .Simulated.Mails.Where(mail => mail.Of == "tell")
            .SelectMany(mail => mail.To)
            .Select(one => one.Person)
            .ShouldBe([
                province.Holder("cell-secretary", SceneTree.Cell).Person!.Value,
                province.Holder("cell-secretary", SceneTree.OtherCell).Person!.Value,
            ]);
        other.WorkItemOf("handle").ShouldNotBeNull();
    }

    [Fact]
    public void A_proposal_that_was_joined_waits_on_when_the_other_one_is_withdrawn_and_can_be_answered_by_itself()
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
        province.Does(second, "handle", "answer").Goes(second, "");
        second.State.Outcome.ShouldBe("answered");
    }

    [Fact]
    public void An_accusation_that_was_written_as_a_proposal_leaves_nothing_but_its_number()
    {
        var province = new AProvince("2027-01-04", null, Everyday);
        var proposal = province.Of("proposal", SceneTree.Cell);
        province.Does(proposal, "raise", "denunciation", new { text = "Đồng chí A nhận tiền", accuses = true });
        (proposal.State.Outcome, proposal.State.Title).ShouldBe(("passed-on", null));
        CaseJson.Write(proposal.State).ShouldNotContain("nhận tiền");
    }
}
