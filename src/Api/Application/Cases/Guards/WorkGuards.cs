using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Guards;

/// <summary>
/// The rules for completing work that the engine cannot check, because they reach beyond one case. Completing a step, a
/// sheet, an agenda or a sitting, and issuing papers, all go through these checks. Each method returns the refusal of
/// each command, or null if it may be written.
/// </summary>
[Singleton]
public sealed class WorkGuards(CampaignPreview launches, ApprovalGuard approvals, QuotaGuard quota)
{
    /// <summary>Checks the commands of one act and writes them, while nobody else can take a place in their quotas.</summary>
    /// <param name="write">writes the commands that have no refusal</param>
    public async Task<T> WriteAsync<T>(
        IReadOnlyList<(CaseState Case, Command Command)> commands,
        ViewContext context,
        Func<IReadOnlyList<Refusal?>, Task<T>> write
    )
    {
        var refusals = await CheckEachAsync(commands, context, needsApproval: true);
        return await quota.WriteAsync(CommandsNotRefused(commands, refusals), context, quotaRefusals =>
            write(MergeRefusals(refusals, quotaRefusals))
        );
    }

    /// <summary>Says what <see cref="WriteAsync"/> would refuse now.</summary>
    public Task<IReadOnlyList<Refusal?>> CheckAsync(
        IReadOnlyList<(CaseState Case, Command Command)> commands,
        ViewContext context
    ) => CheckAsync(commands, context, needsApproval: true);

    /// <summary>
    /// Checks a form before its check-answers page is shown. Its paper is submitted to the signer there, so it needs no
    /// approval yet.
    /// </summary>
    public async Task<Refusal?> CheckBeforeApprovalAsync(CaseState @case, Command command, ViewContext context) =>
        (await CheckAsync([(@case, command)], context, needsApproval: false))[0];

    private async Task<IReadOnlyList<Refusal?>> CheckAsync(
        IReadOnlyList<(CaseState Case, Command Command)> commands,
        ViewContext context,
        bool needsApproval
    )
    {
        var refusals = await CheckEachAsync(commands, context, needsApproval);
        return MergeRefusals(refusals, await quota.RefusalsOfAsync(CommandsNotRefused(commands, refusals), context));
    }

    /// <summary>The guards that look at one command at a time. They come first, so that a refused command takes no place of a quota.</summary>
    private async Task<Refusal?[]> CheckEachAsync(
        IReadOnlyList<(CaseState Case, Command Command)> commands,
        ViewContext context,
        bool needsApproval
    )
    {
        Refusal?[] refusals = needsApproval
            ? [.. await approvals.RefusalsOfAsync(context.Viewer, commands)]
            : new Refusal?[commands.Count];
        foreach (var (index, (@case, command)) in commands.Index())
            refusals[index] ??= await launches.RefuseEmptyAsync(@case, command);
        return refusals;
    }

    private static (CaseState Case, Command Command)[] CommandsNotRefused(
        IReadOnlyList<(CaseState Case, Command Command)> commands,
        Refusal?[] refusals
    ) => [.. commands.Where((_, index) => refusals[index] is null)];

    /// <param name="laterRefusals">one answer for each command that has no refusal yet</param>
    private static Refusal?[] MergeRefusals(Refusal?[] refusals, IReadOnlyList<Refusal?> laterRefusals)
    {
        var answers = new Queue<Refusal?>(laterRefusals);
        return [.. refusals.Select(refusal => refusal ?? answers.Dequeue())];
    }
}
