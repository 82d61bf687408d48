using Procedures.Running;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>The refusals of a whole file. They say why it cannot be used, and what to do.</summary>
public static class ReadRefusals
{
    public static readonly Refusal OldExcel = new(
        "old-excel",
        "Không đọc được tệp Excel đời cũ này. Mở bằng Excel, chọn Lưu thành → Excel Workbook (.xlsx).",
        "This file is in an old Excel format that cannot be read. Open it in Excel and save it as .xlsx."
    );
    public static readonly Refusal OtherSpreadsheetFormat = new(
        "other-office",
        "Đây không phải tệp .xlsx. Mở bằng Excel, chọn Lưu thành → Excel Workbook (.xlsx).",
        "This is not an .xlsx file. Open it in Excel and save it as .xlsx."
    );
    public static readonly Refusal PasswordProtected = new(
        "locked",
        "Tệp có mật khẩu. Bỏ mật khẩu rồi tải lại.",
        "The file is password-protected. Remove the password and upload it again."
    );
    public static readonly Refusal TooLarge = new(
        "too-large",
        "Tệp quá lớn (trên 50 MB).",
        "The file is too large (over 50 MB)."
    );
    public static readonly Refusal TooLargeUnpacked = new(
        "too-large",
        "Tệp quá lớn (trên 1 GB khi giải nén).",
        "The file is too large (over 1 GB uncompressed)."
    );
    public static readonly Refusal TagTooLarge = Oversized("một thẻ XML lớn hơn 2 MB", "an XML tag of more than 2 MB");
    public static readonly Refusal TooDeep = Oversized("hơn 64 tầng lồng trong nhau", "more than 64 levels of nesting");
    public static readonly Refusal TooManyNames = Oversized(
        "hơn 1.000.000 ký tự tên thẻ XML",
        "more than 1,000,000 characters of XML names"
    );
    public static readonly Refusal LayoutTooLarge = Oversized(
        "phần định dạng lớn hơn 50 MB",
        "more than 50 MB of formatting"
    );
    public static readonly Refusal TooManyMerges = Oversized("hơn 3.000.000 ô gộp", "more than 3,000,000 merged cells");
    public static readonly Refusal TooMuchText = Oversized("hơn 256 MB chữ", "more than 256 MB of text");
    public static readonly Refusal TextTooLong = Oversized(
        "một ô dài hơn 32.767 ký tự",
        "a cell with more than 32,767 characters",
        "damaged"
    );
    public static readonly Refusal TooManyRows = new(
        "too-many-rows",
        "Tệp quá lớn (trên 300.000 dòng). Đề nghị chia thành nhiều tệp.",
        "The file is too large (over 300,000 rows). Split it into several files."
    );
    public static readonly Refusal NoTable = new(
        "no-table",
        "Tệp này không có bảng dữ liệu.",
        "There is no table in this file."
    );
    public static readonly Refusal Damaged = new(
        "damaged",
        "Tệp bị hỏng, không đọc được. Mở bằng Excel, lưu lại rồi tải lại.",
        "The file is damaged. Open it in Excel, save it again and upload it again."
    );
    public static readonly Refusal NotUnicode = new(
        "not-unicode",
        "Tệp không dùng bảng mã Unicode. Mở bằng Excel, lưu thành .xlsx hoặc CSV UTF-8 rồi tải lại.",
        "The file is not in Unicode. Open it in Excel, save it as .xlsx or CSV UTF-8 and upload it again."
    );
    public static readonly Refusal LostLetters = new(
        "lost-letters",
        "Tệp bị mất chữ khi lưu: nhiều chữ có dấu đã thành “?”. Mở tệp gốc, lưu thành .xlsx hoặc CSV UTF-8 rồi tải lại.",
        "Letters became “?” when this file was saved. Open the original, save it as .xlsx or CSV UTF-8 and upload that."
    );
    public static readonly Refusal NoMemberHeader = new(
        "no-header",
        "Không tìm thấy dòng tiêu đề có “Họ và tên”. Chọn dòng tiêu đề, hoặc tải tệp mẫu.",
        "No header row with “Họ và tên” was found. Choose the header row, or download the sample file."
    );
    public static readonly Refusal NoNameColumn = new(
        "no-name-column",
        "Cột nào ghi tên? Đề nghị chọn ở bảng dưới.",
        "Which column has the names? Choose it in the table below."
    );
    public static readonly Refusal NoOrganisationHeader = new(
        "no-header",
        "Không tìm thấy dòng tiêu đề có “Tên tổ chức đảng”. Chọn dòng tiêu đề, hoặc tải tệp mẫu.",
        "No header row with “Tên tổ chức đảng” was found. Choose the header row, or download the sample file."
    );
    public static readonly Refusal IsOrganisationList = new(
        "other-list",
        "Tệp này là danh sách tổ chức đảng.",
        "This file is a list of organisations."
    );
    public static readonly Refusal IsMemberList = new(
        "other-list",
        "Tệp này là danh sách đảng viên.",
        "This file is a list of members."
    );

    private static Refusal Oversized(string vi, string en, string code = "too-large") =>
        new(
            code,
            $"Tệp có {vi} nên không đọc được. Chép danh sách sang một tệp Excel mới rồi tải lại.",
            $"The file has {en} and cannot be read. Copy the list into a new Excel file and upload that."
        );

    public static Refusal ColumnSortedSeparately(int wrong, int all) =>
        new(
            "column-sorted",
            $"Số định danh và năm sinh không khớp ở {wrong}/{all} dòng: có lẽ một cột đã bị sắp xếp riêng. Đề nghị xem lại tệp.",
            $"Identity numbers and years of birth do not match in {Numbers.Format(wrong).En} of {Plural.Format(all, "row")}. "
                + "One column may have been sorted separately. Check the file."
        );
}

/// <summary>Aborts the reading of a file. It is always caught inside this folder.</summary>
internal sealed class UnreadableException(Refusal refusal) : Exception(refusal.Sentence.Vi)
{
    public Refusal Refusal { get; } = refusal;
}
