using System.Net.Http.Json;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Papers;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Operation.Demo;

public sealed class MarkedDemoHost : AHost
{
    protected override IReadOnlyDictionary<string, string?> Settings =>
        new Dictionary<string, string?> { ["Demo:MarksFiction"] = "true" };
}

/// <summary>What the demo writes reads naturally, and says that it is fictional.</summary>
public sealed class FictionTests(MarkedDemoHost host) : IClassFixture<MarkedDemoHost>
{
    private const string Note = "đều là hư cấu";

    [Fact]
    public async Task Every_page_of_a_file_says_that_it_is_fictional()
    {
        var (userName, _, item) = await host.AdmissionAtAsync("cell-resolution");
        var @case = item.GetProperty("case").Text("id");
        var client = await host.AsAsync(userName);

        foreach (var file in new[] { "pdf", "papers/cell-vote-1/pdf" })
        {
            var pages = await Poppler.PagesAsync(await client.GetByteArrayAsync($"/api/cases/{@case}/{file}"));
            pages.ShouldAllBe(page => page.Contains(Note));
        }
    }

    [Fact]
    public async Task An_email_says_that_it_is_fictional()
    {
        await host.AdmissionAtAsync("cv");
        var administrator = await host.AsAsync("quantri");
        await administrator.PostAsJsonAsync("/api/simulation/clock", new { advance = "P1D" });
        var mail = (await administrator.GetAsync("/api/outbox").JsonAsync()).Items()[0];

        var page = await host.ScreenAsync("quantri", $"/administration/outbox/{mail.GetProperty("id")}");

        page.Main.TextContent.ShouldContain(Note);
    }

    [Fact]
    public async Task An_example_has_natural_names()
    {
        var (userName, _, item) = await host.AdmissionAtAsync("cv");
        var page = await host.ScreenAsync(userName, $"/work-items/{item.Text("id")}");

        await page.ActAsync("example");

        var draft = (await (await host.AsAsync(userName)).GetAsync($"/api/work-items/{item.Text("id")}").JsonAsync())
            .GetProperty("form")
            .Items("fields")
            .Single(field => field.Text("id") == "family")
            .GetProperty("value");
        var name = draft[0].Text("fullName");
        name.ShouldNotContain("Mẫu");
        name.Split(' ').Length.ShouldBeGreaterThan(2);
    }
}
