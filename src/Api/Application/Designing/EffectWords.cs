using System.Reflection;
using System.Text.Json.Serialization;
using Procedures.Organisations;

namespace Procedures.Api.Application.Designing;

/// <summary>
/// Lists the changes that a step can make to the register, with their names and values. They are read from
/// <see cref="RegisterEffect"/> by reflection.
/// </summary>
internal static class EffectWords
{
    private static readonly Dictionary<Type, string> FieldTypes = new()
    {
        [typeof(DateOnly)] = "date",
        [typeof(OrganisationId)] = "organisation",
        [typeof(PersonId)] = "member",
        [typeof(JsonElement)] = "record",
    };

    public static readonly ImmutableArray<EffectView> All =
    [
        .. typeof(RegisterEffect)
            .GetCustomAttributes<JsonDerivedTypeAttribute>()
            // only a correction causes this one
            .Where(derived => derived.DerivedType != typeof(DetailsCorrected))
            .Select(derived => new EffectView(
                (string)derived.TypeDiscriminator!,
                EffectNames.DescribeKind((string)derived.TypeDiscriminator!),
                [
                    .. derived.DerivedType.GetConstructors()[0].GetParameters().Select(ValueOf),
                    .. OptionalOrganisation(derived.DerivedType),
                    .. derived.DerivedType == typeof(PostGiven)
                        ? [new("beside", "text", EffectNames.DescribeValue("beside")!, false)]
                        : Array.Empty<EffectValueView>(),
                ]
            )),
    ];

    /// <summary>Adds the optional organisation, for an effect outside the case's own organisation.</summary>
    private static IEnumerable<EffectValueView> OptionalOrganisation(Type kind) =>
        typeof(MemberEffect).IsAssignableFrom(kind)
            ? []
            : [new EffectValueView("organisation", "organisation", EffectNames.DescribeValue("organisation")!, false)];

    private static EffectValueView ValueOf(ParameterInfo parameter)
    {
        var name = JsonNamingPolicy.CamelCase.ConvertName(parameter.Name!);
        var type = Nullable.GetUnderlyingType(parameter.ParameterType) ?? parameter.ParameterType;
        return new EffectValueView(
            name,
            FieldTypes.GetValueOrDefault(type, "text"),
            EffectNames.DescribeValue(name) ?? new Text(name),
            !parameter.HasDefaultValue
        );
    }
}

public sealed record EffectView(string Kind, Text Label, ImmutableArray<EffectValueView> Values);

public sealed record EffectValueView(string Name, string Type, Text Label, bool Required)
{
    /// <summary>For a choice: the rule that lists its options.</summary>
    public string? Options { get; init; }
}
