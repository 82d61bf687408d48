using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>
/// Exports a person's tasks as a workbook, in the order of the inbox. <see cref="InboxQuery"/> explains the filters:
/// "box" is the tab, and "only" is its quick filter. Tasks on shared sheets are listed row by row.
/// </summary>
[Singleton]
internal sealed class InboxExport(InboxQueries inbox, ViewContexts views) : IListExport
{
    public string Id => "work";
    public Text RowNoun { get; } = new("việc", "tasks");

    public ValueTask<ExportTable?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    )
    {
        var context = views.Context(viewer, language);
        var query = new InboxQuery(
            filter["box"],
            filter[ListFilter.SearchParameter],
            filter["only"],
            filter["step"],
            filter.Number("organisation"),
            filter["sort"],
            Size: Paged.Size
        )
        {
            WithQueue = filter.Flag("withQueue"),
        };
        return new(
            new ExportTable(
                new(viewer.Name),
                [
                    new(context.Say("Việc", "Task"), 34),
                    new(context.Say("Đối tượng", "Subject"), 30),
                    new(context.Say("Quy trình", "Procedure"), 30),
                    new(context.Say("Tổ chức", "Organisation"), 36),
                    new(context.Say("Số hồ sơ", "Case"), 16),
                    new(context.Say("Nhận từ", "Received"), 12),
                    new(context.Say("Hạn", "Due"), 12),
                    new(context.Say("Còn lại (ngày làm việc)", "Working days left"), 12),
                    new(context.Say("Người được giao", "Assignee"), 36),
                    new(context.Say("Xong ngày", "Completed on"), 12),
                ],
                Paged
                    .AllAsync(
                        async cursor =>
                            await inbox.InboxAsync(viewer, query with { Cursor = cursor }, language) is var page
                                ? new Page<InboxRowView>(page.Items, page.Next)
                                : null,
                        cancel
                    )
                    .Select<InboxRowView, SheetValue[]>(row =>
                        [
                            row.Part is { } part ? $"{row.Step.Name}: {part}" : row.Step.Name,
                            row.Case.Subject.Name,
                            row.Case.ProcedureName,
                            context.OrganisationWithParents(new(row.Case.Organisation.Id)),
                            row.Case.Number,
                            row.OpenedOn,
                            row.BindingDeadline?.Due,
                            row.BindingDeadline?.DaysLeft,
                            ListWords.AssigneeNames(row.Assignees),
                            row.DoneOn,
                        ]
                    )
            )
            {
                Filters =
                [
                    query.Box switch
                    {
                        InboxQueries.Queue => new("hàng đợi của đơn vị", "team queue"),
                        InboxQueries.Waiting => new("chờ người khác", "waiting for others"),
                        InboxQueries.Returned => new("bị trả lại", "returned"),
                        InboxQueries.Done => new("đã xong", "done"),
                        _ => new("của tôi", "mine"),
                    },
                    .. query.Only switch
                    {
                        "late" => [new("quá hạn", "overdue")],
                        "week" => [new("đến hạn trong tuần", "due this week")],
                        "returned" => [new("bị trả lại", "returned")],
                        "draft" => [new("có bản nháp", "with a draft")],
                        _ => Array.Empty<Text>(),
                    },
                    .. filter.SearchLabels,
                ],
            }
        );
    }
}
