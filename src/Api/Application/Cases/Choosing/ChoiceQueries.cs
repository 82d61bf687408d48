using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Register;
using Procedures.Organisations;

namespace Procedures.Api.Application.Cases.Choosing;

/// <summary>The searches behind the chooser of organisations and people.</summary>
[Singleton]
public sealed class ChoiceQueries(MemberStore members, MemberReads reads, ViewContexts views)
{
    /// <summary>A list up to this length is shown whole, so that a cell's secretary need not type.</summary>
    private const int MaxShownWhole = 45;
    private const int ShownOfLongList = 20;

    /// <summary>Words that match more cells than this, such as "thôn", are not treated as a cell's name.</summary>
    private const int MaxCellsNamed = 500;

    /// <summary>Searches the viewer's own organisations and those below.</summary>
    public Task<Choices> SearchInReachAsync(Viewer viewer, bool cellsOnly, string? words, Language language)
    {
        var context = views.Context(viewer, language);
        return SearchOrganisationsAsync(
            viewer,
            OfTypes(OrganisationSearch.InReach(context), TypesOf(cellsOnly), context),
            words,
            language
        );
    }

    /// <summary>The types of organisations to search; empty: all.</summary>
    public static IReadOnlyList<string> TypesOf(bool cellsOnly) =>
        cellsOnly ? [OrganisationTypes.Cell, OrganisationTypes.GrassrootsCell] : [];

    /// <summary>Names any organisation of the province, as a search does. Null: there is none with this id.</summary>
    public string? NameOf(Viewer viewer, OrganisationId id, Language language)
    {
        var directory = views.Context(viewer, language).Organisations;
        return directory.Find(id) is null ? null : directory.LabelOf(id).In(language);
    }

    /// <summary>Searches the whole province, with the neighbours of <paramref name="centre"/> first.</summary>
    /// <param name="types">empty: all</param>
    public Task<Choices> SearchAroundAsync(
        Viewer viewer,
        OrganisationId centre,
        IReadOnlyList<string> types,
        string? words,
        Language language,
        bool withoutCentre = false
    )
    {
        var context = views.Context(viewer, language);
        var around = OrganisationSearch.Around(centre, context).Where(id => !withoutCentre || id != centre);
        return SearchOrganisationsAsync(viewer, OfTypes(around, types, context), words, language);
    }

    /// <summary>Searches the given organisations. For one outside the viewer's reach, only the name and the parents are shown.</summary>
    public async Task<Choices> SearchOrganisationsAsync(
        Viewer viewer,
        IEnumerable<OrganisationId> among,
        string? words,
        Language language
    )
    {
        var context = views.Context(viewer, language);
        OrganisationId[] found = [.. OrganisationSearch.Find(among, words, context)];
        var shown = found.Length > MaxShownWhole ? found[..ShownOfLongList] : found;
        return new Choices(await DescribeAsync(shown, context), found.Length);
    }

    /// <summary>Describes each organisation with its parents, its secretary and its size.</summary>
    internal async Task<Choice[]> DescribeAsync(OrganisationId[] organisations, ViewContext context)
    {
        var cells = organisations.Where(id =>
            OrganisationTypes.IsCell(context.Organisations.TypeAt(id, context.Today))
        );
        var sizes = await members.CountsAsync(cells);
        return [.. organisations.Select(id => ToOrganisationChoice(id, sizes.GetValueOrDefault(id).Total, context))];
    }

    /// <summary>Searches the members in the viewer's reach. The last words may name the cell: "Nam thôn 3".</summary>
    public async Task<Choices> SearchPeopleAsync(Viewer viewer, MemberFilter filter, Language language)
    {
        var context = views.Context(viewer, language);
        foreach (var candidate in FiltersToTry(filter with { Size = MaxShownWhole }, context))
        {
            var found = await members.ListAsync(viewer.ForReads(), candidate);
            if (found.Items.IsEmpty)
                continue;
            var isWhole = found.Next is null;
            var shown = isWhole ? found.Items : found.Items[..ShownOfLongList];
            await reads.RecordAsync(viewer, shown.Select(member => member.Person.Value));
            return new Choices(
                [.. shown.Select(member => ToPersonChoice(member, context))],
                isWhole ? shown.Length : null
            );
        }
        return Choices.None;
    }

    /// <summary>Returns the filters to try: first all words as a name, then with as many of the last words as possible as the cell.</summary>
    private static IEnumerable<MemberFilter> FiltersToTry(MemberFilter filter, ViewContext context)
    {
        yield return filter;
        string[] words =
        [
            .. TextFolding
                .Fold(filter.Query)
                .Split(' ', StringSplitOptions.RemoveEmptyEntries)
                .Take(SearchWords.MaxWords),
        ];
        var among = filter.Cells ?? OrganisationSearch.InReach(context);
        for (var nameLength = 0; nameLength < words.Length; nameLength++)
        {
            if (!char.IsLetter(words[nameLength][0]))
                continue;
            OrganisationId[] cells =
            [
                .. OrganisationSearch.Find(among, string.Join(' ', words[nameLength..]), context),
            ];
            if (cells.Length is 0 or > MaxCellsNamed)
                continue;
            yield return filter with
            {
                Query = string.Join(' ', words[..nameLength]),
                Cells = cells,
            };
            yield break;
        }
    }

    private static IEnumerable<OrganisationId> OfTypes(
        IEnumerable<OrganisationId> all,
        IReadOnlyList<string> types,
        ViewContext context
    ) => types.Count == 0 ? all : all.Where(id => types.Contains(context.Organisations.TypeAt(id, context.Today)));

    private static Choice ToOrganisationChoice(OrganisationId id, int size, ViewContext context)
    {
        var directory = context.Organisations;
        var notes = new List<string>();
        if (context.Viewer.Sees(directory.PathAt(id, context.Today)))
        {
            var isCell = OrganisationTypes.IsCell(directory.TypeAt(id, context.Today));
            var secretaries = directory.PostAt(
                id,
                isCell ? Roles.CellSecretary : Roles.CommitteeSecretary,
                context.Today
            );
            notes.AddRange(secretaries.Select(post => context.Say($"Bí thư {post.Name}", $"Secretary {post.Name}")));
            if (size > 0)
                notes.Add(context.Say($"{size} đảng viên", Plural.Format(size, "member")));
        }
        var name = directory.LabelOf(id).In(context.Language);
        return new Choice(id.Value, id, name, OrganisationSearch.ParentsOf(id, context), string.Join(" · ", notes));
    }

    private static Choice ToPersonChoice(MemberListRow member, ViewContext context)
    {
        var notes = new List<string>();
        if (member.BirthDate is { Year: var year })
            notes.Add(context.Say($"Sinh năm {year}", $"Born {year}"));
        if (member.State != MemberStates.Official)
            notes.Add(MemberStates.LabelOf(member.State).In(context.Language));
        notes.AddRange(
            context
                .Organisations.PostsOf(member.Person, context.Today)
                .Select(post => context.Role(post.Role, post.Organisation))
        );
        return new Choice(
            member.Person.Value,
            member.Cell,
            context.Names().GetName(member.Person, member.Name),
            context.OrganisationWithParents(member.Cell),
            string.Join(" · ", notes)
        );
    }
}
