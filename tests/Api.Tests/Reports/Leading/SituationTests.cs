using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Validation;
using DocumentFormat.OpenXml.Wordprocessing;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Portal;

namespace Procedures.Api.Tests.Reports.Leading;

[Trait("group", "slow")]
public sealed class SituationTests(LivedInHost host) : IClassFixture<LivedInHost>
{
    private const string Leader = "bithu.tinh";

    [Fact]
    public async Task The_table_lists_a_few_units_in_full_and_of_many_the_weakest_first()
    {
        var page = await Visitor.AtAsync(host, Leader, "/");

        var rows = page.Values(".heat tbody tr th a", "href");
        rows.Length.ShouldBe(3);
        rows[0].ShouldBe("/?unit=2", "it has most late work");
        page.Values(".heat td.is-watch .signal", "aria-label").Distinct().ShouldBe(["cần để ý"]);

        await page.FollowAsync("2 ổn");
        page.Texts(".heat tbody tr th").ShouldBe(["Đảng bộ các cơ quan Đảng tỉnh Lam Giang", "Đảng bộ xã Sơn Hà"]);

        await page.OpenAsync(rows[0]);
        page.Texts(".heat tbody tr").Length.ShouldBe(7);
        await page.FollowAsync("Xem cả 12");
        page.Texts(".heat tbody tr").Length.ShouldBe(12);
    }

    [Fact]
    public async Task Somebody_who_does_not_lead_a_unit_sees_its_figures_but_is_asked_to_follow_up_nothing()
    {
        var page = await Visitor.AtAsync(host, "vanthu.xa01", "/?unit=2");

        page.Texts(".overall > li").Length.ShouldBe(4);
        page.Values("main a[href*='/urge']", "href").ShouldBeEmpty();
    }

    [Fact]
    public async Task A_unit_in_which_a_duty_has_not_begun_is_not_judged_by_it()
    {
        var firstDays = host.Get<FirstDayStore>();
        var firstDay = host.Get<ReferenceDataCache>().Current.FirstDays["cell-meeting"].Day;
        await firstDays.SetAsync("cell-meeting", null);

        var page = await Visitor.AtAsync(host, Leader, "/");

        await firstDays.SetAsync("cell-meeting", firstDay);
        page.Texts(".heat tbody td:first-of-type").Distinct().ShouldBe(["chưa áp dụng"]);
    }

    [Fact]
    public async Task A_commune_in_which_admission_is_switched_off_is_not_judged_by_it()
    {
        var cells = new[] { new { group = "joining", units = new[] { 2 } } };
        await host.DoAsync("quantri", "/api/rollout", new { cells, to = "off" });

        var page = await Visitor.AtAsync(host, Leader, "/");

        await host.DoAsync("quantri", "/api/rollout", new { cells, to = "on" });
        page.Texts(".heat tbody tr:has(th a[href='/?unit=2']) td:nth-of-type(2)").ShouldBe(["chưa áp dụng"]);
        page.Texts(".heat tbody td:nth-of-type(2)").Count(cell => cell == "chưa áp dụng").ShouldBe(1);
    }

    [Fact]
    public async Task The_Word_brief_has_the_news_the_coloured_table_its_curves_and_the_tiles()
    {
        var page = await Visitor.AtAsync(host, Leader, "/");
        var browser = await PortalSession.SignInAsync(host, Leader);

        using var stream = new MemoryStream(await browser.Client.GetByteArrayAsync("/brief/word"));

        using var file = WordprocessingDocument.Open(stream, isEditable: false);
        new OpenXmlValidator(FileFormatVersions.Microsoft365)
            .Validate(file)
            .Select(fault => fault.Description)
            .ShouldBeEmpty();
        var body = file.MainDocumentPart!.Document!.Body!;
        var sentences = page.Texts(".news p, .urged-sum a");
        sentences.Length.ShouldBeGreaterThan(1);
        sentences.ShouldAllBe(sentence => body.InnerText.Contains(sentence));
        body.Descendants<Drawing>().Count().ShouldBe(page.Texts(".spark polyline").Length);
        var coloured = page.Texts(":is(.overall > li, .heat td):is(.is-poor, .is-watch, .is-fine)");
        var tiles = page.Texts(".heat tbody tr").Length;
        body.Descendants<Shading>().Count().ShouldBe(coloured.Length + tiles);
        (await browser.Client.GetAsync("/brief/pdf")).EnsureSuccessStatusCode();
    }
}
