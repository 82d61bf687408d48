using Procedures.Api.Storage.Database;
using Procedures.Papers;
using Procedures.Running;

namespace Procedures.Api.Storage.Papers;

/// <summary>
/// Sometimes a restore cannot know which numbers were issued since its backup. Then a book issues no number until
/// somebody enters its last one.
/// </summary>
public static class UnconfirmedBooks
{
    /// <summary>The remark of a number whose paper was lost with the later work.</summary>
    public const string Remark = "Số đã cấp trước khi khôi phục dữ liệu";

    /// <summary>It holds the day of the restore. Each confirmed book has a setting whose name begins with this one.</summary>
    private const string Setting = "last-numbers-asked";

    private static readonly Statement Read = new(
        $"select name, value from settings where name in ('{Setting}', $1:text)"
    );

    /// <summary>Checks whether a restore has asked for the last numbers.</summary>
    public static async Task<bool> WereAskedAsync(Func<Query[], Task> read) =>
        await read.OneAsync(Read.With(Setting), _ => true);

    public static async Task<bool> IsUnconfirmedAsync(Func<Query[], Task> read, PaperBook book)
    {
        if (await read.ListAsync(Read.With(SettingOf(book)), row => row.Text(1)) is not [var restoreDay])
            return false;
        // a book that begins after the restore has lost nothing
        var day = DateOnly.ParseExact(restoreDay, "O", CultureInfo.InvariantCulture);
        return book.Begins <= (book.IsOfTerm ? PaperBook.BeginsForTerm(day) : day.Year);
    }

    /// <summary>Why the book cannot give a number; null if it can.</summary>
    public static async Task<Refusal?> RefusalOfAsync(Func<Query[], Task> read, PaperBook book) =>
        await IsUnconfirmedAsync(read, book)
            ? new(
                "last-number-unknown",
                $"Dữ liệu đã được khôi phục từ bản sao lưu, nên chưa rõ số cuối của sổ {book.Series}. Đề nghị người giữ sổ mở Sổ văn bản đi, ghi số cuối đã cấp, rồi làm lại bước này.",
                $"The data was restored from a backup, so the last number in the book {book.Series} is unknown. "
                    + "Ask whoever keeps the book to enter it in the Paper register, then try again."
            )
            : null;

    public static Call BuildConfirmCall(PaperBook book) => SettingStore.BuildSetCall(SettingOf(book), "confirmed");

    internal static Call BuildAskCall(DateOnly day) =>
        SettingStore.BuildSetCall(Setting, day.ToString("O", CultureInfo.InvariantCulture));

    internal static bool IsBookSetting(string setting) => setting.StartsWith(Setting, StringComparison.Ordinal);

    private static string SettingOf(PaperBook book) => $"{Setting}/{book.Issuer.Value}/{book.Begins}/{book.Series}";
}
