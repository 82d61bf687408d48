using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Viewing;
using Procedures.Organisations;

namespace Procedures.Api.Application.Choosing;

/// <summary>Finds organisations by their code, or by their own names together with the names above them.</summary>
internal static class OrganisationSearch
{
    private static readonly DirectoryCache<OrganisationId, string[]> OwnWords = new(
        (directory, _, id) => SearchWords.Split($"{directory.NameOf(id)} {directory.NameOf(id, english: true)}")
    );

    private static readonly DirectoryCache<OrganisationId, string[]> AllWords = new(
        (directory, day, id) =>
            [.. Above(id, directory, day).Prepend(id).SelectMany(named => OwnWords.Get(directory, day, named))]
    );

    private static readonly DirectoryCache<OrganisationId, OrganisationId[]> Subtrees = new(
        (directory, day, id) => [.. directory.WithinAt(id, day)]
    );

    /// <summary>Finds the matching organisations. Those whose own name has all the words come first. Otherwise the order is kept.</summary>
    public static IEnumerable<OrganisationId> Find(
        IEnumerable<OrganisationId> among,
        string? typed,
        ViewContext context
    )
    {
        var words = new SearchWords(typed);
        if (words.IsEmpty)
            return among;
        var directory = context.Organisations;
        var today = context.Today;
        return among
            .Where(id => words.AreIn(AllWords.Get(directory, today, id)) || directory.Get(id).Code == typed)
            .OrderByDescending(id => words.AreIn(OwnWords.Get(directory, today, id)));
    }

    /// <summary>Returns the names above an organisation, up to its commune. For a commune, returns the province.</summary>
    public static string ParentsOf(OrganisationId id, ViewContext context)
    {
        var directory = context.Organisations;
        if (id == directory.Root)
            return "";
        var above = Above(id, directory, context.Today).DefaultIfEmpty(directory.Root);
        return string.Join(", ", above.Select(parent => directory.NameOf(parent, context.English)));
    }

    /// <summary>The viewer's own organisations and all below them.</summary>
    public static IEnumerable<OrganisationId> InReach(ViewContext context)
    {
        OrganisationId[] own = [.. context.Viewer.Posts.Select(post => post.Organisation).Distinct()];
        var below = own.SelectMany(top => Subtrees.Get(context.Organisations, context.Today, top));
        return own.Length == 1 ? below : below.Distinct();
    }

    /// <summary>The whole province, beginning with the neighbours of one organisation.</summary>
    public static IEnumerable<OrganisationId> Around(OrganisationId centre, ViewContext context) =>
        context
            .Organisations.AncestorsAt(centre, context.Today)
            .Prepend(centre)
            .SelectMany(above => Subtrees.Get(context.Organisations, context.Today, above))
            .Distinct();

    private static IEnumerable<OrganisationId> Above(
        OrganisationId id,
        OrganisationDirectory directory,
        DateOnly day
    ) => directory.AncestorsAt(id, day).Where(above => above != directory.Root);
}
