using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;

namespace Procedures.Api.Application.Meetings.Ratings;

/// <summary>Exports the members or organisations behind a number of the ratings.</summary>
[Singleton]
internal sealed class RatingListExport(RatingLists lists, RatingFigures figures) : IListExport
{
    public string Id => "rated";
    public Text RowNoun { get; } = new("kết quả xếp loại", "ratings");

    public async ValueTask<ExportTable?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    )
    {
        var query = RatingTableExport.QueryOf(viewer, filter);
        var grade = filter["grade"];
        var underReview = filter.Flag("underReview");
        if (await figures.CountAsync(viewer, query, RatingFigures.ByUnit, language, cancel) is not { } table)
            return null;
        return new(
            new(table.Unit.Name),
            [
                new(language.Say("Đảng viên, tổ chức", "Member or organisation"), 32),
                new(language.Say("Nơi xếp loại", "Rated at"), 40),
                new(language.Say("Kết quả", "Result"), 28),
                new(language.Say("Điểm", "Points"), 10),
                new(language.Say("Số quyết định", "Decision number"), 18),
                new(language.Say("Ngày quyết định", "Decision date"), 12),
                new(language.Say("Đang xem xét lại", "Under review"), 12),
            ],
            Paged
                .AllAsync(
                    cursor => lists.FindAsync(viewer, query, grade, underReview, cursor, language, cancel),
                    cancel
                )
                .Select<RatingView, SheetValue[]>(rating =>
                    [
                        rating.Name,
                        rating.Above,
                        rating.GradeName,
                        rating.Points,
                        rating.DecisionNo,
                        rating.DecidedOn,
                        rating.IsUnderReview ? language.Say("có", "yes") : null,
                    ]
                )
        )
        {
            Title = RatingTableExport.TitleOf(query),
            Filters =
            [
                RatingTableExport.RatedKindOf(query),
                .. table.Grades.Where(column => column.Id == grade).Select(column => new Text(column.Name)),
                .. underReview ? [new Text("đang xem xét lại", "under review")] : Array.Empty<Text>(),
            ],
            IsOfPeople = query.Object is RatingQuery.Member or "leader",
        };
    }
}
