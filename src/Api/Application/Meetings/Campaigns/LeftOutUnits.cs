using Procedures.Api.Application.Register;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Rules;
using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>The units that a campaign leaves out for one reason.</summary>
public sealed record LeftOutView(string Reason, IReadOnlyList<string> Units)
{
    /// <summary>The register lacks the meeting day or the term that the scope asks for.</summary>
    public bool LacksValue { get; init; }
}

/// <summary>Names every organisation of a campaign's kind that gets no case, and says why. Pure.</summary>
internal sealed class LeftOutUnits(
    Campaign campaign,
    CampaignLaunched launch,
    OrganisationSnapshot facts,
    ReferenceData current,
    ViewContext context
)
{
    private const string OrganisationPrefix = "organisation.";

    /// <param name="takesPart">whether the unit uses the procedure</param>
    public IReadOnlyList<LeftOutView> ListBelow(OrganisationId launcher, Func<OrganisationId, Opens, bool> takesPart)
    {
        var tree = current.Directory;
        var leftOut =
            from opens in campaign.Opens
            let condition = (opens.For as OrganisationsIn)?.Condition
            where condition is not null
            let top = opens.Under is { } under ? tree.Place(under, launcher, launch.On) ?? launcher : launcher
            from unit in tree.WithinAt(top, launch.On).Order(TreePosition.OrderIn(tree, launch.On))
            let reason = ReasonOf(unit, condition, takesPart(unit, opens))
            where reason is not null
            group context.OrganisationWithParents(unit) by reason into units
            orderby units.Key.LacksValue descending
            select units.Key with
            {
                Units = [.. units.Distinct()],
            };
        return [.. leftOut];
    }

    /// <summary>Returns null for a unit that gets a case, or is of another type.</summary>
    private LeftOutView? ReasonOf(OrganisationId unit, Condition condition, bool takesPart)
    {
        var values = new GivenValues(
            new OrganisationValues(current.Directory.Get(unit), facts, current, launch.On),
            launch.Given
        );
        ImmutableArray<Condition> parts = condition is All all ? all.Conditions : [condition];
        var paths = parts.Where(part => !part.Holds(values)).Select(OrganisationPathOf).ToArray();
        if (paths.Contains("type"))
            return null;
        if (!takesPart)
            return WithReason(context.Say("Chưa dùng quy trình này", "Does not use this procedure yet"));
        if (paths is [var path, ..])
            return OutsideScope(path, values);
        var exclusion = campaign.Excluded.FirstOrDefault(exclusion => exclusion.When.Holds(values));
        return exclusion is null ? null : WithReason(context.SayWithRuleValues(exclusion.Label));
    }

    private LeftOutView OutsideScope(string? path, GivenValues values)
    {
        var recorded = RecordKinds
            .All.Where(kind => kind.OfOrganisations)
            .SelectMany(kind => kind.Values)
            .Where(value => value.Id == path);
        if (recorded.Select(value => value.Name).FirstOrDefault() is not { } name)
            return WithReason(context.Say("Ngoài phạm vi của kế hoạch", "Outside the scope of the plan"));
        return values.GetValue(OrganisationPrefix + path).IsEmpty
            ? WithReason(context.Say($"Sổ chưa ghi “{name.Vi}”", $"“{name.En}” is not on record")) with
            {
                LacksValue = path is "meetingDay" or "termUntil",
            }
            : WithReason(context.Say($"“{name.Vi}” ngoài phạm vi của kế hoạch", $"“{name.En}” is outside the plan"));
    }

    private static string? OrganisationPathOf(Condition condition) =>
        condition
            .References.Select(reference => reference.Name)
            .FirstOrDefault(name => name.StartsWith(OrganisationPrefix, StringComparison.Ordinal))
            ?[OrganisationPrefix.Length..];

    private static LeftOutView WithReason(string reason) => new(reason, []);
}
