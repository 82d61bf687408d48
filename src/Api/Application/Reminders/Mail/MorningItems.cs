using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>Writes the lines of a morning email. Each line has a button.</summary>
internal sealed record MorningItems(
    DateOnly Day,
    IReadOnlyDictionary<CaseId, CaseSummary> Cases,
    ReferenceData ReferenceData,
    MailLinks Addresses,
    Language Language
)
{
    /// <summary>Above this number, notices of one kind share a line that links to the full list.</summary>
    private const int MaxNoticesPerKind = 5;

    private const int MaxNames = 20;

    /// <summary>For a preview: the unpublished workflow of its case.</summary>
    public Definition? Draft { get; init; }

    public string NameOf(CaseSummary summary) =>
        CaseNameTranslation.TranslateForEmail(Language, summary, ReferenceData);

    public MailItem DescribeTask(MorningTask task)
    {
        var summary = Cases[task.Case];
        var definition = Draft ?? ReferenceData.Definitions.Find(summary.DefinitionVersion);
        var calendar = ReferenceData.CalendarOf(summary.Organisation, Day);
        var limits = task.Limits
            ?? new(task.Due is { } due ? [new(LimitKind.Step, task.Step, due, Statutory: false)] : []);
        var daysLeftText = limits.Binding is { } binding ? DaysLeftText(binding, calendar) + SuffixOf(limits) : null;
        string?[] details =
        [
            task.Sheet is { } sheet ? RowsAndUnit(sheet) : CaseAndUnit(summary),
            .. limits.All.Where(limit => limit.Statutory || limit.Kind != LimitKind.Step).Select(DescribeLimit),
            definition is null ? null : DescribeRisk(task.Step, limits, definition, calendar),
            .. task.Notes.Select(NoteLine),
        ];
        return new(
            Lead: NameOf(task, definition),
            Text: JoinNonEmpty("\n", details),
            Button: new(
                Say("Mở việc", "Open"),
                task.Sheet is { } rows ? Addresses.ToSheet(rows.Key) : Addresses.ToWorkItem(task.Case, task.Item)
            ),
            State: JoinNonEmpty(" · ", NewsOf(task), daysLeftText),
            Pressing: task.Due <= Day
        );

        string DescribeLimit(TimeLimit limit)
        {
            var line = $"{LimitWords.Name(limit, definition).In(Language)}: {limit.Due.Print()}";
            return limit == limits.Binding ? line : $"{line}, {DaysLeftText(limit, calendar).ToLowerInvariant()}";
        }
    }

    /// <summary>For a leader: the case, why its limit is at risk, and who has the work.</summary>
    public MailItem DescribeWarning(MorningWarning warning)
    {
        var summary = Cases[warning.Case];
        var definition = ReferenceData.Definitions.Find(summary.DefinitionVersion);
        var limit = warning.Risk.Limit;
        var tasks = warning.Assignees.GroupBy(assignee => assignee.Step, assignee => assignee.Person);
        string?[] details =
        [
            JoinNonEmpty(", ", definition?.Name.In(Language), OrganisationOf(summary)),
            .. tasks.Select(task => $"{Say("Đang chờ", "Waiting for")} {NamesOf(task)}: {StepName(task.Key)}"),
            $"{LimitWords.Name(limit, definition).In(Language)}: {limit.Due.Print()}",
            warning.Risk.Words.In(Language),
        ];
        return new(
            Lead: $"{NameOf(summary)} ({summary.Number})",
            Text: JoinNonEmpty("\n", details),
            Button: new(Say("Xem và đôn đốc", "View and follow up"), Addresses.ToCase(warning.Case)),
            State: DaysLeftText(limit, ReferenceData.CalendarOf(summary.Organisation, Day)),
            Pressing: limit.Due <= Day
        );

        string StepName(string step) => definition?.Nodes.GetValueOrDefault(step)?.Label.In(Language) ?? step;

        string NamesOf(IEnumerable<PersonId> people) =>
            JoinNonEmpty(", ", [.. people.Take(MaxNames).Select(ReferenceData.Directory.NameOf)]);
    }

    /// <param name="inSubject">the notice that the subject names, which always keeps its own line and button</param>
    public IEnumerable<MailItem> DescribeNotices(IEnumerable<MorningNotice> notices, MorningNotice? inSubject = null) =>
        notices
            .GroupBy(notice => (notice.Kind, Notes: NotesOf(notice)))
            .SelectMany(similar => DescribeSimilar([.. similar], inSubject));

    private IEnumerable<MailItem> DescribeSimilar(MorningNotice[] similar, MorningNotice? inSubject)
    {
        if (similar.Length <= MaxNoticesPerKind)
            return similar.Select(DescribeNotice);
        var named = similar.Where(notice => ReferenceEquals(notice, inSubject));
        var others = similar.Where(notice => !ReferenceEquals(notice, inSubject));
        return [.. named.Select(DescribeNotice), DescribeMany([.. others])];
    }

    private MailItem DescribeNotice(MorningNotice notice) =>
        new(
            Lead: notice.Title.In(Language).CollapseWhitespace(),
            Text: JoinNonEmpty("\n", NotesOf(notice), notice.Words.In(Language).Trim().ReplaceLineEndings("\n")),
            Button: ButtonOf(notice),
            // the case may have moved on since
            State: notice is { Passing: false, At: { } at }
                ? Say($"Báo lúc {at.InVietnam:HH:mm dd/MM}", $"As of {at.InVietnam:HH:mm 'on' dd/MM}")
                : null
        );

    public IEnumerable<MailItem> DescribeLost(LostTasks lost)
    {
        foreach (var task in lost.Named.Where(task => Cases.ContainsKey(task.Case)))
            yield return new(
                NameOf(task, ReferenceData.Definitions.Find(Cases[task.Case].DefinitionVersion)),
                CaseAndUnit(Cases[task.Case]),
                new(Say("Mở hồ sơ", "Open the case"), Addresses.ToCase(task.Case))
            );
        if (lost.OfFormerPost)
            yield return new(
                Say("Việc của chức danh đã kết thúc", "The tasks of your former post"),
                Say("Đồng chí không cần làm tiếp những việc ấy.", "You do not need to finish them."),
                new(Say("Mở Việc của tôi", "Open My tasks"), Addresses.OfWork)
            );
    }

    public MailItem DescribeParked(CaseId id) =>
        new(Cases[id].Number, OrganisationOf(Cases[id]), new(Say("Mở hồ sơ", "Open the case"), Addresses.ToCase(id)));

    private MailItem DescribeMany(MorningNotice[] similar)
    {
        var names = similar
            .Select(notice => notice.Case)
            .Distinct()
            .Where(Cases.ContainsKey)
            .Select(id => NameOf(Cases[id]))
            .ToArray();
        var more = names.Length - MaxNames;
        var moreText = more > 0 ? Say($" và {more} hồ sơ khác", $" and {more} more") : "";
        return new(
            Lead: $"{similar[0].Kind?.In(Language) ?? Say("Nhắc thời hạn", "Deadlines")}: {similar.Length}",
            Text: JoinNonEmpty("\n", NotesOf(similar[0]), string.Join("; ", names.Take(MaxNames)) + moreText),
            Button: new(Say("Xem tất cả", "View all"), Addresses.OfNotices)
        );
    }

    private MailButton ButtonOf(MorningNotice notice) =>
        notice switch
        {
            { Item: { } item } => new(Say("Mở việc", "Open"), Addresses.ToWorkItem(notice.Case, item)),
            { IsToMember: true } => new(Say("Xem", "View"), Addresses.OfNotices),
            _ => new(Say("Mở hồ sơ", "Open the case"), Addresses.ToCase(notice.Case)),
        };

    private string NotesOf(MorningNotice notice) => string.Join('\n', notice.Notes.Select(NoteLine));

    private string NoteLine(Text note) => $"{Say("Lời nhắc", "Note")}: {note.In(Language)}";

    private string? DescribeRisk(string step, WorkLimits limits, Definition definition, WorkingCalendar calendar)
    {
        var risk = LimitRisk.Find(step, limits, definition, Day, calendar, rule =>
            ReferenceData.Rules.TryAt(rule, Day, out var value, ReferenceData.Province) ? value : null
        );
        // the task's line already says when few days remain
        return risk?.DaysNeeded is null ? null : risk.Words.In(Language);
    }

    /// <summary>If a task has several time limits, names the one that the days left refer to.</summary>
    private string SuffixOf(WorkLimits limits) =>
        limits.All is [{ Kind: LimitKind.Step }, _, ..]
            ? Say(" (riêng bước này)", " (this step)")
            : LimitWords.Suffix(limits.Binding!).In(Language);

    private string DaysLeftText(TimeLimit limit, WorkingCalendar calendar) =>
        LimitWords.DescribeDaysLeft(limit.DaysLeft(Day, calendar)).In(Language);

    /// <summary>The rows of a sheet may be at different steps, so use the sheet's name if it has one.</summary>
    private string NameOf(MorningTask task, Definition? definition)
    {
        var step = definition?.Nodes.GetValueOrDefault(task.Step);
        return task.Sheet is not null && step is HumanStep { Together.Name: { } sheet }
            ? $"{definition!.Name.In(Language)}: {sheet.In(Language)}"
            : step?.Label.In(Language) ?? task.Step;
    }

    private string RowsAndUnit(MorningSheet sheet)
    {
        var unit = SheetKey.Read(sheet.Key) is { } key
            ? ReferenceData.Directory.LabelOf(key.Organisation).In(Language)
            : null;
        return JoinNonEmpty(", ", Say($"{sheet.Rows} hồ sơ trên một phiếu", $"{sheet.Rows} cases on one sheet"), unit);
    }

    /// <summary>Does not repeat the organisation if the case's name already starts with it.</summary>
    private string CaseAndUnit(CaseSummary summary)
    {
        var name = NameOf(summary);
        var organisation = OrganisationOf(summary);
        return name.StartsWith(organisation, StringComparison.Ordinal) ? name : JoinNonEmpty(", ", name, organisation);
    }

    private string OrganisationOf(CaseSummary summary) =>
        ReferenceData.Directory.LabelOf(summary.Organisation).In(Language);

    private string? NewsOf(MorningTask task) =>
        task.News switch
        {
            WorkNews.New => Say("Mới", "New") + DescribeArrival(task.Came),
            WorkNews.Returned => Say("Bị trả lại", "Returned") + DescribeArrival(task.Came),
            null => null,
        };

    private string DescribeArrival(Instant? at) =>
        at switch
        {
            null => "",
            { } arrival when arrival.Day == Day => Say(
                $" lúc {arrival.InVietnam:HH:mm}",
                $" at {arrival.InVietnam:HH:mm}"
            ),
            { } arrival => Say($" từ {arrival.Day:dd/MM}", $" since {arrival.Day:dd/MM}"),
        };

    private string Say(string vi, string en) => Language.Say(vi, en);

    private static string JoinNonEmpty(string separator, params string?[] parts) =>
        string.Join(separator, parts.Where(part => !string.IsNullOrEmpty(part)));
}
