using Procedures.Running;
using static Procedures.Workflows.Tests.Running.ACase;

namespace Procedures.Workflows.Tests.Running;

/// <summary>Tasks that appear as rows of a shared sheet.</summary>
public sealed class SharedSheetTests
{
    private static WorkflowBuilder Cards(string deadline = """{"due":{"value":"2026-03-12"}}""") =>
        new WorkflowBuilder()
            .Task(
                "hand-out",
                $$"""
                {"fields":[{"id":"heldOn","type":"date","vi":"Ngày phát","en":"Day","required":true}],"eventDate":"heldOn","deadline":{{deadline}},
                 "together":{"sheet":"cards","header":["heldOn"],"order":"subject.name"},"outcomes":[{"id":"done","vi":"Xong","en":"Done"}]}
                """
            )
            .Finish("end")
            .Lines("hand-out > end");

    [Fact]
    public void A_task_appears_on_the_sheet_of_its_organisation_with_a_sort_key()
    {
        var row = Of(Cards()).Item("hand-out").Together.ShouldNotBeNull();
        row.Key.ToString().ShouldBe("cards.6");
        row.Order.ShouldNotBeNullOrEmpty();
        row.PutOff.ShouldBeNull();
    }

    [Fact]
    public void Postponing_a_row_needs_a_reason_and_a_date_within_its_deadline()
    {
        var @case = Of(Cards());
        var item = @case.Item("hand-out").Id;
        @case
            .RefusesAt("reason", new PutOff(item, 1, " ", new(2026, 3, 10)) { By = Secretary })
            .ShouldBe("Enter a reason.");
        @case
            .RefusesAt("newDate", new PutOff(item, 1, "Đi vắng", new(2026, 3, 1)) { By = Secretary })
            .ShouldContain("is in the past");
        var late = @case.Refuses(new PutOff(item, 1, "Đi vắng", new(2026, 3, 13)) { By = Secretary }, "invalid");
        late.Errors["newDate"]
            .Single()
            .Vi.ShouldBe("Ngày họp 13/03/2026 sau hạn của đợt là 12/03/2026; đồng chí chọn ngày sớm hơn.");
        @case.Does(new PutOff(item, 1, "Đi vắng", new(2026, 3, 12)) { By = Secretary });
        @case.Item("hand-out").Together!.Key.ToString().ShouldBe("cards.6.2026-03-12");
        @case.Refuses(new PutOff(item, 1, "Đi vắng", new(2026, 3, 11)) { By = Secretary }, "stale-version");
        @case.Refuses(new PutOff(item, 2, "Đi vắng", new(2026, 3, 11)) { By = Stranger }, "not-yours");
        @case.Completes("hand-out", data: """{"heldOn":"2026-03-02"}""");
        @case.State.IsClosed.ShouldBeTrue();
    }

    [Fact]
    public void A_relative_deadline_does_not_limit_postponement()
    {
        var @case = Of(Cards("""{"rule":"sla.admission.opinions"}"""));
        @case.Does(new PutOff(@case.Item("hand-out").Id, null, "Đi vắng", new(2026, 12, 1)) { By = Secretary });
    }

    [Fact]
    public void A_bulk_answer_is_computed_for_each_row_and_marks_flag_differences()
    {
        const string Grades = """
            "options":[{"id":"a","vi":"Tốt","en":"Good"},{"id":"b","vi":"Đạt","en":"Fair"}]
            """;
        var @case = Of(
            new WorkflowBuilder()
                .Task("ask", $$"""{"fields":[{"id":"own","type":"choice","vi":"Tự nhận","en":"Own",{{Grades}} }]}""")
                .Task(
                    "propose",
                    $$$"""
                    {"fields":[{"id":"proposed","type":"choice","vi":"Đề nghị","en":"Proposed",{{{Grades}}} }],
                     "together":{"sheet":"papers","name":{"vi":"Hồ sơ","en":"Papers"},"same":[{"vi":"Đề nghị như tự nhận","en":"As they say","set":{"proposed":"ask.own"}}],
                      "marks":[{"id":"differs","vi":"Khác tự nhận","en":"Differs","when":{"field":"proposed","op":"is-not","value":{"field":"ask.own"} } }]} }
                    """
                )
                .Finish("end")
                .Lines("ask > propose, propose > end")
        );
        @case.Completes("ask", data: """{"own":"b"}""");
        var offer = @case.Preview("propose", """{"proposed":"a"}""");
        offer.Same.ShouldHaveSingleItem().GetRawText().ShouldBe("""{"proposed":"b"}""");
        offer.Marks.ShouldBe(["differs"]);
        @case.Preview("propose", """{"proposed":"b"}""").Marks.ShouldBeEmpty();
    }

    [Fact]
    public void A_task_without_a_sheet_cannot_be_postponed()
    {
        var @case = Of(new WorkflowBuilder().Task("ask").Finish("end").Lines("ask > end"));
        @case.Refuses(
            new PutOff(@case.Item("ask").Id, null, "Đi vắng", new(2026, 3, 10)) { By = Secretary },
            "not-on-a-sheet"
        );
    }

    [Theory]
    [InlineData("cards.6", "cards", 6, null)]
    [InlineData("cards.6.2026-03-12", "cards", 6, "2026-03-12")]
    public void A_sheet_key_survives_a_round_trip_as_text(string text, string sheet, int organisation, string? day)
    {
        var key = SheetKey.Read(text).ShouldNotBeNull();
        key.ShouldBe(
            new SheetKey(
                sheet,
                new(organisation),
                day is null ? null : DateOnly.Parse(day, System.Globalization.CultureInfo.InvariantCulture)
            )
        );
        key.ToString().ShouldBe(text);
    }

    [Fact]
    public void Rows_of_a_campaign_have_a_sheet_of_their_own()
    {
        var key = new SheetKey("cards", new(6), new(2026, 3, 12))
        {
            Campaign = new(Guid.Parse("0f8fad5bd9cb469fa16570867728950e")),
        };
        key.ToString().ShouldBe("cards.6.0f8fad5bd9cb469fa16570867728950e.2026-03-12");
        SheetKey.Read(key.ToString()).ShouldBe(key);
        SheetKey.Read("cards.6.0f8fad5bd9cb469fa16570867728950e").ShouldBe(key with { On = null });
    }

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData("cards")]
    [InlineData("cards.x")]
    [InlineData("cards.6.soon")]
    [InlineData("cards.6.2026-03-12.1")]
    public void An_invalid_sheet_key_is_read_as_null(string? text) => SheetKey.Read(text).ShouldBeNull();
}
