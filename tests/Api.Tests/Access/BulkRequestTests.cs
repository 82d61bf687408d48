using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Storage.Access;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;

namespace Procedures.Api.Tests.Access;

[Collection<WithReachableHost>]
public sealed class BulkRequestTests(ReachableHost host)
{
    [Fact]
    public async Task A_bulk_request_shows_totals_and_reports_the_people_it_skips_because_their_details_changed()
    {
        var administrator = await host.AsAsync("quantri");
        var accounts = host.Get<AccountStore>();
        var peopleWithAccounts = (await accounts.AllAsync()).Select(account => account.Person.Value).ToHashSet();
        var members = (await administrator.GetAsync($"/api/members?organisation={host.Cell}").JsonAsync())
            .Items()
            .Where(member =>
                member.Text("state") == "official" && !peopleWithAccounts.Contains(member.GetProperty("id").GetInt32())
            )
            .TakeLast(12)
            .Select(member => (Id: member.GetProperty("id").GetInt32(), Name: member.Text("name")))
            .ToArray();
        await host.RunSqlAsync(
            $"update persons set email = 'dv' || id || '@example.org' where id in ({string.Join(',', members.Select(member => member.Id))})"
        );
        var rows = members.Select(member => new
        {
            person = member.Id,
            role = "teller",
            organisation = host.Cell,
        });
        var request = await administrator
            .PostAsJsonAsync("/api/posts/accounts", new { way = "mail", rows })
            .ShouldAwaitApprovalAsync(host);

        await accounts.SaveAsync(new("da.co", "its own", new(members[0].Id), true, members[0].Name));
        await host.RunSqlAsync($"update persons set email = 'khac@example.org' where id = {members[1].Id}");
        var page = await host.OpenAsync(request.Replace("/api", ""), await host.SignInAsync(SecondPerson.OfProvince));
        Screen.Words(page.Main).ShouldMatch("Đồng ý.*Không đồng ý.*xã An Lạc.*12 người.*Từng người");
        await page.SendAsync();

        page.TextOf("h1").ShouldBe("Đã giao tài khoản cho 10 người");
        page.TextOf(".note.soon").ShouldNotBeNull().ShouldEndWith($": {members[1].Name}.");
        Screen.Words(page.Main).ShouldContain($"giữ nguyên: {members[0].Name}.");
        (await accounts.FindByPersonAsync(new PersonId(members[1].Id))).ShouldBeNull();
        (await administrator.GetAsync("/api/outbox?kind=password&state=queued").JsonAsync())
            .Items()
            .Length.ShouldBe(10);
        await host.Get<OutboxSender>().SendDueAsync();
    }

    [Fact]
    public async Task A_request_that_nobody_can_answer_does_not_say_that_somebody_was_asked()
    {
        var approver = await host.AccountAsync(SecondPerson.OfProvince);
        var administrator = await host.AsAsync("quantri");
        await host.RunSqlAsync("update accounts set enabled = false where user_name = 'chunhiem.tinh'");

        var answer = await administrator
            .PostAsync($"/api/users/{approver.Person}/one-time-password", null)
            .ProblemAsync(409, "awaits-approval");

        await host.RunSqlAsync("update accounts set enabled = true where user_name = 'chunhiem.tinh'");
        answer.Text("title").ShouldContain("hiện không ai duyệt được");
    }
}
