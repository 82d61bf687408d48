namespace Procedures.Api.Application.Papers.Books;

/// <summary>A book of a register: the papers that an issuer numbers in one series, for a term or a year.</summary>
/// <param name="Begins">the first day of the term as 20251005, or the year</param>
/// <param name="Name">"QĐ/ĐU, nhiệm kỳ 2025–2030"</param>
/// <param name="IsOpen">papers of today go into it</param>
public sealed record PaperBookName(string Series, int Begins, string Name, bool IsOpen);

/// <summary>An issuer whose registers somebody keeps.</summary>
public sealed record PaperIssuerView(int Id, string Name);

/// <summary>The case that issued a paper.</summary>
/// <param name="Paper">its name in the addresses of the case</param>
public sealed record PaperCaseView(string Id, string Number, string? Paper)
{
    public string Address => $"/cases/{Id}{(Paper is null ? "" : $"/papers/{Paper}")}";
}

/// <summary>A scan of the signed paper.</summary>
/// <param name="Sha256">proves that it is still the same</param>
/// <param name="Address">where it is read</param>
public sealed record PaperScanView(string Name, string Sha256, string Address);

/// <summary>A number of a register.</summary>
/// <param name="Number">as it stands in the book; names it in addresses and acts</param>
/// <param name="Written">as it is printed: "05-QĐ/ĐU"</param>
/// <param name="Date">null: none is told</param>
/// <param name="State">issued, outside, held, cancelled, unused or lapsed</param>
/// <param name="Note">what is odd about it, and what became of it</param>
/// <param name="Version">of the row; whoever changes it gives it back</param>
public sealed record PaperLineView(
    string Number,
    string Written,
    DateOnly? Date,
    string? Kind,
    string? About,
    string? Signer,
    string? Recipients,
    PaperCaseView? Case,
    string? KeptAt,
    string? Remark,
    string State,
    string StateWords,
    string? Note,
    DateOnly? HeldUntil,
    string? RevokedBy,
    string? Revokes,
    int Version
)
{
    /// <summary>Of a paper from elsewhere; those of a case are read when its line is opened.</summary>
    public IReadOnlyList<PaperScanView> Scans { get; init; } = [];

    /// <summary>Only a circle may know what stands there.</summary>
    public bool IsRestricted { get; init; }
}

/// <summary>A book with a page of its numbers, the latest first.</summary>
/// <param name="NextNumber">the number that the next paper gets, as things stand</param>
/// <param name="Gaps">numbers of which nobody has said what became of them</param>
/// <param name="InAll">"Sổ này có 37 số, từ 01 đến 37; hủy 2 số: 14, 19."</param>
/// <param name="Next">cursor of the next page; null on the last</param>
public sealed record PaperBookPage(
    PaperIssuerView Issuer,
    PaperBookName Book,
    string NextNumber,
    IReadOnlyList<string> Gaps,
    string InAll,
    DateOnly? ClosedOn,
    IReadOnlyList<PaperLineView> Items,
    string? Next
);

/// <summary>What somebody did to a number, the latest first.</summary>
public sealed record PaperEntryView(DateOnly On, string By, string Words, string? Detail, string? Reason);

/// <summary>What came of an act on a register.</summary>
/// <param name="Numbers">those that it was about, as they are printed</param>
/// <param name="Notes">what is odd and was written all the same</param>
public sealed record PaperActAnswer(IReadOnlyList<string> Numbers, IReadOnlyList<string> Notes, bool Repeated = false);
