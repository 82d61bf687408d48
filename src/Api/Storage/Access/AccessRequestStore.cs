using Procedures.Api.Storage.Database;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Access;

/// <summary>Describes to the approver what an action would change.</summary>
/// <param name="Place">the approver must hold a post here or above</param>
/// <param name="Concerned">the people whose account, post or address changes; they are notified and cannot approve it</param>
public sealed record AccessChange(
    Text Title,
    ImmutableArray<Text> Lines,
    OrganisationId Place,
    ImmutableArray<PersonId> Concerned
)
{
    /// <summary>A hash of content that the lines only sum up, such as a workflow.</summary>
    public string? Fingerprint { get; init; }

    /// <summary>Where each person concerned will work. Null if their current posts already show where.</summary>
    public IReadOnlyList<OrganisationId>? Workplaces { get; init; }

    public string ToJson() => JsonSerializer.Serialize(this, CaseJson.Options);
}

public enum AccessRequestState
{
    Waiting,
    Approved,
    Declined,
    Withdrawn,
}

/// <summary>An act that waits, or has waited, for a second person.</summary>
public sealed record AccessRequest(int Number, Instant At, PersonId By, string ByName, AccessChange Change)
{
    public AccessRequestState State { get; init; } = AccessRequestState.Waiting;
    public Instant? AnsweredAt { get; init; }
    public string? AnsweredByName { get; init; }
    public string? Reason { get; init; }
}

[Singleton]
public sealed class AccessRequestStore(IDatabase database)
{
    private const string Select =
        "select number, at, asked_by, asked_by_name, summary, state, answered_at, answered_by_name, reason from access_requests";

    private static readonly Statement ReadOne = new($"{Select} where number = $1:int");
    private static readonly Statement ReadRecent = new($"{Select} where answered_at is null or answered_at >= $1:long");
    private static readonly Statement ReadAct = new("select act from access_requests where number = $1:int");
    private static readonly Statement ReadWaitingActs = new(
        "select act from access_requests where answered_at is null"
    );
    private static readonly Statement ReadAny = new("select 1 from access_requests limit 1");
    private static readonly Statement ReadSame = new(
        "select number from access_requests where answered_at is null and asked_by = $1:int and act = $2:text and summary = $3:text"
    );
    private static readonly Statement Insert = new(
        "insert into access_requests (number, at, asked_by, asked_by_name, act, summary, state) values ($1:int, $2:long, $3:int, $4:text, $5:text, $6:text, $7:text)"
    );
    private static readonly Statement Answer = new(
        "update access_requests set state = $2:text, answered_at = $3:long, answered_by_name = $4:text, reason = $5:text where number = $1:int and answered_at is null"
    );

    // ended posts count too: the two-person rule stays in force after they end
    private static readonly Statement ReadAnyApprover = new(
        $"""
        select 1 from positions p join accounts a on a.person = p.person
        where p.role in ('{Roles.CommitteeSecretary}', '{Roles.InspectionHead}') and not a.one_time limit 1
        """
    );

    /// <summary>Checks whether a secretary or inspection head has ever taken over an account, or any request was ever made.</summary>
    public async Task<bool> HasTwoPersonRuleBegunAsync() =>
        await database.AnyAsync(ReadAny.With()) || await database.AnyAsync(ReadAnyApprover.With());

    public async Task<AccessRequest?> FindAsync(int number) =>
        (await database.ListAsync(ReadOne.With(number), Read)).SingleOrDefault();

    /// <summary>Returns all waiting requests, and those answered since that moment.</summary>
    public Task<List<AccessRequest>> RecentAsync(Instant since) => database.ListAsync(ReadRecent.With(since), Read);

    public Task<List<string>> WaitingActsAsync() => database.ListAsync(ReadWaitingActs.With(), row => row.Text(0));

    public Task<string> ActAsync(int number) => database.SingleAsync(ReadAct.With(number), row => row.Text(0));

    /// <summary>Returns the number of an identical request that is already waiting, if any.</summary>
    public static async Task<int?> FindSameAsync(ITransaction transaction, AccessRequest request, string act) =>
        (
            await transaction.ListAsync(ReadSame.With(request.By, act, request.Change.ToJson()), row =>
                row.IntOrNull(0)
            )
        ).FirstOrDefault();

    public static Call BuildAddCall(AccessRequest request, string act) =>
        Insert.With(
            request.Number,
            request.At,
            request.By,
            request.ByName,
            act,
            request.Change.ToJson(),
            request.State
        );

    /// <summary>Touches no row when somebody has answered already.</summary>
    public static Call BuildAnswerCall(AccessRequest answered) =>
        Answer.With(answered.Number, answered.State, answered.AnsweredAt, answered.AnsweredByName, answered.Reason);

    private static AccessRequest Read(Row row) =>
        new(
            row.Int(0),
            row.Instant(1),
            row.Person(2),
            row.Text(3),
            JsonSerializer.Deserialize<AccessChange>(row.Text(4), CaseJson.Options)!
        )
        {
            State = row.Enum<AccessRequestState>(5),
            AnsweredAt = row.InstantOrNull(6),
            AnsweredByName = row.TextOrNull(7),
            Reason = row.TextOrNull(8),
        };
}
