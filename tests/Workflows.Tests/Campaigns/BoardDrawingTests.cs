using System.Text.Json.Nodes;
using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Workflows.Tests.Checks;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Campaigns;

/// <summary>The board of a campaign is checked before its workflow is published.</summary>
public sealed class BoardDrawingTests
{
    [Fact]
    public void A_column_that_no_sub_case_fills_and_a_plan_without_its_milestone_are_errors()
    {
        Problems(_ => { }).ShouldBeEmpty();
        Problems(step => step["table"]!["columns"]![4]!["of"] = "schedule.colour")
            .ShouldBe(["“Đại hội chi bộ” không có “schedule.colour”."]);
        Problems(step => step["plan"] = "someday").ShouldBe(["Không có mốc “someday”."]);
    }

    /// <summary>The sentences about the step that opens the congresses, without the words in front that name it.</summary>
    private static string[] Problems(Action<JsonNode> change)
    {
        var drawing = JsonNode.Parse(
            File.ReadAllText(Path.Combine(Shipped.Folder, "congress-campaign", "workflow.json"))
        )!;
        change(drawing["root"]!["activities"]!.AsArray().Single(node => (string?)node!["id"] == "congresses")!);
        var facts = CheckExamples.Facts with
        {
            Procedures = id =>
                id == "branch-congress"
                    ? WorkflowDocument
                        .Parse(File.ReadAllText(Path.Combine(Shipped.Folder, id, "workflow.json")))
                        .ToDefinition()
                    : null,
        };
        return
        [
            .. DefinitionChecks
                .Run(WorkflowDocument.Parse(drawing.ToJsonString()), facts)
                .Where(problem => problem.Severity == Severity.Error)
                .Select(problem =>
                    problem.Sentence.Vi[
                        (problem.Sentence.Vi.IndexOf(": ", StringComparison.Ordinal) is var at and >= 0 ? at + 2 : 0)..
                    ]
                ),
        ];
    }
}
