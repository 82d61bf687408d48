using System.Text.Json.Nodes;
using Procedures.Definitions;
using Procedures.Guarding;

namespace Procedures.Workflows.Tests.Guarding;

public sealed class GuardedDrawingsTests
{
    private const string ByAdministrator = """[{"role":"administrator","of":"province"}]""";

    [Theory]
    [InlineData("admission", "cell-vote", "who", ByAdministrator, false)]
    [InlineData("admission", "political-review", "deadline", """{"rule":"probation"}""", false)]
    [InlineData(
        "admission",
        "political-review",
        "deadline",
        """{"rule":"probation","schedule":[{"offset":1,"to":"clerk@commune"}]}""",
        true
    )]
    [InlineData(
        "admission",
        "dossier-appraisal",
        "deadline",
        """{"rule":"probation","schedule":[{"offset":1,"to":"clerk@commune","note":"{subject.name}"}]}""",
        false
    )]
    [InlineData("admission", "political-review", "who", ByAdministrator, true)]
    [InlineData("admission", "political-review", "class", "\"B\"", true)]
    [InlineData("admission", "cell-vote", "help", """{"vi":"{political-review.outcome}"}""", true)]
    [InlineData("admission", "cell-vote", "help", """{"vi":"{records.sanction}"}""", true)]
    [InlineData("member-rating", "cell-vote", "who", ByAdministrator, false)]
    [InlineData("member-rating", "cell-vote", "help", """{"vi":"{terms.sanctioned}"}""", true)]
    [InlineData("committee-congress", "elect-deputies", "who", ByAdministrator, true)]
    [InlineData("denunciation", "plan", "deadline", """{"rule":"probation"}""", true)]
    public void A_change_needs_a_second_person_when_it_touches_a_secret_or_who_gets_a_post(
        string procedure,
        string step,
        string property,
        string value,
        bool widens
    )
    {
        var before = Shipped(procedure);
        var after = before.Json.DeepClone();
        after["root"]!["activities"]!.AsArray().Single(node => (string?)node!["id"] == step)![property] =
            JsonNode.Parse(value);

        GuardedDrawings
            .CanWiden([before.ToDefinition()], before, WorkflowDocument.Parse(after.ToJsonString()))
            .ShouldBe(widens);
    }

    [Theory]
    [InlineData("admission", false)]
    [InlineData("member-rating", true)]
    [InlineData("committee-supplement", true)]
    public void A_new_procedure_needs_a_second_person_when_it_reads_sanctions_or_gives_posts(
        string copied,
        bool widens
    ) => GuardedDrawings.CanWiden([], null, Shipped(copied)).ShouldBe(widens);

    [Fact]
    public void Only_a_field_that_is_asked_because_of_a_sanction_loses_its_label()
    {
        var rating = Shipped("member-rating").ToDefinition();

        var changed = rating
            .Step("cell-proposal")
            .Fields.Where(field => SanctionWords.Neutral(field, rating).Label != field.Label);

        changed.Select(field => field.Id).ShouldBe(["spared"]);
    }

    private static WorkflowDocument Shipped(string procedure) =>
        WorkflowDocument.Parse(
            File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "workflows", procedure, "workflow.json"))
        );
}
