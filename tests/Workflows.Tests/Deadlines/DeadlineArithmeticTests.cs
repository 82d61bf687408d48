using FsCheck;
using FsCheck.Fluent;
using Procedures.Deadlines;
using static Procedures.Workflows.Tests.Rules.ShippedRules;

namespace Procedures.Workflows.Tests.Deadlines;

/// <summary>Due dates in admission and recognition.</summary>
public sealed class DeadlineArithmeticTests
{
    [Theory]
    [InlineData("decision on admission (294-QĐ/TW, 4.3.1)", "admission.decide", "03-02-2026", "14-04-2026")]
    [InlineData("decision on admission before 294-QĐ/TW", "admission.decide", "02-06-2025", "25-08-2025")]
    [InlineData("ceremony after receipt", "ceremony.hold", "03-03-2026", "14-04-2026")]
    [InlineData("member record", "member.record", "26-03-2026", "12-05-2026")]
    [InlineData("end of probation", "probation", "26-03-2026", "26-03-2027")]
    [InlineData("cell recognises", "recognition.cell", "26-03-2027", "12-05-2027")]
    [InlineData("decision on recognition", "recognition.decide", "05-04-2027", "20-05-2027")]
    [InlineData("a make-up Saturday counts", "ceremony.hold", "05-01-2026", "13-02-2026")]
    [InlineData("the last day before Tết", "ceremony.hold", "13-02-2026", "03-04-2026")]
    [InlineData("a meeting on a Sunday (294-QĐ/TW, 4.3.1)", "admission.decide", "08-02-2026", "17-04-2026")]
    [InlineData("a new resolution (294-QĐ/TW, 4.3.1)", "admission.decide", "07-04-2026", "12-06-2026")]
    [InlineData("received under the old rule", "ceremony.hold", "29-07-2026", "11-09-2026")]
    [InlineData("signed under the new rule", "ceremony.hold", "27-07-2026", "09-09-2026")]
    [InlineData("end of probation", "probation", "03-02-2025", "03-02-2026")]
    [InlineData("cell recognises", "recognition.cell", "03-02-2026", "24-03-2026")]
    [InlineData("decision after a late resolution", "recognition.decide", "10-04-2026", "27-05-2026")]
    [InlineData("end of probation", "probation", "12-11-2025", "12-11-2026")]
    [InlineData("24 November is off", "recognition.cell", "12-11-2026", "25-12-2026")]
    [InlineData("joined on 29 February", "probation", "29-02-2024", "28-02-2025")]
    [InlineData("cell recognises", "recognition.cell", "05-03-2026", "16-04-2026")]
    [InlineData("complaint", "complaint", "04-05-2026", "15-06-2026")]
    [InlineData("certificate, last day valid", "certificate.valid", "05-02-2021", "05-02-2026")]
    [InlineData("CV goes stale", "dossier.stale", "10-02-2025", "10-02-2026")]
    public void A_rule_and_a_start_date_give_the_due_date(string what, string rule, string start, string due) =>
        DeadlineArithmetic
            .Due(Day(start), Book.GetValue(rule, Day(start)).Duration.Duration, Calendar)
            .ShouldBe(Day(due), what);

    // 294-QĐ/TW, 4.3.1
    [Fact]
    public void An_extension_counts_from_the_original_due_date() =>
        DeadlineArithmetic
            .Due(Day("14-04-2026"), Book.GetValue("decide.extension", Day("10-04-2026")).Extension.AtMost, Calendar)
            .ShouldBe(Day("08-05-2026"));

    [Fact]
    public void Without_the_swap_of_2_and_10_January_the_ceremony_is_due_after_Tet()
    {
        var limit = Book.GetValue("ceremony.hold", Day("05-01-2026")).Duration.Duration;
        var without = Calendar.Without(Day("02-01-2026")).Without(Day("10-01-2026"));
        DeadlineArithmetic.Due(Day("05-01-2026"), limit, without).ShouldBe(Day("23-02-2026"));
    }

    [Fact]
    public void A_recognition_opens_ninety_days_ahead_or_on_the_last_working_day_before()
    {
        var ahead = DeadlineArithmetic.Due(
            Day("26-03-2027"),
            Book.GetValue("recognition.open-before", Day("26-03-2027")).Duration.Duration,
            Calendar
        );
        ahead.ShouldBe(Day("26-12-2026")); // a Saturday
        Calendar.LastWorkingDayOnOrBefore(ahead).ShouldBe(Day("25-12-2026"));
    }

    [Theory]
    [InlineData("10-03-2023", 1, "10-03-2024")] // over a leap day
    [InlineData("29-02-2024", 1, "28-02-2025")]
    [InlineData("10-03-2026", 5, "10-03-2031")]
    public void A_limit_in_years_ends_on_the_same_day_of_the_year(string from, int years, string expected) =>
        DeadlineArithmetic.Due(Day(from), new(years, DeadlineUnit.Years), Calendar).ShouldBe(Day(expected));

    [Theory]
    [InlineData("29-02-2024", 12, "28-02-2025")]
    [InlineData("29-02-2024", 48, "29-02-2028")]
    [InlineData("31-01-2026", 1, "28-02-2026")]
    [InlineData("31-08-2026", 1, "30-09-2026")]
    [InlineData("31-12-2026", -1, "30-11-2026")]
    public void Adding_months_falls_back_to_the_last_day_of_a_shorter_month(string from, int months, string expected) =>
        DeadlineArithmetic.AddMonths(Day(from), months).ShouldBe(Day(expected));

    [Theory]
    [InlineData("10-03-2008", "09-03-2026", 215)] // too young by a day
    [InlineData("10-03-2008", "10-03-2026", 216)]
    [InlineData("15-02-1966", "14-03-2026", 720)] // the last day of sixty
    [InlineData("15-02-1966", "15-03-2026", 721)]
    [InlineData("29-02-2008", "28-02-2026", 216)]
    [InlineData("31-01-2026", "27-02-2026", 0)]
    [InlineData("31-01-2026", "28-02-2026", 1)]
    [InlineData("10-03-2026", "10-03-2026", 0)]
    [InlineData("10-03-2026", "10-01-2026", -2)]
    public void Age_is_counted_in_full_months(string from, string to, int expected) =>
        DeadlineArithmetic.CompletedMonths(Day(from), Day(to)).ShouldBe(expected);

    [Fact]
    public void As_many_months_are_completed_as_were_added()
    {
        Prop.ForAll(
                Gen.Choose(0, 20000).Select(n => new DateOnly(1950, 1, 1).AddDays(n)).ToArbitrary(),
                Gen.Choose(0, 900).ToArbitrary(),
                (day, months) =>
                {
                    var end = DeadlineArithmetic.AddMonths(day, months);
                    return DeadlineArithmetic.CompletedMonths(day, end) == months
                        && DeadlineArithmetic.CompletedMonths(day, end.AddDays(-1)) == months - (months == 0 ? 0 : 1);
                }
            )
            .Check(Config.QuickThrowOnFailure.WithReplay(12, 29));
    }

    [Theory]
    [InlineData("03-03-2026", 30, "30 ngày làm việc kể từ 03/03/2026", "30 working days from 3 March 2026")]
    [InlineData(
        "26-03-2026",
        30,
        "30 ngày làm việc kể từ 26/03/2026, bỏ 27/4, 30/4, 1/5",
        "30 working days from 26 March 2026, excluding 27 April, 30 April, 1 May"
    )]
    [InlineData(
        "24-04-2025",
        10,
        "10 ngày làm việc kể từ 24/04/2025, bỏ 30/4–2/5; tính 26/4",
        "10 working days from 24 April 2025, excluding 30 April–2 May; including 26 April"
    )]
    [InlineData(
        "05-01-2026",
        5,
        "5 ngày làm việc kể từ 05/01/2026, tính 10/1",
        "5 working days from 5 January 2026, including 10 January"
    )]
    [InlineData(
        "13-02-2026",
        30,
        "30 ngày làm việc kể từ 13/02/2026, bỏ 16/2–20/2",
        "30 working days from 13 February 2026, excluding 16 February–20 February"
    )]
    [InlineData(
        "30-12-2027",
        2,
        "2 ngày làm việc kể từ 30/12/2027, bỏ 3/1/2028 (lịch tạm tính)",
        "2 working days from 30 December 2027, excluding 3 January 2028 (provisional calendar)"
    )]
    [InlineData(
        "23-02-2026",
        -1,
        "1 ngày làm việc trước 23/02/2026, bỏ 16/2–20/2",
        "1 working day before 23 February 2026, excluding 16 February–20 February"
    )]
    public void The_explanation_of_a_deadline_lists_days_off_and_make_up_days(
        string start,
        int amount,
        string vi,
        string en
    )
    {
        var explanation = DeadlineArithmetic.Explain(Day(start), new(amount, DeadlineUnit.WorkingDays), Calendar);
        explanation.Vi.ShouldBe(vi);
        explanation.En.ShouldBe(en);
        explanation.Due.ShouldBe(Calendar.AddWorkingDays(Day(start), amount));
    }

    [Theory]
    [InlineData("03-02-2025", 12, DeadlineUnit.Months, "12 tháng kể từ 03/02/2025")]
    [InlineData(
        "29-02-2024",
        12,
        DeadlineUnit.Months,
        "12 tháng kể từ 29/02/2024 (tháng 2/2025 không có ngày 29, lấy ngày cuối tháng)"
    )]
    [InlineData("26-03-2027", -10, DeadlineUnit.Days, "10 ngày trước 26/03/2027")]
    [InlineData("26-03-2026", 1, DeadlineUnit.Years, "1 năm kể từ 26/03/2026")]
    public void A_limit_in_days_months_or_years_ignores_the_working_calendar(
        string start,
        int amount,
        DeadlineUnit unit,
        string vi
    )
    {
        var explanation = DeadlineArithmetic.Explain(Day(start), new(amount, unit), Calendar);
        explanation.Vi.ShouldBe(vi);
        explanation.Provisional.ShouldBeFalse();
    }

    [Fact]
    public void A_due_date_in_a_provisional_year_is_explained_as_provisional() =>
        DeadlineArithmetic
            .Explain(Day("03-07-2028"), new(30, DeadlineUnit.WorkingDays), Calendar)
            .Vi.ShouldBe("30 ngày làm việc kể từ 03/07/2028, bỏ 27/7 (lịch tạm tính)");
}
