using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;

namespace Procedures.Api.Tests.Access;

public sealed class AccountPageTests(AHost host) : IClassFixture<AHost>
{
    [Fact]
    public async Task A_refusal_is_shown_once_and_unfolds_only_the_row_that_was_sent()
    {
        var page = await host.ScreenAsync(host.Secretary, "/account?open=mail");
        page.TypeAll("#contact [name^='phone-']", "123");

        await page.PressAsync(page.Find("#contact button")!);

        page.All(".form-row[open]").ShouldHaveSingleItem().Id.ShouldBe("contact");
        page.All(".errors").ShouldHaveSingleItem().TextContent.ShouldContain("10 chữ số");
    }

    [Fact]
    public async Task An_absence_is_added_after_its_preview_and_shortened_on_the_same_page()
    {
        var page = await host.ScreenAsync(host.Secretary, "/account?open=absence");
        await page.SendAsync(("from", "12/10/2026"), ("to", "16/10/2026"), ("substitute", "none"));
        await page.PressMainAsync();
        page.TextOf("#absence summary")!.ShouldEndWith("12/10/2026 – 16/10/2026");

        await page.FollowAsync("#absence .list a");
        await page.SendAsync(("to", "14/10/2026"));

        page.TextOf("#absence summary")!.ShouldEndWith("12/10/2026 – 14/10/2026");
    }

    [Fact]
    public async Task A_leader_leaves_the_units_out_of_the_emails_and_keeps_the_mobile_number()
    {
        var page = await host.ScreenAsync("bithu.tinh", "/account?open=contact");
        page.TypeAll("#contact [name^='phone-']", "0900000031");
        await page.PressMainAsync();
        await page.OpenAsync("/account?open=mail");
        page.Find("[name=below][checked]").ShouldNotBeNull();

        page.Type("below");
        await page.PressMainAsync();

        page.Find("[name=below][checked]").ShouldBeNull();
        page.TextOf("#contact summary")!.ShouldEndWith("0900000031");
    }
}
