using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Storage.Register.Imports;

/// <summary>Imports and their lines in the database.</summary>
[Singleton]
public sealed class ImportStore(IDatabase database, TimeProvider time)
{
    private static readonly Statement LastOrganisationList = new(
        "select max(number) from imports where kind = 'organisations' and state = 'confirmed'"
    );
    private static readonly Statement MatchedOrganisations = new(
        "select organisation, line from import_rows where import = $1:int and organisation is not null and line is not null and state in ('new', 'changed', 'same')"
    );
    private static readonly Statement MembersByCell = new(
        "select cell, count(*) from persons where state in ('official', 'probationary') group by cell"
    );
    private static readonly Statement CountNewMembers = new(
        "select organisation, count(*) from import_rows where import = $1:int and state = 'new' and organisation is not null group by organisation limit 2000"
    );
    private static readonly Statement CountMembersInCell = new(
        "select count(*) from persons where cell = $1:int and state in ('official', 'probationary')"
    );
    private const string Columns = """
        number, kind, file_name, file, imported_by, imported_by_name, at, state, reach, scope, as_of, answers, counts, head, progress, version, seen, confirmed_act, undone_act, outcome from imports
        """;
    private const int BlockSize = 5_000;

    // if the reading host does not renew its claim within this time, another host starts the import again
    private static readonly TimeSpan ClaimLength = TimeSpan.FromSeconds(20);

    private static readonly Statement Add = new(
        """
        insert into imports (number, kind, file_name, sha256, file, imported_by, imported_by_name, at, state, reach, scope, as_of, answers, counts, progress, version, seen)
        values ($1:int, $2:text, $3:text, $4:text, $5:text, $6:int, $7:text, $8:long, 'reading', $9:int, $9, $10:day, $11:text, '{}', 0, 1, 0)
        """
    );
    private static readonly Statement ReadOne = new($"select {Columns} where number = $1:int");
    private static readonly Statement Latest = new(
        $"select {Columns} where kind = $1:text order by number desc limit 50"
    );
    private static readonly Statement LastAnswers = new(
        "select answers from imports where kind = $1:text and reach = $2:int and state = 'confirmed' order by number desc limit 1"
    );
    private static readonly Statement Waiting = new(
        "select number from imports where state = 'reading' order by number"
    );
    private static readonly Statement Claim = new(
        "update imports set read_by = $2:text, read_until = $3:long, progress = 0, version = version + 1 where number = $1:int and state = 'reading' and (read_by is null or read_by = $2 or read_until < $4:long)"
    );
    private static readonly Statement Progress = new(
        "update imports set progress = $3:int, read_until = $4:long where number = $1:int and version = $2:int and state = 'reading'"
    );
    private static readonly Statement Renew = new(
        "update imports set read_until = $3:long where number = $1:int and version = $2:int and state = 'reading'"
    );
    private static readonly Statement Finish = new(
        "update imports set state = $3:text, scope = $4:int, as_of = $5:day, counts = $6:text, head = $7:text, seen = $8:long, progress = $9:int, read_by = null, read_until = null where number = $1:int and version = $2:int and state = 'reading'"
    );
    private static readonly Statement SetAnswers = new(
        "update imports set answers = $3:text, state = $4:text, version = version + 1 where number = $1:int and version = $2:int and state in ('read', 'refused')"
    );
    private static readonly Statement SetCounts = new("update imports set counts = $2:text where number = $1:int");
    private static readonly Statement Abandon = new(
        "update imports set state = 'left', file = null, head = null where number = $1:int and state in ('reading', 'read', 'refused')"
    );
    private static readonly Statement DropLines = new(
        "delete from import_rows where import = $1:int and number > $2:int and number <= $3:int"
    );
    private static readonly Statement LastLine = new(
        "select coalesce(max(number), 0) from import_rows where import = $1:int"
    );
    private static readonly Statement ReadOldUnconfirmed = new(
        $"select {Columns} where state in ('reading', 'read', 'refused') and at < $1:long"
    );
    private static readonly Statement CountLines = new(
        "select state, count(*) from import_rows where import = $1:int group by state"
    );
    private static readonly Statement DropFile = new("update imports set file = null where number = $1:int");

    /// <summary>Identifies this host in its claims on imports.</summary>
    private readonly string host = Guid.NewGuid().ToString("N");

    public Instant Now => Instant.From(time.GetUtcNow());

    public async Task<int> AddAsync(
        ListKind kind,
        StoredFile file,
        PersonId by,
        string byName,
        OrganisationId reach,
        DateOnly today,
        IReadOnlyDictionary<string, string> answers
    ) =>
        await database.RunAsync(
            async transaction =>
            {
                var number = await transaction.TakeNumbersAsync("imports", 0, 1);
                await transaction.CommitAsync([
                    Add.With(
                        number,
                        IdOf(kind),
                        file.Name,
                        file.Sha256,
                        file.Id,
                        by,
                        byName,
                        Now,
                        reach,
                        today,
                        ImportJson.Write(answers)
                    ),
                ]);
                return number;
            },
            alone: true
        );

    public async Task<Import?> FindAsync(int number, CancellationToken cancel = default) =>
        await database.OneAsync(ReadOne.With(number), Read, cancel);

    /// <summary>The posts of all files that were confirmed, in their order.</summary>
    public Task<ImmutableArray<OfferedPost>> OfferedPostsAsync(CancellationToken cancel = default) =>
        ImportLineStore.OfferedPostsAsync(database, cancel);

    public static Query BuildFindQuery(int number, Action<Import> onImport) =>
        new(ReadOne.With(number), row => onImport(Read(row)));

    /// <summary>Returns the last 50 imports, the newest first.</summary>
    public async Task<ImmutableArray<Import>> ListAsync(ListKind kind, CancellationToken cancel = default) =>
        [.. await database.ListAsync(Latest.With(IdOf(kind)), Read, cancel)];

    /// <summary>The answers of the last import that this organisation has confirmed.</summary>
    public async Task<Dictionary<string, string>> LastAnswersAsync(ListKind kind, OrganisationId reach) =>
        await database.OneAsync(LastAnswers.With(IdOf(kind), reach), row =>
            ImportJson.Read<Dictionary<string, string>>(row.Text(0))
        ) ?? [];

    /// <summary>Claims the next import that this host may read. Returns null if there is none.</summary>
    public async Task<Import?> ClaimAsync(CancellationToken cancel)
    {
        var waiting = await database.ListAsync(Waiting.With(), row => row.Int(0), cancel);
        foreach (var number in waiting)
        {
            // a SQLite file has only one host, so any earlier holder of the claim is gone
            var expiredBefore = database.SkipLocked.Length == 0 ? new Instant(long.MaxValue) : Now;
            if (await database.TryWriteAsync(Claim.With(number, host, Now + ClaimLength, expiredBefore), cancel))
                return await FindAsync(number, cancel);
        }
        return null;
    }

    /// <summary>Extends the claim. Returns false if the import was abandoned in the meantime, or another host has it.</summary>
    public async Task<bool> RenewAsync(Import import) =>
        await database.TryWriteAsync(Renew.With(import.Number, import.Version, Now + ClaimLength));

    /// <summary>Records progress. Returns false if the import was abandoned in the meantime, or another host has it.</summary>
    public async Task<bool> RecordProgressAsync(Import import, int lines, CancellationToken cancel) =>
        await database.TryWriteAsync(Progress.With(import.Number, import.Version, lines, Now + ClaimLength), cancel);

    public async Task<bool> FinishAsync(
        Import import,
        string state,
        OrganisationId scope,
        DateOnly asOf,
        ImportCounts counts,
        ImportHead head,
        long seen,
        CancellationToken cancel
    ) =>
        await database.TryWriteAsync(
            Finish.With(
                import.Number,
                import.Version,
                state,
                scope,
                asOf,
                ImportJson.Write(counts),
                Concealed.Text(ImportJson.Write(head)),
                seen,
                counts.Lines
            ),
            cancel
        );

    /// <summary>Stores the answers. Returns false if somebody else has answered, confirmed or abandoned the import in the meantime.</summary>
    public async Task<bool> AnswerAsync(Import import, ImmutableDictionary<string, string> answers, bool readAgain) =>
        await database.TryWriteAsync(
            SetAnswers.With(
                import.Number,
                import.Version,
                ImportJson.Write(answers),
                readAgain ? ImportStates.Reading : import.State
            )
        );

    /// <summary>Counts the lines in each state, and stores the counts with the import.</summary>
    public async Task<ImportCounts> UpdateCountsAsync(int number, CancellationToken cancel = default)
    {
        var rows = await database.ListAsync(CountLines.With(number), row => (row.Text(0), (int)row.Long(1)), cancel);
        var counts = ImportCounts.From(rows.ToDictionary());
        await database.WriteAsync([SetCounts.With(number, ImportJson.Write(counts))], cancel);
        return counts;
    }

    /// <summary>Abandons an import. Nothing was written to the register, and nothing of the file is kept.</summary>
    public async Task<bool> AbandonAsync(Import import, CancellationToken cancel = default)
    {
        if (!await database.TryWriteAsync(Abandon.With(import.Number), cancel))
            return false;
        if (import.File is { } file)
            await database.WriteAsync(FileStore.BuildDeleteCalls(file), cancel);
        await DropLinesAsync(import.Number, cancel);
        return true;
    }

    /// <summary>Deletes an import's lines in small blocks, so that other writers need not wait.</summary>
    public async Task DropLinesAsync(int number, CancellationToken cancel)
    {
        var last = await database.OneAsync(LastLine.With(number), row => row.Int(0), cancel);
        for (var from = 0; from < last; from += BlockSize)
            await database.WriteAsync([DropLines.With(number, from, from + BlockSize)], cancel);
    }

    /// <summary>Returns the unconfirmed imports that are older than the given age.</summary>
    public async Task<ImmutableArray<Import>> OlderThanAsync(TimeSpan age, CancellationToken cancel) =>
        [.. await database.ListAsync(ReadOldUnconfirmed.With(Instant.From(time.GetUtcNow() - age)), Read, cancel)];

    public static string IdOf(ListKind kind) =>
        kind switch
        {
            ListKind.Organisations => "organisations",
            ListKind.Members => "members",
        };

    private static Import Read(Row row) =>
        new(
            row.Int(0),
            row.Text(1) == IdOf(ListKind.Members) ? ListKind.Members : ListKind.Organisations,
            row.Text(2),
            row.TextOrNull(3),
            row.Person(4),
            row.Text(5),
            row.Instant(6),
            row.Text(7),
            row.Organisation(8),
            row.Organisation(9),
            row.Day(10),
            ImportJson.Read<ImmutableDictionary<string, string>>(row.Text(11)),
            ImportJson.Read<ImportCounts>(row.Text(12)),
            row.DecryptedTextOrNull(13) is { } head ? ImportJson.Read<ImportHead>(head) : null,
            row.Int(14),
            row.Int(15),
            row.Long(16),
            row.IntOrNull(17),
            row.IntOrNull(18),
            row.TextOrNull(19) is { } outcome ? ImportJson.Read<ImportOutcome>(outcome) : null
        );

    /// <summary>The last list of organisations that was confirmed.</summary>
    public Task<int?> LastOrganisationListAsync() =>
        database.SingleAsync(LastOrganisationList.With(), row => row.IntOrNull(0));

    /// <summary>The lines of a list of organisations that the register has matched.</summary>
    public Task<List<(OrganisationId Id, ListedOrganisation Line)>> MatchedOrganisationsAsync(int number) =>
        database.ListAsync(MatchedOrganisations.With(number), row =>
            (row.Organisation(0), ImportJson.Read<ListedOrganisation>(row.DecryptedText(1)))
        );

    public Task<List<(OrganisationId Cell, int Members)>> MembersByCellAsync() =>
        database.ListAsync(MembersByCell.With(), row => (row.Organisation(0), row.Int(1)));

    public Task<int> CountMembersAsync(OrganisationId cell) =>
        database.SingleAsync(CountMembersInCell.With(cell), row => (int)row.Long(0));

    /// <summary>How many new members a list brings to each cell.</summary>
    public async Task<Dictionary<OrganisationId, int>> NewMembersAsync(int number) =>
        (
            await database.ListAsync(CountNewMembers.With(number), row => (row.Organisation(0), (int)row.Long(1)))
        ).ToDictionary();

    /// <summary>Drops the uploaded file; the import stays.</summary>
    public Task DropFileAsync(int number, string file, CancellationToken cancel) =>
        database.WriteAsync([DropFile.With(number), .. FileStore.BuildDeleteCalls(file)], cancel);

    /// <summary>Records that an import is confirmed, with its lines as the transaction has left them.</summary>
    /// <param name="act">the entry of the audit log</param>
    public static async Task<Call> BuildConfirmCallAsync(
        ITransaction transaction,
        int number,
        int act,
        ImportOutcome outcome
    )
    {
        var lines = await transaction.ListAsync(CountLines.With(number), row => (row.Text(0), (int)row.Long(1)));
        return ImportStatements.Confirm.With(
            number,
            act,
            ImportJson.Write(ImportCounts.From(lines.ToDictionary())),
            ImportJson.Write(outcome)
        );
    }

    public static Call BuildUndoCall(int number, int act, ImportOutcome outcome) =>
        ImportStatements.Undo.With(number, act, ImportJson.Write(outcome));
}
