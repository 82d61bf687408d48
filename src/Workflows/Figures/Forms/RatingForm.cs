using System.Collections.Immutable;

namespace Procedures.Figures.Forms;

/// <summary>Form 6: how organisations and members were rated in the year whose ratings the period has decided.</summary>
public sealed record RatingForm() : ReportForm(6, new("Kết quả đánh giá, xếp loại chất lượng", "Ratings"))
{
    private static readonly ImmutableArray<(string Object, Text Name)> Objects =
    [
        ("organisation", new("Tổ chức đảng được xếp loại", "Organisations rated")),
        ("member", new("Đảng viên được xếp loại", "Members rated")),
    ];

    /// <summary>The figure of a grade, or of a reason not to be rated.</summary>
    public static string FigureOf(string @object, string grade) => $"rated-{@object}.{grade}";

    /// <summary>Which ratings a period reports: a year its own, a half-year those of the year that was over.</summary>
    public static int YearOf(FigurePeriod period) =>
        period.IsYear || period.Last is { Month: 12, Day: 31 } ? period.Last.Year : period.Last.Year - 1;

    public override IEnumerable<FormRow> Rows(FormLook look)
    {
        foreach (var (at, (rated, name)) in Objects.Index())
        {
            yield return new($"rated-{rated}", name)
            {
                Mark = $"{at + 1}",
                Sum = [.. look.Grades.Select(grade => FigureOf(rated, grade.Id))],
            };
            foreach (var grade in look.Grades)
                yield return new(FigureOf(rated, grade.Id), grade.Name, 1);
        }
    }

    /// <summary>Nobody has been rated yet: that is no knowledge. Somebody has: a grade that nobody got is nothing.</summary>
    internal override void Count(UnitFacts unit, FormTally tally)
    {
        foreach (var (rated, _) in Objects)
            if (unit.Grades.Any(grade => unit.Noted.ContainsKey(FigureOf(rated, grade))))
                foreach (var grade in unit.Grades)
                    tally.Set(
                        FigureOf(rated, grade),
                        unit.Noted.GetValueOrDefault(FigureOf(rated, grade)),
                        known: true
                    );
    }
}
