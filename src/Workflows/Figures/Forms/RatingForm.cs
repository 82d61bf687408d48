namespace Procedures.Figures.Forms;

/// <summary>Form 6: the ratings of organisations and members for the year that the period reports.</summary>
public sealed record RatingForm() : ReportForm(6, new("Kết quả đánh giá, xếp loại chất lượng", "Ratings"))
{
    private static readonly ImmutableArray<(string Object, Text Name)> Objects =
    [
        ("organisation", new("Tổ chức đảng được xếp loại", "Organisations rated")),
        ("member", new("Đảng viên được xếp loại", "Members rated")),
    ];

    /// <summary>The figure of a grade, or of a reason not to be rated.</summary>
    public static string FigureOf(string @object, string grade) => $"rated-{@object}.{grade}";

    /// <summary>Returns the year whose ratings a period reports: its own year if it ends on 31 December, otherwise the year before.</summary>
    public static int YearOf(FigurePeriod period) =>
        period.IsYear || period.Last is { Month: 12, Day: 31 } ? period.Last.Year : period.Last.Year - 1;

    public override IEnumerable<FormRow> Rows(ReportFormContext context)
    {
        foreach (var (at, (rated, name)) in Objects.Index())
        {
            yield return new($"rated-{rated}", name)
            {
                Mark = $"{at + 1}",
                Sum = [.. context.Grades.Select(grade => FigureOf(rated, grade.Id))],
            };
            foreach (var grade in context.Grades)
                yield return new(FigureOf(rated, grade.Id), grade.Name, 1);
        }
    }

    /// <summary>If nobody has been rated yet, the figures are unknown. Otherwise a grade that nobody got counts as zero.</summary>
    internal override void Count(UnitFacts unit, FormTally tally)
    {
        foreach (var (rated, _) in Objects)
            if (unit.Grades.Any(grade => unit.Noted.ContainsKey(FigureOf(rated, grade))))
                foreach (var grade in unit.Grades)
                    tally.Set(
                        FigureOf(rated, grade),
                        unit.Noted.GetValueOrDefault(FigureOf(rated, grade)),
                        isKnown: true
                    );
    }
}
