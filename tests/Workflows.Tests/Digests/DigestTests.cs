using System.Collections.Immutable;
using Procedures.Digests;
using Procedures.Organisations;
using Procedures.Workflows.Tests.Organisations;
using Procedures.Workflows.Tests.Rules;

namespace Procedures.Workflows.Tests.Digests;

/// <summary>What a morning's digest says, to whom, and when it says it again. Friday 13-2-2026 is the last day before Tết (16-2 to 20-2 off).</summary>
public sealed class DigestTests
{
    private const int Soon = 3,
        Every = 5;
    private static readonly DateOnly Due = ShippedRules.Day("13-02-2026");

    private static DigestItem Item(
        int number,
        string due,
        bool statutory = true,
        bool secret = false,
        bool parked = false,
        string path = "/1/2/3/6/",
        int[]? places = null,
        int[]? handlers = null
    ) =>
        new(
            new CaseId(new Guid(number, 0, 0, new byte[8])),
            $"KN 2026/{number:0000}",
            1,
            parked,
            statutory,
            ShippedRules.Day(due),
            secret,
            path,
            [.. (places ?? [6]).Select(ATree.Id)],
            [.. (handlers ?? [101]).Select(ATree.Person)],
            ShippedRules.Calendar,
            Every
        );

    private static ReportedDeadline Reported(DigestItem item, Consequence what, string on, string? due = null) =>
        new(item.Case, item.Deadline, what, due is null ? item.Due : ShippedRules.Day(due), ShippedRules.Day(on));

    private static DigestLine? Line(DigestItem item, string today, params ReportedDeadline[] reported) =>
        Digest.BuildLines([item], reported, ShippedRules.Day(today), Soon).SingleOrDefault();

    [Theory]
    [InlineData("09-02-2026", null)] // four working days left
    [InlineData("10-02-2026", "due-soon")] // three
    [InlineData("13-02-2026", "due-soon")] // the due date itself is not overdue
    [InlineData("14-02-2026", "statutory-late")] // late from 00:00, Saturday or not
    [InlineData("23-02-2026", "statutory-late")]
    public void A_deadline_is_listed_from_three_working_days_before_it_is_due(string today, string? consequence) =>
        (
            Line(Item(1, "13-02-2026"), today) is { } line
                ? System.Text.Json.JsonNamingPolicy.KebabCaseLower.ConvertName(line.Consequence.ToString())
                : null
        ).ShouldBe(consequence);

    [Theory]
    [InlineData("14-02-2026", 1)] // overdue only on days off still counts as one day
    [InlineData("22-02-2026", 1)]
    [InlineData("23-02-2026", 1)] // the first working day after Tết
    [InlineData("24-02-2026", 2)]
    public void Lateness_is_counted_in_working_days(string today, int late) =>
        Item(1, "13-02-2026").DaysLate(ShippedRules.Day(today)).ShouldBe(late);

    [Fact]
    public void Lines_are_sorted_by_severity_and_then_by_due_date()
    {
        var lines = Digest.BuildLines(
            [
                Item(1, "25-02-2026"),
                Item(2, "24-02-2026", statutory: false),
                Item(3, "20-01-2026", statutory: false),
                Item(4, "13-02-2026", statutory: false),
                Item(5, "12-02-2026"),
                Item(6, "06-02-2026"),
                Item(7, "20-01-2026", parked: true),
                Item(8, "24-02-2026"),
                Item(9, "12-02-2026"),
            ],
            [],
            ShippedRules.Day("23-02-2026"),
            Soon
        );
        lines.Select(line => line.Item.CaseNumber[^1..]).ShouldBe(["6", "5", "9", "3", "4", "8", "2", "1", "7"]);
        lines
            .Select(line => line.Consequence)
            .Distinct()
            .ShouldBe([Consequence.StatutoryLate, Consequence.InternalLate, Consequence.DueSoon, Consequence.Parked]);
        lines.ShouldAllBe(line => line.IsNews);
    }

    [Fact]
    public void A_monthly_task_is_reported_to_a_leader_only_together_with_other_news()
    {
        var leader = new Leader(ATree.Person(104), "Đảng viên 104", [ATree.Id(3)], ["/1/2/3/"], Administrator: false);
        var monthly = Item(1, "12-02-2026", statutory: false) with { ComesRound = true };
        var oneOff = Item(2, "12-02-2026", statutory: false);
        Plan(monthly).IsNews.ShouldBeFalse();
        var both = Plan(monthly, oneOff);
        (both.IsNews, both.Units.ShouldHaveSingleItem().Late).ShouldBe((true, 2));

        MorningPlan Plan(params DigestItem[] items) =>
            Morning.Plan(
                leader,
                [],
                Digest.BuildLines(items, [], ShippedRules.Day("23-02-2026"), Soon),
                hasReminder: false,
                ATree.Directory(),
                ShippedRules.Day("23-02-2026")
            );
    }

    [Fact]
    public void The_rows_of_a_shared_sheet_are_one_line_of_an_email()
    {
        var rows = Enumerable.Range(1, 11).Select(number => Work(number) with { Sheet = "cell-papers.6" });

        Morning.GroupIntoLines([Work(20), .. rows, Work(21)]).Select(line => line.Length).ShouldBe([1, 11, 1]);
        Morning.GroupIntoLines(rows.Take(3)).Count().ShouldBe(3);

        static OwnWork Work(int number) =>
            new(new CaseId(new Guid(number, 0, 0, new byte[8])), 1, "self-review", Due, false, false, false);
    }

    [Fact]
    public void A_task_is_reported_again_when_it_becomes_overdue_or_its_due_date_moves()
    {
        var item = Item(1, "13-02-2026");
        Line(item, "12-02-2026", Reported(item, Consequence.DueSoon, "10-02-2026"))!.IsNews.ShouldBeFalse();
        Line(item, "23-02-2026", Reported(item, Consequence.DueSoon, "10-02-2026"))!
            .IsNews.ShouldBeTrue("now it is late");
        Line(item, "12-02-2026", Reported(item, Consequence.DueSoon, "10-02-2026", due: "12-02-2026"))!
            .IsNews.ShouldBeTrue("it was extended");
    }

    [Theory]
    [InlineData("25-02-2026", false)]
    [InlineData("27-02-2026", false)] // four working days since 23-2
    [InlineData("28-02-2026", false)] // a Saturday adds none
    [InlineData("02-03-2026", true)] // five
    [InlineData("09-03-2026", true)] // the host was down for a week
    public void An_overdue_task_is_reported_again_every_five_working_days(string today, bool news)
    {
        var item = Item(1, "13-02-2026");
        Line(item, today, Reported(item, Consequence.StatutoryLate, "23-02-2026"))!.IsNews.ShouldBe(news);
    }

    [Fact]
    public void The_repeat_interval_skips_the_Tet_holidays()
    {
        var item = Item(1, "30-01-2026");
        Line(item, "23-02-2026", Reported(item, Consequence.StatutoryLate, "11-02-2026"))!
            .IsNews.ShouldBeFalse("12, 13 and 23 February are three");
        Line(item, "25-02-2026", Reported(item, Consequence.StatutoryLate, "11-02-2026"))!.IsNews.ShouldBeTrue();
    }

    [Fact]
    public void A_task_due_soon_is_reported_once_and_a_parked_case_every_five_days()
    {
        var soon = Item(1, "06-03-2026");
        var parked = Item(2, "02-02-2026", parked: true);
        Line(soon, "06-03-2026", Reported(soon, Consequence.DueSoon, "02-03-2026"))!.IsNews.ShouldBeFalse();
        Line(parked, "06-03-2026", Reported(parked, Consequence.Parked, "02-03-2026"))!.IsNews.ShouldBeFalse();
        Line(parked, "09-03-2026", Reported(parked, Consequence.Parked, "02-03-2026"))!.IsNews.ShouldBeTrue();
    }

    [Fact]
    public void A_deadline_that_concerns_somebody_twice_is_one_line() =>
        Digest.BuildLines([Item(1, "13-02-2026"), Item(1, "13-02-2026")], [], Due, Soon).ShouldHaveSingleItem();

    // Recipients

    private static ImmutableArray<Leader> Leaders(params Absence[] absences) =>
        Leader.List(ATree.Directory(absences: absences), Due);

    private static Leader Of(int person, params Absence[] absences) =>
        Leaders(absences).Single(leader => leader.Person.Value == person);

    private static string[] CasesFor(int person, string today, params DigestItem[] items) =>
        [
            .. new DigestBoard(items, ATree.Directory(), ShippedRules.Day(today))
                .For(Of(person))
                .Select(item => item.CaseNumber[^1..])
                .Order(StringComparer.Ordinal),
        ];

    [Fact]
    public void Heads_their_standing_deputies_and_the_officers_of_the_organisation_board_get_digests() =>
        Leaders()
            .Select(leader => leader.Person.Value)
            .ShouldBe([101, 103, 104, 105, 106, 108, 109, 110, 111, 112, 113]);

    [Fact]
    public void The_deputy_gets_the_digest_while_the_head_is_absent()
    {
        var away = new Absence(ATree.Person(101), Due, Due);
        Leaders(away).ShouldNotContain(leader => leader.Person.Value == 101);
        Of(102, away).Leads.ShouldBe([ATree.Id(6)]);
        Leaders().ShouldNotContain(leader => leader.Person.Value == 102);
    }

    [Fact]
    public void The_responsible_unit_sees_all_tasks_and_the_level_above_only_overdue_ones()
    {
        var late = Item(1, "12-02-2026");
        var soon = Item(2, "23-02-2026");
        CasesFor(101, "13-02-2026", late, soon).ShouldBe(["1", "2"]);
        CasesFor(104, "13-02-2026", late, soon).ShouldBe(["1"]);
        CasesFor(106, "13-02-2026", late, soon).ShouldBe(["1"]);
        CasesFor(108, "13-02-2026", late, soon).ShouldBeEmpty("two levels above");
        CasesFor(112, "13-02-2026", late, soon).ShouldBeEmpty();
    }

    [Fact]
    public void A_task_of_the_committee_is_not_reported_to_the_cell()
    {
        var late = Item(1, "12-02-2026", places: [3], handlers: [107]);
        CasesFor(101, "13-02-2026", late).ShouldBeEmpty();
        CasesFor(104, "13-02-2026", late).ShouldBe(["1"]);
        CasesFor(108, "13-02-2026", late).ShouldBe(["1"]);
    }

    [Fact]
    public void Leaders_see_their_own_tasks_in_any_organisation() =>
        CasesFor(103, "13-02-2026", Item(1, "23-02-2026", path: "/1/2/3/6/", places: [6], handlers: [103, 101]))
            .ShouldBe(["1"]);

    [Fact]
    public void A_digest_omits_cases_that_the_leader_may_not_see() =>
        CasesFor(104, "13-02-2026", Item(1, "12-02-2026", path: "/1/11/12/", places: [3], handlers: [107]))
            .ShouldBeEmpty();

    [Fact]
    public void A_restricted_task_is_reported_only_to_its_assignees()
    {
        var secret = Item(1, "12-02-2026", secret: true, places: [2], handlers: [109]);
        CasesFor(109, "13-02-2026", secret).ShouldBe(["1"]);
        CasesFor(108, "13-02-2026", secret).ShouldBeEmpty();
        CasesFor(110, "13-02-2026", secret).ShouldBeEmpty();
        CasesFor(113, "13-02-2026", Item(2, "12-02-2026", secret: true, parked: true)).ShouldBeEmpty();
    }

    [Fact]
    public void Parked_cases_are_reported_only_to_administrators()
    {
        var parked = Item(1, "12-02-2026", parked: true, places: [6], handlers: [101]);
        CasesFor(113, "13-02-2026", parked).ShouldBe(["1"]);
        CasesFor(101, "13-02-2026", parked).ShouldBeEmpty();
        CasesFor(104, "13-02-2026", parked).ShouldBeEmpty();
    }
}
