using System.Collections.Frozen;
using System.Text.Json;
using Microsoft.AspNetCore.Components;
using Procedures.Api.Application.WorkItems;
using Procedures.Api.Portal.Shared.Forms;

namespace Procedures.Api.Portal.WorkItems.Steps;

/// <summary>
/// The form of a step. A kind for which the plain form does not do has a component of its own in this folder, called after it (<c>VoteSheet</c> for a Vote) and
/// inheriting from this; nothing else has to know of it.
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
