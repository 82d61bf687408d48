using System.Text.Json;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Simulation;
using static Procedures.Workflows.Tests.Scenarios.AProvince;

namespace Procedures.Workflows.Tests.Scenarios;

/// <summary>Transfers, removals and badges that involve several cases or existing register entries.</summary>
[Trait("group", "slow")]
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

    /// <summary>A restricted procedure with the default id, "test".</summary>
    private static Definition Restricted =>
        new AProcedure()
            .Node("start", "Elsa.Start")
            .Task("review")
            .Finish("over")
            .Lines("start -> review", "review.done -> over")
            .With("class", "\"C\"")
            .With("subject", "\"member\"")
            .Build();

    [Fact]
    public void A_restricted_case_blocks_a_transfer_letter_with_a_neutral_message_until_it_ends()
    {
        var province = new AProvince("2027-01-11", null, [Restricted, Shipped.Definition("transfer")]);
        var review = province.About("test", Fifth);
        var transfer = province.About("transfer", Fifth);
        province.Does(transfer, "request", data: To(SceneTree.OtherCell, "2027-01-11")).Does(transfer, "self-review");
        RefusalText(province.Tries(transfer, "letter")).ShouldBe("Cần trao đổi với đảng ủy cơ sở trước khi tiếp tục.");
        province.Does(review, "review").Does(transfer, "letter").Does(transfer, "reception");
        transfer.State.Outcome.ShouldBe("transferred");
    }

    /// <summary>294-QĐ/TW, 6.3.1đ bars only a permanent transfer.</summary>
    [Fact]
    public void A_restricted_case_does_not_block_a_temporary_transfer()
    {
        var province = new AProvince("2027-01-11", null, [Restricted, Shipped.Definition("transfer")]);
        province.About("test", Fifth);
        var transfer = province.About("transfer", Fifth);
        province
            .Does(transfer, "request", data: new { kind = "temporary", until = "2027-06-30" })
            .Does(transfer, "self-review")
            .Does(transfer, "letter");
        transfer.WorkItemOf("reception").ShouldNotBeNull();
    }

    [Fact]
    public void A_guest_is_on_the_list_of_the_host_but_counted_at_home()
    {
        var province = new AProvince("2027-01-11", null, "transfer");
        var transfer = province.About("transfer", Fifth);
        var stay = new
        {
            kind = "temporary",
            toCell = SceneTree.OtherCell.Value,
            until = "2027-06-30",
        };
        var before = province.MembersOf(SceneTree.OtherCell, "2027-01-11");

        province
            .Does(transfer, "request", data: stay)
            .Does(transfer, "self-review")
            .Does(transfer, "letter")
            .Does(transfer, "reception");

        province.MembersOf(SceneTree.OtherCell, "2027-01-11").ShouldBe(before + 1);
        province.CountedBy(Fifth, "2027-01-11").ShouldBe([SceneTree.Cell]);
    }

    [Fact]
    public void A_member_who_transfers_away_and_back_is_counted_by_one_cell_on_each_day()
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
            .FirstDayWithoutCell(
                province.Simulated.Register.History(Fifth),
                province.Simulated.Organisations,
                province.Simulated.Now
            )
            .ShouldBeNull();
    }

    [Fact]
    public void After_two_transfers_on_one_day_the_last_cell_counts_the_member()
    {
        var province = new AProvince("2027-01-11", null, "transfer");
        Moves(province, Fifth, SceneTree.OtherCell, "2027-01-11");
        Moves(province, Fifth, SceneTree.OtherCommuneCell, "2027-01-11");
        province.CountedBy(Fifth, "2027-01-11").ShouldBe([SceneTree.OtherCommuneCell]);
        province.CountedBy(Fifth, "2027-01-10").ShouldBe([SceneTree.Cell]);
    }

    [Fact]
    public void A_second_transfer_and_one_to_the_current_cell_are_refused()
    {
        var province = new AProvince("2027-01-11", null, "transfer");
        var transfer = province.About("transfer", Fifth);
        RefusalText(province.Tries(transfer, "request", data: To(SceneTree.Cell, "2027-01-11")))
            .ShouldBe("Đảng viên 0005 đang sinh hoạt ở chính chi bộ này.");
        Should
            .Throw<InvalidOperationException>(() => province.About("transfer", Fifth))
            .Message.ShouldContain("chưa kết thúc");
    }

    [Fact]
    public void A_transfer_with_example_values_completes_and_the_old_cell_no_longer_counts_the_member()
    {
        var province = new AProvince("2027-01-11", null, "transfer");
        var transfer = province.About("transfer", Fifth);
        province.RunsTo(transfer, "transferred");
        transfer.State.Outcome.ShouldBe("transferred");
        province.CountedBy(Fifth, "2027-01-11").ShouldNotContain(SceneTree.Cell);
    }

    [Fact]
    public void An_open_case_moves_with_a_transferred_member()
    {
        var province = new AProvince("2027-01-11", null, "transfer", "exemption");
        var exemption = province.About("exemption", Fifth);
        province.Does(exemption, "request");
        Moves(province, Fifth, SceneTree.OtherCell, "2027-01-11");
        exemption.State.Organisation.ShouldBe(SceneTree.OtherCell);
        exemption
            .WorkItemOf("cell-vote")!
            .Assignees.ShouldAllBe(assignee => assignee.Organisation == SceneTree.OtherCell);
    }

    [Fact]
    public void A_member_who_leaves_the_commune_leaves_its_committee()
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
    public void Removal_is_suggested_only_after_three_missed_months_in_one_calendar_year()
    {
        string[] Suggested(string clock, params string[] missed)
        {
            var province = new AProvince(clock, null, "removal");
            foreach (var day in missed)
                province.Simulated.Register.AddRecord(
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
                        new Subject(Subject.Member, Fifth, null, record.Name) { Facts = SubjectFacts.From(record) },
                        record.Cell
                    )
                    .Select(suggestion => suggestion.Words.Vi),
            ];
        }
        Suggested("2027-06-05", "2027-01-03", "2027-03-03").ShouldBeEmpty();
        Suggested("2027-06-05", "2027-01-03", "2027-03-03", "2027-06-03")
            .ShouldHaveSingleItem()
            .ShouldContain("vắng sinh hoạt 3 tháng");
        Suggested("2027-01-05", "2026-11-03", "2026-12-03", "2027-01-03").ShouldBeEmpty();
    }

    /// <summary>Opens the commune's badge round, with members admitted on the given dates.</summary>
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
        return (
            province,
            province.Simulated.Cases.Single(@case => @case.State.Subject.Organisation == SceneTree.Commune)
        );
    }

    private static int[] Listed(AProvince province, SimulatedCase round, string step = "badge-list") =>
        [
            .. Value
                .GetValue(
                    province.Simulated.PreviewTask(round, round.WorkItemOf(step)!.Id, Actor.Clock).Prefill,
                    "rows"
                )
                .Items.OfType<ObjectValue>()
                .Select(row => (int)Value.GetValue(row.Json, "member").Number!.Value),
        ];

    [Fact]
    public void An_anniversary_on_the_award_date_is_in_that_round_and_a_day_later_in_the_next()
    {
        var (may, round) = Badges("2027-02-18", (5, "1997-05-19"), (6, "1997-05-20"));
        Listed(may, round).ShouldBe([5]);
        var (september, next) = Badges("2027-06-04", (5, "1997-05-19"), (6, "1997-05-20"));
        Listed(september, next).ShouldBe([6]);
    }

    [Fact]
    public void A_gravely_ill_member_may_get_the_badge_at_most_a_year_early()
    {
        var (province, round) = Badges("2027-02-18", (5, "1997-05-19"), (6, "1998-05-19"), (7, "1998-05-20"));
        RefusalText(
                province.Tries(round, "badge-list", data: new { rows = new[] { new { member = 6, milestone = 30 } } })
            )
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
        RefusalText(province.Tries(round, "badge-list", data: With(7)))
            .ShouldStartWith("Bệnh nặng được xét sớm nhiều nhất 12 tháng");
        province.Does(round, "badge-list", data: With(6));
    }

    [Fact]
    public void A_posthumous_badge_may_be_at_most_a_year_early_and_needs_the_admission_date()
    {
        var (province, round) = Badges("2027-02-18", (5, "1997-05-19"), (6, "1998-05-19"));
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
            RefusalText(province.Tries(round, "badge-list", data: With(admitted)))
                .ShouldBe("Truy tặng được xét sớm nhiều nhất 12 tháng; ghi ngày quyết định kết nạp để tính tuổi Đảng.");
        province
            .Does(round, "badge-list", data: With("1998-05-19"))
            .RunsTo(round, "decision")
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
    public void A_member_deferred_by_the_inspection_commission_moves_to_the_next_round()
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
            .RunsTo(round, "decision");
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
            .Simulated.Cases.Last(@case => @case.State.Subject.Organisation == SceneTree.Commune);
        Listed(province, next).ShouldBe([5]);
    }

    [Fact]
    public void An_empty_round_stays_open_for_early_awards_and_then_closes_automatically()
    {
        var (province, round) = Badges("2027-02-18", (6, "1998-05-19"));
        Listed(province, round).ShouldBeEmpty();
        province.On("2027-03-10");
        round.State.IsClosed.ShouldBeFalse();
        province.On("2027-03-11");
        round.State.Outcome.ShouldBe("none-due");

        var (secondProvince, open) = Badges("2027-02-18", (6, "1998-05-19"));
        secondProvince.Does(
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
                .Select(badge => Value.GetValue(badge.Data, "number").Print()),
        ];

    [Fact]
    public void There_is_no_badge_for_thirty_five_years()
    {
        var (province, round) = Badges("2027-02-18", (5, "1997-05-19"));
        RefusalText(
                province.Tries(round, "badge-list", data: new { rows = new[] { new { member = 5, milestone = 35 } } })
            )
            .ShouldBe("Không có Huy hiệu cho số năm này.");
    }

    [Fact]
    public void A_badge_for_a_sanctioned_member_is_refused_with_a_neutral_message()
    {
        var (province, round) = Badges("2027-02-18", (5, "1997-05-19"), (6, "1997-05-18"));
        province.Simulated.Register.AddRecord(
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
        province.RunsTo(round, "decision");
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
        RefusalText(new Refused(refused)).ShouldBe("Cần trao đổi với Ủy ban Kiểm tra trước khi tiếp tục.");
        // a reprimand delays a badge by six months, although it stays in force for twelve
        province.On("2027-06-16").Does(round, "decision", data: Signed("2027-06-16"));
    }
}
