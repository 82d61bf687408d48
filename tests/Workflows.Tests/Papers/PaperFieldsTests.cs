using Procedures.Definitions;
using Procedures.Papers;

namespace Procedures.Workflows.Tests.Papers;

/// <summary>The list from which the fields of a template are chosen.</summary>
public sealed class PaperFieldsTests
{
    public static TheoryData<string> Procedures() =>
        [.. Scenarios.Shipped.Definitions.Select(definition => definition.Id)];

    private static (Definition Definition, PrintedPaper Paper) Paper(string procedure, string template) =>
        Scenarios.Shipped.Definitions.Single(definition => definition.Id == procedure) is var definition
            ? (definition, definition.Papers.First(paper => paper.Template == template))
            : default;

    [Theory, MemberData(nameof(Procedures))]
    public void Everything_on_the_list_is_known_to_the_papers_that_use_the_template(string procedure)
    {
        var definition = Scenarios.Shipped.Definitions.Single(one => one.Id == procedure);
        foreach (var paper in definition.Papers)
        foreach (var field in PaperFields.Of([(definition, paper)], Scenarios.Shipped.Tables.Rules))
        {
            PaperWords
                .Knows(definition, paper, new TemplatePlace(field.Path, [], !field.Columns.IsEmpty))
                .ShouldBeTrue($"{paper.Code}: {field.Path}");
            foreach (var column in field.Columns)
                PaperWords
                    .Knows(definition, paper, new TemplatePlace(column.Path, [field.Path]))
                    .ShouldBeTrue($"{paper.Code}: {field.Path} › {column.Path}");
        }
    }

    /// <summary>What the delivered templates say, an office can say, too: nothing has to be known by heart.</summary>
    [Theory, MemberData(nameof(Procedures))]
    public void Everything_that_the_shipped_templates_say_of_a_procedure_is_on_the_list(string procedure)
    {
        var definition = Scenarios.Shipped.Definitions.Single(one => one.Id == procedure);
        var missing =
            from papers in definition.Papers.GroupBy(paper => paper.Template ?? TemplateTexts.Plain)
            let offered = PaperFields
                .Of([.. papers.Select(paper => (definition, paper))], Scenarios.Shipped.Tables.Rules)
                .Select(field => field.Path)
                .ToHashSet()
            from place in Scenarios.Shipped.Templates[papers.Key].Places
            where place.Rows.IsEmpty && !offered.Contains(place.Path)
            select $"{papers.Key}: {place.Path}";
        missing.Distinct().ShouldBeEmpty();
    }

    [Fact]
    public void Numbers_and_days_of_papers_issued_before_are_on_it_by_the_names_of_the_papers()
    {
        var fields = PaperFields.Of([Paper("admission", "admission-decision")], Scenarios.Shipped.Tables.Rules);
        fields
            .Single(field => field.Path == "cell-resolution.paper.number")
            .Label.Vi.ShouldBe("Số Nghị quyết của chi bộ đề nghị kết nạp đảng viên");
        fields.ShouldContain(field => field.Path == "cell-resolution.paper.date");
    }

    [Fact]
    public void Two_entries_of_one_step_never_read_the_same()
    {
        foreach (
            var (definition, paper) in Scenarios.Shipped.Definitions.SelectMany(definition =>
                definition.Papers.Select(paper => (definition, paper))
            )
        )
            PaperFields
                .Of([(definition, paper)], Scenarios.Shipped.Tables.Rules)
                .GroupBy(field => (field.Group.Vi, field.Label.Vi))
                .Where(same => same.Count() > 1)
                .Select(same => $"{definition.Id} {paper.Code}: {same.Key}")
                .ShouldBeEmpty();
    }

    [Fact]
    public void What_one_of_its_papers_does_not_know_is_not_offered_for_a_shared_template()
    {
        var own = Paper("admission", "vote-minutes");
        var other = Paper("recognition", "vote-minutes");
        var shared = PaperFields.Of([own, other], Scenarios.Shipped.Tables.Rules).Select(field => field.Path).ToArray();
        shared.ShouldContain("step.vote.needed");
        shared.ShouldNotContain("open-dossier.birthDate");
        PaperFields
            .Of([own], Scenarios.Shipped.Tables.Rules)
            .ShouldContain(field => field.Path == "open-dossier.birthDate");
    }

    [Fact]
    public void Rows_are_put_into_a_text_with_all_their_columns_and_a_question_with_its_end()
    {
        PaperFields
            .Of([], Scenarios.Shipped.Tables.Rules)
            .Single(field => field.Path == "fields")
            .Mark.ShouldBe("{{#each fields}}<p>- {{label}}, {{words}}</p>{{/each}}");
        PaperFields
            .Of([Paper("admission", "vote-minutes")], Scenarios.Shipped.Tables.Rules)
            .Single(field => field.Path == "step.vote.reached")
            .Mark.ShouldBe("{{#if step.vote.reached}}…{{/if}}");
    }
}
