using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Campaigns;
using Procedures.Api.Storage.Rules;
using Procedures.Campaigns;

namespace Procedures.Api.Application.Campaigns;

/// <summary>One of the procedures that a campaign opens: its cases have a board of their own.</summary>
/// <param name="Shown">the board currently counts this procedure</param>
public sealed record BoardProcedureView(string Id, string Name, bool Shown);

/// <summary>The progress of another procedure of the campaign in a unit: "41/61".</summary>
public sealed record BesideView(string Procedure, int Done, int Scope);

/// <summary>A campaign that opens several procedures has a board for each. Each board also shows the progress of the other procedures.</summary>
internal static class BoardProcedures
{
    /// <summary>Returns the index of the procedure that the board counts; null if there is only one.</summary>
    public static int? Shown(Campaign drawn, UnitFilter? filter) =>
        drawn.Opens.Length < 2
            ? null
            : Math.Max(
                0,
                drawn
                    .Opens.Index()
                    .FirstOrDefault(
                        opens => opens.Item.Procedure == filter?.Procedure,
                        (Index: 0, Item: drawn.Opens[0])
                    )
                    .Index
            );

    public static IReadOnlyList<BoardProcedureView> Of(
        Campaign drawn,
        int? shown,
        DefinitionBook definitions,
        ViewContext context
    ) =>
        shown is null
            ? []
            :
            [
                .. drawn
                    .Opens.Index()
                    .Select(opens => new BoardProcedureView(
                        opens.Item.Procedure,
                        definitions.Latest(opens.Item.Procedure) is { } definition
                            ? context.Say(definition.Name)
                            : opens.Item.Procedure,
                        opens.Index == shown
                    )),
            ];

    /// <summary>
    /// Returns the year of the ratings that the campaign's cases produce, or null. Such a campaign notes people without a rating in the
    /// same records.
    /// </summary>
    public static int? RatingYearOf(SeenCampaign seen) =>
        seen.Drawn.Noted?.Record == "rating" ? seen.Stored.Launch.Period?.End.Year : null;

    /// <summary>Whether a milestone or a result appears on the board of that procedure.</summary>
    public static bool Has(Campaign drawn, int? shown, string? of) =>
        shown is not { } at || Campaign.IsOf(of, drawn.Opens[at].Procedure);
}
