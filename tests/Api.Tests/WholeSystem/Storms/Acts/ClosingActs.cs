using System.Text.Json;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Running;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>An officer closes cases in bulk, and undoes that at once or much later.</summary>
internal static class ClosingActs
{
    public const string Closings = "/api/closings";

    public static readonly Act[] All =
    [
        new("close-in-bulk", 3, CloseAsync, CaseActs.IsOpen),
        new("undo-closing", 3, UndoAsync, @case => ClosingReasons.Find(@case) is not null),
    ];

    /// <summary>Closes the cases of one procedure in the organisation of the case, with their sub-cases.</summary>
    private static async Task CloseAsync(Turn turn)
    {
        var officer = turn.Dice.OneOf(turn.Staff.OfficerOf(turn.Case.Organisation), turn.Staff.ProvincialOfficer);
        var reason = turn.Dice.Pick(ClosingReasons.All);
        var filter =
            $"procedure={turn.Case.Procedure}&organisation={turn.Case.Organisation}&idleDays={turn.Dice.OneOf(0, 0, 0, 5)}";
        var cases = (await turn.GetAsync(officer, $"{Closings}/preview?reason={reason}&{filter}")).Rows("cases");

        var reply = await turn.PostAsync(
            officer,
            Closings,
            new
            {
                reason,
                cases,
                note = Turn.Reason,
            }
        );

        ShouldEqualPreview(turn, reply, cases, "a closing");
        if (reply.IsDone && turn.Dice.Chance(50))
            await UndoAsync(turn, officer, reply.Json.Text("id"), only: null);
    }

    private static async Task UndoAsync(Turn turn)
    {
        var officer = turn.Staff.ProvincialOfficer;
        var offered = (await CaseActs.OffersAsync(turn, officer))?.GetProperty("undoClosing").GetString();
        await UndoAsync(
            turn,
            officer,
            offered ?? $"{Guid.Empty}",
            only: turn.Dice.Chance(30) ? $"{turn.Case.Id}" : null
        );
    }

    private static async Task UndoAsync(Turn turn, PersonId officer, string closing, string? only)
    {
        var path = $"{Closings}/{closing}/undo";
        var cases = (await turn.GetAsync(officer, only is null ? path : $"{path}?case={only}")).Rows("cases");
        ShouldEqualPreview(
            turn,
            await turn.PostAsync(officer, path, new { @case = only }),
            cases,
            "the undo of a closing"
        );
    }

    private static void ShouldEqualPreview(Turn turn, Reply reply, JsonElement[] previewed, string act)
    {
        var count = reply.IsDone ? reply.Json.GetProperty("count").GetInt32() : 0;
        turn.Office.Findings.AddUnless(count == previewed.Length, $"{act} differs from its preview", () =>
            $"{previewed.Length} cases against {reply.Body}"
        );
    }
}
