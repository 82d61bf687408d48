using Procedures.Definitions;
using Procedures.Papers;

namespace Procedures.Workflows.Tests.Papers;

/// <summary>The merge fields that the template editor offers. A <c>TemplatePlace</c> is a placeholder.</summary>
public sealed class PaperFieldsTests
{
    public static TheoryData<string> Procedures() =>
        [.. Scenarios.Shipped.Definitions.Select(definition => definition.Id)];

    private static (Definition Definition, PrintedPaper Paper) Paper(string procedure, string template) =>
        Scenarios.Shipped.Definitions.Single(definition => definition.Id == procedure) is var definition
            ? (definition, definition.Papers.First(paper => paper.Template == template))
            : default;

    [Theory, MemberData(nameof(Procedures))]
    public void Every_offered_field_is_available_to_its_paper(string procedure)
    {
        var definition = Scenarios.Shipped.Definitions.Single(shipped => shipped.Id == procedure);
        foreach (var paper in definition.Papers)
        foreach (var field in PaperFields.Build([(definition, paper)], Scenarios.Shipped.Tables.Rules))
        {
            PaperWords
                .IsKnownPath(definition, paper, new TemplatePlace(field.Path, [], !field.Columns.IsEmpty))
                .ShouldBeTrue($"{paper.Code}: {field.Path}");
            foreach (var column in field.Columns)
                PaperWords
                    .IsKnownPath(definition, paper, new TemplatePlace(column.Path, [field.Path]))
                    .ShouldBeTrue($"{paper.Code}: {field.Path} › {column.Path}");
        }
    }

    /// <summary>Fields inside loops are not checked here.</summary>
    [Theory, MemberData(nameof(Procedures))]
    public void Fields_that_shipped_templates_use_outside_loops_are_offered(string procedure)
    {
        var definition = Scenarios.Shipped.Definitions.Single(shipped => shipped.Id == procedure);
        var missing =
            from papers in definition.Papers.GroupBy(paper => paper.Template ?? TemplateTexts.DefaultTemplate)
            let offered = PaperFields
                .Build([.. papers.Select(paper => (definition, paper))], Scenarios.Shipped.Tables.Rules)
                .Select(field => field.Path)
                .ToHashSet()
            from place in Scenarios.Shipped.Templates[papers.Key].Places
            where place.Rows.IsEmpty && !offered.Contains(place.Path)
            select $"{papers.Key}: {place.Path}";
        missing.Distinct().ShouldBeEmpty();
    }

    [Fact]
    public void Numbers_and_dates_of_earlier_papers_are_offered_under_their_names()
    {
        var fields = PaperFields.Build([Paper("admission", "admission-decision")], Scenarios.Shipped.Tables.Rules);
        fields
            .Single(field => field.Path == "cell-resolution.paper.number")
            .Label.Vi.ShouldBe("Số Nghị quyết của chi bộ đề nghị kết nạp đảng viên");
        fields.ShouldContain(field => field.Path == "cell-resolution.paper.date");
    }

    [Fact]
    public void Labels_are_unique_within_a_step()
    {
        foreach (
            var (definition, paper) in Scenarios.Shipped.Definitions.SelectMany(definition =>
                definition.Papers.Select(paper => (definition, paper))
            )
        )
            PaperFields
                .Build([(definition, paper)], Scenarios.Shipped.Tables.Rules)
                .GroupBy(field => (field.Group.Vi, field.Label.Vi))
                .Where(same => same.Count() > 1)
                .Select(same => $"{definition.Id} {paper.Code}: {same.Key}")
                .ShouldBeEmpty();
    }

    [Fact]
    public void A_shared_template_does_not_offer_a_field_that_one_of_its_papers_lacks()
    {
        var ofAdmission = Paper("admission", "vote-minutes");
        var ofRecognition = Paper("recognition", "vote-minutes");
        var shared = PaperFields
            .Build([ofAdmission, ofRecognition], Scenarios.Shipped.Tables.Rules)
            .Select(field => field.Path)
            .ToArray();
        shared.ShouldContain("step.vote.needed");
        shared.ShouldNotContain("open-dossier.birthDate");
        PaperFields
            .Build([ofAdmission], Scenarios.Shipped.Tables.Rules)
            .ShouldContain(field => field.Path == "open-dossier.birthDate");
    }

    [Fact]
    public void A_list_is_inserted_as_a_loop_and_a_yes_no_field_as_an_if_block()
    {
        PaperFields
            .Build([], Scenarios.Shipped.Tables.Rules)
            .Single(field => field.Path == "fields")
            .Mark.ShouldBe("{{#each fields}}<p>- {{label}}, {{words}}</p>{{/each}}");
        PaperFields
            .Build([Paper("admission", "vote-minutes")], Scenarios.Shipped.Tables.Rules)
            .Single(field => field.Path == "step.vote.reached")
            .Mark.ShouldBe("{{#if step.vote.reached}}…{{/if}}");
    }
}
