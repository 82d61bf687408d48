using System.Net;
using System.Text.Json;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Operation.Faults;

/// <summary>Concurrent users, double clicks and stale browser tabs.</summary>
[Collection<WithOwnCases>]
public sealed class RaceTests(AHost host)
{
    private readonly Officials officials = new(host.Anonymous);

    private async Task<Act> FirstActAsync() =>
        (await officials.NextAsync(host.Secretary, (await host.OpenAdmissionAsync()).Text("id")))!;

    [Fact]
    public async Task Concurrent_requests_with_one_key_get_the_same_response_and_take_effect_once()
    {
        var act = await FirstActAsync();
        var answers = await Task.WhenAll(
            Enumerable.Range(0, 5).Select(async _ => await (await officials.SendAsync(act)).JsonAsync())
        );
        answers.Select(answer => answer.GetProperty("case").GetProperty("version").GetInt32()).Distinct().ShouldBe([2]);
        answers.Select(answer => answer.Text("outcome")).ShouldAllBe(outcome => outcome == "accept");
    }

    [Fact]
    public async Task When_two_people_complete_a_task_at_once_one_gets_a_conflict()
    {
        var @case = (await host.OpenAdmissionAsync()).Text("id");
        Act act;
        JsonElement open;
        while (true)
        {
            open = (await officials.GetAsync(host.Secretary, $"/api/cases/{@case}")).Items("openWorkItems")[0];
            act = await officials.ActAsync(open, @case);
            if (
                open.Items("assignees")
                    .Count(assignee => assignee.GetProperty("userName").ValueKind == JsonValueKind.String) > 1
            )
                break;
            await (await officials.SendAsync(act)).JsonAsync();
        }
        var people = open.Items("assignees").Select(assignee => assignee.GetProperty("userName").GetString()!).Take(2);
        var answers = await Task.WhenAll(people.Select(user => officials.SendAsync(act with { User = user })));
        var late = answers.Single(answer => !answer.IsSuccessStatusCode);
        var problem = JsonElement.Parse(await late.Content.ReadAsStringAsync());
        late.StatusCode.ShouldBe(HttpStatusCode.Conflict, problem.ToString());
        problem.Text("title").Length.ShouldBeGreaterThan(10);
        await VerifyAsync();
    }

    [Fact]
    public async Task A_stale_tab_is_refused_and_what_was_typed_in_it_is_kept()
    {
        var act = await FirstActAsync();
        var client = await host.AsAsync(host.Secretary);
        var item = act.Path[..act.Path.LastIndexOf('/')];
        // the case goes to another cell and back: the form is not the one this tab shows any more
        var administrator = await host.AsAsync(host.UserWith("administrator"));
        foreach (var organisation in (int[])[DemoProvince.SectionalCell.Value, host.Cell])
            await administrator
                .PostAsJsonAsync($"/api/cases/{act.Case}/move", new { organisation, reason = "Chuyển nơi ở" })
                .JsonAsync();
        await client.PutAsJsonAsync(item + "/draft", new { data = new { residence = "Thôn Bình An" } }).JsonAsync();
        await officials.SendAsync(act).ProblemAsync(409, "stale-version");
        var shown = await client.GetAsync(item).JsonAsync();
        shown
            .GetProperty("form")
            .Items("fields")
            .Single(field => field.Text("id") == "residence")
            .Text("value")
            .ShouldBe("Thôn Bình An");
        await client.CompleteAsync(shown, ACase.Examples(shown), "accept").JsonAsync();
    }

    [Fact]
    public async Task When_an_undo_races_with_the_next_step_exactly_one_succeeds()
    {
        for (var round = 0; round < 6; round++)
        {
            var act = await FirstActAsync();
            await (await officials.SendAsync(act)).JsonAsync();
            var next = (await officials.NextAsync(host.Secretary, act.Case!))!;
            var undo = new Act(
                act.User,
                act.Path[..act.Path.LastIndexOf('/')] + "/take-back",
                "{}",
                "take-back",
                act.Step
            );
            Act[] both = round % 2 == 0 ? [undo, next] : [next, undo];
            var answers = await Task.WhenAll(both.Select(request => officials.SendAsync(request)));
            var details = string.Join(
                '\n',
                await Task.WhenAll(
                    answers.Select(async answer =>
                        $"{answer.RequestMessage!.RequestUri}: {(int)answer.StatusCode} {(await answer.Content.ReadAsStringAsync())[..100]}"
                    )
                )
            );
            answers.Count(answer => answer.IsSuccessStatusCode).ShouldBe(1, details);
            answers.Single(answer => !answer.IsSuccessStatusCode).StatusCode.ShouldBe(HttpStatusCode.Conflict, details);
        }
        await VerifyAsync();
    }

    private async Task VerifyAsync()
    {
        var report = await host.Factory.Services.GetRequiredService<Verification>().RunAsync();
        report.IsWhole.ShouldBeTrue(string.Join('\n', report.Faults));
    }
}
