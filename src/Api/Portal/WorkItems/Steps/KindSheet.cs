using System.Collections.Frozen;
using Microsoft.AspNetCore.Components;
using Procedures.Api.Application.Forms;
using Procedures.Api.Application.WorkItems;
using Procedures.Api.Portal.Shared.Forms;

namespace Procedures.Api.Portal.WorkItems.Steps;

/// <summary>
/// The form of a step. If the plain form is not enough for a kind, add a subclass in this folder, named after the kind (<c>VoteSheet</c>
/// for a Vote). It needs no registration.
/// </summary>
public abstract class KindSheet : PortalComponent
{
    private const string Ending = "Sheet";

    private static readonly FrozenDictionary<string, Type> OfKinds = typeof(KindSheet)
        .Assembly.GetTypes()
        .Where(type => type.IsSubclassOf(typeof(KindSheet)) && type.Name.EndsWith(Ending, StringComparison.Ordinal))
        .ToFrozenDictionary(type => JsonNamingPolicy.KebabCaseLower.ConvertName(type.Name[..^Ending.Length]));

    [Parameter, EditorRequired]
    public required WorkItemView Item { get; set; }

    [Parameter, EditorRequired]
    public required FormErrors Errors { get; set; }

    private protected IReadOnlyList<FieldView> Fields => Item.Form.Fields;

    /// <summary>The component that shows the form of a work item.</summary>
    public static Type For(WorkItemView item) =>
        item.Sitting switch
        {
            { Waiting: not null } => typeof(Sittings.AgendaForm),
            { Items: not null } => typeof(Sittings.ResultForm),
            _ => OfKinds.GetValueOrDefault(item.Step.Kind, typeof(PlainSheet)),
        };
}
