using System.Net;
using System.Text.RegularExpressions;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Operation.Setup;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Tests.Access.Secrecy;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;
using static Procedures.Api.Tests.Access.ReachableHost;

namespace Procedures.Api.Tests.Access;

/// <summary>
/// The keeper of a restricted case loses their password. Nobody can use account recovery on their own to read the case.
/// </summary>
[Collection<WithReachableHost>]
[Trait("group", "slow")]
public sealed class RestrictedLockTests(ReachableHost host) : IAsyncLifetime
{
    private const string Keeper = AccessAttempts.Insider;
    private const string Head = "chunhiem.trungtam";
    private const string Secret = "Nội dung kín qz8";
    private const string Address = "kiemtra@example.org";

    private Account before = null!;
    private string @case = "";

    public async ValueTask InitializeAsync()
    {
        before = await host.AccountAsync(Keeper);
        await host.Get<DefinitionStore>().ImportAsync(RestrictedProcedure.Json, publish: true);
        var opened = await OpenCaseAsync(await host.AsAsync(Keeper)).JsonAsync();
        @case = $"/api/cases/{opened.Text("id")}/events";
        (await CanReadCaseAsync(await host.SignInAsync(Keeper))).ShouldBeTrue();
    }

    public async ValueTask DisposeAsync() => await host.Get<AccountStore>().SaveAsync(before);

    [Theory]
    [InlineData("slip")]
    [InlineData("slips in bulk")]
    [InlineData("password by mail")]
    [InlineData("code by mail")]
    [InlineData("code by phone")]
    public async Task A_recovered_account_reads_nothing_restricted_until_another_person_confirms_it(string way)
    {
        var browser = await RegainAccessAsync(way);

        (await CanReadCaseAsync(browser)).ShouldBeFalse();
        Screen.Words((await host.OpenAsync("/work", browser)).Main).ShouldContain("Nội dung hạn chế đang khóa");
        var code = await CodeAsync(browser);
        await ConfirmAsync("quantri", code).ProblemAsync(403, "not-allowed");
        await ConfirmAsync("bithu.congty", code).ProblemAsync(403, "not-allowed");
        await ConfirmAsync(Head, "0").ProblemAsync(422, "invalid");
        (await CanReadCaseAsync(browser)).ShouldBeFalse();

        var page = await host.OpenAsync("/approvals/confirm-account", await host.SignInAsync(Head));
        await page.SendAsync(("userName", Keeper), ("code", code.ShouldNotBeNull()));

        (await CanReadCaseAsync(browser)).ShouldBeTrue();
    }

    [Fact]
    public async Task The_case_and_the_gaps_say_that_restricted_work_waits_for_an_unconfirmed_account()
    {
        await host.Get<AccountStore>().SaveAsync(before with { Unconfirmed = new(SeenBy: null) });
        var id = @case.Split('/')[3];
        var head = await host.AsAsync(Head);
        await head.PostAsJsonAsync($"/api/cases/{id}/circle", new { reason = "Xem vì sao chậm" }).JsonAsync();

        var page = await host.OpenAsync($"/cases/{id}", await host.SignInAsync(Head));
        var gaps = await host.Get<GapQueries>().ListAsync(Language.English);

        Screen.Words(page.Main).ShouldContain("Người nhận chưa thấy việc này");
        gaps.Where(gap => gap.Kind == GapView.Confirmation).ShouldHaveSingleItem().Words.ShouldContain(before.Name);
    }

    [Fact]
    public async Task The_approver_who_saw_the_slip_unlocks_nothing_alone()
    {
        var browser = await RegainAccessAsync("slip");
        await ConfirmAsync(SecondPerson.OfProvince, await CodeAsync(browser)).ProblemAsync(403, "not-allowed");

        // the account also stays locked if the approver sets up a second factor and then recovers the password
        var locked = await host.AccountAsync(Keeper);
        await host.Get<AccountStore>().SaveAsync(locked with { SecondFactor = new("", 0, []) });
        var owner = new ActingUser(locked.Person, locked.Name, Administrator: false);
        var recovered = await host.Get<UserCommands>()
            .DoAsync(owner, new RecoverPassword(locked.Person, locked.Stamp, ChangedPassword));

        recovered.Account!.Unconfirmed.ShouldNotBeNull().SeenBy.ShouldBe(locked.Unconfirmed!.SeenBy);
    }

    [Fact]
    public async Task A_password_that_somebody_else_may_have_chosen_must_be_replaced_before_a_code_is_shown()
    {
        var firstCode = await CodeAsync(await RegainAccessAsync("slip"));
        host.Time.Advance(TimeSpan.FromSeconds(11));
        var owner = await host.SignInAsync(Keeper, ChangedPassword);
        (await CodeAsync(owner)).ShouldBeNull();

        var page = await host.OpenAsync("/account/password", owner);
        await page.ChoosePasswordAsync(("old", ChangedPassword), "câu này chỉ mình tôi biết");

        await ConfirmAsync(Head, firstCode).ProblemAsync(422, "invalid");
        (await ConfirmAsync(Head, page.TextOf("#confirmation-code"))).StatusCode.ShouldBe(HttpStatusCode.NoContent);
    }

    [Fact]
    public async Task A_link_to_an_office_account_keeps_the_lock_and_ends_with_the_next_one_time_password()
    {
        await RegainAccessAsync("slip");
        var owner = new ActingUser(before.Person, before.Name, Administrator: false);

        var linked = await host.Get<UserCommands>()
            .DoAsync(owner, new LinkAtSignIn(before.Person, "https://sign-in.example", "ban"));

        linked.Account!.Unconfirmed.ShouldNotBeNull();
        await GiveSlipAsync();

        (await host.AccountAsync(Keeper)).Sub.ShouldBeNull();
    }

    [Fact]
    public async Task A_session_that_was_left_open_must_give_its_one_time_password_again()
    {
        var browser = await host.SignInAsync(Keeper, await GiveSlipAsync());
        var page = await host.OpenAsync("/account/password", browser);
        // the clock is shared, and the gateway refuses a message from the future
        var elevenMinutesEarlier = new Statement(
            "update sessions set began_at = began_at - 660000 where user_name = $1:text"
        );
        await host.Get<IDatabase>().WriteAsync([elevenMinutesEarlier.With(Keeper)]);

        await page.ChooseFirstPasswordAsync();

        page.Errors.ShouldNotBeNull().ShouldContain("không đúng");
        page.Find("#f-old").ShouldNotBeNull();
    }

    [Fact]
    public async Task An_unconfirmed_account_opens_no_restricted_case_and_neither_asks_nor_approves_nor_confirms()
    {
        var head = await host.AccountAsync(Head);
        var administrator = await host.AccountAsync("quantri");
        var request = await AskForSlipAsync().ShouldAwaitApprovalAsync(host);
        var accounts = host.Get<AccountStore>();
        await accounts.SaveAsync(before with { Unconfirmed = new(null) });
        await OpenCaseAsync(await host.AsAsync(Keeper)).ProblemAsync(403, "unconfirmed");
        var code = AccountConfirmations.CodeOf(before);

        await accounts.SaveAsync(head with { Unconfirmed = new(null) });
        await accounts.SaveAsync(administrator with { Unconfirmed = new(null) });
        try
        {
            await (await host.AsAsync(Head)).PostAsync($"{request}/approve", null).ProblemAsync(403, "unconfirmed");
            await ConfirmAsync(Head, code).ProblemAsync(403, "unconfirmed");
            await AskForSlipAsync().ProblemAsync(403, "unconfirmed");
        }
        finally
        {
            await accounts.SaveAsync(head);
            await accounts.SaveAsync(administrator);
            await host.ApproveAsync(request);
        }
    }

    private async Task<PortalSession> RegainAccessAsync(string way)
    {
        if (way.StartsWith("code", StringComparison.Ordinal))
        {
            var address = way == "code by mail" ? Address : "+84900000009";
            await host.Get<AccountStore>().SaveAsync(before with { RecoveryAddress = address });
            var stranger = await PortalSession.OpenAsync(host, "/sign-in");
            var (forgotten, code) = await host.RequestRecoveryCodeAsync(Keeper, address, stranger);
            await forgotten.ChoosePasswordAsync(("code", code));
            return stranger;
        }
        var password =
            way == "slip" ? await GiveSlipAsync() : await HandOutAsync(way == "slips in bulk" ? "slip" : "mail");
        var browser = await host.SignInAsync(Keeper, password);
        await (await host.OpenAsync("/account/password", browser)).ChooseFirstPasswordAsync();
        return browser;
    }

    private async Task<HttpResponseMessage> AskForSlipAsync() =>
        await (await host.AsAsync("quantri")).PostAsync($"/api/users/{before.Person}/one-time-password", null);

    private async Task<string> GiveSlipAsync() =>
        (await AskForSlipAsync().ApprovedAsync(host)).Single().Text("oneTimePassword");

    /// <summary>Only somebody who has not chosen a password gets one in bulk.</summary>
    private async Task<string> HandOutAsync(string way)
    {
        await host.Get<AccountStore>().SaveAsync(before with { OneTime = true, Email = Address });
        var row = new
        {
            person = before.Person.Value,
            role = "inspection-officer",
            organisation = DemoProvince.MainCommittee.Value,
        };
        var administrator = await host.AsAsync("quantri");
        var accounts = await administrator
            .PostAsJsonAsync("/api/posts/accounts", new { way, rows = new[] { row } })
            .ApprovedAsync(host);
        var shown = accounts.Single().GetProperty("oneTimePassword").GetString();
        if (way == "slip")
            return shown!;

        shown.ShouldBeNull();
        var earlier = host.Smtp.Mails.Count;
        var sent = await host.Get<OutboxSender>().SendDueAsync();
        var mails = await host.Smtp.MailsAsync(earlier + sent.Sent);
        var mail = mails.Skip(earlier).Single(mail => mail.Subject.StartsWith("Mật khẩu", StringComparison.Ordinal));
        return Regex.Match(mail.Text, @"\w{4}(-\w{4}){3}").Value;
    }

    private Task<HttpResponseMessage> OpenCaseAsync(HttpClient keeper) =>
        keeper.PostAsJsonAsync(
            "/api/cases",
            new
            {
                procedure = RestrictedProcedure.Id,
                organisation = host.Cell,
                subject = new { kind = "member", id = 18 },
                data = new { reason = Secret },
            }
        );

    private async Task<bool> CanReadCaseAsync(PortalSession browser)
    {
        using var answer = await browser.Client.GetAsync(@case);
        answer.StatusCode.ShouldBeOneOf(HttpStatusCode.OK, HttpStatusCode.NotFound);
        var inbox = Screen.Words((await host.OpenAsync("/work", browser)).Main);
        inbox.Contains("HC 2026", StringComparison.Ordinal).ShouldBe(answer.IsSuccessStatusCode, inbox);
        return answer.IsSuccessStatusCode;
    }

    private async Task<string?> CodeAsync(PortalSession browser) =>
        (await host.OpenAsync("/account?open=confirmation", browser)).TextOf("#confirmation-code");

    private async Task<HttpResponseMessage> ConfirmAsync(string by, string? code) =>
        await (await host.AsAsync(by)).PostAsJsonAsync(
            "/api/approvals/confirm-account",
            new { userName = Keeper, code }
        );
}
