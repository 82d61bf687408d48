using Procedures.Api.Application.Cases;
using Procedures.Api.Application.WorkItems;
using Procedures.Campaigns;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Campaigns;

/// <summary>What a board counts: grassroots organisations of one kind, in one area, with one mark, and in them all sub-cases or those alone that have a milestone of their own.</summary>
public sealed record UnitFilter(string? Kind = null, string? Area = null, string? Mark = null)
{
    public static readonly UnitFilter None = new();

    public string? Kind { get; init; } = Filled(Kind);
    public string? Area { get; init; } = Filled(Area);
    public string? Mark { get; init; } = Filled(Mark);
    /// <summary>Of a campaign that opens several: the procedure whose cases are counted; null: the first.</summary>
    public string? Procedure { get; init => field = Filled(value); }
    /// <summary>Id of a milestone that only some have: "đại hội điểm".</summary>
    public string? Only { get; init => field = Filled(value); }

    // of all marks those by which results are compared
    private static readonly string[] Marks = [OrganisationFlags.EthnicMinority, OrganisationFlags.Border];

    internal bool Holds(OrganisationId id, OrganisationDirectory directory, DateOnly today) =>
        directory.Get(id) is var organisation && (Kind is null || organisation.Kind == Kind) && (Area is null || organisation.Area == Area) && (Mark is null || IsMarked(id, Mark, directory, today));

    /// <summary>What a commune is, all in it are.</summary>
    private static bool IsMarked(OrganisationId id, string mark, OrganisationDirectory directory, DateOnly today) => directory.AncestorsAt(id, today).Prepend(id).Any(one => directory.HasFlag(one, mark, today));

    private static string? Filled(string? word) => string.IsNullOrEmpty(word) ? null : word;

    /// <summary>The milestone's place in the drawing; null: all sub-cases are counted.</summary>
    internal int? MilestoneIn(Campaign drawn) => drawn.Milestones.Index().Where(one => one.Item is { When: not null, Due: not null } && one.Item.Id == Only).Select(one => (int?)one.Index).FirstOrDefault();

    /// <summary>What these organisations and their sub-cases can be told apart by.</summary>
    internal static IReadOnlyList<ChoiceView> ChoicesFor(IReadOnlyCollection<OrganisationId> units, Campaign drawn, ViewContext context)
    {
        Organisation[] organisations = [.. units.Select(context.Organisations.Get)];
        var kinds = OrganisationKinds.All.Where(kind => organisations.Any(one => one.Kind == kind.Id)).Select(kind => new OptionView(kind.Id, context.Say(kind.Name))).ToArray();
        var areas = OrganisationAreas.All.Where(area => organisations.Any(one => one.Area == area.Id)).Select(area => new OptionView(area.Id, context.Say(area.Name))).ToArray();
        var marks = Marks.Where(mark => units.Any(unit => IsMarked(unit, mark, context.Organisations, context.Today))).Select(mark => new OptionView(mark, OrganisationFlags.NameOf(mark, context.English))).ToArray();
        var choices = new List<ChoiceView>();
        if (kinds.Length > 1) choices.Add(new("kind", context.Say("Loại hình", "Kind"), kinds));
        if (areas.Length > 1) choices.Add(new("area", context.Say("Địa bàn", "Area"), areas));
        if (marks.Length > 0) choices.Add(new("mark", context.Say("Vùng", "Region"), marks));
        OptionView[] some = [.. drawn.Milestones.Where(milestone => milestone is { When: not null, Due: not null }).Select(milestone => new OptionView(milestone.Id, context.Say(milestone.Label)))];
        if (some.Length > 0) choices.Add(new("only", context.Say("Chỉ xem", "Only"), some));
        return choices;
    }
}

/// <summary>One thing by which a list can be narrowed.</summary>
/// <param name="Name">of the parameter</param>
public sealed record ChoiceView(string Name, string Label, IReadOnlyList<OptionView> Options);
