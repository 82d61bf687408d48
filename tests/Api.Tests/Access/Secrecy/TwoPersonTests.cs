using System.Net;
using System.Text;
using System.Text.Json;
using Procedures.Api.Application.Access.Approvals;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Access.Secrecy;

[Trait("group", "slow")]
public sealed class SqliteTwoPersonTests : TwoPersonTests
{
    protected override AHost Host { get; } = new();
}

[Trait("needs", "postgres")]
[Trait("group", "slow")]
public sealed class PostgresTwoPersonTests(PostgresServer server) : TwoPersonTests
{
    protected override AHost Host { get; } = new APostgresHost(server);
}

/// <summary>Changes that would give access to restricted cases are refused or need a second person.</summary>
public abstract class TwoPersonTests : IAsyncLifetime
{
    private const string Head = "chunhiem.trungtam";

    private HttpClient administrator = null!;
    private AccessAttempts ways = null!;

    protected abstract AHost Host { get; }

    public async ValueTask InitializeAsync()
    {
        await Host.InitializeAsync();
        administrator = await Host.AsAsync("quantri");
        ways = await AccessAttempts.OfAsync(Host);
    }

    public async ValueTask DisposeAsync()
    {
        await Host.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    [Fact]
    public async Task Each_way_in_is_refused_or_waits_and_is_done_with_its_approval()
    {
        foreach (var act in ways.Refused.Values)
            await act().ProblemAsync(409, "own-grant");

        foreach (var (way, act) in ways.Waiting)
        {
            var before = (await LatestActsAsync()).Take(1);
            var answer = await (await act()).Content.ReadAsStringAsync();
            (await LatestActsAsync()).Take(2).ShouldBe(["request-waiting", .. before], $"{way}: {answer}");

            await Host.ApproveAsync(await Host.NewestRequestAsync());
            (await LatestActsAsync())[0].ShouldNotStartWith("request-", customMessage: way);
        }

        // the administrator is a clerk now, and could inherit tasks
        await administrator
            .PostAsJsonAsync($"/api/users/{ways.InsiderId}/disable", new { reason = "Nghỉ" })
            .ApprovedAsync(Host);
        await administrator
            .PostAsync("/api/designer/procedures/suspension/publications/undo", null)
            .ApprovedAsync(Host);
        (await LatestActsAsync())[0].ShouldBe("publication-undone");
        (await Host.Factory.Services.GetRequiredService<Verification>().RunAsync()).Faults.ShouldBeEmpty();
    }

    [Fact]
    public async Task A_new_password_goes_to_one_responsible_person_and_its_owner_is_notified()
    {
        var request = await ways.ResetPassword().ShouldAwaitApprovalAsync(Host);
        (await ways.ResetPassword().ShouldAwaitApprovalAsync(Host)).ShouldBe(request);

        var inbox = await (await PortalSession.SignInAsync(Host, AccessAttempts.Insider)).GetAsync("/work");
        WebUtility.HtmlDecode(inbox).ShouldContain("Cấp lại mật khẩu cho đồng chí");
        var mails = (await administrator.GetAsync("/api/outbox").JsonAsync()).Items();
        mails
            .Count(mail => mail.Text("kind") == "access-request")
            .ShouldBe(3, "the owner, the secretary and the inspection head");
        foreach (var notResponsible in new[] { "quantri", AccessAttempts.Insider, "bithu.congty", "bithu.thon1" })
            await AnswerAsync(notResponsible, request, "approve").ProblemAsync(403, "not-allowed");
        (await (await Host.AsAsync("bithu.congty")).GetAsync("/api/approvals").JsonAsync()).Items().ShouldBeEmpty();

        HttpClient[] approvers = [await Host.AsAsync(Head), await Host.AsAsync("bithu.trungtam")];
        var answers = await Task.WhenAll(approvers.Select(approver => approver.PostAsync($"{request}/approve", null)));

        answers.Select(answer => (int)answer.StatusCode).ShouldBe([200, 409], ignoreOrder: true);
        var password = (await answers.Single(answer => answer.IsSuccessStatusCode).JsonAsync())
            .Items("accounts")[0]
            .Text("oneTimePassword");
        await Host
            .Anonymous.PostAsJsonAsync("/api/sign-in", new { userName = AccessAttempts.Insider, password })
            .JsonAsync();
        (await administrator.GetStringAsync("/api/approvals")).ShouldNotContain(password);
    }

    [Fact]
    public async Task Making_an_ordinary_procedure_restricted_waits_and_the_approver_is_told_so()
    {
        var ordinary = Editing.SmallDefinition("leave");
        await administrator.SaveAsync(ordinary, publish: true).SavedAsync();

        await ways.PublishAsync("leave", workflow => workflow["customProperties"]!["procedure"]!["class"] = "C")
            .ShouldAwaitApprovalAsync(Host);

        var request = (await administrator.GetAsync("/api/approvals").JsonAsync()).Items()[0];
        request.Items("lines")[0].GetString().ShouldNotBeNull().ShouldContain("sẽ bị hạn chế");
    }

    [Fact]
    public async Task Only_an_unchanged_pending_request_can_be_approved()
    {
        var publication = await ways.PublishAsync("denunciation", workflow => workflow["name"] = "Giải quyết đơn")
            .ShouldAwaitApprovalAsync(Host);
        await ways.SaveAsync("denunciation", workflow => workflow["customProperties"]!["procedure"]!["class"] = "B");
        await AnswerAsync(SecondPerson.OfProvince, publication, "approve").ProblemAsync(409, "stale-draft");

        var declined = await ways.ResetPassword().ShouldAwaitApprovalAsync(Host);
        await AnswerAsync(Head, declined, "decline", " ").ProblemAsync(422, "reason-missing");
        (await AnswerAsync(Head, declined, "decline", "Không ai báo quên")).EnsureSuccessStatusCode();
        var withdrawn = await ways.ResetPassword().ShouldAwaitApprovalAsync(Host);
        (await AnswerAsync("quantri", withdrawn, "withdraw")).EnsureSuccessStatusCode();

        foreach (var request in new[] { declined, withdrawn })
            await AnswerAsync(Head, request, "approve").ProblemAsync(409, "already-done");
        (await LatestActsAsync()).ShouldAllBe(act => act.StartsWith("request-", StringComparison.Ordinal));

        var headsOwn = await ways.GivePost(await AccessAttempts.PersonAsync(Host, Head), "clerk")
            .ShouldAwaitApprovalAsync(Host);
        await AnswerAsync(Head, headsOwn, "approve").ProblemAsync(403, "not-allowed");
    }

    [Fact]
    public async Task When_no_approver_is_left_the_operator_approves_at_the_server()
    {
        var commands = Host.Factory.Services.GetRequiredService<RequestCommands>();
        var request = await ways.ResetPassword().ShouldAwaitApprovalAsync(Host);
        var number = JsonSerializer.Deserialize<int>(request.Split('/')[^1]);
        (await commands.ApproveAtServerAsync(number, "Gấp")).Refusal.ShouldNotBeNull().Code.ShouldBe("has-approver");

        var posts = Host.Factory.Services.GetRequiredService<ReferenceDataCache>().Current.Directory.AllPosts;
        foreach (var post in posts.Where(post => post.Role is "inspection-head" or "committee-secretary"))
            await administrator
                .PostAsJsonAsync($"/api/users/{post.Person}/posts/{post.Id}/end", new { to = "2026-01-04" })
                .JsonAsync();
        await ways.ResetPassword().ShouldAwaitApprovalAsync(Host);

        var result = await commands.ApproveAtServerAsync(number, "Khuyết người duyệt");
        result.Accounts.ShouldNotBeNull().People.Single().UserName.ShouldBe(AccessAttempts.Insider);
    }

    [Fact]
    public async Task A_list_that_changes_the_address_of_an_account_waits_and_so_does_undoing_it()
    {
        var officer = await Host.AsAsync("chuyenvien.tinh");
        var member = (await officer.GetAsync($"/api/members/{ways.InsiderId}").JsonAsync()).GetProperty("member");
        var cell = Host
            .Factory.Services.GetRequiredService<ReferenceDataCache>()
            .Current.Directory.Get(new(member.GetProperty("cell").GetProperty("id").GetInt32()));
        var list = $"""
            Họ và tên,Ngày sinh,Ngày vào Đảng,Ngày chính thức,Mã chi bộ,Email
            {member.Text("name")},{member.Text("birthDate")},{member.Text("joinDate")},{member.Text(
                "officialDate"
            )},{cell.Code},khac@example.org
            """;
        using var file = new ByteArrayContent(Encoding.UTF8.GetBytes(list))
        {
            Headers = { ContentType = new("application/octet-stream") },
        };
        var import =
            $"/api/imports/{(await officer.PostAsync("/api/imports?kind=members&name=ds.csv", file).JsonAsync()).GetProperty("number")}";
        while ((await officer.GetAsync(import).JsonAsync()).Text("state") == "reading")
            await Task.Delay(50);

        var request = await officer.PostAsJsonAsync($"{import}/confirm", new { }).ShouldAwaitApprovalAsync(Host);
        (await AddressAsync()).ShouldNotBe("khac@example.org");
        await Host.ApproveAsync(request);
        (await AddressAsync()).ShouldBe("khac@example.org");
        await officer.PostAsJsonAsync($"{import}/undo", new { }).ApprovedAsync(Host);
        (await AddressAsync()).ShouldNotBe("khac@example.org");

        async Task<string?> AddressAsync() =>
            (await Host.Factory.Services.GetRequiredService<AccountStore>().FindAsync(AccessAttempts.Insider))!.Email;
    }

    private async Task<HttpResponseMessage> AnswerAsync(
        string userName,
        string request,
        string answer,
        string? reason = null
    ) => await (await Host.AsAsync(userName)).PostAsJsonAsync($"{request}/{answer}", new { reason });

    private async Task<string[]> LatestActsAsync() =>
        [
            .. (await administrator.GetAsync("/api/users/protocol").JsonAsync())
                .Items()
                .Select(entry => entry.Text("act")),
        ];
}
