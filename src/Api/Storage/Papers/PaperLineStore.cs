using System.Runtime.CompilerServices;
using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.Projecting;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Definitions;
using Procedures.Papers;

namespace Procedures.Api.Storage.Papers;

/// <summary>What a reader of a book looks for.</summary>
/// <param name="First">papers of this day and later</param>
public sealed record PaperFilter(
    PaperState? State = null,
    string? Query = null,
    DateOnly? First = null,
    DateOnly? Last = null
)
{
    /// <summary>True if no condition is set, so every line matches.</summary>
    public bool IsAny => State is null && string.IsNullOrWhiteSpace(Query) && First is null && Last is null;
}

/// <summary>A number of a register as somebody may read it.</summary>
/// <param name="Case">the case that issued it, if the reader may open that case</param>
/// <param name="IsRestricted">only the people with access may see the line's content, so its day and state are hidden too</param>
public sealed record BookLine(PaperRow Row, (CaseId Id, string Number)? Case, bool IsRestricted)
{
    /// <summary>The scan of the signed paper: its name, and the hash that proves it unchanged.</summary>
    public (string Name, string Sha256)? Scan { get; init; }
}

/// <summary>A case's paper that has no description in its register yet.</summary>
public sealed record UnsummarisedPaper(
    PaperBook Book,
    string Number,
    int Serial,
    CaseId Case,
    string Code,
    string Step,
    DateOnly Date
);

/// <summary>Reads registers of papers for lists, in the order of their numbers.</summary>
[Singleton]
public sealed class PaperLineStore(IDatabase database, ReferenceDataCache referenceData)
{
    private const int BlockSize = 500;

    private static readonly Statement ReadBooks = new(
        "select series, book, count(*) from papers where issuer = $1:int group by series, book union all select series, book, 0 from paper_books where issuer = $1"
    );
    private static readonly Statement ReadTerms = new(
        "select first_day, name from term_names where organisation = $1:int"
    );
    private static readonly Statement ReadUnsummarised = new(
        $"""
        select p.number, p.case_id, p.code, p.step, p.serial, p.paper_date from papers p join {CaseRows.ForSystem} c on c.id = p.case_id and c.{ByClass.Unrestricted}
        where p.issuer = $1:int and p.series = $2:text and p.book = $3:int and p.serial < $4:int and p.paper is null order by p.serial desc limit $5:int
        """
    );

    /// <summary>Returns the books in which an issuer has numbers or has entered a last number, each with its count of numbers.</summary>
    public async Task<IReadOnlyDictionary<PaperBook, long>> BooksAsync(
        OrganisationId issuer,
        CancellationToken cancel = default
    )
    {
        var counts = await database.ListAsync(
            ReadBooks.With(issuer),
            row => (Book: new PaperBook(issuer, row.Text(0), row.Int(1)), Papers: row.Long(2)),
            cancel
        );
        return counts.AggregateBy(count => count.Book, 0L, (sum, count) => sum + count.Papers).ToDictionary();
    }

    /// <summary>The names of an issuer's former terms, by <see cref="PaperBook.Begins"/>.</summary>
    public async Task<Dictionary<int, string>> TermsAsync(OrganisationId issuer, CancellationToken cancel = default) =>
        (
            await database.ListAsync(
                ReadTerms.With(issuer),
                row => (PaperBook.BeginsForTerm(row.Day(0)), row.Text(1)),
                cancel
            )
        ).ToDictionary();

    /// <summary>Returns those of the given organisations that have numbered papers.</summary>
    public async Task<HashSet<OrganisationId>> IssuersAsync(OrganisationId[] among, CancellationToken cancel = default)
    {
        await using var db = database.Open();
        return
        [
            .. await db
                .Papers.Where(row => among.Contains(row.Issuer))
                .Select(row => row.Issuer)
                .Distinct()
                .ToListAsync(cancel),
        ];
    }

    /// <summary>Returns the latest papers of cases that have no description in the register yet.</summary>
    /// <param name="belowSerial">only those with a smaller number</param>
    public async Task<List<UnsummarisedPaper>> UnsummarisedAsync(
        PaperBook book,
        int belowSerial,
        int count,
        CancellationToken cancel = default
    ) =>
        await database.ListAsync(
            ReadUnsummarised.With(book.Issuer, book.Series, book.Begins, belowSerial, count),
            row => new UnsummarisedPaper(
                book,
                row.Text(0),
                row.Int(4),
                row.Case(1),
                row.Text(2),
                row.Text(3),
                row.Day(5)
            ),
            cancel
        );

    public async Task<(ImmutableArray<BookLine> Lines, string? Next)> PageAsync(
        ReadScope scope,
        PaperBook book,
        PaperFilter filter,
        string? cursor,
        int size,
        CancellationToken cancel = default
    )
    {
        size = Cursor.ClampSize(size);
        var lines = await ReadAsync(
            scope,
            book,
            filter,
            Cursor.ReadNumberAndText(cursor) is { } place ? ((int)place.Item1, place.Item2) : null,
            descending: true,
            size + 1,
            cancel
        );
        return lines.Length <= size
            ? (OmitRestrictedIfFiltered(lines, filter), null)
            : (
                OmitRestrictedIfFiltered(lines[..size], filter),
                Cursor.Write(lines[size - 1].Row.Serial, lines[size - 1].Row.Number)
            );
    }

    /// <summary>Returns the whole book. It is read in blocks.</summary>
    public async IAsyncEnumerable<BookLine> AllAsync(
        ReadScope scope,
        PaperBook book,
        PaperFilter filter,
        bool descending,
        [EnumeratorCancellation] CancellationToken cancel = default
    )
    {
        (int, string)? last = null;
        while (true)
        {
            var lines = await ReadAsync(scope, book, filter, last, descending, BlockSize, cancel);
            foreach (var line in OmitRestrictedIfFiltered(lines, filter))
                yield return line;
            if (lines.Length < BlockSize)
                yield break;
            last = (lines[^1].Row.Serial, lines[^1].Row.Number);
        }
    }

    // a filtered list omits restricted lines, because a match would reveal their content
    private static ImmutableArray<BookLine> OmitRestrictedIfFiltered(
        ImmutableArray<BookLine> lines,
        PaperFilter filter
    ) => filter.IsAny ? lines : [.. lines.Where(line => !line.IsRestricted)];

    private async Task<ImmutableArray<BookLine>> ReadAsync(
        ReadScope scope,
        PaperBook book,
        PaperFilter filter,
        (int Serial, string Number)? after,
        bool descending,
        int count,
        CancellationToken cancel
    )
    {
        await using var db = database.Open();
        var rows = db.Papers.Where(row =>
            row.Issuer == book.Issuer && row.Series == book.Series && row.Book == book.Begins
        );
        rows = filter.State switch
        {
            null => rows,
            PaperState.Issued => rows.Where(row => row.State == null && !row.Lapsed && row.RevokedBy == null),
            PaperState.Outside => rows.Where(row => row.State == PaperState.Outside && row.RevokedBy == null),
            PaperState.Lapsed => rows.Where(row =>
                (row.State == null || row.State == PaperState.Outside) && (row.Lapsed || row.RevokedBy != null)
            ),
            var other => rows.Where(row => row.State == other),
        };
        if (filter.First is { } first)
            rows = rows.Where(row => row.PaperDate >= first);
        if (filter.Last is { } last)
            rows = rows.Where(row => row.PaperDate <= last);
        if (!string.IsNullOrWhiteSpace(filter.Query))
            rows = rows.Where(row => row.Search != null).Matching(filter.Query, row => row.Search!);
        if (after is var (serial, number))
#pragma warning disable CA1309 // becomes SQL, where the column's collation compares byte by byte
            rows = descending
                ? rows.Where(row =>
                    row.Serial < serial || (row.Serial == serial && string.Compare(row.Number, number) < 0)
                )
                : rows.Where(row =>
                    row.Serial > serial || (row.Serial == serial && string.Compare(row.Number, number) > 0)
                );
#pragma warning restore CA1309
        var ordered = descending
            ? rows.OrderByDescending(row => row.Serial).ThenByDescending(row => row.Number)
            : rows.OrderBy(row => row.Serial).ThenBy(row => row.Number);
        var found = await ordered.Take(count).ToListAsync(cancel);
        return await WithCasesAsync(db, scope, found, cancel);
    }

    /// <summary>Returns one number with what is known of its case, or null if nobody has used it.</summary>
    public async Task<BookLine?> FindAsync(
        ReadScope scope,
        PaperBook book,
        string number,
        CancellationToken cancel = default
    )
    {
        await using var db = database.Open();
        var found = await db.Papers.FirstOrDefaultAsync(
            row =>
                row.Issuer == book.Issuer
                && row.Series == book.Series
                && row.Book == book.Begins
                && row.Number == number,
            cancel
        );
        return found is null ? null : (await WithCasesAsync(db, scope, [found], cancel))[0];
    }

    private async Task<ImmutableArray<BookLine>> WithCasesAsync(
        ProceduresDb db,
        ReadScope scope,
        List<PaperRow> rows,
        CancellationToken cancel
    )
    {
        var scans = rows.Select(row => row.File).OfType<string>().ToArray();
        var files =
            scans.Length == 0
                ? []
                : await db
                    .Files.Where(row => scans.Contains(row.Id))
                    .Select(row => new
                    {
                        row.Id,
                        row.Name,
                        row.Sha256,
                    })
                    .ToDictionaryAsync(row => row.Id, row => (db.Cipher.Decrypt(row.Name), row.Sha256), cancel);
        var ids = rows.Select(row => row.CaseId).OfType<CaseId>().Distinct().ToArray();
        if (ids.Length == 0)
            return [.. rows.Select(row => new BookLine(row, null, false) { Scan = ScanOf(row) })];
        var cases = await db.CasesVisibleTo(ReadScope.ForSystem)
            .Where(row => ids.Contains(row.Id))
            .Select(row => new
            {
                row.Id,
                row.Number,
                row.Class,
                row.DefinitionVersion,
            })
            .ToDictionaryAsync(row => row.Id, cancel);
        var visibleIds = (
            await db.CasesVisibleTo(scope).Where(row => ids.Contains(row.Id)).Select(row => row.Id).ToListAsync(cancel)
        ).ToHashSet();
        return
        [
            .. rows.Select(row =>
            {
                if (row.CaseId is not { } id || !cases.TryGetValue(id, out var found))
                    return new BookLine(row, null, row.CaseId is not null);
                var restricted = Projection
                    .ClassOf(row.Step, found.Class, referenceData.Current.Definitions.Find(found.DefinitionVersion))
                    .IsNeedToKnow();
                return new BookLine(row, !restricted && visibleIds.Contains(id) ? (id, found.Number) : null, restricted)
                {
                    Scan = restricted ? null : ScanOf(row),
                };
            }),
        ];

        (string, string)? ScanOf(PaperRow row) =>
            row.File is { } file && files.TryGetValue(file, out var found) ? found : null;
    }
}
