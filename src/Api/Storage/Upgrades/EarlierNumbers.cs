using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Upgrades;

/// <summary>Fills <see cref="HeldNumbers"/> from the register of an earlier release. Member numbers are inside encrypted records.</summary>
internal static class EarlierNumbers
{
    private const int BlockSize = 2000;

    private static readonly Statement Clear = new("delete from held_numbers");

    // the last row without an end is the person's final record
    private static readonly Statement FinalRecords = new(
        """
        select p.id, (select m.record from member_rows m where m.person = p.id and m.valid_to is null order by m.id + 0 desc limit 1)
        from persons p where p.id > $1:int order by p.id limit $2:int
        """
    );

    public static async Task FillHeldNumbersAsync(ITransaction transaction)
    {
        await AuditLog.LockAsync(transaction);
        await transaction.WriteAsync([Clear.With(), HeldNumbers.FillFromAllRecordsCall]);
        var claimed = new HashSet<string>();
        for (var last = new PersonId(int.MinValue); ; )
        {
            var block = await transaction.ListAsync(FinalRecords.With(last, BlockSize), Read);
            if (block.Count == 0)
                return;
            var calls = new List<Call>();
            foreach (var (person, record) in block)
                if (HeldNumbers.KeyOf(record) is { } key)
                    calls.Add(HeldNumbers.BuildAddCall(key, person, claims: record!.IsMember && claimed.Add(key)));
            await transaction.WriteAsync(calls);
            last = block[^1].Person;
        }
    }

    private static (PersonId Person, MemberRecord? Record) Read(Row row) =>
        (row.Person(0), row.DecryptedTextOrNull(1) is { } json ? MemberJson.Read(json) : null);
}
