using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Rules;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases;

/// <summary>Exports cases as a workbook, newest first. Each row shows the waiting step and its assignees, or how the case ended.</summary>
[Singleton]
internal sealed class CaseExport(
    CaseStore cases,
    CaseQueries queries,
    InboxStore inbox,
    ReferenceDataCache referenceData,
    ViewContexts views
) : IListExport
{
    private sealed record Line(CaseListRow Row, IEnumerable<InboxAssignee> Holders);

    public string Id => "cases";
    public Text RowNoun { get; } = new("hồ sơ", "cases");

    public ValueTask<ExportTable?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    )
    {
        var context = views.Context(viewer, language);
        var query = new CaseQuery(
            QueryValues.Procedure(filter["procedure"], referenceData.Current.Definitions),
            filter.Number("organisation"),
            filter["state"],
            filter[ListFilter.SearchParameter],
            Cursor: null,
            Paged.Size,
            filter.Flag("inTrouble"),
            filter.Number("subject")
        )
        {
            From = filter.Date("since"),
            To = filter.Date("until"),
        };
        return new(
            new ExportTable(
                ListWords.OwnerName(context, query.Organisation),
                [
                    new(context.Say("Số", "Number"), 16),
                    new(context.Say("Quy trình", "Procedure"), 30),
                    new(context.Say("Đối tượng", "Subject"), 30),
                    new(context.Say("Tổ chức", "Organisation"), 36),
                    new(context.Say("Bước đang chờ", "Current step"), 34),
                    new(context.Say("Người được giao", "Assignee"), 36),
                    new(context.Say("Mở ngày", "Opened"), 12),
                    new(context.Say("Thời hạn", "Deadline"), 12),
                    new(context.Say("Còn lại (ngày làm việc)", "Working days left"), 12),
                    new(context.Say("Kết quả", "Outcome"), 26),
                    new(context.Say("Đóng ngày", "Closed"), 12),
                ],
                Paged
                    .AllAsync(cursor => PageAsync(viewer, query with { Cursor = cursor }, cancel), cancel)
                    .Select<Line, SheetValue[]>(line =>
                    {
                        var row = queries.Row(line.Row, context);
                        return
                        [
                            row.Number,
                            row.Procedure.Name,
                            row.Subject.Name,
                            context.OrganisationWithParents(line.Row.Organisation),
                            row.Waits,
                            ListWords.AssigneeNames(
                                line.Holders.Select(assignee => new AssigneeView(
                                    assignee.UserName,
                                    assignee.Name,
                                    context.Role(assignee.Role, assignee.Organisation),
                                    "",
                                    assignee.How,
                                    assignee.Person.Value
                                ))
                            ),
                            row.OpenedOn,
                            row.BindingDeadline?.Due,
                            row.BindingDeadline?.DaysLeft,
                            row.Outcome ?? (row.State == "running" ? null : row.StateWords),
                            line.Row.ClosedAt?.Day,
                        ];
                    })
            )
            {
                Filters =
                [
                    .. query.Procedure is { } procedure
                        ? [referenceData.Current.Definitions.Latest(procedure)?.Name ?? new Text(procedure)]
                        : Array.Empty<Text>(),
                    .. StateFilterLabels(query.State, context),
                    .. query.InTrouble ? [new Text("có lỗi", "with errors")] : Array.Empty<Text>(),
                    .. DayFilterLabels("mở từ", "opened from", query.From),
                    .. DayFilterLabels("mở đến", "opened up to", query.To),
                    .. filter.SearchLabels,
                ],
            }
        );
    }

    private static Text[] StateFilterLabels(string? state, ViewContext context)
    {
        if (ClosingReasons.NameOf(state) is { } reason)
            return [context.InBothLanguages(words => words.Say(reason).ToLowerInvariant())];
        return CaseQueries.ParseStatus(state) is { } status
            ? [context.InBothLanguages(words => CaseLabels.State(status, words).ToLowerInvariant())]
            : [];
    }

    private static Text[] DayFilterLabels(string vi, string en, DateOnly? day) =>
        day is { } known ? [new($"{vi} {known.Print()}", $"{en} {known.Print()}")] : [];

    private async Task<Page<Line>?> PageAsync(Viewer viewer, CaseQuery query, CancellationToken cancel)
    {
        var page = await cases.ListAsync(viewer.ForReads(), CaseQueries.FilterOf(query), cancel);
        // the assignees of a restricted step are restricted too
        var assignees = await inbox.AssigneesAsync(
            page.Items.Where(row => row.Waits is { IsSecret: false }).Select(row => (row.Id, row.Waits!.Item)),
            cancel
        );
        return new(
            [
                .. page.Items.Select(row => new Line(
                    row,
                    row.Waits is { IsSecret: false } waits ? assignees[(row.Id, waits.Item)] : []
                )),
            ],
            page.Next
        );
    }
}
