using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Papers;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Books;

/// <summary>The state of a book as one command reads it, and the changes that the command writes.</summary>
/// <param name="entry">number of the command's entry in the audit log</param>
/// <param name="isOpen">papers dated today go into this book</param>
internal sealed class PaperBookEdit(
    ITransaction session,
    PaperLedger ledger,
    DateOnly? term,
    DateOnly today,
    int entry,
    bool isOpen
)
{
    private readonly List<Call> calls = [];
    private (AuditAct Act, string Number, string? Detail, string? Reason)? audit;

    public PaperLedger Ledger => ledger;
    public DateOnly Today => today;
    public int Entry => entry;
    public bool IsOpen => isOpen;

    /// <summary>The numbers that the command affected, as they are printed.</summary>
    public List<string> AffectedNumbers { get; } = [];

    /// <summary>Warnings that do not cause a refusal.</summary>
    public List<Text> Warnings { get; } = [];

    public static async Task<PaperBookEdit> ReadAsync(
        ITransaction session,
        PaperPlace place,
        DateOnly? term,
        DateOnly today,
        int entry
    )
    {
        var openBook = (
            await PaperBookStore.CurrentBookAsync(session.ReadAsync, place.Issuer, place.Series, today, term)
        ).Book;
        var book = place.Book is { } begins ? openBook with { Begins = begins } : openBook;
        return new(
            session,
            await PaperLedgerStore.ReadAsync(session.ReadAsync, book),
            term,
            today,
            entry,
            book == openBook
        );
    }

    /// <summary>The book into which a paper of a day goes.</summary>
    public async Task<PaperBook> BookOnAsync(string series, DateOnly day) =>
        (await PaperBookStore.CurrentBookAsync(session.ReadAsync, ledger.Book.Issuer, series, day, term)).Book;

    /// <summary>Finds a line of the book. Restricted lines are not found.</summary>
    public async Task<PaperRow?> FindAsync(string number) =>
        await PaperLedgerStore.FindAsync(session.ReadAsync, ledger.Book, number) is { } row
        && (row.CaseId is null || row.Paper is not null)
            ? row
            : null;

    /// <summary>Finds another paper of the issuer by its full number, in the current book of that number's series.</summary>
    public async Task<PaperRow?> FindByFullNumberAsync(string fullNumber)
    {
        var series = fullNumber.SkipWhile(char.IsAsciiDigit).SkipWhile(letter => letter is '-' or ' ').ToArray()
            is { Length: > 0 } rest
            ? new string(rest)
            : ledger.Book.Series;
        var book = series == ledger.Book.Series ? ledger.Book : await BookOnAsync(series, today);
        var otherLedger = book == ledger.Book ? ledger : await PaperLedgerStore.ReadAsync(session.ReadAsync, book);
        return
            BookNumber.Read(fullNumber, series) is [var number]
            && otherLedger.Find(number) is { State: PaperState.Issued or PaperState.Outside, Of: not null } found
            ? await PaperLedgerStore.FindAsync(session.ReadAsync, book, found.Number)
            : null;
    }

    /// <summary>
    /// After a restore, a book gives no number until somebody confirms its last issued number. Returns that refusal, or
    /// null if no confirmation is needed.
    /// </summary>
    public Task<Refusal?> CheckLastNumberConfirmedAsync() =>
        UnconfirmedBooks.RefusalOfAsync(session.ReadAsync, ledger.Book);

    public void Add(IEnumerable<Call> more) => calls.AddRange(more);

    public void Audit(AuditAct act, IReadOnlyCollection<BookNumber> numbers, string? detail, string? reason)
    {
        AffectedNumbers.AddRange(numbers.Select(number => number.Format(ledger.Book.Series)));
        var numbersText = numbers.All(number => number.Letter.Length == 0)
            ? NumberRange.Written(NumberRange.FromSerials(numbers.Select(number => number.Serial)))
            : string.Join(", ", AffectedNumbers);
        audit = (
            act,
            numbers.Count == 1 ? AffectedNumbers[0] : $"{numbersText} ({ledger.Book.Series})",
            detail,
            reason
        );
    }

    public void Audit(AuditAct act, string number, string? detail, string? reason)
    {
        AffectedNumbers.Add(PaperNumbers.FormatInFull(number, ledger.Book.Series));
        audit = (act, AffectedNumbers[^1], detail, reason);
    }

    public async Task<Call[]> BuildCallsAsync(Instant at, Viewer by, Idempotency? idempotency) =>
        [
            .. calls,
            await AuditLog.BuildAddCallsAsync(
                session,
                at,
                by.Person,
                by.Name,
                audit!.Value.Act,
                new(
                    Organisation: ledger.Book.Issuer,
                    Other: audit.Value.Number,
                    Reason: audit.Value.Reason.TrimOrNull(),
                    Detail: audit.Value.Detail
                ),
                idempotency
            ),
        ];
}
