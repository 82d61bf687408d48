using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Tests.Reminders.Mail;
using Procedures.Api.Tests.Reports.Leading;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.WholeSystem.RealOffices;

/// <summary>In the real office, each limit over several steps runs out while nobody works, and the emails are read.</summary>
[Trait("group", "slow")]
public sealed class SpanReminderTests(WalkedRealOffice office) : IClassFixture<WalkedRealOffice>
{
    private readonly WalkLog log = new() { Way = "a limit runs out" };

    public static IEnumerable<TheoryDataRow<string>> WithSpans =>
        WayTests
            .Shipped.Where(row => HasSpans(row.Data))
            .Select(row => row.Data == "admission" ? row : row.WithTrait("group", "procedures"));

    [Theory, MemberData(nameof(WithSpans))]
    public async Task A_limit_over_several_steps_runs_out_and_its_reminders_arrive(string procedure)
    {
        await office.BeginAsync();
        var walker = NewWalker();
        var id = await StartAsync(walker, PlannedCase.Of(procedure));

        var tried = new HashSet<int>();
        while (
            await walker.ProcessAsync(id, state => Untried(state) is not null)
            && Untried((await office.ReadAsync(id)).State) is { } limit
        )
        {
            tried.Add(limit.Id);
            using var moment = office.TakeSnapshot();
            await RunOutAsync(id, limit);
            await office.ReturnToAsync(moment);
        }

        tried.ShouldNotBeEmpty();

        Deadline? Untried(CaseState @case) =>
            @case.Deadlines.Values.FirstOrDefault(deadline => deadline.IsSpan && !tried.Contains(deadline.Id));
    }

    [Fact]
    public async Task An_earlier_statutory_limit_is_shown_in_lists_the_task_the_email_and_the_calendar()
    {
        await office.BeginAsync();
        var walker = NewWalker();
        var id = await StartAsync(walker, PlannedCase.Of("admission"));
        await walker.ProcessAsync(id, state => state.Deadlines.Values.Any(deadline => deadline.IsSpan));
        var lastDay = (await office.ReadAsync(id)).State.Deadlines.Values.Single(deadline => deadline.IsSpan).Due;
        await MorningAsync(office.Reference.Calendars.Province.AddWorkingDays(lastDay, -1));
        await walker.MoveAsync(id);
        await office.WaitUntilAsync(lastDay);
        var work = (await walker.WorkInAsync(id)).Single();
        var holder = work.Item.Assignees[0];
        var browser = await office.BrowserOfAsync(holder.Person);
        var page = new Screen(browser, _ => { });

        var ofApi = await browser.GetAsync($"/api{work.Address}").JsonAsync();
        // the step's own time fits into the 45 working days of 294-QĐ/TW, 4.3.1
        ofApi.GetProperty("deadline").GetProperty("daysLeft").GetInt32().ShouldBe(6);
        ofApi.GetProperty("bindingDeadline").Text("due").ShouldBe($"{lastDay:O}");
        (await TextAtAsync("/work")).ShouldContain("Hôm nay (pháp định)");
        (await TextAtAsync("/cases?procedure=admission")).ShouldContain("Hôm nay (pháp định)");
        (await TextAtAsync(work.Address)).ShouldContain("Hạn hôm nay (pháp định)");
        page.TextOf("p.note")!.ShouldContain("Có thể trễ hạn pháp định");
        (await TextAtAsync($"/cases/{id}?tab=history")).ShouldContain("chờ máy chủ thư");

        var mail = (await MorningAsync(lastDay)).Single(mail => mail.Name == holder.Name);
        mail.Text.ShouldContain($"Hạn pháp định “Quyết định kết nạp”: {lastDay:dd/MM/yyyy}");
        mail.Text.ShouldNotContain("Còn 6 ngày");
        (await TextAtAsync($"/cases/{id}?tab=history")).ShouldContain($"Có trong thư ngày {lastDay:dd/MM/yyyy}");
        (await TextAtAsync("/work?box=done")).ShouldContain("Hôm nay đến hạn: Quyết định kết nạp");

        await page.OpenAsync("/account?open=feed");
        await page.ActAsync("renew");
        var feed = await office.Anonymous.GetStringAsync(Regex.Match(page.Html, @"/calendar\.ics\?token=\w+").Value);
        feed.Split("BEGIN:VEVENT")
            .Single(entry => entry.Contains("Hạn (pháp định)"))
            .ShouldContain($"DTSTART;VALUE=DATE:{lastDay:yyyyMMdd}");

        await office.WaitUntilAsync(lastDay.AddDays(1));
        (await TextAtAsync($"/cases/{id}?tab=history")).ShouldContain("“Quyết định kết nạp” đã quá hạn");

        async Task<string> TextAtAsync(string address)
        {
            await page.OpenAsync(address);
            return Screen.Words(page.Main);
        }
    }

    private Walker NewWalker() => new(office, log) { HasExamples = false, Period = $"{RealOffice.FirstDay.Year - 1}" };

    private async Task<CaseId> StartAsync(Walker walker, PlannedCase planned)
    {
        var (organisation, member) = await office.FindAsync(planned.About);
        foreach (var earlier in planned.After)
            await walker.ProcessAsync(await StartAsync(walker, PlannedCase.Of(earlier)));
        var definition = office.Reference.Definitions.LatestEvenIfOff(planned.Procedure)!;
        return (await walker.StartAsync(definition, organisation, member)).ShouldNotBeNull();
    }

    private async Task RunOutAsync(CaseId id, Deadline limit)
    {
        var found = await office.ReadAsync(id);
        var span = found.Definition.Spans.Single(candidate => candidate.Id == limit.Of);
        var calendar = office.Reference.CalendarOf(found.State.Organisation, office.Today);
        // a span that a secret step has started reminds nobody, so its step repeats the limit
        if (span is { ComesByItself: false, Ladder: null })
            limit = found.State.Deadlines.Values.Single(own => !own.IsSpan && own.Due == limit.Due);
        var mails = await MorningAsync(office.Today);
        mails.AddRange(await MorningAsync(calendar.AddWorkingDays(office.Today, 1)));
        var before = found.Entries.Length;
        while (found.State.Deadlines.GetValueOrDefault(limit.Id)?.Next is { } next)
        {
            var day = next.Day > office.Today ? next.Day : office.Today.AddDays(1);
            var briefDay = Weeks.FirstWorkingDayFromNextWeek(office.Today, calendar.IsWorkingDay);
            if (briefDay < day)
                mails.AddRange(await MorningAsync(briefDay));
            mails.AddRange(await MorningAsync(calendar.FirstWorkingDayOnOrAfter(day)));
            found = await office.ReadAsync(id);
        }
        // an internal limit reaches a leader with the weekly brief
        mails.AddRange(await MorningAsync(calendar.AddWorkingDays(office.Today, 5)));

        var reminders =
            from entry in found.Entries.Skip(before)
            from reminded in entry.Events.OfType<Reminded>()
            where reminded.Deadline == limit.Id
            select (entry, reminded);
        foreach (var (entry, reminded) in reminders)
            await ShouldHaveArrivedAsync(found, span, entry, reminded, mails);

        var aboutCase = mails.SelectMany(mail => mail.Items()).Where(item => item.Contains($"{id}")).ToArray();
        if (found.State.Class.IsNeedToKnow())
            aboutCase.ShouldBeEmpty();
        if (span.ComesByItself)
            aboutCase.ShouldNotContain(item => item.Contains(span.Name.Vi) && item.Contains("Quá hạn"));
        else
            reminders.ShouldContain(sent => sent.reminded.DaysLeft < 0, $"Nobody hears that {span.Id} has passed.");
    }

    private async Task ShouldHaveArrivedAsync(
        FoundCase found,
        Span span,
        CaseEntry entry,
        Reminded reminded,
        List<RenderedMail> mails
    )
    {
        reminded.To.ShouldNotBeEmpty(span.Id);
        var mayWait = !span.Statutory || span.ComesByItself;
        var calendar = office.Reference.CalendarOf(found.State.Organisation, office.Today);
        var briefDay = Weeks.FirstWorkingDayFromNextWeek(entry.At.Day, calendar.IsWorkingDay);
        var isBriefInTime = briefDay < reminded.Due && !reminded.IsDesigned && !found.State.Class.IsNeedToKnow();
        foreach (var to in reminded.To)
        {
            var readsBrief = mails.Exists(mail =>
                mail.Name == to.Name && mail.Subject.StartsWith("Tuần ", StringComparison.Ordinal)
            );
            var latestIfStatutory = readsBrief && isBriefInTime ? briefDay : calendar.AddWorkingDays(entry.At.Day, 1);
            var latest = mayWait ? office.Today : latestIfStatutory;
            var why = $"{span.Id} to {to.Name} ({to.As}) on {entry.At.Day:O}";
            var own = mails.FindAll(mail =>
                mail.Name == to.Name && mail.QueuedAt.Day >= entry.At.Day && mail.QueuedAt.Day <= latest
            );
            if (found.State.Class.IsNeedToKnow())
            {
                var delivery = (await Get<DeliveryStore>().OfCaseAsync(found.State.Id)).Find(
                    entry,
                    reminded,
                    to.Person
                )!;
                var hasWork = found.State.WorkItems.Values.Any(item =>
                    item.Assignees.Any(holder => holder.Person == to.Person)
                );
                if (hasWork || delivery.Reason != MailReasons.Restricted)
                    own.ShouldContain(mail => mail.GivesOnlyCounts(), why);
                log.Report("span-emails", $"--- {why}: {delivery.Reason ?? "a count"}");
                continue;
            }
            var arrived = own.Find(mail => mail.ItemAbout(reminded, found.State, found.Definition) is not null)
                .ShouldNotBeNull(why);
            var item = arrived.ItemAbout(reminded, found.State, found.Definition)!;
            log.Report("span-emails", $"--- {why}\n{item}");
            item.ShouldContain($"{reminded.Due:dd/MM/yyyy}");
            if (mayWait)
                continue;
            item.ShouldContain("pháp định");
            item.ShouldContain(DaysInWords(arrived.QueuedAt.Day, reminded.Due, calendar));
        }
    }

    private static string DaysInWords(DateOnly today, DateOnly due, WorkingCalendar calendar)
    {
        var left = calendar.WorkingDaysBetween(today, due);
        if (today > due)
            return $"quá hạn {Math.Max(1, -left)} ngày";
        return left == 0 ? "hôm nay" : $"còn {left} ngày";
    }

    private async Task<List<RenderedMail>> MorningAsync(DateOnly day)
    {
        await office.WaitUntilAsync(day);
        await Get<OutboxSender>().SendDueAsync();
        return await office.MailsSinceAsync(day);
    }

    private static bool HasSpans(string procedure)
    {
        var workflow = JsonNode.Parse(
            File.ReadAllText(Path.Combine(Repository.Root, "workflows", procedure, "workflow.json"))
        )!;
        return workflow["customProperties"]!["procedure"]!["spans"] is JsonArray { Count: > 0 };
    }

    private T Get<T>()
        where T : notnull => office.Factory.Services.GetRequiredService<T>();
}
