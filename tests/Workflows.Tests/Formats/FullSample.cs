using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Procedures.Formats;

namespace Procedures.Workflows.Tests.Formats;

/// <summary>Makes up a file that has every property of a shape, and every kind of step and effect. It need not make sense.</summary>
internal sealed class FullSample
{
    private int texts;

    public static JsonNode Of(Shape shape) => new FullSample().Make(shape, [])!;

    /// <param name="around">the named shapes that enclose this place</param>
    private JsonNode? Make(Shape shape, ImmutableHashSet<string> around) =>
        shape switch
        {
            ValueShape { Values: [var first, ..] } => first,
            ValueShape { Types: ["number"] } => 1,
            ValueShape { Types: ["boolean"] } => true,
            ValueShape => $"text-{texts++}",
            ObjectShape @object => Make(@object, around),
            MapShape map => new JsonObject { ["name"] = Make(map.Value, around) },
            ListShape list => new JsonArray([.. Items(list.Item, around)]),
            InputShape input => Make(input.Value, around),
            NamedShape named => around.Contains(named.Name) ? null : Make(named.Content, around.Add(named.Name)),
            OperatorShape { PlainTypes.IsEmpty: true } => new JsonObject { ["all"] = new JsonArray() },
            OperatorShape => "today",
            _ => throw new NotSupportedException(shape.GetType().Name),
        };

    private JsonObject Make(ObjectShape shape, ImmutableHashSet<string> around) =>
        new(shape.Properties.Select(property => KeyValuePair.Create(property.Name, Make(property.Shape, around))));

    private IEnumerable<JsonNode?> Items(Shape item, ImmutableHashSet<string> around)
    {
        if (((item as NamedShape)?.Content ?? item) is not KindShape shape)
            return [Make(item, around)];
        return shape.Kinds.Select(kind =>
        {
            var sample = Make(kind.Shape, around);
            sample[shape.Discriminator] = kind.Name;
            return sample;
        });
    }
}
