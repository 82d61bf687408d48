using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Papers;
using Procedures.Running;

namespace Procedures.Api.Storage.Papers;

/// <summary>The last numbers that offices used before the program numbered their papers.</summary>
[Singleton]
public sealed class PaperBookStore(IDatabase database)
{
    private static readonly Statement Put = new(
        "insert into paper_books (issuer, series, book, last) values ($1:int, $2:text, $3:int, $4:int) on conflict (issuer, series, book) do update set last = $4"
    );
    private static readonly Statement Any = new("select 1 from paper_books union all select 1 from papers limit 1");

    private static readonly Statement ReadClosedAt = new(
        "select closed_at from paper_books where issuer = $1:int and series = $2:text and book = $3:int"
    );

    private static readonly Statement ReadLastDays = new(
        $"""
        select c.definition_version, p.step, max(p.paper_date) from papers p left join {CaseRows.ForAnybody} c on c.id = p.case_id
        where p.issuer = $1:int and p.series = $2:text and p.book = $3:int and p.serial < $4:int
          and (p.state is null or p.state = '{PaperState.Outside.ToId()}')
          and (p.case_id is null or c.id is not null)
        group by c.definition_version, p.step
        """
    );

    /// <summary>Checks whether any office has entered its last number or has issued a paper.</summary>
    public async Task<bool> AnyAsync() => await database.AnyAsync(Any.With(), default);

    /// <summary>The book of a series that is open on a date, and the last number used in it.</summary>
    /// <param name="term">first day of the committee's term, as the register has it</param>
    public static async Task<(PaperBook Book, int Last)> CurrentBookAsync(
        Func<Query[], Task> read,
        OrganisationId issuer,
        string series,
        DateOnly on,
        DateOnly? term
    )
    {
        var call = StepStatements.ReadPaperBook.With(issuer, series, PaperBook.BeginsForTerm(on));
        var latestBook = await read.OneAsync(call, row => row.IntOrNull(0));
        var book = new PaperBook(issuer, series, PaperBook.BeginsOfBookInUse(on, latestBook, term));
        return (book, await LastNumberAsync(read, book));
    }

    public static Task<int> LastNumberAsync(Func<Query[], Task> read, PaperBook book) =>
        read.OneAsync(StepStatements.ReadLastPaper.With(book.Issuer, book.Series, book.Begins), row => row.Int(0));

    /// <summary>The latest dates of the papers with a lower number, without those of restricted cases.</summary>
    internal static async Task<ImmutableArray<LastPaperDay>> LastDaysAsync(
        Func<Query[], Task> read,
        PaperBook book,
        int beforeSerial
    )
    {
        var call = ReadLastDays.With(book.Issuer, book.Series, book.Begins, beforeSerial);
        return [.. await read.ListAsync(call, row => new LastPaperDay(row.TextOrNull(0), row.Text(1), row.Day(2)))];
    }

    /// <summary>The day on which a book was closed.</summary>
    internal static Task<DateOnly?> ClosedOnAsync(Func<Query[], Task> read, PaperBook book) =>
        read.OneAsync(ReadClosedAt.With(book.Issuer, book.Series, book.Begins), row => row.InstantOrNull(0)?.Day);

    public static Call BuildSetLastNumberCall(PaperBook book, int last) =>
        Put.With(book.Issuer, book.Series, book.Begins, last);
}
