using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases;

/// <summary>One act of closing in bulk, or of undoing it.</summary>
/// <param name="Organisation">where the officer holds their post</param>
public sealed record Closing(
    Guid Id,
    Instant At,
    PersonId By,
    string ByName,
    OrganisationId Organisation,
    ClosedCases Cases
)
{
    public string? Note { get; init; }
}

/// <summary>What the audit log keeps as the detail of a closing.</summary>
/// <param name="Reason">one of <see cref="ClosingReasons"/></param>
public sealed record ClosedCases(string Reason, string[] Numbers)
{
    public static ClosedCases Read(string detail) => JsonSerializer.Deserialize<ClosedCases>(detail, CaseJson.Options)!;
}

/// <summary>Keeps the closings in the audit log. Whether a case is still closed is known only to the case itself.</summary>
[Singleton]
public sealed class ClosingStore(IDatabase database)
{
    /// <summary>The code of a closing in the audit log.</summary>
    public const string ClosedActCode = "cases-closed";

    private static readonly ManyStatement ReadInScope = new(
        $"select case_id from sub_cases where case_id in ($keys:case) and state <> '{SubCaseRow.Removed}'"
    );

    /// <summary>Returns the row to commit together with the cases.</summary>
    public static async Task<Call> BuildAddCallAsync(
        ITransaction transaction,
        IAuditAct act,
        Closing closing,
        Idempotency? idempotency
    )
    {
        var entry = new AuditLogEntry(
            Organisation: closing.Organisation,
            Other: closing.Id.ToString(),
            Reason: closing.Note,
            Detail: JsonSerializer.Serialize(closing.Cases, CaseJson.Options)
        );
        return await AuditLog.BuildAddCallsAsync(
            transaction,
            closing.At,
            closing.By,
            closing.ByName,
            act,
            entry,
            idempotency
        );
    }

    public async Task<Closing?> FindAsync(Guid id)
    {
        await using var db = database.Open();
        var name = id.ToString();
        var found = await db.AdministrationActs.FirstOrDefaultAsync(row =>
            row.Act == ClosedActCode && row.OtherName == name
        );
        return found is null ? null : Read(found);
    }

    /// <summary>Returns the latest closings of a person and of the officers of some organisations.</summary>
    /// <param name="organisations">null: all</param>
    public async Task<Closing[]> LatestAsync(PersonId person, OrganisationId[]? organisations, int limit)
    {
        await using var db = database.Open();
        var rows = db.AdministrationActs.Where(row => row.Act == ClosedActCode);
        if (organisations is not null)
            rows = rows.Where(row => row.ActedBy == person || organisations.Contains(row.Organisation!.Value));
        return [.. (await rows.OrderByDescending(row => row.Number).Take(limit).ToListAsync()).Select(Read)];
    }

    /// <summary>Returns what an earlier request with the same key did, and whether it had the same content.</summary>
    public async Task<(Closing Closing, bool IsSame)?> FindEarlierRequestAsync(Idempotency? request)
    {
        if (request is null)
            return null;
        await using var db = database.Open();
        var found = await db.AdministrationActs.FirstOrDefaultAsync(row =>
            row.ActedBy == request.User && row.Route == request.Route && row.Key == request.Key
        );
        return found is null ? null : (Read(found), found.BodyHash == request.BodyHash);
    }

    /// <summary>Returns the cases of a closing that the reader may see, and that are still closed with its reason.</summary>
    public async Task<List<CaseId>> StillClosedAsync(ReadScope scope, ClosedCases closed)
    {
        await using var db = database.Open();
        var (reason, numbers) = closed;
        return await db.CasesVisibleTo(scope)
            .Where(row => EF.Parameter(numbers).Contains(row.Number) && row.Outcome == reason)
            .Select(row => row.Id)
            .ToListAsync();
    }

    /// <summary>Returns those of these sub-cases whose subject is still in the scope of its campaign.</summary>
    public async Task<HashSet<CaseId>> InScopeAsync(IEnumerable<CaseId> subCases)
    {
        var inScope = new HashSet<CaseId>();
        await database.ReadAllAsync(ReadInScope.BuildQueries(subCases, row => inScope.Add(row.Case(0))));
        return inScope;
    }

    private Closing Read(AdministrationActRow row) =>
        new(
            Guid.Parse(row.OtherName!),
            row.At,
            row.ActedBy!.Value,
            row.ActedByName,
            row.Organisation!.Value,
            ClosedCases.Read(database.Cipher.Decrypt(row.Detail!))
        )
        {
            Note = database.Cipher.Decrypt(row.Reason),
        };
}
