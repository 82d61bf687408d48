using Procedures.Api.Application.Operation.Health;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Access;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation.Setup;

/// <summary>An office with its lists and one administrator gets its officials, through the pages alone.</summary>
[Trait("group", "slow")]
public sealed class StaffingTests : IAsyncLifetime
{
    private static readonly OrganisationId Province = SampleRegister.At("52");
    private static readonly OrganisationId Commune = SampleRegister.At("52.201");
    private static readonly OrganisationId Ward = SampleRegister.At("52.202");
    private static readonly OrganisationId Village = SampleRegister.Posts[0].Organisation;
    private static readonly string UnitPage = $"/administration/posts/unit?organisation={Commune}";

    private SmtpPeer smtp = null!;
    private Office office = null!;
    private Screen administrator = null!;

    public async ValueTask InitializeAsync()
    {
        smtp = await SmtpPeer.StartAsync();
        office = new(smtp.Settings());
        await office.InitializeAsync();
        administrator = await SignInAsync(SampleRegister.Administrator, SampleRegister.Password);
    }

    public async ValueTask DisposeAsync()
    {
        await office.DisposeAsync();
        await smtp.DisposeAsync();
    }

    [Fact]
    public async Task A_commune_gets_its_posts_in_one_request_and_then_confirms_its_own_people()
    {
        await administrator.OpenAsync("/administration/approvers");
        await administrator.SendAsync(
            ($"name-{Province}-committee-secretary", NameOf(30)),
            ($"email-{Province}-committee-secretary", "bithu@example.org"),
            ($"name-{Province}-inspection-head", TextFolding.Fold(NameOf(31))),
            ("from", "5/10/2025")
        );
        var provincialSecretary = await EnterAsync(administrator, 30);
        var provincialHead = await EnterAsync(administrator, 31);

        await RequestCommunePostsAsync();
        await SendUnaddressedEmailsAsync(provincialHead);
        await ApproveAsync(provincialSecretary);
        var secretary = await EnterAsync(provincialSecretary, 13);
        var officer = await EnterAsync(provincialSecretary, 14);
        var tree = Get<ReferenceDataCache>().Current.Directory;
        tree.AllPostsOf(new(13)).Single().From.ShouldBe(tree.Get(Commune).Founded);
        (await office.Administrator.GetAsync("/api/users/13/contact").JsonAsync())
            .Text("email")
            .ShouldBe("xa@example.org");

        await administrator.OpenAsync("/administration/posts?state=unconfirmed");
        administrator.All("tbody a").Select(Screen.Words).ShouldBe([NameOf(13), NameOf(14)]);
        (await WhomToCallAsync(officer)).ShouldStartWith(NameOf(13));
        await ConfirmAsync(provincialHead, secretary, 13);
        await ConfirmAsync(secretary, officer, 14);

        // the commune's secretary prints this slip, so a colleague confirms
        await administrator.OpenAsync(UnitPage);
        await administrator.SendAsync(($"name-{Village}-cell-secretary", NameOf(1)));
        await ApproveAsync(secretary);
        var villager = await EnterAsync(secretary, 1);
        (await WhomToCallAsync(villager)).ShouldStartWith(NameOf(14));
        await ConfirmAsync(officer, villager, 1);

        await ShouldTotalByCommuneAsync();
    }

    private async Task RequestCommunePostsAsync()
    {
        await administrator.OpenAsync(UnitPage);
        await administrator.SendAsync(
            ($"name-{Commune}-committee-secretary", NameOf(13)),
            ($"email-{Commune}-committee-secretary", "xa.example.org"),
            ($"name-{Commune}-organisation-officer", "mau 001"),
            ($"name-{Commune}-clerk", "Không Ai Cả"),
            ("from", "1/1/2000")
        );
        administrator.Errors.ShouldNotBeNull().ShouldMatch("địa chỉ thư.*Không Ai Cả.*là ai");
        await administrator.SendAsync(
            ($"email-{Commune}-committee-secretary", "Bí thư <xa@example.org>;"),
            ($"pick-{Commune}-organisation-officer", "14"),
            ($"name-{Commune}-clerk", "")
        );
        administrator.Errors.ShouldBeNull();
        (await office.Administrator.GetAsync("/api/approvals").JsonAsync()).Items().ShouldHaveSingleItem();
    }

    private async Task SendUnaddressedEmailsAsync(Screen head)
    {
        await Get<HealthWatch>().RunAsync();
        await ShouldHaveDeliveredAsync(1);
        var checks = await MailChecksAsync();
        checks.ShouldAllBe(check => check.IsBad);
        await administrator.OpenAsync("/administration/outbox?state=no-address");
        administrator.Find("a[href='/administration/users/31?open=contact']").ShouldNotBeNull();

        await head.OpenAsync("/account?open=contact");
        await administrator.OpenAsync(checks[0].Page!);
        await head.SendAsync(("email-31", "chunhiem@example.org"));
        await administrator.SendAsync(($"email-{SampleRegister.AdministratorId}", "quantri@example.org"));
        await Get<HealthWatch>().RunAsync();

        await ShouldHaveDeliveredAsync(3);
        var mails = (await smtp.MailsAsync(3)).ToDictionary(mail => mail.EnvelopeTo.Single());
        mails["chunhiem@example.org"].Subject.ShouldStartWith("Chờ duyệt");
        mails["quantri@example.org"].Text.ShouldContain("Chưa sao lưu");
        mails["quantri@example.org"].Text.ShouldNotContain("người nhận chưa có địa chỉ");
        mails["quantri@example.org"].Text.ShouldNotContain("chưa có địa chỉ thư");
        (await MailChecksAsync()).ShouldAllBe(check => !check.IsBad);
    }

    /// <summary>This office runs on the real clock, so its own job may have sent some of the emails already.</summary>
    private async Task ShouldHaveDeliveredAsync(int total)
    {
        await Get<OutboxSender>().SendDueAsync();
        (await smtp.MailsAsync(total)).Count.ShouldBe(total);
    }

    private async Task ShouldTotalByCommuneAsync()
    {
        (int Person, OrganisationId Place)[] clerks = [(20, Commune), (21, Ward), (22, Ward)];
        var rows = clerks.Select(clerk => new
        {
            person = clerk.Person,
            role = "clerk",
            organisation = clerk.Place.Value,
        });
        await office
            .Administrator.PostAsJsonAsync("/api/posts/accounts", new { way = "slip", rows })
            .ProblemAsync(409, "awaits-approval");

        var request = (await office.Administrator.GetAsync("/api/approvals").JsonAsync()).Items()[0];
        request
            .Items("shares")
            .Select(share => $"{share.Text("organisation")[^3..]}: {share.GetProperty("people")}")
            .ShouldBe(["201: 1", "202: 2"]);
    }

    private async Task<HealthFinding[]> MailChecksAsync() =>
        [.. (await Get<Doctor>().CheckAsync()).Where(check => check.Id is "mail" or "addresses")];

    private async Task ApproveAsync(Screen approver)
    {
        var request = (await office.Administrator.GetAsync("/api/approvals").JsonAsync()).Items()[0];
        await approver.OpenAsync($"/approvals/{request.GetProperty("number")}");
        await approver.SendAsync();
    }

    private static async Task<string?> WhomToCallAsync(Screen owner)
    {
        await owner.OpenAsync("/account?open=confirmation");
        return owner.TextOf("#confirmation dd");
    }

    private static async Task ConfirmAsync(Screen confirmer, Screen owner, int person)
    {
        await owner.OpenAsync("/account?open=confirmation");
        await confirmer.OpenAsync("/approvals/confirm-account");
        var link = confirmer.All(".list a").Single(name => Screen.Words(name) == NameOf(person));
        await confirmer.OpenAsync(link.GetAttribute("href")!);
        await confirmer.SendAsync(("code", owner.TextOf("#confirmation-code")!));
        confirmer.TextOf(".note.done").ShouldStartWith("Đã xác nhận");
    }

    /// <summary>Signs in with a slip, and chooses a password.</summary>
    private async Task<Screen> EnterAsync(Screen slips, int person)
    {
        slips.Errors.ShouldBeNull();
        var slip = slips.All(".slip").Single(printed => printed.QuerySelector("strong")!.TextContent == NameOf(person));
        var password = slip.QuerySelector("code")!.TextContent;
        var screen = await SignInAsync(slip.QuerySelector("dd strong")!.TextContent, password);
        await screen.OpenAsync("/account/password");
        await screen.ChooseFirstPasswordAsync();
        return screen;
    }

    private async Task<Screen> SignInAsync(string userName, string password)
    {
        var browser = await office.BrowserAsync(userName, password);
        return new(browser.Client, _ => { });
    }

    private static string NameOf(int person) => SampleRegister.Expected.Items("people")[person - 1].Text("name");

    private T Get<T>()
        where T : notnull => office.Services.GetRequiredService<T>();

    private sealed class Office(IReadOnlyDictionary<string, string?> settings) : AnOffice
    {
        protected override IReadOnlyDictionary<string, string?> Settings => settings;
    }
}
