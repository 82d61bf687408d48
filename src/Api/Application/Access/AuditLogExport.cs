using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Api.Storage.Access;

namespace Procedures.Api.Application.Access;

/// <summary>The audit log as a workbook, for administrators, newest first.</summary>
[Singleton]
internal sealed class AuditLogExport(UserQueries users) : IListExport
{
    public string Id => "protocol";
    public Text RowNoun { get; } = new("việc", "entries");
    public Text Name { get; } = new("nhật ký", "audit log");

    public ValueTask<ExportTable?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    )
    {
        if (!viewer.Administrator)
            return new((ExportTable?)null);

        var person = filter.Number("person") is { } id ? new PersonId(id) : (PersonId?)null;
        var act = filter["act"];
        return new(
            new ExportTable(
                null,
                [
                    new(language.Say("Số", "No."), 10),
                    new(language.Say("Lúc", "Time"), 17),
                    new(language.Say("Ai làm", "User"), 28),
                    new(language.Say("Việc", "Action"), 90),
                    new(language.Say("Lý do, mục đích", "Reason or purpose"), 50),
                ],
                Paged
                    .AllAsync(
                        async cursor => await users.AuditLogAsync(viewer, person, cursor, language, act, Paged.Size),
                        cancel
                    )
                    .Select<AuditLogEntryView, SheetValue[]>(entry =>
                        [entry.Number, entry.At, entry.By, entry.Sentence, entry.Reason]
                    )
            )
            {
                Title = new("Nhật ký", "Audit log"),
                Filters = act switch
                {
                    _ when act == ListExporter.Act.Code => [new("danh sách đã tải về", "exports")],
                    SignInActs.Filter => [new("đăng nhập", "sign-ins")],
                    _ => [],
                },
            }
        );
    }
}
