using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Register.People;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Votes;

namespace Procedures.Api.Storage.Access.Users;

/// <summary>
/// The people whom an action is about, and all existing accounts. Staff who were never in the register have no state.
/// </summary>
public sealed record UsersFound(
    IReadOnlyDictionary<PersonId, (string Name, string? State, string? Email)> People,
    IReadOnlyDictionary<PersonId, Account> Accounts,
    HashSet<string> UserNames,
    IReadOnlySet<PersonId> ShutOut
);

/// <summary>
/// Reads accounts, posts, seats and absences for an act, and collects its changes. They are written in one commit, together with the entries of
/// the audit log and the request to re-route open work.
/// </summary>
public sealed class UserChanges(ITransaction transaction, OrganisationDirectory directory, CaseClock clock)
{
    /// <summary>Above this number of changes, all open work is checked once instead of once per change.</summary>
    private const int ManyChanges = 200;

    // The column says "out" both for an entry that has left the register, and for staff who were never in it.
    private const string State = $"""
        case when state <> '{MemberStates.Out}' or exists (select 1 from member_rows r where r.person = persons.id) then state end
        """;

    private static readonly ManyStatement ReadPeople = new(
        $"select id, name, {State}, email from persons where id in ($keys:int)"
    );
    private static readonly Statement ReadPerson = new($"select name, {State}, cell from persons where id = $1:int");
    private static readonly Statement ReadUserNames = new(
        "select user_name from accounts where user_name like $1:text"
    );

    // restricted work is counted only when the viewer is its assignee
    private static readonly Statement CountClaimed = new(
        $"""
        select count(*) from work_item_assignees a join work_items w on w.case_id = a.case_id and w.item = a.item
        where a.person = $1:int and a.box = 'mine' and w.claimed_by = $1
        and (w.{ByClass.Unrestricted} or a.person = $2:int)
        """
    );
    private static readonly Statement NextPost = new("select coalesce(max(id), 0) + 1 from positions");
    private static readonly Statement AddPost = new(
        "insert into positions (id, person, name, organisation, role, valid_from) values ($1:int, $2:int, $3:text, $4:int, $5:text, $6:day)"
    );
    private static readonly Statement EndPost = new("update positions set valid_to = $2:day where id = $1:int");
    private static readonly Statement SetOnPaper = new("update positions set on_paper = $2:flag where person = $1:int");
    private static readonly Statement AddAbsence = new(
        "insert into absences (person, first_day, last_day, substitute, substitute_posts) values ($1:int, $2:day, $3:day, $4:int, $5:text)"
    );
    private static readonly Statement EndAbsence = new(
        "update absences set last_day = $3:day where person = $1:int and first_day = $2:day"
    );
    private static readonly Statement DropAbsence = new(
        "delete from absences where person = $1:int and first_day = $2:day"
    );
    private static readonly Statement AnyOrganisation = new("select 1 from organisations limit 1");
    private static readonly Statement AddOrganisation = new(
        "insert into organisations (id, code, name, name_en, search, founded) values ($1:int, $2:text, $3:text, $4:text, $5:text, $6:day)"
    );
    private static readonly Statement AddRoot = new(
        "insert into organisation_parents (organisation, valid_from) values ($1:int, $2:day)"
    );
    private static readonly Statement AddType = new(
        "insert into organisation_types (organisation, valid_from, type) values ($1:int, $2:day, $3:text)"
    );

    private readonly List<Call> calls = [];
    private readonly List<Call> emailChanges = [];
    private readonly List<(IAuditAct, AuditLogEntry)> entries = [];
    private readonly List<RoutingChange> accountRoutingChanges = [];
    private readonly List<Position> addedPosts = [];
    private readonly Dictionary<int, DateOnly> postEndDates = [];
    private readonly Dictionary<PersonId, bool> onPaper = [];
    private readonly Dictionary<(OrganisationId, string, PersonId, DateOnly), BodyMember> seats = [];
    private IReadOnlyCollection<Absence>? absences;
    private int nextPost;

    public ITransaction Transaction => transaction;

    /// <summary>The posts and absences before the act.</summary>
    public OrganisationDirectory Directory { get; } = directory;

    /// <summary>
    /// Returns true if the same request was answered before, false if its key was used for other content, and null if the key is new.
    /// </summary>
    public async Task<bool?> IsRepeatedAsync(Idempotency? idempotency)
    {
        if (idempotency is null)
            return null;
        bool? repeats = null;
        await transaction.ReadAsync(
            AuditLog.BuildEarlierRequestQuery(idempotency, (hash, _, _) => repeats = hash == idempotency.BodyHash)
        );
        return repeats;
    }

    public async Task<(string Name, string? State, OrganisationId Cell)?> PersonAsync(PersonId person) =>
        await transaction.OneAsync<(string, string?, OrganisationId)?>(ReadPerson.With(person), row =>
            (row.Text(0), row.TextOrNull(1), row.Organisation(2))
        );

    public Task<Dictionary<PersonId, PersonSummary>> SummariesAsync(IEnumerable<PersonId> people) =>
        PersonSummary.ReadAsync(transaction.ReadAsync, people);

    /// <summary>Returns a person's account. If there are several, it prefers an enabled one.</summary>
    public Task<Account?> AccountAsync(PersonId person) =>
        FirstAsync(onAccount => AccountStore.BuildReadQuery(person, onAccount));

    public Task<Account?> AccountAsync(string userName) =>
        FirstAsync(onAccount => AccountStore.BuildReadQuery(userName, onAccount));

    public Task<Account?> AccountAsync(string issuer, string sub) =>
        FirstAsync(onAccount => AccountStore.BuildReadQuery(issuer, sub, onAccount));

    public async Task<UsersFound> FindAsync(IEnumerable<PersonId> persons)
    {
        var people = new Dictionary<PersonId, (string, string?, string?)>();
        var accounts = new Dictionary<PersonId, Account>();
        var names = new HashSet<string>();
        var shutOut = new HashSet<PersonId>();
        await transaction.ReadAsync([
            AccountStore.BuildReadAllQuery(account =>
            {
                names.Add(account.UserName);
                accounts.TryAdd(account.Person, account);
            }),
            AccountStore.BuildShutOutQuery(clock.Real, person => shutOut.Add(person)),
            .. ReadPeople.BuildQueries(persons, row =>
                people[row.Person(0)] = (row.Text(1), row.TextOrNull(2), row.TextOrNull(3))
            ),
        ]);
        return new(people, accounts, names, shutOut);
    }

    /// <summary>Returns the user names that begin like this one.</summary>
    public async Task<HashSet<string>> UserNamesLikeAsync(string wanted)
    {
        var pattern = wanted.Replace("_", "%", StringComparison.Ordinal) + "%";
        return [.. await transaction.ListAsync(ReadUserNames.With(pattern), row => row.Text(0))];
    }

    /// <summary>Counts the tasks that a person has claimed from a queue, as far as the viewer may see them.</summary>
    public async Task<int> CountClaimedAsync(PersonId person, PersonId? viewer) =>
        await transaction.OneAsync(CountClaimed.With(person, viewer), row => (int)row.Long(0));

    public async Task<bool> IsBarredFromPostAsync(PersonId person, DateOnly from, ReferenceData reference)
    {
        var facts = new FactLoader(transaction.ReadAsync, clock.Now);
        var day = from < clock.Today ? from : clock.Today;
        var member = (MemberRecord?)await facts.LoadAsync(new MemberFact(person, day));
        var isUnderReview = (bool)(await facts.LoadAsync(new UnderReviewFact(person, default)))!;
        var sanctions =
            (ImmutableArray<RegisterRecord>)
                (await facts.LoadAsync(new RecordsFact(RecordKinds.Sanction, person, null)))!;
        var bars = new BarFacts(
            () => member,
            () => isUnderReview,
            () => sanctions,
            (rule, on) => reference.Rules.GetValue(rule, on, reference.Province).Duration.Duration.Amount
        );
        return Eligibility.IsBarred(Purpose.Post, from, bars);
    }

    public async Task<Dictionary<PersonId, Contact>> ContactsAsync(IEnumerable<PersonId> people)
    {
        var found = new Dictionary<PersonId, Contact>();
        await transaction.ReadAsync(ContactStore.BuildReadQueries(people, found));
        return found;
    }

    public void SetEmail(PersonId person, string? email) =>
        emailChanges.Add(ContactStore.BuildSetEmailCall(person, email));

    public void SetPhone(PersonId person, string? phone) => calls.Add(ContactStore.BuildSetPhoneCall(person, phone));

    public void SetMailChoice(PersonId person, MailChoice choice) =>
        calls.Add(MailChoiceStore.BuildSetCall(person, choice));

    public void Put(Account account) => calls.Add(AccountStore.BuildSaveCall(account));

    public void KeepPasskeys(Account before, Account after) => calls.Add(PasskeyStore.BuildKeepCall(before, after));

    public void Queue(Call mail) => calls.Add(mail);

    /// <summary>Adds a person who is on no list of members.</summary>
    public async Task<PersonId> AddPersonAsync(string name, OrganisationId at)
    {
        var id = await RegisterEditStore.TakePersonIdAsync(transaction);
        calls.Add(
            StepStatements.PutPerson.With(
                id,
                name,
                TextFolding.Fold(name),
                NameOrder.GetKey(name),
                null,
                MemberStates.Out,
                at,
                Directory.PathAt(at, clock.Today),
                null,
                null,
                KnownPart.Day,
                KnownPart.Day
            )
        );
        return id;
    }

    /// <summary>Creates the province if the register is empty.</summary>
    public async Task EnsureProvinceAsync()
    {
        if (await transaction.OneAsync(AnyOrganisation.With(), _ => true))
            return;
        var province = Directory.Get(Directory.Root);
        calls.Add(
            AddOrganisation.With(
                province.Id,
                province.Code,
                province.Name,
                province.NameEn,
                TextFolding.Fold($"{province.Name} {province.NameEn} {province.Code}"),
                province.Founded
            )
        );
        calls.Add(AddRoot.With(province.Id, province.Founded));
        calls.Add(AddType.With(province.Id, province.Founded, OrganisationTypes.Province));
    }

    public async Task AssignPostAsync(
        PersonId person,
        string name,
        string role,
        OrganisationId organisation,
        DateOnly from
    )
    {
        if (nextPost == 0)
            await transaction.ReadAsync(new Query(NextPost.With(), row => nextPost = row.Int(0)));
        var post = new Position(nextPost++, person, name, organisation, role, from);
        addedPosts.Add(post);
        calls.Add(AddPost.With(post.Id, person, name, organisation, role, from));
    }

    public void End(Position post, DateOnly last)
    {
        postEndDates[post.Id] = last;
        calls.Add(EndPost.With(post.Id, last));
    }

    /// <summary>Adds a seat, or replaces the one that begins on the same day.</summary>
    public void Put(BodyMember seat) => seats[(seat.Organisation, seat.Body, seat.Person, seat.From)] = seat;

    /// <summary>Sets whether a person works on paper.</summary>
    public void SetWorksOnPaper(PersonId person, bool on)
    {
        if (onPaper.TryAdd(person, on))
            calls.Add(SetOnPaper.With(person, on));
    }

    public void Add(Absence absence)
    {
        absences = [.. Directory.AllAbsences, absence];
        var posts = absence.SubstitutePosts is { } ids ? JsonSerializer.Serialize(ids) : null;
        calls.Add(AddAbsence.With(absence.Person, absence.From, absence.To, absence.Substitute, posts));
    }

    /// <param name="last">the absence's last day; a day before its first day cancels the absence</param>
    public void End(Absence absence, DateOnly last)
    {
        var isCancelled = last < absence.From;
        absences =
        [
            .. Directory.AllAbsences.Where(existing =>
                existing.Person != absence.Person || existing.From != absence.From
            ),
            .. isCancelled ? Array.Empty<Absence>() : [absence with { To = last }],
        ];
        calls.Add(
            isCancelled
                ? DropAbsence.With(absence.Person, absence.From)
                : EndAbsence.With(absence.Person, absence.From, last)
        );
    }

    public void Set(string setting, string value) => calls.Add(SettingStore.BuildSetCall(setting, value));

    /// <summary>Requests re-routing because these people have gained or lost an account.</summary>
    public void Reroute(IEnumerable<PersonId> people, Text why)
    {
        ImmutableArray<PersonId> all = [.. people];
        var posts = all.SelectMany(person => Directory.PostsOf(person, clock.Today));
        accountRoutingChanges.Add(new(RoutingChangeKind.Presence, null, all, why));
        foreach (var place in posts.Select(post => post.Organisation).Distinct())
            accountRoutingChanges.Add(new(RoutingChangeKind.Posts, place, [], why));
    }

    /// <summary>Adds an entry to the audit log.</summary>
    public void Log(IAuditAct act, AuditLogEntry entry) => entries.Add((act, entry));

    /// <param name="by">null: the server itself</param>
    public async Task CommitAsync(PersonId? by, string byName, Idempotency? idempotency = null)
    {
        if (emailChanges.Count > 0)
        {
            await transaction.WriteAsync(emailChanges);
            await NewAddresses.UpdateOutboxAsync(transaction, clock);
        }
        var after = DirectoryAfter();
        if (seats.Count > 0)
        {
            after = (after ?? Directory).With(new TreeChange([], [], [.. seats.Values]));
            calls.AddRange(seats.Values.Select(RegisterRows.BuildCalls));
        }
        List<RoutingChange> routing = after is not null
            ? [.. RoutingChange.Between(Directory, clock.Today, after, clock.Today), .. accountRoutingChanges]
            : accountRoutingChanges;
        if (after is not null || accountRoutingChanges.Count > 0)
            calls.Add(ReferenceDataCache.BuildInvalidateCall());
        if (routing.Sum(change => Math.Max(1, change.People.Length)) > ManyChanges)
            routing =
            [
                new(
                    RoutingChangeKind.Place,
                    Directory.Root,
                    [],
                    new(
                        $"Đã giao chức danh, tài khoản cho {entries.Count} đồng chí.",
                        $"Posts and accounts were assigned to {Plural.Format(entries.Count, "person", "people")}."
                    )
                ),
            ];
        await transaction.CommitAsync([
            .. calls,
            .. routing.Select(ReroutingStore.BuildAddCall),
            .. await AuditLog.BuildAddCallsAsync(transaction, clock.Now, by, byName, entries, idempotency),
        ]);
    }

    /// <summary>Returns the posts and absences after the act, or null if they are unchanged.</summary>
    private OrganisationDirectory? DirectoryAfter() =>
        addedPosts.Count + postEndDates.Count + onPaper.Count == 0 && absences is null
            ? null
            : Directory.With(
                Directory
                    .AllPosts.Concat(addedPosts)
                    .Select(post =>
                        post with
                        {
                            To = postEndDates.TryGetValue(post.Id, out var last) ? last : post.To,
                            OnPaper = onPaper.TryGetValue(post.Person, out var on) ? on : post.OnPaper,
                        }
                    ),
                absences
            );

    private async Task<Account?> FirstAsync(Func<Action<Account>, Query> buildQuery)
    {
        Account? first = null;
        await transaction.ReadAsync(buildQuery(found => first ??= found));
        return first;
    }
}
