using System.Collections.Frozen;
using System.Text.Json;
using Microsoft.AspNetCore.Components.Rendering;
using Procedures.Api.Portal.Shared.Forms.Types;

namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>One field of a drawn form. The component is found by the name of the field's type: <c>DateField</c> for a date.</summary>
public sealed class FieldInput : FieldComponent
{
    private const string Ending = "Field";

    private static readonly FrozenDictionary<string, Type> OfTypes = typeof(FieldInput)
        .Assembly.GetTypes()
        .Where(type =>
            type.IsSubclassOf(typeof(FieldComponent)) && type.Name.EndsWith(Ending, StringComparison.Ordinal)
        )
        .ToFrozenDictionary(type => JsonNamingPolicy.CamelCase.ConvertName(type.Name[..^Ending.Length]));

    /// <summary>The types that have a component.</summary>
    internal static IEnumerable<string> KnownTypes => OfTypes.Keys;

    protected override void BuildRenderTree(RenderTreeBuilder builder)
    {
        builder.OpenComponent(0, OfTypes.GetValueOrDefault(Field.Type, typeof(TextField)));
        builder.AddComponentParameter(1, nameof(Field), Field);
        builder.AddComponentParameter(2, nameof(Path), Path);
        builder.AddComponentParameter(3, nameof(Value), Value);
        builder.AddComponentParameter(4, nameof(PickedWords), PickedWords);
        builder.AddComponentParameter(5, nameof(Errors), Errors);
        builder.AddComponentParameter(6, nameof(Pick), Pick);
        builder.AddComponentParameter(7, nameof(InCell), InCell);
        builder.CloseComponent();
    }
}
