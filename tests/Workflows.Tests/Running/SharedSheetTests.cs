using Procedures.Running;
using static Procedures.Workflows.Tests.Running.ACase;

namespace Procedures.Workflows.Tests.Running;

/// <summary>Work that stands on a shared sheet as a row.</summary>
public sealed class SharedSheetTests
{
    private static Drawn Cards(string deadline = """{"due":{"value":"2026-03-12"}}""") =>
        new Drawn()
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
    public void Work_stands_on_the_sheet_of_who_handles_it_in_the_order_that_is_drawn()
    {
        var row = Of(Cards()).Item("hand-out").Together.ShouldNotBeNull();
        row.Key.ToString().ShouldBe("cards.6");
        row.Order.ShouldNotBeNullOrEmpty();
        row.PutOff.ShouldBeNull();
    }

    [Fact]
    public void A_row_is_put_off_with_a_reason_to_a_day_not_after_the_one_by_which_it_is_due()
    {
        var @case = Of(Cards());
        var item = @case.Item("hand-out").Id;
        @case
            .RefusesAt("reason", new PutOff(item, 1, " ", new(2026, 3, 10)) { By = Secretary })
            .ShouldBe("Give the reason.");
        @case
            .RefusesAt("newDate", new PutOff(item, 1, "Đi vắng", new(2026, 3, 1)) { By = Secretary })
            .ShouldContain("is past");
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
    public void A_time_that_is_counted_from_the_opening_ties_no_meeting()
    {
        var @case = Of(Cards("""{"rule":"sla.admission.opinions"}"""));
        @case.Does(new PutOff(@case.Item("hand-out").Id, null, "Đi vắng", new(2026, 12, 1)) { By = Secretary });
    }

    [Fact]
    public void One_answer_for_all_is_each_rows_own_and_marks_say_which_rows_to_look_at()
    {
        const string Grades = """
            "options":[{"id":"a","vi":"Tốt","en":"Good"},{"id":"b","vi":"Đạt","en":"Fair"}]
            """;
        var @case = Of(
            new Drawn()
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
        var offer = @case.Looks("propose", """{"proposed":"a"}""");
        offer.Same.ShouldHaveSingleItem().GetRawText().ShouldBe("""{"proposed":"b"}""");
        offer.Marks.ShouldBe(["differs"]);
        @case.Looks("propose", """{"proposed":"b"}""").Marks.ShouldBeEmpty();
    }

    [Fact]
    public void Work_without_a_sheet_is_not_put_off()
    {
        var @case = Of(new Drawn().Task("ask").Finish("end").Lines("ask > end"));
        @case.Refuses(
            new PutOff(@case.Item("ask").Id, null, "Đi vắng", new(2026, 3, 10)) { By = Secretary },
            "not-on-a-sheet"
        );
    }

    [Theory]
    [InlineData("cards.6", "cards", 6, null)]
    [InlineData("cards.6.2026-03-12", "cards", 6, "2026-03-12")]
    public void A_sheet_is_named_in_addresses_by_what_it_is(string text, string sheet, int organisation, string? day)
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
    public void What_names_no_sheet_is_none(string? text) => SheetKey.Read(text).ShouldBeNull();
}
