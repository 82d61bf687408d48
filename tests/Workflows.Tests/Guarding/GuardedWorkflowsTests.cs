using System.Text.Json.Nodes;
using Procedures.Definitions;
using Procedures.Guarding;

namespace Procedures.Workflows.Tests.Guarding;

public sealed class GuardedWorkflowsTests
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
    [InlineData("admission", "dossier-appraisal", "class", "\"C\"", true)]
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

        GuardedWorkflows
            .CanChangeAccess([before.ToDefinition()], before, WorkflowDocument.Parse(after.ToJsonString()))
            .ShouldBe(widens);
    }

    [Theory]
    [InlineData("procedure", true)]
    [InlineData("step", true)]
    [InlineData("outcome", true)]
    [InlineData("dossier line", true)]
    [InlineData("field", true)]
    [InlineData("nothing", false)]
    public void Hiding_something_needs_a_second_person_and_so_does_showing_it_again(string hidden, bool waits)
    {
        var open = Hiding("nothing");
        var closed = Hiding(hidden);

        GuardedWorkflows.CanChangeAccess([open.ToDefinition()], open, closed).ShouldBe(waits);
        GuardedWorkflows.CanChangeAccess([open.ToDefinition(), closed.ToDefinition()], closed, open).ShouldBe(waits);
    }

    [Theory]
    [InlineData("denunciation", true)]
    [InlineData("admission", false)]
    [InlineData("member-rating", true)]
    [InlineData("committee-supplement", true)]
    public void A_new_procedure_needs_a_second_person_when_it_is_restricted_reads_sanctions_or_gives_posts(
        string copied,
        bool widens
    ) => GuardedWorkflows.CanChangeAccess([], null, Shipped(copied)).ShouldBe(widens);

    [Fact]
    public void Only_a_field_that_is_asked_because_of_a_sanction_loses_its_label()
    {
        var rating = Shipped("member-rating").ToDefinition();

        var changed = rating
            .Step("cell-proposal")
            .Fields.Where(field => SanctionWords.WithNeutralLabel(field, rating).Label != field.Label);

        changed.Select(field => field.Id).ShouldBe(["spared"]);
    }

    private static WorkflowDocument Hiding(string hidden)
    {
        string ClassOf(string part) => part == hidden ? "C" : "B";
        return WorkflowDocument.Parse(
            $$"""
            { "definitionId": "leave", "name": "Xét đơn",
              "customProperties": { "procedure": { "prefix": "ND", "class": "{{ClassOf("procedure")}}",
                "dossier": [ { "code": "D1", "vi": "Đơn", "class": "{{ClassOf("dossier line")}}" } ] } },
              "root": { "type": "Elsa.Flowchart", "connections": [], "activities": [
                { "id": "decide", "type": "Procedures.Task", "class": "{{ClassOf("step")}}",
                  "who": [ { "role": "cell-secretary", "of": "cell" } ],
                  "fields": [ { "id": "card", "type": "text", "vi": "Số thẻ", "private": {{(
                hidden == "field" ? "true" : "false"
            )}} } ],
                  "outcomes": [ { "id": "done", "vi": "Xong", "class": "{{ClassOf("outcome")}}" } ] } ] } }
            """
        );
    }

    private static WorkflowDocument Shipped(string procedure) =>
        WorkflowDocument.Parse(
            File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "workflows", procedure, "workflow.json"))
        );
}
