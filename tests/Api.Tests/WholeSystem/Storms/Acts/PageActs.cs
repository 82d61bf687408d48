using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using Procedures.Api.Tests.Shared.Portal;
using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Deadlines;
using Procedures.Organisations;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>
/// Somebody opens a page, reads it, fills in one of its forms and presses a button. The pages come from the host's
/// routes, so a new page and its forms join the storm by themselves.
/// </summary>
internal static partial class PageActs
{
    public static readonly Act[] All =
    [
        new(
            "case-page",
            30,
            turn => VisitAsync(turn, route => IsOfCase(route.Pattern)),
            @case => !@case.WorkItems.IsEmpty
        ),
        new("other-page", 30, turn => VisitAsync(turn, route => !IsOfCase(route.Pattern))),
        new("confirm-year", 1, ConfirmYearAsync),
    ];

    /// <summary>The pages whose one parameter the storm knows. From them it follows links to the longer routes.</summary>
    private static readonly Dictionary<string, Func<Turn, Task<object>>> EntryRoutes = new()
    {
        ["/cases/{}"] = turn => Task.FromResult<object>(turn.Case.Id),
        ["/work-items/{}"] = turn => Task.FromResult<object>(turn.KeyOf(turn.Item())),
        ["/members/{}"] = async turn => await RegisterActs.AnyPersonAsync(turn),
        ["/administration/users/{}"] = async turn => await RegisterActs.AnyPersonAsync(turn),
        ["/organisations/{}"] = turn => Task.FromResult<object>(turn.Dice.OneOf(turn.AnyCell, turn.AnyCommittee)),
        ["/units/{}"] = turn => Task.FromResult<object>(turn.AnyCommittee),
        ["/requests/{}"] = turn =>
            Task.FromResult<object>(turn.Dice.Pick(RequestChecks.Asking(turn))?.Id ?? new CaseId(Guid.Empty)),
        ["/procedures/{}"] = turn => Task.FromResult<object>(turn.Dice.Pick(OpeningActs.Definitions(turn))!.Id),
    };

    public static IEnumerable<ServedRoute> Pages(ServedRoute[] routes) =>
        routes
            .Where(route => route.IsPage && LeftOut.ReasonFor(route.Pattern) is null)
            .OrderBy(route => route.Pattern, StringComparer.Ordinal);

    /// <summary>The route itself, or the longest beginning of it that can be opened. Null: the storm cannot get there.</summary>
    public static string? EntranceOf(ServedRoute page, ServedRoute[] routes)
    {
        var parts = WithoutParameterNames(page.Pattern).Split('/');
        // the dashboard links to a unit's records
        if (parts is [_, "units", _, "records", _])
            return "/";
        // My tasks lists the requests and the drafts to approve
        if (parts is [_, "approvals", "{}"] or [_, "signing", ..])
            return "/work";
        return Enumerable
            .Range(2, parts.Length - 1)
            .Reverse()
            .Select(length => string.Join('/', parts[..length]))
            .FirstOrDefault(start =>
                CanFill(start) && routes.Any(route => route.IsPage && WithoutParameterNames(route.Pattern) == start)
            );
    }

    private static bool CanFill(string route) =>
        route.Count(letter => letter == '{') is var parameters
        && (parameters == 0 || parameters == 1 && EntryRouteOf(route) is not null);

    private static string? EntryRouteOf(string route) =>
        EntryRoutes.Keys.FirstOrDefault(entryRoute => route.StartsWith(entryRoute, StringComparison.Ordinal));

    private static string WithoutParameterNames(string pattern) => Parameter().Replace(pattern, "{}");

    private static bool IsOfCase(string pattern) =>
        EntryRouteOf(WithoutParameterNames(pattern)) is "/cases/{}" or "/work-items/{}";

    [GeneratedRegex(@"\{[^/]*\}")]
    private static partial Regex Parameter();

    private static async Task VisitAsync(Turn turn, Func<ServedRoute, bool> isWanted)
    {
        var routes = turn.Office.Routes;
        var page = turn.Dice.Pick(Pages(routes).Where(isWanted))!;
        var address = EntranceOf(page, routes)!;
        if (EntryRouteOf(address) is { } entryRoute)
            address = address.Replace("{}", $"{await EntryRoutes[entryRoute](turn)}", StringComparison.Ordinal);

        var screen = await turn.Office.OpenPageAsync(VisitorOf(turn, page), address, loaded => CheckPage(turn, loaded));
        if (!page.Matches(screen.Address) || turn.Dice.Chance(30))
        {
            var links = screen.All("a[href^='/']").Select(link => link.GetAttribute("href")!).Where(page.Matches);
            if (turn.Dice.Pick(links) is { } link)
                await screen.OpenAsync(link);
        }
        // many acts ask once more before they are done
        for (var presses = 0; presses < 2 && await PressAsync(turn, screen); presses++)
            await turn.Desk.FollowAsync(about: null);
    }

    /// <summary>The notice adds a day off in the next weeks, so that running deadlines move. Chance alone never fills this form rightly.</summary>
    private static async Task ConfirmYearAsync(Turn turn)
    {
        var day = turn.Today.AddDays(turn.Dice.Between(1, 20));
        while (!WorkingCalendar.IsWeekday(day))
            day = day.AddDays(1);
        var address = $"/administration/calendar/year?year={day.Year}";
        var screen = await turn.Office.OpenPageAsync(turn.Staff.Administrator, address, loaded =>
            CheckPage(turn, loaded)
        );
        screen.Type("issuer", "Tỉnh ủy");
        screen.Type("number", "6-TB/TU");
        screen.Type("date", $"{turn.Today:dd/MM/yyyy}");
        screen.Type("days0", $"{screen.ValueOf("days0")}, {day:dd/MM}");

        await screen.ActAsync("preview");
        await screen.ActAsync("confirm");
        await turn.Desk.FollowAsync(about: null);

        turn.Office.Findings.AddUnless(
            screen.Address.Contains("done=") && !turn.Office.Reference.Calendars.Province.IsWorkingDay(day),
            "a year is not confirmed as its notice says",
            () => $"{day:O} at {screen.Address}: {screen.Errors}"
        );
    }

    private static PersonId VisitorOf(Turn turn, ServedRoute page)
    {
        if (IsOfCase(page.Pattern))
            return turn.Dice.OneOf(turn.Handler, turn.Handler, CorrectingActs.OfficerAbove(turn));
        if (page.Pattern.Split('/')[1] is "administration" or "rules")
            return turn.Staff.Administrator;
        var roles = turn.Dice.OneOf(
            Roles.OrganisationOfficer,
            Roles.OrganisationOfficer,
            Roles.CommitteeSecretary,
            Roles.Clerk,
            Roles.CellSecretary
        );
        return turn.Staff.Nearest(turn.AnyCell, roles);
    }

    private static void CheckPage(Turn turn, Screen screen)
    {
        var route = turn
            .Office.Routes.FirstOrDefault(served => served.IsPage && served.Matches(screen.Address))
            ?.Pattern;
        turn.Office.Findings.AddUnless((int)screen.Status < 500, $"a page is a 500: {route}", () => screen.Address);
        // these pages show the keys of rules and accounts to those who type them
        if (route?.Split('/')[1] is "rules" or "guide" or null)
            return;
        foreach (
            var text in screen
                .Main.Descendants<IText>()
                .Where(text => text.ParentElement!.Closest("code, pre, textarea, script, style") is null)
        )
        {
            if (PageRules.RawCode().Match(text.Data) is { Success: true } raw)
                turn.Office.Findings.Add(
                    $"a page shows a raw id or code: {route}",
                    $"“{raw.Value}” in “{Screen.Words(text)}” at {screen.Address}"
                );
        }
    }

    private static async Task<bool> PressAsync(Turn turn, Screen screen)
    {
        if (LeftOut.ReasonFor(screen.Address) is not null)
            return false;
        var buttons = screen
            .All("form[method=post] button:not([type=button], [disabled])")
            // these rows of My account concern only signing in
            .Where(button => button.Closest("#sessions, #recovery, #lost") is null)
            .OfType<IHtmlButtonElement>();
        if (
            turn.Dice.Pick(
                buttons.Where(button => LeftOut.ReasonFor(button.Form!.GetAttribute("action") ?? "") is null)
            )
            is not { } button
        )
            return false;
        foreach (
            var input in button.Form!.QuerySelectorAll("[name]:not([disabled], [readonly], [type=hidden], button)")
        )
            Fill(turn, input);
        await screen.PressAsync(button);
        return true;
    }

    private static void Fill(Turn turn, IElement element)
    {
        switch (element)
        {
            case IHtmlInputElement { Type: "checkbox" } box when turn.Dice.Chance(20):
                box.IsChecked = !box.IsChecked;
                break;
            case IHtmlInputElement { Type: "radio" } radio when turn.Dice.Chance(50):
                radio.IsChecked = radio
                    .Form!.QuerySelectorAll<IHtmlInputElement>("[type=radio]")
                    .All(other => other == radio || other.Name != radio.Name || !other.IsChecked);
                break;
            case IHtmlInputElement { Type: "text", Value: "" } input when input.ClassList.Contains("short"):
                input.Value = $"{turn.Today:dd/MM/yyyy}";
                break;
            case IHtmlInputElement { Type: "text", Value: "" } input:
                input.Value = input.GetAttribute("inputmode") is null ? Turn.Reason : "2";
                break;
            case IHtmlTextAreaElement { Value: "" } text:
                text.Value = Turn.Reason;
                break;
            case IHtmlSelectElement { Value: null or "", Options.Length: > 0 } select:
                turn.Dice.Pick(select.Options)!.IsSelected = true;
                break;
        }
    }
}
