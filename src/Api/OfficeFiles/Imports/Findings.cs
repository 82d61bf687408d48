using Procedures.Organisations.Matching;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>How often something occurs in a file, and the first example.</summary>
public sealed class Occurrences
{
    public int Times { get; private set; }
    public string First { get; private set; } = "";

    public void Add(string example = "")
    {
        if (Times++ == 0)
            First = example;
    }
}

/// <summary>What was found while the lines of a file were read. It is reported once for the whole file.</summary>
public sealed class Findings
{
    public int Lines { get; set; }
    public int Skipped { get; set; }
    private Occurrences OldFont { get; } = new();
    private FontEncoding Encoding { get; set; }
    public Occurrences Capitals { get; } = new();
    public Occurrences PartialBirth { get; } = new();
    public Occurrences PartialJoin { get; } = new();

    /// <summary>Identity numbers whose leading zeros were restored.</summary>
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
    public FrequentQuestions Titles { get; } = new();
    public FrequentQuestions Statuses { get; } = new();
    public FrequentQuestions Fonts { get; } = new();
    public MissingCells MissingCells { get; } = new();
    public int NumberChecked { get; set; }
    public int Probationers { get; set; }
    public Dictionary<string, (string Name, ImmutableArray<OrganisationId> Cells, int People)> Ambiguous { get; } = [];

    public void AddOldFont(FontEncoding font, string example)
    {
        if (OldFont.Times == 0)
            Encoding = font;
        OldFont.Add(example);
    }

    public void AddAmbiguous(string key, string name, ImmutableArray<OrganisationId> cells) =>
        Ambiguous[key] = (
            name,
            [.. (Ambiguous.TryGetValue(key, out var known) ? known.Cells : []).Union(cells).Order()],
            known.People + 1
        );

    public ImmutableArray<ReadNote> BuildNotes()
    {
        var notes = ImmutableArray.CreateBuilder<ReadNote>();
        void AddNote(Occurrences count, string id, string vi, string en)
        {
            if (count.Times > 0)
                notes.Add(new ReadNote(id, new Text(vi, en)));
        }
        const int MaxNamed = 50;
        var mismatches =
            string.Join(", ", NumberWrongRows.Take(MaxNamed)) + (NumberWrongRows.Count > MaxNamed ? " …" : "");
        var font = Encoding == FontEncoding.Vni ? "VNI" : "ABC";
        AddNote(
            OldFont,
            Encoding == FontEncoding.Vni ? "font-vni" : "font-tcvn3",
            $"Tệp gõ bằng phông chữ {font}; đã chuyển sang Unicode. Ví dụ: {OldFont.First}.",
            $"The file uses an old font ({font}) and was converted to Unicode. For example: {OldFont.First}."
        );
        AddNote(
            Capitals,
            "capitals",
            $"Tên viết hoa đã chuyển thành “{Capitals.First}”.",
            $"Names in capitals were converted, for example to “{Capitals.First}”."
        );
        AddNote(
            PartialBirth,
            "partial-date",
            $"{PartialBirth.Times} người chỉ có năm sinh; giữ nguyên như vậy.",
            $"{Plural.Format(PartialBirth.Times, "person has", "people have")} only a year of birth. This was left unchanged."
        );
        AddNote(
            PartialJoin,
            "partial-join-date",
            $"{PartialJoin.Times} người chỉ có năm vào Đảng; giữ nguyên như vậy.",
            $"{Plural.Format(PartialJoin.Times, "person has", "people have")} only a year of admission. This was left unchanged."
        );
        AddNote(
            PersonalZeros,
            "zeros-restored",
            $"Đã thêm lại số 0 ở đầu cho {PersonalZeros.Times} số định danh.",
            $"Leading zeros were restored in {Plural.Format(PersonalZeros.Times, "identity number")}."
        );
        AddNote(
            CardZeros,
            "card-zeros-restored",
            $"Đã thêm lại số 0 ở đầu cho {CardZeros.Times} số thẻ đảng viên.",
            $"Leading zeros were restored in {Plural.Format(CardZeros.Times, "card number")}."
        );
        AddNote(
            CutNumbers,
            "number-cut",
            $"Excel đã rút gọn {CutNumbers.Times} số; những số này không dùng được. Định dạng cột là Văn bản rồi chép lại.",
            $"Excel truncated {Plural.Format(CutNumbers.Times, "number")}, which cannot be used. Format the column as Text and copy the data again."
        );
        AddNote(
            OldCards,
            "old-card",
            $"{OldCards.Times} người có số chứng minh nhân dân cũ (9 số); không dùng được.",
            $"{Plural.Format(OldCards.Times, "person has", "people have")} an old 9-digit identity card number, which cannot be used."
        );
        AddNote(
            FormulaErrors,
            "formula-error",
            $"{FormulaErrors.Times} ô công thức bị lỗi được coi là trống: {FormulaErrors.First}.",
            $"{Plural.Format(FormulaErrors.Times, "formula error was", "formula errors were")} treated as blank: {FormulaErrors.First}."
        );
        AddNote(
            Duplicates,
            "row-twice",
            Duplicates.Times == 1
                ? $"{Duplicates.First}; chỉ tính một lần."
                : $"{Duplicates.First}, và {Duplicates.Times - 1} dòng khác cũng lặp lại; chỉ tính một lần.",
            $"{Plural.Format(Duplicates.Times, "duplicate row was", "duplicate rows were")} ignored."
        );
        AddNote(
            NumberWrong,
            "number-and-birth",
            $"Số định danh không khớp năm sinh hoặc giới tính ở {NumberWrong.Times} dòng: {mismatches}.",
            $"The identity number does not match the year of birth or sex in {Plural.Format(NumberWrong.Times, "row")}: {mismatches}."
        );
        AddNote(
            Provisional,
            "provisional-codes",
            $"Tệp không có mã tổ chức đảng; đã đặt mã tạm cho {Provisional.Times} tổ chức.",
            $"The file has no codes. Provisional codes were assigned to {Plural.Format(Provisional.Times, "organisation")}."
        );
        return notes.ToImmutable();
    }
}
