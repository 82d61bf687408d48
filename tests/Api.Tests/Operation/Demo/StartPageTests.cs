using System.Net;
using Procedures.Api.Application.Operation.Demo;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation.Demo;

/// <summary>The demo's entry links and its bar. WelcomeJourney tests them in a browser.</summary>
[Collection<WithLivedInDemo>]
[Trait("group", "slow")]
public sealed class StartPageTests(LivedInHost host)
{
    [Fact]
    public async Task The_designer_opens_in_one_click()
    {
        var visitor = await EnterAsync(DemoDoor.Designer);

        (visitor.Status, visitor.Address).ShouldBe((HttpStatusCode.OK, "/designer/admission"));
    }

    [Fact]
    public async Task Elsa_Studio_opens_in_one_click()
    {
        var visitor = await EnterAsync(DemoDoor.Studio);

        visitor.Address.ShouldBe("/studio/workflows/definitions/admission/edit");
        visitor.Page.Title.ShouldBe("Elsa Studio");
    }

    [Fact]
    public async Task The_bar_follows_a_case_to_other_pages_for_the_account_that_entered_it()
    {
        var session = await PortalSession.OpenAsync(host, DemoAddresses.StartPage);
        var visitor = await EnterAsync(DemoDoor.Congress, session);
        var step = visitor.Address;

        await visitor.OpenAsync("/members");
        visitor.Values(".demo .turn a", "href").ShouldBe([step]);

        await session.SignInAsync("bithu.tinh");
        await visitor.OpenAsync("/members");
        visitor.Texts(".demo .turn").ShouldBeEmpty();
    }

    [Theory]
    [InlineData("quantri")]
    [InlineData("bithu.thon1")]
    public async Task The_demo_bar_neither_shows_nor_continues_a_restricted_case_for_people_without_access(
        string outsider
    )
    {
        var step = (await EnterAsync(DemoDoor.Discipline)).Address;
        var @case = step.Split('/')[^1].Split('-')[0];
        var session = await PortalSession.SignInAsync(host, outsider);
        var visitor = new Visitor(session);

        await visitor.OpenAsync(step);
        var continued = await session.PostAsync(
            DemoAddresses.Continue,
            await session.GetAsync("/work"),
            "",
            ("id", @case)
        );

        visitor.Texts(".demo .turn").ShouldBeEmpty();
        $"{continued.Headers.Location}".ShouldBe($"/cases/{@case}");
        (await session.Client.GetAsync(step)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task A_real_installation_has_no_route_of_the_demo_even_with_its_accounts()
    {
        using var folder = new TemporaryFolder();
        var settings = new Dictionary<string, string?> { ["Database:Sqlite"] = folder.File("procedures.db") };
        await PreparedDatabases.FillAsync(new Dictionary<string, string?>(settings) { ["Demo:Enabled"] = "true" });
        await using var real = new ProgramFactory(settings, TestServices.RemoveBackgroundWork);
        using var client = real.CreateClient(new() { AllowAutoRedirect = false });
        var session = new PortalSession(client);
        var routes = ServedRoute
            .Of(host.Factory.Services)
            .Select(route => route.Pattern)
            .Where(IsOfDemo)
            .Distinct()
            .ToArray();
        routes.ShouldBe(
            [
                "/api/demo/accounts",
                "/api/simulation/clock",
                "/clock",
                "/demo/components",
                DemoAddresses.StartPage,
                DemoAddresses.Enter,
                DemoAddresses.Continue,
            ],
            ignoreOrder: true
        );

        (await client.GetAsync("/")).Headers.Location!.AbsolutePath.ShouldBe("/sign-in");
        (await session.GetAsync("/sign-in")).ShouldNotContain("demo");
        (await client.GetAsync(DemoAddresses.StartPage)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        await session.PostAsync(DemoAddresses.Enter, session.Page, "", ("door", $"{DemoDoor.Leader}"));
        (await client.GetAsync("/api/me")).StatusCode.ShouldBe(HttpStatusCode.Unauthorized);

        await session.SignInAsync("quantri");
        (await session.GetAsync("/work")).ShouldNotContain("demo");
        var served = ServedRoute.Of(real.Services).Where(route => IsOfDemo(route.Pattern)).ToArray();
        served.Select(route => route.Pattern).Intersect([DemoAddresses.Enter, DemoAddresses.Continue]).ShouldBeEmpty();
        foreach (var route in served.Where(route => route.IsRead))
            (await client.GetAsync(route.Pattern)).StatusCode.ShouldBe(HttpStatusCode.NotFound, route.Pattern);
        using var program = real.NewClient();
        var token = (
            await program.PostAsJsonAsync("/api/sign-in", new { userName = "quantri", password = "demo" }).JsonAsync()
        ).Text("accessToken");
        program.DefaultRequestHeaders.Authorization = new("Bearer", token);
        await program.PostAsJsonAsync("/api/simulation/clock", new { advance = "P1D" }).ProblemAsync(404, "not-found");

        static bool IsOfDemo(string pattern) => pattern.Split('/').Intersect(["demo", "clock"]).Any();
    }

    private async Task<Visitor> EnterAsync(DemoDoor door, PortalSession? session = null)
    {
        session ??= await PortalSession.OpenAsync(host, DemoAddresses.StartPage);
        var entered = await session.PostAsync(DemoAddresses.Enter, session.Page, "", ("door", $"{door}"));
        var visitor = new Visitor(session);
        await visitor.OpenAsync($"{entered.Headers.Location}");
        return visitor;
    }
}
