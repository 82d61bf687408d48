using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Deadlines;
using Procedures.Definitions;

namespace Procedures.Api.Application.Mail;

/// <summary>Writes the lines of a morning email. Each line has a button.</summary>
internal sealed record MorningItems(
    DateOnly Day,
    IReadOnlyDictionary<CaseId, CaseSummary> Cases,
    ReferenceData Register,
    MailAddresses Addresses,
    Language Language
)
{
    /// <summary>More reminders or notices of one kind share a line, which leads to the page that has them all.</summary>
    private const int MostOfAKind = 5;

    private const int MostNames = 20;

    /// <summary>For a preview: the unpublished workflow of its case.</summary>
    public Definition? Draft { get; init; }

    public string NameOf(CaseSummary head) =>
        CaseNames.FromStoredName(Language, head.SubjectName, head.Organisation, Register.Directory);

    public MailItem OfTask(MorningTask task)
    {
        var head = Cases[task.Case];
        var definition = Draft ?? Register.Definitions.Find(head.DefinitionVersion);
        var calendar = Register.CalendarOf(head.Organisation, Day);
        var limits = task.Limits
            ?? new(task.Due is { } due ? [new(LimitKind.Step, task.Step, due, Statutory: false)] : []);
        var left = limits.Binding is { } binding ? Left(binding, calendar) + SuffixOf(limits) : null;
        string?[] details =
        [
            Where(head),
            .. limits.All.Where(limit => limit.Statutory || limit.Kind != LimitKind.Step).Select(LineOf),
            definition is null ? null : Warning(task.Step, limits, definition, calendar),
            .. task.Notes.Select(NoteLine),
        ];
        return new(
            Lead: definition?.Nodes.GetValueOrDefault(task.Step)?.Label.In(Language) ?? task.Step,
            Text: Joined("\n", details),
            Button: new(Say("Mở việc", "Open"), Addresses.OfWorkItem(task.Case, task.Item)),
            State: Joined(" · ", NewsOf(task), left),
            Pressing: task.Due <= Day
        );

        string LineOf(TimeLimit limit)
        {
            var line = $"{LimitWords.Name(limit, definition).In(Language)}: {limit.Due.Print()}";
            return limit == limits.Binding ? line : $"{line}, {Left(limit, calendar).ToLowerInvariant()}";
        }
    }

    public IEnumerable<MailItem> OfNotices(IEnumerable<MorningNotice> notices) =>
        notices
            .GroupBy(notice => (notice.Kind, Notes: NotesOf(notice)))
            .SelectMany(alike => alike.Count() <= MostOfAKind ? alike.Select(OfNotice) : [OfMany([.. alike])]);

    private MailItem OfNotice(MorningNotice notice) =>
        new(
            Lead: NoticeContent.OneLine(notice.Title.In(Language)),
            Text: Joined("\n", NotesOf(notice), notice.Words.In(Language).Trim().ReplaceLineEndings("\n")),
            Button: ButtonOf(notice),
            // the case may have moved on since
            State: notice is { Passing: false, At: { } at }
                ? Say($"Báo lúc {at.InVietnam:HH:mm dd/MM}", $"As of {at.InVietnam:HH:mm dd/MM}")
                : null
        );

    public MailItem OfParked(CaseId id) =>
        new(Cases[id].Number, OrganisationOf(Cases[id]), new(Say("Mở hồ sơ", "Open the case"), Addresses.OfCase(id)));

    private MailItem OfMany(MorningNotice[] alike)
    {
        var names = alike
            .Select(notice => notice.Case)
            .Distinct()
            .Where(Cases.ContainsKey)
            .Select(id => NameOf(Cases[id]))
            .ToArray();
        var more = names.Length - MostNames;
        var rest = more > 0 ? Say($" và {more} hồ sơ khác", $" and {more} more") : "";
        return new(
            Lead: $"{alike[0].Kind?.In(Language) ?? Say("Nhắc thời hạn", "Deadlines")}: {alike.Length}",
            Text: Joined("\n", NotesOf(alike[0]), string.Join("; ", names.Take(MostNames)) + rest),
            Button: new(Say("Xem tất cả", "See all"), Addresses.OfNotices)
        );
    }

    private MailButton ButtonOf(MorningNotice notice) =>
        notice switch
        {
            { Item: { } item } => new(Say("Mở việc", "Open"), Addresses.OfWorkItem(notice.Case, item)),
            { IsToMember: true } => new(Say("Xem", "Read"), Addresses.OfNotices),
            _ => new(Say("Mở hồ sơ", "Open the case"), Addresses.OfCase(notice.Case)),
        };

    private string NotesOf(MorningNotice notice) => string.Join('\n', notice.Notes.Select(NoteLine));

    private string NoteLine(Text note) => $"{Say("Lời nhắc", "Note")}: {note.In(Language)}";

    private string? Warning(string step, WorkLimits limits, Definition definition, WorkingCalendar calendar)
    {
        var shortfall = Shortfall.Find(step, limits, definition, Day, calendar, rule =>
            Register.Rules.TryAt(rule, Day, out var value, Register.Province) ? value : null
        );
        return shortfall?.Words.In(Language);
    }

    /// <summary>Beside several limits, the days left say to which one they belong.</summary>
    private string SuffixOf(WorkLimits limits) =>
        limits.All is [{ Kind: LimitKind.Step }, _, ..]
            ? Say(" (riêng bước này)", " (this step)")
            : LimitWords.Suffix(limits.Binding!).In(Language);

    private string Left(TimeLimit limit, WorkingCalendar calendar) =>
        LimitWords.Left(limit.DaysLeft(Day, calendar)).In(Language);

    /// <summary>A case about an organisation already has its name.</summary>
    private string Where(CaseSummary head)
    {
        var name = NameOf(head);
        var organisation = OrganisationOf(head);
        return name.StartsWith(organisation, StringComparison.Ordinal) ? name : Joined(", ", name, organisation);
    }

    private string OrganisationOf(CaseSummary head) => Register.Directory.LabelOf(head.Organisation).In(Language);

    private string? NewsOf(MorningTask task) =>
        task.News switch
        {
            WorkNews.New => Say("Mới", "New") + Since(task.Came),
            WorkNews.Returned => Say("Bị trả lại", "Returned") + Since(task.Came),
            null => null,
        };

    private string Since(Instant? at) =>
        at switch
        {
            null => "",
            { } came when came.Day == Day => Say($" lúc {came.InVietnam:HH:mm}", $" at {came.InVietnam:HH:mm}"),
            { } came => Say($" từ {came.Day:dd/MM}", $" since {came.Day:dd/MM}"),
        };

    private string Say(string vi, string en) => Language == Language.English ? en : vi;

    private static string Joined(string separator, params string?[] parts) =>
        string.Join(separator, parts.Where(part => !string.IsNullOrEmpty(part)));
}
