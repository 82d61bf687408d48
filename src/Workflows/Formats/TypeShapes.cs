using System.Reflection;
using System.Text.Json.Serialization.Metadata;

namespace Procedures.Formats;

/// <summary>Makes shapes from the types into which JSON is deserialised.</summary>
internal static class TypeShapes
{
    /// <summary>Gives the shape of a property that cannot be derived from its type. Null: derive it.</summary>
    public delegate Shape? Override(Type owner, JsonPropertyInfo property);

    public static IEnumerable<Property> PropertiesOf(Type type, Override overriding) =>
        from property in JsonSerializerOptions.Web.GetTypeInfo(type).Properties
        where property is { Set: not null, IsExtensionData: false }
        let shape = overriding(type, property) ?? Build(property.PropertyType, overriding)
        select new Property(property.Name, shape)
        {
            IsRequired = property.AssociatedParameter is { HasDefaultValue: false, IsMemberInitializer: false },
            Member = property.AttributeProvider as MemberInfo,
        };

    public static Shape Build(Type declared, Override overriding)
    {
        var type = Nullable.GetUnderlyingType(declared) ?? declared;
        var contract = JsonSerializerOptions.Web.GetTypeInfo(type);
        return contract.Kind switch
        {
            JsonTypeInfoKind.Object => Shapes.Closed([.. PropertiesOf(type, overriding)]),
            JsonTypeInfoKind.Enumerable => new ListShape(Build(contract.ElementType!, overriding)),
            JsonTypeInfoKind.Dictionary => Shapes.MapOf(Build(contract.ElementType!, overriding)),
            JsonTypeInfoKind.None when type == typeof(string) || type == typeof(DateOnly) => Shapes.AText,
            JsonTypeInfoKind.None when type == typeof(int) => Shapes.ANumber,
            JsonTypeInfoKind.None when type == typeof(bool) => Shapes.AFlag,
            JsonTypeInfoKind.None or JsonTypeInfoKind.Union => Shapes.Anything,
        };
    }
}
