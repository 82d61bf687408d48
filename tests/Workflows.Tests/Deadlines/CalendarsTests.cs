using Procedures.Deadlines;
using Procedures.Rules;
using Procedures.Workflows.Tests.Organisations;
using Procedures.Workflows.Tests.Rules;

namespace Procedures.Workflows.Tests.Deadlines;

/// <summary>An organisation's calendar overrides the province's. The nearest organisation wins.</summary>
public sealed class CalendarsTests
{
    private static readonly DateOnly Monday = ShippedRules.Day("09-03-2026"),
        Saturday = ShippedRules.Day("14-03-2026"),
        NewYear = ShippedRules.Day("02-01-2026");

    private static CalendarEdit Off(int? organisation, DateOnly day) =>
        new(
            organisation is { } id ? ATree.Id(id) : null,
            day,
            new CalendarRow(day, DayKind.Off, "Nghỉ", "Off", "Thử", Confidence.Assumed, false)
        );

    private static CalendarEdit Working(int? organisation, DateOnly day) =>
        new(
            organisation is { } id ? ATree.Id(id) : null,
            day,
            new CalendarRow(day, DayKind.Working, "Làm bù", "Made up", "Thử", Confidence.Assumed, false)
        );

    private static CalendarEdit Removed(int? organisation, DateOnly day) =>
        new(organisation is { } id ? ATree.Id(id) : null, day, null);

    private static bool Works(Calendars calendars, int organisation, DateOnly day) =>
        calendars.Get(ATree.Id(organisation), ATree.Directory(), ATree.BeforeReform).IsWorkingDay(day);

    [Fact]
    public void Without_overrides_an_organisation_uses_the_shipped_calendar()
    {
        var calendars = Calendars.From(ShippedRules.Calendar);
        calendars
            .Get(ATree.Id(6), ATree.Directory(), ATree.BeforeReform)
            .Version.ShouldBe(ShippedRules.Calendar.Version);
        calendars.Edits.ShouldBeEmpty();
    }

    [Fact]
    public void An_override_applies_only_to_its_organisation_and_those_below_it()
    {
        var calendars = Calendars.From(ShippedRules.Calendar).With(Off(3, Monday));
        foreach (
            var (organisation, works) in new[]
            {
                (3, false),
                (6, false),
                (5, false),
                (8, false),
                (2, true),
                (4, true),
                (9, true),
                (1, true),
            }
        )
            Works(calendars, organisation, Monday).ShouldBe(works, $"{organisation}");
        calendars.Province.IsWorkingDay(Monday).ShouldBeTrue();
    }

    [Fact]
    public void The_override_of_the_nearest_organisation_wins()
    {
        var calendars = Calendars
            .From(ShippedRules.Calendar)
            .With(Off(null, Monday))
            .With(Working(2, Monday))
            .With(Removed(6, Monday))
            .With(Off(7, Monday))
            .With(Working(3, Saturday));
        Works(calendars, 15, Monday).ShouldBeFalse("the province");
        Works(calendars, 10, Monday).ShouldBeTrue("its commune works");
        Works(calendars, 6, Monday).ShouldBeTrue("a Monday as any other");
        Works(calendars, 7, Monday).ShouldBeFalse("its own");
        Works(calendars, 7, Saturday).ShouldBeTrue("from the committee above");
    }

    [Fact]
    public void A_removed_holiday_returns_when_the_override_is_deleted()
    {
        var without = Calendars.From(ShippedRules.Calendar).With(Removed(null, NewYear));
        Works(Calendars.From(ShippedRules.Calendar), 6, NewYear).ShouldBeFalse();
        Works(without, 6, NewYear).ShouldBeTrue();
        without.EditOf(null, NewYear).ShouldNotBeNull();
        Works(without.Without(null, NewYear), 6, NewYear).ShouldBeFalse();
    }

    [Fact]
    public void Two_overrides_for_one_organisation_and_date_are_refused() =>
        Should.Throw<ArgumentException>(() =>
            new Calendars(ShippedRules.Calendar, [Off(2, Monday), Working(2, Monday)])
        );

    [Fact]
    public void An_unknown_organisation_uses_the_provincial_calendar() =>
        Works(Calendars.From(ShippedRules.Calendar).With(Off(null, Monday)), 99, Monday).ShouldBeFalse();
}
