using System.Text.RegularExpressions;
using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Campaigns;
using Procedures.Tests;

namespace Procedures.Api.Tests.Papers;

/// <summary>Papers of the ratings, printed from the scenarios that come with their workflows.</summary>
public sealed class RatingPaperTests
{
    private static readonly string ByTheCell = Path.Combine(
        Repository.Root,
        "tests/Examples/papers/member-rating.json"
    );

    private static readonly Lazy<IReadOnlyList<ScenarioPapers.ScenarioPaper>> Member = new(() =>
        ScenarioPapers.Of("member-rating/scenarios/01-typed-three-days-later.json")
    );

    [Theory]
    [InlineData("KĐ", "Bản kiểm điểm", "Tổng điểm tự chấm: 95")]
    [InlineData(
        "BB-KP",
        "Được tính để bỏ phiếu: 20; có mặt: 17 (cần có mặt ít nhất 14)",
        "Mức đạt: 11/20 phiếu",
        "Hoàn thành xuất sắc nhiệm vụ 12 (60",
        "Hoàn thành tốt nhiệm vụ 4",
        "Hoàn thành nhiệm vụ 1"
    )]
    [InlineData("BTH", "<td>95</td>", "Hoàn thành xuất sắc nhiệm vụ 1 (100")]
    [InlineData("NX-KĐ", "Mức đề nghị xếp loại: Hoàn thành xuất sắc nhiệm vụ")]
    [InlineData("BC-XL", "chất lượng đảng viên của", "<td>Hoàn thành xuất sắc nhiệm vụ</td>")]
    [InlineData(
        "QĐ-XL",
        "<td>Hoàn thành xuất sắc nhiệm vụ</td>",
        "trong 30 ngày làm việc",
        "chất lượng năm 2026",
        "hội nghị Ban thường vụ Đảng ủy xã Mẫu 01 ngày",
        "<td>9/9</td>"
    )]
    [InlineData(
        "TB-XL",
        "được xếp loại <strong>Hoàn thành xuất sắc nhiệm vụ</strong>",
        "lên Tỉnh ủy Mẫu đến hết ngày 25/01/2027"
    )]
    public void A_members_rating_is_printed(string code, params string[] words) =>
        ShouldPrint(Member.Value, code, words);

    [Theory]
    [InlineData("BC-XL", "<em>Kính gửi:</em> Đảng ủy xã Mẫu 01", "quyết định xếp loại đảng viên theo thẩm quyền")]
    [InlineData("QĐ-XL", "Số 01-QĐ/CB", "Chi bộ Mẫu 01 ngày 05/01/2026 (có mặt 20/20 đồng chí)", "<td>20/20</td>")]
    [InlineData("TB-XL", "<strong>Hoàn thành xuất sắc nhiệm vụ</strong>", "khiếu nại lên Đảng ủy xã Mẫu 01 đến")]
    public void A_cell_that_decides_by_itself_prints_its_own_ballot(string code, params string[] words) =>
        ShouldPrint([ScenarioPapers.ToTheEnd(ByTheCell).First(paper => paper.Code == code)], code, words);

    [Theory]
    [InlineData("BTH", "xếp loại tổ chức đảng của")]
    [InlineData("BC-XL", "chất lượng tổ chức đảng của", "Tập thể lãnh đạo: Hoàn thành", "Tổ chức đảng: Hoàn thành")]
    [InlineData("PXL", ": Tập thể lãnh đạo</td>")]
    public void The_papers_of_a_cell_alone_say_what_is_rated(string code, params string[] words) =>
        ShouldPrint(ScenarioPapers.Of("organisation-rating/scenarios/07-a-leader-was-disciplined.json"), code, words);

    [Fact]
    public void A_decision_names_the_leadership_only_if_it_grades_one()
    {
        var decisions = Directory
            .GetFiles(Path.Combine(ScenarioPapers.Folder, "organisation-rating", "scenarios"))
            .SelectMany(ScenarioPapers.ToTheEnd)
            .Where(paper => paper.Code == "QĐ-XLTC")
            .ToArray();

        decisions.ShouldNotBeEmpty();
        decisions.ShouldAllBe(paper =>
            paper.Html.Contains("và tập thể lãnh đạo")
            == paper.Html.Contains("Tập thể lãnh đạo: ", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void A_cell_has_no_box_for_a_grade_that_its_points_rule_out() =>
        Directory
            .GetFiles(Path.Combine(ScenarioPapers.Folder, "organisation-rating", "scenarios"))
            .SelectMany(ScenarioPapers.ToTheEnd)
            .ShouldContain(paper => paper.Code == "PXL" && paper.Html.Contains("đảng</td><td class=\"shut\">"));

    [Fact]
    public void The_minutes_of_two_votes_at_one_meeting_are_listed_once()
    {
        var province = ScenarioPapers.ProvinceAfter("organisation-rating/scenarios/07-a-leader-was-disciplined.json");
        var rated = province.Cases.First(@case => @case.Definition.Id == "organisation-rating");
        var papers = SimulatedPapers.List(province, ScenarioPapers.Citations, rated).Select(printed => printed.Paper);
        var minutes = papers.Where(paper => paper.Definition.Code == "BB-KP").ToArray();

        minutes.Select(paper => ListedCases.IsRepeated(paper, minutes)).ShouldBe([true, false]);
    }

    [Fact]
    public void A_subject_with_a_case_outside_the_campaign_is_not_missing()
    {
        var reason = CampaignRefusals.OpenAlready("Chi bộ thôn Một", "XC 2027/0001").Sentence.Vi;

        ListedCases.DescribeRefusal(reason, MergeFieldRevision.Namesakes).ShouldBeNull();
    }

    [Fact]
    public void The_form_of_a_self_review_follows_the_chosen_group() =>
        ScenarioPapers
            .ToTheEnd(Path.Combine(ScenarioPapers.Folder, "member-rating/scenarios/41-the-secretarys-form.json"))
            .ShouldContain(paper => paper.Code == "KĐ" && paper.Html.Contains("Mẫu 2B"));

    [Fact]
    public void The_cell_on_the_list_of_its_members_is_not_counted_as_one_of_them()
    {
        var member = Member.Value.Last(paper => paper.Code == "BTH");
        var cell = ScenarioPapers
            .Of("organisation-rating/scenarios/07-a-leader-was-disciplined.json")
            .First(paper => paper.Code == "BTH");

        var total = ListedGrades
            .Totals([.. member.Writer.List, .. cell.Writer.List], Percent.FormatRounded)
            .ShouldHaveSingleItem();

        total["count"].ShouldBe(1);
        total["share"].ShouldBe(Percent.Format(1, 1));
    }

    [Fact]
    public void A_member_is_not_on_the_list_of_another_issuer_with_the_same_number_and_day()
    {
        var province = ScenarioPapers.ProvinceAfter("member-rating/scenarios/01-typed-three-days-later.json");
        var rated = province.Cases.Single(@case => @case.Definition.Id == "member-rating");
        var papers = SimulatedPapers.List(province, ScenarioPapers.Citations, rated).Select(printed => printed.Paper);
        var own = papers.Single(paper => paper.Definition.Code == "BC-XL");
        var ofAnotherCell = own with { Issuer = new(own.Issuer.Value + 1) };

        ListedCases.StepsOn(own, rated.State, rated.Definition).ShouldBe([own.Step]);
        ListedCases.StepsOn(ofAnotherCell, rated.State, rated.Definition).ShouldBeEmpty();
    }

    [Fact]
    public void A_member_for_whom_no_grade_was_reached_is_listed_as_not_graded()
    {
        var tables = Directory
            .GetFiles(Path.Combine(ScenarioPapers.Folder, "member-rating", "scenarios"))
            .SelectMany(ScenarioPapers.ToTheEnd)
            .Where(paper => paper.Code == "BTH");

        tables.ShouldContain(table => table.Html.Contains("<td>Chưa xếp loại</td>"));
    }

    [Fact]
    public void The_guidance_of_a_campaign_names_its_days_and_is_signed_by_the_board_of_its_number() =>
        ShouldPrint(
            ScenarioPapers.Of("rating-campaign/scenarios/17-milestones.json"),
            "HD-XL",
            "<strong>BAN TỔ CHỨC</strong>",
            "-HD/BTCTU",
            "<p>TRƯỞNG BAN</p>",
            "nộp bản kiểm điểm"
        );

    [Fact]
    public void A_ballot_names_nobody_who_votes_and_has_a_box_for_each_grade() =>
        ShouldPrint(Member.Value, "PXL", "Phiếu xếp loại", "<td></td><td></td><td></td><td></td>");

    [Fact]
    public void A_box_of_a_grade_that_is_not_open_is_grey_with_a_reason_that_names_no_sanction()
    {
        var ballot = ScenarioPapers
            .Of("member-rating/scenarios/07-disciplined-in-the-year.json")
            .First(paper => paper.Code == "PXL");
        ballot.Html.ShouldContain("""<td class="shut"></td><td class="shut"></td><td class="shut"></td><td></td>""");
        ballot.Html.ShouldContain("Không được xếp mức Hoàn thành xuất sắc nhiệm vụ, vì ");
        ballot.Html.ShouldContain("chưa đủ điều kiện theo quy định");
        ballot.Html.ShouldNotContain("kỷ luật");
    }

    [Fact]
    public void The_report_of_the_cell_says_that_a_residence_was_asked_and_has_not_answered() =>
        ShouldPrint(
            [
                .. ScenarioPapers
                    .Of("member-rating/scenarios/09-opinion-of-the-residence.json")
                    .Where(paper => paper.Code == "BC-XL"),
            ],
            "BC-XL",
            "ý kiến chi ủy nơi cư trú đã hỏi, chưa trả lời."
        );

    [Fact]
    public void An_upheld_complaint_gives_a_new_rating_that_names_the_old_one() =>
        ShouldPrint(
            ScenarioPapers.Of("rating-complaint/scenarios/11-from-good-to-excellent.json"),
            "M03",
            "từ <strong>Hoàn thành tốt nhiệm vụ</strong> thành <strong>Hoàn thành xuất sắc nhiệm vụ</strong>",
            "thay kết quả đã ghi trong quyết định số 12-QĐ/ĐU, ngày 11/12/2026."
        );

    [Fact]
    public void A_decision_cites_the_text_that_holds_for_its_rating_year_whenever_it_is_signed()
    {
        // the first was signed on 5 January 2027, when 227-QĐ/TW had replaced 366-QĐ/TW
        var signed = ScenarioPapers
            .Of("member-rating/scenarios/14-seventy-eight-points.json")
            .Concat(ScenarioPapers.Of("member-rating/scenarios/19-the-year-after.json"))
            .Where(paper => paper.Code == "QĐ-XL")
            .ToArray();
        signed
            .Select(paper =>
                (
                    paper.Html.Contains("366-QĐ/TW", StringComparison.Ordinal),
                    paper.Html.Contains("227-QĐ/TW", StringComparison.Ordinal)
                )
            )
            .ShouldBe([(true, false), (false, true)]);
    }

    [Fact]
    public void An_organisation_is_notified_of_its_grade_and_that_of_its_committee() =>
        ShouldPrint(
            ScenarioPapers.Of("organisation-rating/scenarios/07-a-leader-was-disciplined.json"),
            "TB-XL",
            "được xếp loại <strong>Hoàn thành xuất sắc nhiệm vụ</strong>; tập thể lãnh đạo được xếp loại <strong>Hoàn thành xuất sắc nhiệm vụ</strong>."
        );

    [Fact]
    public void An_exemplary_cell_is_commended_as_an_organisation() =>
        ShouldPrint(
            ScenarioPapers.Of("organisation-commendation/scenarios/18-exemplary-cell.json"),
            "QĐ-KT",
            "<td>Giấy khen</td>",
            "<td>Năm năm liền, năm 2026</td>"
        );

    [
        Theory,
        InlineData("organisation-rating/scenarios/07-a-leader-was-disciplined.json"),
        InlineData("leader-rating/scenarios/13-four-quarters.json"),
        InlineData("leader-rating/scenarios/04-ninety-points.json"),
        InlineData("commendation/scenarios/12-five-years-running.json"),
        InlineData("organisation-commendation/scenarios/18-exemplary-cell.json")
    ]
    public void Every_paper_of_the_scenario_is_printed(string scenario)
    {
        var papers = ScenarioPapers.Of(scenario);
        papers.ShouldNotBeEmpty();
        foreach (var paper in papers)
            ShouldBeComplete(paper);
    }

    private static void ShouldPrint(
        IReadOnlyList<ScenarioPapers.ScenarioPaper> papers,
        string code,
        params string[] words
    )
    {
        var paper = papers.Last(candidate => candidate.Code == code);
        ShouldBeComplete(paper);
        foreach (var word in words)
            paper.Html.ShouldContain(word);
    }

    private static void ShouldBeComplete(ScenarioPapers.ScenarioPaper paper)
    {
        paper.Html.ShouldNotContain("{{");
        Regex.IsMatch(paper.Html, @"#\d").ShouldBeFalse("a member is named, not numbered: " + paper.Html);
        paper.Html.ShouldContain("<h1>");
    }
}
