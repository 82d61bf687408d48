using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Viewing;
using Procedures.Organisations;

namespace Procedures.Api.Application.Choosing;

/// <summary>Finds organisations by their code, or by their own names together with the names above them.</summary>
internal static class OrganisationSearch
{
    /// <summary>Up to this many are compared one by one.</summary>
    private const int FewOrganisations = 500;

    private static readonly DirectoryCache<OrganisationId, string[]> OwnWords = new(
        (directory, _, id) => SearchWords.Split($"{directory.NameOf(id)} {directory.NameOf(id, english: true)}")
    );

    private static readonly DirectoryCache<OrganisationId, string[]> AllWords = new(
        (directory, day, id) =>
            [.. Above(id, directory, day).Prepend(id).SelectMany(named => OwnWords.Get(directory, day, named))]
    );

    /// <summary>The organisations by each of their words and by their code. Its key is the province.</summary>
    private static readonly DirectoryCache<OrganisationId, WordIndex> Index = new(
        (directory, day, _) =>
            new(
                directory
                    .All.SelectMany(
                        unit => AllWords.Get(directory, day, unit.Id).Distinct(),
                        (unit, word) => (Word: word, unit.Id)
                    )
                    .ToLookup(pair => pair.Word, pair => pair.Id),
                directory.All.ToLookup(string? (unit) => unit.Code, unit => unit.Id)
            )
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
        if (among.Skip(FewOrganisations).Any())
        {
            var candidates = Index.Get(directory, today, directory.Root).CandidatesFor(words, typed);
            among = candidates.Count == 0 ? [] : among.Where(candidates.Contains);
        }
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
        return own is [var only] ? Below(only) : own.SelectMany(Below).Distinct();

        OrganisationId[] Below(OrganisationId top) => Subtrees.Get(context.Organisations, context.Today, top);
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

    private sealed record WordIndex(ILookup<string, OrganisationId> ByWord, ILookup<string?, OrganisationId> ByCode)
    {
        /// <summary>Those that have the rarest of the words, or the code.</summary>
        public HashSet<OrganisationId> CandidatesFor(SearchWords words, string? code)
        {
            var rarest = words
                .Words.Select(typed => ByWord.Where(word => SearchWords.Matches(typed, word.Key)).ToArray())
                .MinBy(matches => matches.Sum(units => units.Count()))!;
            return [.. rarest.SelectMany(units => units), .. ByCode[code]];
        }
    }
}
