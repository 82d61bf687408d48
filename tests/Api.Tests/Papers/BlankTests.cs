using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Papers.Printing.Blanks;
using Procedures.Papers;

namespace Procedures.Api.Tests.Papers;

/// <summary>The blanks of a paper come from its template alone, so an office's own papers have them too.</summary>
public sealed class BlankTests
{
    private static readonly CasePaper Minutes = new(
        "meeting-1",
        Entry: 1,
        ScenarioPapers
            .All.SelectMany(definition => definition.Papers)
            .First(paper => paper.Template == "meeting-minutes"),
        Number: null,
        Date: default,
        Issuer: default,
        Step: "meeting",
        LapsedOn: null,
        Row: null
    );

    private static readonly Dictionary<string, object?> Known = new()
    {
        ["step"] = new Dictionary<string, object?> { ["chair"] = "An", ["note"] = "Chờ ……" },
        ["rows"] = new List<Dictionary<string, object?>>
        {
            new() { ["name"] = "Ba" },
            new() { ["name"] = "Tư" },
        },
    };

    [Theory]
    [InlineData("<p>- Địa điểm: {{step.place}}.</p>", "Địa điểm")]
    [InlineData(
        "<p>Ông Ba, quê quán {{#if subject.home}}{{subject.home}}{{else}}…………{{/if}}, vào Đảng.</p>",
        "Quê quán"
    )]
    [InlineData("<p>Kết thúc lúc …… giờ ……. Hết.</p>", "Kết thúc lúc")]
    [InlineData("<p>Đơn vị công tác, chức vụ: ………</p>", "Đơn vị công tác, chức vụ")]
    [InlineData(
        "<table><thead><tr><th>TT</th><th>Tên</th><th>Nơi đến</th></tr></thead>{{#each rows}}<tr><td>1</td><td>{{name}}</td><td>{{to}}</td></tr>{{/each}}</table>",
        "Nơi đến: Ba|Nơi đến: Tư"
    )]
    [InlineData("<p>Nơi nhận: ..........</p>", "Nơi nhận")]
    [InlineData("<p>Có …… tán thành, …… không tán thành.</p>", "Có … tán thành|… không tán thành")]
    [InlineData("<p><strong>4. Kết luận</strong></p>\n<p>…………</p>\n<p>…………</p>", "Kết luận")]
    [InlineData("<p>Thảo luận</p><p class=\"free-talk\">- Đồng chí ……: …………</p>", "Thảo luận")]
    [InlineData("<p>Họp tại {{step.place}}.</p><p>Rời {{meeting.place}}.</p>", "Họp tại")]
    [InlineData("{{#each rows}}<p>{{name}} nhận ngày {{day}}.</p>{{/each}}", "Ba nhận ngày|Tư nhận ngày")]
    [InlineData("<div class=\"pen\"><div>……</div><p>{{step.place}}</p></div><p>Người giao: ……</p>", "Người giao")]
    [InlineData("<p>{{step.chair}}: {{step.note}} {{! ……… }}</p>", "")]
    public void A_blank_is_named_by_the_words_around_it(string template, string labels) =>
        string.Join('|', Print(template).Blanks.Select(blank => blank.Label)).ShouldBe(labels);

    [Fact]
    public void Typed_words_fill_their_blank_as_text_and_leave_no_mark()
    {
        const string Template = "{{#each rows}}<p>{{name}}: {{day}}</p>{{/each}}<p>Tại {{step.place}}</p>";
        var ids = Print(Template).Blanks.Select(blank => blank.Id).ToArray();

        var filled = Print(Template, (ids[0], BlankIds.LeftBlank), (ids[2], "<b>Kho</b>\n{{step.chair}}"));

        filled.Html.ShouldBe("<p>Ba: ……</p><p>Tư: ……</p><p>Tại &lt;b&gt;Kho&lt;/b&gt; <br>{{step.chair}}</p>");
        filled.Blanks.Select(blank => blank.IsOpen).ShouldBe([false, true, false]);
    }

    [Fact]
    public void A_reworded_passage_has_no_blanks_and_names_the_values_that_it_has_lost()
    {
        const string Template = "<p class=\"free-end\">Giao {{step.chair}} họp tại {{step.place}}.</p>";

        var reworded = Print(Template, ("meeting-minutes.end", "Giao Bình họp tại kho."));

        reworded.Blanks.ShouldBeEmpty();
        reworded.Segments[1].Passage!.Omitted.ShouldBe(["An"]);
    }

    [Theory]
    [InlineData("Xin giao An họp.", "Xin giao Bình họp.")]
    [InlineData("Giao Anh họp.", "Giao Anh họp.")]
    [InlineData("Giao An họp ở thôn An Hòa.", "Giao An họp ở thôn An Hòa.")]
    public void A_reworded_passage_follows_a_changed_value_only_if_there_is_no_doubt(string words, string updated)
    {
        var written = new FreePassage("end", "Giao An họp.", words) { Values = [("step.chair", "An")] };
        var sent = written with { Values = [("step.chair", "Bình")] };

        sent.WordsUpdatedFrom(written).ShouldBe(updated);
    }

    private static FilledPaper Print(string template, params (string Id, string Words)[] written)
    {
        var engine = new TemplateEngine(ScenarioPapers.Templates.Texts.With("trial", template));
        var printed = engine.PrintMarked("trial", Known).Html.ShouldNotBeNull();
        return new(printed, Minutes, written.ToDictionary());
    }
}
