using System.Text.Json;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Access;

/// <summary>Where the tasks go when an administrator closes an account or ends a post.</summary>
public sealed class StandInTests
{
    private const string Yesterday = "2026-01-04";

    private sealed class Host : AHost;

    [Fact]
    public async Task The_deputy_has_the_tasks_as_well_while_the_secretary_cannot_sign_in()
    {
        await using var host = await StartAsync();
        var administrator = await host.AsAsync(host.UserWith("administrator"));
        var (secretary, deputy) = (await PersonAsync(host, host.Secretary), await PersonAsync(host, "phobithu.thon1"));
        var @case = (await host.OpenAdmissionAsync()).Text("id");

        await administrator.PostAsJsonAsync($"/api/users/{secretary}/disable", new { reason = "Mất máy" }).JsonAsync();
        (await AssigneesAsync(administrator, @case)).ShouldBe([secretary, deputy]);

        await administrator
            .PostAsJsonAsync($"/api/users/{secretary}/enable", new { reason = "Có máy mới" })
            .ApprovedAsync(host);
        (await AssigneesAsync(administrator, @case)).ShouldBe([secretary]);
    }

    [Fact]
    public async Task Ending_a_post_ends_its_holders_substitution_and_says_so()
    {
        await using var host = await StartAsync();
        var administrator = await host.AsAsync(host.UserWith("administrator"));
        var (secretary, deputy) = (await PersonAsync(host, host.Secretary), await PersonAsync(host, "phobithu.thon1"));
        var substitute = await PersonAsync(host, "bithu.thon3");
        var @case = (await host.OpenAdmissionAsync()).Text("id");
        var absence = new
        {
            from = "2026-01-05",
            to = "2026-01-30",
            substitute,
        };
        await administrator.PostAsJsonAsync($"/api/users/{secretary}/absences", absence).JsonAsync();
        (await AssigneesAsync(administrator, @case)).ShouldBe([substitute]);

        var answer = await EndPostAsync(administrator, substitute);

        answer.GetProperty("warnings").GetRawText().ShouldContain("30/01/2026");
        (await AssigneesAsync(administrator, @case)).ShouldBe([deputy]);
    }

    private static async Task<Host> StartAsync()
    {
        var host = new Host();
        await host.InitializeAsync();
        return host;
    }

    private static async Task<JsonElement> EndPostAsync(HttpClient administrator, int person)
    {
        var post = (await administrator.GetAsync($"/api/users/{person}").JsonAsync()).Items("posts").Single();
        return await administrator
            .PostAsJsonAsync($"/api/users/{person}/posts/{post.Id()}/end", new { to = Yesterday })
            .JsonAsync();
    }

    private static async Task<int> PersonAsync(AHost host, string userName) =>
        (await (await host.AsAsync(userName)).GetAsync("/api/me").JsonAsync()).Id("person");

    private static async Task<int[]> AssigneesAsync(HttpClient http, string id) =>
        [
            .. (await http.GetAsync($"/api/cases/{id}").JsonAsync())
                .Items("openWorkItems")
                .SelectMany(item => item.Items("assignees"))
                .Select(assignee => assignee.Id("person")),
        ];
}
