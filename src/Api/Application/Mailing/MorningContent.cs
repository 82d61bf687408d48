using Procedures.Api.Application.Leading;
using Procedures.Api.Application.Mail;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Mail;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Application.Mailing;

/// <summary>The one mail of a working morning: the reader's own work, then who is delaying what, then notices. Each item has a button.</summary>
internal static class MorningContent
{
    /// <summary>Up to this many notices are listed one by one. If there are more, notices of the same kind share one line.</summary>
    private const int FewNotices = 8,
        FewOfAKind = 2,
        FewNames = 3;

    /// <param name="isOpen">whether the recipient still has a task; finished tasks are left out</param>
    /// <returns>null if nothing in the mail is true any more</returns>
    public static MailContent? Of(
        MorningMail mail,
        IReadOnlyDictionary<CaseId, CaseSummary> cases,
        Func<MorningTask, bool> isOpen,
        ReferenceData referenceData,
        MailAddresses addresses,
        Language language
    )
    {
        string Say(string vi, string en) => language == Language.English ? en : vi;
        var words = referenceData.Words(MailKinds.Morning, mail.Day, language);
        var tasks = mail.Tasks.Where(task => cases.ContainsKey(task.Case) && isOpen(task)).ToArray();
        var late = mail.LateInAll ?? mail.Units.Sum(unit => unit.Late);
        var sections = ImmutableArray.CreateBuilder<MailSection>();
        var (waits, held) = (tasks.Length + mail.MoreTasks, new List<string>());
        if (tasks.Length > 0)
        {
            held.Add(words.Say("tasks", ("count", waits)));
            sections.Add(new(held[^1], [.. tasks.Select(Task)]));
        }
        if (late > 0)
        {
            held.Add(words.Say("late", ("count", late)));
            sections.Add(new(held[^1], [.. mail.Units.Select(Unit)]));
        }
        if (mail.Notices.Length > 0)
        {
            held.Add(words.Say("notices", ("count", mail.Notices.Length)));
            sections.Add(new(held[^1], [.. Notices()]));
        }
        var parked = mail.Parked.Where(cases.ContainsKey).ToArray();
        if (parked.Length > 0)
        {
            held.Add(words.Say("trouble", ("count", parked.Length)));
            sections.Add(
                new(
                    held[^1],
                    [
                        .. parked.Select(id => new MailItem(
                            cases[id].Number,
                            referenceData.Directory.NameOf(cases[id].Organisation, language == Language.English),
                            new(Say("Mở hồ sơ", "Open the case"), addresses.OfCase(id))
                        )),
                    ]
                )
            );
        }
        if (mail.Brief is { } brief)
            return BriefContent.Of(brief, sections, addresses, language);
        if (sections.Count == 0)
            return null;
        var opening =
            mail.Cause is { } cause && cases.TryGetValue(cause.Case, out var about)
                ? $"{cause.News.In(language)}: {NameOf(about)} ({about.Number}). "
                : "";
        return new MailContent
        {
            Language = language,
            Subject =
                sections is [{ Items: [{ State.Length: > 0 } only] }] && tasks.Length == 1
                    ? words.Say(
                        "subject",
                        ("step", only.Lead),
                        ("case", NameOf(cases[tasks[0].Case])),
                        ("state", only.State)
                    )
                    : opening + string.Join(", ", held),
            Greeting = Capital(words.Say("greeting", ("day", mail.Day.InWords(language)))),
            Lead = opening.TrimEnd(),
            Sections = sections.ToImmutable(),
            Paragraphs =
                tasks.Length > 0 && mail.MoreTasks > 0
                    ? [words.Say("more", ("count", mail.MoreTasks), ("address", addresses.OfWork))]
                    : [],
            Footer = words.Say("footer", ("address", addresses.OfDigest)),
        };

        string NameOf(CaseSummary head) =>
            CaseNames.In(language, head.SubjectName, head.Organisation, referenceData.Directory);

        IEnumerable<MailItem> Notices() =>
            mail.Notices.Length <= FewNotices
                ? mail.Notices.Select(Notice)
                : mail
                    .Notices.GroupBy(notice => notice.Kind?.In(language) ?? Say("Nhắc thời hạn", "Deadlines"))
                    .OrderBy(kind => kind.First().Passing)
                    .SelectMany(kind => kind.Count() <= FewOfAKind ? kind.Select(Notice) : [Kind(kind)]);

        MailItem Notice(MorningNotice notice) =>
            new(
                OneLine(notice.Title.In(language)),
                OneLine(notice.Words.In(language)),
                new(Say("Mở hồ sơ", "Open the case"), addresses.OfCase(notice.Case))
            );

        MailItem Kind(IGrouping<string, MorningNotice> kind)
        {
            var names = kind.Select(notice => notice.Case)
                .Distinct()
                .Where(cases.ContainsKey)
                .Select(id => NameOf(cases[id]))
                .ToArray();
            var more = names.Length - FewNames;
            return new(
                $"{kind.Key}: {kind.Count()}",
                string.Join(", ", names.Take(FewNames))
                    + (more > 0 ? Say($" và {more} hồ sơ khác", $" and {more} more") : ""),
                new(Say("Xem hồ sơ", "Look"), addresses.OfCases)
            );
        }

        string Came(Instant? at) =>
            at is not { } came ? ""
            : came.Day == mail.Day ? Say($" lúc {came.InVietnam:HH:mm}", $" at {came.InVietnam:HH:mm}")
            : Say($" từ {came.Day:dd/MM}", $" since {came.Day:dd/MM}");

        MailItem Task(MorningTask task)
        {
            var (head, definition) = (
                cases[task.Case],
                referenceData.Definitions.Find(cases[task.Case].DefinitionVersion)
            );
            var calendar = referenceData.CalendarOf(head.Organisation, mail.Day);
            var news = task.News switch
            {
                WorkNews.New => Say("Mới", "New") + Came(task.Came),
                WorkNews.Returned => Say("Bị trả lại", "Returned") + Came(task.Came),
                null => null,
            };
            var due =
                task.Due is not { } day ? null
                : day < mail.Day
                    ? Say(
                        $"Quá hạn {Math.Max(1, calendar.WorkingDaysBetween(day, mail.Day))} ngày",
                        $"{Math.Max(1, calendar.WorkingDaysBetween(day, mail.Day))} days late"
                    )
                : day == mail.Day ? Say("Hạn hôm nay", "Due today")
                : Say(
                    $"Còn {Math.Max(1, calendar.WorkingDaysBetween(mail.Day, day))} ngày",
                    $"{Math.Max(1, calendar.WorkingDaysBetween(mail.Day, day))} days left"
                );
            return new(
                definition?.Nodes.GetValueOrDefault(task.Step)?.Label.In(language) ?? task.Step,
                $"{NameOf(head)}, {referenceData.Directory.NameOf(head.Organisation, language == Language.English)}",
                new(Say("Mở việc", "Open"), addresses.OfWorkItem(task.Case, task.Item)),
                string.Join(" · ", new[] { news, due }.OfType<string>()),
                task.Due <= mail.Day
            );
        }

        string LateTasks(MorningUnit unit) =>
            Say($"{unit.Late} việc", unit.Late == 1 ? "1 task" : $"{unit.Late} tasks");

        MailItem Unit(MorningUnit unit) =>
            new(
                $"{referenceData.Directory.NameOf(unit.Unit, language == Language.English)}: {LateTasks(unit)}",
                unit is { Holders: [var most, ..], Held: { } count }
                    ? $"{Holder(most)} {Say($"giữ {count} việc", $"holds {count}")}"
                    : "",
                new(Say("Xem", "Look"), addresses.Of(new LateFilter(unit.Unit) { Itself = unit.Itself }.Address)),
                unit.Late == 1
                    ? Say($"{unit.Days} ngày", $"{unit.Days} days")
                    : Say($"Lâu nhất {unit.Days} ngày", $"The longest {unit.Days} days"),
                true
            );

        string Holder(PersonId person)
        {
            var post = referenceData.Directory.PostsOf(person, mail.Day).FirstOrDefault();
            var name = referenceData.Directory.NameOf(person) ?? Say("một đồng chí", "somebody");
            return post is null
                ? name
                : $"{name}, {referenceData.Directory.Roles.NameOf(post.Role, language == Language.English).ToLowerInvariant()}";
        }
    }

    private static string Capital(string words) => char.ToUpperInvariant(words[0]) + words[1..];

    // a filled value may hold what somebody typed over several lines
    private static string OneLine(string text) =>
        string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
}
