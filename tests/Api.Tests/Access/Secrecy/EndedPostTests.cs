using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Access.Secrecy;

[Trait("needs", "postgres")]
[Trait("group", "slow")]
public sealed class EndedPostTests(PostgresServer postgres)
{
    private sealed class HostOn(string database) : AHost
    {
        protected override IReadOnlyDictionary<string, string?> Settings =>
            new Dictionary<string, string?> { ["Database:Postgres"] = database };
    }

    [Fact]
    public async Task Ending_a_post_removes_access_on_both_hosts_at_once()
    {
        var database = await postgres.NewDatabaseAsync();
        await using var first = new HostOn(database);
        await first.InitializeAsync();
        await using var second = new HostOn(database);
        await second.InitializeAsync();
        var here = await first.AsAsync(first.Secretary);
        var there = await second.AsAsync(first.Secretary);
        var administrator = await first.AsAsync(first.UserWith("administrator"));
        var @case = (await first.OpenAdmissionAsync()).Text("id");
        foreach (var client in new[] { here, there })
        {
            await client.GetAsync($"/api/cases/{@case}").JsonAsync();
            (await client.GetAsync("/api/work-items").JsonAsync()).Items().ShouldNotBeEmpty();
        }

        var person = (await here.GetAsync("/api/me").JsonAsync()).GetProperty("person").GetInt32();
        foreach (var post in (await administrator.GetAsync($"/api/users/{person}").JsonAsync()).Items("posts"))
            await administrator
                .PostAsJsonAsync(
                    $"/api/users/{person}/posts/{post.GetProperty("id").GetInt32()}/end",
                    new { to = "2026-01-04" }
                )
                .JsonAsync();

        foreach (var client in new[] { there, here })
        {
            await client.GetAsync($"/api/cases/{@case}").ProblemAsync(404, "not-found");
            (await client.GetAsync("/api/work-items").JsonAsync()).Items().ShouldBeEmpty();
            (await client.GetAsync("/api/cases").JsonAsync()).Items().ShouldBeEmpty();
        }
    }
}
