using Procedures.Api.Application.Access;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Storage.Access;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;
using static Procedures.Api.Tests.Register.Records.TheRecords;

namespace Procedures.Api.Tests.Access;

[Collection<WithReachableHost>]
public sealed class ContactTests(ReachableHost host) : IAsyncLifetime
{
    private const string Owner = "kiemphieu.o12";

    private Account before = null!;

    public async ValueTask InitializeAsync() => before = await host.AccountAsync(Owner);

    public async ValueTask DisposeAsync()
    {
        await host.Get<AccountStore>().SaveAsync(before);
        await SetAsync(Owner, new { phone = "" }).JsonAsync();
        await SendMailsAsync();
    }

    [Fact]
    public async Task The_owner_enters_email_and_phone_and_the_three_pages_and_the_audit_log_show_them()
    {
        var page = await host.OpenAsync("/account?open=contact", await host.SignInAsync(Owner));
        await page.SendAsync(($"email-{before.Person}", " toi@example.org\u200b"), ($"phone-{before.Person}", "123"));
        page.Errors.ShouldNotBeNull().ShouldContain("10 chữ số");
        await page.SendAsync(($"phone-{before.Person}", "+84 900.000.012"));

        var account = await host.OpenAsync(
            $"/administration/users/{before.Person}",
            await host.SignInAsync(Administrator)
        );
        var member = await host.OpenAsync($"/members/{before.Person}", await host.SignInAsync(Province));
        foreach (var shown in new[] { page, account, member })
            shown.TextOf("#contact summary").ShouldNotBeNull().ShouldMatch("toi@example.org.*0900000012");
        Screen.Words(account.Main).ShouldContain($"Ghi thư điện tử của đồng chí {before.Name}: toi@example.org.");
    }

    [Fact]
    public async Task A_colleague_neither_reads_nor_changes_contact_details()
    {
        var colleague = await host.AsAsync(SecretaryOf(12));
        await colleague.GetAsync($"/api/users/{before.Person}/contact").ProblemAsync(404, "not-found");
        await SetAsync(SecretaryOf(12), new { email = "ban@example.org" }).ProblemAsync(404, "not-found");
    }

    [
        Theory,
        InlineData(Administrator, "ban@example.org"),
        InlineData(Province, "ban@example.org"),
        InlineData(Administrator, "")
    ]
    public async Task A_change_by_somebody_else_waits_warns_the_old_address_and_touches_no_credential(
        string by,
        string email
    )
    {
        var request = await SetAsync(by, new { email }).ShouldAwaitApprovalAsync(host);
        (await host.AccountAsync(Owner)).ShouldBe(before);

        await host.ApproveAsync(request);

        (await SendMailsAsync()).ShouldContain(before.Email!);
        (await host.AccountAsync(Owner)).ShouldBe(before with { Email = email == "" ? null : email });
    }

    [Fact]
    public async Task A_bounced_password_is_not_sent_again_to_a_new_address()
    {
        await host.Get<AccountStore>().SaveAsync(before with { OneTime = true });
        var row = new
        {
            person = before.Person.Value,
            role = "teller",
            organisation = 12,
        };
        await host.TryAsync(Administrator, "/api/posts/accounts", new { way = "mail", rows = new[] { row } })
            .ApprovedAsync(host);
        await host.RunSqlAsync(
            $"update outbox set state = 'bounced' where kind = 'password' and person = {before.Person}"
        );

        await SetAsync(Administrator, new { email = "ban@example.org" }).ApprovedAsync(host);
        await host.DoAsync(Administrator, "/api/outbox/send-again", new { all = true });

        (await SendMailsAsync()).ShouldNotContain("ban@example.org");
    }

    [Fact]
    public async Task An_unconfirmed_account_cannot_replace_its_address()
    {
        await host.Get<AccountStore>().SaveAsync(before with { Unconfirmed = new(null) });
        await SetAsync(Owner, new { email = "ban@example.org" }).ProblemAsync(403, "unconfirmed");
    }

    [Fact]
    public async Task An_officer_who_manages_addresses_can_confirm_a_printed_password_but_not_an_emailed_one()
    {
        var confirmation = new { userName = Owner, code = AccountConfirmations.CodeOf(before) };
        await host.Get<AccountStore>().SaveAsync(before with { Unconfirmed = new(SeenBy: null) });
        await host.TryAsync(Commune, "/api/approvals/confirm-account", confirmation).ProblemAsync(403, "not-allowed");

        var approver = await host.AccountAsync(SecondPerson.OfProvince);
        await host.Get<AccountStore>().SaveAsync(before with { Unconfirmed = new(approver.Person) });
        await host.TryAsync(Commune, "/api/approvals/confirm-account", confirmation);
        (await host.AccountAsync(Owner)).Unconfirmed.ShouldBeNull();
    }

    [Fact]
    public async Task A_request_about_both_approvers_is_refused_because_nobody_could_answer_it()
    {
        Account[] approvers =
        [
            await host.AccountAsync(SecondPerson.OfProvince),
            await host.AccountAsync("chunhiem.tinh"),
        ];
        var rows = approvers.Select(approver => new { person = approver.Person.Value, email = "moi@example.org" });
        await host.TryAsync(Administrator, "/api/users/contacts", new { rows })
            .ProblemAsync(422, "concerns-all-approvers");
    }

    private async Task<HttpResponseMessage> SetAsync(string by, object contact) =>
        await (await host.AsAsync(by)).PutAsJsonAsync($"/api/users/{before.Person}/contact", contact);

    /// <returns>the recipients</returns>
    private async Task<string[]> SendMailsAsync()
    {
        var earlier = host.Smtp.Mails.Count;
        var run = await host.Get<OutboxSender>().SendDueAsync();
        var mails = await host.Smtp.MailsAsync(earlier + run.Sent);
        return [.. mails.Skip(earlier).SelectMany(mail => mail.EnvelopeTo)];
    }
}
