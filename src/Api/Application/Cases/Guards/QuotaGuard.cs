using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Running;
using Procedures.Steps;
using Procedures.Votes.Grades;

namespace Procedures.Api.Application.Cases.Guards;

/// <summary>
/// Enforces the quota of a list wherever its rows are decided. The commands of one call may belong to several lists.
/// </summary>
[Singleton]
public sealed class QuotaGuard(QuotaLists lists, CaseDryRun dryRuns, NamedLocks locks, ViewContexts views)
{
    /// <summary>The code of the refusal of a row that is over the quota.</summary>
    public const string OverQuotaCode = "over-quota";

    /// <summary>Counts and writes under a lock, so that nobody else takes a place in the same list in between.</summary>
    /// <param name="write">receives the refusal of each command, or null if the command may be written</param>
    public async Task<T> WriteAsync<T>(
        IReadOnlyList<(CaseState Case, Command Command)> commands,
        ViewContext context,
        Func<IReadOnlyList<Refusal?>, Task<T>> write
    )
    {
        var rows = await GradeRowsAsync(commands);
        if (rows.Length == 0)
            return await write(new Refusal?[commands.Count]);
        // each lock holds a connection, so the lists of one organisation share a lock
        var lockNames = rows.Select(row => $"quota {row.List.Organisation}");
        return await locks.WithLocksAsync(lockNames, async () =>
            await write(await RefusalsAsync(commands, rows, context))
        );
    }

    /// <summary>Returns the quota's refusal for each command, or null if the quota allows the grade.</summary>
    public async Task<IReadOnlyList<Refusal?>> RefusalsOfAsync(
        IReadOnlyList<(CaseState Case, Command Command)> commands,
        ViewContext context
    ) => await RefusalsAsync(commands, await GradeRowsAsync(commands), context);

    /// <summary>Adjusts example values so that the quota accepts them.</summary>
    public async Task<JsonElement> FitExamplesAsync(
        JsonElement form,
        CaseState @case,
        WorkItem item,
        Actor by,
        ViewContext context
    )
    {
        if (
            !CountsTowardsQuota(@case, item)
            || (
                await FindOverQuotaAsync(await GradeRowsAsync([(0, new SheetDryRun(@case, item, by, form))]), context)
            ).Count == 0
        )
            return form;
        var examples = JsonNode.Parse(form.GetRawText())!;
        examples[GradedFields.Down] = true;
        return JsonSerializer.SerializeToElement(examples);
    }

    private bool CountsTowardsQuota(CaseState @case, WorkItem item) =>
        item is { Pending: null, Together: not null } && views.Definition(@case).Step(item.Step).HasQuota;

    private Task<GradedRow[]> GradeRowsAsync(IReadOnlyList<(CaseState Case, Command Command)> commands) =>
        GradeRowsAsync([
            .. from numbered in commands.Index()
            let completion = numbered.Item.Command as CompleteWorkItem
            let item = completion is null ? null : numbered.Item.Case.WorkItems.GetValueOrDefault(completion.WorkItem)
            where item is not null && CountsTowardsQuota(numbered.Item.Case, item)
            select (numbered.Index, new SheetDryRun(numbered.Item.Case, item, completion.By, completion.Data)),
        ]);

    /// <summary>Returns the rows as the engine grades them. A list is left out if none of its rows asks for a place that the quota can refuse.</summary>
    private async Task<GradedRow[]> GradeRowsAsync(IReadOnlyList<(int At, SheetDryRun DryRun)> requests)
    {
        if (requests.Count == 0)
            return [];
        var lines = await dryRuns.OfferLinesAsync([.. requests.Select(request => request.DryRun)]);
        GradedRow[] rows =
        [
            .. requests
                .Zip(lines)
                .Where(pair => pair.Second.Quota is not null)
                .Select(pair => new GradedRow(pair.First.At, pair.First.DryRun, pair.Second.Quota!)),
        ];
        var contested = rows.Where(row => row.AsksForPlace).Select(row => row.List).ToHashSet();
        return [.. rows.Where(row => contested.Contains(row.List))];
    }

    private async Task<Refusal?[]> RefusalsAsync(
        IReadOnlyList<(CaseState Case, Command Command)> commands,
        GradedRow[] rows,
        ViewContext context
    )
    {
        var refusals = new Refusal?[commands.Count];
        var over = await FindOverQuotaAsync(rows, context);
        if (over.Count == 0)
            return refusals;
        // a row's other errors are reported first; the row is refused either way, because an earlier row of the sheet may fix those errors
        foreach (
            var ((at, why), other) in over.Zip(
                await dryRuns.RefusalsOfAsync([.. over.Select(entry => commands[entry.At])])
            )
        )
            refusals[at] = other ?? Refusal.ForField(GradedFields.Down, OverQuotaCode, why);
        return refusals;
    }

    private async Task<List<(int At, Text Why)>> FindOverQuotaAsync(GradedRow[] rows, ViewContext context)
    {
        var over = new List<(int, Text)>();
        foreach (var list in rows.GroupBy(row => row.List))
            over.AddRange(await FindOverQuotaInListAsync([.. list], context));
        return over;
    }

    private async Task<List<(int At, Text Why)>> FindOverQuotaInListAsync(GradedRow[] rows, ViewContext context)
    {
        var over = new List<(int, Text)>();
        var others = await lists.OtherRowsAsync(
            rows[0].List,
            [.. rows.Select(row => row.Own)],
            rows[0].DryRun.By,
            context
        );
        foreach (
            var sameBallot in rows.Where(row => !others.ContainsKey(row.Own.Place)).GroupBy(row => row.Quota.Row.Ballot)
        )
        {
            if (sameBallot.FirstOrDefault(row => row.AsksForPlace) is not { DryRun: var dryRun, Quota: var quota })
                continue;
            if (
                (await dryRuns.OfferAsync(dryRun.Case, dryRun.Item.Id, dryRun.By, dryRun.Typed)).Sheet?.Ballot
                    is not { } ballot
                || ballot.Grades.SkipWhile(grade => grade.Id != quota.Grade).ToArray() is not [var best, _, ..]
            )
                continue;
            var rowsByKey = sameBallot.ToDictionary(row => $"{row.At}");
            var all = rowsByKey
                .Select(row =>
                    row.Value.Quota.Row with
                    {
                        Key = row.Key,
                        TakesNoPlace = QuotaLists.IsDowngraded(row.Value.DryRun.Typed),
                    }
                )
                .Concat(others.Values.Where(row => row.Ballot == sameBallot.Key));
            foreach (
                var group in QuotaCounting.Count(
                    quota.Cap,
                    [.. ballot.Grades.Select(grade => grade.Id)],
                    quota.Grade,
                    quota.Groups,
                    all,
                    ballot.Needed
                )
            )
                over.AddRange(
                    group
                        .Over.Concat(group.Tied)
                        .Select(key => rowsByKey[key])
                        .Where(row => row.AsksForPlace)
                        .Select(row => (row.At, group.Refusal(best.Short)!))
                );
        }
        return over;
    }

    /// <param name="At">the index of the command</param>
    private sealed record GradedRow(int At, SheetDryRun DryRun, OfferedQuota Quota)
    {
        public SheetKey List => DryRun.Item.Together!.Key with { On = null };
        public OwnRow Own =>
            new(new(DryRun.Case.Id, DryRun.Item.Id), DryRun.Item.Version, DryRun.Item.Step, Quota.Row.Ballot);
        public bool AsksForPlace =>
            Quota.Refuses && Quota.Row.Grade == Quota.Grade && !QuotaLists.IsDowngraded(DryRun.Typed);
    }
}
