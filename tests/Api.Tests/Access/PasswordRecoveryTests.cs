using Procedures.Api.Application.Access;
using Procedures.Api.Portal.Access;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;
using static Procedures.Api.Tests.Access.ReachableHost;
using static Procedures.Api.Tests.Register.Records.TheRecords;

namespace Procedures.Api.Tests.Access;

[Collection<WithReachableHost>]
[Trait("group", "slow")]
public sealed class PasswordRecoveryTests(ReachableHost host)
{
    [Theory]
    [InlineData("bithu.thon2", "hai@example.org")]
    [InlineData("bithu.thon3", "0900 000 003")]
    public async Task A_code_replaces_the_password_once_and_ends_all_sessions(string userName, string address)
    {
        await host.ConfirmAddressAsync(userName, address);
        var earlier = await host.SignInAsync(userName);
        var (page, code) = await host.RequestRecoveryCodeAsync(userName.ToUpperInvariant(), address);
        var (secondPage, secondCode) = await host.RequestRecoveryCodeAsync(userName, address);

        await page.ChoosePasswordAsync(("code", code), "ngắn");
        page.Errors.ShouldNotBeNull().ShouldContain("ít nhất 12 ký tự");
        await page.ChoosePasswordAsync(("code", $"{code[..4]} {code[4..]}"));

        page.Address.ShouldNotStartWith("/sign-in");
        (await host.OpenAsync("/work", earlier)).Address.ShouldStartWith("/sign-in");
        await SignInAsync(userName, "demo").ProblemAsync(401, "wrong-password");
        await SignInAsync(userName, ChangedPassword).JsonAsync();
        await secondPage.ChoosePasswordAsync(("code", secondCode), "một câu khác hẳn câu trước");
        secondPage.Errors.ShouldNotBeNull().ShouldContain("Mã không đúng");
    }

    [Fact]
    public async Task The_page_says_the_same_with_an_address_without_one_and_without_an_account()
    {
        await host.ConfirmAddressAsync("bithu.thon4", "bon@example.org");
        var (known, _) = await host.RequestRecoveryCodeAsync("bithu.thon4", "bon@example.org");

        foreach (var userName in (string[])["bithu.thon5", "khong.co.ai"])
        {
            var page = await host.OpenAsync("/sign-in/forgotten");
            await page.SendAsync(("userName", userName));

            Screen.Words(page.Main).ShouldBe(Screen.Words(known.Main));
            page.ValueOf("ticket").Length.ShouldBe(known.ValueOf("ticket").Length);
        }
    }

    [Fact]
    public async Task A_code_expires()
    {
        await host.ConfirmAddressAsync("bithu.thon6", "sau@example.org");
        var (page, code) = await host.RequestRecoveryCodeAsync("bithu.thon6", "sau@example.org");
        var now = host.Time.GetUtcNow();

        host.Time.AdjustTime(now.AddMinutes(CodeMessage.ValidMinutes));
        await page.ChoosePasswordAsync(("code", code));
        host.Time.AdjustTime(now);

        page.Errors.ShouldNotBeNull().ShouldContain("đã quá 10 phút");
    }

    [Fact]
    public async Task After_ten_tries_the_right_code_is_refused_too()
    {
        await host.ConfirmAddressAsync(SecretaryOf(21), "bay@example.org");
        var (page, code) = await host.RequestRecoveryCodeAsync(SecretaryOf(21), "bay@example.org");

        for (var tries = 0; tries < SignInThrottle.MaxCodes; tries++)
            await page.ChoosePasswordAsync(("code", "1"));
        await page.ChoosePasswordAsync(("code", code));

        page.Errors.ShouldNotBeNull().ShouldContain("Đã thử nhiều lần");
    }

    [Fact]
    public async Task A_name_gets_five_codes_an_hour_whether_or_not_it_has_an_account()
    {
        var page = await host.OpenAsync("/sign-in/forgotten");
        await page.SendAsync(("userName", "nguoi.la"));
        for (var sent = 1; sent < SignInThrottle.MaxSentToAccount; sent++)
            await page.ActAsync("send");
        page.Errors.ShouldBeNull();

        await page.ActAsync("send");

        page.Errors.ShouldNotBeNull().ShouldContain("Đã thử nhiều lần");
    }

    [Fact]
    public async Task An_address_needs_the_password_and_its_own_code_and_that_code_replaces_no_password()
    {
        const string Address = "tam@example.org";
        var page = await host.OpenAsync("/account?open=recovery", await host.SignInAsync(SecretaryOf(22)));
        await page.SendAsync(("address", Address), ("password", "sai"));
        page.Errors.ShouldNotBeNull().ShouldContain("Mật khẩu hiện tại không đúng");
        var code = await host.CodeOfAsync(Address, () => page.SendAsync(("address", Address), ("password", "demo")));
        await page.SendAsync(("code", "1"));
        (await host.AccountAsync(SecretaryOf(22))).RecoveryAddress.ShouldBeNull();

        var forgotten = await host.OpenAsync("/sign-in/forgotten");
        await forgotten.SendAsync(("userName", SecretaryOf(22)));
        forgotten.Find("[name=ticket]")!.SetAttribute("value", page.ValueOf("ticket"));
        await forgotten.ChoosePasswordAsync(("code", code));

        forgotten.Errors.ShouldNotBeNull().ShouldContain("Mã không đúng");
    }

    [Fact]
    public async Task The_second_factor_stays_and_so_nothing_is_locked()
    {
        var user = SecretaryOf(23);
        await host.ConfirmAddressAsync(user, "chin@example.org");
        var phone = await Phone.SetUpAsync(await host.SignInAsync(user), host.Time.GetUtcNow());
        var (page, code) = await host.RequestRecoveryCodeAsync(user, "chin@example.org");

        await page.ChoosePasswordAsync(("code", code));

        page.Address.ShouldBe("/sign-in?done=recovered");
        await SignInAsync(user, ChangedPassword).ProblemAsync(401, "code-needed");
        await SignInAsync(user, ChangedPassword, phone.RecoveryCodes[0]).JsonAsync();
        (await host.AccountAsync(user)).Unconfirmed.ShouldBeNull();
    }

    [Fact]
    public void The_authenticator_app_names_the_installation() =>
        Uri.UnescapeDataString(AuthenticatorKey.New().LinkFor("annv", "thu.example:8443"))
            .ShouldContain("issuer=Quy trinh Dang thu.example-8443");

    private Task<HttpResponseMessage> SignInAsync(string userName, string password, string? code = null) =>
        host.Anonymous.PostAsJsonAsync(
            "/api/sign-in",
            new
            {
                userName,
                password,
                code,
            }
        );
}
