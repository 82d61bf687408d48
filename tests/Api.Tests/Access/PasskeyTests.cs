using System.Buffers.Text;
using System.Net;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Meetings;
using Procedures.Api.Storage.Database;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Access;

public sealed class SqlitePasskeyTests(AccountsHost host) : PasskeyTests(host), IClassFixture<AccountsHost>;

[Trait("needs", "postgres")]
public sealed class PostgresPasskeyTests(PostgresAccountsHost host)
    : PasskeyTests(host),
        IClassFixture<PostgresAccountsHost>;

public abstract class PasskeyTests(AccountsHost host)
{
    private const string SessionsPage = "/account";
    private const string Android = "Mozilla/5.0 (Linux; Android 14) Chrome/130.0 Safari/537.36";

    private readonly string user = host.NextUser();

    [Fact]
    public async Task A_counter_that_does_not_grow_is_refused_and_logged()
    {
        var passkey = await SoftwarePasskey.AddAsync(await WithPasswordAsync());

        var accepted = new List<uint>();
        foreach (var counter in new uint[] { 0, 0, 10, 10, 5, 0, 5, 11 })
        {
            if (await TryPasskeyAsync(passkey, counter) is not null)
                accepted.Add(counter);
        }

        accepted.ShouldBe([0, 0, 10, 11]);
        (await host.SignInActsAsync(user)).Count(act => act == "passkey-refused").ShouldBe(4);
    }

    [Fact]
    public async Task The_host_header_does_not_choose_the_domain_of_a_passkey()
    {
        var browser = await PortalSession.OpenAsync(host, "/sign-in");
        browser.Client.DefaultRequestHeaders.Host = "other.example";

        var page = await browser.Client.GetAsync("/sign-in").PageAsync();

        SoftwarePasskey.OptionsOn(page).Text("rpId").ShouldBe("localhost");
    }

    [Fact]
    public async Task The_user_handle_is_random_and_a_passkey_with_the_persons_number_still_works()
    {
        var passkey = await SoftwarePasskey.AddAsync(await WithPasswordAsync());
        Base64Url.DecodeFromChars(passkey.UserHandle).Length.ShouldBe(32);
        var person = (await host.AccountAsync(user)).Person;
        passkey.UserHandle = Base64Url.EncodeToString(BitConverter.GetBytes(person.Value));
        (await TryPasskeyAsync(passkey)).ShouldBeNull();

        var asReleased = new Statement("update passkeys set user_handle = null where id = $1:text");
        await host.Get<IDatabase>().WriteAsync([asReleased.With(passkey.Id)]);

        (await TryPasskeyAsync(passkey)).ShouldNotBeNull();
    }

    [Fact]
    public async Task Removing_a_passkey_ends_the_sessions_that_it_opened_and_no_others()
    {
        var desk = await WithPasswordAsync();
        var removed = await SoftwarePasskey.AddAsync(desk);
        var phone = (await TryPasskeyAsync(removed))!;
        var tablet = (await TryPasskeyAsync(await SoftwarePasskey.AddAsync(desk)))!;

        await Phone.PostAsync(desk, ("remove", removed.Id));

        (await AreSignedInAsync(phone, tablet, desk)).ShouldBe([false, true, true]);
        (await TryPasskeyAsync(removed)).ShouldBeNull();
    }

    [Fact]
    public async Task The_password_alone_neither_removes_a_passkey_nor_adds_another_factor()
    {
        const string NewPassword = "Sáng sớm tưới vườn cải 24";
        var thief = await WithPasswordAsync();
        var earlierPage = await thief.Client.GetAsync(Phone.Page).PageAsync();
        var passkey = await SoftwarePasskey.AddAsync(await WithPasswordAsync());

        await thief.PostAsync(Phone.Page, earlierPage, ("passkey", new SoftwarePasskey().Create(earlierPage)));
        await thief.PostAsync(Phone.Page, earlierPage, ("remove", passkey.Id));
        await (await host.ApiClientAsync(user)).PostAsync("/api/account/sign-out-everywhere", null).JsonAsync();
        var change = new { old = "demo", @new = NewPassword };
        await (await host.ApiClientAsync(user)).PostAsJsonAsync("/api/account/password", change).JsonAsync();

        await ShouldAddNoFactorAsync(NewPassword);
        (await TryPasskeyAsync(passkey)).ShouldNotBeNull();
        (await host.SignInActsAsync(user)).Count(act => act == "passkey-added").ShouldBe(1);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task One_action_ends_the_session_the_passkey_and_the_calendar_link_of_a_lost_device(bool byOwner)
    {
        var phone = await WithPasswordAsync(Android);
        var passkey = await SoftwarePasskey.AddAsync(phone);
        var phoneSession = await SessionOfAsync(phone);
        var ticket = (await phone.Client.GetAsync("/api/device/pages").JsonAsync()).Text("ticket");
        var account = await host.AccountAsync(user);
        var owner = await host.Get<Logins>().ViewerAsync(user, account.Stamp, phoneSession);
        var calendar = new Uri(await host.Get<CalendarFeeds>().RenewAsync(owner!)).PathAndQuery;
        (await host.Anonymous.GetAsync(calendar)).StatusCode.ShouldBe(HttpStatusCode.OK);
        var desk = await WithPasswordAsync();

        if (byOwner)
            await ReportAsync(desk, SessionsPage, phoneSession);
        else
            await ReportAsync(
                await PortalSession.SignInAsync(host, host.UserWith("administrator")),
                $"/administration/users/{account.Person}",
                passkey.Id
            );

        (await AreSignedInAsync(phone, desk)).ShouldBe([false, true]);
        (await TryPasskeyAsync(passkey)).ShouldBeNull();
        (await host.Anonymous.GetAsync(calendar)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        phone.Client.DefaultRequestHeaders.Add("Device-Ticket", ticket);
        (await phone.Client.GetAsync("/api/device/session").JsonAsync()).Text("owner").ShouldBe("revoked");
        (await host.SignInActsAsync(user)).ShouldContain("device-lost");
        await ShouldAddNoFactorAsync("demo");
    }

    [Fact]
    public async Task A_lost_phone_that_signed_in_with_the_password_loses_the_passkey_that_it_added_earlier()
    {
        var desk = await WithPasswordAsync();
        var ofDesk = await SoftwarePasskey.AddAsync(desk);
        var ofPhone = await SoftwarePasskey.AddAsync((await TryPasskeyAsync(ofDesk, device: Android))!);
        var phone = await WithPasswordAsync(Android);

        await ReportAsync(desk, SessionsPage, await SessionOfAsync(phone));

        (await TryPasskeyAsync(ofPhone)).ShouldBeNull();
        (await TryPasskeyAsync(ofDesk)).ShouldNotBeNull();
    }

    [Fact]
    public async Task Nobody_reports_a_colleagues_device()
    {
        var phone = await WithPasswordAsync();
        var colleague = await PortalSession.SignInAsync(host, host.NextUser());

        await ReportAsync(colleague, SessionsPage, await SessionOfAsync(phone));

        (await AreSignedInAsync(phone)).ShouldBe([true]);
    }

    private async Task ShouldAddNoFactorAsync(string password) =>
        await (await host.ApiClientAsync(user, password))
            .PostAsJsonAsync("/api/account/second-factor", new { password })
            .ProblemAsync(422, "second-factor-required");

    private async Task<PortalSession> WithPasswordAsync(string? device = null)
    {
        var browser = await BrowserAsync(device);
        await browser.SignInAsync(user);
        return browser;
    }

    /// <summary>Null if the passkey is refused.</summary>
    private async Task<PortalSession?> TryPasskeyAsync(SoftwarePasskey passkey, uint counter = 0, string? device = null)
    {
        host.AdvanceTime(TimeSpan.FromSeconds(1));
        var browser = await BrowserAsync(device);
        var answer = await passkey.UseAsync(browser, "/sign-in", counter);
        return answer.StatusCode == HttpStatusCode.Found ? browser : null;
    }

    private async Task<PortalSession> BrowserAsync(string? device)
    {
        var browser = await PortalSession.OpenAsync(host, "/sign-in");
        if (device is not null)
            browser.Client.DefaultRequestHeaders.Add("User-Agent", device);
        return browser;
    }

    private static async Task ReportAsync(PortalSession browser, string page, string device) =>
        await browser.PostAsync(page, await browser.GetAsync(page), "lost-device", ("device", device));

    private static async Task<string> SessionOfAsync(PortalSession browser) =>
        (await browser.Client.GetAsync("/api/account/sessions").JsonAsync()).Items()[0].Text("id");

    private static Task<bool[]> AreSignedInAsync(params PortalSession[] browsers) =>
        Task.WhenAll(browsers.Select(async browser => (await browser.Client.GetAsync("/api/me")).IsSuccessStatusCode));
}
