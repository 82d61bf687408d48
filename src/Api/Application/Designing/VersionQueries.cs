using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Designing;

namespace Procedures.Api.Application.Designing;

public sealed record VersionView(
    string Id,
    int Version,
    string State,
    string Author,
    DateTimeOffset At,
    string? Reason,
    int Cases,
    int Open,
    int Revision
)
{
    /// <summary>
    /// The id of the shipped version from which it came; null in a procedure that the office created.
    /// </summary>
    public string? Origin { get; init; }

    /// <summary>A release has shipped a newer version than its origin.</summary>
    public bool LacksUpdate { get; init; }
}

/// <summary>Lists the versions of procedures.</summary>
[Singleton]
public sealed class VersionQueries(
    DefinitionVersionStore versions,
    ShippedVersionStore shipped,
    PublicationStore publications
)
{
    /// <summary>The versions of one procedure, each with the cases that the viewer may count.</summary>
    public async Task<VersionView[]> ListAsync(Viewer viewer, string procedure)
    {
        var counts = await publications.CountAsync(procedure, viewer.ForReads());
        var shippedVersions = (await shipped.AllAsync()).Where(version => version.Procedure == procedure);
        var lineage = new Lineage(procedure, await versions.ListAsync(procedure), [.. shippedVersions]);
        return [.. lineage.Versions.Select(ViewOf)];

        VersionView ViewOf(DefinitionVersion version)
        {
            var (cases, open) = counts.GetValueOrDefault(version.Id);
            var at = (version.PublishedAt ?? version.SavedAt).InVietnam;
            return new(
                version.Id,
                version.Version,
                version.State,
                version.AuthorName,
                at,
                version.Reason,
                cases,
                open,
                version.Revision
            )
            {
                Origin = version.Origin,
                LacksUpdate = lineage.IsBehind(version),
            };
        }
    }

    /// <summary>Finds the versions whose name or procedure holds all the words, with or without diacritics.</summary>
    public async Task<IEnumerable<DefinitionVersion>> SearchAsync(VersionOptions options, string? typed)
    {
        var words = TextFolding.Fold(typed).Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return (await versions.AllAsync())
            .GroupBy(version => version.Procedure)
            .SelectMany(group => options.List([.. group]))
            .Where(version => words.All(TextFolding.Fold($"{version.Name} {version.Procedure}").Contains));
    }

    /// <summary>Checks that no other procedure has this name.</summary>
    public async Task<bool> IsNameFreeAsync(string? name, string? procedure) =>
        (await versions.AllAsync()).All(version =>
            !version.IsLatest
            || version.Procedure == procedure
            || TextFolding.Fold(version.Name) != TextFolding.Fold(name)
        );
}
