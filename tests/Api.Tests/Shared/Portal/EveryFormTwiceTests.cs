using System.Text.RegularExpressions;
using Procedures.Api.Tests.Access.Secrecy;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Shared.Portal;

/// <summary>
/// Follows the demo's links, and submits the forms of one page of each kind twice. It detects a form that acts again
/// when it is resent.
/// </summary>
[Trait("group", "procedures")]
public sealed partial class EveryFormTwiceTests(AHost host) : IClassFixture<AHost>
{
    private static readonly string[] TablesOfActs = ["case_events", "administration_acts", "member_rows", "papers"];

    [Theory]
    [InlineData("bithu.thon1")]
    [InlineData("vanthu.trungtam")]
    [InlineData("tochuc.xa01")]
    [InlineData("quantri")]
    public async Task The_second_sending_of_a_form_writes_nothing_and_lands_where_the_first_did(string user)
    {
        var browser = await PortalSession.SignInAsync(host, user);
        var faults = new List<string>();
        var acts = 0;
        foreach (var address in await PagesOfAsync(user))
        foreach (var form in Form.On(await PageAsync(browser, address), address).Where(MayAct))
        {
            var before = await RowsAsync();
            var first = await LandingOfAsync(browser, form);
            var afterFirst = await RowsAsync();
            if (afterFirst == before)
                continue;
            acts++;
            var second = await LandingOfAsync(browser, form);
            if (await RowsAsync() != afterFirst)
                faults.Add($"acts twice: {form}");
            if (second != first)
                faults.Add($"lands at {first}, and then at {second}: {form}");
        }
        faults.ShouldBeEmpty();
        acts.ShouldBeGreaterThan(0);
    }

    /// <summary>A form without a handler searches or downloads. A wrong password is logged each time, as it must be.</summary>
    private static bool MayAct(Form form)
    {
        var names = form.Fields.Select(field => field.Key).ToArray();
        return names.Contains("_handler") && !names.Contains("password") && form.Name != "password";
    }

    /// <summary>One page of each kind.</summary>
    private async Task<List<string>> PagesOfAsync(string user)
    {
        var routes = ServedRoute.Of(host.Factory.Services).Where(route => route.IsRead).ToArray();
        var visitor = await Visitor.SignInAsync(host, user);
        List<string> pages = ["/guide"];
        HashSet<string> kinds = [];
        for (var next = 0; next < pages.Count; next++)
        {
            await visitor.OpenAsync(pages[next]);
            foreach (var link in visitor.Values("a[href^='/']", "href").Select(href => href.Split('#')[0]))
            {
                var isPage = routes.FirstOrDefault(route => route.Matches(link)) is { IsPage: true };
                if (isPage && !link.StartsWith("/sign-", StringComparison.Ordinal) && kinds.Add(KindOf(link)))
                    pages.Add(link);
            }
        }
        return pages;
    }

    private static string KindOf(string address) => PartWithDigit().Replace(address.Split('?')[0], "*");

    /// <summary>An earlier form may have made the page go away.</summary>
    private static async Task<string> PageAsync(PortalSession browser, string address)
    {
        using var answer = await browser.Client.GetAsync(address);
        return answer.IsSuccessStatusCode ? await answer.Content.ReadAsStringAsync() : "";
    }

    /// <summary>Null: the answer is a page.</summary>
    private static async Task<Uri?> LandingOfAsync(PortalSession browser, Form form)
    {
        using var typed = new FormUrlEncodedContent(form.Fields);
        using var answer = await browser.Client.PostAsync(form.Address, typed);
        return answer.Headers.Location;
    }

    private Task<long> RowsAsync() =>
        host.CountAsync(
            $"select {string.Join(" + ", TablesOfActs.Select(table => $"(select count(*) from {table})"))}"
        );

    [GeneratedRegex("[^/]*[0-9][^/]*")]
    private static partial Regex PartWithDigit();
}
