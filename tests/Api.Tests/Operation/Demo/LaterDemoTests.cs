using System.Text.Json;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation.Demo;

/// <summary>The demo of <c>./run --clock 2027-01-04T08:00</c>. It creates its own past, so that its log can be read.</summary>
public sealed class LaterDemoHost : AHost
{
    internal RecordingLogger Log { get; } = new();

    protected override IReadOnlyDictionary<string, string?> Settings =>
        new Dictionary<string, string?> { ["Demo:LivedIn"] = "true", ["Clock:Start"] = "2027-01-04T08:00" };

    protected override void AddServices(IServiceCollection services) => services.AddSingleton<ILoggerProvider>(Log);

    protected override Task PrepareDatabaseAsync(IReadOnlyDictionary<string, string?> settings) => Task.CompletedTask;
}

/// <summary>The demo's past under the regulations of 2026, when the commune is the grassroots committee of its cells.</summary>
[StartsFirst]
[Trait("group", "slow")]
public sealed class LaterDemoTests(LaterDemoHost host) : IClassFixture<LaterDemoHost>
{
    [Fact]
    public void No_act_of_the_past_is_refused() =>
        host.Log.Entries.Where(entry => entry.Contains("was refused", StringComparison.Ordinal)).ShouldBeEmpty();

    [Theory]
    [InlineData("bithu.thon1", "admission")]
    [InlineData("bithu.o35", "branch-congress")]
    [InlineData("kiemtra.congty", "member-discipline")]
    public async Task A_main_procedure_has_a_finished_case(string user, string procedure)
    {
        var cases = await CasesAsync(user, procedure);

        cases.ShouldContain(@case => @case.Text("state") == "finished");
    }

    [Fact]
    public async Task The_commune_rates_a_cell_with_its_leaders_in_one_decision()
    {
        var rated = await CasesAsync("bithu.o33", "member-rating");
        var names = rated.Select(@case => @case.GetProperty("subject").Text("name").Split(',')[0]).ToList();

        var decision = await host.WordAsync(rated[0].Text("id"), "decision-1", "bithu.o33");

        rated.ShouldAllBe(@case => @case.Text("state") == "finished");
        names.Count.ShouldBe(8);
        names.Where(decision.Contains).ShouldBe(names);
    }

    [Fact]
    public async Task Each_open_story_waits_at_its_planned_step()
    {
        var cases = host.Get<OpenCaseStore>();
        foreach (var story in DemoScenario.All.Where(story => story.WaitingStep is not null))
        {
            var running = await cases.RunningAtAsync(story.Procedure, story.Organisation);
            var states = await cases.StatesAsync(running, default);

            var steps = states.Values.SelectMany(state => state.WorkItems.Values).Select(item => item.Step);
            steps.ShouldContain(story.WaitingStep!.Value.Step, story.Procedure);
        }
    }

    private async Task<JsonElement[]> CasesAsync(string user, string procedure) =>
        (await (await host.AsAsync(user)).GetAsync($"/api/cases?procedure={procedure}").JsonAsync()).Items();
}
