using System.Globalization;
using FsCheck;
using FsCheck.Fluent;
using Procedures.Steps;
using Check = FsCheck.Check;

namespace Procedures.Workflows.Tests.Steps;

public sealed class TypedDayTests
{
    private static readonly string[] Written =
    [
        "d/M/yyyy",
        "dd/MM/yyyy",
        "ddMMyyyy",
        "d-M-yyyy",
        "d.M.yyyy",
        "d M yyyy",
        "yyyy-MM-dd",
    ];

    [Fact]
    public void Random_dates_are_parsed_in_common_formats()
    {
        var days = Gen.Choose(new DateOnly(1900, 1, 1).DayNumber, new DateOnly(2200, 12, 31).DayNumber)
            .Select(DateOnly.FromDayNumber);
        Check.One(
            Config.QuickThrowOnFailure.WithReplay(11, 17).WithMaxTest(300),
            Prop.ForAll(days.ToArbitrary(), Gen.Elements(Written).ToArbitrary(), (day, form) =>
                TypedDay.Read($" {day.ToString(form, CultureInfo.InvariantCulture)} ") == day
            )
        );
    }

    [Fact]
    public void Any_input_gives_a_date_or_an_error_message()
    {
        var letters = Gen.Elements([.. "0123456789/-. aà\u0301"]);
        Check.One(
            Config.QuickThrowOnFailure.WithReplay(11, 17).WithMaxTest(500),
            Prop.ForAll(letters.ArrayOf().ToArbitrary(), typed =>
                TypedDay.Read(new string(typed)) is not null
                || TypedDay.ExplainError(new string(typed)).Vi.EndsWith('.')
            )
        );
    }

    [Theory]
    [InlineData("31/2/2026", "ngày 31/02/2026 không có trong lịch.")]
    [InlineData("31022026", "ngày 31/02/2026 không có trong lịch.")]
    [InlineData("2026-02-31", "ngày 31/02/2026 không có trong lịch.")]
    [InlineData("10/3/1896", "năm 1896 không đúng, đề nghị kiểm tra lại.")]
    [InlineData("10/3/96", "năm cần đủ bốn chữ số, ví dụ 05/02/2026.")]
    [InlineData("٠٥/02/2026", "cần một ngày, ví dụ 05/02/2026.")]
    [InlineData("3/13/2026", "cần một ngày, ví dụ 05/02/2026.")]
    [InlineData(null, "cần một ngày, ví dụ 05/02/2026.")]
    public void An_invalid_date_gets_a_specific_message(string? typed, string sentence)
    {
        TypedDay.Read(typed).ShouldBeNull();
        TypedDay.ExplainError(typed).Vi.ShouldBe(sentence);
    }
}
