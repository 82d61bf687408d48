using Procedures.Api.Storage.Database;
using Procedures.Overrides;
using Procedures.Rules;

namespace Procedures.Api.Storage.Rules;

/// <summary>Identifies a document by its number and date, because numbers repeat in other years.</summary>
public sealed record DocumentName(string Number, DateOnly Date)
{
    public static DocumentName From(LegalBasis basis) => new(basis.Number, basis.Date);

    /// <summary>Ignores case and accents: "208-qd/tw" matches "208-QĐ/TW".</summary>
    public bool Is(string number, DateOnly date) =>
        Date == date && TextFolding.Fold(Number) == TextFolding.Fold(number);

    public bool Is(LegalBasis? basis) => basis is not null && Is(basis.Number, basis.Date);

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Number}, {Date:d-M-yyyy}");
}

/// <summary>A regulation that the office has uploaded.</summary>
/// <param name="Id">the id of its file</param>
public sealed record StoredRegulation(string Id, Generation Edition, DocumentName? Replaces)
{
    /// <summary>
    /// The states. Only a text that an earlier release has stored can have another state than "ready".
    /// </summary>
    public const string Reading = "reading",
        Ready = "ready",
        Unreadable = "unreadable",
        Secret = "secret";

    public string State { get; init; } = Reading;
    public int Pages { get; init; }
    public int BlankPages { get; init; }

    public DocumentName Name => new(Edition.Number, Edition.Date);
}

/// <param name="Clauses">as JSON</param>
/// <param name="BlankPages">pages without text, such as scanned ones</param>
public sealed record RegulationContent(string Clauses, int Pages, int BlankPages);

/// <summary>Keeps uploaded regulations and their clauses. Those that are ready are also in <see cref="ReferenceData"/>.</summary>
[Singleton]
public sealed class RegulationStore(IDatabase database)
{
    /// <summary>The stored state of a text that is ready. A stored "ready" was never checked for secrecy marks, and is read again.</summary>
    private const string CheckedState = "checked";

    private const string Select = """
        select id, type, number, issued_on, issuer, first_day, replaces_number, replaces_date, state, pages_read, blank_pages
        from regulations
        """;

    private static readonly Statement ReadAll = new($"{Select} order by first_day desc, id desc");
    private static readonly Statement ReadReady = new($"{Select} where state = '{CheckedState}' order by id");
    private static readonly Statement ReadClauses = new(
        $"select clauses from regulations where id = $1:text and state = '{CheckedState}'"
    );
    private static readonly Statement Add = new(
        """
        insert into regulations (id, type, number, issued_on, issuer, first_day, replaces_number, replaces_date, state, pages_read, blank_pages)
        values ($1:text, $2:text, $3:text, $4:day, $5:text, $6:day, $7:text, $8:day, 'reading', 0, 0)
        """
    );
    private static readonly Statement Correct = new(
        """
        update regulations set type = $2:text, number = $3:text, issued_on = $4:day, issuer = $5:text,
            first_day = $6:day, replaces_number = $7:text, replaces_date = $8:day
        where id = $1:text
        """
    );
    private static readonly Statement Update = new(
        """
        update regulations set state = $2:text, pages_read = $3:int, pages = $3, blank_pages = $4:int, clauses = $5:text
        where id = $1:text and state in ('reading', 'ready')
        """
    );
    private static readonly Statement Delete = new("delete from regulations where id = $1:text");
    private static readonly Statement ReadKept = new("select item from kept_values where regulation = $1:text");
    private static readonly Statement Keep = new(
        "insert into kept_values (regulation, item) values ($1:text, $2:text) on conflict do nothing"
    );
    private static readonly Statement DeleteKept = new("delete from kept_values where regulation = $1:text");

    /// <summary>The newest comes first.</summary>
    public async Task<IReadOnlyList<StoredRegulation>> AllAsync(CancellationToken cancel) =>
        await database.ListAsync(ReadAll.With(), RegulationOf, cancel);

    /// <summary>Null until it is ready, and after it was removed.</summary>
    public Task<string?> ClausesAsync(string id, CancellationToken cancel) =>
        database.OneAsync(ReadClauses.With(id), row => row.TextOrNull(0), cancel);

    public async Task<IReadOnlySet<string>> ListKeptValuesAsync(string id, CancellationToken cancel) =>
        (await database.ListAsync(ReadKept.With(id), row => row.Text(0), cancel)).ToHashSet();

    public static Call[] BuildFinishCalls(string id, RegulationContent content) =>
        [
            Update.With(id, CheckedState, content.Pages, content.BlankPages, content.Clauses),
            ReferenceDataCache.BuildInvalidateCall(),
        ];

    /// <summary>Deletes the clauses of a text, and records the reason as its state.</summary>
    public static Call[] BuildRefuseCalls(string id, string state) => [Update.With(id, state, 0, 0, null)];

    public static Call BuildAddCall(StoredRegulation regulation) => BindDetails(Add, regulation);

    public static Call[] BuildCorrectCalls(StoredRegulation regulation) =>
        [BindDetails(Correct, regulation), ReferenceDataCache.BuildInvalidateCall()];

    /// <summary>
    /// Builds the override that makes papers use this edition of a text from now on. The caller must hold the lock of
    /// the audit log.
    /// </summary>
    /// <param name="edition">null: the text is withdrawn</param>
    public static async Task<Call> BuildPutInForceCallAsync(
        ITransaction transaction,
        string id,
        UploadedEdition? edition,
        PersonId by,
        Instant at
    )
    {
        var last = 0;
        await transaction.ReadAsync(OverrideStore.BuildLastNumberQuery(found => last = found));
        var from = edition?.Edition.FirstDay ?? at.Day;
        var entry = new OverrideEntry(last + 1, UploadedEdition.Kind, id, from, To: null, edition?.ToJson())
        {
            At = at,
        };
        return OverrideStore.BuildAddCall(entry, by);
    }

    private static Call BindDetails(Statement statement, StoredRegulation regulation)
    {
        var (id, edition, replaces) = regulation;
        return statement.With(
            id,
            edition.Type,
            edition.Number,
            edition.Date,
            edition.Issuer,
            edition.FirstDay,
            replaces?.Number,
            replaces?.Date
        );
    }

    public static Call BuildKeepValueCall(string id, string item) => Keep.With(id, item);

    public static Call[] BuildRemoveCalls(string id) =>
        [DeleteKept.With(id), Delete.With(id), ReferenceDataCache.BuildInvalidateCall()];

    public static Query BuildReadAllQuery(Action<StoredRegulation> add) =>
        new(ReadAll.With(), row => add(RegulationOf(row)));

    internal static Query BuildReadReadyQuery(Action<StoredRegulation> add) =>
        new(ReadReady.With(), row => add(RegulationOf(row)));

    private static StoredRegulation RegulationOf(Row row) =>
        new(
            row.Text(0),
            new(row.Text(1), row.Text(2), row.Day(3), row.Text(4), row.Day(5)),
            row.TextOrNull(6) is { } replaced ? new(replaced, row.Day(7)) : null
        )
        {
            State = row.Text(8) switch
            {
                CheckedState => StoredRegulation.Ready,
                StoredRegulation.Ready => StoredRegulation.Reading,
                var other => other,
            },
            Pages = row.Int(9),
            BlankPages = row.Int(10),
        };
}
