using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Rules;
using Procedures.Deadlines;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Rules;

/// <summary>
/// Shows the calendars, says what a change would move, and enters it. An administrator changes the calendar of their
/// own organisation and below.
/// </summary>
[Singleton]
public sealed class CalendarCommands(
    CalendarStore store,
    DeadlineMoves deadlineMoves,
    ReferenceDataCache referenceData,
    CaseClock clock,
    RecountService recounts
)
{
    private const int MaxMovesShown = 200;

    public static readonly Refusal NoSuchEntry = new(
        "not-found",
        "Không có dòng nào của ngày này để bỏ.",
        "There is no entry to remove for this date."
    );
    public static readonly Refusal OutsideOwnOrganisation = new(
        "not-allowed",
        "Đồng chí chỉ đổi được lịch của đơn vị mình và cấp dưới.",
        "You can only change the calendar for your own organisation and those under it."
    );

    private static readonly Refusal NothingToMove = Refusal.Invalid(
        "replaces",
        "Ngày cũ không còn trong lịch. Đề nghị mở lại lịch làm việc.",
        "The old date is no longer in the calendar. Open the working calendar again."
    );
    private static readonly Refusal DayTaken = Refusal.Invalid(
        "day",
        "Ngày này đã có trong lịch. Đề nghị chọn ngày khác, hoặc bỏ dòng của ngày đó trước.",
        "This date is already in the calendar. Choose another date, or remove its entry first."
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
        var unit = UnitOf(organisation);
        if (organisation < 0 || (unit is { } id && current.Directory.Find(id) is null))
            return null;
        var calendar = CalendarOf(unit, current);
        OrganisationId?[] levels = unit is { } unitId
            ? [unitId, .. current.Directory.AncestorsAt(unitId, clock.Today), null]
            : [null];
        var rows = calendar
            .Rows.Where(row => row.Day.Year == year)
            .Select(row => new CalendarRowView(
                row.Day,
                row.Kind == DayKind.Working ? "working" : "off",
                new Text(row.Vi, row.En).In(language),
                row.Source,
                RuleInput.IdOf(row.State),
                row.Provisional,
                SourceOf(row.Day, out var isEnteredForUnit),
                isEnteredForUnit
            ));
        // Removed days stay visible, so that they can be restored.
        var removed = current
            .Calendars.Edits.Where(edit => edit.Row is null && edit.Organisation == unit && edit.Day.Year == year)
            .Select(edit => new CalendarRowView(
                edit.Day,
                "removed",
                current.Calendars.Files.RowOf(edit.Day) is { } shipped ? language.Say(shipped.Vi, shipped.En) : "",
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
            [.. changes.Select(change => ToChangeView(change, language))]
        );

        string SourceOf(DateOnly day, out bool isEnteredForUnit)
        {
            var edit = levels
                .Select(at => current.Calendars.EditOf(at, day))
                .FirstOrDefault(found => found is not null);
            isEnteredForUnit = edit is not null && edit.Organisation == unit;
            return edit is null ? "file" : LabelOf(edit.Organisation, current).In(language);
        }
    }

    /// <summary>Returns the entry of a day, for editing.</summary>
    public async Task<CalendarEntry?> EntryAsync(int? organisation, DateOnly day, CancellationToken cancel = default) =>
        await store.EntryAsync(UnitOf(organisation), day, cancel);

    public CalendarRow? RowOf(int? organisation, DateOnly day) =>
        CalendarOf(UnitOf(organisation), referenceData.Current).RowOf(day);

    private WorkingCalendar CalendarOf(OrganisationId? unit, ReferenceData current) =>
        unit is { } place ? current.CalendarOf(place, clock.Today) : current.Calendars.Province;

    /// <summary>Previews which deadlines the entry would move. Nothing is written.</summary>
    public async Task<Result<CalendarPreview>> PreviewAsync(
        Viewer viewer,
        CalendarRequest request,
        Language language,
        CancellationToken cancel = default
    )
    {
        var current = await referenceData.RefreshAsync(cancel);
        var plan = PlanEntry(request, viewer, current);
        return plan.IsRefused ? plan.Refusal : await PreviewAsync(plan.Value, current, language, cancel);
    }

    /// <summary>Previews which deadlines removing the day would move.</summary>
    public async Task<Result<CalendarPreview>> PreviewRemovalAsync(
        Viewer viewer,
        int? organisation,
        DateOnly day,
        Language language,
        CancellationToken cancel = default
    )
    {
        var current = await referenceData.RefreshAsync(cancel);
        var plan = PlanRemoval(viewer, UnitOf(organisation), day, current);
        return plan.IsRefused ? plan.Refusal : await PreviewAsync(plan.Value, current, language, cancel);
    }

    /// <summary>Enters or moves a day, and starts the recount.</summary>
    public async Task<Result<CalendarChangeView>> EnterAsync(
        Viewer viewer,
        CalendarRequest request,
        Language language,
        CancellationToken cancel = default
    )
    {
        var current = await referenceData.RefreshAsync(cancel);
        var plan = PlanEntry(request, viewer, current);
        if (plan.IsRefused)
            return plan.Refusal;
        return ToChangeView(await SaveAsync(viewer, plan.Value, plan.Value.Entry!.Reason, current, cancel), language);
    }

    /// <summary>Withdraws the entry of a day, or removes a day that is inherited from above. Starts the recount.</summary>
    public async Task<Result<CalendarChangeView>> RemoveAsync(
        Viewer viewer,
        int? organisation,
        DateOnly day,
        string? reason,
        Language language,
        CancellationToken cancel = default
    )
    {
        if (Remarks.CheckReason(reason) is { } invalidReason)
            return invalidReason;
        var current = await referenceData.RefreshAsync(cancel);
        var plan = PlanRemoval(viewer, UnitOf(organisation), day, current);
        if (plan.IsRefused)
            return plan.Refusal;
        return ToChangeView(await SaveAsync(viewer, plan.Value, reason!.Trim(), current, cancel), language);
    }

    public async Task<CalendarChangeView?> FindChangeAsync(
        string id,
        Language language,
        CancellationToken cancel = default
    ) => await store.FindAsync(id, cancel) is { } change ? ToChangeView(change, language) : null;

    private async Task<StoredCalendarChange> SaveAsync(
        Viewer viewer,
        Plan plan,
        string reason,
        ReferenceData current,
        CancellationToken cancel
    )
    {
        var days = new List<DayChange>();
        foreach (var part in plan.Parts())
        {
            var moves = await VisibleMovesAsync(part, current, cancel);
            var change = new StoredCalendarChange(
                Guid.CreateVersion7().ToString("N"),
                part.Organisation,
                part.Date!.Value,
                part.Description,
                reason,
                viewer.Name,
                clock.Now,
                moves.Select(move => move.Case).Distinct().Count(),
                0,
                false
            );
            days.Add(new(change, part.Entry, part.RemovesInherited));
        }
        await store.ChangeAsync(days, viewer.Person, cancel);
        await referenceData.RefreshAsync(cancel);
        recounts.Wake();
        return days[0].Change;
    }

    private async Task<DeadlineMove[]> VisibleMovesAsync(Plan plan, ReferenceData current, CancellationToken cancel)
    {
        var moves = await deadlineMoves.FindAsync(
            current with
            {
                Calendars = plan.After,
            },
            plan.Organisation,
            plan.Date,
            cancel
        );
        return [.. moves.Where(move => !move.IsHidden)];
    }

    internal async Task<CalendarPreview> PreviewAsync(
        Plan plan,
        ReferenceData current,
        Language language,
        CancellationToken cancel
    )
    {
        var today = clock.Today;
        var found = new List<DeadlineMove>();
        foreach (var part in plan.Parts())
            found.AddRange(await VisibleMovesAsync(part, current, cancel));
        var moves = found.Distinct().ToArray();
        return new CalendarPreview(
            plan.Description.In(language),
            moves.Length,
            moves.Select(move => move.Case).Distinct().Count(),
            moves.Count(BecomesOverdue),
            [
                .. moves
                    .OrderByDescending(BecomesOverdue)
                    .ThenBy(move => move.To)
                    .Take(MaxMovesShown)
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

    private static Text NameOf(DeadlineMove move, ReferenceData current) =>
        move.IsOfWrittenVote ? new("Cho ý kiến bằng văn bản", "Written responses") : StepOrSpanName(move, current);

    internal static Text StepOrSpanName(DeadlineMove move, ReferenceData current)
    {
        var definition = current.Definitions.Find(move.DefinitionVersion);
        return definition?.Nodes.GetValueOrDefault(move.Of)?.Label
            ?? definition?.Spans.FirstOrDefault(span => span.Id == move.Of)?.Name
            ?? new Text(move.Of);
    }

    private Result<Plan> PlanEntry(CalendarRequest request, Viewer viewer, ReferenceData current)
    {
        var read = Read(request, viewer, current);
        if (read.IsRefused)
            return read.Refusal;
        var entry = read.Value;
        var plan = new Plan(entry.Organisation, entry.Day, current.Calendars.With(entry.Edit), Describe(entry, current))
        {
            Entry = entry,
        };
        if (request.Replaces is null)
            return plan;
        if (Dates.ParseIsoOrNull(request.Replaces) is not { } oldDay)
            return NothingToMove;
        return oldDay == entry.Day ? plan : PlanMove(plan, oldDay, current);
    }

    /// <summary>Extends the plan for the new date with the removal of the old date.</summary>
    private Result<Plan> PlanMove(Plan plan, DateOnly oldDay, ReferenceData current)
    {
        var (organisation, newDay, entered, description) = plan;
        var calendar = CalendarOf(organisation, current);
        if (calendar.RowOf(oldDay) is not { } moved)
            return NothingToMove;
        if (calendar.RowOf(newDay!.Value) is not null)
            return DayTaken;
        // without its own entry, the old date may still be the same kind of day in the calendar above
        var withdrawn = entered.Without(organisation, oldDay);
        var isInherited =
            CalendarOf(organisation, current with { Calendars = withdrawn }).RowOf(oldDay)?.Kind == moved.Kind;
        var after = isInherited ? entered.With(new CalendarEdit(organisation, oldDay, null)) : withdrawn;
        return plan with
        {
            After = after,
            Description = new(
                $"{description.Vi}, thay cho ngày {oldDay.Print()}",
                $"{description.En}, instead of {oldDay.Print()}"
            ),
            Vacated = new(organisation, oldDay, after, DescribeRemoval(organisation, oldDay, current))
            {
                RemovesInherited = isInherited,
            },
        };
    }

    private static Text DescribeRemoval(OrganisationId? organisation, DateOnly day, ReferenceData current) =>
        new(
            $"Lịch làm việc: bỏ dòng ngày {day.Print()}{OrganisationSuffix(organisation, current).Vi}",
            $"Working calendar: entry for {day.Print()} removed{OrganisationSuffix(organisation, current).En}"
        );

    private Result<Plan> PlanRemoval(Viewer viewer, OrganisationId? organisation, DateOnly day, ReferenceData current)
    {
        var description = DescribeRemoval(organisation, day, current);
        if (!MayChange(viewer, organisation, current))
            return OutsideOwnOrganisation;
        if (current.Calendars.EditOf(organisation, day) is not null)
            return new Plan(organisation, day, current.Calendars.Without(organisation, day), description);
        if (CalendarOf(organisation, current).RowOf(day) is null)
            return NoSuchEntry;
        var calendars = current.Calendars.With(new CalendarEdit(organisation, day, null));
        return new Plan(organisation, day, calendars, description) { RemovesInherited = true };
    }

    private Result<CalendarEntry> Read(CalendarRequest request, Viewer viewer, ReferenceData current)
    {
        var errors = new FieldErrors();
        var unit = UnitOf(request.Organisation);
        if (unit is { } id && current.Directory.Find(id) is null)
            errors.Add("organisation", "Đề nghị chọn tổ chức.", "Choose the organisation.");
        else if (!MayChange(viewer, unit, current))
            return OutsideOwnOrganisation;
        if (Dates.ParseIsoOrNull(request.Day) is not { } day)
            errors.Add("day", "Đề nghị nhập ngày, ví dụ 02/01/2026.", "Enter a date, such as 02/01/2026.");
        else if (!IsEditableYear(day.Year))
            errors.Add(
                "day",
                "Chỉ nhập được từ năm trước đến năm năm sau.",
                "Enter a date between last year and five years from now."
            );
        DayKind? kind = request.Kind switch
        {
            "off" => DayKind.Off,
            "working" => DayKind.Working,
            _ => null,
        };
        if (kind is null)
            errors.Add(
                "kind",
                "Đề nghị chọn ngày nghỉ hay ngày làm việc.",
                "Choose whether this is a day off or a working day."
            );
        var state = RuleInput.ParseConfidence(request.State);
        if (state is null)
            errors.Add("state", "Đề nghị chọn mức xác nhận.", "Choose a confidence level.");
        if (IsBlank(request.Name))
            errors.Add(
                "name",
                "Đề nghị ghi tên ngày, ví dụ “Nghỉ hoán đổi, làm bù ngày 10-01”.",
                "Enter a name for this day."
            );
        var issued = ReadDocumentDate(request, state, errors);
        if (IsBlank(request.Reason))
            errors.Add("reason", "Đề nghị ghi rõ lý do.", "Enter a reason.");
        errors.CheckLength("name", request.Name);
        errors.CheckLength("nameEn", request.NameEn);
        errors.CheckLength("documentType", request.DocumentType);
        errors.CheckLength("issuer", request.Issuer);
        errors.CheckLength("number", request.Number);
        errors.CheckLength("reason", request.Reason);
        if (errors.ToRefusal() is { } invalid)
            return invalid;
        return new CalendarEntry(
            unit,
            Dates.ParseIsoOrNull(request.Day)!.Value,
            kind!.Value,
            request.Name!.Trim(),
            request.NameEn?.Trim() ?? "",
            request.DocumentType?.Trim() ?? "",
            request.Issuer?.Trim() ?? "",
            request.Number?.Trim() ?? "",
            issued,
            state!.Value,
            request.Reason!.Trim()
        );
    }

    /// <summary>Also checks the document's other fields. Only an assumed entry needs no document.</summary>
    private DateOnly? ReadDocumentDate(CalendarRequest request, Confidence? state, FieldErrors errors)
    {
        var issued = Dates.ParseIsoOrNull(request.DocumentDate);
        if (state is not (null or Confidence.Assumed))
        {
            if (IsBlank(request.DocumentType))
                errors.Add("documentType", "Đề nghị ghi loại văn bản.", "Enter the document type.");
            if (IsBlank(request.Issuer))
                errors.Add("issuer", "Đề nghị ghi cơ quan ban hành.", "Enter the issuer.");
            if (IsBlank(request.Number))
                errors.Add("number", "Đề nghị ghi số văn bản.", "Enter the document number.");
            if (issued is null)
                errors.Add(
                    "documentDate",
                    "Đề nghị ghi ngày văn bản, ví dụ 18/11/2025.",
                    "Enter the document date, such as 18/11/2025."
                );
        }
        if (!IsBlank(request.DocumentDate) && (issued is null || issued > clock.Today))
            errors.Add(
                "documentDate",
                "Ngày văn bản không đúng hoặc ở sau hôm nay.",
                "The document date is invalid or in the future."
            );
        return issued;
    }

    private static Text Describe(CalendarEntry entry, ReferenceData current)
    {
        Text kind = entry.Kind == DayKind.Off ? new("ngày nghỉ", "day off") : new("ngày làm việc", "working day");
        var englishName = entry.En.Length > 0 ? entry.En : entry.Vi;
        var suffix = OrganisationSuffix(entry.Organisation, current);
        return new(
            $"Lịch làm việc: {entry.Day.Print()} là {kind.Vi} ({entry.Vi}){suffix.Vi}",
            $"Working calendar: {entry.Day.Print()} is a {kind.En} ({englishName}){suffix.En}"
        );
    }

    private static Text OrganisationSuffix(OrganisationId? organisation, ReferenceData current)
    {
        var label = LabelOf(organisation, current);
        return organisation is null ? new("") : new($", {label.Vi}", $", {label.En}");
    }

    private static Text LabelOf(OrganisationId? organisation, ReferenceData current) =>
        organisation is { } id ? current.Directory.LabelOf(id) : new("Toàn tỉnh", "Whole province");

    internal bool IsEditableYear(int year) => year >= clock.Today.Year - 1 && year <= clock.Today.Year + 5;

    internal bool MayChange(Viewer viewer, OrganisationId? organisation, ReferenceData current) =>
        viewer.Administrator
        && viewer.Posts.Any(post =>
            post.Role == Roles.Administrator
            && current
                .Directory.PathAt(organisation ?? current.Directory.Root, clock.Today)
                .StartsWith(post.Path, StringComparison.Ordinal)
        );

    private static CalendarChangeView ToChangeView(StoredCalendarChange change, Language language) =>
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

    private static OrganisationId? UnitOf(int? organisation) =>
        organisation is { } id and > 0 ? new OrganisationId(id) : null;

    private static bool IsBlank(string? text) => string.IsNullOrWhiteSpace(text);

    /// <summary>A change of one date, or of a whole year if the date is null, with the calendars after it.</summary>
    internal sealed record Plan(OrganisationId? Organisation, DateOnly? Date, Calendars After, Text Description)
    {
        public CalendarEntry? Entry { get; init; }
        public bool RemovesInherited { get; init; }

        /// <summary>The removal of the date from which the entry moves; null if it does not move.</summary>
        public Plan? Vacated { get; init; }

        public Plan[] Parts() => Vacated is null ? [this] : [this, Vacated];
    }
}
