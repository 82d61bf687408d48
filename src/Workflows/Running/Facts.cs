using System.Collections.Immutable;
using Procedures.Deadlines;
using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Records;
using Procedures.Rules;
using Procedures.Votes;

namespace Procedures.Running;

/// <summary>Something the engine has to know from the register before it can decide.</summary>
public abstract record FactKey
{
    private protected FactKey() { }
}

/// <summary>A person's row of the register on a day: <see cref="MemberRecord"/>, or nothing.</summary>
public sealed record MemberFact(PersonId Person, DateOnly On) : FactKey;

/// <summary>The cell that counted a member before the one in which the register has him on a day: an <see cref="OrganisationId"/>, or null.</summary>
public sealed record FormerCellFact(PersonId Person, DateOnly On) : FactKey;

/// <summary>The members of a cell on a day, those here for a time too: array of <see cref="RollMember"/>.</summary>
public sealed record RollFact(OrganisationId Cell, DateOnly On) : FactKey;

/// <summary>The records of the members of a cell on a day, those here for a time left out: array of <see cref="MemberRecord"/>.</summary>
public sealed record CellFact(OrganisationId Cell, DateOnly On) : FactKey;

/// <summary>Whether the person can sign in himself.</summary>
public sealed record AccountFact(PersonId Person) : FactKey;

/// <summary>The next free number of the register of case numbers (prefix, year): an integer. Taken for good when the step commits.</summary>
public sealed record CaseNumberFact(string Prefix, int Year) : FactKey;

/// <summary>Which book of a body's series is open on a day: its <see cref="PaperBook.Begins"/>, an integer.</summary>
/// <param name="Term">first day of the committee's term, as the register has it</param>
public sealed record PaperBookFact(OrganisationId Issuer, string Series, DateOnly On, DateOnly? Term) : FactKey;

/// <summary>Whether a number is already used in a book: a <see cref="NumberStanding"/>.</summary>
public sealed record PaperNumberFact(PaperBook Book, string Number) : FactKey;

/// <summary>Whether a number stands for this paper, of this day: then another case that is on its list has issued it.</summary>
public sealed record SamePaperFact(PaperBook Book, string Number, string Code, DateOnly On) : FactKey;

/// <summary>The number after the last one of a book: an integer.</summary>
public sealed record NextPaperNumberFact(PaperBook Book) : FactKey;

/// <summary>When a book was closed, a day; null: papers of its time may still be written into it.</summary>
public sealed record PaperBookClosedFact(PaperBook Book) : FactKey;

/// <summary>A file that was uploaded and can be linked.</summary>
public sealed record FileFact(string File) : FactKey;

/// <summary>What somebody has filled in of a work item and saved unfinished: the newest draft as JSON element, or null.</summary>
public sealed record DraftFact(int WorkItem) : FactKey;

/// <summary>The last vote that the same body held on the same day in a case of which the one who asks may know: a <see cref="SharedMeeting"/>, or null. Meetings decide several cases.</summary>
public sealed record SharedMeetingFact(OrganisationId Organisation, string Body, DateOnly On) : FactKey;

/// <summary>What the sheet of a vote says of its meeting.</summary>
/// <param name="CaseNumber">the case in which it was typed</param>
/// <param name="Sheet">the fields of <see cref="Steps.VoteSheetFields.OfMeeting"/> and no others</param>
public sealed record SharedMeeting(string CaseNumber, System.Text.Json.JsonElement Sheet);

/// <summary>The subject's cases of a procedure before one, the latest first: array of <see cref="EarlierCase"/>, two dozen at most.</summary>
/// <param name="UnitPath">of an organisation: its way from the province</param>
/// <param name="Period">only those of periods before this one</param>
public sealed record EarlierCasesFact(
    string Procedure,
    PersonId? Person,
    string? UnitPath,
    CaseId Before,
    string? Period
) : FactKey;

public sealed record EarlierCase(CaseId Id, string? Period, string? Outcome);

/// <summary>Another case as it stands: a <see cref="CaseState"/>.</summary>
public sealed record OtherCaseFact(CaseId Case) : FactKey;

/// <summary>Other cases of a procedure that wait at a step with somebody: array of <see cref="WaitingCase"/>, the oldest first. Need-to-know work is not among it.</summary>
public sealed record WaitingFact(string Procedure, string Step, PersonId With, CaseId Except) : FactKey;

public sealed record WaitingCase(CaseId Id, string Number, string Name, OrganisationId Organisation);

/// <summary>What the register notes of somebody or of an organisation beside his own row: array of <see cref="RegisterRecord"/>, the latest last. What was replaced or counts no more is left out.</summary>
public sealed record RecordsFact(string Kind, PersonId? Person, OrganisationId? Organisation) : FactKey;

/// <summary>The records of an office's kind that an organisation keeps: array of <see cref="KeptRecord"/>.</summary>
/// <param name="EndedBy">the kind whose records end these</param>
public sealed record KeptRecordsFact(string Kind, OrganisationId Keeper, string? EndedBy) : FactKey;

/// <summary>Whether a case of which only its circle knows is open about somebody: a bool. What is asked with it is answered by a sentence that tells nothing.</summary>
/// <param name="Except">the case that asks</param>
public sealed record UnderReviewFact(PersonId Person, CaseId Except) : FactKey;

/// <summary>Whether a number of a kind of record (a card, a badge) belongs to somebody else already.</summary>
public sealed record RecordNumberFact(string Kind, string Value, string Number, PersonId? Except) : FactKey;

/// <summary>How somebody stands in the scope of a campaign: a <see cref="ScopeStanding"/>, or null for who is not in it.</summary>
public sealed record ScopeFact(CaseId Campaign, string Step, long Row) : FactKey;

/// <summary>What a campaign of the case goes on with: a <see cref="CampaignLaunched"/>; null before its launch.</summary>
public sealed record LaunchedFact(CaseId Campaign, string Step) : FactKey;

/// <param name="State">planned, open, done, ended, excluded or removed</param>
/// <param name="Number">of his case</param>
public sealed record ScopeStanding(string State, DateOnly? DoneOn, string? Number)
{
    public bool IsMeant => State is not ("excluded" or "removed");
}

/// <summary>What the cases of a procedure have come to in a part of the tree: a <see cref="CaseTally"/>. Need-to-know cases, and those of who was not concerned after all, are not among them.</summary>
/// <param name="Within">the way to the place: "/1/12/"</param>
/// <param name="Since">opened since that day; a case of a period: of that month or a later one</param>
public sealed record CaseTallyFact(string Procedure, string Within, DateOnly Since) : FactKey;

/// <summary>How much open work of a part of the tree was due before a day: a number. Need-to-know work is not in it.</summary>
public sealed record OverdueFact(string Within, DateOnly On) : FactKey;

/// <summary>Other cases, of the same campaign below a place or about the same subject: an array of <see cref="Campaigns.RelatedCase"/>. Need-to-know cases are not among them.</summary>
/// <param name="Within">the way to the place: "/1/12/"</param>
/// <param name="WithStates">a condition looks into them</param>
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

/// <summary>The case as it was before an event: the host folds the events up to it. A <see cref="CaseState"/>.</summary>
public sealed record StateBeforeFact(int Event) : FactKey;

/// <summary>Who has read a notice that the case has called for since an entry: an <see cref="ImmutableHashSet{PersonId}"/>. What waits for the morning nobody has read.</summary>
public sealed record NoticeReadersFact(int Since) : FactKey;

/// <summary>
/// What the engine may look at. The tree, posts, calendars and rules are in memory and as-of capable; everything else is loaded on demand
/// (<see cref="Needs"/>) by the host within the step's transaction.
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
        : this(organisations, before.Competence, before.Rules, before.Calendars, before.Province) =>
        (loaded, onRolls, Drawings, LatestDrawing, AreInvented) = (
            before.loaded,
            before.onRolls,
            before.Drawings,
            before.LatestDrawing,
            before.AreInvented
        );

    /// <summary>The people of a simulation have no secrets: whoever tries a drawing reads every reason.</summary>
    internal bool AreInvented { get; init; }

    /// <summary>The same with the tree as a step leaves it.</summary>
    internal Facts With(OrganisationDirectory organisations) => new(this, organisations);

    public OrganisationDirectory Organisations => organisations;
    public CompetenceTable Competence => competence;
    public RuleBook Rules => rules;
    public Calendars Calendars => calendars;

    /// <summary>Whose rule values beat the country's.</summary>
    public string? Province => province;

    /// <summary>Any version of any procedure, by its id: what a campaign counts of its sub-cases is drawn in the case that launched it. Null: nobody asks.</summary>
    public Func<string, Definitions.Definition?>? Drawings { get; init; }

    /// <summary>The version with which new cases of a procedure begin.</summary>
    public Func<string, Definitions.Definition?>? LatestDrawing { get; init; }

    /// <summary>Offers come without examples. Only a demo shows them, and they cost a third of an offer.</summary>
    public bool SkipsExamples { get; set; }

    public void Add(FactKey key, object? value)
    {
        loaded[key] = value;
        if (value is ImmutableArray<RollMember> roll)
            onRolls.UnionWith(roll.Select(member => member.Person));
    }

    internal MemberRecord? Member(PersonId person, DateOnly on) => (MemberRecord?)Get(new MemberFact(person, on));

    internal OrganisationId? FormerCell(PersonId person, DateOnly on) =>
        (OrganisationId?)Get(new FormerCellFact(person, on));

    /// <summary>Whom the cell counts. Somebody who is here for a time only is counted, and votes, where he belongs.</summary>
    internal ImmutableArray<RollMember> Roll(OrganisationId cell, DateOnly on) =>
        [.. WhoMeets(cell, on).Where(member => !member.TemporaryHere)];

    /// <summary>Whoever belongs to the cell's meetings.</summary>
    internal ImmutableArray<RollMember> WhoMeets(OrganisationId cell, DateOnly on) =>
        (ImmutableArray<RollMember>)Get(new RollFact(cell, on))!;

    /// <summary>Everybody whom these cells count, with all that the register says of him.</summary>
    internal ImmutableArray<MemberRecord> In(ImmutableArray<OrganisationId> cells, DateOnly on)
    {
        ImmutableArray<FactKey> missing =
        [
            .. cells.Select(cell => new CellFact(cell, on)).Where(key => !loaded.ContainsKey(key)),
        ];
        return missing.IsEmpty
            ? [.. cells.SelectMany(cell => (ImmutableArray<MemberRecord>)Get(new CellFact(cell, on))!)]
            : throw new FactMissing(missing);
    }

    /// <summary>Whether one of the rolls that were asked for has him: then nobody need look him up.</summary>
    internal bool IsOnRoll(PersonId person) => onRolls.Contains(person);

    internal bool HasAccount(PersonId person) => (bool)Get(new AccountFact(person))!;

    internal int NextCaseNumber(string prefix, int year) => (int)Get(new CaseNumberFact(prefix, year))!;

    internal PaperBook BookOn(OrganisationId issuer, string series, DateOnly on) =>
        new(issuer, series, (int)Get(new PaperBookFact(issuer, series, on, Organisations.Find(issuer)?.Term?.From))!);

    internal NumberStanding StandingOf(PaperBook book, string number) =>
        (NumberStanding)Get(new PaperNumberFact(book, number))!;

    internal bool IsPaper(SamePaperFact paper) => (bool)Get(paper)!;

    internal int NextPaperNumber(PaperBook book) => (int)Get(new NextPaperNumberFact(book))!;

    internal DateOnly? ClosedOn(PaperBook book) => (DateOnly?)Get(new PaperBookClosedFact(book));

    internal bool FileExists(string file) => (bool)Get(new FileFact(file))!;

    internal System.Text.Json.JsonElement? Draft(int workItem) =>
        (System.Text.Json.JsonElement?)Get(new DraftFact(workItem));

    internal SharedMeeting? Meeting(OrganisationId organisation, string body, DateOnly on) =>
        (SharedMeeting?)Get(new SharedMeetingFact(organisation, body, on));

    internal ImmutableArray<EarlierCase> EarlierCases(EarlierCasesFact of) => (ImmutableArray<EarlierCase>)Get(of)!;

    internal ImmutableArray<WaitingCase> Waiting(WaitingFact of) => (ImmutableArray<WaitingCase>)Get(of)!;

    internal CaseState OtherCase(CaseId @case) => (CaseState)Get(new OtherCaseFact(@case))!;

    internal ImmutableArray<RegisterRecord> Records(string kind, PersonId? person, OrganisationId? organisation) =>
        (ImmutableArray<RegisterRecord>)Get(new RecordsFact(kind, person, organisation))!;

    internal ImmutableArray<KeptRecord> KeptRecords(KeptRecordsFact fact) => (ImmutableArray<KeptRecord>)Get(fact)!;

    internal bool IsUnderReview(UnderReviewFact fact) => (bool)Get(fact)!;

    internal bool IsRecordNumberTaken(RecordNumberFact number) => (bool)Get(number)!;

    internal CampaignLaunched? Launched(CaseId campaign, string step) =>
        (CampaignLaunched?)Get(new LaunchedFact(campaign, step));

    internal ScopeStanding? InScope(CaseId campaign, string step, long row) =>
        (ScopeStanding?)Get(new ScopeFact(campaign, step, row));

    internal ImmutableArray<Campaigns.RelatedCase> Related(RelatedFact fact) =>
        fact is { Campaign: null, Organisation: null } or { Campaign: not null, Within: null }
            ? []
            : (ImmutableArray<Campaigns.RelatedCase>)Get(fact)!;

    internal CaseTally Tally(CaseTallyFact fact) => (CaseTally)Get(fact)!;

    internal int Overdue(OverdueFact fact) => (int)Get(fact)!;

    internal bool StaysInside(int entry) => (bool)Get(new StaysInsideFact(entry))!;

    internal ImmutableArray<CaseEntry> History() => (ImmutableArray<CaseEntry>)Get(new HistoryFact())!;

    internal ImmutableArray<MemberRow> RowsOf(PersonId person) =>
        (ImmutableArray<MemberRow>)Get(new MemberRowsFact(person))!;

    internal CaseState StateBefore(int @event) => (CaseState)Get(new StateBeforeFact(@event))!;

    internal ImmutableHashSet<PersonId> NoticeReaders(int since) =>
        (ImmutableHashSet<PersonId>)Get(new NoticeReadersFact(since))!;

    private object? Get(FactKey key) => loaded.TryGetValue(key, out var value) ? value : throw new FactMissing(key);
}

/// <summary>Leaves the decision when a fact is not there yet; the engine turns it into <see cref="Needs"/>. Never seen outside.</summary>
internal sealed class FactMissing(params ImmutableArray<FactKey> keys) : Exception("a fact is not loaded yet")
{
    public ImmutableArray<FactKey> Keys => keys;
}
