using System.Runtime.CompilerServices;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.SetAside;
using Procedures.Api.Storage.Reminders.Timers;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Occasions;

/// <summary>
/// Opens the cases that the register calls for, every morning at six. For each procedure with a daily start, it opens a case for every
/// member who meets the condition and whose day has come. It opens one case per member for each combination of the
/// values that the procedure names. This
/// includes imported members and those whose day passed while the host was down. <see cref="PeriodOpenings"/> opens recurring cases.
/// Nothing is opened before a procedure's first day (<see cref="ProcedureUse.FirstDayOf"/>), if it has none, or where it is not in use.
/// </summary>
[Singleton]
public sealed class DailyOpenings(
    CaseRunner runner,
    ReferenceDataCache referenceData,
    DueWorkStore reads,
    ScheduleStore schedules,
    PeriodOpenings periods,
    SuggestionFinder suggestionFinder,
    Quarantine quarantine,
    ILogger<DailyOpenings> log
)
{
    internal const string ScheduleName = "daily-openings";
    private const int BatchSize = 500;
    private static readonly TimeSpan Morning = TimeSpan.FromHours(6);

    /// <summary>Returns the time of the next run. Null before the first run, which is due at once.</summary>
    public Task<Instant?> NextRunAsync(CancellationToken cancel = default) =>
        schedules.NextDueAsync(ScheduleName, cancel);

    /// <summary>Opens the cases that are due and returns their number; 0 if it is not yet time.</summary>
    public Task<int> RunDueAsync(Instant now, CancellationToken cancel = default) => RunDueAsync(now, now.Day, cancel);

    /// <summary>
    /// Opens the cases that are due while the clock is being moved forward to the day <paramref name="goal"/>.
    /// </summary>
    public async Task<int> RunDueAsync(Instant now, DateOnly goal, CancellationToken cancel)
    {
        var due = await NextRunAsync(cancel);
        if (due > now)
            return await RetryAsync(now, cancel);
        var current = await referenceData.RefreshAsync(cancel);
        var procedures = current.Definitions.Published;
        var opened = await OpenAllAsync(procedures, current, now, cancel);
        if (ShouldFindSuggestions(now.Day, goal))
            await SuggestAsync(procedures, now, cancel);
        if (opened >= BatchSize)
            await reads.UpdateStatisticsAsync(cancel);
        // Move the schedule last. If the host dies earlier, the run is repeated, and the database keys prevent duplicate cases.
        var thisMorning = Instant.StartOf(now.Day) + Morning;
        var next = now < thisMorning ? thisMorning : Instant.StartOf(now.Day.AddDays(1)) + Morning;
        if (due is { } previousDue)
            await schedules.MoveAsync(ScheduleName, previousDue, next, cancel);
        else
            await schedules.AddAsync(ScheduleName, next, cancel);
        return opened;
    }

    /// <summary>
    /// Retries the procedures that failed in the morning run, so that they do not wait for the next morning.
    /// </summary>
    private async Task<int> RetryAsync(Instant now, CancellationToken cancel)
    {
        if (await quarantine.KeysDueForRetryAsync(WorkKind.Openings, cancel) is not [_, ..] failed)
            return 0;
        var current = await referenceData.RefreshAsync(cancel);
        var procedures = current.Definitions.Published.Where(definition => failed.Contains(definition.Id));
        return await OpenAllAsync(procedures, current, now, cancel);
    }

    private async Task<int> OpenAllAsync(
        IEnumerable<Definition> procedures,
        ReferenceData current,
        Instant now,
        CancellationToken cancel
    )
    {
        var opened = 0;
        var opening = new Batches<Definition>(
            WorkKind.Openings,
            definition => definition.Id,
            batch => OpenDueAsync(batch[0])
        );
        await quarantine.RunAsync(opening, procedures.Where(definition => definition.Start.OpensByItself), cancel);
        return opened;

        async Task OpenDueAsync(Definition definition)
        {
            var firstDay = current.InUse.FirstDayOf(definition.Id, now.Day);
            if (firstDay is null || firstDay.EarliestDay() > now.Day)
                return;
            if (definition.Start.Daily is { } daily)
                opened += await OpenAsync(definition, daily, firstDay, current, now.Day, cancel);
            if (definition.Start.Openings.Any(start => start.Suggest is null))
                opened += await periods.RunAsync(definition, firstDay, now, cancel);
        }
    }

    /// <summary>
    /// Finding suggestions reads the whole register, and nobody sees them while the clock is being moved. So a clock that is more than a
    /// week from its goal looks for them only on Mondays.
    /// </summary>
    private static bool ShouldFindSuggestions(DateOnly today, DateOnly goal) =>
        today.DayOfWeek == DayOfWeek.Monday || goal <= today.AddDays(7);

    /// <summary>Suggestions need no first day, because they are optional and so surprise nobody.</summary>
    private async Task SuggestAsync(IEnumerable<Definition> procedures, Instant now, CancellationToken cancel)
    {
        var suggesting = new Batches<Definition>(
            WorkKind.Openings,
            definition => $"suggestions of {definition.Id}",
            batch => suggestionFinder.RunAsync(batch[0], now, cancel)
        );
        var withSuggestions = procedures.Where(definition =>
            definition.Start.Openings.Any(opening => opening.Suggest is not null)
        );
        await quarantine.RunAsync(suggesting, withSuggestions, cancel);
    }

    /// <summary>Counts the cases that a procedure would open on the morning of a day, with the register as it is now.</summary>
    /// <param name="firstDay">null: the whole province begins on that day</param>
    public async Task<int> ForecastAsync(
        Definition definition,
        DateOnly day,
        FirstDay? firstDay = null,
        CancellationToken cancel = default
    )
    {
        firstDay ??= new FirstDay(day);
        var count = definition.Start.Openings.All(opening => opening.Suggest is not null)
            ? 0
            : await periods.CountAsync(definition, firstDay, day, cancel);
        if (definition.Start.Daily is not { } daily)
            return count;
        var current = await referenceData.RefreshAsync(cancel);
        return count + await DueMembersAsync(definition, daily, firstDay, current, day, cancel).CountAsync(cancel);
    }

    private async IAsyncEnumerable<MemberRecord> DueMembersAsync(
        Definition definition,
        DailyStart daily,
        FirstDay firstDay,
        ReferenceData current,
        DateOnly today,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        await foreach (
            var record in reads.MembersWithoutOpenCaseAsync(
                definition.Id,
                DailyOpening.StateRequiredBy(daily.Members),
                today,
                cancel
            )
        )
        {
            var takesPart = firstDay.Opens(record.Cell, period: null, current.Directory, today);
            if (takesPart && await IsDueAsync(definition, daily, record, current, today, cancel))
                yield return record;
        }
    }

    private async Task<int> OpenAsync(
        Definition definition,
        DailyStart daily,
        FirstDay firstDay,
        ReferenceData current,
        DateOnly today,
        CancellationToken cancel
    )
    {
        var opened = 0;
        var commands = DueMembersAsync(definition, daily, firstDay, current, today, cancel)
            .Select(member => new OpenCase(CaseIds.New(), member.Cell, SubjectValues.ToSubject(member), CaseJson.Empty)
            {
                By = Actor.Clock,
            });
        await foreach (var batch in commands.Chunk(BatchSize))
            opened += await OpenAsync(definition, [.. batch], cancel);
        return opened;
    }

    private async Task<bool> IsDueAsync(
        Definition definition,
        DailyStart daily,
        MemberRecord record,
        ReferenceData current,
        DateOnly today,
        CancellationToken cancel
    )
    {
        var subject = SubjectValues.ToSubject(record);
        var values = new SubjectValues(subject, current, today);
        if (!daily.Members.Holds(values) || daily.On.Evaluate(values).Day is not { } day || day > today)
            return false;
        if (daily.Once.IsDefault)
            return true;
        var earlier = await reads.SubjectsOfAsync(definition.Id, record.Id, cancel);
        return !earlier.Any(past =>
            daily.Once.All(path =>
                AreEqual(values.GetValue(path), new SubjectValues(past, current, today).GetValue(path))
            )
        );
    }

    private async Task<int> OpenAsync(Definition definition, List<OpenCase> batch, CancellationToken cancel)
    {
        var opened = 0;
        foreach (var (result, command) in (await runner.OpenManyAsync(definition.Id, batch, cancel)).Zip(batch))
        {
            if (result is RunResult.Done)
                opened++;
            // an existing case is normal and is not logged; an administrator may want to know of any other refusal
            else if (result is RunResult.Refused { Other: null } refused)
                log.LogWarning(
                    "No case of {Procedure} was opened for person {Person} in organisation {Organisation}: {Reason}",
                    definition.Id,
                    command.Subject.Person,
                    command.Organisation,
                    refused.Refusal.Sentence.En
                );
        }
        return opened;
    }

    private static bool AreEqual(Value a, Value b) => a.Print() == b.Print();
}
