using AngleSharp.Html.Parser;
using Procedures.Api.Application.Access;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Access;

/// <summary>The password that somebody has chosen, and the pages that ask for it.</summary>
public sealed class OwnPasswordTests(AccountsHost host) : IClassFixture<AccountsHost>
{
    private readonly string user = host.NextUser();

    [Fact]
    public async Task A_long_password_counts_to_its_last_letter_ends_other_sessions_and_does_not_expire()
    {
        var password =
            string.Concat(Enumerable.Repeat("Sáng sớm tưới vườn cải, ", 9))[..(Passwords.MaxLength - 1)] + "x";
        var program = await host.ApiClientAsync(user);
        var elsewhere = await host.ApiClientAsync(user);

        await program.PostAsJsonAsync("/api/account/password", new { old = "demo", @new = password }).JsonAsync();

        await elsewhere.GetAsync("/api/me").ProblemAsync(401, "signed-out");
        foreach (var nearMiss in (string[])[password[..^1], password.ToLowerInvariant(), $" {password}"])
            await host.TrySignInAsync(user, nearMiss).ProblemAsync(401, "wrong-password");
        host.AdvanceTime(TimeSpan.FromDays(800));
        await (await host.ApiClientAsync(user, password)).GetAsync("/api/work-items").JsonAsync();
    }

    [Theory]
    [InlineData("/sign-in", "current-password")]
    [InlineData("/account/password", "current-password new-password new-password")]
    [InlineData("/account/second-factor", "current-password")]
    public async Task A_password_is_masked_and_a_password_manager_can_fill_it_in(string address, string purposes)
    {
        var browser = await PortalSession.SignInAsync(host, user);
        host.AdvanceTime(TimeSpan.FromMinutes(10));

        using var page = new HtmlParser().ParseDocument(await browser.Client.GetStringAsync(address));

        var boxes = page.QuerySelectorAll("input[type=password]:not([onpaste])");
        boxes.Select(box => box.GetAttribute("autocomplete")).ShouldBe(purposes.Split(' '));
    }

    [Fact]
    public async Task Each_sign_in_gets_its_own_session_of_128_bits()
    {
        await host.ApiClientAsync(user);
        var program = await host.ApiClientAsync(user);

        var sessions = await program.GetAsync("/api/account/sessions").JsonAsync();

        var ids = sessions.Items().Select(session => session.Text("id")).Distinct();
        ids.Select(id => Convert.FromHexString(id).Length * 8).ShouldBe([128, 128]);
    }

    [Fact]
    public async Task The_frame_of_the_pages_offers_to_sign_out()
    {
        var browser = await PortalSession.SignInAsync(host, user);

        using var page = new HtmlParser().ParseDocument(await browser.Client.GetStringAsync("/cases"));

        page.QuerySelector("form[action='/sign-out'] button").ShouldNotBeNull();
    }
}
