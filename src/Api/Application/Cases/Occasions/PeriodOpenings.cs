using System.Runtime.CompilerServices;
using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Reminders.Timers;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Occasions;

/// <summary>
/// Opens the cases of a period for every organisation or member in scope, in batches. Each case is stored with the key of its occasion. If a
/// host dies midway, the finished batches stay and the next run opens the rest.
/// </summary>
[Singleton]
public sealed class PeriodOpenings(
    IDatabase database,
    CaseRunner runner,
    ReferenceDataCache referenceData,
    DueWorkStore members,
    OpeningStore reads,
    KeptRecordStore records,
    ILogger<PeriodOpenings> log
)
{
    // Kept small: thousands of meetings open on one morning while officials are working, and each step that they submit
    // must wait for a batch to finish.
    private const int BatchSize = 8;

    /// <returns>how many were opened</returns>
    public async Task<int> RunAsync(
        Definition definition,
        FirstDay firstDay,
        Instant now,
        CancellationToken cancel = default
    )
    {
        var opened = 0;
        var preloaded = new Dictionary<FactKey, object?>();
        await foreach (var batch in DueCommandsAsync(definition, firstDay, now, preloaded, cancel).Chunk(BatchSize))
            opened += await OpenAsync(definition, [.. batch], preloaded, cancel);
        return opened;
    }

    /// <summary>Counts the cases that it would open on the morning of a day, with the register as it is now.</summary>
    public async Task<int> CountAsync(
        Definition definition,
        FirstDay firstDay,
        DateOnly day,
        CancellationToken cancel = default
    ) => await DueCommandsAsync(definition, firstDay, Instant.StartOf(day), [], cancel).CountAsync(cancel);

    /// <param name="preloaded">receives the facts read for all organisations, which the caller reuses to open their cases</param>
    private async IAsyncEnumerable<OpenCase> DueCommandsAsync(
        Definition definition,
        FirstDay firstDay,
        Instant now,
        Dictionary<FactKey, object?> preloaded,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        var current = await referenceData.RefreshAsync(cancel);
        var since = firstDay.EarliestDay();
        var loader = new FactLoader(queries => database.ReadAsync(cancel, queries), now);
        if (AutomaticOpenings(definition).Any(opening => opening.OfOrganisations))
        {
            var existing = await ExistingCasesAsync(definition, ofOrganisations: true, current, now, cancel);
            Organisation[] candidates =
            [
                .. current.Directory.All.Where(organisation => !existing.HasAll(organisation.Id.Value)),
            ];
            if (candidates.Length > 0)
                foreach (var (key, value) in await reads.RecordsAsync(current.Directory, cancel))
                    preloaded[key] = value;
            var facts = FactsWith(current, preloaded);
            foreach (var organisation in candidates)
            {
                var subject = new Subject(Subject.OrganisationKind, null, organisation.Id, organisation.Name);
                bool HasCase(string period) => existing.Has(period, organisation.Id.Value);
                foreach (var occasion in await OccasionsAsync(facts, subject, organisation.Id, HasCase))
                    yield return CommandFor(subject, organisation.Id, occasion);
            }
        }
        if (AutomaticOpenings(definition).Any(opening => !opening.OfOrganisations))
        {
            var existing = await ExistingCasesAsync(definition, ofOrganisations: false, current, now, cancel);
            var candidates = AutomaticOpenings(definition).All(opening => opening.Records is not null)
                ? MembersWithRecordsAsync(definition, now, cancel)
                : CandidatesAsync(definition, current.Directory, existing, loader, now.Day, cancel);
            await foreach (var record in candidates)
            {
                var subject = SubjectValues.ToSubject(record);
                bool HasCase(string period) => existing.Has(period, record.Id.Value);
                foreach (var occasion in await OccasionsAsync(current.Facts(), subject, record.Cell, HasCase))
                    yield return CommandFor(subject, record.Cell, occasion);
            }
        }

        async Task<IReadOnlyList<Occasion>> OccasionsAsync(
            Facts facts,
            Subject subject,
            OrganisationId organisation,
            Func<string, bool> hasCase
        )
        {
            bool Opens(Period? period) => firstDay.Opens(organisation, period, current.Directory, now.Day);
            // a meeting that was planned before the first day was held without the system, if at all
            bool WasInUse(DateOnly? planned) =>
                planned is not { } day
                || firstDay.OpensEarlierPlans
                || firstDay.Opens(organisation, period: null, current.Directory, day);
            if (!Opens(period: null))
                return [];
            while (true)
            {
                var due = Openings.Due(definition, facts, subject, organisation, now, since, hasCase);
                if (due.Needs.IsEmpty)
                    return [.. due.Occasions.Where(occasion => Opens(occasion.Period) && WasInUse(occasion.Planned))];
                await loader.AddAsync(facts, due.Needs);
            }
        }
    }

    /// <summary>
    /// Finds the subjects that already have a case for the periods around today, so that they are not checked again. If values other than
    /// the period matter, they are looked up when the batch is written.
    /// </summary>
    private async Task<ExistingCases> ExistingCasesAsync(
        Definition definition,
        bool ofOrganisations,
        ReferenceData current,
        Instant now,
        CancellationToken cancel
    )
    {
        var (near, open) = Openings.Periods(definition, ofOrganisations, current.Facts(), now);
        var opened = new Dictionary<string, HashSet<int>>();
        foreach (var period in near)
            opened.Add(period, await reads.OpenedAsync(definition.Id, period, ofOrganisations, cancel));
        return new(opened, open);
    }

    /// <param name="Open">the periods for which a case may be due today for any subject; null if that depends on the subject</param>
    private sealed record ExistingCases(Dictionary<string, HashSet<int>> Opened, ImmutableArray<string>? Open)
    {
        public bool Has(string period, int subject) => Opened.GetValueOrDefault(period)?.Contains(subject) == true;

        /// <summary>Whether the subject has a case for every open period, so that nothing can be due today.</summary>
        public bool HasAll(int subject) => Open is { } open && open.All(period => Has(period, subject));
    }

    /// <summary>The members who have a record of a kind for which the procedure opens cases.</summary>
    private async IAsyncEnumerable<MemberRecord> MembersWithRecordsAsync(
        Definition definition,
        Instant now,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        var seen = new HashSet<PersonId>();
        foreach (var opening in AutomaticOpenings(definition))
        foreach (
            var record in await records.WithinAsync(
                new(opening.Records!, OrganisationDirectory.Everywhere),
                now.Day,
                now,
                cancel
            )
        )
            if (record.Member is { } member && seen.Add(member.Id))
                yield return member;
    }

    /// <summary>
    /// Returns the members to check. If every opening requires a post, only the holders are returned, so that the whole register is not
    /// read for a few hundred leaders.
    /// </summary>
    private async IAsyncEnumerable<MemberRecord> CandidatesAsync(
        Definition definition,
        OrganisationDirectory directory,
        ExistingCases existing,
        FactLoader loader,
        DateOnly today,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        if (existing.Open is { IsEmpty: true })
            yield break;
        var posts = AutomaticOpenings(definition)
            .Where(opening => !opening.OfOrganisations)
            .Select(opening => PostsRequiredBy(opening.Scope))
            .ToArray();
        if (posts.Length > 0 && posts.All(required => required is not null))
        {
            var roles = posts.SelectMany(required => required!).Distinct().ToArray();
            foreach (
                var person in directory
                    .All.SelectMany(organisation =>
                        roles.SelectMany(role => directory.PostAt(organisation.Id, role, today))
                    )
                    .Select(post => post.Person)
                    .Distinct()
                    .Where(person => !existing.HasAll(person.Value))
            )
                if (await loader.LoadAsync(new MemberFact(person, today)) is MemberRecord record)
                    yield return record;
            yield break;
        }
        foreach (var state in RequiredStates(AutomaticOpenings(definition)))
        await foreach (var record in members.MembersAsync(state, today, cancel))
            if (!existing.HasAll(record.Id.Value))
                yield return record;
    }

    /// <summary>Returns the posts of which the condition requires one; null if it requires none.</summary>
    private static string[]? PostsRequiredBy(Condition condition) =>
        condition switch
        {
            Compare
            {
                Field: PathTerm { Path: "subject.posts" },
                Operator: Operator.In,
                Value: LiteralTerm { Value: var roles }
            } => [.. roles.Items.Select(role => role.Print())],
            All all => all.Conditions.Select(PostsRequiredBy).FirstOrDefault(posts => posts is not null),
            _ => null,
        };

    /// <summary>
    /// Returns the member states to read, each once. If any opening names no state, returns only null, which means everybody.
    /// </summary>
    internal static string?[] RequiredStates(IEnumerable<Opening> openings)
    {
        string?[] states =
        [
            .. openings
                .Where(opening => !opening.OfOrganisations)
                .Select(opening => DailyOpening.StateRequiredBy(opening.Scope))
                .Distinct(),
        ];
        return states.Contains(null) ? [null] : states;
    }

    /// <summary>Returns the openings that open cases, without those that only suggest them.</summary>
    private static IEnumerable<Opening> AutomaticOpenings(Definition definition) =>
        definition.Start.Openings.Where(opening => opening.Suggest is null);

    private static OpenCase CommandFor(Subject subject, OrganisationId organisation, Occasion occasion) =>
        new(CaseIds.New(), organisation, subject, CaseJson.Empty) { By = Actor.Clock, Occasion = occasion };

    internal static Facts FactsWith(ReferenceData current, Dictionary<FactKey, object?> preloaded)
    {
        var facts = current.Facts();
        foreach (var (key, value) in preloaded)
            facts.Add(key, value);
        return facts;
    }

    private async Task<int> OpenAsync(
        Definition definition,
        List<OpenCase> batch,
        Dictionary<FactKey, object?> preloaded,
        CancellationToken cancel
    )
    {
        var opened = 0;
        foreach (
            var (result, command) in (await runner.OpenManyAsync(definition.Id, batch, preloaded, cancel)).Zip(batch)
        )
        {
            if (result is RunResult.Done)
                opened++;
            // the case may exist already, and a restricted one is then refused without its id
            else if (
                result is RunResult.Refused { Other: null } refused
                && refused.Refusal.Code != Refusal.SpeakFirst.Code
            )
                log.LogWarning(
                    "No case of {Procedure} was opened for {Subject} in organisation {Organisation}: {Reason}",
                    definition.Id,
                    command.Subject.Person?.ToString() ?? "itself",
                    command.Organisation,
                    refused.Refusal.Sentence.En
                );
        }
        return opened;
    }
}
