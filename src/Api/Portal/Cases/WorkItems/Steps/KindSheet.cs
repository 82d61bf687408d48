using System.Collections.Frozen;
using Microsoft.AspNetCore.Components;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Portal.Shared.Forms;

namespace Procedures.Api.Portal.Cases.WorkItems.Steps;

/// <summary>
/// The form of a step. If the plain form is not enough for a kind, add a subclass in this folder, named after the kind (<c>VoteSheet</c>
/// for a Vote). It needs no registration.
/// </summary>
public abstract class KindSheet : PortalComponent
{
    private const string Suffix = "Sheet";

    private static readonly FrozenDictionary<string, Type> ComponentsByKind = typeof(KindSheet)
        .Assembly.GetTypes()
        .Where(type => type.IsSubclassOf(typeof(KindSheet)) && type.Name.EndsWith(Suffix, StringComparison.Ordinal))
        .ToFrozenDictionary(type => JsonNamingPolicy.KebabCaseLower.ConvertName(type.Name[..^Suffix.Length]));

    [Parameter, EditorRequired]
    public required WorkItemView Item { get; set; }

    [Parameter, EditorRequired]
    public required FormErrors Errors { get; set; }

    private protected IReadOnlyList<FieldView> Fields => Item.Form.Fields;

    private protected int? Number(string id) =>
        (int?)Item.Sheet?.Numbers.FirstOrDefault(number => number.Id == id)?.Value;

    private protected IReadOnlyList<SheetRowView> Rows(string id) =>
        Item.Sheet?.Rows.FirstOrDefault(rows => rows.Id == id)?.Rows ?? [];

    /// <summary>The component that shows the form of a work item.</summary>
    public static Type For(WorkItemView item) =>
        item.Sitting switch
        {
            { Waiting: not null } => typeof(Agenda.AgendaForm),
            { Items: not null } => typeof(Agenda.ResultForm),
            _ => ComponentsByKind.GetValueOrDefault(item.Step.Kind, typeof(PlainSheet)),
        };

    /// <summary>Whether the step's sheet shows the result while the counts are typed.</summary>
    public static bool ShowsResult(WorkItemView item) =>
        new[] { typeof(VoteSheet), typeof(GradedVoteSheet), typeof(ElectionSheet) }.Contains(For(item));
}
