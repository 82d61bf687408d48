using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;

namespace Procedures.Api.Application.Meetings.Ratings;

/// <summary>Exports the members who may be due for an award for consecutive years.</summary>
[Singleton]
internal sealed class DueAwardExport(RatingLists lists, ViewContexts views) : IListExport
{
    public string Id => "awards-due";
    public Text RowNoun { get; } = new("đảng viên xuất sắc nhiều năm liền", "consistently excellent members");

    public async ValueTask<ExportTable?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    )
    {
        var query = RatingTableExport.QueryOf(viewer, filter) with { Object = RatingQuery.Member, Only = null };
        var context = views.Context(viewer, language);
        if (await lists.ListDueAwardsAsync(viewer, query, null, language, cancel) is null)
            return null;
        return new(
            ListWords.OwnerName(context, query.Unit),
            [
                new(context.Say("Đảng viên", "Member"), 30),
                new(context.Say("Chi bộ", "Cell"), 40),
                new(context.Say("Số năm liền", "Consecutive years"), 12),
                new(context.Say("Kết quả", "Result"), 40),
            ],
            Paged
                .AllAsync(cursor => lists.ListDueAwardsAsync(viewer, query, cursor, language, cancel), cancel)
                .Select<DueAwardView, SheetValue[]>(award => [award.Name, award.Above, award.Years, award.Words])
        )
        {
            Filters = [new($"tính đến năm {query.Year}", $"up to {query.Year}")],
            IsOfPeople = true,
        };
    }
}
