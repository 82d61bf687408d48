using System.Text.Json.Nodes;
using Procedures.Definitions;
using Procedures.Publishing;
using static Procedures.Workflows.Tests.Publishing.DefinitionChangesTests;

namespace Procedures.Workflows.Tests.Publishing;

/// <summary>Edits of the office and of an update that meet at one place.</summary>
public sealed class WorkflowMergeTests
{
    private readonly JsonObject office = JsonNode.Parse(Drawing)!.AsObject();
    private readonly JsonObject update = JsonNode.Parse(Drawing)!.AsObject();

    private WorkflowMerge Merge =>
        new(
            WorkflowDocument.Parse(Drawing),
            RandomEdits.Document(office),
            RandomEdits.Document(update),
            MergePropertyTests.Context
        );

    [Fact]
    public void A_length_and_a_rule_of_one_deadline_are_one_choice_and_its_reminders_are_kept()
    {
        Step(office, "check")["deadline"] = JsonNode.Parse(
            """{ "lasts": { "amount": 12, "unit": "working-days" }, "remind": [-1] }"""
        );
        Step(update, "check")["deadline"]!["rule"] = "sla.admission.sponsor-statements";

        var conflict = Merge.Conflicts.ShouldHaveSingleItem();

        (conflict.Place.En, conflict.Update.En, conflict.Office.En, conflict.Before?.En).ShouldBe(
            ("Step 1 “Check”: duration", "10 working days", "12 working days", "15 working days")
        );
        var deadline = Merge.Merge(_ => MergeSide.Update).ToDefinition().Step("check").Deadline!;
        (deadline.Rule, deadline.Lasts.Length, deadline.Remind?.Length).ShouldBe(
            ("sla.admission.sponsor-statements", 0, 1)
        );
    }

    [Theory]
    [InlineData(MergeSide.Office, "“ours”, and then “theirs”", "check ours theirs vote")]
    [InlineData(MergeSide.Update, "“theirs”, and then “ours”", "check theirs ours vote")]
    public void Two_steps_on_one_arrow_are_both_kept_in_the_chosen_order(MergeSide first, string words, string path)
    {
        Insert(office, "ours", after: "check");
        Insert(update, "theirs", after: "check");

        var conflict = Merge.Conflicts.ShouldHaveSingleItem();

        (first == MergeSide.Office ? conflict.Office : conflict.Update).En.ShouldBe(words);
        PathOf(Merge.Merge(_ => first), steps: 4).ShouldBe(path);
    }

    [Fact]
    public void A_step_in_front_of_a_removed_one_leads_to_what_follows_now()
    {
        Insert(office, "ours", after: "check");
        Remove(update, "vote", instead: "young");

        Merge.Conflicts.ShouldHaveSingleItem().Path.ShouldBe("steps/check/leadsTo/ok");

        PathOf(Merge.Merge(_ => MergeSide.Office), steps: 3).ShouldBe("check ours young");
    }

    [Fact]
    public void Removing_a_step_that_the_office_has_edited_is_a_conflict()
    {
        Step(office, "vote")["instructions"] = "Bỏ phiếu kín";
        Remove(update, "vote", instead: "young");

        var conflict = Merge.Conflicts.ShouldHaveSingleItem();

        conflict.Update.En.ShouldBe("remove it");
        conflict.Office.En.ShouldContain("Bỏ phiếu kín");
        Merge.Merge(_ => MergeSide.Office).ToDefinition().Nodes.Keys.ShouldContain("vote");
        Merge.Merge(_ => MergeSide.Update).ToDefinition().Nodes.Keys.ShouldNotContain("vote");
    }

    [Fact]
    public void Removing_a_step_to_which_the_office_has_drawn_an_arrow_is_a_conflict()
    {
        LinesOf(office).Single(line => $"{line["source"]!["port"]}" == "no")["target"]!["activity"] = "vote";
        Remove(update, "vote", instead: "young");

        Merge.Conflicts.ShouldHaveSingleItem().Office.En.ShouldContain("a new connection leads to it");

        var result = Merge.Merge(_ => MergeSide.Update);
        result.ToDefinition();
        result.Problems.ShouldBeEmpty();
    }

    [Fact]
    public void Both_sides_add_to_a_list_of_steps_but_cannot_both_replace_one()
    {
        Until(office, "decide", "vote");
        Until(update, "decide", "young");
        Merge.Merge(_ => MergeSide.Update).ToDefinition().Spans[0].Until.ShouldBe(["decide", "vote", "young"]);

        Until(office, "vote");
        Until(update, "young");
        Merge.Conflicts.ShouldHaveSingleItem().Path.ShouldBe("procedure/spans/all/until");

        static void Until(JsonObject workflow, params string[] steps) =>
            workflow["customProperties"]!["procedure"]!["spans"]![0]!["until"] = new JsonArray([
                .. steps.Select(step => (JsonNode)step),
            ]);
    }

    [Fact]
    public void Without_a_common_origin_every_difference_in_a_step_is_a_conflict()
    {
        Step(office, "decide")["instructions"] = "Ký trong ngày";

        var merge = new WorkflowMerge(
            null,
            RandomEdits.Document(office),
            RandomEdits.Document(update),
            MergePropertyTests.Context
        );

        merge.Conflicts.ShouldHaveSingleItem().Path.ShouldBe("steps/decide");
    }

    private static string PathOf(WorkflowDocument workflow, int steps)
    {
        var lines = workflow.ToDefinition().Lines;
        List<string> path = ["check"];
        while (path.Count < steps)
            path.Add(lines.First(line => line.From == path[^1]).To);
        return string.Join(' ', path);
    }

    private static JsonObject[] LinesOf(JsonObject workflow) =>
        [.. workflow["root"]!["connections"]!.AsArray().OfType<JsonObject>()];

    private static void Insert(JsonObject workflow, string id, string after)
    {
        var line = LinesOf(workflow).First(line => $"{line["source"]!["activity"]}" == after);
        var onward = line.DeepClone();
        onward["source"] = new JsonObject { ["activity"] = id, ["port"] = "done" };
        line["target"]!["activity"] = id;
        workflow["root"]!["connections"]!.AsArray().Add(onward);
        workflow["root"]!["activities"]!.AsArray().Add(new JsonObject { ["id"] = id, ["type"] = "Procedures.Task" });
    }

    private static void Remove(JsonObject workflow, string id, string instead)
    {
        workflow["root"]!["activities"]!.AsArray().Remove(Step(workflow, id));
        workflow["root"]!["connections"]!.AsArray().RemoveAll(line => $"{line!["source"]!["activity"]}" == id);
        foreach (var line in LinesOf(workflow).Where(line => $"{line["target"]!["activity"]}" == id))
            line["target"]!["activity"] = instead;
    }
}
