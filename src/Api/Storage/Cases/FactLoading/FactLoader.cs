using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Schema;
using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Organisations.Matching;
using Procedures.Papers;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Storage.Cases.FactLoading;

/// <summary>Loads what the engine asks for. Remembers the files it found, so that the step links them.</summary>
public sealed class FactLoader(Func<Query[], Task> read, Instant now)
{
    // the class of the reader's own work in the case shows whether the reader has access to it
    private static readonly Statement ReadMeetings = new(
        $"""
        select m.sheet, c.number, m.class, c.unit_path, (
            select max(w.class) from work_item_assignees a join work_items w on w.case_id = a.case_id and w.item = a.item
            where a.case_id = m.case_id and a.person = $1 and {InboxStore.HasAccessSql("a")})
        from meetings m join {CaseRows.ForSystem} c on c.id = m.case_id join case_events e on e.case_id = m.case_id and e.number = m.entry
        where m.organisation = $3 and m.body = $4 and m.case_id <> $5 and m.day between $6 and $7
        order by m.day desc, e.at desc, c.number desc
        """,
        Column.Int,
        Column.Str,
        Column.Int,
        Column.Str,
        Column.Case,
        Column.Day,
        Column.Day
    );

    private readonly List<string> files = [];
    private readonly List<FactKey> requestedKeys = [];

    public IReadOnlyList<string> Files => files;

    internal Instant Now => now;

    /// <summary>What the engine had to ask for, in its order.</summary>
    public IReadOnlyList<FactKey> RequestedKeys => requestedKeys;

    /// <summary>Allocates numbers for new cases. Only a step that runs alone can do this.</summary>
    public Func<string, int, Task<int>>? TakeNumber { get; init; }

    public CaseId Case { get; init; }

    /// <summary>
    /// The scope of the person who views the form. Data of another case is returned only if that person may know of that case.
    /// </summary>
    public ReadScope? Viewer { get; init; }

    /// <summary>A cache of facts that several steps of one commit share: people's records, rolls and accounts.</summary>
    public Dictionary<FactKey, object?>? SharedFacts { get; init; }

    /// <summary>Register facts that were read in advance, for many commits.</summary>
    public IReadOnlyDictionary<FactKey, object?>? PreloadedFacts { get; init; }

    /// <summary>What the same commit has changed already.</summary>
    public UnwrittenChanges? Unwritten { get; init; }

    /// <summary>In a dry run of several commands: the states that the earlier ones would leave.</summary>
    public IReadOnlyDictionary<CaseId, CaseState>? TriedCases { get; init; }

    /// <summary>Adds the facts that other steps have already loaded, so the engine need not restart for each of them.</summary>
    public Facts WithSharedFacts(Facts facts)
    {
        foreach (var (key, value) in SharedFacts ?? [])
            if (Unwritten?.Changes(key) != true)
                facts.Add(key, value);
        return facts;
    }

    public async Task AddAsync(Facts facts, IEnumerable<FactKey> keys)
    {
        var allKeys = keys.ToArray();
        // many keys, such as those of a whole commune, are read at once
        var batch =
            allKeys.Length > 1 && SharedFacts is null && Unwritten is null
                ? await FactQueries.ReadAsync(read, allKeys, now)
                : null;
        foreach (var key in allKeys)
        {
            if (Unwritten?.Changes(key) == true)
                throw new FactNotWrittenException();
            requestedKeys.Add(key);
            if (SharedFacts is { } known && key is (MemberFact or RollFact or AccountFact or RecordsFact))
            {
                if (!known.TryGetValue(key, out var value))
                    known.Add(
                        key,
                        value =
                            PreloadedFacts is { } preloaded && preloaded.TryGetValue(key, out var preloadedValue)
                                ? preloadedValue
                                : await LoadAsync(key)
                    );
                facts.Add(key, value);
            }
            else
            {
                var value = batch is not null && batch.TryGetValue(key, out var fact) ? fact : await LoadAsync(key);
                facts.Add(key, WithTriedCases(value));
                PageFacts.Cache(key, value);
            }
        }
    }

    private object? WithTriedCases(object? fact)
    {
        if (TriedCases is not { Count: > 0 } dryRunStates || fact is not ImmutableArray<RelatedCase> related)
            return fact;
        return related.Select(AsTried).ToImmutableArray();

        RelatedCase AsTried(RelatedCase other) =>
            other.Case is { } stored && dryRunStates.TryGetValue(stored.Id, out var state)
                ? other with
                {
                    Case = state,
                }
                : other;
    }

    public async Task<object?> LoadAsync(FactKey key)
    {
        if (FactQueries.Find(key, now) is not var (query, answer))
            return await LoadInStepsAsync(key);
        await read([query]);
        return answer();
    }

    /// <summary>Loads a fact that needs more than one query, or that depends on this case.</summary>
    private async Task<object?> LoadInStepsAsync(FactKey key) =>
        key switch
        {
            CaseNumberFact number => TakeNumber is { } take
                ? await take(number.Prefix, number.Year)
                : throw new InvalidOperationException("Only opening a case takes a number."),
            PaperBookFact book => (
                await PaperBookStore.CurrentBookAsync(read, book.Issuer, book.Series, book.On, book.Term)
            )
                .Book
                .Begins,
            PaperNumberFact paper => await NumberStatusAsync(paper),
            SamePaperFact paper => await IsSamePaperAsync(paper),
            LastPaperDaysFact last => await PaperBookStore.LastDaysAsync(read, last.Book, last.Before),
            PaperBookClosedFact closed => await PaperBookStore.ClosedOnAsync(read, closed.Book),
            StaysInsideFact inside => StaysInsideFact.IsTrueOf(
                (await EntriesAsync(inside.Entry + 1)).Single(entry => entry.Number == inside.Entry)
            ),
            NextPaperNumberFact next => await PaperBookStore.LastNumberAsync(read, next.Book) + 1,
            FileFact file => await TrackFileIfExistsAsync(file.File),
            DraftFact draft => await DraftAsync(draft.WorkItem),
            SharedMeetingFact meeting => await MeetingAsync(meeting),
            EarlierCasesFact earlier => await EarlierCasesAsync(earlier),
            WaitingFact waiting => await WaitingCasesAsync(waiting),
            OtherCaseFact other => (await StoredCases.ReadAsync(read, [other.Case]))[other.Case],
            RecordNumberFact number => await AnyAsync(
                StepStatements.ReadRecordNumber.With(number.Kind, number.Except?.Value ?? 0, number.Number)
            ),
            MemberNumberFact number => await MembersWithNumberAsync(number.Number),
            KeptRecordsFact records => await KeptRecordQueries.ReadKeptByAsync(read, records, now.Day, now),
            ScopeFact scope => await ScopeAsync(scope),
            LaunchedFact launched => await LaunchedAsync(launched),
            RelatedFact related => await RelatedCaseLoader.ReadAsync(read, related),
            CaseTallyFact tally => await CaseTallies.ReadAsync(read, tally),
            OverdueFact overdue => await CaseTallies.ReadAsync(read, overdue),
            HistoryFact => (await EntriesAsync(int.MaxValue)).ToImmutableArray(),
            MemberRowsFact rows => (await HistoryAsync(rows.Person)).ToImmutableArray(),
            StateBeforeFact before => CaseEntry.Replay(await EntriesAsync(before.Event)),
            NoticeReadersFact readers => await NoticeReadersAsync(readers.Since),
            _ => throw new InvalidOperationException($"There is no loader for {key.GetType().Name}."),
        };

    /// <summary>Whether these rows would give a person a member number that somebody else has.</summary>
    public async Task<bool> TakesUsedNumberAsync(IReadOnlyList<MemberRow> history, IEnumerable<MemberRow> added) =>
        MemberHistory.Final([.. history, .. added]) is { } after
        && MemberNumberRule.NewNumberOf(MemberHistory.Final(history), after) is { } number
        && MemberNumberRule.IsTaken(after, await MembersWithNumberAsync(number));

    /// <summary>Returns the final records of the people who have a member number.</summary>
    public async Task<ImmutableArray<MemberRecord>> MembersWithNumberAsync(string number)
    {
        var members = ImmutableArray.CreateBuilder<MemberRecord>();
        var key = SameWords.Normalize(number);
        foreach (var person in (await HeldNumbers.HoldersAsync(read, HeldNumbers.MemberKind, [key]))[key])
            if (MemberHistory.Final(await HistoryAsync(person)) is { } record)
                members.Add(record);
        return members.ToImmutable();
    }

    private async Task<NumberStanding> NumberStatusAsync(PaperNumberFact paper)
    {
        var book = paper.Book;
        var serial = PaperNumbers.SerialOf(paper.Number);
        var call = StepStatements.ReadPapers.With(book.Issuer, book.Series, book.Begins, serial, paper.Number);
        var similar = await read.ListAsync(call, row => (Number: row.Text(0), State: row.EnumOrNull<PaperState>(1)));
        return similar.FindAll(stored => PaperNumbers.AreSame(stored.Number, paper.Number, book.Series)) switch
        {
            [] => NumberStanding.Free,
            [{ State: PaperState.Held }] => NumberStanding.Held,
            _ => NumberStanding.Taken,
        };
    }

    private async Task<bool> IsSamePaperAsync(SamePaperFact paper)
    {
        var book = paper.Book;
        var call = StepStatements.ReadSamePaper.With(book.Issuer, book.Series, book.Begins, paper.Code, paper.On);
        var numbers = await read.ListAsync(call, row => row.Text(0));
        return numbers.Exists(number => PaperNumbers.AreSame(number, paper.Number, book.Series));
    }

    public Task<List<MemberRow>> HistoryAsync(PersonId person) =>
        read.ListAsync(StepStatements.ReadHistory.With(person), MemberJson.Read);

    internal Task ReadAsync(params Query[] queries) => read(queries);

    /// <summary>Returns everybody who has been on an organisation's lists since a day.</summary>
    public async Task<IReadOnlyList<PersonId>> PeopleAtAsync(OrganisationId organisation, DateOnly? since) =>
        await read.ListAsync(StepStatements.ReadPeopleAt.With(organisation, since), row => row.Person(0));

    /// <summary>Returns the most recently entered meeting that the reader may know of.</summary>
    private async Task<SharedMeeting?> MeetingAsync(SharedMeetingFact fact)
    {
        if (fact.IsUnrestricted)
            return await UnrestrictedMeetingAsync(fact);
        if (Viewer is not { } viewer)
            return null;
        var copies = new List<SharedMeeting>();
        var since = fact.OrEarlier ? fact.On.AddYears(-1) : fact.On;
        await read([
            new Query(
                ReadMeetings.With(
                    viewer.Person,
                    InboxStore.LostPostsOf(viewer),
                    fact.Organisation,
                    fact.Body,
                    Case,
                    since,
                    fact.On
                ),
                row =>
                {
                    if (
                        (copies.Count == 0 || CoveredDuties.HasCoveredDuties(copies[^1].Sheet))
                        && viewer.CanSeeStep(
                            (Confidentiality)row.Int(2),
                            row.Text(3),
                            (Confidentiality?)row.IntOrNull(4)
                        )
                    )
                        copies.Add(new(row.Text(1), JsonElement.Parse(row.DecryptedText(0))));
                }
            ),
        ]);
        return CoveredDuties.Choose(copies);
    }

    private async Task<SharedMeeting?> UnrestrictedMeetingAsync(SharedMeetingFact fact)
    {
        var meetings = await read.ListAsync(
            ReadMeetings.With(default(PersonId), "", fact.Organisation, fact.Body, Case, fact.On, fact.On),
            row =>
                ((Confidentiality)row.Int(2)).IsNeedToKnow()
                    ? null
                    : new SharedMeeting(row.Text(1), JsonElement.Parse(row.DecryptedText(0)))
        );
        return CoveredDuties.Choose(meetings.OfType<SharedMeeting>());
    }

    private async Task<ImmutableArray<EarlierCase>> EarlierCasesAsync(EarlierCasesFact fact)
    {
        var call = fact.Person is { } person
            ? StepStatements.ReadEarlierOfPerson.With(
                person,
                fact.Procedure,
                fact.Before,
                fact.Period ?? "",
                Concealed.Alias(person)
            )
            : StepStatements.ReadEarlierOfPlace.With(fact.UnitPath, fact.Procedure, fact.Before, fact.Period ?? "");
        return
        [
            .. await read.ListAsync<EarlierCase>(call, row => new(row.Case(0), row.TextOrNull(1), row.TextOrNull(2))),
        ];
    }

    private async Task<ImmutableArray<WaitingCase>> WaitingCasesAsync(WaitingFact fact)
    {
        var call = StepStatements.ReadWaiting.With(fact.With, fact.Procedure, fact.Step, fact.Except);
        var cases = await read.ListAsync<WaitingCase>(call, row =>
            new(row.Case(0), row.Text(1), row.DecryptedText(2), row.Organisation(3))
        );
        return [.. cases];
    }

    private Task<ScopeStanding?> ScopeAsync(ScopeFact scope) =>
        read.OneAsync<ScopeStanding?>(
            SubCaseStatements.ReadScopeState.With(scope.Campaign, scope.Step, scope.Row),
            row => new(row.Text(0), row.DayOrNull(1), row.TextOrNull(2))
        );

    private Task<CampaignLaunched?> LaunchedAsync(LaunchedFact fact) =>
        read.OneAsync(SubCaseStatements.ReadLaunch.With(fact.Campaign, fact.Step), row =>
            (CampaignLaunched)CaseJson.ReadEvents(row.Text(0))[0]
        );

    private Task<JsonElement?> DraftAsync(int item) =>
        read.OneAsync<JsonElement?>(StepStatements.ReadDraft.With(Case, item), row =>
            JsonElement.Parse(row.DecryptedText(0))
        );

    private async Task<bool> TrackFileIfExistsAsync(string file)
    {
        var exists = await AnyAsync(StepStatements.ReadFile.With(file, Case));
        if (exists)
            files.Add(file);
        return exists;
    }

    private async Task<ImmutableHashSet<PersonId>> NoticeReadersAsync(int since) =>
        [.. await read.ListAsync(StepStatements.ReadNoticeReaders.With(Case, since), row => row.Person(0))];

    private Task<List<CaseEntry>> EntriesAsync(int before) =>
        read.ListAsync(StoredCases.ReadEntries.With(Case, before - 1), Entries.Read);

    private Task<bool> AnyAsync(Call call) => read.OneAsync(call, _ => true);
}
