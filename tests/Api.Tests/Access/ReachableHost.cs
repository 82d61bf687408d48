using System.Text.RegularExpressions;
using Microsoft.Extensions.Time.Testing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Tests;

namespace Procedures.Api.Tests.Access;

/// <summary>A demo with a mail server and a gateway. Its real time stands still.</summary>
public sealed class ReachableHost : AHost, IAsyncLifetime
{
    public const string ChangedPassword = "một câu dài mà tôi nhớ";

    private readonly int gatewayPort = Repository.FreePort();

    public FakeTimeProvider Time { get; } = new(TimeProvider.System.GetUtcNow());
    public SmtpPeer Smtp { get; private set; } = null!;
    public GatewayPeer Gateway { get; private set; } = null!;

    protected override IReadOnlyDictionary<string, string?> Settings =>
        Smtp.Settings().Concat(GatewayPeer.Settings(gatewayPort)).ToDictionary();

    async ValueTask IAsyncLifetime.InitializeAsync()
    {
        Smtp = await SmtpPeer.StartAsync();
        Gateway = await GatewayPeer.StartAsync(gatewayPort);
        await InitializeAsync();
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        await Smtp.DisposeAsync();
        await Gateway.DisposeAsync();
    }

    public async Task<Account> AccountAsync(string userName) => (await this.Get<AccountStore>().FindAsync(userName))!;

    public Task RunSqlAsync(string sql) => this.Get<IDatabase>().WriteAsync([new Statement(sql).With()]);

    internal async Task<Screen> OpenAsync(string address, PortalSession? browser = null)
    {
        var screen = new Screen(browser?.Client ?? Factory.CreateClient(new() { AllowAutoRedirect = false }), _ => { });
        await screen.OpenAsync(address);
        return screen;
    }

    internal async Task<PortalSession> SignInAsync(string userName, string password = "demo")
    {
        var browser = await PortalSession.OpenAsync(this, "/sign-in");
        await browser.SignInAsync(userName, password);
        return browser;
    }

    /// <summary>Returns the code that an act sends to an e-mail address or a phone.</summary>
    public async Task<string> CodeOfAsync(string address, Func<Task> act)
    {
        var isMail = address.Contains('@');
        var before = isMail ? Smtp.Mails.Count : (await Gateway.RequestsAsync(0)).Length;
        await act();
        if (!isMail)
            return (await Gateway.RequestsAsync(before + 1))[^1]
                .GetProperty("payload")
                .GetProperty("data")
                .Text("code");
        var mail = (await Smtp.MailsAsync(before + 1))[^1];
        mail.EnvelopeTo.ShouldBe([address]);
        return Regex.Match(mail.Text, @"\d{8}").Value;
    }

    public async Task ConfirmAddressAsync(string userName, string address)
    {
        var page = await OpenAsync("/account?open=recovery", await SignInAsync(userName));
        var code = await CodeOfAsync(address, () => page.SendAsync(("address", address), ("password", "demo")));
        await page.SendAsync(("code", code));
        page.TextOf(".note.done").ShouldBe("Đã ghi nơi nhận mã.");
    }

    /// <returns>the page that asks for the code, and the code</returns>
    internal async Task<(Screen Page, string Code)> RequestRecoveryCodeAsync(
        string userName,
        string address,
        PortalSession? browser = null
    )
    {
        var page = await OpenAsync("/sign-in/forgotten", browser);
        return (page, await CodeOfAsync(address, () => page.SendAsync(("userName", userName))));
    }

    protected override void AddServices(IServiceCollection services) => services.AddSingleton<TimeProvider>(Time);
}

/// <summary>These classes share one host, and each test takes accounts of its own.</summary>
[CollectionDefinition]
public sealed class WithReachableHost : ICollectionFixture<ReachableHost>;

internal static class TypedForms
{
    /// <summary>Types into the page and presses its main button.</summary>
    public static Task SendAsync(this Screen page, params (string Name, string Value)[] typed)
    {
        foreach (var (name, value) in typed)
            page.Type(name, value).ShouldBeTrue(name);
        return page.PressAsync(page.MainButton.ShouldNotBeNull());
    }

    public static Task ChooseFirstPasswordAsync(this Screen page) =>
        page.SendAsync(("new", ReachableHost.ChangedPassword), ("again", ReachableHost.ChangedPassword));

    public static Task ChoosePasswordAsync(
        this Screen page,
        (string Name, string Value) proof,
        string password = ReachableHost.ChangedPassword
    ) => page.SendAsync(proof, ("new", password), ("again", password));
}
