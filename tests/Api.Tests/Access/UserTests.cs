using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Tests.Operation.Setup;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Definitions;

namespace Procedures.Api.Tests.Access;

/// <summary>Accounts, posts and absences over HTTP: permissions, refusals, open tasks and the audit log.</summary>
public sealed class UserTests(UserTests.Host host) : IClassFixture<UserTests.Host>
{
    public sealed class Host : AHost;

    private Task<HttpClient> AdministratorAsync() => host.AsAsync(host.UserWith("administrator"));

    [Fact]
    public async Task A_new_account_must_replace_its_one_time_password_before_it_can_work()
    {
        var http = await AdministratorAsync();
        var person = await SomebodyWithoutAccountAsync(http);
        var account = (await http.PostAsJsonAsync("/api/users", new { person }).ApprovedAsync(host)).Single();
        var userName = account.Text("userName");
        var password = account.Text("oneTimePassword");
        (await http.GetAsync($"/api/users/{person}").JsonAsync()).Text("state").ShouldBe("one-time");
        password.Length.ShouldBe(19);

        using var userClient = await SignedInAsync(userName, password);
        await userClient.GetAsync("/api/work-items").ProblemAsync(403, "password-to-choose");
        await userClient
            .PostAsJsonAsync("/api/account/password", new { old = password, @new = "Mật khẩu 123!" })
            .ProblemAsync(422, "weak-password");
        await userClient
            .PostAsJsonAsync("/api/account/password", new { old = "something else", @new = "Mưa rào tháng sáu" })
            .ProblemAsync(422, "invalid");
        var answer = await userClient
            .PostAsJsonAsync("/api/account/password", new { old = password, @new = "Mưa rào tháng sáu" })
            .JsonAsync();

        // the session with the one-time password has ended, the new one goes on
        await userClient.GetAsync("/api/me").ProblemAsync(401, "signed-out");
        userClient.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue(
            "Bearer",
            answer.Text("accessToken")
        );
        (await userClient.GetAsync("/api/me").JsonAsync()).Text("userName").ShouldBe(userName);
        await host
            .Anonymous.PostAsJsonAsync("/api/sign-in", new { userName, password })
            .ProblemAsync(401, "wrong-password");
        await http.PostAsJsonAsync("/api/users", new { person }).ProblemAsync(409, "account-exists");
    }

    [Fact]
    public async Task Only_an_administrator_can_list_or_disable_accounts()
    {
        var http = await host.AsAsync(host.Secretary);
        await http.GetAsync("/api/users").ProblemAsync(403, "not-allowed");
        await http.PostAsJsonAsync("/api/users/1/disable", new { reason = "Không rõ" })
            .ProblemAsync(403, "not-allowed");
        await http.GetAsync("/api/users/protocol").ProblemAsync(403, "not-allowed");
        await host.Anonymous.GetAsync("/api/account").ProblemAsync(401, "signed-out");
    }

    [Fact]
    public async Task A_disabled_account_gets_no_waiting_email_about_work_but_its_owner_is_still_invited()
    {
        var http = await AdministratorAsync();
        var (person, userClient) = await NewUserAsync(http);
        userClient.Dispose();
        await http.PutAsJsonAsync($"/api/users/{person}/contact", new { email = "da.nghi@demo.example" })
            .DoneAsync(host);
        var outbox = host.Get<Outbox>();
        foreach (var kind in new[] { MailKinds.Brief, MailKinds.Reminder, MailKinds.Invitation })
            await outbox.QueueAsync($"test/{kind}", kind, null, Confidentiality.B, new(person), "", "{}", default);

        await http.PostAsJsonAsync($"/api/users/{person}/disable", new { reason = "Chuyển công tác" }).JsonAsync();

        var toSend = await outbox.ClaimAsync(limit: 1_000);
        toSend
            .Where(mail => mail.Key.StartsWith("test/", StringComparison.Ordinal))
            .ShouldHaveSingleItem()
            .Kind.ShouldBe(MailKinds.Invitation);
    }

    [Fact]
    public async Task Disabling_an_account_ends_its_sessions_and_is_audited_with_the_reason()
    {
        var http = await AdministratorAsync();
        var (person, userClient) = await NewUserAsync(http);
        using var _ = userClient;
        (await userClient.GetAsync("/api/me").JsonAsync()).GetProperty("person").GetInt32().ShouldBe(person);
        await http.PostAsJsonAsync($"/api/users/{person}/disable", new { reason = " " })
            .ProblemAsync(422, "reason-missing");
        (await http.PostAsJsonAsync($"/api/users/{person}/disable", new { reason = "Chuyển công tác" }).JsonAsync())
            .GetProperty("user")
            .Text("state")
            .ShouldBe("disabled");
        await userClient.GetAsync("/api/me").ProblemAsync(401, "signed-out");
        await http.PostAsJsonAsync($"/api/users/{person}/enable", new { reason = "Trở lại" }).ApprovedAsync(host);
        await userClient.GetAsync("/api/me").ProblemAsync(401, "signed-out");

        var entries = (await http.GetAsync($"/api/users/protocol?person={person}").JsonAsync()).Items();
        entries
            .Select(entry => entry.Text("act"))
            .ShouldBe(["account-enabled", "account-disabled", "password-changed", "account-created"]);
        entries[1].Text("reason").ShouldBe("Chuyển công tác");
        entries[1]
            .Text("by")
            .ShouldBe(host.Accounts.First(account => account.Text("role") == "administrator").Text("name"));
    }

    [Fact]
    public async Task Signing_out_everywhere_ends_the_old_token_and_returns_a_new_one()
    {
        var http = await AdministratorAsync();
        var (_, userClient) = await NewUserAsync(http);
        using var _ = userClient;
        var answer = await userClient.PostAsJsonAsync("/api/account/sign-out-everywhere", new { }).JsonAsync();
        await userClient.GetAsync("/api/me").ProblemAsync(401, "signed-out");
        userClient.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue(
            "Bearer",
            answer.Text("accessToken")
        );
        await userClient.GetAsync("/api/me").JsonAsync();
    }

    [Fact]
    public async Task The_last_administrator_cannot_be_removed_not_even_by_two_who_remove_each_other_at_once()
    {
        await using var ownHost = new Host();
        await ownHost.InitializeAsync();
        var first = await ownHost.AsAsync(ownHost.UserWith("administrator"));
        var me = await first.GetAsync("/api/account").JsonAsync();
        var myself = me.Id("person");
        var myPost = PostIdOf(me, "administrator");
        await first
            .PostAsJsonAsync($"/api/users/{myself}/posts/{myPost}/end", new { to = "2026-02-01" })
            .ProblemAsync(409, "last-administrator");
        await first
            .PostAsJsonAsync($"/api/users/{myself}/disable", new { reason = "Thử" })
            .ProblemAsync(422, "own-account");

        var found = await first.PostAsJsonAsync("/api/users/search", new { q = "tochuc.xa01" }).JsonAsync();
        var person = found.Items()[0].Id("person");
        var userName = found.Items()[0].Text("userName");
        var given = await AssignAsync(first, person, "administrator", DemoProvince.Province.Value).JsonAsync();
        var officerPost = PostIdOf(given.GetProperty("user"), "administrator");
        var second = await ownHost.AsAsync(userName);
        await second.GetAsync("/api/users").JsonAsync();

        var answers = await Task.WhenAll(
            first.PostAsJsonAsync($"/api/users/{person}/posts/{officerPost}/end", new { to = "2026-01-04" }),
            second.PostAsJsonAsync($"/api/users/{myself}/posts/{myPost}/end", new { to = "2026-01-04" })
        );
        answers.Count(answer => answer.IsSuccessStatusCode).ShouldBe(1);
        // the slower request either concerns the last administrator, or comes from somebody who no longer is one
        answers
            .Single(answer => !answer.IsSuccessStatusCode)
            .StatusCode.ShouldBeOneOf(HttpStatusCode.Conflict, HttpStatusCode.Forbidden);
    }

    [Fact]
    public async Task Tasks_follow_a_post_when_it_is_assigned_and_when_it_ends()
    {
        var http = await AdministratorAsync();
        var secretary = await host.AsAsync(host.Secretary);
        var id = await OpenAsync(secretary, "Người xin vào Đảng 701");
        var (person, userClient) = await NewUserAsync(http);
        using var _ = userClient;
        await AssignAsync(http, person, "cell-secretary", host.Cell).ApprovedAsync(host);
        var given = await AssignAsync(http, person, "propaganda-officer", DemoProvince.Commune.Value).JsonAsync();
        given.Texts("warnings").ShouldContain(warning => warning.Contains("đang giữ chức danh này"));
        (await AssigneesAsync(secretary, id)).ShouldContain(person);

        // a post that is held already, one that a cell does not have, and an unknown organisation
        const string later = "2026-02-05";
        await AssignAsync(http, person, "cell-secretary", host.Cell, later).ProblemAsync(422, "invalid");
        await AssignAsync(http, person, "provincial-organisation-head", host.Cell, later).ProblemAsync(422, "invalid");
        await AssignAsync(http, person, "cell-deputy", 999_999, later).ProblemAsync(422, "invalid");

        var post = PostIdOf(given.GetProperty("user"), "cell-secretary");
        await http.PostAsJsonAsync($"/api/users/{person}/posts/{post}/end", new { to = "9999-12-31" })
            .ProblemAsync(422, "invalid");
        var ended = await http.PostAsJsonAsync($"/api/users/{person}/posts/{post}/end", new { to = "2026-01-04" })
            .JsonAsync();
        ended.Items("warnings").ShouldNotBeEmpty();
        (await AssigneesAsync(secretary, id)).ShouldNotContain(person);
        var history = await secretary.GetAsync($"/api/cases/{id}/history").JsonAsync();
        history.GetRawText().ShouldContain("giữ chức danh bí thư chi bộ");
    }

    [Fact]
    public async Task A_user_records_their_own_absence_with_a_substitute_who_has_an_account()
    {
        var secretary = await host.AsAsync(host.Secretary);
        var me = (await secretary.GetAsync("/api/account").JsonAsync()).GetProperty("person").GetInt32();
        var deputy = (
            await (await AdministratorAsync())
                .PostAsJsonAsync("/api/users/search", new { q = "phobithu.thon1" })
                .JsonAsync()
        )
            .Items()[0]
            .GetProperty("person")
            .GetInt32();
        var personWithoutAccount = await SomebodyWithoutAccountAsync(await AdministratorAsync());
        await secretary
            .PostAsJsonAsync("/api/account/absences", new { from = "9999-12-31", to = "9999-12-31" })
            .ProblemAsync(422, "invalid");
        await secretary
            .PostAsJsonAsync("/api/account/absences", new { from = "2026-03-10", to = "2026-03-01" })
            .ProblemAsync(422, "invalid");
        await secretary
            .PostAsJsonAsync(
                "/api/account/absences",
                new
                {
                    from = "2026-03-01",
                    to = "2026-03-10",
                    substitute = me,
                }
            )
            .ProblemAsync(422, "invalid");
        await secretary
            .PostAsJsonAsync(
                "/api/account/absences",
                new
                {
                    from = "2026-03-01",
                    to = "2026-03-10",
                    substitute = personWithoutAccount,
                }
            )
            .ProblemAsync(422, "invalid");
        var noted = await secretary
            .PostAsJsonAsync(
                "/api/account/absences",
                new
                {
                    from = "2026-03-01",
                    to = "2026-03-10",
                    substitute = deputy,
                }
            )
            .JsonAsync();
        noted.GetProperty("user").Items("absences")[0].Text("state").ShouldBe("coming");
        await secretary
            .PostAsJsonAsync("/api/account/absences", new { from = "2026-03-10", to = "2026-03-12" })
            .ProblemAsync(422, "invalid");
        (await secretary.PostAsJsonAsync("/api/account/absences/2026-03-01/end", new { to = "2026-02-28" }).JsonAsync())
            .GetProperty("user")
            .Items("absences")
            .ShouldBeEmpty();
    }

    [Fact]
    public async Task The_same_request_with_the_same_key_is_done_once()
    {
        // on its first day an office needs no second person
        await using var office = new AnOffice();
        await office.InitializeAsync();
        var http = office.Administrator;
        var person = await SomebodyWithoutAccountAsync(http);
        async Task<HttpResponseMessage> CreateUserAsync(object body)
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, "/api/users")
            {
                Content = JsonContent.Create(body),
            };
            request.Headers.Add("Idempotency-Key", "same");
            return await http.SendAsync(request);
        }
        var answers = new[]
        {
            await CreateUserAsync(new { person }).JsonAsync(),
            await CreateUserAsync(new { person }).JsonAsync(),
        };
        answers.Select(answer => answer.GetProperty("repeated").GetBoolean()).ShouldBe([false, true]);
        answers[1].GetProperty("oneTimePassword").ValueKind.ShouldBe(JsonValueKind.Null);
        await CreateUserAsync(new { person = person + 1 }).ProblemAsync(422, "idempotency-key-reused");
        (await http.GetAsync($"/api/users/protocol?person={person}").JsonAsync()).Items().Length.ShouldBe(1);
    }

    [Theory]
    [InlineData("'; drop table accounts; --")]
    [InlineData("<script>alert(1)</script>")]
    [InlineData("100%_\\")]
    [InlineData("nguời\u0000dùng")]
    public async Task Hostile_text_finds_no_user_and_is_refused_as_a_user_name(string words)
    {
        var http = await AdministratorAsync();
        (await http.PostAsJsonAsync("/api/users/search", new { q = words }).JsonAsync()).Items().ShouldBeEmpty();
        await http.PostAsJsonAsync(
                "/api/users",
                new { person = await SomebodyWithoutAccountAsync(http), userName = words }
            )
            .ProblemAsync(422, "invalid");
    }

    [Fact]
    public async Task Users_are_found_by_name_without_marks_by_user_name_and_by_organisation()
    {
        var http = await AdministratorAsync();
        async Task<string[]> FindAsync(string q) =>
            [
                .. (await http.PostAsJsonAsync("/api/users/search", new { q }).JsonAsync())
                    .Items()
                    .Select(user => user.Text("userName")),
            ];
        (await FindAsync("bithu.thon1")).ShouldContain("bithu.thon1");
        (await FindAsync("chi bo thon binh minh")).ShouldContain("bithu.thon1");
        var name = (await http.PostAsJsonAsync("/api/users/search", new { q = "bithu.thon1" }).JsonAsync())
            .Items()[0]
            .Text("name");
        (await FindAsync(TextFolding.Fold(name))).ShouldContain("bithu.thon1");
    }

    private static async Task<int> SomebodyWithoutAccountAsync(HttpClient administrator)
    {
        var members = (
            await administrator.PostAsJsonAsync("/api/members/search", new { state = "official" }).JsonAsync()
        ).Items();
        foreach (var member in members.Reverse())
        {
            var id = member.GetProperty("id").GetInt32();
            var user = await administrator.GetAsync($"/api/users/{id}").JsonAsync();
            if (user.Text("state") == "none" && user.Items("posts").Length == 0)
                return id;
        }
        throw new InvalidOperationException("Everybody has an account.");
    }

    /// <summary>A new user who has chosen a password and is signed in.</summary>
    private async Task<(int Person, HttpClient Http)> NewUserAsync(HttpClient administrator)
    {
        var person = await SomebodyWithoutAccountAsync(administrator);
        var account = (await administrator.PostAsJsonAsync("/api/users", new { person }).ApprovedAsync(host)).Single();
        var http = await SignedInAsync(account.Text("userName"), account.Text("oneTimePassword"));
        var answer = await http.PostAsJsonAsync(
                "/api/account/password",
                new { old = account.Text("oneTimePassword"), @new = "Sông Hồng nước lũ" }
            )
            .JsonAsync();
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", answer.Text("accessToken"));
        return (person, http);
    }

    private async Task<HttpClient> SignedInAsync(string userName, string password)
    {
        var answer = await host.Anonymous.PostAsJsonAsync("/api/sign-in", new { userName, password }).JsonAsync();
        var http = host.Factory.CreateClient();
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", answer.Text("accessToken"));
        return http;
    }

    private async Task<string> OpenAsync(HttpClient secretary, string name)
    {
        var opened = await secretary
            .PostAsJsonAsync(
                "/api/cases",
                new
                {
                    procedure = "admission",
                    organisation = host.Cell,
                    subject = new
                    {
                        kind = "applicant",
                        name,
                        birthDate = "1998-03-10",
                    },
                }
            )
            .JsonAsync();
        return opened.Text("id");
    }

    private static async Task<int[]> AssigneesAsync(HttpClient http, string id) =>
        [
            .. (await http.GetAsync($"/api/cases/{id}").JsonAsync())
                .Items("openWorkItems")
                .SelectMany(item => item.Items("assignees"))
                .Select(assignee => assignee.GetProperty("person").GetInt32()),
        ];

    private static Task<HttpResponseMessage> AssignAsync(
        HttpClient by,
        int person,
        string role,
        int organisation,
        string from = "2026-01-05"
    ) =>
        by.PostAsJsonAsync(
            $"/api/users/{person}/posts",
            new
            {
                role,
                organisation,
                from,
            }
        );

    private static int PostIdOf(JsonElement user, string role) =>
        user.Items("posts").Single(post => post.Text("role") == role).Id();
}
