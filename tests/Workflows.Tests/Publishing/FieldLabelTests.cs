using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Publishing;
using Procedures.Workflows.Tests.Checks;
using Procedures.Workflows.Tests.Rules;

namespace Procedures.Workflows.Tests.Publishing;

/// <summary>Changes and errors name a field by its label, and never by its path.</summary>
public sealed class FieldLabelTests
{
    private static readonly string Json = File.ReadAllText(
        Path.Combine(AppContext.BaseDirectory, "Examples", "drawings", "visit-money.json")
    );

    [Theory]
    [InlineData("5000000", "7000000", "“Đề nghị › Các khoản: tổng thành tiền” từ 7.000.000")]
    [InlineData("{request.amount-words}", "{request.items-cost-total}", "[Các khoản: tổng thành tiền]")]
    [InlineData("\"to\": \"Lưu.", "\"to\": \"{request.visited}", "[Người được thăm]")]
    [InlineData("{request.outcome}", "{request.items.cost-total}", "[Đề nghị › Các khoản: tổng thành tiền]")]
    public void A_change_names_the_field(string before, string after, string expected)
    {
        var changes = DefinitionChanges.Between(
            WorkflowDocument.Parse(Json),
            WorkflowDocument.Parse(Json.Replace(before, after)),
            ShippedRules.Book,
            ShippedRules.Day("02-03-2026")
        );

        var sentences = string.Join('\n', changes.Select(change => change.Sentence.Vi));
        sentences.ShouldContain(expected);
        sentences.ShouldNotContain("request.");
    }

    [Theory]
    [InlineData("{request.items-what-total}", "“Đề nghị › Các khoản › tổng nội dung”")]
    [InlineData("{request.items.cost-total}", "“Đề nghị › Các khoản › tổng thành tiền”")]
    [InlineData("{request.amount-paid}", "“Đề nghị › amount-paid”")]
    public void An_error_about_a_paper_names_as_much_of_a_field_as_exists(string mark, string expected)
    {
        var draft = WorkflowDocument.Parse(Json.Replace("{request.amount-words}", mark));

        DefinitionChecks
            .TemplateErrors(draft, CheckExamples.Facts)
            .ShouldHaveSingleItem()
            .Sentence.Vi.ShouldContain(expected);
    }
}
