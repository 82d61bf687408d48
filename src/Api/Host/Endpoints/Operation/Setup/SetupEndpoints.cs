using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Operation.Setup;
using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;

namespace Procedures.Api.Host.Endpoints.Operation.Setup;

/// <summary>Initial setup over HTTP, for administrators.</summary>
internal static class SetupEndpoints
{
    public sealed record PaperBooksRequest(IReadOnlyDictionary<string, int> Last);

    public sealed record TrialRequest(string? Address);

    /// <param name="Accept">the ids of the procedures' assumed values that the caller has read and accepts</param>
    public sealed record SwitchRequest(
        [Required] IReadOnlyList<string>? Procedures,
        string? Number,
        DateOnly? Date,
        IReadOnlyList<string>? Accept = null
    );

    public static void MapSetup(this IEndpointRouteBuilder routes)
    {
        var setup = routes.MapGroup("/api/begin").RequireAuthorization(Policies.Administrator).WithTags("Setup");
        setup
            .MapGet("", async (Caller caller, SetupWizard wizard) =>
                TypedResults.Ok(await wizard.StepsAsync(caller.Viewer, caller.Language))
            )
            .Describe("GetSetup", "List the setup steps and their status");
        setup
            .MapPost("later", async (SetupWizard wizard) =>
            {
                await wizard.PostponeAsync();
                return TypedResults.NoContent();
            })
            .Describe("PutSetupOff", "Postpone setup");
        setup.MapPost("trial-mail", SendTestEmail).Describe("SendTrialMail", "Send a test email");
        setup
            .MapGet("switches", async (Caller caller, SwitchCommands commands) =>
                TypedResults.Ok(await commands.ListAsync(caller.Language))
            )
            .Describe("ListSwitches", "List procedures that are turned on by an order");
        setup.MapPost("switches", SwitchOn).Describe("SwitchProceduresOn", "Turn procedures on");
        setup
            .MapGet("paper-books/{organisation:int}", GetLastPaperNumbers)
            .Describe("GetLastPaperNumbers", "Get the last numbers in an issuer's paper registers");
        setup
            .MapPost("paper-books/{organisation:int}", SetLastPaperNumbers)
            .Describe("SetLastPaperNumbers", "Set the numbers an issuer has already used");
    }

    private static async Task<Results<Ok<MailTrialView>, ProblemHttpResult>> SendTestEmail(
        TrialRequest request,
        Caller caller,
        TestEmail email
    ) => caller.OkOrRefuse(await email.SendAsync(caller.Viewer, request.Address, caller.Language));

    private static async Task<Results<Ok<IReadOnlyList<PaperBookView>>, ProblemHttpResult>> GetLastPaperNumbers(
        int organisation,
        Caller caller,
        PaperBookCommands commands
    ) => caller.OkOrNotFound(await commands.ListAsync(new(organisation), caller.Language));

    private static async Task<Results<Ok<IReadOnlyList<PaperBookView>>, ProblemHttpResult>> SetLastPaperNumbers(
        int organisation,
        PaperBooksRequest request,
        Caller caller,
        PaperBookCommands commands
    ) =>
        await commands.SetAsync(
            ActingUser.From(caller.Viewer),
            new(organisation),
            request.Last ?? new Dictionary<string, int>()
        )
            is { } refusal
            ? caller.Refuse(refusal)
            : TypedResults.Ok((await commands.ListAsync(new(organisation), caller.Language))!);

    private static async Task<Results<Ok<IReadOnlyList<SwitchView>>, ProblemHttpResult>> SwitchOn(
        SwitchRequest request,
        Caller caller,
        SwitchCommands commands
    ) =>
        await commands.SwitchOnAsync(
            ActingUser.From(caller.Viewer),
            request.Procedures ?? [],
            request.Number,
            request.Date,
            request.Accept
        )
            is { } refusal
            ? caller.Refuse(refusal)
            : TypedResults.Ok(await commands.ListAsync(caller.Language));
}
