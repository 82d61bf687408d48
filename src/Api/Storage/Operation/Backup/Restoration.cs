using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.Encryption;
using Procedures.Api.Storage.Papers;

namespace Procedures.Api.Storage.Operation.Backup;

/// <summary>What a restore found out about the changes since its backup was made.</summary>
/// <param name="IsComplete">false if numbers and lock-outs of that time may be missing</param>
/// <param name="Source">the name of the latest set-aside database that was read</param>
/// <param name="ReservedNumbers">how many numbers of papers were taken from there</param>
public sealed record RestoreOutcome(bool IsComplete, string? Source, int ReservedNumbers);

/// <summary>Restores a backup so that no number is repeated and no access is revived.</summary>
public sealed class Restoration(
    IDatabase database,
    Backups backups,
    DatabaseKey key,
    CaseClock clock,
    IConfiguration configuration
)
{
    private static readonly Statement DropSetting = new("delete from settings where name = $1:text");
    private static readonly Statement CountPersons = new("select count(*) from persons");
    private static readonly Statement SkipCaseNumbers = new(
        """
        insert into case_numbers (prefix, year, last) values ($1:text, $2:int, $3:int)
        on conflict (prefix, year) do update set last = case_numbers.last + $3
        """
    );

    private readonly IStore store = (IStore)database;

    /// <summary>
    /// Carries access and numbers over into a copy before that copy becomes the database, so an interruption cannot
    /// leave the work half done.
    /// </summary>
    /// <param name="isMove">the operator says that nothing was done after the backup</param>
    public async Task<RestoreOutcome> RestoreAsync(string file, bool isMove)
    {
        var setAside = await FindSetAsideAsync();
        RestoreOutcome? outcome = null;
        await backups.RestoreAsync(file, async copy => outcome = await CarryOverAsync(copy, setAside, isMove, true));
        await MarkUsedAsync(setAside);
        return outcome!;
    }

    /// <summary>
    /// Carries access and numbers over into a database that an earlier program has restored. It stays in that program's
    /// format.
    /// </summary>
    public async Task<RestoreOutcome> CarryOverAsync()
    {
        await store.ClaimAsync();
        var setAside = await FindSetAsideAsync();
        var outcome = await CarryOverAsync(store, setAside, isMove: false, canAsk: false);
        await MarkUsedAsync(setAside);
        return outcome;
    }

    /// <summary>
    /// The last case number that was used is unknown. So the counters skip more numbers than the lost work is likely to
    /// have used: a campaign over every member, and a thousand more cases.
    /// </summary>
    public async Task<Call[]> BuildSkipCaseNumberCallsAsync(IEnumerable<string> prefixes)
    {
        const int Margin = 1000;
        var persons = (int)await database.SingleAsync(CountPersons.With(), row => row.Long(0));
        var skipped = (persons / Margin + 2) * Margin;
        return [.. prefixes.Distinct().Select(prefix => SkipCaseNumbers.With(prefix, clock.Today.Year, skipped))];
    }

    /// <param name="canAsk">the program that will run is able to ask people to confirm access and paper numbers</param>
    private async Task<RestoreOutcome> CarryOverAsync(
        IStore target,
        SetAsideDatabase[] setAside,
        bool isMove,
        bool canAsk
    )
    {
        var restored = await LastingFacts.ReadAsync(target);
        var (later, source, hasLatest) = await ReadLaterAsync(restored, setAside);
        var isComplete = hasLatest || isMove || restored.Settings.ContainsKey(TestCopy.Setting);
        var numbers = new NumberCarryover(restored, later, clock.Today);
        var questions = (later.LastOrDefault() ?? restored).Questions;
        Call[] questionCalls = isComplete
            ? [.. questions.Select(question => SettingStore.BuildSetCall(question.Key, question.Value))]
            : [ClosedSignIn.BuildCloseCall(clock.Today), UnconfirmedBooks.BuildAskCall(clock.Today)];
        await target.WriteAsync([
            .. new AccessCarryover(restored, later, isComplete, [key.Value, key.Old]).Calls(),
            .. numbers.Calls(),
            DropSetting.With(TestCopy.Setting),
            .. restored.Questions.Select(question => DropSetting.With(question.Key)),
            .. isComplete || canAsk ? questionCalls : [],
        ]);
        return new(isComplete, source, numbers.LostPapers.Count);
    }

    /// <summary>
    /// An office that has restored twice has two set-aside databases, and each may hold data that the other lacks.
    /// </summary>
    private static async Task<(List<LastingFacts> Later, string? Source, bool HasLatest)> ReadLaterAsync(
        LastingFacts restored,
        SetAsideDatabase[] setAside
    )
    {
        List<LastingFacts> later = [];
        string? source = null;
        var hasLatest = false;
        foreach (var candidate in setAside.Where(found => found.Until >= restored.LastRun))
        {
            if (await candidate.TryReadAsync() is not { } facts)
                hasLatest = false;
            else if (facts.IsSameInstallationAs(restored))
            {
                later.Add(facts);
                source = candidate.Name;
                hasLatest = !candidate.IsUsed;
            }
        }
        return (later, source, hasLatest);
    }

    private Task<SetAsideDatabase[]> FindSetAsideAsync() =>
        SetAsideDatabase.FindAsync(store, configuration["Database:Sqlite"]);

    private static async Task MarkUsedAsync(SetAsideDatabase[] setAside)
    {
        foreach (var database in setAside.Where(found => !found.IsUsed))
            await database.MarkUsedAsync();
    }
}
