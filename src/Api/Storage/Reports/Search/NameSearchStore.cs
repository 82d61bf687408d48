using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema.Tables;

namespace Procedures.Api.Storage.Reports.Search;

public sealed record NamedMember(PersonId Id, string Name, DateOnly? BirthDate, OrganisationId Cell);

/// <summary>Finds members by name, within the reader's units.</summary>
[Singleton]
public sealed class NameSearchStore(IDatabase database)
{
    /// <summary>
    /// Returns the members with exactly this name. If there are none, each search word must begin a word of the name. If that finds too
    /// many, only whole words match, so "An" is not crowded out by "Anh".
    /// </summary>
    /// <param name="places">the paths of their cells; null for any</param>
    public async Task<List<NamedMember>> FindAsync(ReadScope scope, string words, string[]? places, int maxResults)
    {
        await using var db = database.Open();
        var members = db
            .Persons.Where(AccessFilter.WithinAny<PersonRow>(scope.UnitPaths, row => row.UnitPath))
            .Where(PersonRow.IsMember);
        if (places is not null)
            members = members.Where(row => EF.Parameter(places).Contains(row.UnitPath));
        var name = TextFolding.Fold(words);
        var exact = await ReadAsync(members.Where(row => row.Search == name));
        if (exact.Count > 0)
            return exact;
        var prefixMatches = await WithWordsAsync(areWhole: false);
        var areWhole = prefixMatches.All(member =>
            !name.Split(' ').Except(TextFolding.Fold(member.Name).Split(' ')).Any()
        );
        if (prefixMatches.Count < maxResults || areWhole)
            return prefixMatches;
        var wholeWordMatches = await WithWordsAsync(areWhole: true);
        return [.. wholeWordMatches.Union(prefixMatches).Take(maxResults)];

        // the members of a few units are compared one by one
        async Task<List<NamedMember>> WithWordsAsync(bool areWhole)
        {
            var matching = members.WithWords(words, row => row.Search, areWhole);
            var where = new CaseSearch { Places = places };
            if (!scope.SeesEverywhere || where.HasFewPlaces)
                return await ReadAsync(matching);
            var query = new IndexQuery(TextKind.Name, words)
            {
                AreWhole = areWhole,
                Organisations = where.Organisations,
            };
            if (await SearchIndex.CandidatesAsync(database, query) is not { } candidates)
                return await ReadAsync(matching);
            PersonId[] ids = [.. candidates.Select(key => key.Person).OfType<PersonId>()];
            return ids.Length == 0 ? [] : await ReadAsync(matching.Where(row => EF.Parameter(ids).Contains(row.Id)));
        }

        Task<List<NamedMember>> ReadAsync(IQueryable<PersonRow> rows) =>
            rows.OrderBy(row => row.Search)
                .ThenBy(row => row.BirthDate)
                .Take(maxResults)
                .Select(row => new NamedMember(row.Id, row.Name, row.BirthDate, row.Cell))
                .ToListAsync();
    }

    /// <summary>True if the index shows that no name in the whole province has these words.</summary>
    public async Task<bool> IsNobodysNameAsync(string words) =>
        await SearchIndex.CandidatesAsync(database, new(TextKind.Name, words)) is { } candidates
        && candidates.All(key => key.Person is null);
}
