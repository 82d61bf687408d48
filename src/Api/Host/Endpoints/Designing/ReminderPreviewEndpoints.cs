using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Designing;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;

namespace Procedures.Api.Host.Endpoints.Designing;

/// <summary>Previews the email of a reminder. The workflow may be unsaved.</summary>
internal static class ReminderPreviewEndpoints
{
    /// <param name="Of">the id of a step or a span</param>
    /// <param name="Row">the reminder's zero-based index in the schedule or preset</param>
    /// <param name="Outcomes">the outcomes, by step, that lead a case there</param>
    public sealed record DraftReminderRequest(
        [Required] JsonElement? Definition,
        string? Of,
        int Row = 0,
        Dictionary<string, string>? Outcomes = null
    );

    public static void MapReminderPreview(this IEndpointRouteBuilder routes) =>
        routes
            .MapPost("/api/designer/reminder-preview", Preview)
            .RequireAuthorization(Policies.Administrator)
            .WithTags("Designer")
            .WithMetadata(LargeWorkflow.Limit)
            .Describe("PreviewDraftReminder", "Preview a reminder's emails for a simulated case");

    private static async Task<Results<Ok<DraftReminderView>, ProblemHttpResult>> Preview(
        DraftReminderRequest request,
        DraftReminders reminders,
        Caller caller
    )
    {
        if (UnsavedWorkflow.Read(request.Definition, out var document) is { } refusal)
            return caller.Refuse(refusal);
        var reminder = new DraftReminder(request.Of ?? "", request.Row, request.Outcomes);
        var preview = await reminders.PreviewAsync(document!, reminder, caller.Language, caller.Aborted);
        return caller.OkOrNotFound(preview);
    }
}
