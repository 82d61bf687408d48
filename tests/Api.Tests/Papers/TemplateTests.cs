using System.Text.Json;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Operation.Setup;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Papers;

/// <summary>An administrator rewords papers and emails through the same routes as other rules.</summary>
[Collection<WithSampleOffice>]
public sealed class TemplateTests(AnOffice office)
{
    private const string Decision = "/api/rules/template/admission-decision",
        Morning = "/api/rules/mail/morning";

    /// <summary>The office runs on the real clock. A change from this day is not yet in force for the other tests.</summary>
    private static readonly DateOnly NextMonth = SampleRegister.Today.AddMonths(1);

    private static object Entered(object typed) =>
        new
        {
            from = NextMonth,
            typed,
            reason = "Theo hướng dẫn mới",
        };

    private async Task<JsonElement> FilledAsync(string address) =>
        (await office.Administrator.GetAsync($"{address}/form").JsonAsync()).GetProperty("filled");

    [Fact]
    public async Task A_template_is_tried_on_an_example_before_anything_is_saved()
    {
        var preview = await office
            .Administrator.PostAsJsonAsync(
                $"{Decision}/try",
                new
                {
                    text = "{{> _head}}<h1>Quyết định</h1><p>Số {{cell-resolution.paper.number}}: kết nạp {{subject.name}} &lt;b&gt;</p>",
                }
            )
            .JsonAsync();
        var html = preview.Text("html");
        html.ShouldContain("<p>Số 01-NQ/CB: kết nạp Người xin vào Đảng 001 &lt;b&gt;</p>");
        html.ShouldContain("ĐẢNG CỘNG SẢN VIỆT NAM");
        var number = preview.Items("fields").Single(field => field.Text("path") == "cell-resolution.paper.number");
        (number.Text("name"), number.Text("example")).ShouldBe(
            ("Số Nghị quyết của chi bộ đề nghị kết nạp đảng viên", "01-NQ/CB")
        );
        office
            .Services.GetRequiredService<ReferenceDataCache>()
            .Current.Overrides.CurrentEntriesOf("template", "admission-decision")
            .ShouldBeEmpty();
    }

    [Fact]
    public async Task A_template_with_a_mistake_is_refused_with_the_line_and_what_to_do()
    {
        var refused = await office
            .Administrator.PostAsJsonAsync(
                Decision,
                Entered(new { html = "<h1>Quyết định</h1>\n<p>{{#if subject.name}}</p>" })
            )
            .ProblemAsync(422, "invalid");
        refused.GetRawText().ShouldContain("Dòng 2: {{#if subject.name}} chưa đóng. Thêm {{/if}} ở chỗ hết.");
    }

    [Fact]
    public async Task Papers_are_printed_by_the_template_of_their_own_day_and_the_shipped_one_can_come_back()
    {
        await office
            .Administrator.PostAsJsonAsync(
                "/api/rules/template/redo-letter",
                Entered(new { html = "<h1>Thư của xã</h1>" })
            )
            .JsonAsync();
        await office
            .Administrator.PostAsJsonAsync(
                "/api/rules/template/redo-letter",
                new
                {
                    from = NextMonth.AddMonths(5),
                    shipped = true,
                    reason = "Dùng lại bản chung",
                }
            )
            .JsonAsync();
        var catalogue = office.Services.GetRequiredService<TemplateCatalogue>();
        var register = office.Services.GetRequiredService<ReferenceDataCache>().Current;
        string On(DateOnly day) => catalogue.On(register.Overrides, day).TextOf("redo-letter");
        On(NextMonth.AddDays(-1)).ShouldBe(register.Shipped.Templates["redo-letter"]);
        On(NextMonth).ShouldBe("<h1>Thư của xã</h1>\n");
        On(NextMonth.AddMonths(5)).ShouldBe(register.Shipped.Templates["redo-letter"]);
    }

    [Fact]
    public async Task An_email_can_be_reworded_from_a_date_unless_it_is_restricted()
    {
        var typed = await FilledAsync(Morning);
        var changed = typed
            .EnumerateObject()
            .ToDictionary(
                text => text.Name,
                text => text.Name == "tasks" ? "Hôm nay có {count} việc" : text.Value.GetString()
            );
        await office.Administrator.PostAsJsonAsync(Morning, Entered(changed)).JsonAsync();
        var register = office.Services.GetRequiredService<ReferenceDataCache>().Current;
        register
            .Words("morning", NextMonth.AddDays(-1), Language.Vietnamese)
            .Format("tasks", ("count", 2))
            .ShouldBe("2 việc chờ đồng chí");
        register
            .Words("morning", NextMonth, Language.Vietnamese)
            .Format("tasks", ("count", 2))
            .ShouldBe("Hôm nay có 2 việc");
        register
            .Words("morning", NextMonth, Language.English)
            .Format("tasks", ("count", 2))
            .ShouldBe("2 tasks are waiting for you");

        await office
            .Administrator.PostAsJsonAsync("/api/rules/mail/restricted", Entered(new { subject = "{case}" }))
            .ProblemAsync(404, "not-found");
    }

    [Fact]
    public async Task The_pages_show_the_fields_by_their_names_and_what_the_mail_will_read()
    {
        var browser = await office.BrowserAsync();
        var page = await browser.GetAsync("/rules/template/admission-decision/change");
        page.ShouldContain("Số Nghị quyết của chi bộ đề nghị kết nạp đảng viên");
        page.ShouldContain("Phần chung: đầu văn bản");
        (await browser.GetAsync("/rules/mail/morning/change")).ShouldContain("Đọc là: 3 việc chờ đồng chí");
    }
}
