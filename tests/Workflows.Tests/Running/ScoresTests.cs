using Procedures.Definitions;
using Procedures.Workflows.Tests.Rules;
using static Procedures.Workflows.Tests.Running.ACase;

namespace Procedures.Workflows.Tests.Running;

/// <summary>Points on a form, and the grades that they leave open.</summary>
public sealed class ScoresTests
{
    private const string Terms =
        """{"beyond":{"share":["review.above","review.assigned"]},"disciplined":"review.disciplined","noPlan":"review.noPlan"}""";

    private static string Form(string by, string column = "self", string more = "") =>
        $$"""
            {"fields":[{"id":"assigned","type":"number","vi":"Nhiệm vụ","en":"Tasks"},{"id":"above","type":"number","vi":"Vượt yêu cầu","en":"Beyond"},{"id":"disciplined","type":"yesNo","vi":"Kỷ luật","en":"Disciplined"},{"id":"noPlan","type":"yesNo","vi":"Không có kế hoạch","en":"No plan"},
             {"id":"points","type":"scores","vi":"Điểm","en":"Points","required":true,"criteria":"sample.criteria","by":"{{by}}","column":"{{column}}","bands":"sample.bands","gates":"sample.gates","grade":"proposed","reason":"reason"{{more}}},
             {"id":"proposed","type":"choice","vi":"Mức","en":"Grade","required":true,"optionsFrom":"rule:sample.grades"},{"id":"reason","type":"longText","vi":"Lý do","en":"Reason"}]}
            """;

    private static ACase Opened(string by, bool ofYear = false)
    {
        var drawn = new WorkflowBuilder()
            .Task("review", Form(by))
            .Task("cell", Form("total", "cell", ""","before":["review.points"]"""))
            .GradedVote(
                "vote",
                """{"body":{"kind":"cell-meeting","of":"cell"},"threshold":"sample.majority","quorum":"quorum.cell","grades":"sample.grades","gates":"cell.points"}"""
            )
            .Finish("done")
            .Lines("review > cell, cell > vote, vote > done")
            .With("terms", Terms);
        if (ofYear)
            drawn.With("rulesOn", """[{"rules":["sample.*"],"on":{"value":"2026-12-31"}}]""");
        var @case = Unopened(drawn.Read());
        @case.Rules = SampleGrades.Book;
        @case.Open();
        return @case;
    }

    private static string Typed(string points, int above = 6, string more = "") =>
        $$"""{"assigned":20,"above":{{above}},"points":{{points}}{{more}}}""";

    private static string Of(ACase @case, string path, string step = "review") =>
        Value.GetValue(@case.State.Visits[step].Data, $"points.{path}").Print();

    [Theory]
    [InlineData(27.4, 62.5, 6, "89,9", "good", "good")]
    [InlineData(27.5, 62.5, 6, "90", "excellent", "excellent")]
    [InlineData(27.5, 62.5, 5, "90", "excellent", "good")] // 25 % beyond requirement
    public void The_total_gives_the_band_and_the_gates_limit_the_grade(
        double general,
        double results,
        int above,
        string sum,
        string band,
        string ceiling
    )
    {
        var @case = Opened("groups");
        @case.Completes(
            "review",
            data: Typed(
                string.Create(
                    System.Globalization.CultureInfo.InvariantCulture,
                    $$"""{"general":{{general}},"results":{{results}}}"""
                ),
                above
            )
        );
        (Of(@case, "sum"), Of(@case, "band"), Of(@case, "ceiling"), Of(@case, "group.results")).ShouldBe(
            (sum, band, ceiling, "62,5")
        );
        Value
            .GetValue(@case.State.Visits["review"].Data, "proposed")
            .Print()
            .ShouldBe(ceiling, "it is filled in from the points");
    }

    [Fact]
    public void A_barred_grade_is_refused_with_the_reason()
    {
        var @case = Opened("total");
        var errors = @case
            .Refuses(@case.Completing("review", data: Typed("89.9", more: ""","proposed":"excellent" """)), "invalid")
            .Errors;
        errors["proposed"]
            .Single()
            .Vi.ShouldBe("Người xin vào Đảng 500 không xếp được mức Xuất sắc, vì tổng điểm là 89,9.");
        errors = @case
            .Refuses(@case.Completing("review", data: Typed("95", above: 5, ""","proposed":"excellent" """)), "invalid")
            .Errors;
        errors["proposed"]
            .Single()
            .Vi.ShouldBe(
                "Người xin vào Đảng 500 không xếp được mức Xuất sắc, vì mới "
                    + Percent.Format(5, 20)
                    + " nhiệm vụ vượt yêu cầu, cần 30 %."
            );
    }

    [Fact]
    public void A_disciplined_member_can_only_be_graded_not_completed()
    {
        var @case = Opened("total");
        @case.Completes("review", data: Typed("95", more: ""","disciplined":true"""));
        Of(@case, "ceiling").ShouldBe("not-completed");
        @case.Completes("cell", data: """{"points":"95"}""");
        var offered = @case.Preview("vote", "{}").Sheet!.Ballot!.Grades;
        offered.Where(grade => grade.Barred is null).Select(grade => grade.Id).ShouldBe(["not-completed"]);
        const string votes =
            """{"meetingDate":"2026-03-01","chair":101,"minutesTaker":204,"present":17,"votes":{"excellent":17},"tellers":[{"member":205}],"secondPerson":203}""";
        @case
            .Refuses(@case.Completing("vote", data: votes), "invalid")
            .Errors["votes[0].count"]
            .Single()
            .Vi.ShouldBe(
                "Người xin vào Đảng 500 không xếp được mức Hoàn thành xuất sắc nhiệm vụ, vì bị kỷ luật trong năm."
            );
    }

    [Theory]
    [InlineData("05-01-2027", true, "good")] // the rating year counts, not the day
    [InlineData("05-01-2027", false, "completed")]
    [InlineData("02-03-2026", false, "good")]
    public void The_band_comes_from_the_rules_of_the_rating_year(string day, bool ofYear, string band)
    {
        var @case = Opened("total", ofYear);
        @case.On(day).Completes("review", data: Typed("78"));
        Of(@case, "band").ShouldBe(band);
    }

    [Theory]
    [InlineData(19, 0, "good")] // 95 % of the tasks of a quarter
    [InlineData(19, 1, "excellent")] // the twentieth is excused
    public void A_quarter_that_was_not_completed_bars_the_best_grade(int done, int excused, string ceiling)
    {
        var form = Form("total").Replace("sample.gates", "sample.quarter-gates", StringComparison.Ordinal);
        var drawn = new WorkflowBuilder()
            .Task("review", form)
            .Finish("done")
            .Lines("review > done")
            .With("terms", $$"""{"quarter":{"share":[{{done}},{"sum":[20,{{-excused}}]}]},"noPlan":false}""");
        var @case = Unopened(drawn.Read());
        @case.Rules = SampleGrades.Book;
        @case.Open();
        @case.Completes("review", data: """{"points":92.0}""");
        Of(@case, "ceiling").ShouldBe(ceiling);
    }

    [Fact]
    public void A_grade_that_differs_from_the_previous_column_needs_a_reason()
    {
        var @case = Opened("total");
        @case.Completes("review", data: Typed("95"));
        @case
            .Refuses(@case.Completing("cell", data: """{"points":75}"""), "invalid")
            .Errors["reason"]
            .Single()
            .Vi.ShouldBe("Người xin vào Đảng 500: mức đề nghị khác với tự nhận; đồng chí ghi lý do.");
        @case.Completes("cell", data: """{"points":75,"reason":"Còn việc chậm"}""");
        (Value.GetValue(@case.State.Visits["cell"].Data, "points.differs").YesNo, Of(@case, "grade", "cell")).ShouldBe(
            (true, "good")
        );
    }

    [Theory]
    [InlineData(
        """{"conduct":30.5,"quality":50,"progress":20}""",
        "points.conduct",
        "Mục Phẩm chất tối đa 30 điểm, đồng chí đã nhập 30,5."
    )]
    [InlineData(
        """{"conduct":29.95,"quality":50,"progress":20}""",
        "points.conduct",
        "Điểm ghi đến 0,1, đồng chí sửa 29,95."
    )]
    [InlineData("""{"conduct":30,"quality":"năm mươi","progress":20}""", "points.quality", "Điểm: cần một số.")]
    [InlineData("""{"conduct":30,"quality":50}""", "points.progress", "Đề nghị nhập: Tiến độ.")]
    public void Invalid_points_are_refused_at_their_criterion(string points, string path, string sentence)
    {
        var @case = Opened("criteria");
        @case
            .Refuses(@case.Completing("review", data: Typed(points)), "invalid")
            .Errors[path]
            .First()
            .Vi.ShouldBe(sentence);
    }

    [Fact]
    public void A_criterion_that_does_not_apply_is_left_out_and_the_total_is_scaled()
    {
        var @case = Opened("criteria");
        @case.Completes("review", data: Typed("""{"conduct":"25,5","quality":45}""", more: ""","noPlan":true"""));
        Of(@case, "sum").ShouldBe("88,1", "70,5 of 80 are 88,125 of 100, cut off");
    }

    [Fact]
    public void The_page_has_what_it_needs_to_add_up_points_while_they_are_typed()
    {
        var @case = Opened("groups");
        @case.Completes("review", data: Typed("""{"general":30,"results":65}"""));
        var offered = @case.Preview("cell", """{"points":"89,9"}""").Scores["points"];
        (offered.Lines.Single().Max, offered.Sum, offered.Ceiling, offered.Chosen).ShouldBe(
            (100, 89.9m, "good", "proposed")
        );
        (offered.Before.Single().Sum, offered.Before.Single().Grade).ShouldBe((95, "excellent"));
    }
}
