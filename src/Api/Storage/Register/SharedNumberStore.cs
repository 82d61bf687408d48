using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Database;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Register;

/// <summary>A member who has the same number as another member.</summary>
/// <param name="Kind">the kind of record, such as a card; null for a member number</param>
/// <param name="Group">the same for all who share one number</param>
public sealed record SharedNumber(string? Kind, string Group, PersonId Person, string Name, OrganisationId Cell);

/// <summary>Finds the duplicate numbers that an earlier release stored, or that an undo has brought back.</summary>
[Singleton]
public sealed class SharedNumberStore(IDatabase database)
{
    private const string IsMember = $"in ('{MemberStates.Official}', '{MemberStates.Probationary}')";

    private static readonly Statement Read = new(
        $"""
        select h.kind, h.number, p.id, p.name, p.cell, p.unit_path
        from (select distinct s.kind, s.number from held_numbers s where s.sharer <> 0
            and (select state from persons where id = s.person) {IsMember}) shared
        cross join held_numbers h cross join persons p
        where h.kind = shared.kind and h.number = shared.number and p.id = h.person and p.state || '' {IsMember}
        order by p.sorted, p.id
        """
    );

    /// <summary>Lists the holders within the reader's units. The other holder of a number may be outside them.</summary>
    public async Task<IReadOnlyList<SharedNumber>> ListAsync(ReadScope scope)
    {
        var holders = await database.ListAsync(Read.With(), row => (Holder: HolderOf(row), Path: row.Text(5)));
        return
        [
            .. holders
                .GroupBy(row => row.Holder.Group)
                .Where(group => group.Count() > 1)
                .SelectMany(group => group.Where(row => scope.Covers(row.Path)))
                .Select(row => row.Holder),
        ];
    }

    private static SharedNumber HolderOf(Row row) =>
        new(
            row.Text(0) == HeldNumbers.MemberKind ? null : row.Text(0),
            $"{row.Text(0)} {row.Text(1)}",
            row.Person(2),
            row.Text(3),
            row.Organisation(4)
        );
}
