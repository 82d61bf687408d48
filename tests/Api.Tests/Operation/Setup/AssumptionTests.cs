using System.Text.Json;
using Procedures.Api.Application.Operation.Health;
using Procedures.Api.Storage.Database;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;
using Procedures.Definitions;

namespace Procedures.Api.Tests.Operation.Setup;

/// <summary>Each test begins with every group on and no value accepted, like an office after its upgrade.</summary>
public sealed class AssumptionTests(AHost host) : IClassFixture<AHost>, IAsyncLifetime
{
    private const string Path = "/api/rollout/assumptions";
    private static readonly object[] Congresses = [new { group = "congress" }];

    private HttpClient administrator = null!;

    public async ValueTask InitializeAsync()
    {
        administrator = await host.AdministratorAsync();
        await ChangeAsync(new { cells = Topic.All.Select(group => new { group = group.Id }), to = "on" });
        var forgetting = new Statement("delete from settings where name like 'accepted.%'");
        await host.Get<IDatabase>().WriteAsync([forgetting.With()]);
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task The_preview_shows_the_quorums_and_choices_of_the_group_and_no_deadline()
    {
        await ChangeAsync(new { cells = Congresses, to = "off" });

        var preview = await administrator
            .PostAsJsonAsync("/api/rollout/preview", new { cells = Congresses, to = "on" })
            .JsonAsync();

        var rules = preview.GetProperty("starts").Items("assumptions").Select(value => value.Text("rule")).ToArray();
        rules.ShouldContain("quorum.congress");
        rules.ShouldContain("vote.tie");
        rules.ShouldNotContain("quorum.poll");
        rules.ShouldAllBe(rule => !rule.StartsWith("sla.", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_office_is_asked_before_discipline_begins_whether_a_standing_committee_may_expel()
    {
        var orders = await administrator.GetAsync("/api/begin/switches").JsonAsync();

        var discipline = orders.EnumerateArray().Single(order => order.Text("procedure") == "member-discipline");
        var values = discipline.Items("assumptions");
        var answer = values.Single(value => value.Text("rule") == "discipline.standing-expels");
        answer.Text("question").ShouldContain("còn được cách chức, khai trừ không?");
        answer.Text("words").ShouldEndWith(": không");
    }

    [Fact]
    public async Task The_button_that_switches_on_accepts_the_values_that_it_shows_and_the_log_says_who()
    {
        await ChangeAsync(new { cells = Congresses, to = "off" });
        var page = await Visitor.AtAsync(host, "quantri", "/administration/rollout");
        var cell = page.Values("[name=cell][value^=congress]")[0];
        await page.PostAsync("rollout", ("cell", cell), ("to", "on"));
        var shown = page.Values(".previewed [name=accept]");
        page.Texts("[name=seen]").Single().ShouldEndWith($"và chấp nhận {shown.Length} giá trị giả định");

        await page.PostAsync(
            "rollout",
            [
                ("cell", cell),
                ("to", "on"),
                ("seen", page.Values("[name=seen]")[0]),
                .. shown.Select(id => ("accept", id)),
            ]
        );

        (await AcceptedAsync()).ShouldBe(shown, ignoreOrder: true);
        var entry = (await administrator.GetAsync("/api/users/protocol?act=assumption-accepted").JsonAsync()).Items()[
            0
        ];
        (await ValuesAsync())
            .Select(value => value.GetProperty("acceptedBy").GetString())
            .ShouldContain(entry.Text("by"));
    }

    [Fact]
    public async Task An_order_accepts_only_the_values_that_it_names()
    {
        var off = (await administrator.GetAsync("/api/begin/switches").JsonAsync())
            .EnumerateArray()
            .Where(order => order.GetProperty("number").GetString() is null && order.Items("assumptions").Length > 1)
            .ToArray();
        string[] accept = [off[0].Items("assumptions")[0].Text("id")];

        await OrderAsync(off[1], accept: null);
        (await AcceptedAsync()).ShouldBeEmpty();
        await OrderAsync(off[0], accept);
        (await AcceptedAsync()).ShouldBe(accept);

        Task<JsonElement> OrderAsync(JsonElement order, string[]? accept) =>
            administrator
                .PostAsJsonAsync(
                    "/api/begin/switches",
                    new
                    {
                        procedures = new[] { order.Text("procedure") },
                        number = "12-QĐ/TU",
                        date = "2026-01-02",
                        accept,
                    }
                )
                .JsonAsync();
    }

    [Fact]
    public async Task An_office_that_already_uses_the_procedures_is_asked_once()
    {
        var page = await Visitor.AtAsync(host, "quantri", (await CheckAsync()).Page!);

        await page.PostAsync(
            "assumptions",
            [.. page.Values("#assumptions [name=accept]").Select(id => ("accept", id))]
        );

        page.Values("[name=accept]").ShouldBeEmpty();
        (await CheckAsync()).IsBad.ShouldBeFalse();
    }

    [Theory]
    [InlineData("quorum.cell")]
    [InlineData("quorum.cell@1999-01-01")]
    [InlineData(null)]
    public async Task Only_a_value_in_force_can_be_accepted(string? id) =>
        await administrator.PostAsJsonAsync(Path, new { accept = new[] { id } }).ProblemAsync(422, "invalid");

    private Task<JsonElement> ChangeAsync(object change) =>
        administrator.PostAsJsonAsync("/api/rollout", change).JsonAsync();

    private async Task<JsonElement[]> ValuesAsync() => (await administrator.GetAsync(Path).JsonAsync()).Items();

    private async Task<string[]> AcceptedAsync() =>
        [
            .. (await ValuesAsync())
                .Where(value => value.GetProperty("acceptedBy").GetString() is not null)
                .Select(value => value.Text("id")),
        ];

    private async Task<HealthFinding> CheckAsync() =>
        (await host.Get<Doctor>().CheckAsync()).Single(check => check.Id == AssumptionChecks.Id);
}
