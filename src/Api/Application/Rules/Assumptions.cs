using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Overrides;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Rules;

/// <summary>A quorum, a threshold or another value that decides outcomes, and that no text confirms.</summary>
/// <param name="Id">names this version of the value; send it in <c>accept</c></param>
/// <param name="Rule">the id of the rule</param>
/// <param name="Words">what the value says</param>
/// <param name="AcceptedBy">null: nobody has accepted it yet</param>
public sealed record AssumptionView(string Id, string Rule, string Words, string? AcceptedBy, DateOnly? AcceptedOn)
{
    /// <summary>What a regulation leaves open, and this value answers; null: there is no such question.</summary>
    public string? Question { get; init; }
}

/// <summary>
/// Finds the assumed values that decide outcomes, and records who accepts them. These are the shares that a workflow uses, the
/// counts and choices that its votes and elections use, and the answers to open questions. An override is the office's own decision, so it needs no acceptance.
/// </summary>
[Singleton]
public sealed class Assumptions(
    IDatabase database,
    ReferenceDataCache referenceData,
    OverrideUses uses,
    OpenQuestions questions,
    CaseClock clock
)
{
    public static readonly AuditAct Act = new("assumption-accepted", (row, _) =>
        new($"Chấp nhận giá trị giả định: {row.OtherName}.", $"Accepted an assumed value: {row.OtherName}.")
    );

    private static readonly Refusal NotAssumed = Refusal.Invalid(
        "accept",
        "Có giá trị không còn là giả định đang áp dụng. Đề nghị xem lại danh sách rồi chấp nhận lại.",
        "One of these is not an assumed value in force. Review the list and accept again."
    );

    /// <summary>Lists the values of the procedures that are switched on somewhere, now or from a date.</summary>
    public Task<AssumptionView[]> InUseAsync(Language language)
    {
        var current = referenceData.Current;
        var inUse = current.Definitions.Published.Where(definition =>
            current.Switchboard.Get(definition.Topic).IsOnSomewhere
        );
        return ListAsync(inUse.Select(definition => definition.Id), language);
    }

    public async Task<AssumptionView[]> ListAsync(IEnumerable<string> procedures, Language language)
    {
        var chosen = procedures.ToHashSet();
        var accepted = new Dictionary<string, Acceptance>();
        await database.ReadAsync(CancellationToken.None, AcceptanceStore.BuildReadQuery(accepted));
        var found = new List<AssumptionView>();
        foreach (var value in Candidates())
        {
            var usingProcedures = await uses.ListAsync(OverrideKinds.Find(OverrideKinds.Rule)!, value.Id);
            if (!usingProcedures.Any(use => chosen.Contains(use.Definition.Id) && DecidesOutcome(value, use)))
                continue;
            var acceptance = accepted.GetValueOrDefault(value.Recorded);
            found.Add(
                new(value.Recorded, value.Id, Describe(value).In(language), acceptance?.Name, acceptance?.On)
                {
                    Question = questions.AnsweredBy(value.Id)?.In(language),
                }
            );
        }
        return [.. found.OrderBy(value => value.Question is null)];
    }

    /// <param name="ids">see <see cref="AssumptionView.Id"/></param>
    public async Task<Refusal?> AcceptAsync(ActingUser by, IReadOnlyList<string> ids)
    {
        if (!by.Administrator)
            return Refusal.NotAllowed;
        if (ids.Count == 0)
            return Refusal.ForField(
                "accept",
                "missing",
                new("Đề nghị nêu giá trị cần chấp nhận.", "Name the values to accept.")
            );
        await referenceData.RefreshAsync();
        if (Check(ids) is { } refusal)
            return refusal;
        await database.RunAsync(
            async transaction =>
            {
                await AuditLog.LockAsync(transaction);
                if (await BuildAcceptCallsAsync(transaction, by, ids) is [_, ..] calls)
                    await transaction.CommitAsync(calls);
                return true;
            },
            alone: true
        );
        return null;
    }

    internal Refusal? Check(IReadOnlyList<string>? ids) =>
        ids?.Except(Candidates().Select(value => value.Recorded)).Any() == true ? NotAssumed : null;

    /// <summary>Returns the calls that record the acceptances. A value that is already accepted is skipped.</summary>
    /// <param name="transaction">must already hold the lock on the audit log</param>
    internal async Task<Call[]> BuildAcceptCallsAsync(
        ITransaction transaction,
        ActingUser by,
        IReadOnlyList<string>? ids
    )
    {
        if (ids is null or [])
            return [];
        var accepted = new Dictionary<string, Acceptance>();
        await transaction.ReadAsync(AcceptanceStore.BuildReadQuery(accepted));
        var now = clock.Now;
        var calls = new List<Call>();
        foreach (var value in Candidates().IntersectBy(ids.Except(accepted.Keys), value => value.Recorded))
        {
            var entry = new AuditLogEntry(Other: Describe(value).Vi, Detail: value.Recorded);
            calls.Add(AcceptanceStore.BuildAddCall(value.Recorded, new(by.Person, by.Name, now.Day)));
            calls.Add(await AuditLog.BuildAddCallsAsync(transaction, now, by.Person, by.Name, Act, entry));
        }
        return [.. calls];
    }

    /// <summary>The shipped values that are assumed, in force today, and of a kind that can decide an outcome.</summary>
    private IEnumerable<RuleValue> Candidates()
    {
        var current = referenceData.Current;
        var today = clock.Today;
        return current.Shipped.Rules.All.Where(value =>
            value.State == Confidence.Assumed
            && (value.Content is ThresholdRule or CapRule or CountRule or FlagRule || IsAnswer(value))
            && current.Rules.TryAt(value.Id, today, out var inForce, current.Province)
            && (inForce.Recorded, inForce.Scope) == (value.Recorded, value.Scope)
        );
    }

    private bool IsAnswer(RuleValue value) => questions.AnsweredBy(value.Id) is not null;

    /// <summary>
    /// The text of a yes-or-no rule describes only the "yes", so the answer to an open question is appended.
    /// </summary>
    private Text Describe(RuleValue value) =>
        value is { Content: FlagRule, Short: { } answer } && IsAnswer(value)
            ? new($"{value.Vi}: {answer.Vi}", $"{value.En}: {answer.En}")
            : new(value.Vi, value.En);

    private bool DecidesOutcome(RuleValue value, UsingProcedure use) =>
        value.Content is ThresholdRule or CapRule
        || IsAnswer(value)
        || use.Steps.Any(step => use.Definition.Nodes.GetValueOrDefault(step) is Vote or GradedVote or Election);
}
