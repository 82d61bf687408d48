using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Running;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.Papers.Signing;

/// <summary>
/// Stores which organisations have switched signing on, and the submitted drafts. The caller checks access.
/// </summary>
[Singleton]
public sealed class SigningStore(IDatabase database)
{
    private const string Columns = "r.id, r.case_id, r.item, r.issuer, r.signer, r.state, r.content";

    private const string OpenItems =
        $"signing_items i join work_items w on w.case_id = i.case_id and w.item = i.item and w.state = '{WorkItemRow.Open}'";

    private const string IsSwitchedOn = "r.issuer in (select organisation from signing_issuers)";

    private static readonly Statement ReadIssuers = new("select organisation from signing_issuers");

    private static readonly Statement AddIssuer = new(
        "insert into signing_issuers (organisation, is_national) values ($1:int, $2:flag) on conflict (organisation) do update set is_national = $2"
    );

    private static readonly Statement ReadNational = new(
        "select 1 from signing_issuers where organisation = $1:int and is_national"
    );

    private static readonly Statement DropIssuer = new("delete from signing_issuers where organisation = $1:int");

    private static readonly Statement ReadRequest = new(
        $"select {Columns} from signing_requests r where r.id = $1:text"
    );

    private static readonly Statement ReadWaiting = new(
        $"""
        select {Columns} from signing_requests r
        where r.signer = $1:int and r.state = '{ApprovalState.Waiting.ToId()}' and {IsSwitchedOn}
          and exists (select 1 from {OpenItems} where i.request = r.id)
        order by r.id
        """
    );

    private static readonly Statement ReadOpenItems = new(
        $"""
        select i.case_id, i.item from {OpenItems} join signing_requests r on r.id = i.request
        where r.id = $1:text and r.state = '{ApprovalState.Waiting.ToId()}'
        """
    );

    private static readonly ManyStatement ReadItems = new(
        """
        select i.case_id, i.item, r.id, r.state, i.digest
        from signing_items i join signing_requests r on r.id = i.request where i.case_id in ($keys:case)
        """
    );

    private static readonly Statement CountAssigned = new(
        $"""
        select r.state, count(distinct r.id) from work_item_assignees a
        join signing_items i on i.case_id = a.case_id and i.item = a.item
        join signing_requests r on r.id = i.request
        where a.person = $1 and a.box in ('mine', 'queue') and {InboxStore.HasAccessSql("a")} and {IsSwitchedOn}
        group by r.state
        """,
        Int,
        Str
    );

    private static readonly Statement AddRequest = new(
        "insert into signing_requests (id, case_id, item, issuer, signer, state, content) values ($1:text, $2:case, $3:int, $4:int, $5:int, $6:text, $7:text)"
    );

    private static readonly Statement PutItem = new(
        """
        insert into signing_items (case_id, item, request, digest) values ($1:case, $2:int, $3:text, $4:text)
        on conflict (case_id, item) do update set request = $3, digest = $4
        """
    );

    private static readonly Statement SetAnswer = new(
        "update signing_requests set state = $2:text, content = $3:text where id = $1:text"
    );

    /// <summary>The organisations that have switched signing on.</summary>
    public async Task<HashSet<OrganisationId>> IssuersAsync() =>
        [.. await database.ListAsync(ReadIssuers.With(), row => row.Organisation(0))];

    /// <summary>Whether the organisation's papers are signed and numbered in the national system. Its signing is then on.</summary>
    public async Task<bool> IssuesNationallyAsync(OrganisationId issuer) =>
        await database.AnyAsync(ReadNational.With(issuer), default);

    public static Call BuildSwitchCall(OrganisationId issuer, bool on, bool national = false) =>
        on ? AddIssuer.With(issuer, national) : DropIssuer.With(issuer);

    public async Task<SigningRequest?> FindAsync(string id) =>
        (await database.ListAsync(ReadRequest.With(id), Read)).SingleOrDefault();

    /// <summary>
    /// Returns the requests that wait for a signer, the oldest first. A request ends with its task, or when a newer one
    /// replaces it.
    /// </summary>
    public Task<List<SigningRequest>> WaitingAsync(PersonId signer) =>
        database.ListAsync(ReadWaiting.With(signer), Read);

    /// <summary>The open work that waits for the answer to a request. There is none once it is answered or replaced.</summary>
    public Task<List<WorkItemKey>> WaitingWorkAsync(string request) =>
        database.ListAsync(ReadOpenItems.With(request), row => new WorkItemKey(row.Case(0), row.Int(1)));

    public static async Task<bool> AreWaitingAsync(ITransaction transaction, IReadOnlyList<SigningRequest> requests)
    {
        var waiting = new HashSet<string>();
        await transaction.ReadAsync([
            .. requests.Select(request => new Query(ReadOpenItems.With(request.Id), _ => waiting.Add(request.Id))),
        ]);
        return waiting.Count == requests.Count;
    }

    public async Task<Dictionary<WorkItemKey, SubmittedItem>> ItemsAsync(IEnumerable<CaseId> cases)
    {
        var items = new List<SubmittedItem>();
        var queries = ReadItems.BuildQueries(cases, row =>
            items.Add(new(new(row.Case(0), row.Int(1)), row.Text(2), row.Enum<ApprovalState>(3), row.Text(4)))
        );
        await database.ReadAllAsync(queries);
        return items.ToDictionary(item => item.Work);
    }

    /// <summary>Counts the requests of the tasks that are assigned to the reader, by their state.</summary>
    public async Task<Dictionary<ApprovalState, int>> CountAssignedAsync(ReadScope scope)
    {
        var call = CountAssigned.With(scope.Person, InboxStore.LostPostsOf(scope));
        return (await database.ListAsync(call, row => (row.Enum<ApprovalState>(0), row.Int(1)))).ToDictionary();
    }

    public Call BuildAddCall(SigningRequest request) =>
        AddRequest.With(
            request.Id,
            request.Work.Case,
            request.Work.Item,
            request.Issuer,
            request.Signer,
            request.State,
            ContentOf(request)
        );

    public static Call BuildLinkCall(WorkItemKey work, string request, string digest) =>
        PutItem.With(work.Case, work.Item, request, digest);

    public Call BuildAnswerCall(SigningRequest answered) =>
        SetAnswer.With(answered.Id, answered.State, ContentOf(answered));

    private string ContentOf(SigningRequest request) =>
        database.Cipher.Encrypt(JsonSerializer.Serialize(request.Draft, CaseJson.Options));

    private static SigningRequest Read(Row row) =>
        new(
            row.Text(0),
            new(row.Case(1), row.Int(2)),
            row.Organisation(3),
            row.Person(4),
            row.Enum<ApprovalState>(5),
            JsonSerializer.Deserialize<SubmittedDraft>(row.DecryptedText(6), CaseJson.Options)!
        );
}
