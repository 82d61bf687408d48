using System.Globalization;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Mail;
using Procedures.Api.Application.Timers;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Host.Demo;

/// <summary>
/// The months before a lived-in demo's first day. The case clock goes through them day by day: what is due runs, officials open cases and do their steps. No
/// row is written by hand, so that every history, deadline, reminder and mail is what the same days would have left in an office.
/// </summary>
/// <remarks>The settings keep the day that has been reached. Each day asks only how the cases stand, so a host that was stopped carries on where it was.</remarks>
internal sealed class DemoPast(
    OpenCaseStore cases,
    IDatabase database,
    CaseClock clock,
    SettingStore settings,
    ReferenceDataCache register,
    Views views,
    DemoHand hand,
    DueWork due,
    IEnumerable<IPassingDays> others,
    OutboxSender outbox,
    UserCommands users,
    ILogger<DemoPast> log
)
{
    /// <summary>How many days before the demo's first the past begins.</summary>
    public const int Days = 80;
    private const int AbsenceNoted = 5;

    // so many working days before the first, the province begins a campaign that is still running then
    private const int CampaignOpened = 12;
    private const string CampaignProcedure = "dissemination";

    private const string Setting = "demo-past";
    private const string Whole = "whole";
    private static readonly TimeSpan Morning = TimeSpan.FromHours(8);
    private static readonly TimeSpan Evening = TimeSpan.FromHours(17);

    // days that a step takes whoever has it; one in seven is slow
    private static readonly int[] Pace = [1, 1, 2, 1, 3, 2, 6];

    // a recognition is prepared in the three months before its day
    private const int Slowly = 4;

    private readonly HashSet<(CaseId, int)> refused = [];
    private readonly Dictionary<CaseId, CaseState> stood = [];

    /// <summary>Notes that the database is to be filled, before anything is in it.</summary>
    public Task BeginAsync(CancellationToken cancel) => settings.SetAsync(Setting, "", cancel);

    /// <summary>Whether a past was begun and has not come to the first day.</summary>
    public async Task<bool> IsUnfinishedAsync(CancellationToken cancel) =>
        await settings.GetAsync(Setting, cancel) is { } reached && reached != Whole;

    /// <summary>The day on which the past begins; no earlier than the demo's organisations.</summary>
    public DateOnly From => clock.FirstDay.AddDays(-Days) is var day && day > DemoTree.Founded ? day : DemoTree.Founded;

    /// <summary>Lives on from the day that was reached until the demo's first.</summary>
    /// <param name="reached">hears of each day as it begins</param>
    public async Task LiveAsync(Action<DateOnly> reached, CancellationToken cancel)
    {
        var first = clock.FirstDay;
        var begun = DateOnly.TryParseExact(
            await settings.GetAsync(Setting, cancel),
            "yyyy-MM-dd",
            CultureInfo.InvariantCulture,
            DateTimeStyles.None,
            out var last
        );
        database.Hurry(true);
        for (var day = begun ? last : From; day < first; day = day.AddDays(1))
        {
            reached(day);
            // a day that was begun before is gone through again, after all that was done on it
            clock.LiveAt(Instant.StartOf(day) + (begun && day == last ? Evening : Morning));
            await settings.SetAsync(Setting, day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture), cancel);
            await due.RunDueAsync(clock.Now, first, cancel);
            foreach (var other in others)
                await other.RunDueAsync(clock.Now, cancel);
            if (register.Current.Calendars.Province.IsWorkingDay(day))
                await WorkAsync(day, first, cancel);
            await outbox.SendDueAsync(cancel);
        }
        database.Hurry(false);
        await database.MeasureAsync(cancel);
        await clock.BeginAsync(settings, cancel);
        await due.RunDueAsync(clock.Now, cancel);
        await outbox.SendDueAsync(cancel);
        await settings.SetAsync(Setting, Whole, cancel);
    }

    private async Task WorkAsync(DateOnly day, DateOnly first, CancellationToken cancel)
    {
        var before = register.Current.Calendars.Province.WorkingDaysBetween(day, first);
        if (before <= AbsenceNoted)
            await NoteAbsenceAsync(first);
        var (names, open) = await KnownAsync(cancel);
        foreach (var one in DemoCase.All.Where(one => one.Opened >= before && !names.Contains(one.Applicant)))
            Tell(await hand.OpenAsync(one, first), one.Applicant);
        if (before == CampaignOpened && open.All(@case => @case.Procedure != CampaignProcedure))
            Tell(await hand.OpenForProvinceAsync(CampaignProcedure), CampaignProcedure);
        foreach (var @case in open.OrderBy(@case => @case.Number, StringComparer.Ordinal))
        {
            var story = DemoCase.All.FirstOrDefault(one => one.Applicant == @case.Subject.Name);
            foreach (var item in @case.WorkItems.Values.Where(item => IsDone(@case, item, story, day, before)))
                if (await DoAsync(@case, item, story, day))
                    break;
        }
    }

    /// <summary>The secretary of a sister cell is away over the first day; the main cell's stands in for him.</summary>
    private async Task NoteAbsenceAsync(DateOnly first)
    {
        var directory = register.Current.Directory;
        PersonId HolderAt(OrganisationId cell) =>
            directory.Holders(Roles.CellSecretary, cell, first.AddDays(-AbsenceNoted)).First().Person;
        var away = HolderAt(DemoCase.SisterCell);
        if (!directory.AbsencesOf(away).IsEmpty)
            return;
        var note = new NoteAbsence(away, first.AddDays(-3), first.AddDays(11), HolderAt(DemoProvince.MainCell));
        var noted = await users.DoAsync(ActingUser.Of(hand.Viewer(away)), note);
        if (noted.Refusal is { } refusal)
            log.LogWarning("The absence was refused: {Reason}", refusal.Sentence.En);
    }

    /// <summary>About whom there are cases, and those that run. Most stand as they did the day before, and are not read again.</summary>
    private async Task<(HashSet<string> Names, CaseState[] Open)> KnownAsync(CancellationToken cancel)
    {
        var (names, running) = (new HashSet<string>(), new Dictionary<CaseId, int>());
        foreach (var (subject, id, runningVersion) in await cases.EveryAsync(cancel))
        {
            names.Add(subject);
            if (runningVersion is { } version)
                running.Add(id, version);
        }
        var moved = running.Where(one => stood.GetValueOrDefault(one.Key)?.Version != one.Value).Select(one => one.Key);
        foreach (var (id, state) in await cases.StatesAsync(moved, cancel))
            stood[id] = state;
        return (names, [.. running.Keys.Select(id => stood[id])]);
    }

    /// <summary>Whether whoever has the item does it on this day.</summary>
    private bool IsDone(CaseState @case, WorkItem item, DemoCase? story, DateOnly day, int before)
    {
        if (item.Assignees.IsEmpty || refused.Contains((@case.Id, item.Id)))
            return false;
        if (@case.Procedure == CampaignProcedure)
            return item.OpenedOn < day && views.Definition(@case)[item.Step].Campaign is null;
        // what ends by itself needs nobody
        if (@case.Deadlines.Values.Any(own => own.WorkItem == item.Id && own.Reminder == Deadline.ByItself))
            return false;
        // nobody tells of a meeting before its day
        if (item.Deadline is { } deadline && @case.Deadlines[deadline].Start > day)
            return false;
        var pace = Pace[
            DemoTree.Mixed(
                (31 * (story?.Number ?? @case.Subject.Person?.Value ?? @case.Organisation.Value))
                    + item.Step.Sum(letter => letter)
            ) % Pace.Length
        ];
        if (day.DayNumber - item.OpenedOn.DayNumber < (story is null ? Slowly * pace : pace))
            return false;
        if (story is null)
            return true;
        if (story.WaitsAt(item.Step, @case))
            return false;
        return before <= story.Since || !story.LeadsThere(item.Step, @case, views.Definition(@case));
    }

    /// <returns>whether it was turned another way, which may have closed what else was open</returns>
    private async Task<bool> DoAsync(CaseState @case, WorkItem item, DemoCase? story, DateOnly day)
    {
        // work is spread over the day
        var later = clock.Now + TimeSpan.FromMinutes(7 + (DemoTree.Mixed(item.Id + @case.Version) % 16));
        if (later < Instant.StartOf(day) + Evening)
            clock.LiveAt(later);
        var turn =
            story?.Turn is { } drawn && drawn.Step == item.Step && !@case.Visits.ContainsKey(item.Step) ? drawn : null;
        if (!Tell(await hand.DoAsync(@case, item, turn), $"{@case.Number} {item.Step}"))
            refused.Add((@case.Id, item.Id));
        return turn is not null;
    }

    private bool Tell(ActResult result, string what)
    {
        if (result.Refusal is { } refusal)
            log.LogWarning(
                "{What} was refused: {Reason}",
                what,
                $"{refusal.Sentence.En} {string.Join(" ", refusal.Errors.Select(error => $"{error.Key}: {error.Value[0].En}"))}"
            );
        return result.IsDone;
    }
}
