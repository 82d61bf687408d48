using System.Globalization;
using System.Text.Json;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Simulation;

/// <summary>
/// The regular meeting of every cell: automatic opening and closing, and late entry. Cells meet on the 3rd; Tết is from
/// 5 to 11 February 2027.
/// </summary>
public sealed class PeriodTests
{
    private const string Meeting = """
        { "who": [ { "role": "cell-secretary", "of": "cell" } ], "openings": [ {
          "organisations": { "field": "organisation.type", "op": "is", "value": "cell" }, "every": "month", "planned": { "dayOfPeriod": "organisation.meetingDay" },
          "on": { "lastWorkingDayOnOrBefore": { "addDays": [ "period.planned", { "rule": "meeting.open-before" } ] } }, "closes": { "addWorkingDays": [ "period.end", { "rule": "recurring.entry-grace" } ] },
          "minDays": "recurring.min-days", "alert": { "after": "recurring.alert-after", "to": [ { "role": "committee-secretary", "of": "grassroots" } ] } } ] }
        """;

    private static Definition Drawn { get; } =
        new AProcedure()
            .With("subject", "\"organisation\"")
            .With("start", Meeting)
            .Node("start", "Elsa.Start")
            .Step(
                "meeting",
                """ "eventDate": "meetingDate", "fields": [ { "id": "meetingDate", "type": "date", "vi": "Ngày họp", "en": "The meeting of", "required": true } ] """,
                "held"
            )
            .Finish("held")
            .Lines("start -> meeting", "meeting.held -> held")
            .Build();

    private static DateOnly Day(string day) => DateOnly.ParseExact(day, "yyyy-MM-dd", CultureInfo.InvariantCulture);

    private static SimulatedProvince Province(string clock, params Organisation[] more)
    {
        var scene = SceneTree.Build(new ScenarioScene(), Shipped.Tables);
        var province = new SimulatedProvince(
            scene with
            {
                Organisations = scene.Organisations.With(new TreeChange([.. more], [], [])),
            },
            [Drawn],
            Instant.StartOf(Day(clock)) + TimeSpan.FromHours(8)
        );
        province.AdvanceTo(Day(clock));
        return province;
    }

    private static Organisation NewCell(int id, string founded) =>
        new(
            new(id),
            $"{id}",
            $"Chi bộ mới {id}",
            $"New cell {id}",
            Dated.Since<OrganisationId?>(SceneTree.Grassroots, Day(founded)),
            Dated.Since(OrganisationTypes.Cell, Day(founded)),
            [],
            "rural",
            Day(founded)
        );

    private static SimulatedCase? Of(SimulatedProvince province, OrganisationId cell, string period) =>
        province.Cases.SingleOrDefault(@case =>
            @case.State.Subject.Organisation == cell && @case.State.Occasion?.Period?.Id == period
        );

    private static Decision Enters(SimulatedProvince province, SimulatedCase @case, string on) =>
        province.Handle(
            @case,
            new CompleteWorkItem(
                @case.WorkItemOf("meeting")!.Id,
                null,
                "held",
                JsonElement.Parse($$"""{ "meetingDate": "{{on}}" }"""),
                System.Collections.Immutable.ImmutableSortedDictionary<string, DossierTick>.Empty,
                null,
                null
            )
            {
                By = ASimulatedCase.Secretary,
            }
        );

    [Fact]
    public void January_is_planned_for_the_third_and_opens_ten_days_before_once_for_every_cell()
    {
        var province = Province("2026-12-21");
        province.AdvanceTo(Day("2026-12-23"));
        Of(province, SceneTree.Cell, "2027-01").ShouldBeNull();
        province.AdvanceTo(Day("2026-12-24"));
        var january = Of(province, SceneTree.Cell, "2027-01").ShouldNotBeNull();
        (january.State.Occasion!.Planned, january.State.Occasion.Closes).ShouldBe(
            (Day("2027-01-03"), Day("2027-02-12"))
        );
        province.AdvanceTo(Day("2026-12-30"));
        province.Cases.Count(@case => @case.State.Occasion!.Period!.Id == "2027-01").ShouldBe(4);
    }

    [Fact]
    public void February_opens_on_the_working_day_before_a_weekend()
    {
        var province = Province("2027-01-04");
        province.AdvanceTo(Day("2027-01-21"));
        Of(province, SceneTree.Cell, "2027-02").ShouldBeNull();
        province.AdvanceTo(Day("2027-01-22"));
        Of(province, SceneTree.Cell, "2027-02").ShouldNotBeNull().State.Occasion!.Planned.ShouldBe(Day("2027-02-03"));
    }

    [Fact]
    public void A_second_case_for_a_period_is_refused_with_the_number_of_the_first()
    {
        var province = Province("2027-01-04");
        var refusal = province
            .Open(
                "test",
                SceneTree.Cell,
                new Subject(Subject.OrganisationKind, null, SceneTree.Cell, ""),
                ASimulatedCase.Secretary
            )
            .Decision.ShouldBeOfType<Refused>()
            .Refusal;
        refusal.Sentence.Vi.ShouldBe(
            $"Kỳ tháng 1/2027 của Chi bộ Mẫu 01 đã có hồ sơ {Of(province, SceneTree.Cell, "2027-01")!.State.Number}."
        );
    }

    [Fact]
    public void An_unentered_meeting_closes_automatically_two_misses_alert_once_and_late_entry_counts()
    {
        var province = Province("2027-01-01");
        var january = Of(province, SceneTree.Cell, "2027-01")!;
        province.AdvanceTo(Day("2027-02-12"));
        january.State.IsClosed.ShouldBeFalse();
        province.AdvanceTo(Day("2027-02-13"));
        january.State.Outcome.ShouldBe(PeriodEnds.NoEntry);
        province.AdvanceTo(Day("2027-03-05"));
        var february = Of(province, SceneTree.Cell, "2027-02")!;
        february.State.IsClosed.ShouldBeFalse();
        Alerts().ShouldBe(0);
        province.AdvanceTo(Day("2027-03-08"));
        february.State.Outcome.ShouldBe(PeriodEnds.NoEntry);
        Alerts().ShouldBe(1);

        province.Handle(january, new Reopen { By = ASimulatedCase.Secretary }).ShouldBeOfType<Accepted>();
        Enters(province, january, "2027-01-28").ShouldBeOfType<Accepted>();
        (january.State.Outcome, january.State.EnteredLater).ShouldBe(("held", true));
        province
            .Handle(january, new Reopen { By = ASimulatedCase.Secretary })
            .ShouldBeOfType<Refused>()
            .Refusal.Code.ShouldBe("case-closed");
        province.AdvanceTo(Day("2027-04-08"));
        Alerts().ShouldBe(2, "February and March are two in a row again");

        int Alerts() =>
            province.Mails.Count(mail =>
                mail.Case.State.Subject.Organisation == SceneTree.Cell && mail.Of == Deadline.Closing
            );
    }

    [Fact]
    public void A_meeting_of_another_month_is_refused_with_its_day_and_the_period()
    {
        var province = Province("2027-01-04");
        province.AdvanceTo(Day("2027-02-04"));
        var refusal = Enters(province, Of(province, SceneTree.Cell, "2027-01")!, "2027-02-03")
            .ShouldBeOfType<Refused>()
            .Refusal;
        refusal
            .Errors["meetingDate"]
            .ShouldHaveSingleItem()
            .Vi.ShouldBe("Ngày họp 03/02/2027 không thuộc kỳ tháng 1/2027.");
    }

    [Theory]
    [InlineData("2027-01-10", "2027-01")]
    [InlineData("2027-01-17", "2027-01")]
    [InlineData("2027-01-18", "2027-02")]
    [InlineData("2027-01-20", "2027-02")]
    public void A_new_cell_owes_a_meeting_from_its_first_month_with_fifteen_days(string founded, string first)
    {
        var province = Province("2027-01-04", NewCell(20, founded));
        province.AdvanceTo(Day("2027-01-31"));
        province
            .Cases.Where(@case => @case.State.Subject.Organisation == new OrganisationId(20))
            .Select(@case => @case.State.Occasion!.Period!.Id)
            .Min(StringComparer.Ordinal)
            .ShouldBe(first);
    }

    [Fact]
    public void The_month_in_which_a_cell_is_dissolved_is_out_of_scope()
    {
        var province = Province("2027-01-04", NewCell(20, "2020-01-01"));
        var january = Of(province, new(20), "2027-01").ShouldNotBeNull();
        province.AdvanceTo(Day("2027-01-12"));
        province.Reorganise(
            province.Organisations.With(
                new TreeChange([province.Organisations.Get(new(20)) with { Dissolved = Day("2027-01-11") }], [], [])
            ),
            "Giải thể"
        );
        province.AdvanceTo(Day("2027-02-15"));
        january.State.Outcome.ShouldBe(PeriodEnds.OutOfScope);
        Of(province, new(20), "2027-02").ShouldBeNull();
    }

    [Fact]
    public void Merged_cells_owe_nothing_for_the_month_from_which_the_new_one_meets()
    {
        var province = Province("2027-03-22", NewCell(20, "2020-01-01"), NewCell(21, "2020-01-01"));
        province.AdvanceTo(Day("2027-03-25"));
        var april = new[] { 20, 21 }.Select(id => Of(province, new(id), "2027-04").ShouldNotBeNull()).ToArray();
        province.AdvanceTo(Instant.StartOf(Day("2027-04-01")));
        var merged = new[] { 20, 21 }.Select(id =>
            province.Organisations.Get(new(id)) with
            {
                Dissolved = Day("2027-03-31"),
                Successor = new(22),
            }
        );
        province.Reorganise(
            province.Organisations.With(new TreeChange([.. merged, NewCell(22, "2027-04-01")], [], [])),
            "Sáp nhập"
        );
        province.AdvanceTo(Day("2027-04-01"));
        april.ShouldAllBe(@case => @case.State.Outcome == PeriodEnds.OutOfScope);
        Of(province, new(22), "2027-04").ShouldNotBeNull().State.IsClosed.ShouldBeFalse();
        Of(province, new(20), "2027-03").ShouldNotBeNull().State.Organisation.ShouldBe(new(22));
    }

    // before the reform, no body is competent for a plain cell directly under a commune
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_case_that_waits_for_the_competent_body_follows_its_cell_into_a_cell_that_is_founded_later(
        bool isNobodyCompetent
    )
    {
        var @case = WaitingForCompetentBody();
        var tree = @case.Province.Organisations;
        var merged = tree.Get(SceneTree.Cell) with { Dissolved = Day("2026-02-28"), Successor = new(22) };
        var parent = isNobodyCompetent ? SceneTree.Commune : SceneTree.Grassroots;
        var founded = NewCell(22, "2026-03-01") with
        {
            Parents = Dated.Since<OrganisationId?>(parent, Day("2026-03-01")),
        };
        var holders = @case.State.WorkItems.Values.Single().Assignees;

        @case.Province.Reorganise(tree.With(new TreeChange([merged, founded], [], [])), "Sáp nhập");

        @case.State.Organisation.ShouldBe(new(22));
        @case.State.WorkItems.Values.Single().Assignees.ShouldBe(holders);
    }

    [Fact]
    public void A_written_round_ends_on_its_day_though_a_merger_has_left_nobody_competent()
    {
        var @case = new AProcedure()
            .With("matter", "\"admission\"")
            .Node("start", "Elsa.Start")
            .Node(
                "decide",
                "Procedures.Vote",
                """{ "body": "decider", "threshold": "competence", "quorum": "quorum.committee", "who": [ { "role": "committee-secretary", "of": "decider" } ] }"""
            )
            .Finish("over")
            .Lines(
                "start -> decide",
                "decide.reached -> over",
                "decide.not-reached -> over",
                "decide.no-meeting -> over"
            )
            .OpenedAbout()
            .On("2026-03-02");
        var holder = @case.State.WorkItems.Values.Single().Assignees.Single();
        var secretary = new Actor(holder.Person, holder.Name, holder.Role, holder.Organisation);
        var tree = @case.Province.Organisations;
        var colleague = tree.Body(holder.Organisation, Bodies.StandingCommittee, Day("2026-03-02"))
            .First(seat => seat.Person != holder.Person)
            .Person.Value;
        var form = JsonSerializer.SerializeToElement(
            new
            {
                chair = holder.Person.Value,
                minutesTaker = colleague,
                secondPerson = colleague,
            }
        );
        @case.Accepts(new AskInWriting(@case.Item("decide"), form) { By = secretary });
        var merged = tree.Get(SceneTree.Cell) with { Dissolved = Day("2026-02-28"), Successor = new(22) };
        var founded = NewCell(22, "2026-03-01") with
        {
            Parents = Dated.Since<OrganisationId?>(SceneTree.Commune, Day("2026-03-01")),
        };
        @case.Province.Reorganise(tree.With(new TreeChange([merged, founded], [], [])), "Sáp nhập");

        var vote = @case.On("2026-03-16").State.WorkItems.Values.Single();

        vote.InWriting.ShouldBeNull();
        vote.Assignees.ShouldBe([holder]);
    }

    [Fact]
    public void A_case_that_is_opened_about_a_person_in_a_merged_cell_belongs_to_the_successor()
    {
        var earlier = WaitingForCompetentBody();
        var province = earlier.Province;
        var tree = earlier.Province.Organisations;
        var merged = tree.Get(SceneTree.Cell) with { Dissolved = Day("2026-02-28"), Successor = new(22) };
        province.Reorganise(tree.With(new TreeChange([merged, NewCell(22, "2026-03-01")], [], [])), "Sáp nhập");
        var another = earlier.State.Subject with { Person = null, Kind = Subject.Applicant };

        var (opened, _) = province.Open(earlier.State.Procedure, SceneTree.Cell, another, Actor.Clock);

        opened.ShouldNotBeNull().State.Organisation.ShouldBe(new(22));
    }

    [Fact]
    public void A_case_that_is_opened_about_a_merged_cell_follows_the_merger_at_once()
    {
        var province = Province("2027-03-22", NewCell(20, "2020-01-01"), NewCell(22, "2020-01-01"));
        var merged = province.Organisations.Get(new(20)) with { Dissolved = Day("2027-02-28"), Successor = new(22) };
        province.Reorganise(province.Organisations.With(new TreeChange([merged], [], [])), "Sáp nhập");
        var cell = new Subject(Subject.OrganisationKind, null, new(20), "");

        var (opened, decision) = province.Open(Drawn.Id, new(20), cell, Actor.Clock, period: "2027-01");

        opened.ShouldNotBeNull($"{decision}").State.Organisation.ShouldBe(new(22));
    }

    [Fact]
    public void A_case_is_not_moved_by_hand_into_a_cell_for_which_nobody_is_competent()
    {
        var @case = WaitingForCompetentBody("""[ { "id": "moved", "command": "move", "vi": "Chuyển" } ]""");
        var founded = NewCell(22, "2026-03-01") with
        {
            Parents = Dated.Since<OrganisationId?>(SceneTree.Commune, Day("2026-03-01")),
        };
        @case.Province.Reorganise(@case.Province.Organisations.With(new TreeChange([founded], [], [])), "Thành lập");

        var move = new MoveCase(founded.Id, "Chuyển nơi ở", Day("2026-03-02")) { By = ASimulatedCase.Administrator };

        @case.Refuses(move).ShouldBe("rule-missing");
    }

    [Fact]
    public void A_members_case_is_not_moved_by_hand_to_a_cell_that_does_not_list_them()
    {
        var move = new MoveCase(SceneTree.OtherCell, "Chuyển", Day("2026-03-02")) { By = ASimulatedCase.Administrator };

        WaitingForCompetentBody().Refuses(move).ShouldBe("invalid");
    }

    private static ASimulatedCase WaitingForCompetentBody(string interrupts = "[]") =>
        new AProcedure()
            .With("interrupts", interrupts)
            .With("matter", "\"admission\"")
            .Node("start", "Elsa.Start")
            .Node(
                "decide",
                "Procedures.Task",
                """{ "who": [ { "role": "committee-secretary", "of": "decider" } ], "outcomes": [ { "id": "done", "vi": "Xong" } ] }"""
            )
            .Finish("over")
            .Lines("start -> decide", "decide.done -> over")
            .OpenedAbout()
            .On("2026-03-02");

    [Fact]
    public void The_meeting_day_in_a_cell_profile_sets_the_planned_date()
    {
        var scene = SceneTree.Build(new ScenarioScene(), Shipped.Tables);
        var province = new SimulatedProvince(scene, [Drawn], Instant.StartOf(Day("2027-01-04")));
        province.Register.AddRecord(
            null,
            SceneTree.Cell,
            new RegisterRecord(
                0,
                RecordKinds.Profile,
                Day("2026-01-01"),
                null,
                JsonElement.Parse("""{ "meetingDay": 31 }""")
            )
        );
        province.AdvanceTo(Day("2027-02-19"));
        Of(province, SceneTree.Cell, "2027-01")!.State.Occasion!.Planned.ShouldBe(Day("2027-01-31"));
        Of(province, SceneTree.Cell, "2027-02")!.State.Occasion!.Planned.ShouldBe(Day("2027-02-28"));
    }

    [Theory]
    [InlineData("\"month\"", "2027-05", "tháng 5/2027", "2027-05-01", "2027-05-31")]
    [InlineData("\"quarter\"", "2027-Q2", "quý II/2027", "2027-04-01", "2027-06-30")]
    [InlineData("\"half-year\"", "2027-H1", "6 tháng đầu năm 2027", "2027-01-01", "2027-06-30")]
    [InlineData("\"year\"", "2027", "năm 2027", "2027-01-01", "2027-12-31")]
    public void A_period_has_a_stable_id_and_a_Vietnamese_name(
        string every,
        string id,
        string name,
        string from,
        string to
    )
    {
        var drawn = new AProcedure()
            .With("subject", "\"organisation\"")
            .With(
                "start",
                $$"""{ "openings": [ { "organisations": { "field": "organisation.type", "op": "is", "value": "cell" }, "every": {{every}}, "on": "period.start" } ] }"""
            )
            .Task("first")
            .Finish("over")
            .Lines("first.done -> over")
            .Build();
        var province = new SimulatedProvince(
            SceneTree.Build(new ScenarioScene(), Shipped.Tables),
            [drawn],
            Instant.StartOf(Day("2027-05-12"))
        );
        province.AdvanceTo(Day("2027-05-12"));
        var period = province.Cases[0].State.Occasion!.Period!;
        (period.Id, period.Name.Vi, period.Start, period.End).ShouldBe((id, name, Day(from), Day(to)));
    }
}
