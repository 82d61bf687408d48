using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Organisations;

namespace Procedures.Api.Application.Cases.Choosing;

/// <summary>Finds organisations by their code, or by their own names together with the names above them.</summary>
internal static class OrganisationSearch
{
    /// <summary>Up to this many organisations are compared one by one, without the index.</summary>
    private const int MaxWithoutIndex = 500;

    /// <summary>Thousands of cells have the same name. They share its words, which makes comparing them much quicker.</summary>
    private static readonly DirectoryCache<string, string[]> WordsOfName = new((_, _, name) => SearchWords.Split(name));

    private static readonly DirectoryCache<OrganisationId, Entry> Entries = new(EntryOf);

    /// <summary>One index of all organisations, cached under the id of the province.</summary>
    private static readonly DirectoryCache<OrganisationId, WordIndex> Index = new(
        (directory, day, _) => new([.. directory.All.Select(unit => Entries.Get(directory, day, unit.Id))])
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
        if (among.Skip(MaxWithoutIndex).Any())
            among = Index.Get(directory, today, directory.Root).Narrow(among, words, typed);
        var matching = among
            .Select(id => Entries.Get(directory, today, id))
            .Where(entry => words.AreIn(entry.AllWords) || entry.Code == typed)
            .ToLookup(entry => words.AreIn(entry.OwnWords), entry => entry.Id);
        return matching[true].Concat(matching[false]);
    }

    /// <summary>Whether the word is a whole word of the organisation's own name.</summary>
    /// <param name="word">from <see cref="SearchWords.Split"/></param>
    public static bool HasOwnWord(OrganisationId id, string word, ViewContext context) =>
        Entries.Get(context.Organisations, context.Today, id).OwnWords.Contains(word);

    /// <summary>Returns each word with the next one, in the organisation's name and in the names above it.</summary>
    public static IEnumerable<(string First, string Second)> WordPairsOf(OrganisationId id, ViewContext context)
    {
        var words = Entries.Get(context.Organisations, context.Today, id).AllWords;
        return words.Zip(words.Skip(1));
    }

    /// <summary>Returns the names above an organisation, up to its commune. For a commune, returns the province.</summary>
    public static string ParentsOf(OrganisationId id, ViewContext context)
    {
        var directory = context.Organisations;
        if (id == directory.Root)
            return "";
        var above = AncestorsBelowRoot(id, directory, context.Today).DefaultIfEmpty(directory.Root);
        return string.Join(", ", above.Select(parent => directory.LabelOf(parent).In(context.Language)));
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

    private static IEnumerable<OrganisationId> AncestorsBelowRoot(
        OrganisationId id,
        OrganisationDirectory directory,
        DateOnly day
    ) => directory.AncestorsAt(id, day).Where(above => above != directory.Root);

    private static Entry EntryOf(OrganisationDirectory directory, DateOnly day, OrganisationId id)
    {
        var own = WordsOf(id);
        return new(
            id,
            directory.Get(id).Code,
            own,
            [.. own, .. AncestorsBelowRoot(id, directory, day).SelectMany(WordsOf)]
        );

        string[] WordsOf(OrganisationId unit) =>
            WordsOfName.Get(directory, day, $"{directory.NameOf(unit)} {directory.LabelOf(unit).En}");
    }

    /// <param name="AllWords">the words of its own name and of its ancestors' names</param>
    private sealed record Entry(OrganisationId Id, string Code, string[] OwnWords, string[] AllWords);

    /// <summary>The organisations by each of their words and by their code.</summary>
    private sealed class WordIndex(Entry[] entries)
    {
        private readonly ILookup<string?, OrganisationId> byCode = entries.ToLookup(
            string? (entry) => entry.Code,
            entry => entry.Id
        );

        private readonly ILookup<char, IGrouping<string, OrganisationId>> byInitial = (
            from entry in entries
            from word in entry.AllWords.Distinct()
            group entry.Id by word
        ).ToLookup(word => word.Key[0]);

        /// <summary>Keeps the organisations that match the rarest search word, or that have this code.</summary>
        public IEnumerable<OrganisationId> Narrow(IEnumerable<OrganisationId> among, SearchWords words, string? code)
        {
            var rarest = words
                .Words.Select(typed =>
                    byInitial[typed[0]].Where(word => SearchWords.Matches(typed, word.Key)).ToArray()
                )
                .MinBy(matches => matches.Sum(units => units.Count()))!;
            var candidates = rarest.SelectMany(units => units).Concat(byCode[code]).ToHashSet();
            return candidates.Count == 0 ? [] : among.Where(candidates.Contains);
        }
    }
}
