using System.Text.RegularExpressions;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;
using Procedures.Definitions;
using Procedures.Tests;

namespace Procedures.Api.Tests.Reports.Leading;

/// <summary>From the demo's first day on, nobody works. The briefs are compared with what the table of cases says.</summary>
[Trait("group", "slow")]
public sealed class NeglectTests : IAsyncLifetime
{
    private const string Secretary = "bithu.tinh";
    private const string Officer = "chuyenvien.tinh";
    private const string Screening = "Chưa ai mở “Đợt rà soát, sàng lọc đảng viên” năm 2026";
    private const string Rating = "Chưa ai mở “Đợt đánh giá, xếp loại chất lượng” năm 2026";

    private static readonly Statement ReadLapses = new(
        "select procedure, period, min(closed_at) from cases where outcome = 'no-entry' group by procedure, period"
    );

    private readonly LivedInHost host = new();

    public ValueTask InitializeAsync() => host.InitializeAsync();

    public ValueTask DisposeAsync() => host.DisposeAsync();

    [Fact]
    public async Task Every_brief_of_a_neglected_quarter_says_what_is_wrong()
    {
        await host.Factory.Services.SwitchOffAllButAsync("cell-meeting", "thematic-meeting");

        var briefs = await NeglectUntilAsync(new(2026, 4, 13));

        EachShouldSay(
            briefs,
            day => day is { Month: 1, Day: 19 },
            @"tỉnh Lam Giang: 26/26 chi bộ quá hạn mà chưa ghi nhận họp tháng 1/2026"
        );
        briefs[^1]
            .Text.ShouldMatch(
                @"xã An Lạc: \d+/19 chi bộ chưa ghi nhận họp từ tháng 1/2026\n.*\n.*\nXem và đôn đốc: \S+/units/2/urge"
            );
        briefs[^1].Text.ShouldContain("đã 3 tháng liền có chi bộ chưa ghi nhận họp");
        briefs[^1].Text.ShouldContain("Bỏ lỡ “Sinh hoạt chuyên đề” quý I/2026");
        await ShouldShowTheSameOnThePageAsync(briefs[^1]);
        await ShouldNotPraiseAClosingAsync();
    }

    [Fact, Trait("group", "stress")]
    public async Task Every_brief_of_a_neglected_year_says_what_is_wrong()
    {
        var briefs = await NeglectUntilAsync(new(2027, 2, 15));

        await SentMails.ReportAsync("neglected-year.txt", briefs.Select(brief => $"{brief.Subject}\n{brief.Text}"));
        briefs.Length.ShouldBeGreaterThan(52);
        EachShouldSay(briefs, From(2026, 10, 19), Rating);
        EachShouldSay(
            briefs,
            day => day is { Year: 2027, Month: 1 },
            "kết nạp năm 2026 thiếu 36 người so với chỉ tiêu\nĐược 0/36"
        );
        EachShouldSay(briefs, From(2027, 2, 1), "chưa ghi chỉ tiêu kết nạp năm 2027\nNăm 2026 được 0/36");
        await ShouldShowTheSameOnThePageAsync(briefs[^1]);
    }

    /// <returns>the secretary's briefs, after checking what holds for any time of neglect</returns>
    private async Task<RenderedMail[]> NeglectUntilAsync(DateOnly end)
    {
        await host.MoveClockAsync($"{end:O}");
        var mails = await host.MailsSinceAsync(DemoProvince.Start);
        var briefs = BriefsOf(mails, Secretary);

        mails.To(Secretary).CountBy(mail => $"{mail.QueuedAt.Day:yyyy-MM}").ShouldAllBe(month => month.Value <= 6);
        briefs.ShouldAllBe(brief => !brief.Text.Contains("không đổi") && !brief.Subject.Contains("không đổi"));
        briefs.ShouldAllBe(brief => !brief.Text.Contains("Đã hết việc quá hạn"));
        EachShouldSay(
            briefs,
            day => day is { Year: 2026, Month: > 1 },
            @"kết nạp năm 2026 chậm \d+ người.*\nMới được 0/36, chậm đã \d+ tuần"
        );
        briefs
            .Where(brief => brief.QueuedAt.Day.Month == 1)
            .ShouldAllBe(brief => !Regex.IsMatch(brief.Text, @"[Cc]hậm \d+ người"));
        EachShouldSay(briefs, From(2026, 2, 2), Screening);
        EachShouldSay(
            BriefsOf(mails, Officer),
            day => day is { Year: 2026, Month: > 1 },
            $"{Screening}\n.*\n.*\nMở đợt: .*/work\\?suggestions=all"
        );
        await ShouldNameEveryLapseAsync(briefs);
        return briefs;
    }

    /// <summary>The officer closes all stale cases as lapsed. Late work falls, and the next brief says why.</summary>
    private async Task ShouldNotPraiseAClosingAsync()
    {
        var cases = (await host.GetAsync(Officer, "/api/closings/preview?reason=lapsed&idleDays=30")).Items("cases");
        var closing = await host.DoAsync(Officer, "/api/closings", new { reason = "lapsed", cases });
        await host.MoveClockAsync("2026-04-20");

        var brief = BriefsOf(await host.MailsSinceAsync(DemoProvince.Start), Secretary)[^1];

        closing.Id("count").ShouldBePositive();
        brief.Text.ShouldContain($"Chưa kể {closing.Id("count")} việc đã bị bỏ lỡ");
        brief.Text.ShouldNotContain("Đã hết việc quá hạn");
    }

    private async Task ShouldNameEveryLapseAsync(RenderedMail[] briefs)
    {
        var lapses = await host.Get<IDatabase>()
            .ListAsync(ReadLapses.With(), row => (Procedure: row.Text(0), Period: row.Text(1), At: row.Instant(2)));
        lapses.DistinctBy(lapse => lapse.Procedure).Count().ShouldBeGreaterThan(1);
        foreach (var (earlier, brief) in briefs.Zip(briefs.Skip(1)))
        {
            var past = lapses.FindAll(lapse => lapse.At < brief.QueuedAt && lapse.At.Day >= DemoProvince.Start);
            foreach (var duty in past.GroupBy(lapse => lapse.Procedure))
                brief.Text.ShouldMatch(
                    WordsOf(duty.Key, duty.MaxBy(lapse => lapse.At).Period),
                    customMessage: brief.Subject
                );

            var lateWorkFell =
                Regex.Match(brief.Text, @"(\d+) → (\d+)\nXem: \S+/cases\?due=late") is { Success: true } change
                && int.Parse(change.Groups[2].Value) < int.Parse(change.Groups[1].Value);
            if (lateWorkFell && past.Exists(lapse => lapse.At > earlier.QueuedAt))
                brief.Text.ShouldContain("đã bị bỏ lỡ, không phải đã làm xong", customMessage: brief.Subject);
        }
        briefs.ShouldContain(brief => brief.Text.Contains("đã bị bỏ lỡ, không phải đã làm xong"));
    }

    private string WordsOf(string procedure, string periodId)
    {
        var definition = host.Get<ReferenceDataCache>().Current.Definitions.Latest(procedure)!;
        var every = definition.Start.Openings[0].Every!;
        var months = Enumerable.Range(-1, 24).Select(DemoProvince.Start.AddMonths);
        var period = months.Select(every.CalendarPeriodOn).First(period => period!.Id == periodId)!;
        return every.Unit == Recurrence.Month
            ? $"họp (từ )?{period.Name.Vi}"
            : $"Bỏ lỡ “{definition.Name.Vi}” {period.Name.Vi}";
    }

    /// <summary>The page has the brief's sentences, three of them at the top, and each counts what its button opens.</summary>
    private async Task ShouldShowTheSameOnThePageAsync(RenderedMail brief)
    {
        var page = await Visitor.AtAsync(host, Secretary, "/");
        page.Texts(".part-head + .news > li > p").Length.ShouldBe(3);
        page.Texts(".news b").ShouldAllBe(lead => brief.Text.Contains(lead.TrimEnd('.')));
        page.Texts(".news b")[0].ShouldContain("hạn pháp định");
        page.Texts(".news b")
            .SkipWhile(lead => lead.Contains("hạn pháp định"))
            .ShouldAllBe(lead => Regex.IsMatch(lead, @"^(Đảng|Chi) bộ .+: .*\d"), "a unit and a number");
        page.Texts(".overall polyline").Length.ShouldBe(3, "meetings, admissions and late work have a curve");

        var counted = page.Page.QuerySelectorAll(".news a[href^='/figures/list/']:not([href*='period='])");
        counted.Length.ShouldBeGreaterThan(1);
        var checker = new NumberChecker(await Visitor.SignInAsync(host, Secretary));
        foreach (var button in counted)
            await checker.CheckAsync("news", button.TextContent.Replace("Xem ", ""), button.GetAttribute("href")!);
        await checker.PageAsync("/");
        checker.Checked.Count(number => number.Where == "news").ShouldBe(counted.Length);
        checker.Checked.Where(number => number.Shown != number.Counted).ShouldBeEmpty();
    }

    private static RenderedMail[] BriefsOf(List<RenderedMail> mails, string user) =>
        [.. mails.To(user).Where(mail => mail.Subject.StartsWith("Tuần", StringComparison.Ordinal))];

    private static Func<DateOnly, bool> From(int year, int month, int day) =>
        sent => sent >= new DateOnly(year, month, day);

    private static void EachShouldSay(RenderedMail[] briefs, Func<DateOnly, bool> isSentOn, string pattern)
    {
        var matchingBriefs = Array.FindAll(briefs, brief => isSentOn(brief.QueuedAt.Day));
        matchingBriefs.ShouldNotBeEmpty(pattern);
        foreach (var brief in matchingBriefs)
            brief.Text.ShouldMatch(pattern, brief.Subject);
    }
}
