using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;

namespace Procedures.Api.Application.Cases;

/// <summary>Open deadlines as a workbook, the earliest first, each with how it was counted.</summary>
[Singleton]
internal sealed class DeadlineExport(CaseQueries cases, ViewContexts views) : IListExport
{
    public string Id => "deadlines";
    public Text RowNoun { get; } = new("thời hạn", "deadlines");

    public ValueTask<ExportTable?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    )
    {
        var context = views.Context(viewer, language);
        var query = new DeadlineQuery(filter.Number("organisation"), filter["state"], Cursor: null, Paged.Size)
        {
            Itself = filter.Flag("itself"),
        };
        return new(
            new ExportTable(
                ListWords.OwnerName(context, query.Organisation),
                [
                    new(context.Say("Số", "Number"), 16),
                    new(context.Say("Đối tượng", "Subject"), 30),
                    new(context.Say("Tổ chức", "Organisation"), 36),
                    new(context.Say("Bước", "Step"), 34),
                    new(context.Say("Loại", "Type"), 12),
                    new(context.Say("Từ ngày", "From"), 12),
                    new(context.Say("Hạn", "Due"), 12),
                    new(context.Say("Ngày làm việc quá hạn", "Working days overdue"), 12),
                    new(context.Say("Người được giao", "Assignee"), 36),
                    new(context.Say("Căn cứ", "Legal basis"), 60),
                ],
                Paged
                    .AllAsync(
                        async cursor => await cases.DeadlinesAsync(viewer, query with { Cursor = cursor }, language),
                        cancel
                    )
                    .Select<DeadlineRowView, SheetValue[]>(row =>
                        [
                            row.Case.Number,
                            row.Case.Subject.Name,
                            context.OrganisationWithParents(new(row.Case.Organisation.Id)),
                            row.Deadline.Name,
                            row.Deadline.Statutory
                                ? context.Say("pháp định", "statutory")
                                : context.Say("nội bộ", "internal"),
                            row.Deadline.Start,
                            row.Deadline.Due,
                            row.Deadline.State == DeadlineViews.Late ? -row.Deadline.DaysLeft : (int?)null,
                            ListWords.AssigneeNames(row.Assignees),
                            row.Deadline.Explanation,
                        ]
                    )
            )
            {
                Filters = query.State switch
                {
                    "late" => [new("quá hạn", "overdue")],
                    "open" => [new("chưa đến hạn", "not yet due")],
                    "near" => [new("hạn pháp định sắp hết", "statutory, due soon")],
                    _ => [],
                },
            }
        );
    }
}
