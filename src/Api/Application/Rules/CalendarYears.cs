using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Rules;
using Procedures.Deadlines;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Rules;

/// <param name="NowOff">the working days that the confirmation turns into days off</param>
/// <param name="NowWorked">the days off that the confirmation turns into working days</param>
public sealed record CalendarYearPreview(
    IReadOnlyList<DateOnly> NowOff,
    IReadOnlyList<DateOnly> NowWorked,
    CalendarPreview Moves
);

/// <summary>
/// Confirms the days off of a whole year from its official notice. Only an administrator of the province may do this.
/// </summary>
[Singleton]
public sealed class CalendarYears(
    CalendarStore store,
    CalendarCommands commands,
    ReferenceDataCache referenceData,
    CaseClock clock,
    RecountService recounts
)
{
    public bool MayConfirm(Viewer viewer, int year) =>
        commands.IsEditableYear(year) && commands.MayChange(viewer, organisation: null, referenceData.Current);

    public async Task<CalendarYearForm> FormAsync(int year)
    {
        var current = await referenceData.RefreshAsync();
        return CalendarYearForm.Create(year, current.Calendars.Province, await store.NoticeAsync(year));
    }

    /// <summary>Says which days and deadlines the notice changes. Nothing is written.</summary>
    public async Task<Result<CalendarYearPreview>> PreviewAsync(Viewer viewer, CalendarYearForm form, Language language)
    {
        var current = await referenceData.RefreshAsync();
        if (RefusalOf(viewer, form) is { } refusal)
            return refusal;

        var before = current.Calendars.Province;
        var confirmed = WithConfirmedYear(current.Calendars, form);
        var changed = before
            .Rows.Concat(confirmed.Province.Rows)
            .Select(row => row.Day)
            .Where(day => before.IsWorkingDay(day) != confirmed.Province.IsWorkingDay(day))
            .Distinct()
            .Order()
            .ToLookup(before.IsWorkingDay);
        var moves = await PreviewMovesAsync(form, confirmed, current, language);
        return new CalendarYearPreview(NowOff: [.. changed[true]], NowWorked: [.. changed[false]], moves);
    }

    /// <summary>Replaces the province's days of the year in one commit, and starts the recount.</summary>
    /// <returns>the id of the change</returns>
    public async Task<Result<string>> ConfirmAsync(Viewer viewer, CalendarYearForm form)
    {
        var current = await referenceData.RefreshAsync();
        if (RefusalOf(viewer, form) is { } refusal)
            return refusal;

        var moves = await PreviewMovesAsync(
            form,
            WithConfirmedYear(current.Calendars, form),
            current,
            Language.Vietnamese
        );
        var change = new StoredCalendarChange(
            Guid.CreateVersion7().ToString("N"),
            Organisation: null,
            new DateOnly(form.Year, 1, 1),
            Describe(form),
            Reason: form.Entries().First().Source,
            viewer.Name,
            clock.Now,
            Total: moves.Cases,
            Recounted: 0,
            IsDone: false
        );
        var entries = new List<CalendarEntry>();
        foreach (var entry in form.Entries())
            entries.Add(await FindEntryFromOtherDocumentAsync(entry) ?? entry);
        await store.ConfirmYearAsync(
            change,
            viewer.Person,
            form.Notice(),
            entries,
            CancelledDates(current.Calendars, form)
        );
        await referenceData.RefreshAsync();
        recounts.Wake();
        return change.Id;
    }

    private Refusal? RefusalOf(Viewer viewer, CalendarYearForm form) =>
        MayConfirm(viewer, form.Year) ? form.Check(clock.Today) : CalendarCommands.OutsideOwnOrganisation;

    /// <summary>A day that was entered from another document, such as a day off for a storm, keeps that document.</summary>
    private async Task<CalendarEntry?> FindEntryFromOtherDocumentAsync(CalendarEntry entry)
    {
        if (await store.EntryAsync(organisation: null, entry.Day) is not { State: Confidence.Confirmed } stored)
            return null;
        return stored.Kind == entry.Kind && !CalendarYearForm.HasWritten(stored) ? stored : null;
    }

    private Task<CalendarPreview> PreviewMovesAsync(
        CalendarYearForm form,
        Calendars confirmed,
        ReferenceData current,
        Language language
    ) => commands.PreviewAsync(new(null, Date: null, confirmed, Describe(form)), current, language, default);

    private static Calendars WithConfirmedYear(Calendars calendars, CalendarYearForm form) =>
        new(
            calendars.Files.WithConfirmedYears([form.Year]),
            [
                .. calendars.Edits.Where(edit => edit.Organisation is not null || edit.Day.Year != form.Year),
                .. form.Entries().Select(entry => entry.Edit),
                .. CancelledDates(calendars, form).Select(day => new CalendarEdit(null, day, null)),
            ]
        );

    /// <summary>The days of a shipped notice that the form leaves out. Computed days are removed automatically.</summary>
    private static IEnumerable<DateOnly> CancelledDates(Calendars calendars, CalendarYearForm form) =>
        calendars
            .Files.Rows.Where(row => row.Day.Year == form.Year && !row.Provisional)
            .Select(row => row.Day)
            .Except(form.Entries().Select(entry => entry.Day));

    private static Text Describe(CalendarYearForm form) =>
        new(
            $"Lịch làm việc: xác nhận lịch nghỉ năm {form.Year}",
            $"Working calendar: days off confirmed for {form.Year}"
        );
}
