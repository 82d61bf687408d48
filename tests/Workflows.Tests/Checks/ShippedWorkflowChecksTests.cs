using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Checks;

/// <summary>Checks every shipped workflow against the current rules. An error in one of them stops the program from starting.</summary>
public sealed partial class ShippedWorkflowChecksTests
{
    private static readonly DateOnly Today = new(2026, 12, 1);

    // their texts give the deadlines of other bodies, and reminders that no rule sets
    private static readonly string[] SayNumbers = ["suspension", "thematic-meeting"];

    private static readonly CheckFacts Facts = CheckExamples.Facts with
    {
        Today = Today,
        Procedures = id => Shipped.Definitions.FirstOrDefault(definition => definition.Id == id),
        Sheets = [],
        Templates = Shipped.Templates,
    };

    public static TheoryData<string> Procedures() => [.. Shipped.Definitions.Select(definition => definition.Id)];

    [Theory, MemberData(nameof(Procedures))]
    public void A_shipped_workflow_has_no_error_and_no_warning(string procedure) =>
        new[] { new DateOnly(2026, 1, 5), Today }
            .SelectMany(day =>
                DefinitionChecks.Defects(WorkflowDocument.Parse(Text(procedure)), Facts with { Today = day })
            )
            .Select(problem => $"{problem.Check} {problem.Node} {problem.Path}: {problem.Sentence.En}")
            .ShouldBeEmpty();

    [Theory, MemberData(nameof(Procedures))]
    public void No_sentence_repeats_a_number_that_the_law_may_change_and_none_lacks_its_English(string procedure)
    {
        var objects = Objects(JsonNode.Parse(Text(procedure))).ToArray();
        if (!SayNumbers.Contains(procedure))
            objects
                .SelectMany(node => node.Select(pair => pair.Value).OfType<JsonValue>())
                .Select(value => value.ToString())
                .Where(words => Number().IsMatch(words))
                .ShouldBeEmpty();
        objects.Where(node => node["vi"] is JsonValue && node["en"] is null).ShouldBeEmpty();
        objects
            .Where(node =>
                node["metadata"] is not null && node["instructions"] is not null && node["en"]?["instructions"] is null
            )
            .ShouldBeEmpty();
    }

    [Theory, MemberData(nameof(Procedures))]
    public void No_two_steps_are_drawn_over_each_other(string procedure) =>
        Objects(JsonNode.Parse(Text(procedure)))
            .Where(node => node["position"] is not null)
            .Select(node => node["position"]!.ToJsonString())
            .ShouldBeUnique();

    private static string Text(string procedure) =>
        File.ReadAllText(Path.Combine(Shipped.Folder, procedure, "workflow.json"));

    private static IEnumerable<JsonObject> Objects(JsonNode? node) =>
        node switch
        {
            JsonObject owner => owner.Select(property => property.Value).SelectMany(Objects).Prepend(owner),
            JsonArray many => many.SelectMany(Objects),
            _ => [],
        };

    [GeneratedRegex(@"\d+ (tháng|ngày|tuổi|năm|months?|days?|working|years?)\b")]
    private static partial Regex Number();
}
