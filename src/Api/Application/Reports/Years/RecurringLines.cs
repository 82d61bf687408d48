using Procedures.Api.Storage.Cases;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Reports.Years;

/// <summary>The lines of a procedure that has a case in each period: meetings, ratings, rounds of badges.</summary>
/// <param name="opening">null: people open the cases, one for each period</param>
internal sealed class RecurringLines(Definition definition, Recurrence every, Opening? opening, YearScope scope)
{
    public Definition Definition => definition;

    public Period[] Periods { get; } =
    [.. scope.OutlookOf(definition, scope.Unit).Periods(every, scope.From, scope.To)];

    /// <summary>The records from which the planned day is counted.</summary>
    public (string Kind, string Value)[] Planning { get; } =
        opening is null ? [] : [.. Outlook.RecordValuesForPlannedDay(opening)];

    /// <summary>The suggested campaign that opens the cases. Its dates also apply to those cases.</summary>
    private RecurringLines? Campaign { get; init; }

    private bool ListsMembers { get; } =
        opening is { OfOrganisations: true, Suggest: null } && Outlook.ListsMembers(definition);

    private bool IsSuggested => opening?.Suggest is not null;

    /// <summary>
    /// Returns null for a procedure that does not recur. A suggestion recurs only if it is made to every organisation of a
    /// type; the others follow from events.
    /// </summary>
    public static RecurringLines? Build(Definition definition, Definition[] all, YearScope scope)
    {
        var opening = definition
            .Start.Openings.Where(opening => opening.Every is not null)
            .OrderBy(opening => opening.Suggest is not null)
            .FirstOrDefault(opening => opening.Suggest is null || Outlook.IsByType(opening));
        if ((opening?.Every ?? definition.Start.Every) is not { } every)
            return null;
        var campaigns =
            from other in all
            where opening is null
            where
                other.Nodes.Values.Any(node =>
                    node.Campaign?.Opens.Any(opens => opens.Procedure == definition.Id) == true
                )
            select Build(other, [], scope);
        return new(definition, every, opening, scope)
        {
            Campaign = campaigns.FirstOrDefault(found => found is { IsSuggested: true }),
        };
    }

    /// <param name="lacksDay">whether an organisation lacks a record of <see cref="Planning"/></param>
    public async Task<List<YearLine>> LinesAsync(Func<OrganisationId, bool> lacksDay)
    {
        var lines = new List<YearLine>();
        if (Periods.Length == 0)
            return lines;
        var places = await PlacesAsync(Periods.FirstOrDefault(period => period.End >= scope.Today) ?? Periods[^1]);
        var withoutDay = places.Where(lacksDay).ToHashSet();
        scope.WithoutDay.UnionWith(withoutDay);
        var cases = scope.Cases[definition.Id].Where(IsShown).ToLookup(PeriodOf);
        var hasOwnDays = opening is not null && Outlook.HasOwnDays(opening);
        foreach (var period in Periods)
        {
            var casesAt = cases[period.Id].ToLookup(row => row.Organisation);
            var usualDays = await DaysAsync(scope.Unit, period);
            // a past period without a case was not handled in this system, so no case is expected
            var expected = (usualDays.Closes ?? period.End) < scope.Today ? [] : places;
            var entries = new List<YearEntry>();
            foreach (var place in expected.Union(casesAt.Select(at => at.Key)))
            {
                YearCase[] placeCases = [.. casesAt[place].Where(row => row.Outcome != PeriodEnds.OutOfScope)];
                if (placeCases.Length == 0 && (casesAt.Contains(place) || scope.Tree.Get(place).Dissolved < period.End))
                    continue;
                var isOnlyCounted = scope.IsWide && place != scope.Unit;
                var days = hasOwnDays && !isOnlyCounted ? await DaysAsync(place, period) : usualDays;
                var knowsDay = !withoutDay.Contains(place) && !(hasOwnDays && isOnlyCounted);
                var entry = EntryOf(place, period, knowsDay ? days : days with { Planned = null }, placeCases);
                entry = entry with { Members = await MembersAsync(entry, period) };
                if (scope.Within.Contains(place) || entry.Members is [_, ..])
                    entries.Add(entry);
            }
            if (entries.Count > 0)
                lines.Add(
                    new($"{definition.Id}.{period.Id}", definition.Name, definition, entries)
                    {
                        Period = period,
                        Campaign = Campaign?.Definition,
                    }
                );
        }
        return lines;
    }

    private bool IsShown(YearCase row) =>
        IsSuggested ? row.Organisation == scope.Unit : scope.Within.Contains(row.Organisation);

    /// <summary>A suggested case that somebody opens without the suggestion has no period of its own.</summary>
    private string? PeriodOf(YearCase row) =>
        row.Period ?? Periods.FirstOrDefault(period => period.Contains(row.OpenedAt.Day))?.Id;

    private YearEntry EntryOf(OrganisationId place, Period period, ExpectedDays days, YearCase[] cases)
    {
        var state = scope.StateOf(definition, place, cases);
        var isRound = every.Rounds is not null;
        var heldOn =
            state == YearState.Done && cases is [{ MetOn: { } met }] && period.Contains(met) ? met : (DateOnly?)null;
        var day = isRound ? period.End : heldOn ?? days.Planned;
        var last = days.Closes < period.End ? days.Closes.Value : period.End;
        var due = IsSuggested ? days.Opens ?? last : day ?? last;
        return new(place, due, state)
        {
            HasDay = day is not null && !IsSuggested,
            Opens = days.Opens,
            Closes = days.Closes ?? period.End,
            Cases = cases,
        };
    }

    private Task<ExpectedDays> DaysAsync(OrganisationId place, Period period)
    {
        if (opening is not null)
            return scope.AskAsync(() => scope.OutlookOf(definition, place).DaysOf(opening, period));
        return Campaign?.DaysAsync(place, period) ?? Task.FromResult(new ExpectedDays(period.Start, null, null));
    }

    private async Task<IReadOnlyList<ExpectedMember>?> MembersAsync(YearEntry entry, Period period)
    {
        var isTooMany = scope.IsWide && (entry.Place != scope.Unit || scope.Unit == scope.Tree.Root);
        if (isTooMany || !entry.IsPending || !ListsMembers)
            return null;
        var within = scope.Within.Contains(entry.Place) ? entry.Place : scope.Unit;
        return await scope.AskAsync(() => scope.OutlookOf(definition, entry.Place).Members(period, within));
    }

    /// <summary>Returns the organisations that will have a case. One above the unit counts if its case lists members.</summary>
    private async Task<OrganisationId[]> PlacesAsync(Period period)
    {
        if (opening is null)
            return [.. scope.Within.Where(IsOffered)];
        if (!opening.OfOrganisations)
            return scope.IsWide
                ? []
                :
                [
                    .. await scope.AskAsync(() =>
                        scope.OutlookOf(definition, scope.Unit).CellsInScope(opening, period)
                    ),
                ];
        var above = ListsMembers ? scope.Tree.AncestorsAt(scope.Unit, scope.Today) : [];
        IEnumerable<OrganisationId> candidates = IsSuggested ? [scope.Unit] : scope.Within.Concat(above);
        var isByType = Outlook.IsByType(opening);
        var places = new List<OrganisationId>();
        foreach (var similarPlaces in candidates.GroupBy(place => isByType ? scope.TypeOf(place) : $"{place}"))
            if (
                await scope.AskAsync(() =>
                    scope.OutlookOf(definition, similarPlaces.First()).IsInScope(opening, period)
                )
            )
                places.AddRange(similarPlaces);
        return [.. places];
    }

    private bool IsOffered(OrganisationId place) =>
        definition.SubjectKind == Subject.OrganisationKind
            ? definition.Start.For.IsEmpty || definition.Start.For.Contains(scope.TypeOf(place))
            : OrganisationTypes.IsCell(scope.TypeOf(place));
}
