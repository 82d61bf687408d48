using System.Text.RegularExpressions;

namespace Procedures.Benchmarks.Hour;

/// <summary>What people do in one go, page by page.</summary>
internal static partial class Visits
{
    public static async Task SignInAsync(Tab tab, string userName)
    {
        var form = PageForm.With("password\"", await tab.OpenAsync("sign-in", "/sign-in"));
        form["userName"] = userName;
        form["password"] = Api.Application.Shared.DemoMode.Password;
        await tab.PostAsync("sign-in", "/sign-in", form);
    }

    /// <summary>A secretary enters the self-reviews of all members of the cell.</summary>
    public static async Task SendRatingsAsync(Tab tab)
    {
        const string version = "version.";
        var address = await FindInInboxAsync(tab, SheetLink());
        var form = PageForm.With(version, await tab.OpenAsync("rating sheet: open", address));
        string[] rows =
        [
            .. form
                .Keys.Where(name => name.StartsWith(version, StringComparison.Ordinal))
                .Select(name => name[version.Length..]),
        ];
        foreach (var row in rows)
        {
            form[$"f.{row}.points"] = "85";
            form[$"f.{row}.selfGrade"] = "good";
            form[$"f.{row}.tasks"] = "on-time";
            form[$"f.{row}.pastFaults"] = "none";
            form[$"papers.{row}"] = "true";
        }
        await SendAsync(tab, "rating sheet", address, form, rows);
    }

    /// <summary>A secretary enters the monthly meeting. Everybody was there.</summary>
    public static async Task SendMeetingAsync(Tab tab)
    {
        var address = await FindInInboxAsync(tab, MeetingLink());
        var page = await tab.OpenAsync("meeting: open", address);
        var form = PageForm.With("rows.roll", page);
        if (form.GetValueOrDefault("f.meetingDate") is null or "")
            form["f.meetingDate"] = OfferedDay().Matches(page)[^1].Groups[1].Value;
        for (var row = 0; form.ContainsKey($"f.roll[{row}].member"); row++)
            form[$"f.roll[{row}].state"] = "present";
        form["f.length"] = "90";
        form["f.allInFavour"] = "true";
        form["f.conclusion"] = "Vận động các hộ góp công làm đường thôn";
        form["act"] = "send";
        var check = await tab.PostAsync("meeting: post", address, form);
        var confirmation = PageForm.With("draft", await tab.OpenAsync("meeting: check", check));
        confirmation["leaveBlank"] = "true";
        await SendAsync(tab, "meeting", check, confirmation, [address.Split('/')[^1]]);
    }

    public static async Task SearchAsync(Tab tab, string who, string what, string words)
    {
        var form = PageForm.With("q\"", await tab.OpenAsync($"inbox: {who}", "/work"));
        form["q"] = words;
        await tab.OpenAsync($"search for {what}: {who}", await tab.PostAsync("search: post", "/search", form));
    }

    private static async Task<string> FindInInboxAsync(Tab tab, Regex link)
    {
        var found = link.Match(await tab.OpenAsync("inbox: cell", "/work"));
        return found.Success
            ? found.Groups[1].Value
            : throw new HttpRequestException($"The inbox has no link like {link}.");
    }

    private static async Task SendAsync(
        Tab tab,
        string name,
        string address,
        Dictionary<string, string> form,
        string[] items
    )
    {
        form["act"] = "send";
        var next = await tab.PostAsync($"{name}: send", address, form);
        foreach (var item in items)
            tab.Tally.Completed.Enqueue(item);
        await tab.OpenAsync($"{name}: result", next);
    }

    [GeneratedRegex("""href="(/work/sheets/cell-papers[^"]+)""")]
    private static partial Regex SheetLink();

    [GeneratedRegex("""href="(/work-items/[^"]+)"[^>]*>Sinh hoạt chi bộ""")]
    private static partial Regex MeetingLink();

    [GeneratedRegex("value=\"day:meetingDate:([^\"]+)\"")]
    private static partial Regex OfferedDay();
}
