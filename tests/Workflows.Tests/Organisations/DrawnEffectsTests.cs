using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Organisations;

namespace Procedures.Workflows.Tests.Organisations;

/// <summary>Without these checks, a wrong or missing value of a register effect would show only when a case reaches it.</summary>
public class DrawnEffectsTests
{
    private static readonly string[] DrawnBeside = ["kind", "on", "when", "each"];

    [Fact]
    public void Every_effect_drawn_in_a_shipped_procedure_has_the_values_its_kind_needs_and_no_others()
    {
        var kinds = JsonSerializerOptions
            .Web.GetTypeInfo<RegisterEffect>()
            .PolymorphismOptions!.DerivedTypes.ToDictionary(
                kind => (string)kind.TypeDiscriminator!,
                kind => JsonSerializerOptions.Web.GetTypeInfo(kind.DerivedType).Properties
            );
        var seen = 0;
        foreach (
            var file in Directory.EnumerateFiles(
                Path.GetDirectoryName(Path.GetDirectoryName(ATree.RulesFile("competence.json")))!,
                "workflow.json",
                SearchOption.AllDirectories
            )
        )
        {
            foreach (var effect in Effects(JsonNode.Parse(File.ReadAllText(file))))
            {
                seen++;
                kinds.ShouldContainKey((string)effect["kind"]!, file);
                var properties = kinds[(string)effect["kind"]!];
                var drawn = effect.Select(property => property.Key).Except(DrawnBeside).ToList();
                drawn
                    .Except(properties.Select(property => property.Name))
                    .ShouldBeEmpty($"{file}: {effect.ToJsonString()}");
                properties
                    .Where(property => property.IsRequired)
                    .Select(property => property.Name)
                    .Except(drawn)
                    .ShouldBeEmpty($"{file}: {effect.ToJsonString()}");
            }
        }
        seen.ShouldBeGreaterThan(5);
    }

    [Fact]
    public void The_register_has_a_name_for_every_ethnicity_that_the_start_form_offers()
    {
        var form = JsonNode.Parse(
            File.ReadAllText(
                Path.Combine(
                    Path.GetDirectoryName(ATree.RulesFile("competence.json"))!,
                    "..",
                    "admission",
                    "workflow.json"
                )
            )
        );
        var offered = Objects(form).Single(owner => owner["id"] is JsonValue id && id.ToString() == "ethnicity")[
            "options"
        ]!.AsArray();
        foreach (var option in offered)
            Ethnicities.NameOf((string)option!["id"]!).ShouldBe((string)option["vi"]!);
        Ethnicities.NameOf("Giẻ Triêng").ShouldBe("Giẻ Triêng");
    }

    private static IEnumerable<JsonObject> Objects(JsonNode? node) =>
        node switch
        {
            JsonObject owner => owner.SelectMany(property => Objects(property.Value)).Prepend(owner),
            JsonArray array => array.SelectMany(Objects),
            _ => [],
        };

    private static IEnumerable<JsonObject> Effects(JsonNode? node) =>
        node switch
        {
            JsonObject owner => owner.SelectMany(property =>
                property.Key == "effects" && property.Value is JsonArray list
                    ? list.OfType<JsonObject>()
                    : Effects(property.Value)
            ),
            JsonArray array => array.SelectMany(Effects),
            _ => [],
        };
}
