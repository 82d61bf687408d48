using System.Net;
using Procedures.Api.Tests.Designer;

namespace Procedures.Api.Tests.Endpoints;

/// <summary>Whom a case is opened about: when he was born, and whether somebody of his name and birthday is he.</summary>
[Collection<WithOwnCases>]
public sealed class OpeningTests(AHost host)
{
    [Theory]
    [InlineData("31/2/1998", "Ngày sinh: ngày 31/02/1998 không có trong lịch.")]
    [InlineData("1896-03-10", "Ngày sinh: năm 1896 không đúng, đề nghị kiểm tra lại.")]
    [InlineData("2030-03-10", "Ngày sinh 10/03/2030 ở sau hôm nay (05/01/2026).")]
    [InlineData("2015-03-10", "Ngày sinh 10/03/2015: đến hôm nay mới 10 tuổi, lập hồ sơ từ đủ 17 tuổi.")]
    [InlineData("1905-03-10", "Ngày sinh 10/03/1905: đến hôm nay đã 120 tuổi. Đề nghị kiểm tra lại năm sinh.")]
    public async Task A_date_of_birth_that_cannot_be_is_refused(string born, string sentence)
    {
        var problem = await (await host.AsAsync(host.Secretary))
            .TryOpenAdmissionAsync(host.Cell, birthDate: born)
            .ProblemAsync(422, "invalid");
        problem.GetProperty("errors").GetProperty("subject.birthDate")[0].GetString().ShouldBe(sentence);
    }

    [Fact]
    public async Task A_script_is_asked_whether_it_is_the_same_person_and_says_no()
    {
        var client = await host.AsAsync(host.Secretary);
        var first = await client.TryOpenAdmissionAsync(host.Cell, "Phạm Thị Song").JsonAsync();
        var asked = await client.TryOpenAdmissionAsync(host.Cell, "Phạm Thị Song").ProblemAsync(409, "already-open");
        asked.GetProperty("case").Text("id").ShouldBe(first.Text("id"));
        asked.GetProperty("case").GetProperty("organisation").Text("name").ShouldNotBeEmpty();
        var other = await client
            .PostAsJsonAsync(
                "/api/cases",
                new
                {
                    procedure = "admission",
                    organisation = host.Cell,
                    subject = new
                    {
                        kind = "applicant",
                        name = "Phạm Thị Song",
                        birthDate = "1998-05-17",
                    },
                    data = new { },
                    samePerson = false,
                }
            )
            .JsonAsync();
        other
            .GetProperty("subject")
            .GetProperty("id")
            .GetInt32()
            .ShouldNotBe(first.GetProperty("subject").GetProperty("id").GetInt32());
    }

    [Fact]
    public async Task The_page_asks_whether_it_is_the_same_person_and_one_click_goes_on_with_what_was_typed()
    {
        const string Address = "/cases/start/admission",
            Name = "Nguyễn Văn Đôi";
        var first = await host.OpenAdmissionAsync(Name);
        var browser = await PortalSession.SignInAsync(host, host.Secretary);
        var typed = new[] { ("organisation", $"{host.Cell}"), ("name", Name), ("birthDate", "17/5/1998") };
        var asked = await browser.PostAsync(Address, await browser.GetAsync(Address), "start", typed);
        asked.StatusCode.ShouldBe(HttpStatusCode.Found);
        var page = WebUtility.HtmlDecode(await browser.GetAsync(asked.Headers.Location!.OriginalString.Split('#')[0]));
        page.ShouldContain("Đây có phải là cùng một người không?");
        page.ShouldContain(first.Text("number"));
        page.ShouldContain("value=\"17/5/1998\"");
        page.ShouldContain($"value=\"{Name}\"");

        var opened = new List<string>();
        // the second click of an impatient hand opens nothing more
        for (var click = 0; click < 2; click++)
            opened.Add(
                (await browser.PostAsync(Address, browser.Page, "start", [.. typed, ("samePerson", "false")]))
                    .Headers
                    .Location!
                    .OriginalString
            );
        opened[0].ShouldContain("/work-items/");
        opened[0].ShouldNotContain(first.Text("id"));
        opened[1].ShouldBe(opened[0]);
    }
}
