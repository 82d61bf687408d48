using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Definitions;
using Procedures.Papers;

namespace Procedures.Api.Storage.Papers;

/// <summary>Reads and writes the books of papers for the people who keep them. A case writes its own numbers in its own commit.</summary>
public static class PaperLedgerStore
{
    private static readonly Statement ReadNumbers = new(
        $"""
        select p.number, p.serial, p.state, p.paper_date, p.lapsed, p.held_until, p.kind, p.about, p.revoked_by, p.case_id, c.class from papers p left join {CaseRows.ForSystem} c on c.id = p.case_id
        where p.issuer = $1:int and p.series = $2:text and p.book = $3:int
        """
    );
    private static readonly Statement ReadBook = new(
        "select last, closed_at from paper_books where issuer = $1:int and series = $2:text and book = $3:int"
    );
    private static readonly Statement ReadOne = new(
        """
        select number, serial, state, paper_date, lapsed, case_id, code, step, paper, kind, about, signer, recipients, kept_at, remark, held_until, revoked_by, revokes, file, entry
        from papers where issuer = $1:int and series = $2:text and book = $3:int and number = $4:text
        """
    );
    private static readonly Statement ReadRevocation = new(
        "select revoked_by from papers where issuer = $1:int and code = $2:text and number = $3:text and paper_date = $4:day and revoked_by is not null"
    );

    private static readonly Statement Drop = new(
        "delete from papers where issuer = $1:int and series = $2:text and book = $3:int and number = $4:text and case_id is null"
    );
    private static readonly Statement Add = new(
        """
        insert into papers (issuer, series, book, number, serial, code, step, paper_date, lapsed, state, kind, about, signer, recipients, kept_at, remark, held_until, file, search, entry)
        values ($1:int, $2:text, $3:int, $4:text, $5:int, '', '', $6:day, $7:flag, $8:text, $9:text, $10:text, $11:text, $12:text, $13:text, $14:text, $15:day, $16:text, $17:text, $18:int)
        """
    );
    private static readonly Statement Write = new(
        """
        update papers set state = $5:text, about = $6:text, recipients = $7:text, kept_at = $8:text, remark = $9:text, held_until = $10:day, revoked_by = $11:text, revokes = $12:text, search = $13:text, entry = $14:int
        where issuer = $1:int and series = $2:text and book = $3:int and number = $4:text
        """
    );
    private static readonly Statement Describe = new(
        """
        update papers set paper = $5:text, kind = coalesce(kind, $6:text), about = coalesce(about, $7:text), signer = coalesce(signer, $8:text), recipients = coalesce(recipients, $9:text), kept_at = coalesce(kept_at, $10:text), search = $11:text
        where issuer = $1:int and series = $2:text and book = $3:int and number = $4:text and paper is null
        """
    );
    private static readonly Statement Attach = new(
        "update papers set file = $5:text, entry = $6:int where issuer = $1:int and series = $2:text and book = $3:int and number = $4:text and file is null"
    );
    private static readonly Statement Close = new(
        "insert into paper_books (issuer, series, book, last, closed_at, closed_by) values ($1:int, $2:text, $3:int, 0, $4:long, $5:text) on conflict (issuer, series, book) do update set closed_at = $4, closed_by = $5"
    );

    public static async Task<PaperLedger> ReadAsync(Func<Query[], Task> read, PaperBook book)
    {
        var numbers = ImmutableArray.CreateBuilder<BookedNumber>();
        var lastNumberEntered = 0;
        var closedOn = (DateOnly?)null;
        await read([
            new Query(ReadBook.With(book.Issuer, book.Series, book.Begins), row =>
                (lastNumberEntered, closedOn) = (row.Int(0), row.InstantOrNull(1)?.Day)
            ),
            new Query(ReadNumbers.With(book.Issuer, book.Series, book.Begins), row =>
            {
                // for a case's paper, show only what everybody may read
                var isReadable =
                    row.CaseOrNull(9) is null
                    || row.TextOrNull(7) is not null && !((Confidentiality)row.Int(10)).IsNeedToKnow();
                numbers.Add(
                    new(
                        row.Text(0),
                        row.Int(1),
                        StateOf(row.EnumOrNull<PaperState>(2), row.Flag(4), row.TextOrNull(8)),
                        row.Day(3),
                        isReadable ? new(DescribePaper(row.TextOrNull(6), row.TextOrNull(7))) : null,
                        row.DayOrNull(5)
                    )
                );
            }),
        ]);
        return new(book, lastNumberEntered, closedOn, numbers.ToImmutable());
    }

    public static Task<PaperRow?> FindAsync(Func<Query[], Task> read, PaperBook book, string number) =>
        read.OneAsync(ReadOne.With(book.Issuer, book.Series, book.Begins, number), row => new PaperRow
        {
            Issuer = book.Issuer,
            Series = book.Series,
            Book = book.Begins,
            Number = row.Text(0),
            Serial = row.Int(1),
            State = row.EnumOrNull<PaperState>(2),
            PaperDate = row.Day(3),
            Lapsed = row.Flag(4),
            CaseId = row.CaseOrNull(5),
            Code = row.Text(6),
            Step = row.Text(7),
            Paper = row.TextOrNull(8),
            Kind = row.TextOrNull(9),
            About = row.TextOrNull(10),
            Signer = row.TextOrNull(11),
            Recipients = row.TextOrNull(12),
            KeptAt = row.TextOrNull(13),
            Remark = row.TextOrNull(14),
            HeldUntil = row.DayOrNull(15),
            RevokedBy = row.TextOrNull(16),
            Revokes = row.TextOrNull(17),
            File = row.TextOrNull(18),
            Entry = row.IntOrNull(19),
        });

    /// <summary>The number of the paper that has revoked this one in the register. Null: none has.</summary>
    public static async Task<string?> RevokedByAsync(
        IDatabase database,
        OrganisationId issuer,
        string code,
        string number,
        DateOnly date
    ) =>
        (
            await database.ListAsync(ReadRevocation.With(issuer, code, number, date), row => row.Text(0))
        ).FirstOrDefault();

    /// <summary>Returns the state of a number as readers of the register see it.</summary>
    /// <param name="state">as the office wrote it; null: a case has issued it</param>
    public static PaperState StateOf(PaperState? state, bool lapsed, string? revokedBy) =>
        state switch
        {
            null or PaperState.Outside when lapsed || revokedBy is not null => PaperState.Lapsed,
            null => PaperState.Issued,
            _ => state.Value,
        };

    /// <summary>Describes a paper by its kind and topic, such as "quyết định kết nạp đảng viên".</summary>
    private static string DescribePaper(string? kind, string? about)
    {
        var words = JoinWords(kind is { Length: > 0 } ? kind.LowerFirst() : null, about);
        return words.Length > 0 ? words : "văn bản khác";
    }

    public static string SearchTextOf(PaperRow row) =>
        TextFolding.Fold(
            JoinWords(row.Number, row.Kind, row.About, row.Signer, row.Recipients, row.KeptAt, row.Remark)
        );

    private static string JoinWords(params string?[] words) =>
        string.Join(' ', words.Where(word => !string.IsNullOrEmpty(word)));

    /// <summary>Records a number that no case has issued. Any hold on that number is released.</summary>
    public static IEnumerable<Call> BuildRecordCalls(PaperRow row) =>
        [
            StepStatements.EndHold.With(row.Issuer, row.Series, row.Book, row.Serial),
            Add.With(
                row.Issuer,
                row.Series,
                row.Book,
                row.Number,
                row.Serial,
                row.PaperDate,
                row.Lapsed,
                row.State,
                row.Kind,
                row.About,
                row.Signer,
                row.Recipients,
                row.KeptAt,
                row.Remark,
                row.HeldUntil,
                row.File,
                SearchTextOf(row),
                row.Entry
            ),
        ];

    /// <summary>Updates an existing number. The number itself, its day and its signer never change.</summary>
    public static Call BuildUpdateCall(PaperRow row) =>
        Write.With(
            row.Issuer,
            row.Series,
            row.Book,
            row.Number,
            row.State,
            row.About,
            row.Recipients,
            row.KeptAt,
            row.Remark,
            row.HeldUntil,
            row.RevokedBy,
            row.Revokes,
            SearchTextOf(row),
            row.Entry
        );

    /// <summary>Fills in the description of a case's paper, once. What the office has written in the meantime stays.</summary>
    public static Call BuildDescribeCall(PaperRow row) =>
        Describe.With(
            row.Issuer,
            row.Series,
            row.Book,
            row.Number,
            row.Paper,
            row.Kind,
            row.About,
            row.Signer,
            row.Recipients,
            row.KeptAt,
            SearchTextOf(row)
        );

    public static Call BuildAttachCall(PaperRow row, string file, int entry) =>
        Attach.With(row.Issuer, row.Series, row.Book, row.Number, file, entry);

    public static Call BuildDropCall(PaperRow row) => Drop.With(row.Issuer, row.Series, row.Book, row.Number);

    public static Call BuildCloseCall(PaperBook book, Instant at, string by) =>
        Close.With(book.Issuer, book.Series, book.Begins, at, by);
}
