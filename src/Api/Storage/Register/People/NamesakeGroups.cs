using Procedures.Api.Storage.Database;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Storage.Register.People;

/// <summary>
/// People who share a name. The reference data holds those who also share a cell, so every list and email can tell them
/// apart without another database query.
/// </summary>
/// <param name="groups">a group of one says that this person has no namesake</param>
/// <param name="fallback">the groups to search for anybody who is in none of these</param>
public sealed class NamesakeGroups(IEnumerable<PersonSummary[]> groups, NamesakeGroups? fallback = null)
{
    public static readonly NamesakeGroups None = new([]);

    private static readonly Statement ReadSameNameInCell = new(
        $"""
        {PersonSummary.Select}
        where (unit_path, search) in
            (select unit_path, search from persons group by unit_path, search having count(*) > 1)
        """
    );

    private static readonly Statement InvalidateIfShared = new(
        """
        update register_version set version = version + 1
        where id = 1
            and exists (select 1 from persons p where p.cell = $1:int and p.search = $2:text and p.id <> $3:int)
        """
    );

    private readonly Dictionary<PersonId, PersonSummary[]> byPerson = groups
        .SelectMany(group => group, (group, person) => (person.Id, group))
        .ToDictionary();

    public bool IsEmpty => byPerson.Values.All(group => group.Length == 1);

    /// <summary>Returns the person and their namesakes; empty if they have none.</summary>
    public PersonSummary[] ListWith(PersonId person) =>
        byPerson.GetValueOrDefault(person) switch
        {
            null => fallback?.ListWith(person) ?? [],
            [_] => [],
            var group => group,
        };

    internal static Query BuildReadQuery(List<PersonSummary> people) =>
        new(ReadSameNameInCell.With(), row => people.Add(PersonSummary.From(row)));

    internal static NamesakeGroups ByCell(IEnumerable<PersonSummary> people) =>
        new(
            people
                .Where(person => IsListed(person.State))
                .GroupBy(person => (person.Cell, SameWords.Normalize(person.Name)))
                .Select(group => group.ToArray())
                .Where(group => group.Length > 1)
        );

    /// <summary>Returns the calls that make all hosts read the groups again, if this change concerns one.</summary>
    internal static IEnumerable<Call> BuildInvalidateCalls(MemberRecord? before, MemberRecord after)
    {
        if (before is not null && DetailsOf(before) == DetailsOf(after))
            return [];
        return new[] { before ?? after, after }
            .Select(record => (record.Cell, Search: TextFolding.Fold(record.Name)))
            .Distinct()
            .Select(place => InvalidateIfShared.With(place.Cell, place.Search, after.Id));

        static (string, OrganisationId, KnownDay?, DateOnly?, bool) DetailsOf(MemberRecord record) =>
            (record.Name, record.Cell, record.Born, record.JoinDate, IsListed(record.State));
    }

    /// <summary>A merged duplicate is "out". Outsiders see an expelled member as "out" too, so both are treated alike.</summary>
    internal static bool IsListed(string state) => state is not (MemberStates.Out or MemberStates.Expelled);
}
