using Procedures.Organisations.Matching;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>How often something occurs in a file, and where it first occurs.</summary>
public sealed class Occurrences
{
    public int Times { get; private set; }
    public string First { get; private set; } = "";

    public void Add(string first)
    {
        if (Times++ == 0)
            First = first;
    }
}

/// <summary>What was found while the lines of a file were read. It is reported once for the whole file.</summary>
public sealed class Findings
{
    public int Lines { get; set; }
    public int Skipped { get; set; }
    public Occurrences OldFont { get; } = new();
    public FontEncoding Letters { get; set; }
    public Occurrences Capitals { get; } = new();
    public Occurrences PartialBirth { get; } = new();
    public Occurrences PartialJoin { get; } = new();
    public Occurrences PersonalZeros { get; } = new();
    public Occurrences CardZeros { get; } = new();
    public Occurrences CutNumbers { get; } = new();
    public Occurrences OldCards { get; } = new();
    public Occurrences FormulaErrors { get; } = new();
    public Occurrences Duplicates { get; } = new();
    public Occurrences Hidden { get; } = new();
    public Occurrences Provisional { get; } = new();
    public Occurrences NumberWrong { get; } = new();

    /// <summary>Each row whose personal number does not fit its person. A note names the first of them.</summary>
    public List<string> NumberWrongRows { get; } = [];
    public TitleQuestions Titles { get; } = new();
    public int NumberChecked { get; set; }
    public int Probationers { get; set; }
    public Dictionary<string, (string Name, ImmutableArray<OrganisationId> Cells, int People)> Ambiguous { get; } = [];

    public void AddAmbiguous(string key, string name, ImmutableArray<OrganisationId> cells) =>
        Ambiguous[key] = (
            name,
            [.. (Ambiguous.TryGetValue(key, out var known) ? known.Cells : []).Union(cells).Order()],
            known.People + 1
        );

    public ImmutableArray<ReadNote> Notes()
    {
        var notes = ImmutableArray.CreateBuilder<ReadNote>();
        void Note(Occurrences count, string id, string vi, string en)
        {
            if (count.Times > 0)
                notes.Add(new ReadNote(id, new Text(vi, en)));
        }
        const int MostNamed = 50;
        var mismatches =
            string.Join(", ", NumberWrongRows.Take(MostNamed)) + (NumberWrongRows.Count > MostNamed ? " …" : "");
        var font = Letters == FontEncoding.Vni ? "VNI" : "ABC";
        Note(
            OldFont,
            Letters == FontEncoding.Vni ? "font-vni" : "font-tcvn3",
            $"Tệp gõ bằng phông chữ {font}; đã chuyển sang Unicode. Ví dụ: {OldFont.First}.",
            $"Typed in an old font ({font}); converted. For example: {OldFont.First}."
        );
        Note(
            Capitals,
            "capitals",
            $"Tên viết hoa đã chuyển thành “{Capitals.First}”.",
            $"Names in capitals were changed to “{Capitals.First}”."
        );
        Note(
            PartialBirth,
            "partial-date",
            $"{PartialBirth.Times} người chỉ có năm sinh; giữ nguyên như vậy.",
            $"{PartialBirth.Times} people have only a year of birth; kept so."
        );
        Note(
            PartialJoin,
            "partial-join-date",
            $"{PartialJoin.Times} người chỉ có năm vào Đảng; giữ nguyên như vậy.",
            $"{PartialJoin.Times} people have only a year of joining; kept so."
        );
        Note(
            PersonalZeros,
            "zeros-restored",
            $"Đã thêm lại số 0 ở đầu cho {PersonalZeros.Times} số định danh.",
            $"Leading zeros restored in {PersonalZeros.Times} personal numbers."
        );
        Note(
            CardZeros,
            "card-zeros-restored",
            $"Đã thêm lại số 0 ở đầu cho {CardZeros.Times} số thẻ đảng viên.",
            $"Leading zeros restored in {CardZeros.Times} card numbers."
        );
        Note(
            CutNumbers,
            "number-cut",
            $"Excel đã rút gọn {CutNumbers.Times} số; những số này không dùng được. Định dạng cột là Văn bản rồi chép lại.",
            $"Excel has cut {CutNumbers.Times} numbers; they cannot be used. Format the column as Text and copy them again."
        );
        Note(
            OldCards,
            "old-card",
            $"{OldCards.Times} người có số chứng minh nhân dân cũ (9 số); không dùng được.",
            $"{OldCards.Times} people have the number of an old card (9 figures); it cannot be used."
        );
        Note(
            FormulaErrors,
            "formula-error",
            $"{FormulaErrors.Times} ô công thức bị lỗi được coi là trống: {FormulaErrors.First}.",
            $"{FormulaErrors.Times} failed formulas count as empty: {FormulaErrors.First}."
        );
        Note(
            Duplicates,
            "row-twice",
            Duplicates.Times == 1
                ? $"{Duplicates.First}; chỉ tính một lần."
                : $"{Duplicates.First}, và {Duplicates.Times - 1} dòng khác cũng lặp lại; chỉ tính một lần.",
            $"The same row twice ({Duplicates.Times}); counted once."
        );
        Note(
            NumberWrong,
            "number-and-birth",
            $"Số định danh không khớp năm sinh hoặc giới tính ở {NumberWrong.Times} dòng: {mismatches}.",
            $"The personal number does not match year of birth or sex in {NumberWrong.Times} rows: {mismatches}."
        );
        Note(
            Provisional,
            "provisional-codes",
            $"Tệp không có mã tổ chức đảng; đã đặt mã tạm cho {Provisional.Times} tổ chức.",
            $"The file has no codes; {Provisional.Times} organisations got provisional ones."
        );
        return notes.ToImmutable();
    }
}
