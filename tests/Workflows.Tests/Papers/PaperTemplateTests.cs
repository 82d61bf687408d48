using Procedures.Papers;

namespace Procedures.Workflows.Tests.Papers;

public sealed class PaperTemplateTests
{
    private static IEnumerable<string> Faults(string text) =>
        PaperTemplate.Read(text).Faults.Concat(TemplateHtml.FindFaults(text)).Select(fault => fault.Sentence.Vi);

    [Fact]
    public void A_place_knows_which_values_it_needs_to_be_printed()
    {
        var template = PaperTemplate.Read(
            "{{#if a}}{{b}}{{else}}{{c}}{{/if}}{{#unless d}}{{e}}{{else}}{{f}}{{/unless}}"
        );

        template
            .Places.Where(place => !place.OpensBlock)
            .Select(place => $"{place.Path}:{string.Concat(place.Conditions.Select(tested => tested.Path))}")
            .ShouldBe(["b:a", "c:", "e:", "f:d"]);
    }

    [Fact]
    public void The_shipped_templates_have_no_fault() =>
        Shipped().SelectMany(file => Faults(file.Value).Select(fault => $"{file.Key}: {fault}")).ShouldBeEmpty();

    private static Dictionary<string, string> Shipped() =>
        Directory
            .EnumerateFiles(Path.Combine(Scenarios.Shipped.Folder, "templates"), "*.html")
            .ToDictionary(file => Path.GetFileNameWithoutExtension(file), File.ReadAllText);

    [Theory]
    [InlineData("<p>{{#if case.number}}\n</p>", "Dòng 1: {{#if case.number}} chưa đóng. Thêm {{/if}} ở chỗ hết.")]
    [InlineData("<p>\n\n{{/if}}</p>", "Dòng 3: {{/if}} không đóng chỗ nào. Bỏ đi.")]
    [InlineData(
        "{{#each fields}}\n{{#if label}}\n{{/each}}{{/if}}{{/each}}",
        "Dòng 3: {{/each}} đóng nhầm chỗ: {{#if label}} ở dòng 2 phải đóng trước bằng {{/if}}."
    )]
    [InlineData(
        "<p>{{{subject.name}}}</p>",
        "Dòng 1: {{{subject.name}}} in chữ như mã của trang. Viết bằng hai dấu ngoặc: {{…}}."
    )]
    [InlineData(
        "<p>\n{{upper subject name}}</p>",
        "Dòng 2: {{upper subject name}} không đọc được. Chọn lại trường trong danh sách."
    )]
    [InlineData("<p>\n{{subject.name}</p>", "Dòng 2: thiếu một dấu ngoặc nhọn. Trường viết là {{…}}.")]
    [InlineData("{{else}}", "Dòng 1: {{else}} không nằm trong chỗ nào đã mở. Bỏ đi.")]
    public void A_malformed_placeholder_is_reported_with_its_line_and_a_fix(string text, string expected) =>
        Faults(text).ShouldContain(expected);

    [Theory]
    [InlineData("<p>\n<script>alert(1)</script></p>", "Dòng 2: mẫu không dùng <script>. Bỏ thẻ này, giữ lại chữ.")]
    [InlineData("<p onclick=\"x\">a</p>", "Dòng 1: <p> chỉ được có class, scope, colspan, rowspan. Bỏ phần còn lại.")]
    [InlineData(
        "<p class=\"{{subject.name}}\">a</p>",
        "Dòng 1: <p> chỉ được có class, scope, colspan, rowspan. Bỏ phần còn lại."
    )]
    [InlineData("<div>\n<p>a\n</div>", "Dòng 2: <p> chưa đóng. Thêm </p> trước </div> ở dòng 3.")]
    [InlineData("<p>a</p></p>", "Dòng 1: </p> không đóng thẻ nào. Bỏ đi.")]
    [InlineData("<p>2 < 3</p>", "Dòng 1: dấu < đứng một mình. Viết &lt;.")]
    public void Forbidden_or_malformed_HTML_is_reported_with_its_line_and_a_fix(string text, string expected) =>
        Faults(text).ShouldBe([expected]);

    [Fact]
    public void A_placeholder_records_its_line_and_enclosing_loops()
    {
        var places = PaperTemplate.Read("<p>\n{{#each count.rows}}\n{{name}}{{/each}}</p>").Places;
        places
            .Select(place => (place.Path, place.Line, Rows: string.Join(' ', place.Rows)))
            .ShouldBe([("count.rows", 2, ""), ("name", 3, "count.rows")]);
    }

    [Fact]
    public void A_missing_recursive_or_faulty_partial_is_an_error()
    {
        var texts = new TemplateTexts(
            new Dictionary<string, string>
            {
                ["a"] = "{{> _b}}",
                ["_b"] = "<p>b</p>",
                ["_c"] = "{{> _d}}",
                ["_d"] = "{{> _c}}",
                ["e"] = "{{> _nobody}}",
            },
            System.Collections.Immutable.ImmutableDictionary<string, string>.Empty
        );
        texts.FindFault("a").ShouldBeNull();
        texts.FindFault("_c")!.Sentence.Vi.ShouldContain("nằm trong chính nó");
        texts.FindFault("e")!.Sentence.Vi.ShouldContain("không có phần chung “_nobody”");
        texts.With("_b", "<p>{{#if x}}</p>").FindFault("a")!.Sentence.Vi.ShouldContain("phần chung “_b” có lỗi");
    }
}
