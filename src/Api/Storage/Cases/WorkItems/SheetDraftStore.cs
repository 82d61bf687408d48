using Procedures.Api.Storage.Database;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.WorkItems;

/// <summary>Stores what a person has typed into a shared sheet, as one form. The draft is deleted when nothing is left to send.</summary>
[Singleton]
public sealed class SheetDraftStore(IDatabase database, TimeProvider time)
{
    private static readonly Statement Read = new(
        "select data, version, at, nullif(left_by, person) from sheet_drafts where person = $1:int and sheet_group = $2:text"
    );
    private static readonly Statement Add = new(
        "insert into sheet_drafts (person, sheet_group, data, version, at) values ($1:int, $2:text, $3:text, 1, $4:long) on conflict (person, sheet_group) do nothing"
    );
    private static readonly Statement Replace = new(
        "update sheet_drafts set data = $3:text, version = version + 1, at = $4:long where person = $1:int and sheet_group = $2:text and version = $5:int"
    );
    private static readonly Statement Put = new(
        "insert into sheet_drafts (person, sheet_group, data, version, at) values ($1:int, $2:text, $3:text, 1, $4:long) on conflict (person, sheet_group) do update set data = $3, version = sheet_drafts.version + 1, at = $4"
    );
    private static readonly Statement Drop = new(
        "delete from sheet_drafts where person = $1:int and sheet_group = $2:text"
    );

    public async Task<Draft?> FindAsync(PersonId person, SheetKey sheet, CancellationToken cancel = default) =>
        await database.OneAsync(Read.With(person, sheet.ToString()), TaskDraftStore.DraftOf, cancel);

    /// <summary>Saves a draft over the expected version. 0 expects no draft; null overwrites any version.</summary>
    /// <param name="expectedVersion">the expected version</param>
    /// <returns>null when another page of the same person has saved meanwhile</returns>
    public async Task<Draft?> SaveAsync(
        PersonId person,
        SheetKey sheet,
        JsonElement typed,
        int? expectedVersion,
        CancellationToken cancel = default
    )
    {
        var now = Instant.From(time.GetUtcNow());
        var stored = database.Cipher.Encrypt(Draft.TextOf(typed));
        var call = expectedVersion switch
        {
            null => Put.With(person, sheet.ToString(), stored, now),
            0 => Add.With(person, sheet.ToString(), stored, now),
            { } version => Replace.With(person, sheet.ToString(), stored, now, version),
        };
        var affectedRows = await PageReads.KeepCachingAsync(() => database.WriteAsync([call], cancel));
        if (affectedRows[0] == 0)
            return null;
        return expectedVersion is { } before
            ? new Draft(typed, before + 1, now)
            : await FindAsync(person, sheet, cancel);
    }

    public Task DropAsync(PersonId person, SheetKey sheet, CancellationToken cancel = default) =>
        database.WriteAsync([Drop.With(person, sheet.ToString())], cancel);
}
