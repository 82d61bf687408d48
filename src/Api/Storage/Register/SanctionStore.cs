using System.Text.Json;
using Procedures.Api.Storage.Database;
using Procedures.Organisations;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.Register;

/// <summary>A row about somebody's discipline as it was written.</summary>
/// <param name="Replaces">the row in whose place it stands</param>
internal sealed record NotedSanction(RegisterRecord Record, long? Replaces);

/// <summary>Everything that was ever noted of somebody's discipline. Who may read which of it, <see cref="SanctionRights"/> says.</summary>
internal sealed class SanctionStore(IStore store)
{
    private static readonly Statement Read = new($"select id, valid_from, valid_to, data, state, replaces from records where person = $1 and kind = '{RecordKinds.Sanction}' order by id", Int);

    public async Task<List<NotedSanction>> OfPersonAsync(PersonId person, CancellationToken cancel = default)
    {
        var noted = new List<NotedSanction>();
        await store.ReadAsync(cancel, new Query(Read.With(person), row => noted.Add(new(new(row.Long(0), RecordKinds.Sanction, row.Day(1), row.DayOrNull(2), JsonElement.Parse(row.Text(3)), row.TextOrNull(4)), row.IsNull(5) ? null : row.Long(5)))));
        return noted;
    }
}
