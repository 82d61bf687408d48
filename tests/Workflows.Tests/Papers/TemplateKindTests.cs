using System.Text.Json;
using Procedures.Overrides;
using Procedures.Papers;
using Procedures.Workflows.Tests.Overrides;

namespace Procedures.Workflows.Tests.Papers;

/// <summary>Validation of the templates that an office edits.</summary>
public sealed class TemplateKindTests
{
    private static readonly TemplateKind Templates = new();

    private static IEnumerable<string> ErrorsOf(string key, string html) =>
        Templates
            .Read(
                key,
                JsonSerializer.SerializeToElement(new { html }),
                Office.AsDelivered.Shipped.Read(Templates)[key][0].Content,
                Office.AsDelivered
            )
            .Errors.Select(error => $"{error.Path}: {error.Sentence.Vi}");

    [Fact]
    public void Every_shipped_template_may_be_saved_as_it_is()
    {
        foreach (var (key, stretches) in Office.AsDelivered.Shipped.Read(Templates))
        {
            var filled = JsonSerializer.SerializeToElement(
                Templates.BuildInitialValues(key, stretches[0].Content, Office.AsDelivered)
            );
            Templates
                .Read(key, filled, stretches[0].Content, Office.AsDelivered)
                .Errors.Select(error => $"{key}: {error.Sentence.Vi}")
                .ShouldBeEmpty();
        }
    }

    [Fact]
    public void A_field_that_its_papers_do_not_have_is_refused_with_the_line() =>
        ErrorsOf("admission-decision", "<h1>Quyết định</h1>\n<p>{{subject.nickname}}</p>")
            .ShouldBe([
                "html: Dòng 2: văn bản “Quyết định kết nạp đảng viên” (Kết nạp đảng viên) không có trường {{subject.nickname}}. Chọn trường khác trong danh sách.",
            ]);

    [Fact]
    public void A_shared_part_is_refused_if_a_paper_that_includes_it_lacks_its_field() =>
        ErrorsOf("_head", "<p>{{open-dossier.birthDate}}</p>")
            .ShouldContain(error => error.StartsWith("html: Dòng 1: văn bản “", StringComparison.Ordinal));

    [Fact]
    public void A_part_cannot_include_itself() =>
        ErrorsOf("_head", "<p>{{> _restricted}}</p>")
            .ShouldContain(
                "html: Dòng 1: phần chung “_restricted” có lỗi (Dòng 2: phần chung “_head” nằm trong chính nó. Bỏ {{> _head}})."
            );

    [Fact]
    public void Every_template_has_a_unique_name_in_both_languages()
    {
        var names = Office
            .AsDelivered.Shipped.Read(Templates)
            .Select(template => (template.Key, Name: Templates.NameOf(template.Key, template.Value[0].Content)))
            .ToArray();
        names.Where(template => template.Name.Vi == template.Key || template.Name.English is null).ShouldBeEmpty();
        names.Select(template => template.Name.Vi).ShouldBeUnique();
        names.Select(template => template.Name.En).ShouldBeUnique();
    }

    [Fact]
    public void A_template_override_applies_from_its_start_date_until_it_is_cleared()
    {
        OverrideEntry Entered(int number, DateOnly from, string? html) =>
            new(
                number,
                TemplateKind.Kind,
                "_sign",
                from,
                null,
                html is null ? null : JsonSerializer.SerializeToElement(new { html })
            );
        var layer = OverrideSet.Empty.With(Entered(1, new(2026, 3, 1), "<p>ký</p>"), Entered(2, new(2026, 5, 1), null));
        string On(int month) => TemplateTexts.On(Office.AsDelivered.Shipped, layer, new(2026, month, 1))["_sign"]!;
        (On(2), On(3), On(5)).ShouldBe(
            (Office.AsDelivered.Shipped.Templates["_sign"], "<p>ký</p>", Office.AsDelivered.Shipped.Templates["_sign"])
        );
    }

    [Fact]
    public void A_file_that_was_edited_by_hand_is_imported()
    {
        Templates
            .ReadFile("ballot.html", "<p>a</p>\r\n")!["ballot"][0]
            .Content.GetProperty("html")
            .GetString()
            .ShouldBe("<p>a</p>\n");
        Templates.ReadFile("votes.json", "{}").ShouldBeNull();
    }
}
