using System.Text.Json;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Votes;
using Procedures.Workflows.Tests.Simulation;
using static Procedures.Workflows.Tests.Scenarios.AProvince;

namespace Procedures.Workflows.Tests.Scenarios;

/// <summary>Transfers, removals and badges as far as they take several cases, or what the register knows already.</summary>
public sealed class MembershipTests
{
    private static readonly PersonId Fifth = SceneTree.Official(5);

    private static object To(OrganisationId cell, string from) =>
        new
        {
            kind = "official",
            ground = "new-job",
            effectiveOn = from,
            toCell = cell.Value,
            toPlace = (string?)null,
            until = (string?)null,
        };

    private static void Moves(AProvince province, PersonId person, OrganisationId to, string on)
    {
        var transfer = province.About("transfer", person);
        province
            .Does(transfer, "request", data: To(to, on))
            .Does(transfer, "self-review")
            .Does(transfer, "letter")
            .Does(transfer, "reception", data: new { receivedOn = on });
        transfer.State.Outcome.ShouldBe("transferred");
    }

    private static Definition Restricted =>
        new AProcedure()
            .Node("start", "Elsa.Start")
            .Task("review")
            .Finish("over")
            .Lines("start -> review", "review.done -> over")
            .With("class", "\"C\"")
            .With("subject", "\"member\"")
            .Drawn();

    [Fact]
    public void Under_inspection_there_is_no_letter_and_nobody_says_why_concluded_the_same_request_goes_on()
    {
        var province = new AProvince("2027-01-11", null, [Restricted, Shipped.Definition("transfer")]);
        var review = province.About("test", Fifth);
        var transfer = province.About("transfer", Fifth);
        province.Does(transfer, "request", data: To(SceneTree.OtherCell, "2027-01-11")).Does(transfer, "self-review");
        Sentence(province.Tries(transfer, "letter")).ShouldBe("Cần trao đổi với đảng ủy cơ sở trước khi tiếp tục.");
        province.Does(review, "review").Does(transfer, "letter").Does(transfer, "reception");
        transfer.State.Outcome.ShouldBe("transferred");
    }

    [Fact]
    public void Who_goes_in_a_circle_is_counted_by_one_cell_on_each_day()
    {
        var province = new AProvince("2027-01-11", null, "transfer");
        Moves(province, Fifth, SceneTree.OtherCell, "2027-01-11");
        Moves(province.On("2027-02-01"), Fifth, SceneTree.OtherCommuneCell, "2027-02-01");
        Moves(province.On("2027-03-01"), Fifth, SceneTree.Cell, "2027-03-01");
        (string Day, OrganisationId Cell)[] days =
        [
            ("2027-01-10", SceneTree.Cell),
            ("2027-01-11", SceneTree.OtherCell),
            ("2027-01-31", SceneTree.OtherCell),
            ("2027-02-01", SceneTree.OtherCommuneCell),
            ("2027-02-28", SceneTree.OtherCommuneCell),
            ("2027-03-01", SceneTree.Cell),
        ];
        foreach (var (day, cell) in days)
            province.CountedBy(Fifth, day).ShouldBe([cell], day);
        Counted
            .FirstDayWithout(
                province.Simulated.Register.History(Fifth),
                province.Simulated.Organisations,
                province.Simulated.Now
            )
            .ShouldBeNull();
    }

    [Fact]
    public void Received_by_two_cells_on_one_day_the_last_one_counts_him()
    {
        var province = new AProvince("2027-01-11", null, "transfer");
        Moves(province, Fifth, SceneTree.OtherCell, "2027-01-11");
        Moves(province, Fifth, SceneTree.OtherCommuneCell, "2027-01-11");
        province.CountedBy(Fifth, "2027-01-11").ShouldBe([SceneTree.OtherCommuneCell]);
        province.CountedBy(Fifth, "2027-01-10").ShouldBe([SceneTree.Cell]);
    }

    [Fact]
    public void A_second_transfer_and_one_to_his_own_cell_are_refused()
    {
        var province = new AProvince("2027-01-11", null, "transfer");
        var transfer = province.About("transfer", Fifth);
        Sentence(province.Tries(transfer, "request", data: To(SceneTree.Cell, "2027-01-11")))
            .ShouldBe("Đảng viên 0005 đang sinh hoạt ở chính chi bộ này.");
        Should
            .Throw<InvalidOperationException>(() => province.About("transfer", Fifth))
            .Message.ShouldContain("chưa kết thúc");
    }

    [Fact]
    public void A_transfer_by_the_examples_of_its_forms_leads_to_another_cell_of_the_commune()
    {
        var province = new AProvince("2027-01-11", null, "transfer");
        var transfer = province.About("transfer", Fifth);
        province.Goes(transfer, "transferred");
        transfer.State.Outcome.ShouldBe("transferred");
        province.CountedBy(Fifth, "2027-01-11").ShouldNotContain(SceneTree.Cell);
    }

    [Fact]
    public void What_is_under_way_about_him_goes_along_its_days_unchanged()
    {
        var province = new AProvince("2027-01-11", null, "transfer", "exemption");
        var exemption = province.About("exemption", Fifth);
        province.Does(exemption, "request");
        Moves(province, Fifth, SceneTree.OtherCell, "2027-01-11");
        exemption.State.Organisation.ShouldBe(SceneTree.OtherCell);
        exemption.WorkItemOf("cell-vote")!.Assignees.ShouldAllBe(one => one.Organisation == SceneTree.OtherCell);
    }

    [Fact]
    public void Who_leaves_the_commune_leaves_its_committee()
    {
        var province = new AProvince("2027-01-11", null, "transfer");
        var directory = province.Simulated.Organisations;
        province.Simulated.Reorganise(
            directory.With(
                new TreeChange(
                    [],
                    [],
                    [
                        new BodyMember(
                            SceneTree.Commune,
                            Bodies.FullCommittee,
                            Fifth,
                            "Đảng viên 0005",
                            Day("2025-05-15")
                        ),
                    ]
                )
            ),
            "–"
        );
        Moves(province, Fifth, SceneTree.OtherCommuneCell, "2027-01-11");
        (Sits("2027-01-10"), Sits("2027-01-11")).ShouldBe((true, false));
        bool Sits(string day) =>
            province
                .Simulated.Organisations.Body(SceneTree.Commune, Bodies.FullCommittee, Day(day))
                .Any(seat => seat.Person == Fifth);
    }

    [Fact]
    public void Three_months_missed_in_one_year_are_suggested_two_and_one_in_two_years_are_not()
    {
        string[] Suggested(string clock, params string[] missed)
        {
            var province = new AProvince(clock, null, "removal");
            foreach (var day in missed)
                province.Simulated.Register.Note(
                    Fifth,
                    null,
                    new RegisterRecord(
                        0,
                        RecordKinds.Absence,
                        Day(day),
                        null,
                        JsonSerializer.SerializeToElement(new { })
                    )
                );
            var record = province.Simulated.Register.Member(Fifth, province.Simulated.Today, province.Simulated.Now)!;
            return
            [
                .. province
                    .Simulated.SuggestedAbout(
                        "removal",
                        new Subject(Subject.Member, Fifth, null, record.Name) { Facts = SubjectFacts.Of(record) },
                        record.Cell
                    )
                    .Select(one => one.Words.Vi),
            ];
        }
        Suggested("2027-06-05", "2027-01-03", "2027-03-03").ShouldBeEmpty();
        Suggested("2027-06-05", "2027-01-03", "2027-03-03", "2027-06-03")
            .ShouldHaveSingleItem()
            .ShouldContain("vắng sinh hoạt 3 tháng");
        Suggested("2027-01-05", "2026-11-03", "2026-12-03", "2027-01-03").ShouldBeEmpty();
    }

    /// <summary>The commune's list of a round, with members whose decision to admit is of these days.</summary>
    private static (AProvince Province, SimulatedCase Round) Badges(
        string opens,
        params (int Official, string Decided)[] members
    )
    {
        var province = new AProvince(
            DateOnly
                .FromDayNumber(Day(opens).DayNumber - 1)
                .ToString("yyyy-MM-dd", System.Globalization.CultureInfo.InvariantCulture),
            null,
            "badge"
        );
        foreach (var (official, decided) in members)
            province.Simulated.Record(
                province.Simulated.Register.Member(
                    SceneTree.Official(official),
                    Day("2020-01-01"),
                    province.Simulated.Now
                )! with
                {
                    DecisionDate = Day(decided),
                },
                Day("2011-01-19")
            );
        province.On(opens);
        return (province, province.Simulated.Cases.Single(one => one.State.Subject.Organisation == SceneTree.Commune));
    }

    private static int[] Listed(AProvince province, SimulatedCase round, string step = "badge-list") =>
        [
            .. Value
                .At(province.Simulated.Look(round, round.WorkItemOf(step)!.Id, Actor.Clock).Prefill, "rows")
                .Items.OfType<ObjectValue>()
                .Select(row => (int)Value.At(row.Json, "member").Number!.Value),
        ];

    [Fact]
    public void Thirty_years_on_the_day_of_the_round_are_in_it_and_a_day_later_in_the_next()
    {
        var (may, round) = Badges("2027-02-18", (5, "1997-05-19"), (6, "1997-05-20"));
        Listed(may, round).ShouldBe([5]);
        var (september, next) = Badges("2027-06-04", (5, "1997-05-19"), (6, "1997-05-20"));
        Listed(september, next).ShouldBe([6]);
    }

    [Fact]
    public void Who_is_gravely_ill_may_have_it_a_year_early_and_not_a_day_more()
    {
        var (province, round) = Badges("2027-02-18", (5, "1997-05-19"), (6, "1998-05-19"), (7, "1998-05-20"));
        Sentence(province.Tries(round, "badge-list", data: new { rows = new[] { new { member = 6, milestone = 30 } } }))
            .ShouldBe(
                "Đồng chí này chưa đủ tuổi Đảng trong đợt này; bệnh nặng hoặc truy tặng thì ghi ở “Trường hợp riêng”."
            );
        object With(int ill) =>
            new
            {
                rows = new object[]
                {
                    new { member = 5, milestone = 30 },
                    new
                    {
                        member = ill,
                        milestone = 30,
                        early = "ill",
                    },
                },
            };
        Sentence(province.Tries(round, "badge-list", data: With(7)))
            .ShouldStartWith("Bệnh nặng được xét sớm nhiều nhất 12 tháng");
        province.Does(round, "badge-list", data: With(6));
    }

    [Fact]
    public void Who_has_died_may_have_it_a_year_early_by_the_day_of_his_admission()
    {
        var (province, round) = Badges("2027-02-18", (5, "1997-05-19"));
        province.Simulated.Record(
            province.Simulated.Register.Member(SceneTree.Official(6), Day("2027-01-01"), province.Simulated.Now)! with
            {
                State = MemberStates.Deceased,
            },
            Day("2027-01-10")
        );
        object With(string? admitted) =>
            new
            {
                rows = new object[]
                {
                    new { member = 5, milestone = 30 },
                    new
                    {
                        member = 6,
                        milestone = 30,
                        early = "posthumous",
                        admittedOn = admitted,
                    },
                },
            };
        foreach (var admitted in new[] { "1998-05-20", null })
            Sentence(province.Tries(round, "badge-list", data: With(admitted)))
                .ShouldBe("Truy tặng được xét sớm nhiều nhất 12 tháng; ghi ngày quyết định kết nạp để tính tuổi Đảng.");
        province
            .Does(round, "badge-list", data: With("1998-05-19"))
            .Goes(round, "decision")
            .Does(
                round,
                "decision",
                data: new
                {
                    rows = new[]
                    {
                        new
                        {
                            member = 5,
                            milestone = 30,
                            badgeNo = "0001",
                        },
                        new
                        {
                            member = 6,
                            milestone = 30,
                            badgeNo = "0002",
                        },
                    },
                }
            )
            .Does(round, "award");
        round.State.Outcome.ShouldBe("awarded");
        BadgesOf(province, 6).ShouldBe(["0002"]);
    }

    [Fact]
    public void Whom_the_inspection_commission_puts_off_is_left_out_without_a_word_and_stands_in_the_next_round()
    {
        var (province, round) = Badges("2027-02-18", (5, "1997-05-19"), (6, "1997-05-18"));
        province
            .Does(round, "badge-list")
            .Does(
                round,
                "appraisal",
                data: new
                {
                    rows = new object[]
                    {
                        new
                        {
                            member = 5,
                            milestone = 30,
                            obstacle = "not-yet",
                        },
                        new { member = 6, milestone = 30 },
                    },
                }
            )
            .Goes(round, "decision");
        Listed(province, round, "decision").ShouldBe([6]);
        province
            .Does(
                round,
                "decision",
                data: new
                {
                    rows = new[]
                    {
                        new
                        {
                            member = 6,
                            milestone = 30,
                            badgeNo = "0001",
                        },
                    },
                }
            )
            .Does(round, "award");
        BadgesOf(province, 5).ShouldBeEmpty();
        var next = province
            .On("2027-06-04")
            .Simulated.Cases.Last(one => one.State.Subject.Organisation == SceneTree.Commune);
        Listed(province, next).ShouldBe([5]);
    }

    [Fact]
    public void Where_nobody_is_due_the_list_waits_for_who_is_gravely_ill_and_then_closes_itself()
    {
        var (province, round) = Badges("2027-02-18", (6, "1998-05-19"));
        Listed(province, round).ShouldBeEmpty();
        province.On("2027-03-10");
        round.State.IsClosed.ShouldBeFalse();
        province.On("2027-03-11");
        round.State.Outcome.ShouldBe("none-due");

        var (other, open) = Badges("2027-02-18", (6, "1998-05-19"));
        other.Does(
            open,
            "badge-list",
            data: new
            {
                rows = new[]
                {
                    new
                    {
                        member = 6,
                        milestone = 30,
                        early = "ill",
                    },
                },
            }
        );
        open.WorkItemOf("appraisal").ShouldNotBeNull();
    }

    private static string[] BadgesOf(AProvince province, int official) =>
        [
            .. province
                .Simulated.Register.Records(RecordKinds.Badge, SceneTree.Official(official), null)
                .Select(badge => Value.At(badge.Data, "number").Print()),
        ];

    [Fact]
    public void There_is_no_badge_for_thirty_five_years()
    {
        var (province, round) = Badges("2027-02-18", (5, "1997-05-19"));
        Sentence(province.Tries(round, "badge-list", data: new { rows = new[] { new { member = 5, milestone = 35 } } }))
            .ShouldBe("Không có Huy hiệu cho số năm này.");
    }

    [Fact]
    public void A_badge_for_somebody_under_discipline_is_refused_at_his_row_without_telling_why()
    {
        var (province, round) = Badges("2027-02-18", (5, "1997-05-19"), (6, "1997-05-18"));
        province.Simulated.Register.Note(
            Fifth,
            null,
            new RegisterRecord(
                0,
                RecordKinds.Sanction,
                Day("2026-12-15"),
                Day("2027-12-15"),
                JsonSerializer.SerializeToElement(new { grade = "reprimand", signedOn = "2026-12-15" })
            )
        );
        province.Goes(round, "decision");
        object Signed(string on) =>
            new
            {
                signedOn = on,
                rows = new[]
                {
                    new
                    {
                        member = 5,
                        milestone = 30,
                        badgeNo = "0001",
                    },
                    new
                    {
                        member = 6,
                        milestone = 30,
                        badgeNo = "0002",
                    },
                },
            };
        var refused = province.Tries(round, "decision", data: Signed("2027-02-18")).ShouldBeOfType<Refused>().Refusal;
        refused.Errors.Keys.ShouldBe(["rows[0].member"]);
        Sentence(new Refused(refused)).ShouldBe("Cần trao đổi với Ủy ban Kiểm tra trước khi tiếp tục.");
        province.On("2027-06-16").Does(round, "decision", data: Signed("2027-06-16"));
    }
}
