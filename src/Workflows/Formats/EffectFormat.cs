using System.Text.Json.Serialization.Metadata;
using Procedures.Organisations;
using static Procedures.Formats.Shapes;
using static Procedures.Formats.TermFormat;

namespace Procedures.Formats;

/// <summary>The shapes of register effects, made from their types. See docs/reference/format/register-effects.md.</summary>
internal static class EffectFormat
{
    public static Shape Effects =>
        field ??= ListOf(new NamedShape("effect", () => new KindShape("kind", [.. Kinds.Select(VariantOf)])));

    private static IList<JsonDerivedType> Kinds =>
        JsonSerializerOptions.Web.GetTypeInfo<RegisterEffect>().PolymorphismOptions!.DerivedTypes;

    private static Variant VariantOf(JsonDerivedType kind)
    {
        var terms = TypeShapes
            .PropertiesOf(kind.DerivedType, (_, property) => property.Name == "values" ? TermsByName : ATerm)
            .Select(property => property with { IsRequired = false });
        var shape = Closed([
            Required("kind", AText, "The kind of change."),
            new("on", AText, "It applies only to this outcome."),
            new("when", ACondition, "It applies only if this holds."),
            new("each", AText, "A path to rows. It applies once for each."),
            .. terms,
        ]);
        return new((string)kind.TypeDiscriminator!, shape);
    }
}
