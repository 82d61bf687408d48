using System.Reflection;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Formats;

/// <summary>What may appear at one place of a file. The warnings about unknown properties and the JSON Schemas are both made from shapes.</summary>
internal abstract class Shape
{
    /// <summary>The objects at this place and below it, each with the shape that it should have.</summary>
    public abstract IEnumerable<(Source Source, ObjectShape Shape)> ObjectsIn(Source source);
}

/// <summary>A value whose inside is not described.</summary>
/// <param name="types">the allowed types, by their JSON Schema names; if empty, any type is allowed</param>
internal sealed class ValueShape(params ImmutableArray<string> types) : Shape
{
    public ImmutableArray<string> Types => types;

    /// <summary>The values that an editor offers.</summary>
    public ImmutableArray<string> Values { get; init; } = [];

    /// <summary>No other values are allowed.</summary>
    public bool IsClosed { get; init; }

    public override IEnumerable<(Source, ObjectShape)> ObjectsIn(Source source) => [];
}

/// <param name="Description">in English, for an editor</param>
internal sealed record Property(string Name, Shape Shape, string? Description = null)
{
    public bool IsRequired { get; init; }

    /// <summary>The member into which it is deserialised. Its comment is the description.</summary>
    public MemberInfo? Member { get; init; }

    /// <summary>Set if a kind of step declares it.</summary>
    public StepInput? Input { get; init; }

    /// <summary>True if it belongs to Elsa or to an editor, so the engine does not read it.</summary>
    public bool IsUnread { get; init; }
}

/// <summary>An object with named properties.</summary>
internal sealed class ObjectShape(ImmutableArray<Property> properties) : Shape
{
    public ImmutableArray<Property> Properties => properties;

    /// <summary>Others may add properties, as Elsa does. Only a near miss of a known name is reported.</summary>
    public bool IsOpen { get; init; }

    /// <summary>A text may replace the object.</summary>
    public bool HasShortForm { get; init; }

    /// <summary>Most readers also take Elsa's PascalCase.</summary>
    public bool IsCaseSensitive { get; init; }

    public Property? Find(string name)
    {
        var comparison = IsCaseSensitive ? StringComparison.Ordinal : StringComparison.OrdinalIgnoreCase;
        foreach (var property in properties)
            if (property.Name.Equals(name, comparison))
                return property;
        return null;
    }

    public override IEnumerable<(Source, ObjectShape)> ObjectsIn(Source source)
    {
        if (!source.IsObject)
            return [];
        var below = source.Properties.SelectMany(property =>
            Find(property.Name)?.Shape.ObjectsIn(property.Value) ?? []
        );
        return below.Prepend((source, this));
    }
}

/// <summary>An object whose names the author chooses.</summary>
internal sealed class MapShape(Shape value) : Shape
{
    public Shape Value => value;

    public override IEnumerable<(Source, ObjectShape)> ObjectsIn(Source source) =>
        source.Properties.SelectMany(property => value.ObjectsIn(property.Value));
}

internal sealed class ListShape(Shape item) : Shape
{
    public Shape Item => item;

    /// <summary>One item may replace the list.</summary>
    public bool TakesSingle { get; init; }

    public override IEnumerable<(Source, ObjectShape)> ObjectsIn(Source source) =>
        source.Items.SelectMany(item.ObjectsIn);
}

/// <summary>The input of a step, which Elsa Studio may wrap in an expression.</summary>
internal sealed class InputShape(Shape value) : Shape
{
    public Shape Value => value;

    /// <summary>It is also stored with its wrapper.</summary>
    public bool IsWrapped { get; init; }

    public override IEnumerable<(Source, ObjectShape)> ObjectsIn(Source source) => value.ObjectsIn(source.Input);
}

/// <summary>A shape that is used in several places, or inside itself.</summary>
internal sealed class NamedShape(string name, Func<Shape> describe) : Shape
{
    private readonly Lazy<Shape> content = new(describe);

    public string Name => name;
    public Shape Content => content.Value;

    public override IEnumerable<(Source, ObjectShape)> ObjectsIn(Source source) => Content.ObjectsIn(source);
}

internal sealed record Variant(string Name, ObjectShape Shape, string? Description = null);

/// <summary>An object of several kinds. The value of one property names the kind: the type of a step.</summary>
internal sealed class KindShape(string discriminator, ImmutableArray<Variant> kinds) : Shape
{
    public string Discriminator => discriminator;
    public ImmutableArray<Variant> Kinds => kinds;

    public override IEnumerable<(Source, ObjectShape)> ObjectsIn(Source source)
    {
        var name = source[discriminator].Text;
        return kinds.FirstOrDefault(kind => kind.Name == name)?.Shape.ObjectsIn(source) ?? [];
    }
}

/// <summary>An object of several kinds, each with a leading property of its own: "addDays" in a term.</summary>
internal sealed class OperatorShape(ImmutableArray<Variant> operators) : Shape
{
    private readonly ObjectShape anyOperator = new([
        .. operators.SelectMany(variant => variant.Shape.Properties).DistinctBy(property => property.Name),
    ])
    {
        IsCaseSensitive = true,
    };

    public ImmutableArray<Variant> Operators => operators;

    /// <summary>The types of JSON that may replace the object.</summary>
    public ImmutableArray<string> PlainTypes { get; init; } = [];

    public override IEnumerable<(Source, ObjectShape)> ObjectsIn(Source source)
    {
        if (!source.IsObject)
            return [];
        var chosen = operators.FirstOrDefault(variant => source.Json.TryGetProperty(variant.Name, out _));
        // without an operator, the leading property itself may be misspelt
        return chosen?.Shape.ObjectsIn(source) ?? [(source, anyOperator)];
    }
}
