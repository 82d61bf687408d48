using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Steps;

namespace Procedures.Api.Application.Reminders.Notifications;

/// <summary>
/// Exports the envelopes of emails as a workbook for administrators. It never includes their content.
/// </summary>
[Singleton]
internal sealed class OutboxExport(Outbox outbox) : IListExport
{
    public string Id => "outbox";
    public Text RowNoun { get; } = new("thư", "emails");

    public ValueTask<ExportTable?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    )
    {
        if (!viewer.Administrator)
            return new((ExportTable?)null);
        var state = OutboxWords.KnownState(filter["state"]);
        var search = new OutboxSearch(
            filter[ListFilter.SearchParameter],
            OutboxWords.KnownKind(filter["kind"]),
            filter.Date("day")
        );
        return new(
            new ExportTable(
                null,
                [
                    new(language.Say("Lúc", "Time"), 17),
                    new(language.Say("Gửi đến", "To"), 30),
                    new(language.Say("Địa chỉ", "Address"), 32),
                    new(language.Say("Loại", "Type"), 20),
                    new(language.Say("Hồ sơ", "Case"), 16),
                    new(language.Say("Tình trạng", "Status"), 24),
                    new(language.Say("Số lần gửi", "Attempts"), 10),
                    new(language.Say("Trả lời của máy chủ", "Server response"), 60),
                ],
                Paged
                    .AllAsync<OutboxEnvelope>(
                        async cursor =>
                        {
                            var page = await outbox.ListAsync(
                                viewer.ForReads(),
                                state,
                                cursor,
                                Paged.Size,
                                search,
                                cancel
                            );
                            return new(page.Items, page.Next);
                        },
                        cancel
                    )
                    .Select<OutboxEnvelope, SheetValue[]>(mail =>
                        [
                            mail.QueuedAt.InVietnam,
                            mail.Name,
                            mail.Address,
                            OutboxWords.KindName(mail.Kind).In(language),
                            mail.CaseNumber,
                            OutboxWords.StateName(mail.State).In(language),
                            mail.Attempts,
                            mail.LastAnswer,
                        ]
                    )
            )
            {
                Filters = state is null ? [] : [OutboxWords.StateName(state)],
            }
        );
    }
}
