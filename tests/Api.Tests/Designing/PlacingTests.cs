using System.Text.Json.Nodes;
using Procedures.Api.Application.Designing;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Definitions;
using Procedures.Tests;

namespace Procedures.Api.Tests.Designing;

/// <summary>Elsa Studio draws the steps where the workflow has them, so every step needs a place of its own.</summary>
[Collection<WithOwnProcedures>]
public sealed class PlacingTests(AHost host)
{
    private const int CardWidth = 260;
    private const int CardHeight = 72;

    /// <summary>The room that a step with a long name gets in other editors.</summary>
    private const int RoomWidth = 420;
    private const int RoomHeight = 200;

    [Theory]
    [InlineData("admission")]
    [InlineData("recognition")]
    public void No_cards_overlap_and_the_first_is_at_the_origin(string procedure)
    {
        var definition = WorkflowDocument
            .Parse(File.ReadAllText(Path.Combine(Repository.Root, "workflows", procedure, "workflow.json")))
            .ToDefinition();
        var spots = DefaultLayout.Arrange(definition);
        spots.Keys.ShouldBe(definition.Nodes.Keys, ignoreOrder: true);
        spots[definition.First].ShouldBe(new Spot(0, 0));
        foreach (var (id, spot) in spots)
            spots
                .Where(neighbour => Math.Abs(neighbour.Value.X - spot.X) < RoomWidth)
                .Where(neighbour => Math.Abs(neighbour.Value.Y - spot.Y) < RoomHeight)
                .Select(neighbour => neighbour.Key)
                .ShouldBe([id]);
    }

    [Fact]
    public async Task No_two_steps_of_a_shipped_workflow_overlap()
    {
        var administrator = await host.AdministratorAsync();
        foreach (var id in Editing.ShippedIds)
            OverlapsIn(await administrator.DefinitionAsync(id)).ShouldBeEmpty(id);
    }

    [Fact]
    public async Task A_workflow_without_positions_gets_the_default_layout()
    {
        var administrator = await host.AdministratorAsync();
        var stored = await administrator.SaveAsync(Editing.SmallDefinition("unplaced")).SavedAsync();
        SpotOf(stored.Step("start")).Y.ShouldBe(0);
        SpotOf(stored.Step("request")).Y.ShouldBeGreaterThan(0);
        SpotOf(stored.Step("decide")).Y.ShouldBeGreaterThan(SpotOf(stored.Step("request")).Y);
    }

    [Fact]
    public async Task A_step_that_covers_another_is_shown_beside_it_and_the_others_keep_their_places()
    {
        var administrator = await host.AdministratorAsync();
        var shown = await administrator.SaveAsync(Heaped("heaped")).SavedAsync();
        OverlapsIn(shown).ShouldBeEmpty();
        SpotOf(shown.Step("request")).ShouldBe(new Spot(40, 900));
        SpotOf(shown.Step("granted")).ShouldBe(new Spot(40, 980));

        var saved = await administrator.SaveAsync(shown.DeepClone()).SavedAsync();
        ((int)saved["revision"]!).ShouldBe((int)shown["revision"]!);
    }

    [Fact]
    public async Task When_one_step_is_moved_the_others_stay_where_they_were_shown()
    {
        var administrator = await host.AdministratorAsync();
        var shown = await administrator.SaveAsync(Heaped("dragged")).SavedAsync();
        Place(shown, "request", -500, 900);
        var saved = await administrator.SaveAsync(shown.DeepClone()).SavedAsync();
        saved.Steps().Select(SpotOf).ShouldBe(shown.Steps().Select(SpotOf));
    }

    /// <summary>Two steps are at one place, a third is close below them, and two have no position.</summary>
    private static JsonObject Heaped(string id)
    {
        var workflow = Editing.SmallDefinition(id);
        Place(workflow, "request", 40, 900);
        Place(workflow, "decide", 40, 900);
        Place(workflow, "granted", 40, 980);
        return workflow;
    }

    private static void Place(JsonObject workflow, string step, int x, int y) =>
        workflow.Step(step)["metadata"]!["designer"] = JsonNode.Parse(
            $$"""{ "position": { "x": {{x}}, "y": {{y}} } }"""
        );

    private static Spot SpotOf(JsonObject step) =>
        Spot.FromJson(step["metadata"]!["designer"]!["position"]!.AsObject())!.Value;

    private static IEnumerable<string> OverlapsIn(JsonObject workflow)
    {
        var cards = workflow.Steps().Select(step => (Id: (string?)step["id"], Spot: SpotOf(step))).ToArray();
        return from card in cards
            from other in cards
            where card.Id != other.Id
            where Math.Abs(card.Spot.X - other.Spot.X) < CardWidth && Math.Abs(card.Spot.Y - other.Spot.Y) < CardHeight
            select $"{card.Id} covers {other.Id}";
    }
}
