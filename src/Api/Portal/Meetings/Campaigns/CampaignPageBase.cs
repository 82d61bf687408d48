using Microsoft.AspNetCore.Components;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Meetings.Campaigns;

namespace Procedures.Api.Portal.Meetings.Campaigns;

/// <summary>A page about the part of a campaign that its address selects.</summary>
public abstract class CampaignPageBase : PortalPage
{
    private static readonly string[] FilterNames = ["step", "unit", "kind", "area", "mark", "only", "procedure"];

    [Parameter]
    public string Id { get; set; } = "";

    [SupplyParameterFromQuery]
    private protected int? Unit { get; set; }

    private protected string? Step => ValueOf("step");

    private protected UnitFilter Filter =>
        new(ValueOf("kind"), ValueOf("area"), ValueOf("mark"))
        {
            Only = ValueOf("only"),
            Procedure = ValueOf("procedure"),
        };

    /// <summary>The address of the board or of a page below it, with this page's filter and some parameters replaced.</summary>
    private protected string AddressOf(string page, params (string Name, string? Value)[] changes)
    {
        var kept = FilterNames.Except(changes.Select(change => change.Name)).Select(name => (name, ValueOf(name)));
        return Addresses.WithQuery($"/campaigns/{Id}{page}", [.. changes, .. kept]);
    }

    private string? ValueOf(string name) => Http.Request.Query[name].FirstOrDefault();
}
