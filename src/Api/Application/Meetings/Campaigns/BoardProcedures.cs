using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Rules;
using Procedures.Campaigns;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>One of the procedures that a campaign opens: its cases have a board of their own.</summary>
/// <param name="Shown">the board currently counts this procedure</param>
public sealed record BoardProcedureView(string Id, string Name, bool Shown);

/// <summary>The progress of another procedure of the campaign in a unit: "41/61".</summary>
public sealed record BesideView(string Procedure, int Done, int Scope);

/// <summary>A campaign that opens several procedures has a board for each. Each board also shows the progress of the other procedures.</summary>
internal static class BoardProcedures
{
    /// <summary>Returns the index of the procedure that the board counts; null if there is only one.</summary>
    public static int? ShownIndex(Campaign campaign, UnitFilter? filter) =>
        campaign.Opens.Length < 2
            ? null
            : Math.Max(0, campaign.Opens.ToList().FindIndex(opens => opens.Procedure == filter?.Procedure));

    public static IReadOnlyList<BoardProcedureView> Build(
        Campaign campaign,
        int? shownIndex,
        DefinitionCatalogue definitions,
        ViewContext context
    ) =>
        shownIndex is null
            ? []
            :
            [
                .. campaign
                    .Opens.Index()
                    .Select(opens => new BoardProcedureView(
                        opens.Item.Procedure,
                        definitions.Latest(opens.Item.Procedure) is { } definition
                            ? context.Say(definition.Name)
                            : opens.Item.Procedure,
                        opens.Index == shownIndex
                    )),
            ];

    /// <summary>
    /// Returns the year that the campaign rates, or null. A rating campaign is one that records its excluded people as
    /// "rating" records.
    /// </summary>
    public static int? RatingYearOf(VisibleCampaign visible) =>
        visible.Definition.Noted?.Record == "rating" ? visible.Stored.Launch.Period?.End.Year : null;

    /// <summary>Whether a milestone or a result appears on the board of that procedure.</summary>
    public static bool IsOnBoard(Campaign campaign, int? shownIndex, string? procedure) =>
        shownIndex is not { } index || Campaign.AppliesTo(procedure, campaign.Opens[index].Procedure);
}
