using System.Net;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Papers;

[Collection<WithOwnProcedures>]
public sealed class TemplateHistoryTests(AHost host)
{
    private const string Template = "rules/template/course-certificate";

    [Fact]
    public async Task The_history_names_the_fields_and_quotes_what_a_version_changed_far_below_its_beginning()
    {
        var administrator = await host.AdministratorAsync();
        var beginning = "<p>Gửi {{subject.name}}.</p><p>" + string.Join(' ', Enumerable.Repeat("lời", 100)) + "</p>";
        foreach (var last in (string[])["<p>Theo {{case.number}}.</p>", "<p>Theo {{case.procedure}}.</p>"])
        {
            var typed = new { html = beginning + last };
            await administrator
                .PostAsJsonAsync(
                    $"/api/{Template}",
                    new
                    {
                        from = "2027-01-04",
                        typed,
                        reason = "Theo mẫu mới",
                    }
                )
                .DoneAsync(host);
        }

        var browser = await PortalSession.SignInAsync(host, host.UserWith("administrator"));
        var page = WebUtility.HtmlDecode(await browser.GetAsync($"/{Template}"));

        page.ShouldContain("Gửi [Họ và tên]. lời");
        page.ShouldContain("Bỏ đoạn: “Theo [Số hồ sơ].”");
        page.ShouldContain("Thêm đoạn: “Theo [Tên quy trình].”");
    }
}
