using System.Collections.Frozen;
using System.Text.Json;
using Microsoft.AspNetCore.Components;
using Procedures.Api.Application.WorkItems;
using Procedures.Api.Portal.Shared.Forms;

namespace Procedures.Api.Portal.Rules;

/// <summary>
/// The form of something that an office writes. A kind for which the plain form does not do has a component of its own in this folder, called after the kind's id
/// (<c>TemplateSheet</c> for a template) and inheriting from this; nothing else has to know of it. A button <c>name="act" value="try:…"</c> shows the page again with what was typed.
/// </summary>
public abstract class OverrideSheet : PortalComponent
{
    /// <summary>In front of the fields of the thing; those of the page (its days, its document) stand beside them.</summary>
    public const string Prefix = "typed";

    private const string Ending = "Sheet";

    private static readonly FrozenDictionary<string, Type> OfKinds = typeof(OverrideSheet)
        .Assembly.GetTypes()
        .Where(type => type.IsSubclassOf(typeof(OverrideSheet)) && type.Name.EndsWith(Ending, StringComparison.Ordinal))
        .ToFrozenDictionary(type => JsonNamingPolicy.KebabCaseLower.ConvertName(type.Name[..^Ending.Length]));

    /// <summary>Which thing; null: a new one.</summary>
    [Parameter]
    public string? Key { get; set; }

    [Parameter, EditorRequired]
    public required IReadOnlyList<FieldView> Fields { get; set; }

    /// <summary>What is in the form: typed, or what holds.</summary>
    [Parameter]
    public JsonElement? Typed { get; set; }

    /// <summary>What the button after "try:" said; null: none was pressed.</summary>
    [Parameter]
    public string? Tried { get; set; }

    [Parameter, EditorRequired]
    public required FormErrors Errors { get; set; }

    /// <summary>Where a field stands in the form and in its errors.</summary>
    private protected static string PathOf(string field) => FieldPath.Under(Prefix, field);

    /// <summary>The component that shows the form of a kind.</summary>
    public static Type For(string kind) => OfKinds.GetValueOrDefault(kind, typeof(PlainOverrideSheet));
}
