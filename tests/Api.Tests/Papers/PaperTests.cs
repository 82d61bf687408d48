using System.Text.RegularExpressions;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Reports.Upwards;
using Procedures.Definitions;

namespace Procedures.Api.Tests.Papers;

public sealed class PaperTests
{
    private const string Winter = """ "clock": "2026-01-05", "scene": {} """;
    private const string Sectional = """ "clock": "2026-01-05", "scene": { "sectional": true } """;
    private const string Probationer =
        """ "clock": "2026-01-05", "scene": { "sectional": true }, "subject": { "joinDate": "2025-04-01" } """;

    /// <summary>Scenarios that between them issue every paper of both procedures.</summary>
    private static readonly Lazy<IReadOnlyList<ScenarioPapers.ScenarioPaper>> AllPapers = new(() =>
        [
            .. AdmissionPapers(
                """{ "do": "go", "to": "admitted" }, { "at": "2027-12-31" }, { "do": "go", "to": "recognised" }""",
                Sectional
            ),
            .. AdmissionPapers(
                """{ "do": "go", "to": "cell-vote" }, { "do": "complete", "step": "cell-vote", "vote": { "for": 13, "of": 20 } }, { "do": "complete", "step": "missed-threshold-report" }"""
            ),
            .. AdmissionPapers(
                """{ "do": "go", "to": "grassroots-vote" }, { "do": "complete", "step": "grassroots-vote", "vote": { "for": 9, "of": 15 } }, { "do": "complete", "step": "missed-threshold-report" }"""
            ),
            .. AdmissionPapers(
                """{ "do": "go", "to": "decision-vote" }, { "do": "complete", "step": "decision-vote", "vote": { "for": 4, "of": 9 } }, { "do": "complete", "step": "refusal" }"""
            ),
            .. AdmissionPapers(
                """{ "do": "go", "to": "dossier-appraisal" }, { "do": "complete", "step": "dossier-appraisal", "outcome": "redo-procedure", "comment": "Biên bản thiếu chữ ký." }"""
            ),
            .. AdmissionPapers(
                """{ "do": "go", "to": "application" }, { "do": "move", "organisation": "other-cell" }"""
            ),
            .. AdmissionPapers(
                """{ "do": "go", "to": "cell-committee-check" }, { "do": "move", "organisation": "other-commune" }"""
            ),
            .. AdmissionPapers(
                """{ "do": "go", "to": "grassroots-check" }, { "do": "move", "organisation": "other-cell" }"""
            ),
            .. AdmissionPapers(
                """{ "do": "go", "to": "decision-vote" }, { "do": "move", "organisation": "other-commune" }"""
            ),
            .. AdmissionPapers("""{ "do": "go", "to": "ceremony" }, { "do": "move", "organisation": "other-cell" }"""),
            .. AdmissionPapers(
                """{ "do": "go", "to": "ceremony" }, { "do": "move", "organisation": "other-commune" }"""
            ),
            .. ScenarioPapers.Of("admission/scenarios/04-ceremony-over-tet.json"),
            .. RecognitionPapers(
                """{ "at": "2026-04-02", "do": "go", "to": "dossier-appraisal" }, { "do": "complete", "step": "dossier-appraisal", "outcome": "redo-procedure", "comment": "Họp khi chưa hết 12 tháng." }"""
            ),
            .. RecognitionPapers(
                """
                { "at": "2026-04-02", "do": "go", "to": "removal-vote", "with": { "cell-committee-check": { "question": "remove" } } }, { "do": "complete", "step": "removal-vote", "data": { "grounds": "Không đủ tư cách" } },
                { "do": "go", "to": "struck-off", "until": "task", "with": { "dossier-appraisal": { "proposal": "remove" }, "removal-decision-vote": { "grounds": "Không đủ tư cách" } } }
                """
            ),
            .. ScenarioPapers.Of("recognition/scenarios/16-three-missed-rounds.json"),
            .. ScenarioPapers.Of("recognition/scenarios/19-probationer-struck-off.json"),
        ]
    );

    private static IReadOnlyList<ScenarioPapers.ScenarioPaper> AdmissionPapers(string steps, string given = Winter) =>
        ScenarioPapers.Of("admission", given, """{ "do": "open" }, """ + steps);

    private static IReadOnlyList<ScenarioPapers.ScenarioPaper> RecognitionPapers(string steps) =>
        ScenarioPapers.Of("recognition", Probationer, """{ "at": "2026-01-06" }, """ + steps);

    public static TheoryData<string, string> DefinedPapers() =>
        [
            .. ScenarioPapers.AdmissionAndRecognition.SelectMany(definition =>
                definition.Papers.Select(paper => (definition.Id, paper.Code)).Distinct()
            ),
        ];

    [Theory, MemberData(nameof(DefinedPapers))]
    public void Papers_of_both_procedures_have_no_blanks_except_the_place_of_a_meeting(string procedure, string code)
    {
        var printed = AllPapers.Value.Where(paper => paper.Procedure == procedure && paper.Code == code).ToArray();
        printed.ShouldNotBeEmpty();
        foreach (var paper in printed)
        {
            // the examples name no place of a meeting, and minutes leave a line for it
            Regex.Replace(paper.Html, "Địa điểm: …+", "").ShouldNotContain(TemplateCatalogue.Blank);
            paper.Html.ShouldNotContain("{{");
            paper.Html.ShouldNotContain("#0");
            Regex.IsMatch(paper.Html, @"#\d").ShouldBeFalse("a member is named, not numbered: " + paper.Html);
            paper.Html.ShouldContain("ĐẢNG CỘNG SẢN VIỆT NAM");
            paper.Html.ShouldContain("<h1>");
        }
    }

    [Fact]
    public void Every_template_is_used_by_a_paper_or_by_another_template()
    {
        var folder = Path.Combine(Procedures.Tests.Repository.Root, "workflows", "templates");
        var texts = Directory
            .EnumerateFiles(folder, "*.html")
            .ToDictionary(file => Path.GetFileNameWithoutExtension(file), File.ReadAllText);
        var definitions = Directory
            .EnumerateFiles(Path.GetDirectoryName(folder)!, "workflow.json", SearchOption.AllDirectories)
            .Select(file => WorkflowDocument.Parse(File.ReadAllText(file)).ToDefinition());
        var used = definitions
            .SelectMany(definition => definition.Papers)
            .Select(paper => paper.Template)
            .OfType<string>()
            .Concat(
                texts.Values.SelectMany(text =>
                    Procedures.Papers.PaperTemplate.Read(text).Parts.Select(part => part.Name)
                )
            )
            .Append(Procedures.Papers.TemplateTexts.DefaultTemplate)
            .Append(UpwardReports.Template);
        texts.Keys.Order().ShouldBe(used.Distinct().Order());
    }

    // 06-HD/TW, 3.6b
    [Fact]
    public void The_cells_resolution_has_its_form_number_and_five_conclusions()
    {
        var paper = HtmlOf(
            "6-KNĐ",
            AdmissionPapers(
                """
                { "do": "go", "to": "cell-resolution", "with": { "cell-comment": { "cellComment": "Khai đúng." } } },
                { "do": "complete", "step": "cell-resolution", "data": {
                  "onCv": "Khai đúng.", "onAwareness": "Vững vàng.", "onConduct": "Giản dị, còn nóng tính.",
                  "onAbility": "Thạo việc.", "onRelations": "Được tin yêu." } }
                """
            )
        );

        paper.ShouldContain("Mẫu 6-KNĐ");
        string[] conclusions = ["Khai đúng.", "Vững vàng.", "Giản dị, còn nóng tính.", "Thạo việc.", "Được tin yêu."];
        foreach (var conclusion in conclusions)
            paper.ShouldContain(conclusion);
    }

    [Fact]
    public void A_resolution_says_how_many_voted_how_many_were_needed_and_its_legal_basis()
    {
        var paper = HtmlOf(
            "6-KNĐ",
            AdmissionPapers(
                """{ "do": "go", "to": "cell-vote" }, { "do": "complete", "step": "cell-vote", "vote": { "for": 14, "of": 20 } }, { "do": "complete", "step": "cell-resolution" }"""
            )
        );
        paper.ShouldContain("Tán thành: 14/20");
        paper.ShouldContain("Tỷ lệ phải đạt: 14/20");
        paper.ShouldContain("- Căn cứ Điều lệ Đảng, điều 4.3;");
        paper.ShouldContain("<strong>T/M CHI BỘ</strong><br>BÍ THƯ");
        paper.ShouldContain("ngày 05 tháng 01 năm 2026");
        paper.ShouldContain("Số 01-NQ/CB");
    }

    [Fact]
    public void The_minutes_carry_the_tellers_sheet_with_who_was_not_counted_and_why()
    {
        var paper = HtmlOf(
            "BB-CB",
            AdmissionPapers(
                """{ "do": "go", "to": "cell-vote" }, { "do": "complete", "step": "cell-vote", "data": { "present": 20, "issued": 20, "collected": 19, "valid": 17, "for": 14, "against": 3, "dissent": "Một đồng chí đề nghị xem lại" } }"""
            )
        );
        foreach (
            var words in (string[])
                [
                    "Triệu tập: 22; được tính để biểu quyết: 20; có mặt: 20",
                    "Không tính:",
                    "đảng viên dự bị, chưa có quyền biểu quyết",
                    "<td>17 / 2</td>",
                    "<td>14/20</td>",
                    "Một đồng chí đề nghị xem lại",
                ]
        )
            paper.ShouldContain(words);
    }

    [Fact]
    public void A_decision_cites_the_text_in_force_on_its_own_date()
    {
        string Decision(string clock) =>
            HtmlOf(
                "9-KNĐ",
                AdmissionPapers("""{ "do": "go", "to": "decision-received" }""", $""" "clock": "{clock}" """)
            );
        var before = Decision("2026-07-20");
        before.ShouldContain("số 20-QĐ/TW");
        before.ShouldNotContain("208-QĐ/TW");
        Decision("2026-08-03").ShouldContain("208-QĐ/TW");
    }

    [Fact]
    public void The_papers_of_one_day_cite_one_generation_of_the_regulation() =>
        AdmissionPapers("""{ "do": "go", "to": "decision-received" }""")
            .SelectMany(paper => Regex.Matches(paper.Html, @"\d+-QĐ/TW"))
            .Select(number => number.Value)
            .Distinct()
            .ShouldBe(["294-QĐ/TW"]);

    [Fact]
    public void Of_two_rounds_each_resolution_keeps_the_count_of_its_own_and_the_replaced_one_has_lapsed()
    {
        var papers = AdmissionPapers(
                """
                { "do": "go", "to": "cell-vote" }, { "do": "complete", "step": "cell-vote", "vote": { "for": 15, "of": 20 } }, { "do": "go", "to": "dossier-appraisal" },
                { "do": "complete", "step": "dossier-appraisal", "outcome": "meet-again", "comment": "Họp lại" }, { "do": "go", "to": "cell-vote" }, { "do": "complete", "step": "cell-vote", "vote": { "for": 16, "of": 20 } }, { "do": "complete", "step": "cell-resolution" }
                """
            )
            .Where(paper => paper.Code == "6-KNĐ")
            .ToArray();
        papers.Select(paper => paper.Lapsed).ShouldBe([true, false]);
        papers[0].Html.ShouldContain("Tán thành: 15/20");
        papers[1].Html.ShouldContain("Tán thành: 16/20");
    }

    [Fact]
    public void A_step_that_is_done_anew_voids_its_papers_but_not_the_letter_that_demands_it()
    {
        var papers = AdmissionPapers(
                """{ "do": "go", "to": "dossier-appraisal" }, { "do": "complete", "step": "dossier-appraisal", "outcome": "redo-procedure", "comment": "Biên bản thiếu chữ ký." }"""
            )
            .ToLookup(paper => paper.Code, paper => paper.Lapsed);
        foreach (var code in (string[])["BB-CB", "6-KNĐ", "BB-ĐU", "8-KNĐ"])
            papers[code].ShouldBe([true], code);
        papers["98"].ShouldBe([false]);
    }

    [Fact]
    public void The_committee_issues_and_its_standing_committee_decides()
    {
        var paper = HtmlOf("9-KNĐ", AdmissionPapers("""{ "do": "go", "to": "decision-received" }"""));
        var issuer = Regex.Match(paper, "<strong>(ĐẢNG ỦY [^<]+)</strong>").Groups[1].Value;
        issuer.ShouldNotBeEmpty();
        paper.ShouldContain($"{issuer} quyết định", Case.Insensitive);
        paper.ShouldContain("Ban thường vụ Đảng ủy ");
        HtmlOf("8-KNĐ", AdmissionPapers("""{ "do": "go", "to": "dossier-appraisal" }""")).ShouldContain("2. Đảng ủy ");
    }

    [Theory, InlineData("NGUYỄN VĂN AN"), InlineData("nguyễn văn an"), InlineData("Nguyễn Văn An")]
    public void A_name_is_capitalised_correctly_however_it_was_typed(string typed)
    {
        var paper = HtmlOf(
            "9-KNĐ",
            AdmissionPapers(
                """{ "do": "go", "to": "decision-received" }""",
                $$""" "clock": "2026-01-05", "subject": { "name": "{{typed}}" } """
            )
        );
        paper.ShouldContain("Kết nạp quần chúng Nguyễn Văn An, sinh ngày");
        paper.ShouldContain("có liên quan và đồng chí Nguyễn Văn An chịu trách nhiệm");
    }

    [Fact]
    public void Assumed_rules_are_shown_to_the_issuer_but_never_printed()
    {
        var resolution = AdmissionPapers("""{ "do": "go", "to": "decision-received" }""")
            .Last(paper => paper.Code == "8-KNĐ");
        // the two thirds are not assumed: 06-HD/TW, 3.6c
        resolution.Assumed.ShouldBe(["Cấp ủy họp khi có mặt trên 1/2 tổng số ủy viên"]);
        AllPapers.Value.ShouldAllBe(paper => !paper.Html.Contains("giả định", StringComparison.OrdinalIgnoreCase));
    }

    // 06-HD/TW, 4.5a
    [Fact]
    public void The_cells_resolution_on_a_recognition_prints_its_five_conclusions_and_its_form_number()
    {
        var paper = HtmlOf("13-KNĐ", RecognitionPapers("""{ "at": "2026-04-02", "do": "go", "to": "decision" }"""));

        paper.ShouldContain("Mẫu 13-KNĐ");
        Regex.Count(paper, """<p>- Về [^<]+<span class="words">[^<]+</span>""").ShouldBe(5, paper);
    }

    [Fact]
    public void A_regulation_is_cited_once()
    {
        var paper = HtmlOf(
            "9-KNĐ",
            AdmissionPapers("""{ "do": "go", "to": "decision-received" }""", """ "clock": "2026-08-03" """)
        );
        Regex.Count(paper, "Căn cứ Quy định số 208-QĐ/TW").ShouldBe(1, paper);
    }

    [Fact]
    public void An_undone_step_leaves_no_paper() =>
        AdmissionPapers(
                """{ "do": "go", "to": "submit-to-body" }, { "do": "complete", "step": "submit-to-body" }, { "do": "take-back", "step": "submit-to-body" }"""
            )
            .ShouldNotContain(paper => paper.Code == "TTr");

    [Fact]
    public void Hostile_text_is_printed_as_text()
    {
        var paper = HtmlOf(
            "CV-KKN",
            AdmissionPapers(
                """
                { "do": "go", "to": "decision-vote" }, { "do": "complete", "step": "decision-vote", "vote": { "for": 4, "of": 9 } },
                { "do": "complete", "step": "refusal", "data": { "reasons": "<script>alert(1)</script> {{subject.name}} \"'&" } }
                """,
                """ "clock": "2026-01-05", "subject": { "name": "<img src=x onerror=alert(1)> Đảng" } """
            )
        );
        paper.ShouldNotContain("<script");
        paper.ShouldNotContain("<img");
        paper.ShouldContain("&lt;script&gt;alert(1)&lt;/script&gt; {{subject.name}} &quot;&#x27;&amp;");
        paper.ShouldContain("&lt;img src&#x3D;x onerror&#x3D;alert(1)&gt; Đảng");
    }

    /// <summary>A template names any step's remark and any path of what a step has found: "count.good", "motions.budget.for".</summary>
    [Fact]
    public void Merge_fields_include_nested_results_and_step_comments()
    {
        var words = new Dictionary<string, object?> { ["for"] = "14" };
        MergeFieldBuilder.Put(words, "count.good", "3");
        MergeFieldBuilder.Put(words, "count.not-completed", "1");
        MergeFieldBuilder.Put(words, "for", "15");
        words["count"]
            .ShouldBeOfType<Dictionary<string, object?>>()
            .ShouldBe(new Dictionary<string, object?> { ["good"] = "3", ["not-completed"] = "1" }, ignoreOrder: true);
        words["for"].ShouldBe("14", "a field of the form goes before it");
        ScenarioPapers
            .Comments(
                "admission",
                """ "clock": "2026-01-05", "scene": { "sectional": true } """,
                """{ "do": "open" }, { "do": "go", "to": "dossier-appraisal" }, { "do": "complete", "step": "dossier-appraisal", "outcome": "redo-procedure", "comment": "Thiếu chữ ký." }"""
            )
            .ShouldContainKeyAndValue("dossier-appraisal", "Thiếu chữ ký.");
    }

    private static string HtmlOf(string code, IReadOnlyList<ScenarioPapers.ScenarioPaper> papers) =>
        papers.Last(paper => paper.Code == code).Html;
}
