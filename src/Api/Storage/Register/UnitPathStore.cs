using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Register;

/// <summary>Updates the paths of cases, work and people to today's tree after a reorganisation. Past decisions are not changed.</summary>
[Singleton]
public sealed class UnitPathStore(IDatabase database, ReferenceDataCache referenceData)
{
    // a path ends with its organisation's id, so only the rows on an outdated path must be searched
    private static readonly Statement ReadCasePaths = PathsIn(CaseRows.ForSystem);
    private static readonly Statement ReadCaseOrganisationsOnPath = new(
        $"select distinct organisation from {CaseRows.ForSystem} where unit_path = $1:text"
    );
    private static readonly Statement ReadPersonPaths = PathsIn("persons");
    private static readonly Statement ReadCellsOnPath = new(
        "select distinct cell from persons where unit_path = $1:text"
    );
    private static readonly Statement MoveCases = new(
        "update cases set unit_path = $2:text where organisation = $1:int and unit_path <> $2"
    );
    private static readonly Statement MoveWork = new(
        $"update work_items set unit_path = $2:text where case_id in (select id from {CaseRows.ForSystem} where organisation = $1:int) and unit_path <> $2"
    );
    private static readonly Statement MoveDeadlines = new(
        $"update deadlines set unit_path = $2:text where case_id in (select id from {CaseRows.ForSystem} where organisation = $1:int) and unit_path <> $2"
    );
    private static readonly Statement MovePersons = new(
        "update persons set unit_path = $2:text where cell = $1:int and unit_path <> $2"
    );

    private static readonly Statement ReadSubCasePaths = new("select distinct parent, unit_path from sub_cases")
    {
        IsLong = true,
    };

    private static readonly Statement MoveRecords = new(
        "update records set unit_path = $2:text where unit_path <> $2 and id in (select id from records where organisation = $1:int union all select r.id from persons p join records r on r.person = p.id where p.cell = $1)"
    );

    /// <returns>how many organisations had moved</returns>
    public async Task<int> RewriteAsync(DateOnly today, CancellationToken cancel = default)
    {
        var directory = (await referenceData.RefreshAsync(cancel)).Directory;
        var movedWithCases = await FindMovedAsync(ReadCasePaths, ReadCaseOrganisationsOnPath);
        var movedWithPeople = await FindMovedAsync(ReadPersonPaths, ReadCellsOnPath);
        foreach (var moved in movedWithCases)
        {
            var path = directory.PathAt(moved, today);
            await database.WriteAsync(
                [MoveCases.With(moved, path), MoveWork.With(moved, path), MoveDeadlines.With(moved, path)],
                cancel
            );
        }
        await MoveSubCasesAsync(directory, today, cancel);
        foreach (var moved in movedWithPeople)
            await database.WriteAsync(
                [
                    MovePersons.With(moved, directory.PathAt(moved, today)),
                    MoveRecords.With(moved, directory.PathAt(moved, today)),
                ],
                cancel
            );
        // the cached counts of ratings contain paths
        if (movedWithPeople.Count > 0)
            await database.WriteAsync([ReferenceDataCache.BuildInvalidateCall()], cancel);
        return movedWithCases.Union(movedWithPeople).Count();

        async Task<HashSet<OrganisationId>> FindMovedAsync(Statement readPaths, Statement readOrganisations)
        {
            var storedPaths = await database.ListAsync(readPaths.With(), row => row.Text(0), cancel);
            var moved = new HashSet<OrganisationId>();
            foreach (var outdated in storedPaths.Where(path => !IsCurrent(path)))
                moved.UnionWith(
                    await database.ListAsync(readOrganisations.With(outdated), row => row.Organisation(0), cancel)
                );
            moved.RemoveWhere(id => directory.Find(id) is null);
            return moved;
        }

        bool IsCurrent(string storedPath) =>
            UnitPaths.LastOrNull(storedPath) is { } id
            && directory.Find(id) is not null
            && directory.PathAt(id, today) == storedPath;
    }

    /// <summary>Jumps through the index from one path to the next. "select distinct" would read the rows of all years.</summary>
    private static Statement PathsIn(string table) =>
        new(
            $"""
            with recursive paths (path) as (
            select min(unit_path) from {table}
            union all select (select min(unit_path) from {table} where unit_path > path) from paths where path is not null)
            select path from paths where path is not null
            """
        );

    /// <summary>Moves the sub-cases of campaigns. Each keeps its row and is counted in its new unit.</summary>
    private async Task MoveSubCasesAsync(OrganisationDirectory directory, DateOnly today, CancellationToken cancel)
    {
        var moved = new List<(CaseId Campaign, string From, OrganisationId Organisation)>();
        await database.ReadAsync(cancel, new Query(ReadSubCasePaths.With(), row =>
            {
                var from = row.Text(1);
                if (
                    UnitPaths.LastOrNull(from) is { } id
                    && directory.Find(id) is not null
                    && directory.PathAt(id, today) != from
                )
                    moved.Add((row.Case(0), from, id));
            }));
        foreach (var (campaign, from, organisation) in moved)
        {
            var to = directory.PathAt(organisation, today);
            // some rows may already be at the new path; they are recounted with the others
            await database.WriteAsync(
                [
                    SubCaseStatements.LockUnit.With(campaign, from),
                    SubCaseStatements.LockUnit.With(campaign, to),
                    SubCaseStatements.UncountUnit.With(campaign, from),
                    SubCaseStatements.UncountUnit.With(campaign, to),
                    SubCaseStatements.MoveUnit.With(
                        campaign,
                        from,
                        to,
                        directory.Place(Places.Grassroots, organisation, today) ?? organisation
                    ),
                    SubCaseStatements.CountUnit.With(campaign, to),
                ],
                cancel
            );
        }
    }
}
