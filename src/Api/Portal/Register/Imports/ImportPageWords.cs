using Procedures.Api.Application.Register.Imports;
using Procedures.Api.Storage.Register.Imports;

namespace Procedures.Api.Portal.Register.Imports;

/// <summary>Texts that several import pages share.</summary>
internal static class ImportPageWords
{
    /// <summary>Summarises an import, for example "412 mới, 37 thay đổi, 3 lỗi".</summary>
    public static string Summarise(ImportView import, Language language)
    {
        var counts = string.Join(
            ", ",
            new[]
            {
                (import.Counts.New, language.Say("mới", "new")),
                (import.Counts.Changed, language.Say("thay đổi", "changed")),
                (import.Counts.Conflict, language.Say("cần chọn", "to review")),
                (import.Counts.Error, language.Say("lỗi", "with errors")),
            }
                .Where(entry => entry.Item1 > 0)
                .Select(entry => $"{language.Number(entry.Item1)} {entry.Item2}")
        );
        return import.State switch
        {
            ImportStates.Reading => language.Say("Đang đọc", "Processing"),
            ImportStates.Refused => language.Say("Không dùng được", "Failed"),
            ImportStates.Left => language.Say("Đã bỏ, không ghi gì", "Cancelled"),
            ImportStates.Undone => language.Say("Đã hoàn tác", "Undone"),
            ImportStates.Read => language.Say("Chưa ghi", "Not imported yet")
                + (counts.Length > 0 ? $": {counts}" : ""),
            _ => counts.Length > 0 ? counts : language.Say("Không có gì thay đổi", "No changes"),
        };
    }
}
