using Procedures.Deadlines;
using Procedures.Rules;

namespace Procedures.Workflows.Tests.Simulation;

/// <summary>Days that a formula gives. The cases open on 5 January 2026, and the tenth working day after it is the 16th.</summary>
public sealed class ComputedDayTests
{
    private const string TenDays = """{ "addWorkingDays": ["today", 10] }""";

    [Theory]
    [InlineData(TenDays, 19)]
    [InlineData("\"terms.limit\"", 19)]
    [InlineData("""{ "addWorkingDays": ["opened.work", 10] }""", 19)]
    [InlineData("""{ "lastWorkingDayOnOrBefore": { "addDays": ["today", 11] } }""", 15)]
    [InlineData("""{ "firstWorkingDayOnOrAfter": { "addDays": ["today", 11] } }""", 19)]
    [InlineData("""{ "min": ["terms.limit", { "addDays": ["today", 12] }] }""", 17)]
    [InlineData("""{ "addDays": ["today", 11] }""", 16)]
    public void A_due_date_follows_a_day_off_and_its_removal_without_drifting(string formula, int movedTo)
    {
        var @case = DueBy(formula).On("2026-01-08");
        var calendar = @case.Province.Calendar;

        AnnounceDayOff(@case, 16);
        @case.Case.DeadlineOf("work")!.Due.ShouldBe(new(2026, 1, movedTo));

        @case.Province.Recount(calendar, "Bỏ ngày nghỉ");
        @case.Case.DeadlineOf("work")!.Due.ShouldBe(new(2026, 1, 16));
    }

    [Fact]
    public void A_due_date_set_in_a_loop_is_recounted_from_that_pass()
    {
        var @case = DueBy(TenDays).On("2026-01-08").Does("work", "again").On("2026-01-12");
        @case.Case.DeadlineOf("work")!.Due.ShouldBe(new(2026, 1, 21));

        AnnounceDayOff(@case, 16);

        @case.Case.DeadlineOf("work")!.Due.ShouldBe(new(2026, 1, 22));
    }

    [Fact]
    public void A_granted_extension_ignores_a_new_day_off()
    {
        var @case = DueBy(TenDays).On("2026-01-19").Does("consent", "agree");

        AnnounceDayOff(@case, 16);

        @case.Case.DeadlineOf("work")!.Due.ShouldBe(new(2026, 1, 29));
    }

    [Fact]
    public void A_wait_follows_a_day_off()
    {
        var @case = new AProcedure()
            .Node("start", "Elsa.Start")
            .Node("pause", "Procedures.Wait", $$"""{ "until": {{TenDays}} }""")
            .Task("last")
            .Finish("over")
            .Lines("start -> pause", "pause.due -> last", "last.done -> over")
            .Opened();

        AnnounceDayOff(@case.On("2026-01-08"), 13);

        @case.On("2026-01-18").OpenSteps.ShouldBeEmpty();
        @case.On("2026-01-19").OpenSteps.ShouldBe(["last"]);
    }

    private static ASimulatedCase DueBy(string formula) =>
        new AProcedure()
            .With("terms", $$"""{ "limit": {{TenDays}} }""")
            .Node("start", "Elsa.Start")
            .Step(
                "work",
                $$""" "deadline": { "due": {{formula}}, "statutory": false, "ladder": "ladder.internal" } """,
                "done",
                "again<work"
            )
            .Step(
                "consent",
                """ "outcomes": [ { "id": "agree", "vi": "Đồng ý", "extendsHost": { "addDays": ["today", 10] } } ] """
            )
            .Finish("over")
            .Lines("start -> work", "work.done -> over", "work.overdue -> consent", "consent.agree -> work")
            .Opened();

    private static void AnnounceDayOff(ASimulatedCase @case, int day)
    {
        var row = new CalendarRow(
            new(2026, 1, day),
            DayKind.Off,
            "Nghỉ",
            "Off",
            "Mẫu",
            Confidence.Assumed,
            Provisional: false
        );
        @case.Province.Recount(@case.Province.Calendar.With(row), "Thêm ngày nghỉ");
    }
}
