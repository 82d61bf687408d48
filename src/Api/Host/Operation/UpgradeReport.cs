using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Schema;

namespace Procedures.Api.Host.Operation;

/// <summary>What the installer prints after an upgrade: what has changed, and what the operator must do.</summary>
internal static class UpgradeReport
{
    private const int MaxNames = 30;
    private const string NoDatabase = "  không đọc được cơ sở dữ liệu / the database cannot be read";
    private const string RecountNote =
        "  thời hạn đang chạy được tính lại theo quy định mới / running deadlines are recalculated with the new rules";

    /// <summary>
    /// A task is listed when the upgrade starts from a data format that is lower than the task's format.
    /// </summary>
    private static readonly (int Format, Text Task)[] TasksOfFormats =
    [
        (13, new("Đọc mục “Older installations” trong CHANGELOG.md.", "Read “Older installations” in CHANGELOG.md.")),
        (
            17,
            new(
                "Báo văn thư: dự thảo đang chờ người ký duyệt phải trình lại.",
                "Tell the clerks: drafts awaiting a signer's approval must be submitted again."
            )
        ),
        (
            18,
            new(
                "Báo bí thư, chủ nhiệm ủy ban kiểm tra: mật khẩu cấp từ nay chỉ mở nội dung hạn chế sau khi một người nữa xác nhận (docs/operators/sign-in.md).",
                "Tell the approvers: "
                    + "a new password gives access to restricted content only after another person has confirmed it (docs/operators/sign-in.md)."
            )
        ),
        (
            27,
            new(
                "Máy khác chỉ còn vào được bằng HTTPS. Ghi vào Backup:CopyTo một thư mục ở máy khác để giữ bản sao lưu.",
                "Other machines now need HTTPS. Set Backup:CopyTo to a folder on another machine, for the backups."
            )
        ),
        (
            27,
            new(
                "Báo người quản trị, người duyệt và người làm hồ sơ hạn chế: từ nay cần xác thực hai bước, thêm ngay khi được hỏi (CHANGELOG.md).",
                "Tell administrators, approvers and those with restricted cases: they now add a second factor when asked (CHANGELOG.md)."
            )
        ),
    ];

    private static readonly Text ReviewUpdates = new(
        "Sau khi nâng cấp, đề nghị người quản trị mở trang Bản cập nhật (/administration/updates).",
        "After the upgrade, ask the administrator to open the Updates page (/administration/updates)."
    );
    private static readonly Text UpdateCustomWorkflowsFolder = new(
        "Cấu hình Workflows chỉ đến thư mục riêng, nên các thay đổi trên chưa có hiệu lực. Đề nghị cập nhật thư mục đó.",
        "The Workflows setting points to your own folder, so the changes above do not apply. Update that folder."
    );
    private static readonly Text RunDoctor = new(
        "Chạy “sudo procedures doctor” và làm theo hướng dẫn.",
        "Run “sudo procedures doctor” and follow its advice."
    );

    /// <param name="earlierFormat">null if it is not known; every task is then listed</param>
    /// <param name="forecast">null if the database cannot be read</param>
    public static string Write(
        ShippedChanges changes,
        UpgradeForecast? forecast,
        int? earlierFormat,
        IConfiguration configuration
    )
    {
        string[] lines =
        [
            $"Định dạng dữ liệu / data format: {FormatChange(earlierFormat)}",
            .. Section("Quy trình / procedures", changes.Procedures),
            .. Section("Quy định / rules", changes.Rules),
            .. Section("Lịch làm việc / calendars", changes.Calendars),
            .. Section("Mẫu văn bản và thư / templates", changes.Templates),
            "",
            "Tại cơ quan này / in this office:",
            .. forecast is null ? [NoDatabase] : ForOffice(forecast),
            "",
            "Việc cần làm / to do:",
            .. Tasks(earlierFormat ?? 0, configuration).Select(task => $"  * {task.Vi}\n    {task.En}"),
        ];
        return string.Join('\n', lines);
    }

    private static string[] ForOffice(UpgradeForecast forecast) =>
        [
            .. ListLine("có hiệu lực ngay / come into force", forecast.InForce),
            .. ListLine(
                "cơ quan đã sửa, bản mới chờ ghép / changed by the office, the update waits",
                [
                    .. forecast.Waiting.Select(update =>
                        $"{update.Procedure} ({update.Conflicts} chỗ phải chọn / to choose)"
                    ),
                ]
            ),
            .. ListLine("bản nháp được giữ, chờ ghép / the draft is kept, to be merged", forecast.Drafts),
            .. ListLine(
                "lần nâng cấp trước đã thay bản của cơ quan / an earlier upgrade replaced the office's version",
                forecast.Replaced
            ),
            .. ListLine("mục cơ quan đã sửa, mặc định nay đổi / overrides whose default changes", forecast.Overrides),
            .. ListLine(
                "hồ sơ đang chạy theo bản có lỗi đã được sửa / running cases on a version with a corrected legal fault",
                [
                    .. forecast
                        .Corrected.Where(found => found.Cases > 0)
                        .Select(found => $"{found.Procedure} ({found.Cases})"),
                ]
            ),
            RecountNote,
        ];

    private static string FormatChange(int? earlier) =>
        earlier switch
        {
            null => $"? → {DataFormat.Current}",
            DataFormat.Current => $"{earlier}, không đổi / unchanged",
            _ => $"{earlier} → {DataFormat.Current}",
        };

    private static string[] Section(string title, Difference difference)
    {
        string[] lines =
        [
            .. ListLine("mới / new", difference.Added),
            .. ListLine("sửa / changed", difference.Changed),
            .. ListLine("bỏ / removed", difference.Removed),
        ];
        return lines is [] ? [$"{title}: không đổi / unchanged"] : [$"{title}:", .. lines];
    }

    private static string[] ListLine(string kind, string[] names)
    {
        var more = names.Length > MaxNames ? ", …" : "";
        return names is [] ? [] : [$"  {kind} ({names.Length}): {string.Join(", ", names.Take(MaxNames))}{more}"];
    }

    private static IEnumerable<Text> Tasks(int earlierFormat, IConfiguration configuration)
    {
        foreach (var (format, task) in TasksOfFormats)
            if (earlierFormat < format)
                yield return task;
        if (!string.IsNullOrEmpty(configuration["Workflows"]))
            yield return UpdateCustomWorkflowsFolder;
        yield return ReviewUpdates;
        yield return RunDoctor;
    }
}
