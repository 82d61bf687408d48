using System.Net;
using System.Text.Json;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Rules;

/// <summary>On 5-1-2026 the text on discipline is 296-QĐ/TW. The values of 22-QĐ/TW, such as those of art. 16 and 26, are carried forward.</summary>
[Collection<WithOwnBooks>]
public sealed class RuleReviewTests(AHost host)
{
    private const string Reviews = "/api/rules/reviews";
    private const string InForce = "296-QĐ/TW, 30-5-2025";

    [Fact]
    public async Task A_confirmed_value_keeps_its_content_and_cites_the_regulation_in_force_from_its_first_day()
    {
        const string Rule = "discipline.hand-over";
        var administrator = await host.AdministratorAsync();
        var before = await RuleAsync(administrator, Rule);
        before.GetProperty("item").Text("replacedBy").ShouldBe(InForce);
        (await ListedAsync(administrator)).ShouldContain(Rule);
        var request = new
        {
            values = new[]
            {
                new
                {
                    kind = "rule",
                    key = Rule,
                    article = " điểm 4.3 ",
                },
            },
        };

        var first = await administrator.PostAsJsonAsync(Reviews, request).JsonAsync();
        var repeated = await administrator.PostAsJsonAsync(Reviews, request).JsonAsync();

        first.GetProperty("confirmed").GetInt32().ShouldBe(1);
        repeated.GetProperty("confirmed").GetInt32().ShouldBe(0);
        (await ListedAsync(administrator)).ShouldNotContain(Rule);
        var after = await RuleAsync(administrator, Rule);
        after.GetProperty("item").GetProperty("replacedBy").GetString().ShouldBeNull();
        var period = after.Items("stretches")[0];
        (period.Text("from"), period.Text("state")).ShouldBe(("2025-05-30", "confirmed"));
        period.Text("basis").ShouldEndWith($"điểm 4.3, {InForce}");
        var contentBefore = before.Items("stretches")[0].GetProperty("content");
        JsonElement.DeepEquals(period.GetProperty("content"), contentBefore).ShouldBeTrue();
    }

    [Fact]
    public async Task The_pages_say_which_text_to_check_the_values_against()
    {
        var session = await PortalSession.SignInAsync(host, host.UserWith("administrator"));
        Text(await session.GetAsync("/rules")).ShouldContain("giá trị dựa trên văn bản đã bị thay thế");
        Text(await session.GetAsync("/rules/rule/appeal.resolve")).ShouldContain($"đã được thay bằng {InForce}");
        Text(await session.GetAsync("/rules")).ShouldContain($"chưa được đối chiếu với {InForce}");
    }

    [Fact]
    public async Task An_administrator_finds_every_open_question_under_Rules_and_a_cell_secretary_does_not()
    {
        var administrator = await PortalSession.SignInAsync(host, host.UserWith("administrator"));
        var secretary = await PortalSession.SignInAsync(host, host.Secretary);
        var questions = RegulationClause.ReadAll(Repository.Workflows).Where(row => row.Question is not null).ToArray();

        var page = Text(await administrator.GetAsync("/rules"));

        questions.ShouldNotBeEmpty();
        questions.ShouldAllBe(row => page.Contains(row.Question!.Vi));
        page.ShouldContain($"chưa nói rõ {questions.Length} điểm");
        Text(await secretary.GetAsync("/rules")).ShouldNotContain("chưa nói rõ");
    }

    [Fact]
    public async Task One_unknown_value_refuses_the_whole_request_and_a_cell_secretary_confirms_nothing()
    {
        var administrator = await host.AdministratorAsync();
        var secretary = await host.AsAsync(host.Secretary);
        var known = new { kind = "rule", key = "appeal.forward" };

        var withUnknown = await administrator.PostAsJsonAsync(
            Reviews,
            new { values = new[] { known, known with { key = "none" } } }
        );
        var bySecretary = await secretary.PostAsJsonAsync(Reviews, new { values = new[] { known } });

        withUnknown.StatusCode.ShouldBe(HttpStatusCode.NotFound);
        bySecretary.StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        (await ListedAsync(administrator)).ShouldContain(known.key);
    }

    private static string Text(string html) => WebUtility.HtmlDecode(html);

    private static Task<JsonElement> RuleAsync(HttpClient client, string id) =>
        client.GetAsync($"/api/rules/rule/{id}").JsonAsync();

    private static async Task<string[]> ListedAsync(HttpClient administrator)
    {
        var texts = await administrator.GetAsync(Reviews).JsonAsync();
        return [.. texts.EnumerateArray().SelectMany(text => text.Items("values")).Select(value => value.Text("key"))];
    }
}
