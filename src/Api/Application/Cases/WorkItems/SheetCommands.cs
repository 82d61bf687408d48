using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.Guards;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>A submitted row of a shared sheet: its completion, or the date to which it is put off.</summary>
public sealed record SheetRowRequest(WorkItemKey Key, CompleteRequest? Completion, PutOffRequest? PutOff = null);

/// <summary>
/// Writes the rows of a shared sheet in order, each as an ordinary action in its own case. A refused row does not affect the others. A row
/// that is sent twice is done once. The rows are read together and share commits, so that thousands take seconds.
/// </summary>
[Singleton]
public sealed class SheetCommands(
    SheetStore sheets,
    CaseRunner runner,
    CaseDryRun dryRuns,
    WorkItemCommands taskCommands,
    WorkGuards guards,
    ViewContexts views
)
{
    /// <summary>Writes the rows. Returns the refusal of each row, or null if it was written.</summary>
    public async Task<IReadOnlyList<Refusal?>> WriteAsync(
        Viewer viewer,
        SheetKey sheet,
        IReadOnlyList<SheetRowRequest> rows
    )
    {
        var (refusals, commands) = await BuildCommandsAsync(viewer, sheet, rows);
        var written = await guards.WriteAsync(
            [.. commands.Select(command => (command.Case, command.Command))],
            views.Context(viewer, Language.Vietnamese),
            async guardRefusals =>
            {
                var allowed = commands.Where((_, index) => guardRefusals[index] is null).ToArray();
                var results = await runner.RunInOrderSkippingRefusedAsync([
                    .. allowed.Select(command => (command.Case.Id, command.Command)),
                ]);
                return commands
                    .Zip(guardRefusals)
                    .Where(pair => pair.Second is not null)
                    .Concat(allowed.Zip(results.Select(result => CaseCommands.Result(result).Refusal)));
            }
        );
        foreach (var (entry, refusal) in written)
            refusals[entry.At] = refusal;
        // these rows were done or claimed in the meantime; the single command reports what happened to each
        foreach (var index in IndexesOfRowsNotOnSheet(refusals, commands))
            refusals[index] = rows[index] is { PutOff: { } putOff } row
                ? (await taskCommands.PutOffAsync(viewer, row.Key, putOff)).Refusal
                : (await taskCommands.CompleteAsync(viewer, rows[index].Key, rows[index].Completion!)).Refusal;
        return refusals;
    }

    /// <summary>Returns why each row would be refused now, or null if it would be written. Changes nothing.</summary>
    public async Task<IReadOnlyList<Refusal?>> CheckAsync(
        Viewer viewer,
        SheetKey sheet,
        IReadOnlyList<SheetRowRequest> rows
    )
    {
        var (refusals, commands) = await BuildCommandsAsync(viewer, sheet, rows);
        (CaseState, Command)[] batch = [.. commands.Select(command => (command.Case, command.Command))];
        foreach (
            var (entry, engineRefusal, guardRefusal) in commands.Zip(
                await dryRuns.RefusalsOfAsync(batch),
                await guards.CheckAsync(batch, views.Context(viewer, Language.Vietnamese))
            )
        )
            refusals[entry.At] = engineRefusal ?? guardRefusal;
        foreach (var index in IndexesOfRowsNotOnSheet(refusals, commands))
            refusals[index] = Refusal.AlreadyDone;
        return refusals;
    }

    private async Task<(
        Refusal?[] Refusals,
        List<(int At, CaseState Case, Command Command)> Commands
    )> BuildCommandsAsync(Viewer viewer, SheetKey sheet, IReadOnlyList<SheetRowRequest> rows)
    {
        var open =
            rows.Count == 0
                ? []
                : (await sheets.ReadAsync(viewer.ForReads(), sheet)).ToDictionary(row => new WorkItemKey(
                    row.State.Id,
                    row.Item.Id
                ));
        var context = views.Context(viewer, Language.Vietnamese);
        var refusals = new Refusal?[rows.Count];
        var commands = new List<(int At, CaseState Case, Command Command)>(rows.Count);
        foreach (var (index, row) in rows.Index())
        {
            if (
                row.Completion is { } completion
                    && (refusals[index] = CompleteRequests.Validate(completion)) is not null
                || !open.TryGetValue(row.Key, out var found)
            )
                continue;
            var by = Actors.For(viewer, found.State, found.Item, context);
            Command command = row.PutOff is { } putOff
                ? WorkItemCommands.PutOffCommand(row.Key, putOff, by)
                : SavedPassages.AddTo(CompleteRequests.ToCommand(row.Key, row.Completion!, by), found);
            commands.Add((index, found.State, command));
        }
        return (refusals, commands);
    }

    /// <summary>Rows that are not on the sheet any more.</summary>
    private static int[] IndexesOfRowsNotOnSheet(
        Refusal?[] refusals,
        List<(int At, CaseState Case, Command Command)> commands
    ) =>
        [
            .. Enumerable
                .Range(0, refusals.Length)
                .Except(commands.Select(command => command.At))
                .Where(index => refusals[index] is null),
        ];
}
