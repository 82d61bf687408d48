using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Deadlines;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Rules;

/// <summary>Shows the calendars, says what a change would move, and enters it. An administrator changes the calendar of his own organisation and below.</summary>
public sealed class CalendarCommands(
    CalendarStore store,
    DeadlineMoves deadlineMoves,
    ReferenceDataCache referenceData,
    CaseClock clock,
    RecountService recounts
)
{
    private const int Shown = 200;

    public static readonly Refusal NothingThere = new(
        "not-found",
        "Không có dòng nào của ngày này để bỏ.",
        "There is no row of this day to take away."
    );
    public static readonly Refusal NotYours = new(
        "not-allowed",
        "Đồng chí chỉ đổi được lịch của đơn vị mình và cấp dưới.",
        "You change the calendar of your own organisation and below only."
    );

    /// <summary>Returns the calendar of a year that applies to an organisation; null for an unknown organisation.</summary>
    public async Task<CalendarView?> YearAsync(
        Viewer viewer,
        int year,
        int? organisation,
        Language language,
        CancellationToken cancel = default
    )
    {
        var current = await referenceData.RefreshAsync(cancel);
        var unit = Unit(organisation);
        if (unit is { } id && current.Directory.Find(id) is null)
            return null;
        var calendar = unit is { } place ? current.CalendarOf(place, clock.Today) : current.Calendars.Province;
        var chain = unit is { } own
            ? current
                .Directory.AncestorsAt(own, clock.Today)
                .Prepend(own)
                .Cast<OrganisationId?>()
                .Append(null)
                .ToArray()
            : [null];
        var rows = calendar
            .Rows.Where(row => row.Day.Year == year)
            .Select(row => new CalendarRowView(
                row.Day,
                row.Kind == DayKind.Working ? "working" : "off",
                new Text(row.Vi, row.En).In(language),
                row.Source,
                StateOf(row.State),
                row.Provisional,
                From(row.Day, out var here),
                here
            ));
        // Removed days stay visible, so that they can be restored.
        var removed = current
            .Calendars.Edits.Where(edit => edit.Row is null && edit.Organisation == unit && edit.Day.Year == year)
            .Select(edit => new CalendarRowView(
                edit.Day,
                "removed",
                current.Calendars.Files.RowOf(edit.Day) is { } was ? language.Say(was.Vi, was.En) : "",
                "",
                "confirmed",
                false,
                LabelOf(unit, current).In(language),
                true
            ));
        var changes = viewer.Administrator ? await store.ChangesAsync(cancel) : [];
        return new CalendarView(
            year,
            organisation,
            LabelOf(unit, current).In(language),
            calendar.IsProvisional(new DateOnly(year, 1, 1), new DateOnly(year, 1, 1)),
            MayChange(viewer, unit, current),
            [.. rows.Concat(removed).OrderBy(row => row.Day)],
            [.. changes.Select(change => ChangeView(change, language))]
        );

        string From(DateOnly day, out bool here)
        {
            var edit = chain.Select(at => current.Calendars.EditOf(at, day)).FirstOrDefault(found => found is not null);
            here = edit is not null && edit.Organisation == unit;
            return edit is null ? "file" : LabelOf(edit.Organisation, current).In(language);
        }
    }

    /// <summary>Returns the entry of a day, for editing.</summary>
    public async Task<CalendarEntry?> EntryAsync(int? organisation, DateOnly day, CancellationToken cancel = default) =>
        await store.EntryAsync(Unit(organisation), day, cancel);

    public CalendarRow? RowOf(int? organisation, DateOnly day) =>
        (
            Unit(organisation) is { } place
                ? referenceData.Current.CalendarOf(place, clock.Today)
                : referenceData.Current.Calendars.Province
        ).RowOf(day);

    /// <summary>Previews which deadlines the entry would move. Nothing is written.</summary>
    public async Task<(CalendarPreview? Preview, Refusal? Refusal)> PreviewAsync(
        Viewer viewer,
        CalendarRequest request,
        Language language,
        CancellationToken cancel = default
    )
    {
        var current = await referenceData.RefreshAsync(cancel);
        var (entry, refusal) = Read(request, viewer, current);
        return entry is null
            ? (null, refusal)
            : (
                await PreviewAsync(
                    entry.Organisation,
                    entry.Day,
                    current.Calendars.With(entry.Edit),
                    WordsOf(entry, current),
                    current,
                    language,
                    cancel
                ),
                null
            );
    }

    /// <summary>Previews which deadlines removing the day would move.</summary>
    public async Task<(CalendarPreview? Preview, Refusal? Refusal)> PreviewRemovalAsync(
        Viewer viewer,
        int? organisation,
        DateOnly day,
        Language language,
        CancellationToken cancel = default
    )
    {
        var current = await referenceData.RefreshAsync(cancel);
        return
            Removed(viewer, Unit(organisation), day, current) is var (calendars, words, _, refusal)
            && calendars is not null
            ? (await PreviewAsync(Unit(organisation), day, calendars, words, current, language, cancel), null)
            : (null, refusal);
    }

    /// <summary>Enters a day and starts the recount.</summary>
    public async Task<(CalendarChangeView? Change, Refusal? Refusal)> EnterAsync(
        Viewer viewer,
        CalendarRequest request,
        Language language,
        CancellationToken cancel = default
    )
    {
        var current = await referenceData.RefreshAsync(cancel);
        var (entry, refusal) = Read(request, viewer, current);
        return entry is null
            ? (null, refusal)
            : (
                await ChangeAsync(
                    viewer,
                    entry.Organisation,
                    entry.Day,
                    current.Calendars.With(entry.Edit),
                    WordsOf(entry, current),
                    entry.Reason,
                    entry,
                    removes: false,
                    current,
                    language,
                    cancel
                ),
                null
            );
    }

    /// <summary>Withdraws the entry of a day, or removes a day that is inherited from above. Starts the recount.</summary>
    public async Task<(CalendarChangeView? Change, Refusal? Refusal)> RemoveAsync(
        Viewer viewer,
        int? organisation,
        DateOnly day,
        string? reason,
        Language language,
        CancellationToken cancel = default
    )
    {
        if (Remarks.TooLong(reason) is { } tooLong)
            return (null, tooLong);
        if (string.IsNullOrWhiteSpace(reason))
            return (null, Refusal.At("reason", Refusal.ReasonMissing.Code, Refusal.ReasonMissing.Sentence));
        var current = await referenceData.RefreshAsync(cancel);
        var (calendars, words, removes, refusal) = Removed(viewer, Unit(organisation), day, current);
        return calendars is null
            ? (null, refusal)
            : (
                await ChangeAsync(
                    viewer,
                    Unit(organisation),
                    day,
                    calendars,
                    words,
                    reason.Trim(),
                    null,
                    removes,
                    current,
                    language,
                    cancel
                ),
                null
            );
    }

    public async Task<CalendarChangeView?> ChangeAsync(
        string id,
        Language language,
        CancellationToken cancel = default
    ) => await store.FindAsync(id, cancel) is { } change ? ChangeView(change, language) : null;

    private async Task<CalendarChangeView> ChangeAsync(
        Viewer viewer,
        OrganisationId? organisation,
        DateOnly day,
        Calendars calendars,
        Text words,
        string reason,
        CalendarEntry? entry,
        bool removes,
        ReferenceData current,
        Language language,
        CancellationToken cancel
    )
    {
        var moves = await deadlineMoves.FindAsync(current with { Calendars = calendars }, organisation, day, cancel);
        var change = new CalendarChange(
            Guid.CreateVersion7().ToString("N"),
            organisation,
            day,
            words,
            reason,
            viewer.Name,
            clock.Now,
            moves.Where(move => !move.IsHidden).Select(move => move.Case).Distinct().Count(),
            0,
            false
        );
        await store.ChangeAsync(change, viewer.Person, entry, removes, cancel);
        await referenceData.RefreshAsync(cancel);
        recounts.Wake();
        return ChangeView(change, language);
    }

    internal async Task<CalendarPreview> PreviewAsync(
        OrganisationId? organisation,
        DateOnly? day,
        Calendars calendars,
        Text words,
        ReferenceData current,
        Language language,
        CancellationToken cancel
    )
    {
        var today = clock.Today;
        var moves = (await deadlineMoves.FindAsync(current with { Calendars = calendars }, organisation, day, cancel))
            .Where(move => !move.IsHidden)
            .ToArray();
        return new CalendarPreview(
            words.In(language),
            moves.Length,
            moves.Select(move => move.Case).Distinct().Count(),
            moves.Count(BecomesOverdue),
            [
                .. moves
                    .OrderByDescending(BecomesOverdue)
                    .ThenBy(move => move.To)
                    .Take(Shown)
                    .Select(move => new DeadlineMoveView(
                        move.Case.ToString(),
                        move.CaseNumber,
                        move.SubjectName,
                        current.Directory.LabelOf(move.Organisation).In(language),
                        NameOf(move, current).In(language),
                        move.Statutory,
                        move.From,
                        move.To,
                        BecomesOverdue(move)
                    )),
            ]
        );

        bool BecomesOverdue(DeadlineMove move) => move.To < today && move.From >= today;
    }

    private static Text NameOf(DeadlineMove move, ReferenceData current)
    {
        if (move.IsOfWrittenVote)
            return new("Cho ý kiến bằng văn bản", "Answers in writing");
        var definition = current.Definitions.Find(move.DefinitionVersion);
        return definition?.Nodes.GetValueOrDefault(move.Of)?.Label
            ?? definition?.Spans.FirstOrDefault(span => span.Id == move.Of)?.Name
            ?? new Text(move.Of);
    }

    private (Calendars? Calendars, Text Words, bool Removes, Refusal? Refusal) Removed(
        Viewer viewer,
        OrganisationId? organisation,
        DateOnly day,
        ReferenceData current
    )
    {
        var words = new Text(
            $"Lịch làm việc: bỏ dòng ngày {day.Print()}{For(organisation, current).Vi}",
            $"Working calendar: the row of {day.Print()} is taken away{For(organisation, current).En}"
        );
        if (!MayChange(viewer, organisation, current))
            return (null, words, false, NotYours);
        if (current.Calendars.EditOf(organisation, day) is not null)
            return (current.Calendars.Without(organisation, day), words, false, null);
        var row = (
            organisation is { } place ? current.CalendarOf(place, clock.Today) : current.Calendars.Province
        ).RowOf(day);
        return row is null
            ? (null, words, false, NothingThere)
            : (current.Calendars.With(new CalendarEdit(organisation, day, null)), words, true, null);
    }

    private (CalendarEntry? Entry, Refusal? Refusal) Read(CalendarRequest request, Viewer viewer, ReferenceData current)
    {
        var errors = ImmutableSortedDictionary.CreateBuilder<string, ImmutableArray<Text>>();
        var unit = Unit(request.Organisation);
        if (unit is { } id && current.Directory.Find(id) is null)
            Wrong("organisation", "Đề nghị chọn tổ chức.", "Choose the organisation.");
        else if (!MayChange(viewer, unit, current))
            return (null, NotYours);
        if (Date(request.Day) is not { } day)
            Wrong("day", "Đề nghị nhập ngày, ví dụ 02/01/2026.", "Give the day, e.g. 02/01/2026.");
        else if (!TakesDaysOf(day.Year))
            Wrong(
                "day",
                "Chỉ nhập được từ năm trước đến năm năm sau.",
                "Days from last year to five years ahead can be entered."
            );
        DayKind? kind = request.Kind switch
        {
            "off" => DayKind.Off,
            "working" => DayKind.Working,
            _ => null,
        };
        if (kind is null)
            Wrong("kind", "Đề nghị chọn ngày nghỉ hay ngày làm việc.", "Choose whether it is off or working.");
        Confidence? state = request.State switch
        {
            "confirmed" => Confidence.Confirmed,
            "reported" => Confidence.Reported,
            "assumed" => Confidence.Assumed,
            _ => null,
        };
        if (state is null)
            Wrong("state", "Đề nghị chọn mức xác nhận.", "Choose how sure it is.");
        if (Blank(request.Name))
            Wrong("name", "Đề nghị ghi tên ngày, ví dụ “Nghỉ hoán đổi, làm bù ngày 10-01”.", "Name the day.");
        var issued = Date(request.DocumentDate);
        if (state is not (null or Confidence.Assumed))
        {
            if (Blank(request.DocumentType))
                Wrong("documentType", "Đề nghị ghi loại văn bản.", "Give the type of the document.");
            if (Blank(request.Issuer))
                Wrong("issuer", "Đề nghị ghi cơ quan ban hành.", "Give the issuer.");
            if (Blank(request.Number))
                Wrong("number", "Đề nghị ghi số văn bản.", "Give the number of the document.");
            if (issued is null)
                Wrong(
                    "documentDate",
                    "Đề nghị ghi ngày văn bản, ví dụ 18/11/2025.",
                    "Give the date of the document, e.g. 18/11/2025."
                );
        }
        if (!Blank(request.DocumentDate) && (issued is null || issued > clock.Today))
            Wrong(
                "documentDate",
                "Ngày văn bản không đúng hoặc ở sau hôm nay.",
                "The date of the document is not right or lies after today."
            );
        if (Blank(request.Reason))
            Wrong("reason", "Đề nghị ghi rõ lý do.", "Give the reason.");
        foreach (
            var (path, text) in new[]
            {
                ("name", request.Name),
                ("nameEn", request.NameEn),
                ("documentType", request.DocumentType),
                ("issuer", request.Issuer),
                ("number", request.Number),
                ("reason", request.Reason),
            }
        )
            if (text is { Length: > 300 })
                Wrong(path, "Tối đa 300 ký tự.", "At most 300 characters.");
        if (errors.Count > 0)
            return (null, Refusal.Invalid(errors.ToImmutable()));
        return (
            new CalendarEntry(
                unit,
                Date(request.Day)!.Value,
                kind!.Value,
                request.Name!.Trim(),
                request.NameEn?.Trim() ?? "",
                request.DocumentType?.Trim() ?? "",
                request.Issuer?.Trim() ?? "",
                request.Number?.Trim() ?? "",
                issued,
                state!.Value,
                request.Reason!.Trim()
            ),
            null
        );

        void Wrong(string path, string vi, string en) =>
            errors[path] = [.. errors.GetValueOrDefault(path, []), new Text(vi, en)];
    }

    private static Text WordsOf(CalendarEntry entry, ReferenceData current) =>
        entry.Kind == DayKind.Off
            ? new(
                $"Lịch làm việc: {entry.Day.Print()} là ngày nghỉ ({entry.Vi}){For(entry.Organisation, current).Vi}",
                $"Working calendar: {entry.Day.Print()} is a day off ({(entry.En.Length > 0 ? entry.En : entry.Vi)}){For(entry.Organisation, current).En}"
            )
            : new(
                $"Lịch làm việc: {entry.Day.Print()} là ngày làm việc ({entry.Vi}){For(entry.Organisation, current).Vi}",
                $"Working calendar: {entry.Day.Print()} is a working day ({(entry.En.Length > 0 ? entry.En : entry.Vi)}){For(entry.Organisation, current).En}"
            );

    private static Text For(OrganisationId? organisation, ReferenceData current)
    {
        var label = LabelOf(organisation, current);
        return organisation is null ? new("") : new($", {label.Vi}", $", {label.En}");
    }

    private static Text LabelOf(OrganisationId? organisation, ReferenceData current) =>
        organisation is { } id ? current.Directory.LabelOf(id) : new("Toàn tỉnh", "The whole province");

    internal bool TakesDaysOf(int year) => year >= clock.Today.Year - 1 && year <= clock.Today.Year + 5;

    internal bool MayChange(Viewer viewer, OrganisationId? organisation, ReferenceData current) =>
        viewer.Administrator
        && viewer.Posts.Any(post =>
            post.Role == Roles.Administrator
            && current
                .Directory.PathAt(organisation ?? current.Directory.Root, clock.Today)
                .StartsWith(post.Path, StringComparison.Ordinal)
        );

    private static CalendarChangeView ChangeView(CalendarChange change, Language language) =>
        new(
            change.Id,
            change.Words.In(language),
            change.Reason,
            change.Name,
            change.At.InVietnam,
            change.Total,
            change.IsDone ? change.Total : change.Recounted,
            change.IsDone
        );

    private static OrganisationId? Unit(int? organisation) =>
        organisation is { } id and > 0 ? new OrganisationId(id) : null;

    private static string StateOf(Confidence state) =>
        state switch
        {
            Confidence.Confirmed => "confirmed",
            Confidence.Reported => "reported",
            Confidence.Assumed => "assumed",
        };

    private static bool Blank(string? text) => string.IsNullOrWhiteSpace(text);

    private static DateOnly? Date(string? text) =>
        DateOnly.TryParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
            ? day
            : null;
}
