using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;

namespace Procedures.Api.Application.Meetings.Ratings;

/// <summary>The table of ratings as a workbook: each row with its numbers and shares, beside the year before.</summary>
[Singleton]
internal sealed class RatingTableExport(RatingFigures figures) : IListExport
{
    public string Id => "ratings";
    public Text RowNoun { get; } = new("dòng", "rows");
    public Text Name { get; } = new("bảng kết quả xếp loại", "table of ratings");

    public async ValueTask<ExportTable?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    )
    {
        var query = QueryOf(viewer, filter);
        var by = RatingFigures.ParseRowGrouping(filter["by"]);
        if (await figures.CountAsync(viewer, query, by, language, cancel) is not { } table)
            return null;
        string Share(string name) => $"{name} (%)";
        return new(
            new(table.Unit.Name),
            [
                new(RatingFigures.Rows.First(row => row.Id == by).Name.In(language), 40),
                new(language.Say("Đã xếp loại", "Rated"), 12),
                new(language.Say("Năm trước", "Previous year"), 12),
                .. table.Grades.SelectMany(grade =>
                    grade.IsGrade
                        ? new SheetColumn[]
                        {
                            new(grade.Name, 14),
                            new(Share(grade.Name), 14),
                            new(language.Say($"{grade.Name}, năm trước (%)", $"{grade.Name}, previous year (%)"), 14),
                        }
                        : [new(language.Say($"Không xếp loại: {grade.Name}", $"Not rated: {grade.Name}"), 16)]
                ),
                new(language.Say("Đang xem xét lại", "Under review"), 14),
            ],
            table
                .Rows.Append(table.Total)
                .ToAsyncEnumerable()
                .Select<RatingRowView, SheetValue[]>(row =>
                    [
                        row.Name,
                        row.Rated,
                        row.RatedBefore,
                        .. table
                            .Grades.Zip(row.Grades)
                            .SelectMany(pair =>
                                pair.First.IsGrade
                                    ? new SheetValue[]
                                    {
                                        pair.Second.Count,
                                        SheetValue.Share(pair.Second.Count, row.Rated),
                                        ShareBefore(row, pair.Second),
                                    }
                                    : [pair.Second.Count]
                            ),
                        row.UnderReview,
                    ]
                )
        )
        {
            Title = TitleOf(query),
            Filters = [RatedKindOf(query)],
        };
    }

    private static SheetValue ShareBefore(RatingRowView row, GradeCountView grade) =>
        row.IsPartial ? default : SheetValue.Share(grade.Before, row.RatedBefore);

    /// <summary>The filter uses the parameter names of the page's URL.</summary>
    internal static RatingQuery QueryOf(Viewer viewer, ListFilter filter) =>
        RatingQuery.Read(filter.Number("year"), filter["object"], filter.Number("unit"), filter["only"], viewer.Today);

    internal static Text TitleOf(RatingQuery query) =>
        new($"Kết quả xếp loại năm {query.Year}", $"Ratings for {query.Year}");

    internal static Text RatedKindOf(RatingQuery query) =>
        RatingQuery.Objects.First(kind => kind.Id == query.Object).Name;
}
