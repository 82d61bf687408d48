using Procedures.Deadlines;
using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Records;
using Procedures.Rules;
using Procedures.Votes;

namespace Procedures.Running;

/// <summary>The key of stored data that the host must load before the engine can decide.</summary>
public abstract record FactKey
{
    private protected FactKey() { }
}

/// <summary>A person's row of the register on a day: <see cref="MemberRecord"/>, or nothing.</summary>
public sealed record MemberFact(PersonId Person, DateOnly On) : FactKey;

/// <summary>The member's cell before the one that the register shows on a day: an <see cref="OrganisationId"/>, or null.</summary>
public sealed record FormerCellFact(PersonId Person, DateOnly On) : FactKey;

/// <summary>The members of a cell on a day, including temporary members: array of <see cref="RollMember"/>.</summary>
public sealed record RollFact(OrganisationId Cell, DateOnly On) : FactKey;

/// <summary>The records of the members of a cell on a day, without temporary members: array of <see cref="MemberRecord"/>.</summary>
public sealed record CellFact(OrganisationId Cell, DateOnly On) : FactKey;

/// <summary>Whether the person has an account to sign in with.</summary>
public sealed record AccountFact(PersonId Person) : FactKey;

/// <summary>
/// The next free number of the register of case numbers (prefix, year): an integer. The number is used up when the step
/// commits.
/// </summary>
public sealed record CaseNumberFact(string Prefix, int Year) : FactKey;

/// <summary>Which book of a body's series is open on a day: its <see cref="PaperBook.Begins"/>, an integer.</summary>
/// <param name="Term">first day of the committee's term, as the register has it</param>
public sealed record PaperBookFact(OrganisationId Issuer, string Series, DateOnly On, DateOnly? Term) : FactKey;

/// <summary>Whether a number is already used in a book: a <see cref="NumberStanding"/>.</summary>
public sealed record PaperNumberFact(PaperBook Book, string Number) : FactKey;

/// <summary>Whether a number belongs to this paper of this day. If so, another case on the paper's list has issued it.</summary>
public sealed record SamePaperFact(PaperBook Book, string Number, string Code, DateOnly On) : FactKey;

/// <summary>The number after the last one of a book: an integer.</summary>
public sealed record NextPaperNumberFact(PaperBook Book) : FactKey;

/// <summary>
/// The latest dates of a book's papers with a lower number: array of <see cref="LastPaperDay"/>. The papers of restricted
/// cases are left out.
/// </summary>
public sealed record LastPaperDaysFact(PaperBook Book, int Before) : FactKey;

/// <summary>The date of the latest paper that one step has issued.</summary>
/// <param name="DefinitionVersion">null for papers that were issued outside the system</param>
public sealed record LastPaperDay(string? DefinitionVersion, string Step, DateOnly Day);

/// <summary>The day on which a book was closed; null: papers of its period may still be entered in it.</summary>
public sealed record PaperBookClosedFact(PaperBook Book) : FactKey;

/// <summary>A file that was uploaded and can be linked.</summary>
public sealed record FileFact(string File) : FactKey;

/// <summary>The newest saved draft of a work item, as a JSON element, or null.</summary>
public sealed record DraftFact(int WorkItem) : FactKey;

/// <summary>
/// The last vote that the same body held on the same day, in a case that the actor may know of: a
/// <see cref="SharedMeeting"/>, or null. One meeting decides several cases.
/// </summary>
public sealed record SharedMeetingFact(OrganisationId Organisation, string Body, DateOnly On) : FactKey
{
    /// <summary>If true and the body did not meet on that day, its last earlier meeting is returned.</summary>
    public bool OrEarlier { get; init; }

    /// <summary>If true, only a meeting that is not restricted is returned, whoever the actor is.</summary>
    public bool IsUnrestricted { get; init; }
}

/// <summary>The details of a meeting, as they were entered in one of its cases.</summary>
/// <param name="CaseNumber">the case in which it was typed</param>
/// <param name="Sheet">the values that <see cref="Steps.VoteSheetFields.MeetingOf"/> extracts</param>
public sealed record SharedMeeting(string CaseNumber, JsonElement Sheet);

/// <summary>
/// The subject's cases of a procedure before a given case, the latest first: array of <see cref="EarlierCase"/>, two
/// dozen at most.
/// </summary>
/// <param name="UnitPath">for an organisation: its path from the province</param>
/// <param name="Period">only those of periods before this one</param>
public sealed record EarlierCasesFact(
    string Procedure,
    PersonId? Person,
    string? UnitPath,
    CaseId Before,
    string? Period
) : FactKey;

public sealed record EarlierCase(CaseId Id, string? Period, string? Outcome);

/// <summary>The current state of another case: a <see cref="CaseState"/>.</summary>
public sealed record OtherCaseFact(CaseId Case) : FactKey;

/// <summary>
/// Other cases of a procedure that wait for a person at a step: array of <see cref="WaitingCase"/>, the oldest first.
/// Restricted work is left out.
/// </summary>
public sealed record WaitingFact(string Procedure, string Step, PersonId With, CaseId Except) : FactKey;

public sealed record WaitingCase(CaseId Id, string Number, string Name, OrganisationId Organisation);

/// <summary>
/// The register's records of one kind about a person or organisation: array of <see cref="RegisterRecord"/>, the latest
/// last. Records that were replaced or no longer count are left out.
/// </summary>
public sealed record RecordsFact(string Kind, PersonId? Person, OrganisationId? Organisation) : FactKey;

/// <summary>The records of an office's kind that an organisation keeps: array of <see cref="KeptRecord"/>.</summary>
/// <param name="EndedBy">the kind whose records end these</param>
public sealed record KeptRecordsFact(string Kind, OrganisationId Keeper, string? EndedBy) : FactKey;

/// <summary>
/// Whether a restricted case is open about a person: a bool. A refusal that is based on it reveals
/// nothing about that case.
/// </summary>
/// <param name="Except">the case that asks</param>
public sealed record UnderReviewFact(PersonId Person, CaseId Except) : FactKey;

/// <summary>Whether a number of a kind of record (a card, a badge) belongs to somebody else already.</summary>
public sealed record RecordNumberFact(string Kind, string Value, string Number, PersonId? Except) : FactKey;

/// <summary>Today's records of the people who have a member number: array of <see cref="MemberRecord"/>.</summary>
public sealed record MemberNumberFact(string Number) : FactKey;

/// <summary>A subject's status in the scope of a campaign: a <see cref="ScopeStanding"/>, or null if the subject is not in the scope.</summary>
public sealed record ScopeFact(CaseId Campaign, string Step, long Row) : FactKey;

/// <summary>The current launch data of a campaign of the case: a <see cref="CampaignLaunched"/>; null before its launch.</summary>
public sealed record LaunchedFact(CaseId Campaign, string Step) : FactKey;

/// <param name="State">planned, open, done, ended, excluded or removed</param>
/// <param name="Number">the number of the subject's case</param>
public sealed record ScopeStanding(string State, DateOnly? DoneOn, string? Number)
{
    /// <summary>Whether the subject is still in the campaign's scope.</summary>
    public bool IsMeant => State is not ("excluded" or "removed");
}

/// <summary>
/// Totals of a procedure's cases in a part of the tree: a <see cref="CaseTally"/>. Restricted cases and cases that
/// ended as out of scope are left out.
/// </summary>
/// <param name="Within">the path of the place in the tree: "/1/12/"</param>
/// <param name="Since">cases opened since that day count; for cases of a period, those of that month or later</param>
public sealed record CaseTallyFact(string Procedure, string Within, DateOnly Since) : FactKey;

/// <summary>How much open work of a part of the tree was due before a day: a number. Restricted work is not in it.</summary>
public sealed record OverdueFact(string Within, DateOnly On) : FactKey;

/// <summary>
/// Other cases, of the same campaign below a place or about the same subject: an array of <see cref="Campaigns.RelatedCase"/>. Restricted
/// cases are not among them.
/// </summary>
/// <param name="Within">the path of the place in the tree: "/1/12/"</param>
/// <param name="WithStates">whether to load their states too, because a condition reads them</param>
public sealed record RelatedFact(
    CaseId Case,
    CaseId? Campaign,
    string? Within,
    PersonId? Person,
    OrganisationId? Organisation,
    string Procedure,
    bool WithStates
) : FactKey;

/// <summary>All entries of the case so far: an array of <see cref="CaseEntry"/>.</summary>
public sealed record HistoryFact : FactKey;

/// <summary>The <see cref="CaseState"/> before an entry. <c>Event</c> is the number of that entry.</summary>
public sealed record StateBeforeFact(int Event) : FactKey;

/// <summary>
/// The people who have read a notice that the case sent since an entry: an <see cref="ImmutableHashSet{PersonId}"/>. A
/// notice that still waits for the morning email is unread.
/// </summary>
public sealed record NoticeReadersFact(int Since) : FactKey;

/// <summary>
/// The data that the engine may read. The tree, posts, calendars and rules are in memory and can be read as of any day.
/// The host loads everything else on demand (<see cref="Needs"/>) within the step's transaction.
/// </summary>
public sealed class Facts(
    OrganisationDirectory organisations,
    CompetenceTable competence,
    RuleBook rules,
    Calendars calendars,
    string? province = null
)
{
    private readonly Dictionary<FactKey, object?> loaded = [];
    private readonly HashSet<PersonId> onRolls = [];

    private Facts(Facts before, OrganisationDirectory organisations)
        : this(organisations, before.Competence, before.Rules, before.Calendars, before.Province)
    {
        loaded = before.loaded;
        onRolls = before.onRolls;
        FindVersion = before.FindVersion;
        FindLatestVersion = before.FindLatestVersion;
        AreSimulated = before.AreSimulated;
        FactProvider = before.FactProvider;
    }

    /// <summary>
    /// Whether the people are invented for a simulation. They have no secrets, so whoever tests a workflow sees every reason.
    /// </summary>
    internal bool AreSimulated { get; init; }

    /// <summary>Answers a missing fact at once, so that the decision need not start again. Only a simulation has all facts in memory.</summary>
    internal Func<FactKey, object?>? FactProvider { get; init; }

    /// <summary>Returns the same facts with the tree as a step has changed it.</summary>
    internal Facts WithOrganisations(OrganisationDirectory organisations) => new(this, organisations);

    public OrganisationDirectory Organisations => organisations;
    public CompetenceTable Competence => competence;
    public RuleBook Rules => rules;
    public Calendars Calendars => calendars;

    /// <summary>The province whose rule values override the national ones.</summary>
    public string? Province => province;

    /// <summary>
    /// Finds any version of any procedure by its id. A sub-case needs it, because what a campaign counts is configured in
    /// the launching case. Null if it is not needed.
    /// </summary>
    public Func<string, Definitions.Definition?>? FindVersion { get; init; }

    /// <summary>The version with which new cases of a procedure begin.</summary>
    public Func<string, Definitions.Definition?>? FindLatestVersion { get; init; }

    /// <summary>Whether offers are built without examples. Only a demo shows examples, and they are a third of an offer's cost.</summary>
    public bool SkipsExamples { get; set; }

    public void Add(FactKey key, object? value)
    {
        loaded[key] = value;
        if (value is ImmutableArray<RollMember> roll)
            onRolls.UnionWith(roll.Select(member => member.Person));
    }

    internal MemberRecord? Member(PersonId person, DateOnly on) => (MemberRecord?)Get(new MemberFact(person, on));

    /// <summary>Returns a record or null for each person. The missing ones are asked for together.</summary>
    internal ImmutableArray<MemberRecord?> Members(ImmutableArray<PersonId> people, DateOnly on)
    {
        ImmutableArray<FactKey> missing =
        [
            .. people.Distinct().Select(person => new MemberFact(person, on)).Where(key => !loaded.ContainsKey(key)),
        ];
        return missing.IsEmpty ? [.. people.Select(person => Member(person, on))] : throw new FactMissing(missing);
    }

    internal OrganisationId? FormerCell(PersonId person, DateOnly on) =>
        (OrganisationId?)Get(new FormerCellFact(person, on));

    /// <summary>
    /// Returns the members that the cell counts. Temporary members are left out: they are counted, and vote, in their own cell.
    /// </summary>
    internal ImmutableArray<RollMember> Roll(OrganisationId cell, DateOnly on) =>
        [.. MeetingMembers(cell, on).Where(member => !member.TemporaryHere)];

    /// <summary>Returns everybody who belongs to the cell's meetings, including temporary members.</summary>
    internal ImmutableArray<RollMember> MeetingMembers(OrganisationId cell, DateOnly on) =>
        Organisations
            .MergedInto(cell, on)
            .Aggregate(LoadRoll(cell, on), (roll, former) => RollMember.WithGuestsOf(roll, LoadRoll(former, on)));

    private ImmutableArray<RollMember> LoadRoll(OrganisationId cell, DateOnly on) =>
        (ImmutableArray<RollMember>)Get(new RollFact(cell, on))!;

    /// <summary>Returns the full records of all members that these cells count.</summary>
    internal ImmutableArray<MemberRecord> MembersIn(ImmutableArray<OrganisationId> cells, DateOnly on)
    {
        ImmutableArray<FactKey> missing =
        [
            .. cells.Select(cell => new CellFact(cell, on)).Where(key => !loaded.ContainsKey(key)),
        ];
        return missing.IsEmpty
            ? [.. cells.SelectMany(cell => (ImmutableArray<MemberRecord>)Get(new CellFact(cell, on))!)]
            : throw new FactMissing(missing);
    }

    /// <summary>Whether the person is on one of the loaded rolls. If so, no lookup is needed.</summary>
    internal bool IsOnRoll(PersonId person) => onRolls.Contains(person);

    internal bool HasAccount(PersonId person) => (bool)Get(new AccountFact(person))!;

    internal int NextCaseNumber(string prefix, int year) => (int)Get(new CaseNumberFact(prefix, year))!;

    internal PaperBook BookOn(OrganisationId issuer, string series, DateOnly on) =>
        new(issuer, series, (int)Get(new PaperBookFact(issuer, series, on, Organisations.Find(issuer)?.Term?.From))!);

    internal NumberStanding StandingOf(PaperBook book, string number) =>
        (NumberStanding)Get(new PaperNumberFact(book, number))!;

    internal bool IsSamePaper(SamePaperFact paper) => (bool)Get(paper)!;

    internal int NextPaperNumber(PaperBook book) => (int)Get(new NextPaperNumberFact(book))!;

    /// <summary>
    /// The latest date among a book's papers with a lower number. Papers of restricted steps are left out, so that
    /// their dates stay secret.
    /// </summary>
    internal DateOnly? LastDayBefore(PaperBook book, int serial)
    {
        var days = (ImmutableArray<LastPaperDay>?)Get(new LastPaperDaysFact(book, serial)) ?? [];
        return days.Where(IsUnrestricted).Max(last => (DateOnly?)last.Day);

        bool IsUnrestricted(LastPaperDay last) =>
            last.DefinitionVersion is not { } version
            || FindVersion?.Invoke(version) is { } definition
                && !Definitions.NeedToKnow.SecretSteps(definition).Contains(last.Step);
    }

    internal DateOnly? ClosedOn(PaperBook book) => (DateOnly?)Get(new PaperBookClosedFact(book));

    internal bool FileExists(string file) => (bool)Get(new FileFact(file))!;

    internal JsonElement? Draft(int workItem) => (JsonElement?)Get(new DraftFact(workItem));

    internal SharedMeeting? Meeting(OrganisationId organisation, string body, DateOnly on) =>
        (SharedMeeting?)Get(new SharedMeetingFact(organisation, body, on));

    internal SharedMeeting? UnrestrictedMeeting(Steps.Seat seat, DateOnly on) =>
        (SharedMeeting?)Get(new SharedMeetingFact(seat.Organisation, seat.Body, on) { IsUnrestricted = true });

    internal SharedMeeting? LastMeeting(Steps.Seat seat, DateOnly by) =>
        (SharedMeeting?)Get(new SharedMeetingFact(seat.Organisation, seat.Body, by) { OrEarlier = true });

    internal ImmutableArray<EarlierCase> EarlierCases(EarlierCasesFact of) => (ImmutableArray<EarlierCase>)Get(of)!;

    internal ImmutableArray<WaitingCase> Waiting(WaitingFact of) => (ImmutableArray<WaitingCase>)Get(of)!;

    internal CaseState OtherCase(CaseId @case) => (CaseState)Get(new OtherCaseFact(@case))!;

    internal ImmutableArray<RegisterRecord> Records(string kind, PersonId? person, OrganisationId? organisation) =>
        (ImmutableArray<RegisterRecord>)Get(new RecordsFact(kind, person, organisation))!;

    internal ImmutableArray<KeptRecord> KeptRecords(KeptRecordsFact fact) => (ImmutableArray<KeptRecord>)Get(fact)!;

    internal bool IsUnderReview(UnderReviewFact fact) => (bool)Get(fact)!;

    internal bool IsRecordNumberTaken(RecordNumberFact number) => (bool)Get(number)!;

    internal ImmutableArray<MemberRecord> MembersWithNumber(string number) =>
        (ImmutableArray<MemberRecord>)Get(new MemberNumberFact(number))!;

    internal CampaignLaunched? Launched(CaseId campaign, string step) =>
        (CampaignLaunched?)Get(new LaunchedFact(campaign, step));

    internal ScopeStanding? ScopeStandingOf(CaseId campaign, string step, long row) =>
        (ScopeStanding?)Get(new ScopeFact(campaign, step, row));

    internal ImmutableArray<Campaigns.RelatedCase> Related(RelatedFact fact) =>
        fact is { Campaign: null, Organisation: null } or { Campaign: not null, Within: null }
            ? []
            : (ImmutableArray<Campaigns.RelatedCase>)Get(fact)!;

    internal CaseTally Tally(CaseTallyFact fact) => (CaseTally)Get(fact)!;

    internal int CountOverdue(OverdueFact fact) => (int)Get(fact)!;

    internal bool StaysInside(int entry) => (bool)Get(new StaysInsideFact(entry))!;

    internal ImmutableArray<CaseEntry> History() => (ImmutableArray<CaseEntry>)Get(new HistoryFact())!;

    internal ImmutableArray<MemberRow> RowsOf(PersonId person) =>
        (ImmutableArray<MemberRow>)Get(new MemberRowsFact(person))!;

    internal CaseState StateBefore(int @event) => (CaseState)Get(new StateBeforeFact(@event))!;

    internal ImmutableHashSet<PersonId> NoticeReaders(int since) =>
        (ImmutableHashSet<PersonId>)Get(new NoticeReadersFact(since))!;

    private object? Get(FactKey key)
    {
        if (loaded.TryGetValue(key, out var value))
            return value;
        Add(key, FactProvider is null ? throw new FactMissing(key) : FactProvider(key));
        return loaded[key];
    }
}

/// <summary>Aborts the decision when a fact is not loaded yet. The engine returns it as <see cref="Needs"/>, so callers never see it.</summary>
internal sealed class FactMissing(params ImmutableArray<FactKey> keys) : Exception("a fact is not loaded yet")
{
    public ImmutableArray<FactKey> Keys => keys;
}
