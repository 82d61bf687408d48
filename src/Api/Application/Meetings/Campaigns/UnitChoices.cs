using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Campaigns;
using Procedures.Organisations;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>A filter of a list, with its options.</summary>
/// <param name="Name">the name of the query parameter</param>
public sealed record ChoiceView(string Name, string Label, IReadOnlyList<OptionView> Options);

internal static class UnitChoices
{
    // The only marks by which results are compared.
    private static readonly string[] Marks = [OrganisationFlags.EthnicMinority, OrganisationFlags.Border];

    /// <summary>Refuses a value that no organisation and no sub-case of this campaign could have.</summary>
    internal static void Check(UnitFilter? filter, Campaign campaign)
    {
        if (filter is null)
            return;
        QueryValues.OneOf("kind", filter.Kind, OrganisationKinds.All.Select(kind => kind.Id));
        QueryValues.OneOf("area", filter.Area, OrganisationAreas.All.Select(area => area.Id));
        QueryValues.OneOf("mark", filter.Mark, Marks);
        QueryValues.OneOf("procedure", filter.Procedure, campaign.Opens.Select(opens => opens.Procedure));
        if (filter.Only is not null && filter.MilestoneIn(campaign) is null)
            QueryValues.Refuse("only");
    }

    /// <summary>Returns the filters that can narrow these organisations and their sub-cases.</summary>
    internal static IReadOnlyList<ChoiceView> List(
        IReadOnlyCollection<OrganisationId> units,
        Campaign campaign,
        ViewContext context
    )
    {
        Organisation[] organisations = [.. units.Select(context.Organisations.Get)];
        var kinds = OrganisationKinds
            .All.Where(kind => organisations.Any(organisation => organisation.Kind == kind.Id))
            .Select(kind => new OptionView(kind.Id, context.Say(kind.Name)))
            .ToArray();
        var areas = OrganisationAreas
            .All.Where(area => organisations.Any(organisation => organisation.Area == area.Id))
            .Select(area => new OptionView(area.Id, context.Say(area.Name)))
            .ToArray();
        var marks = Marks
            .Where(mark => units.Any(unit => UnitFilter.IsMarked(unit, mark, context.Organisations, context.Today)))
            .Select(mark => new OptionView(mark, OrganisationFlags.LabelOf(mark).In(context.Language)))
            .ToArray();
        var choices = new List<ChoiceView>();
        if (kinds.Length > 1)
            choices.Add(new("kind", context.Say("Loại hình", "Category"), kinds));
        if (areas.Length > 1)
            choices.Add(new("area", context.Say("Địa bàn", "Area"), areas));
        if (marks.Length > 0)
            choices.Add(new("mark", context.Say("Vùng", "Region"), marks));
        OptionView[] conditionalMilestones =
        [
            .. campaign
                .Milestones.Where(milestone => milestone is { When: not null, Due: not null })
                .Select(milestone => new OptionView(milestone.Id, context.Say(milestone.Label))),
        ];
        if (conditionalMilestones.Length > 0)
            choices.Add(new("only", context.Say("Chỉ xem", "Show only"), conditionalMilestones));
        return choices;
    }
}
