using Procedures.Api.Application.Access;
using Procedures.Api.Portal.Access;
using Procedures.Api.Storage.Access;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;

namespace Procedures.Api.Tests.Access;

/// <summary>The code for a forgotten password also serves somebody who has none.</summary>
[Collection<WithReachableHost>]
[Trait("group", "slow")]
public sealed class NewPhoneTests(ReachableHost host) : IAsyncLifetime
{
    private readonly string user = TheRecords.SecretaryOf(18);
    private Account before = null!;

    public async ValueTask InitializeAsync() => before = await host.AccountAsync(user);

    public async ValueTask DisposeAsync() => await host.Get<AccountStore>().SaveAsync(before);

    [Fact]
    public async Task A_code_signs_a_new_phone_in_without_a_password_and_shuts_the_old_one_out()
    {
        const string Address = "moi@example.org";
        var old = await SignInWithSlipAsync();
        await old.OpenAsync("/account?open=recovery");
        await old.SendAsync(("code", await host.CodeOfAsync(Address, () => old.SendAsync(("address", Address)))));

        var phone = await host.OpenAsync(ForgottenPasswordPage.ForNewDevice);
        await phone.SendAsync(("code", await host.CodeOfAsync(Address, () => phone.SendAsync(("userName", user)))));

        phone.Address.ShouldNotStartWith("/sign-in");
        await old.OpenAsync("/work");
        old.Address.ShouldStartWith("/sign-in");
        (await host.AccountAsync(user)).HasNoPassword.ShouldBeTrue();
    }

    [Fact]
    public async Task A_code_for_a_new_phone_does_not_get_round_a_password()
    {
        const string Address = "cu@example.org";
        await host.ConfirmAddressAsync(user, Address);
        var phone = await host.OpenAsync(ForgottenPasswordPage.ForNewDevice);
        var code = await host.CodeOfAsync(Address, () => phone.SendAsync(("userName", user)));

        await phone.SendAsync(("code", code));

        phone.Errors.ShouldNotBeNull().ShouldContain("Tài khoản này có mật khẩu");
        await phone.ChoosePasswordAsync(("code", code));
        phone.Address.ShouldNotStartWith("/sign-in");
        (await host.AccountAsync(user)).PasswordHash.ShouldNotBe(before.PasswordHash);
    }

    [Fact]
    public async Task Without_a_password_an_address_is_added_only_just_after_signing_in()
    {
        var phone = await SignInWithSlipAsync();
        await phone.OpenAsync("/account?open=recovery");
        var now = host.Time.GetUtcNow();

        host.Time.AdjustTime(now.AddMinutes(10));
        await phone.SendAsync(("address", "muon@example.org"));
        host.Time.AdjustTime(now);

        phone.Find("[name=ticket]").ShouldBeNull();
        Screen.Words(phone.Main).ShouldContain("ngay sau khi đăng nhập");
    }

    private async Task<Screen> SignInWithSlipAsync()
    {
        var person = before.Person;
        var administrator = await host.AsAsync("quantri");
        var slips = await administrator.PostAsync($"/api/users/{person}/one-time-password", null).ApprovedAsync(host);
        var phone = await host.OpenAsync(SlipLinks.PathOf(person, slips.Single().Text("oneTimePassword")));
        await phone.SendAsync();
        return phone;
    }
}
