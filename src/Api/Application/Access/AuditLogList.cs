using Procedures.Api.Application.Exports;
using Procedures.Api.Application.Viewing;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Api.Storage.Access;

namespace Procedures.Api.Application.Access;

/// <summary>The audit log as a workbook, for administrators, newest first.</summary>
internal sealed class AuditLogList(UserQueries users) : ITakenList
{
    public string Id => "protocol";
    public Text Lines { get; } = new("việc", "entries");
    public Text Name { get; } = new("nhật ký", "audit log");

    public ValueTask<TakenList?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    )
    {
        if (!viewer.Administrator)
            return new((TakenList?)null);

        var person = filter.Number("person") is { } id ? new PersonId(id) : (PersonId?)null;
        var act = filter["act"];
        return new(
            new TakenList(
                null,
                [
                    new(language.Say("Số", "No."), 10),
                    new(language.Say("Lúc", "At"), 17),
                    new(language.Say("Ai làm", "By whom"), 28),
                    new(language.Say("Việc", "What"), 90),
                    new(language.Say("Lý do, mục đích", "Reason or purpose"), 50),
                ],
                Paged
                    .AllAsync(
                        async cursor => await users.ProtocolAsync(viewer, person, cursor, language, act, Paged.Size),
                        cancel
                    )
                    .Select<AuditLogEntryView, SheetValue[]>(entry =>
                        [entry.Number, entry.At, entry.By, entry.Sentence, entry.Reason]
                    )
            )
            {
                Title = new("Nhật ký", "Audit log"),
                Narrowed = act switch
                {
                    _ when act == TakenLists.Act.Code => [new("danh sách đã tải về", "lists taken")],
                    SignInActs.Filter => [new("đăng nhập", "sign-ins")],
                    _ => [],
                },
            }
        );
    }
}
