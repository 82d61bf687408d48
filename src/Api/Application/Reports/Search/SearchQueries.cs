using Procedures.Api.Application.Cases.Choosing;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Reports.Search;

namespace Procedures.Api.Application.Reports.Search;

/// <summary>One search over members, organisations, cases, papers, their texts, procedures and the guide, within what the viewer may know.</summary>
[Singleton]
public sealed class SearchQueries(
    NameSearchStore names,
    MemberReads reads,
    ChoiceQueries choices,
    CaseHits cases,
    PaperHits papers,
    TextHits texts,
    DefinitionStore definitions,
    ViewContexts views
)
{
    private const int ShownPerGroup = 3;

    /// <summary>Namesakes are common, and each should be one tap away.</summary>
    private const int ShownMembers = 10;

    public async Task<SearchView> FindAsync(Viewer viewer, SearchRequest request, Language language)
    {
        var context = views.Context(viewer, language);
        var search = new ParsedSearch(request, SearchText.Parse(request.Typed, context.Today), context);
        var plainReading = new Reading(search.Text.Words, null, search.FilteredUnits);
        if (search.Text.Case is { } number)
        {
            var filter = new CaseFilter { Search = new() { Numbers = cases.NumbersOf(number) } };
            var numbered = await cases.FindAsync([filter], HitGroup.MaxHits, context);
            return new($"{number.Prefix} {number.Rest}".Trim(), null, null, numbered.Count > 0 ? [numbered] : []);
        }

        var hasColon = request.Typed.Contains(':', StringComparison.Ordinal);
        if (hasColon && await FindByTitleAsync(search) is { } titled)
            return titled;

        // start the search for members now, so that it runs while the places are matched
        var hasNumber = plainReading.What.Any(char.IsDigit);
        var membersTask = hasNumber || search.Text.Paper is not null ? null : FindMembersAsync(plainReading, context);

        OrganisationId[] candidateUnits = search.FilteredUnits ?? [.. OrganisationSearch.InReach(context)];
        OrganisationId[] namedUnits =
            plainReading.What.Length == 0
                ? []
                : [.. OrganisationSearch.Find(candidateUnits, plainReading.What, context)];
        var onlyPlace = namedUnits.Length > 0 ? new Reading("", plainReading.What, namedUnits) : null;
        if (search.Text.Paper is { } paper)
            return await FindPapersAsync(paper, onlyPlace ?? plainReading, search);
        if (plainReading.What.Length == 0 && search.Text.When is null)
            return new(request.Typed, null, null, []);

        // words that name a place by its number, such as "thôn 3", are not looked for in all names of the province
        var withPlace = new Lazy<Reading[]>(() => [.. Readings.WithPlace(plainReading.What, candidateUnits, context)]);
        var namesPlace =
            hasNumber && (onlyPlace is not null || withPlace.Value.Any(reading => reading.Where!.Any(char.IsDigit)));
        membersTask ??= namesPlace ? Task.FromResult<NamedMember[]>([]) : FindMembersAsync(plainReading, context);
        var found = await FindByReadingAsync(plainReading, search, membersTask, onlyPlace);
        if (found.Groups.Count == 0)
            foreach (var reading in withPlace.Value)
                if (
                    await FindByReadingAsync(reading, search, FindMembersAsync(reading, context)) is
                    { Groups.Count: > 0 } atPlace
                )
                    return await WithTextsAsync(atPlace, [reading], search);

        if (found.Groups.Count == 0 && !hasColon && await FindByTitleAsync(search) is { } withoutColon)
            return withoutColon;
        if (namesPlace && found.What.Length > 0)
            return await WithTextsAsync(found, [.. withPlace.Value, plainReading], search);
        return await WithTextsAsync(
            found,
            found.Groups.Count > 0 ? [plainReading] : [plainReading, .. withPlace.Value],
            search
        );
    }

    /// <summary>Reads the words as a procedure's name and a subject. Null if no case has such a title.</summary>
    private async Task<SearchView?> FindByTitleAsync(ParsedSearch search)
    {
        var today = search.Context.Today;
        foreach (var title in cases.TitlesIn(search.Request.Typed))
        {
            var subject = SearchText.Parse(title.Subject, today);
            var name = SearchText.Parse(title.SubjectWithoutPeriod, today);
            if (name.Words.Length == 0)
                continue;
            var reading = new Reading(name.Words, null, search.FilteredUnits);
            var filters = cases.RestrictToPeriod(subject.When, await FiltersOfSubjectAsync(reading, search));
            // a day may be part of the name itself, as in that of a sitting
            if (name.When is not null)
                filters =
                [
                    .. CaseFiltersOf(new(title.SubjectWithoutPeriod, null, reading.Places), [], [], search),
                    .. filters,
                ];
            var ofProcedure = filters.Select(filter => filter with { Procedure = title.Procedure });
            var hits = await cases.FindAsync(ofProcedure, search.ShownOf(HitKind.Case), search.Context);
            if (hits.Count > 0)
                return (search with { Text = subject }).View(reading, [hits]);
        }
        return null;
    }

    /// <summary>The index has no titles of recurring cases, so they are also looked for by their member or organisation.</summary>
    private async Task<CaseFilter[]> FiltersOfSubjectAsync(Reading subject, ParsedSearch search)
    {
        var context = search.Context;
        var filters = CaseFiltersOf(subject, await FindMembersAsync(subject, context), [], search);
        OrganisationId[] named =
        [
            .. OrganisationSearch
                .Find(subject.Places ?? OrganisationSearch.InReach(context), subject.What, context)
                .Where(id => subject.IsIn(context.Organisations.NameOf(id))),
        ];
        return named.Length == 0
            ? filters
            : [.. filters, .. CaseFiltersOf(new("", subject.What, named), [], [], search)];
    }

    /// <summary>Adds the forms and papers that have the words, by the first reading that finds any.</summary>
    private async Task<SearchView> WithTextsAsync(SearchView found, Reading[] readings, ParsedSearch search)
    {
        // without accents, a given name is a syllable of many words: "Hòa" would find every "nhà văn hóa"
        var isGivenName = found.Has(HitKind.Member) && !found.What.Contains(' ', StringComparison.Ordinal);
        var isNamedAtPlace = found.HasMemberOrProcedure && found.Where is not null;
        if (found.What.Length == 0 || isGivenName || isNamedAtPlace)
            return found;
        foreach (var reading in readings)
        {
            var textHits = await texts.FindAsync(
                search.InForms(reading),
                found,
                search.ShownOf(HitKind.Text),
                search.Context
            );
            if (textHits.Count == 0)
                continue;
            var understood = found.Groups.Count > 0 ? found : search.View(reading, []);
            return understood with { Groups = [.. found.Groups, textHits] };
        }
        return found with { IsIndexBehind = found.Groups.Count == 0 && await texts.IsBehindAsync() };
    }

    /// <param name="onlyPlace">the same words read as the name of organisations; null if they name none</param>
    private async Task<SearchView> FindByReadingAsync(
        Reading reading,
        ParsedSearch search,
        Task<NamedMember[]> membersTask,
        Reading? onlyPlace = null
    )
    {
        var procedures = ProcedureHits.Find(definitions.Published, reading, search.Context).ToArray();
        var members = await membersTask;
        if (members.Length == 0 && procedures.Length == 0)
            reading = onlyPlace ?? reading;
        // if a person or a procedure matches too, an organisation must match by whole words of its own name
        else if (onlyPlace is { Places: { } named })
            onlyPlace = onlyPlace with
            {
                Places =
                [
                    .. named
                        .Where(id => reading.IsIn(search.Context.Organisations.NameOf(id)))
                        .Take(HitGroup.MaxHits + 1),
                ],
            };
        var filters = CaseFiltersOf(reading, members, procedures.Select(found => found.Procedure), search);
        List<HitGroup> groups =
        [
            await MemberHitsAsync(members, search),
            search.Group(
                HitKind.Procedure,
                [
                    .. PagesOf(HitKind.Procedure, reading, search)
                        .Concat(procedures.Select(found => found.Hit))
                        .OrderByDescending(hit => reading.IsIn(hit.Title)),
                ]
            ),
            search.Group(HitKind.Page, [.. PagesOf(HitKind.Page, reading, search)]),
            await cases.FindAsync(
                cases.RestrictToPeriod(search.Text.When, filters),
                search.ShownOf(HitKind.Case),
                search.Context
            ),
            search.Group(HitKind.Guide, [.. PagesOf(HitKind.Guide, reading, search)]),
        ];
        groups.RemoveAll(group => group.Count == 0);
        var place = onlyPlace ?? (groups.Count > 0 ? reading : null);
        if (place is { Where: not null, Places: { } units })
            groups.Insert(reading == onlyPlace ? 0 : groups.Count, await OrganisationHitsAsync(units, search));
        // a user who names a time, or a procedure that only others may start, is looking for a case
        var wantsCases =
            search.Text.When is not null || groups is [{ Kind: HitKind.Procedure, Hits: [{ IsAct: false }, ..] }, ..];
        return search.View(reading, groups.OrderByDescending(group => wantsCases && group.Kind == HitKind.Case));
    }

    private async Task<SearchView> FindPapersAsync(TypedPaperNumber number, Reading reading, ParsedSearch search)
    {
        var hits = await papers.FindAsync(number, reading.Places, search.IsInTime, search.Context);
        var what = $"số {number.Serial}-{number.Series}".TrimEnd('-');
        return search.View(reading with { What = what }, [search.Group(HitKind.Paper, hits)]);
    }

    /// <summary>Those whose name ends with the words come first, because people are called by their given name, which comes last.</summary>
    private async Task<NamedMember[]> FindMembersAsync(Reading reading, ViewContext context)
    {
        if (reading.What.Length == 0)
            return [];
        // a query with thousands of places is slow, and most words beside a place are no name at all
        if (reading.Places?.Length > CaseSearch.MaxFewPlaces && await names.IsNobodysNameAsync(reading.What))
            return [];
        var scope = context.Viewer.ForReads();
        var places = reading.PathsIn(context);
        // SQLite reads synchronously on the calling thread
        var found = await Task.Run(() => names.FindAsync(scope, reading.What, places, HitGroup.MaxHits + 1));
        var ending = $" {TextFolding.Fold(reading.What)}";
        return
        [
            .. found
                .OrderByDescending(member =>
                    $" {TextFolding.Fold(member.Name)}".EndsWith(ending, StringComparison.Ordinal)
                )
                .ThenByDescending(member => member.Name.Contains(reading.What, StringComparison.OrdinalIgnoreCase)),
        ];
    }

    private async Task<HitGroup> MemberHitsAsync(NamedMember[] members, ParsedSearch search)
    {
        var context = search.Context;
        await reads.RecordAsync(
            context.Viewer,
            members.Take(search.ShownOf(HitKind.Member)).Select(member => member.Id.Value)
        );
        return search.Group(HitKind.Member, [.. members.Select(HitOf)]);

        SearchHit HitOf(NamedMember member)
        {
            var notes = context
                .Organisations.PostsOf(member.Id, context.Today)
                .Select(post => context.Role(post.Role, post.Organisation));
            if (member.BirthDate is { Year: var year })
                notes = notes.Prepend(context.Say($"Sinh năm {year}", $"Born {year}"));
            return new(
                context.Names().GetName(member.Id, member.Name),
                $"/members/{member.Id}",
                context.OrganisationWithParents(member.Cell),
                string.Join(" · ", notes)
            );
        }
    }

    private async Task<HitGroup> OrganisationHitsAsync(OrganisationId[] units, ParsedSearch search)
    {
        var shown = await choices.DescribeAsync([.. units.Take(search.ShownOf(HitKind.Organisation))], search.Context);
        var hits = shown.Select(unit => new SearchHit(unit.Name, $"/organisations/{unit.Id}", unit.Parent, unit.Note));
        return new(HitKind.Organisation, units.Length, [.. hits]);
    }

    /// <summary>The cases about the members and of the procedures that were found, and those that have the words.</summary>
    private static CaseFilter[] CaseFiltersOf(
        Reading reading,
        NamedMember[] members,
        IEnumerable<string> procedures,
        ParsedSearch search
    )
    {
        var atPlace = new CaseSearch { Places = reading.PathsIn(search.Context) };
        var all = new CaseFilter
        {
            From = search.Request.From,
            To = search.Request.To,
            Search = atPlace,
        };
        if (reading.What.Length == 0)
            return [all];
        var filters = new List<CaseFilter>();
        if (members.Length > 0)
            filters.Add(all with { Search = atPlace with { Subjects = [.. members.Select(member => member.Id)] } });
        filters.AddRange(procedures.Distinct().Select(procedure => all with { Procedure = procedure }));
        return [.. filters, all with { Search = atPlace with { Words = reading.What } }];
    }

    private static IEnumerable<SearchHit> PagesOf(HitKind kind, Reading reading, ParsedSearch search)
    {
        var phrase = TextFolding.Fold(reading.What);
        var isPhrase = phrase.Contains(' ', StringComparison.Ordinal);
        return from page in search.Request.Pages
            where page.Kind == kind
            let isNamed = reading.IsIn(page.Keywords)
            where isNamed || (isPhrase && page.FoldedText.Contains(phrase, StringComparison.Ordinal))
            orderby isNamed descending
            select page.Hit;
    }

    /// <summary>A search request with its parsed text.</summary>
    private sealed record ParsedSearch(SearchRequest Request, SearchText Text, ViewContext Context)
    {
        /// <summary>The organisations that the filter selects; null if there is no such filter.</summary>
        public OrganisationId[]? FilteredUnits { get; } =
            Request.Unit is { } unit && unit != Context.Organisations.Root
                ?
                [
                    .. OrganisationSearch
                        .InReach(Context)
                        .Where(id => Context.Organisations.IsWithin(id, unit, Context.Today)),
                ]
                : null;

        public int ShownOf(HitKind kind)
        {
            if (kind == Request.Only)
                return HitGroup.MaxHits;
            return kind == HitKind.Member ? ShownMembers : ShownPerGroup;
        }

        public bool IsInTime(DateOnly day) =>
            !(day < Request.From || day > Request.To || day < Text.When?.Start || day > Text.When?.End);

        public IndexQuery InForms(Reading reading) =>
            new(TextKind.Typed, reading.What)
            {
                Organisations = reading.Places,
                From = new[] { Request.From, Text.When?.Start }.Max(),
                To = new[] { Request.To, Text.When?.End }.Min(),
            };

        public HitGroup Group(HitKind kind, SearchHit[] hits) => new(kind, hits.Length, [.. hits.Take(ShownOf(kind))]);

        public SearchView View(Reading reading, IEnumerable<HitGroup> groups)
        {
            var where = reading is { Where: not null, Places: [var only] }
                ? Context.Organisation(only).Label
                : reading.Where;
            var when = Text.When switch
            {
                null => null,
                var day when day.Start == day.End => day.Start.Print(),
                var period => Context.Say(period.Name),
            };
            return new(reading.What, where, when, [.. groups.Where(group => group.Count > 0)]);
        }
    }
}
