using Procedures.Papers;

namespace Procedures.Api.Application.Papers.Books;

/// <summary>A book of a register: the papers that an issuer numbers in one series, for a term or a year.</summary>
/// <param name="Begins">the first day of the term as 20251005, or the year</param>
/// <param name="Name">"QĐ/ĐU, nhiệm kỳ 2025–2030"</param>
/// <param name="IsOpen">papers dated today go into this book</param>
public sealed record PaperBookName(string Series, int Begins, string Name, bool IsOpen);

/// <summary>An issuer whose registers somebody keeps.</summary>
public sealed record PaperIssuerView(int Id, string Name);

/// <summary>The case that issued a paper.</summary>
/// <param name="Paper">the paper's id in the case's URLs</param>
public sealed record PaperCaseView(string Id, string Number, string? Paper)
{
    public string Address => $"/cases/{Id}{(Paper is null ? "" : $"/papers/{Paper}")}";
}

/// <summary>A scan of the signed paper.</summary>
/// <param name="Sha256">proves that the file has not changed</param>
/// <param name="Address">the URL of the file</param>
public sealed record PaperScanView(string Name, string Sha256, string Address);

/// <summary>A number of a register.</summary>
/// <param name="Number">the number as stored in the book; it identifies the line in URLs and commands</param>
/// <param name="Written">as it is printed: "05-QĐ/ĐU"</param>
/// <param name="Date">null if no date is shown</param>
/// <param name="Note">a note on an irregularity, a hold or a revocation</param>
/// <param name="Version">the row's version; a request that changes the row sends it back</param>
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
    PaperState State,
    string StateWords,
    string? Note,
    DateOnly? HeldUntil,
    string? RevokedBy,
    string? Revokes,
    int Version
)
{
    /// <summary>The scans of a paper that was issued outside the program. Scans of a case's paper are read when its line is opened.</summary>
    public IReadOnlyList<PaperScanView> Scans { get; init; } = [];

    /// <summary>The line is restricted, so its content is hidden.</summary>
    public bool IsRestricted { get; init; }
}

/// <summary>A book with a page of its numbers, the latest first.</summary>
/// <param name="NextNumber">the number that the next paper would get now</param>
/// <param name="Gaps">numbers that nobody has accounted for</param>
/// <param name="InAll">a summary of the book: "Sổ này có 37 số, từ 01 đến 37; hủy 2 số: 14, 19."</param>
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

/// <summary>One action on a number. They are listed newest first.</summary>
public sealed record PaperEntryView(DateOnly On, string By, string Words, string? Detail, string? Reason);

/// <summary>The result of a command on a register.</summary>
/// <param name="Numbers">the numbers that it affected, as they are printed</param>
/// <param name="Notes">warnings that did not prevent the write</param>
public sealed record PaperActAnswer(IReadOnlyList<string> Numbers, IReadOnlyList<string> Notes, bool Repeated = false);
