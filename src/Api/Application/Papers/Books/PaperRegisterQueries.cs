using System.Runtime.CompilerServices;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Users;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Organisations;
using Procedures.Papers;

namespace Procedures.Api.Application.Papers.Books;

/// <param name="Organisation">the issuer whose register is read; null: the organisation of the reader's highest
/// post</param>
/// <param name="Book">null: the book for papers dated today</param>
public sealed record PaperQuery(
    int? Organisation = null,
    string? Series = null,
    int? Book = null,
    string? State = null,
    string? Q = null,
    DateOnly? From = null,
    DateOnly? To = null
);

/// <summary>Reads registers of papers for the people who manage them. A first read also stores <see cref="PaperSummaries"/>.</summary>
[Singleton]
public sealed class PaperRegisterQueries(
    IDatabase database,
    ReferenceDataCache referenceData,
    PaperLineStore lines,
    PaperSummaries summaries,
    PaperBookCommands bookCommands,
    UserStore users,
    PaperQueries papers,
    FileStore files,
    CaseClock clock
)
{
    /// <summary>
    /// Lists the issuers whose registers the viewer manages: the viewer's own, and the cells for which the viewer's office enters data.
    /// </summary>
    public async Task<IReadOnlyList<PaperIssuerView>> IssuersAsync(
        Viewer viewer,
        Language language,
        CancellationToken cancel = default
    )
    {
        var directory = referenceData.Current.Directory;
        var own = viewer.OwnIssuers();
        var cells = viewer.CellsOf(directory).Except(own).ToArray();
        var numbered = cells.Length == 0 ? [] : await lines.IssuersAsync(cells, cancel);
        return [.. own.Concat(cells.Where(numbered.Contains)).Select(id => IssuerViewOf(id, language))];
    }

    /// <summary>
    /// Lists the books of an issuer: open books first, then by size. If nothing is numbered yet, lists the books that the procedures in
    /// force will start.
    /// </summary>
    public async Task<IReadOnlyList<PaperBookName>> BooksAsync(
        OrganisationId issuer,
        Language language,
        CancellationToken cancel = default
    )
    {
        var terms = await TermsAsync(issuer, cancel);
        var stored = await lines.BooksAsync(issuer, cancel);
        var names = new List<(PaperBookName Name, long Numbers)>();
        foreach (
            var series in stored.Count > 0 ? stored.Keys.Select(book => book.Series).Distinct() : DefinedSeries(issuer)
        )
        {
            var open = await CurrentBookAsync(issuer, series, cancel);
            names.AddRange(
                stored
                    .Keys.Where(book => book.Series == series)
                    .Append(open)
                    .Distinct()
                    .Select(book =>
                        (
                            new PaperBookName(series, book.Begins, NameOf(book, terms, language), book == open),
                            stored.GetValueOrDefault(book)
                        )
                    )
            );
        }
        return
        [
            .. names
                .OrderByDescending(name => name.Name.IsOpen)
                .ThenByDescending(name => name.Numbers)
                .ThenBy(name => name.Name.Series, StringComparer.Ordinal)
                .ThenByDescending(name => name.Name.Begins)
                .Select(name => name.Name),
        ];
    }

    /// <summary>The series that an issuer has, and those that the procedures in force use.</summary>
    public async Task<IReadOnlyList<string>> SeriesAsync(OrganisationId issuer, CancellationToken cancel = default) =>
        [
            .. (await lines.BooksAsync(issuer, cancel))
                .Keys.Select(book => book.Series)
                .Concat(DefinedSeries(issuer))
                .Distinct(),
        ];

    /// <summary>Whether a restore has marked the books as needing a confirmation of their last numbers.</summary>
    public Task<bool> AsksLastNumbersAsync() => UnconfirmedBooks.WereAskedAsync(ReadAsync);

    /// <summary>
    /// Of the shown book and the issuer's open books, returns those whose last number still needs to be confirmed.
    /// </summary>
    public async Task<IReadOnlyList<PaperBook>> UnconfirmedBooksAsync(PaperBook shown)
    {
        if (!await AsksLastNumbersAsync())
            return [];
        List<PaperBook> books = [shown];
        foreach (var series in await SeriesAsync(shown.Issuer))
            books.Add(await CurrentBookAsync(shown.Issuer, series));
        List<PaperBook> waiting = [];
        foreach (var book in books.Distinct())
            if (await UnconfirmedBooks.IsUnconfirmedAsync(ReadAsync, book))
                waiting.Add(book);
        return waiting;
    }

    private Task ReadAsync(Query[] queries) => database.ReadAsync(default, queries);

    private IEnumerable<string> DefinedSeries(OrganisationId issuer) =>
        bookCommands.SeriesOf(issuer).Select(series => series.Key);

    /// <summary>Returns a page of a book; null if there is no such book that the viewer may read.</summary>
    public async Task<PaperBookPage?> PageAsync(
        Viewer viewer,
        PaperQuery query,
        string? cursor,
        int size,
        Language language,
        CancellationToken cancel = default
    )
    {
        if (await FindBookAsync(viewer, query, cancel) is not { } book)
            return null;
        await summaries.WriteAsync(book, wholeBook: !FilterOf(query).IsAny || cursor is not null, cancel);
        var ledger = await LedgerAsync(book, cancel);
        var (found, more) = await lines.PageAsync(viewer.ForReads(), book, FilterOf(query), cursor, size, cancel);
        var terms = await TermsAsync(book.Issuer, cancel);
        return new(
            IssuerViewOf(book.Issuer, language),
            new(
                book.Series,
                book.Begins,
                NameOf(book, terms, language),
                book == await CurrentBookAsync(book.Issuer, book.Series, cancel)
            ),
            PaperNumbers.Format(ledger.Next, book.Series),
            [.. ledger.Gaps(viewer.Today).Select(gap => gap.ToString())],
            ledger.Summarize().In(language),
            ledger.ClosedOn,
            [.. found.Select(line => ViewOf(line, ledger, viewer.Today, language))],
            more
        );
    }

    /// <summary>Returns all lines of a book that match the query, in the order of their numbers.</summary>
    public async IAsyncEnumerable<PaperLineView> AllAsync(
        Viewer viewer,
        PaperQuery query,
        bool descending,
        Language language,
        [EnumeratorCancellation] CancellationToken cancel = default
    )
    {
        if (await FindBookAsync(viewer, query, cancel) is not { } book)
            yield break;
        await summaries.WriteAsync(book, wholeBook: true, cancel);
        var ledger = await LedgerAsync(book, cancel);
        await foreach (var line in lines.AllAsync(viewer.ForReads(), book, FilterOf(query), descending, cancel))
            yield return ViewOf(line, ledger, viewer.Today, language);
    }

    /// <summary>Returns one number with its history; null if it does not exist or the viewer may not see it.</summary>
    public async Task<(PaperLineView Line, IReadOnlyList<PaperEntryView> Entries)?> FindLineAsync(
        Viewer viewer,
        PaperQuery query,
        string number,
        Language language,
        CancellationToken cancel = default
    )
    {
        if (await FindBookAsync(viewer, query, cancel) is not { } book)
            return null;
        await summaries.WriteAsync(book, number, cancel);
        if (await lines.FindAsync(viewer.ForReads(), book, number, cancel) is not { } line)
            return null;
        var entries = line.IsRestricted
            ? []
            : await users.PaperActsAsync(book.Issuer, PaperNumbers.FormatInFull(number, book.Series), cancel);
        var view = ViewOf(line, await LedgerAsync(book, cancel), viewer.Today, language);
        return (
            view with
            {
                Scans = [.. view.Scans, .. await ScansAsync(viewer, line, language, cancel)],
            },
            [
                .. entries.Select(row => new PaperEntryView(
                    row.At.Day,
                    row.ByName,
                    AuditActs.Find(row.Act).Title.In(language),
                    row.Detail,
                    row.Reason
                )),
            ]
        );
    }

    /// <summary>Returns the scans that are attached to the paper in its case.</summary>
    private async Task<IReadOnlyList<PaperScanView>> ScansAsync(
        Viewer viewer,
        BookLine line,
        Language language,
        CancellationToken cancel
    )
    {
        if (
            line is not { Case: var (id, _), Row.Paper: { } paper }
            || await papers.FindAsync(viewer, id, paper, language) is not { } printed
        )
            return [];
        var scans = new List<PaperScanView>();
        foreach (var scan in printed.Scans)
            if (await files.FindAsync(viewer.ForReads(), scan.Id, cancel: cancel) is { } file)
                scans.Add(new(file.Name, file.Sha256, $"/files/{file.Id}"));
        return scans;
    }

    private static string ScanAddress(PaperRow row) =>
        Addresses.WithQuery(
            "/papers/scan",
            ("organisation", row.Issuer.ToString()),
            ("series", row.Series),
            ("book", row.Book.ToString(CultureInfo.InvariantCulture)),
            ("number", row.Number)
        );

    /// <summary>Returns the scan of a paper that was issued outside the program; null if there is none or the viewer may not see it.</summary>
    public async Task<StoredFile?> ScanAsync(
        Viewer viewer,
        PaperQuery query,
        string number,
        CancellationToken cancel = default
    ) =>
        await FindBookAsync(viewer, query, cancel) is { } book
        && await lines.FindAsync(viewer.ForReads(), book, number, cancel)
            is { IsRestricted: false, Row: { CaseId: null, File: { } file } }
            ? await files.FindRegisterFileAsync(file, cancel)
            : null;

    /// <summary>Returns the requested book, if the viewer manages it.</summary>
    public async Task<PaperBook?> FindBookAsync(Viewer viewer, PaperQuery query, CancellationToken cancel = default)
    {
        var own = viewer.OwnIssuers();
        if (query.Organisation is null && own.IsEmpty)
            return null;
        var issuer = query.Organisation is { } id ? new OrganisationId(id) : own[0];
        if (!viewer.ManagesPapersOf(issuer, referenceData.Current.Directory))
            return null;
        if (query.Series is { Length: > 0 } series)
            return query.Book is { } begins
                ? new(issuer, series, begins)
                : await CurrentBookAsync(issuer, series, cancel);
        if (await BooksAsync(issuer, Language.Vietnamese, cancel) is [var first, ..])
            return new(issuer, first.Series, first.Begins);
        // an office whose procedures number no papers starts with the series for decisions
        var directory = referenceData.Current.Directory;
        return await CurrentBookAsync(issuer, PaperSeries.Resolve("QĐ/ĐU", issuer, directory, viewer.Today), cancel);
    }

    /// <summary>Returns the book into which papers dated today go. Nothing is written.</summary>
    public async Task<PaperBook> CurrentBookAsync(
        OrganisationId issuer,
        string series,
        CancellationToken cancel = default
    ) =>
        (
            await PaperBookStore.CurrentBookAsync(
                queries => database.ReadAsync(cancel, queries),
                issuer,
                series,
                clock.Today,
                referenceData.Current.Directory.Find(issuer)?.Term?.From
            )
        ).Book;

    private Task<PaperLedger> LedgerAsync(PaperBook book, CancellationToken cancel) =>
        PaperLedgerStore.ReadAsync(queries => database.ReadAsync(cancel, queries), book);

    private PaperIssuerView IssuerViewOf(OrganisationId id, Language language) =>
        new(
            id.Value,
            language == Language.English
                ? referenceData.Current.Directory.LabelOf(id).En
                : CommitteeNames.GetName(referenceData.Current.Directory.NameOf(id))
        );

    /// <summary>The names of the issuer's former terms and of its present one, by <see cref="PaperBook.Begins"/>.</summary>
    private async Task<Dictionary<int, string>> TermsAsync(OrganisationId issuer, CancellationToken cancel = default)
    {
        var terms = await lines.TermsAsync(issuer, cancel);
        if (referenceData.Current.Directory.Get(issuer).Term is { } term)
            terms[PaperBook.BeginsForTerm(term.From)] = term.Name;
        return terms;
    }

    public async Task<string> NameAsync(PaperBook book, Language language) =>
        NameOf(book, await TermsAsync(book.Issuer), language);

    private static string NameOf(PaperBook book, Dictionary<int, string> terms, Language language) =>
        $"{(book.Series.Length > 0 ? $"{book.Series}, " : "")}{PeriodOf(book, terms).In(language)}";

    private static Text PeriodOf(PaperBook book, Dictionary<int, string> terms) =>
        book switch
        {
            { IsOfTerm: false } => new($"năm {book.Begins}", $"year {book.Begins}"),
            _ when terms.TryGetValue(book.Begins, out var term) => new($"nhiệm kỳ {term}", $"term {term}"),
            _ => new($"nhiệm kỳ từ {TermStart(book).Print()}", $"term from {TermStart(book).Print()}"),
        };

    private static DateOnly TermStart(PaperBook book) =>
        DateOnly.ParseExact(
            book.Begins.ToString(CultureInfo.InvariantCulture),
            "yyyyMMdd",
            CultureInfo.InvariantCulture
        );

    public static PaperFilter FilterOf(PaperQuery query) =>
        new(QueryValues.OneOf<PaperState>("state", query.State), query.Q, query.From, query.To);

    private static PaperLineView ViewOf(BookLine line, PaperLedger ledger, DateOnly today, Language language)
    {
        var row = line.Row;
        var written = PaperNumbers.FormatInFull(line.Row.Number, line.Row.Series);
        if (line.IsRestricted)
            return new(
                row.Number,
                written,
                Date: null,
                Kind: null,
                About: PaperBookCommands.RestrictedPaperName.In(language),
                Signer: null,
                Recipients: null,
                Case: null,
                KeptAt: null,
                Remark: null,
                State: PaperState.Issued,
                StateWords: PaperStates.NameOf(PaperState.Issued).In(language),
                Note: null,
                HeldUntil: null,
                RevokedBy: null,
                Revokes: null,
                Version: 0
            )
            {
                IsRestricted = true,
            };
        var state = PaperLedgerStore.StateOf(row.State, row.Lapsed, row.RevokedBy);
        return new(
            row.Number,
            written,
            state is PaperState.Unused ? null : row.PaperDate,
            row.Kind,
            row.About,
            row.Signer,
            row.Recipients,
            line.Case is var (id, number) ? new(id.ToString(), number, row.Paper) : null,
            row.KeptAt,
            row.Remark,
            state,
            PaperStates.NameOf(state).In(language),
            NoteOf(line, ledger, today)?.In(language),
            row.HeldUntil,
            row.RevokedBy,
            row.Revokes,
            row.Entry ?? 0
        )
        {
            Scans = line.Scan is var (name, sha256) ? [new(name, sha256, ScanAddress(row))] : [],
        };
    }

    private static Text? NoteOf(BookLine line, PaperLedger ledger, DateOnly today) =>
        line.Row switch
        {
            { RevokedBy: { } by } => new($"Bãi bỏ bằng văn bản số {by}.", $"Revoked by {by}."),
            { State: PaperState.Held, HeldUntil: { } until } when until < today => new(
                $"Hết hạn giữ từ ngày {until.Print()}.",
                $"Reservation expired on {until.Print()}."
            ),
            { State: PaperState.Held, HeldUntil: { } until } => new(
                $"Giữ đến hết ngày {until.Print()}.",
                $"Reserved until {until.Print()}."
            ),
            { Revokes: { } other } => new($"Bãi bỏ văn bản số {other}.", $"Revokes {other}."),
            var row => ledger.FindExact(row.Number) is { } booked ? ledger.FindDateOrderWarning(booked) : null,
        };
}
