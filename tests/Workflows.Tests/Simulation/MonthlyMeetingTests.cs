using System.Globalization;
using System.Text.Json.Nodes;
using Procedures.Definitions;
using Procedures.Meetings;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Simulation;

/// <summary>The shipped monthly meeting, in situations that a scenario file cannot cover. Cells meet on the 3rd.</summary>
public sealed class MonthlyMeetingTests
{
    private const string Monthly = "cell-meeting";
    private static readonly OrganisationId New = new(20);

    private static DateOnly Day(string day) => DateOnly.ParseExact(day, "yyyy-MM-dd", CultureInfo.InvariantCulture);

    private static SimulatedProvince Province(string clock, ScenarioScene? scene = null, params Organisation[] more)
    {
        var built = SceneTree.Build(scene ?? new(), Shipped.Tables);
        var province = new SimulatedProvince(
            built with
            {
                Organisations = built.Organisations.With(new TreeChange([.. more], [], [])),
            },
            [Shipped.Definition(Monthly)],
            Instant.StartOf(Day(clock)) + TimeSpan.FromHours(8)
        );
        province.AdvanceTo(Day(clock));
        return province;
    }

    private static Organisation Founded(string on) =>
        new(
            New,
            "20",
            "Chi bộ mới",
            "New cell",
            Dated.Since<OrganisationId?>(SceneTree.Grassroots, Day(on)),
            Dated.Since(OrganisationTypes.Cell, Day(on)),
            [],
            "rural",
            Day(on)
        );

    private static SimulatedCase[] Of(SimulatedProvince province, OrganisationId cell) =>
        [.. province.Cases.Where(@case => @case.State.Subject.Organisation == cell)];

    [Theory]
    [InlineData("2027-01-10", "2027-01")]
    [InlineData("2027-01-17", "2027-01")]
    [InlineData("2027-01-18", "2027-02")]
    [InlineData("2027-01-20", "2027-02")]
    public void A_new_cell_owes_a_meeting_from_its_first_month_with_fifteen_days(string founded, string first)
    {
        var province = Province("2027-01-04", null, Founded(founded));
        province.AdvanceTo(Day("2027-01-31"));
        Of(province, New).Select(@case => @case.State.Occasion!.Period!.Id).Min(StringComparer.Ordinal).ShouldBe(first);
    }

    [Fact]
    public void A_cell_dissolved_during_a_month_owes_no_meeting_for_it()
    {
        var province = Province("2027-01-04", null, Founded("2020-01-01"));
        province.AdvanceTo(Day("2027-01-12"));
        province.Reorganise(
            province.Organisations.With(
                new TreeChange([province.Organisations.Get(New) with { Dissolved = Day("2027-01-11") }], [], [])
            ),
            "Giải thể"
        );
        province.AdvanceTo(Day("2027-02-13"));
        Of(province, New).ShouldHaveSingleItem().State.Outcome.ShouldBe(PeriodEnds.OutOfScope);
        var owed = province
            .Cases.Where(@case => @case.State is { Outcome: not PeriodEnds.OutOfScope, Occasion.Period.Id: "2027-01" })
            .Select(@case => new PeriodMeeting(
                @case.State.Subject.Organisation!.Value,
                "2027-01",
                @case.State.Outcome
            ));
        MeetingRhythm.From(owed, ["2027-01"]).Owing.ShouldNotContain(cell => cell.Cell == New);
    }

    [Fact]
    public void A_grassroots_cell_gets_a_monthly_meeting_case()
    {
        var province = Province("2026-01-05", new ScenarioScene { Kind = "grassroots-cell" });
        province.Organisations.TypeAt(SceneTree.Cell, Day("2026-01-23")).ShouldBe(OrganisationTypes.GrassrootsCell);
        province.AdvanceTo(Day("2026-01-23"));
        Of(province, SceneTree.Cell).Select(@case => @case.State.Occasion!.Period!.Id).ShouldContain("2026-02");
    }

    [Theory]
    [InlineData("online", OrganisationFlags.OnlineMeeting, "Chi bộ chưa được cho phép họp trực tuyến.")]
    [InlineData("groups", OrganisationFlags.PartyGroups, "Chi bộ chưa có tổ đảng để họp theo tổ.")]
    public void Meeting_online_or_in_groups_needs_consent_by_the_meeting_date(string way, string flag, string refused)
    {
        // only a cell of 50 may meet in groups: 03-HD/TW, II.1.2
        var province = Province("2027-01-04", new(Officials: 50));
        var january = Of(province, SceneTree.Cell).Single(@case => @case.State.Occasion!.Period!.Id == "2027-01");
        var cell = province.Organisations.Get(SceneTree.Cell);
        // from the day after the meeting: too late for it
        province.Reorganise(
            province.Organisations.With(new TreeChange([cell with { Flags = [new(flag, Day("2027-01-04"))] }], [], [])),
            "Đồng ý"
        );
        Holds(province, january, way)
            .ShouldBeOfType<Refused>()
            .Refusal.Errors["way"]
            .ShouldHaveSingleItem()
            .Vi.ShouldBe(refused);
        province.Reorganise(
            province.Organisations.With(new TreeChange([cell with { Flags = [new(flag, Day("2027-01-03"))] }], [], [])),
            "Đồng ý"
        );
        Holds(province, january, way).ShouldBeOfType<Accepted>();
    }

    [Fact]
    public void Consecutive_absences_are_counted_across_months()
    {
        var province = Province("2027-01-04");
        foreach (
            var (month, on) in new[] { ("2027-01", "2027-01-04"), ("2027-02", "2027-02-03"), ("2027-03", "2027-03-03") }
        )
        {
            province.AdvanceTo(Day(on));
            var meeting = Of(province, SceneTree.Cell).Single(@case => @case.State.Occasion!.Period!.Id == month);
            province
                .Complete(
                    meeting,
                    "meeting",
                    new ExampleWork
                    {
                        Data = new()
                        {
                            ["meetingDate"] = on,
                            ["rest"] = "present",
                            ["allInFavour"] = true,
                            ["roll"] = new JsonArray(
                                new JsonObject
                                {
                                    ["member"] = province
                                        .Register.Roll(SceneTree.Cell, Day(on), province.Now)[^1]
                                        .Person.Value,
                                    ["state"] = "absent",
                                }
                            ),
                        },
                    }
                )
                .ShouldBeOfType<Accepted>();
        }
        var march = Of(province, SceneTree.Cell).Single(@case => @case.State.Occasion!.Period!.Id == "2027-03");
        Value.GetValue(march.State.Visits["meeting"].Record!.Value, "longestAbsence").Whole.ShouldBe(3);
    }

    [Fact]
    public void A_conference_to_which_nobody_came_from_the_cells_below_may_not_decide()
    {
        // the committee's members all belong to the cell of the offices
        var drawn = new AProcedure()
            .Node("start", "Elsa.Start")
            .Node(
                "meeting",
                "Procedures.Meeting",
                """{ "who": [ { "role": "cell-secretary", "of": "cell" } ], "body": { "kind": "full-committee", "of": "grassroots" }, "represented": "quorum.meeting" }"""
            )
            .Finish("held")
            .Finish("not-held")
            .Lines("start -> meeting", "meeting.held -> held", "meeting.not-held -> not-held")
            .Build();
        var conference = new ASimulatedCase(drawn);
        conference
            .Province.Complete(conference.Case, "meeting")
            .ShouldBeOfType<Accepted>()
            .Answer.ShouldBe(
                new Answer(
                    "no-meeting",
                    new(
                        "Cần có người dự của 2/2 tổ chức trực thuộc; mới có 0, thiếu 2: không đủ điều kiện họp.",
                        "No quorum: 0 of 2 organisations represented, 2 needed (2 short)."
                    )
                )
            );
    }

    [Fact]
    public void An_invitation_for_a_date_in_another_month_is_refused()
    {
        var province = Province("2026-12-24");
        var january = Of(province, SceneTree.Cell).Single(@case => @case.State.Occasion!.Period!.Id == "2027-01");
        var late = new ExampleWork { Data = new() { ["plannedOn"] = "2027-02-02" } };
        province
            .Complete(january, "meeting", late)
            .ShouldBeOfType<Refused>()
            .Refusal.Errors["plannedOn"]
            .ShouldHaveSingleItem()
            .Vi.ShouldBe("Ngày họp 02/02/2027 không thuộc kỳ tháng 1/2027.");
        province.Complete(january, "meeting").ShouldBeOfType<Accepted>();
    }

    /// <summary>The meeting of 3 January, all present.</summary>
    private static Decision Holds(SimulatedProvince province, SimulatedCase @case, string way) =>
        province.Complete(
            @case,
            "meeting",
            new ExampleWork
            {
                Data = new() { ["meetingDate"] = "2027-01-03", ["way"] = way },
            }
        );
}
