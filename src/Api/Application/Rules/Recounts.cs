using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Rules;
using Procedures.Overrides;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Rules;

/// <summary>
/// Applies changes of the calendar and of the rules to the running deadlines. Each case gets its own command and a line in its history.
/// Recounting a case twice gives the same day, so this can run on several hosts at once, or continue after a crash.
/// A change is marked as done only when none of its cases has failed.
/// </summary>
[Singleton]
public sealed class Recounts(
    CalendarStore calendars,
    DeadlineMoves calendarMoves,
    OverrideImpactStore ruleMoves,
    SettingStore settings,
    ReferenceDataCache referenceData,
    PaperEditionStore editions,
    CaseRecounts caseRecounts,
    CaseClock clock
) : IDisposable
{
    private const int BatchSize = 100;
    private const string NewFilesReason = "Lịch làm việc được cập nhật";

    private const string NewRulesReason = "Bản cập nhật của hệ thống sửa thời hạn theo quy định";

    /// <summary>The setting that holds the edition of the shipped rules by which all deadlines are counted.</summary>
    private const string CountedEditionSetting = "rules-followed";

    /// <summary>The setting that holds the number of the last override up to which all deadlines are recounted.</summary>
    private const string LastRecountedSetting = "own-followed";

    /// <summary>The setting that names the files and the engine with which all deadlines were last compared.</summary>
    private const string ComparedSetting = "calendar-followed";

    private readonly SemaphoreSlim oneAtATime = new(1);
    private bool hasComparedFiles;

    /// <summary>Applies every unfinished change and returns how many cases were recounted.</summary>
    /// <exception cref="InvalidOperationException">Some cases failed. All others are recounted, and the next run tries these again.</exception>
    public async Task<int> RunAsync(CancellationToken cancel = default)
    {
        await oneAtATime.WaitAsync(cancel);
        try
        {
            var round = new Round(cancel);
            // This comes first, because any other recount would apply the new rules under its own reason
            await ApplyShippedRulesAsync(round);
            var changes = await calendars.RunningAsync(cancel);
            foreach (var change in changes)
                await ApplyCalendarChangeAsync(change, round);
            await ApplyOverridesAsync(round);
            hasComparedFiles = hasComparedFiles || await ApplyCalendarFilesAsync(changes, round);
            round.ThrowIfAnyFailed();
            return round.Recounted;
        }
        finally
        {
            oneAtATime.Release();
        }
    }

    public void Dispose() => oneAtATime.Dispose();

    private async Task ApplyShippedRulesAsync(Round round)
    {
        var edition = editions.Current.Name;
        if (await settings.GetAsync(CountedEditionSetting, round.Cancel) == edition)
            return;
        var current = await referenceData.RefreshAsync(round.Cancel);
        var durations = current
            .Rules.All.Where(rule => rule.Content is DurationRule)
            .Select(rule => rule.Id)
            .ToHashSet();
        var moves = await ruleMoves.MovesAsync(current, durations, DateOnly.MinValue, clock.Today, round.Cancel);
        // If a deadline moved but kept its length, the calendar moved it. Those are recounted later.
        var cases = moves.Where(move => move.HasNewLength).Select(move => move.Case);
        if (await RecountAllAsync(cases, RecountCommand(NewRulesReason) with { IsCorrection = true }, round))
            await settings.SetAsync(CountedEditionSetting, edition, round.Cancel);
    }

    private async Task ApplyCalendarChangeAsync(StoredCalendarChange change, Round round)
    {
        var tried = new HashSet<CaseId>();
        var failed = new HashSet<CaseId>();
        var visibleRemaining = new HashSet<CaseId>();
        DateOnly? onlyDay = change.MayCoverYear ? null : change.Day;
        // Look again after each pass, because a command may have written with the old calendar meanwhile.
        while (true)
        {
            var current = await referenceData.RefreshAsync(round.Cancel);
            var moves = await calendarMoves.FindAsync(current, change.Organisation, onlyDay, round.Cancel);
            var untried = moves.Where(move => !tried.Contains(move.Case)).ToList();
            if (untried.Count == 0)
                break;
            visibleRemaining.UnionWith(untried.Where(move => !move.IsHidden).Select(move => move.Case));
            foreach (var batch in untried.Select(move => move.Case).Distinct().Chunk(BatchSize))
            {
                failed.UnionWith(await RecountAsync(batch, RecountCommand(change.Words.Vi), round));
                tried.UnionWith(batch);
                visibleRemaining.ExceptWith(batch.Except(failed));
                await calendars.SaveProgressAsync(change.Id, visibleRemaining.Count, done: false, round.Cancel);
            }
        }
        // Also recount the deadlines that do not move, so that they no longer say "provisional".
        if (change.MayCoverYear)
        {
            var casesInYear = await calendars.FindCasesCountingInAsync(change.Day.Year, round.Cancel);
            failed.UnionWith(await RecountAsync(casesInYear.Except(tried), RecountCommand(change.Words.Vi), round));
        }
        round.Recounted += tried.Count;
        if (failed.Count == 0)
            await calendars.SaveProgressAsync(change.Id, casesLeft: 0, done: true, round.Cancel);
    }

    private async Task ApplyOverridesAsync(Round round)
    {
        var current = await referenceData.RefreshAsync(round.Cancel);
        var stored = await settings.GetAsync(LastRecountedSetting, round.Cancel);
        var lastRecounted = int.TryParse(stored, CultureInfo.InvariantCulture, out var number) ? number : 0;
        var lastSucceeded = lastRecounted;
        var allSucceeded = true;
        foreach (var entry in current.Overrides.Entries.Where(entry => entry.Number > lastRecounted))
        {
            if (OverrideKinds.Find(entry.Kind) is { } kind && kind.DeadlineRuleOf(entry.Key) is { } rule)
            {
                var description = entry.Content is { } content
                    ? kind.DescribeContent(entry.Key, content, current.ContextOn(clock.Today)).Vi
                    : rule;
                var moves = await ruleMoves.MovesAsync(current, [rule], entry.From, clock.Today, round.Cancel);
                allSucceeded &= await RecountAllAsync(
                    moves.Select(move => move.Case),
                    RecountCommand($"Quy định mới: {description}"),
                    round
                );
            }
            if (allSucceeded)
                lastSucceeded = entry.Number;
        }
        if (lastSucceeded != lastRecounted)
            await settings.SetAsync(
                LastRecountedSetting,
                lastSucceeded.ToString(CultureInfo.InvariantCulture),
                round.Cancel
            );
    }

    /// <summary>
    /// After an upgrade or a restore, the stored due days may have been counted with other calendar files.
    /// Comparing them asks the engine about thousands of cases, so only the first start with these files does it.
    /// </summary>
    private async Task<bool> ApplyCalendarFilesAsync(IEnumerable<StoredCalendarChange> applied, Round round)
    {
        var fingerprint =
            $"{referenceData.CalendarDigest} {editions.Current.Name} {typeof(Engine).Module.ModuleVersionId}";
        if (await settings.GetAsync(ComparedSetting, round.Cancel) == fingerprint)
            return true;
        var moves = await calendarMoves.FindAsync(referenceData.Current, organisation: null, day: null, round.Cancel);
        // a change that was entered meanwhile comes first, under its own reason
        var running = await calendars.RunningAsync(round.Cancel);
        if (running.ExceptBy(applied.Select(change => change.Id), change => change.Id).Any())
            return false;
        // Skip the cases that have just failed. They must be retried with the reason of their own change.
        var cases = moves.Select(move => move.Case).Except(round.Failed);
        if (!await RecountAllAsync(cases, RecountCommand(NewFilesReason), round) || round.Failed.Count > 0)
            return false;
        await settings.SetAsync(ComparedSetting, fingerprint, round.Cancel);
        return true;
    }

    private static RecountDeadlines RecountCommand(string reason) => new(reason) { By = Actor.Clock };

    /// <returns>whether no case has failed</returns>
    private async Task<bool> RecountAllAsync(IEnumerable<CaseId> cases, RecountDeadlines recount, Round round)
    {
        var distinct = cases.ToHashSet();
        round.Recounted += distinct.Count;
        var failed = await RecountAsync(distinct, recount, round);
        return failed.Count == 0;
    }

    /// <returns>the cases that failed</returns>
    private async Task<IReadOnlyList<CaseId>> RecountAsync(
        IEnumerable<CaseId> cases,
        RecountDeadlines recount,
        Round round
    )
    {
        var failed = await caseRecounts.RunAsync(cases, recount, round.Cancel);
        round.Failed.UnionWith(failed);
        return failed;
    }

    private sealed class Round(CancellationToken cancel)
    {
        private const int MaxCasesInMessage = 10;

        public CancellationToken Cancel => cancel;
        public int Recounted { get; set; }
        public HashSet<CaseId> Failed { get; } = [];

        public void ThrowIfAnyFailed()
        {
            if (Failed.Count == 0)
                return;
            var named = string.Join(", ", Failed.Take(MaxCasesInMessage));
            throw new InvalidOperationException(
                $"Cases whose deadlines could not be recalculated ({Failed.Count}): {named}"
            );
        }
    }
}
