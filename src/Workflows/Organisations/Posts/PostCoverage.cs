namespace Procedures.Organisations;

/// <summary>Counts the cells for which a post is vacant.</summary>
/// <param name="Units">cells for which the place exists</param>
/// <param name="Without">
/// cells for which nobody holds the post there or stands in for its holder, so that somebody else enters the work on behalf
/// </param>
public sealed record PostCoverage(int Units, int Without)
{
    /// <summary>Counts over all cells of the province on a day. Null if no cell has such a place.</summary>
    public static PostCoverage? Compute(
        string role,
        string place,
        string matter,
        OrganisationDirectory directory,
        CompetenceTable? competence,
        DateOnly on
    )
    {
        var places = PlacesOf(place, matter, directory, competence, on)
            .GroupBy(id => id)
            .Select(group => (group.Key, Cells: group.Count()))
            .ToArray();
        if (places.Length == 0)
            return null;
        return new(
            places.Sum(entry => entry.Cells),
            places
                .Where(entry => directory.Holders(role, entry.Key, on).All(holder => holder.How == Holder.OnBehalf))
                .Sum(entry => entry.Cells)
        );
    }

    /// <summary>The posts that enter the work on behalf where nobody holds this one.</summary>
    internal static (string Role, bool IsAbove)[] StandIns(
        string role,
        string place,
        string matter,
        OrganisationDirectory directory,
        CompetenceTable? competence,
        DateOnly on
    ) =>
        [
            .. PlacesOf(place, matter, directory, competence, on)
                .Distinct()
                .SelectMany(id =>
                    directory
                        .Holders(role, id, on)
                        .Where(holder => holder.How == Holder.OnBehalf)
                        .Select(holder => (holder.Role, holder.Organisation != id))
                )
                .Distinct(),
        ];

    /// <summary>Returns the organisation that the place means for each cell. Cells without one in the system are left out.</summary>
    internal static IEnumerable<OrganisationId> PlacesOf(
        string place,
        string matter,
        OrganisationDirectory directory,
        CompetenceTable? competence,
        DateOnly on
    ) =>
        directory
            .All.Where(organisation =>
                (organisation.Dissolved is not { } end || on <= end)
                && OrganisationTypes.IsCell(directory.TypeAt(organisation.Id, on))
            )
            .Select(cell =>
                place switch
                {
                    "decider" => competence?.Find(matter, cell.Id, on, directory, CompetenceTargets.IsDefault)?.Decider,
                    "proposer" => competence
                        ?.Find(matter, cell.Id, on, directory, CompetenceTargets.IsDefault)
                        ?.Proposer,
                    _ => directory.Place(place, cell.Id, on),
                }
            )
            .OfType<OrganisationId>()
            .Where(organisation => !directory.IsProvinceOutsideSystem(organisation, on));
}
