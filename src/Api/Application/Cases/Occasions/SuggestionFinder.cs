using System.Collections.Concurrent;
using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Reminders.Timers;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Occasions;

/// <summary>
/// Finds, every morning, the cases that a procedure suggests and nobody has opened, for every organisation or member of the register.
/// Members' records are read in batches. The search is skipped on days when nothing can be due, or when nothing was recorded since the last
/// morning.
/// </summary>
[Singleton]
public sealed class SuggestionFinder(
    IDatabase database,
    SuggestionStore suggestions,
    ReferenceDataCache referenceData,
    DueWorkStore members,
    OpeningStore reads,
    CoveringCampaigns coveringCampaigns,
    ILogger<SuggestionFinder> log
)
{
    private const int BatchSize = 500;

    // the last morning's result is reused while nothing new is recorded; once a month everybody is checked again
    private readonly ConcurrentDictionary<string, (string State, DateOnly Day, int Count)> lastRuns = [];

    /// <returns>the number of suggestions after the run</returns>
    public async Task<int> RunAsync(Definition definition, Instant now, CancellationToken cancel = default)
    {
        try
        {
            var current = await referenceData.RefreshAsync(cancel);
            var periods = Openings.PeriodsToSuggest(definition, current.Facts(), now);
            var looksAtAbsences = PathsReadBy(definition)
                .Any(path => path.StartsWith($"records.{RecordKinds.Absence}", StringComparison.Ordinal));
            var lastRowIds = await suggestions.LastRowIdsAsync(looksAtAbsences, cancel);
            var unitsWithout = string.Join(',', current.InUse.UnitsNotUsing(definition.Id, now.Day));
            var fingerprint =
                $"{definition.VersionId} {current.Version} {lastRowIds.Record} {lastRowIds.MemberRow} {now.Day:yyyy-MM} {periods} {unitsWithout}";
            var isUnchanged =
                lastRuns.TryGetValue(definition.Id, out var lastRun)
                && lastRun.State == fingerprint
                && periods is not null;
            if (isUnchanged)
                await suggestions.RenewAsync(definition.Id, lastRun.Day, now.Day, cancel);
            var count =
                isUnchanged ? lastRun.Count
                : periods is "" ? 0
                : await FindAndSaveAsync(definition, current, now, cancel);
            lastRuns[definition.Id] = (fingerprint, now.Day, count);
            await suggestions.DropOldAsync(definition.Id, now.Day, cancel);
            return count;
        }
        catch (RuleFaultException fault)
        {
            log.LogError(fault, "Nothing was suggested for {Procedure}.", definition.Id);
            return 0;
        }
    }

    /// <summary>Returns the suggestions that would no longer apply if these effects annulled their records. Nothing is stored.</summary>
    public Task<List<StoredSuggestion>> FindObsoleteAsync(ImmutableArray<RegisterEffect> effects, Instant now) =>
        FindObsoleteAsync(
            PeopleOf(effects),
            [.. effects.OfType<RecordEffect>().Select(effect => effect.Replaced).OfType<long>()],
            now
        );

    /// <summary>Removes the suggestions that a correction has made wrong, without waiting for the next morning.</summary>
    public Task DropObsoleteAsync(ImmutableArray<RegisterEffect> effects, Instant now) =>
        DropObsoleteAsync(PeopleOf(effects), now);

    /// <summary>Checks again the suggestions about people whose entries have changed today. Returns whether it has removed any.</summary>
    public async Task<bool> DropOutdatedAsync(IEnumerable<StoredSuggestion> shown, Instant now)
    {
        PersonId[] people = [.. shown.Select(suggestion => suggestion.Person).OfType<PersonId>().Distinct()];
        var changed = await suggestions.ChangedAsync(people, Instant.StartOf(now.Day));
        return changed.Count > 0 && await DropObsoleteAsync(changed, now);
    }

    /// <summary>
    /// Removes the suggestions to start a campaign in units that a higher organisation's campaign now covers.
    /// </summary>
    public async Task DropCoveredAsync(Definition definition, OrganisationId launcher, DateOnly today)
    {
        var covered = new List<StoredSuggestion>();
        var directory = referenceData.Current.Directory;
        var waiting = await suggestions.ListWaitingAsync(definition.Id);
        foreach (var suggestion in waiting.Where(suggestion => directory.IsWithin(suggestion.Place, launcher, today)))
            if (await IsCoveredAsync(definition, suggestion.Place, suggestion.Occasion, today))
                covered.Add(suggestion);
        if (covered.Count > 0)
            await suggestions.DropAsync(covered);
    }

    private async Task<bool> IsCoveredAsync(
        Definition definition,
        OrganisationId unit,
        Occasion occasion,
        DateOnly today
    ) =>
        await coveringCampaigns.FindAsync(definition, unit, occasion.Period, referenceData.Current.Directory, today)
            is not null;

    private async Task<bool> DropObsoleteAsync(IEnumerable<PersonId> people, Instant now)
    {
        var obsolete = await FindObsoleteAsync(people, annulled: [], now);
        if (obsolete.Count > 0)
            await suggestions.DropAsync(obsolete);
        return obsolete.Count > 0;
    }

    private static IEnumerable<PersonId> PeopleOf(ImmutableArray<RegisterEffect> effects) =>
        effects.Select(effect => effect.Of).OfType<PersonId>().Distinct();

    private async Task<List<StoredSuggestion>> FindObsoleteAsync(
        IEnumerable<PersonId> people,
        HashSet<long> annulled,
        Instant now
    )
    {
        var current = referenceData.Current;
        var loader = new FactLoader(queries => database.ReadAsync(default, queries), now);
        var definitions = current.Definitions.Published.Where(definition =>
            definition.Start.Openings.Any(opening => opening.Suggest is not null)
        );
        var obsolete = new List<StoredSuggestion>();
        foreach (var person in people)
        foreach (var definition in definitions)
        {
            var existing = await suggestions.AboutAsync(definition.Id, person);
            if (
                existing.Count == 0
                || MemberHistory.AsOf(await loader.HistoryAsync(person), now.Day, now) is not { } member
            )
                continue;
            var preloaded = await LoadFactsAsync(definition, [member], now, default);
            foreach (var (key, value) in preloaded.ToArray())
                if (value is ImmutableArray<RegisterRecord> records)
                    preloaded[key] = records.RemoveAll(record => annulled.Contains(record.Id));
            var found = await EvaluateAsync(definition, current, Subjects([member]), preloaded, now, default);
            obsolete.AddRange(
                existing
                    .Where(old =>
                        !found.Any(fresh => fresh.Key.SequenceEqual(old.Key) && fresh.Place == old.Suggestion.Place)
                    )
                    .Select(old => old.Suggestion)
            );
        }
        return obsolete;
    }

    private async Task<int> FindAndSaveAsync(
        Definition definition,
        ReferenceData current,
        Instant now,
        CancellationToken cancel
    )
    {
        var count = 0;
        var suggested = definition.Start.Openings.Where(opening => opening.Suggest is not null).ToArray();
        if (suggested.Any(opening => opening.OfOrganisations))
        {
            var records = await reads.RecordsAsync(current.Directory, cancel);
            var organisations =
                from unit in current.Directory.All
                where unit.Exists(now.Day)
                select (new Subject(Subject.OrganisationKind, null, unit.Id, unit.Name), unit.Id);
            count += await SaveBatchAsync([.. organisations], records);
        }
        foreach (var state in PeriodOpenings.RequiredStates(suggested))
        {
            await foreach (var batch in members.MembersAsync(state, now.Day, cancel).Chunk(BatchSize))
                count += await SaveBatchAsync(Subjects(batch), await LoadFactsAsync(definition, batch, now, cancel));
        }
        return count;

        async Task<int> SaveBatchAsync(
            IReadOnlyCollection<(Subject Subject, OrganisationId Place)> subjects,
            Dictionary<FactKey, object?> preloaded
        )
        {
            var found = await EvaluateAsync(definition, current, subjects, preloaded, now, cancel);
            if (found.Count > 0)
                await suggestions.PutAsync(
                    definition.Id,
                    found.DistinctBy(suggestion => Convert.ToHexString(suggestion.Key)),
                    now.Day,
                    cancel
                );
            return found.Count;
        }
    }

    private async Task<List<FoundSuggestion>> EvaluateAsync(
        Definition definition,
        ReferenceData current,
        IEnumerable<(Subject Subject, OrganisationId Place)> subjects,
        Dictionary<FactKey, object?> preloaded,
        Instant now,
        CancellationToken cancel
    )
    {
        var loader = new FactLoader(queries => database.ReadAsync(cancel, queries), now);
        var facts = PeriodOpenings.FactsWith(current, preloaded);
        var found = new List<FoundSuggestion>();
        var inUse = current.InUse;
        foreach (
            var (subject, place) in subjects.Where(candidate => inUse.IsInUse(definition.Id, candidate.Place, now.Day))
        )
        foreach (var suggestion in await SuggestedAsync(subject, place))
            if (!await IsCoveredAsync(definition, place, suggestion.Occasion, now.Day))
                found.Add(
                    new(
                        suggestions.KeyOf(subject, suggestion.Occasion),
                        subject.Person,
                        place,
                        WithAddressee(suggestion, subject, current.Directory, now.Day)
                    )
                );
        return found;

        async Task<ImmutableArray<Suggestion>> SuggestedAsync(Subject subject, OrganisationId place)
        {
            while (true)
            {
                var due = Openings.Suggested(definition, facts, subject, place, now, DateOnly.MinValue);
                if (due.Needs.IsEmpty)
                    return due.Suggestions;
                await loader.AddAsync(facts, due.Needs);
            }
        }
    }

    private static IReadOnlyCollection<(Subject, OrganisationId)> Subjects(IEnumerable<MemberRecord> batch) =>
        [.. batch.Select(record => (SubjectValues.ToSubject(record), record.Cell))];

    /// <summary>If nobody but the person concerned holds the post, addresses the suggestion to the post that stands in for it.</summary>
    private static Suggestion WithAddressee(
        Suggestion suggestion,
        Subject subject,
        OrganisationDirectory directory,
        DateOnly today
    ) =>
        directory.Holders(
            suggestion.Role,
            suggestion.At,
            today,
            subject.Person is { } person ? new HashSet<PersonId> { person } : null
        )
            is [{ How: not Holder.AsSubstitute } holder, ..]
            ? suggestion with
            {
                Role = holder.Role,
                At = holder.Organisation,
            }
            : suggestion;

    private static HashSet<string> PathsReadBy(Definition definition) =>
        [
            .. definition
                .Start.Openings.SelectMany(opening => opening.Scope.References)
                .Concat(definition.Terms.Values.SelectMany(term => term.References))
                .Select(reference => reference.Name),
        ];

    /// <summary>Reads these members' records of the kinds that the procedure uses. A member without records gets an empty list.</summary>
    private async Task<Dictionary<FactKey, object?>> LoadFactsAsync(
        Definition definition,
        MemberRecord[] batch,
        Instant now,
        CancellationToken cancel
    )
    {
        var paths = PathsReadBy(definition);
        var preloaded = new Dictionary<FactKey, object?>();
        foreach (var record in batch)
            preloaded[new MemberFact(record.Id, now.Day)] = record;
        foreach (
            var kind in RecordKinds
                .All.Select(kind => kind.Id)
                .Where(kind =>
                    paths.Any(path =>
                        path == $"records.{kind}" || path.StartsWith($"records.{kind}.", StringComparison.Ordinal)
                    )
                )
        )
        {
            var rows = await suggestions.RecordsAsync(kind, [.. batch.Select(record => record.Id)], cancel);
            foreach (var (person, records) in rows)
                preloaded[new RecordsFact(kind, person, null)] = records.ToImmutableArray();
        }
        return preloaded;
    }
}
