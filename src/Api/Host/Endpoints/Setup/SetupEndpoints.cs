using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Setup;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Storage.Running;

namespace Procedures.Api.Host.Endpoints.Setup;

/// <summary>The first day of an office over HTTP, for administrators.</summary>
internal static class SetupEndpoints
{
    /// <param name="FromNextPeriod">a period that has begun gets no case</param>
    /// <param name="Pilots">ids of organisations</param>
    public sealed record FirstDayRequest(DateOnly? Day, bool FromNextPeriod = false, IReadOnlyList<int>? Pilots = null);

    public sealed record PaperBooksRequest(IReadOnlyDictionary<string, int> Last);

    public sealed record TrialRequest(string? Address);

    public sealed record SwitchRequest([Required] IReadOnlyList<string>? Procedures, string? Number, DateOnly? Date);

    public static void MapSetup(this IEndpointRouteBuilder routes)
    {
        var begin = routes.MapGroup("/api/begin").RequireAuthorization(Policies.Administrator).WithTags("Setup");
        begin
            .MapGet("", async (Asking asking, SetupQueries reads) =>
                TypedResults.Ok(await reads.LinesAsync(asking.Viewer, asking.Language))
            )
            .Describe("GetSetup", "The steps of the setup, and which are done");
        begin
            .MapPost("later", async (SetupQueries reads) =>
            {
                await reads.GoOnLaterAsync();
                return TypedResults.NoContent();
            })
            .Describe("PutSetupOff", "Go on with the setup later");
        begin.MapPost("trial-mail", Try).Describe("SendTrialMail", "Send a trial mail");
        begin
            .MapGet("first-days/{procedure}", Preview)
            .Describe("GetFirstDay", "From which day a procedure opens cases by itself");
        begin.MapPost("first-days/{procedure}", Set).Describe("SetFirstDay", "Set the first day of a procedure");
        begin
            .MapGet("switches", (Asking asking, SwitchCommands acts) => TypedResults.Ok(acts.List(asking.Language)))
            .Describe("ListSwitches", "Procedures that an order switches on");
        begin.MapPost("switches", SwitchOn).Describe("SwitchProceduresOn", "Switch procedures on");
        begin
            .MapGet("paper-books/{organisation:int}", Books)
            .Describe("GetLastPaperNumbers", "The last numbers in an issuer's books of papers");
        begin
            .MapPost("paper-books/{organisation:int}", SetBooks)
            .Describe("SetLastPaperNumbers", "Say which numbers an issuer has used already");
    }

    private static async Task<Results<Ok<MailTrialView>, ProblemHttpResult>> Try(
        TrialRequest request,
        Asking asking,
        MailTrial trial
    )
    {
        var (answer, refusal) = await trial.SendAsync(asking.Viewer, request.Address, asking.Language);
        return refusal is null ? TypedResults.Ok(answer!) : asking.Refuse(refusal);
    }

    private static async Task<Results<Ok<IReadOnlyList<PaperBookView>>, ProblemHttpResult>> Books(
        int organisation,
        Asking asking,
        PaperBookCommands acts
    ) =>
        await acts.ListAsync(new(organisation), asking.Language) is { } found
            ? TypedResults.Ok(found)
            : asking.Refuse(Refusals.NotFound);

    private static async Task<Results<Ok<IReadOnlyList<PaperBookView>>, ProblemHttpResult>> SetBooks(
        int organisation,
        PaperBooksRequest request,
        Asking asking,
        PaperBookCommands acts
    ) =>
        await acts.SetAsync(
            ActingUser.Of(asking.Viewer),
            new(organisation),
            request.Last ?? new Dictionary<string, int>()
        )
            is { } refusal
            ? asking.Refuse(refusal)
            : TypedResults.Ok((await acts.ListAsync(new(organisation), asking.Language))!);

    private static async Task<Results<Ok<IReadOnlyList<SwitchView>>, ProblemHttpResult>> SwitchOn(
        SwitchRequest request,
        Asking asking,
        SwitchCommands acts
    ) =>
        await acts.SwitchOnAsync(ActingUser.Of(asking.Viewer), request.Procedures ?? [], request.Number, request.Date)
            is { } refusal
            ? asking.Refuse(refusal)
            : TypedResults.Ok(acts.List(asking.Language));

    /// <summary>Counts the cases that a first day would open, and saves nothing.</summary>
    private static async Task<Results<Ok<FirstDayView>, ProblemHttpResult>> Preview(
        string procedure,
        DateOnly? day,
        bool? fromNextPeriod,
        int[]? pilots,
        Asking asking,
        FirstDayQueries queries
    )
    {
        var isChosen = fromNextPeriod is not null || pilots is { Length: > 0 };
        var choice = isChosen ? new FirstDayChoice(fromNextPeriod ?? false, pilots ?? []) : null;
        return await queries.PreviewAsync(procedure, day, asking.Language, choice) is { } found
            ? TypedResults.Ok(found)
            : asking.Refuse(Refusals.NotFound);
    }

    /// <summary>
    /// Without <c>day</c>, the procedure stops opening cases. A first day opens nothing where the procedure's group
    /// is switched off.
    /// </summary>
    private static async Task<Results<Ok<FirstDayView>, ProblemHttpResult>> Set(
        string procedure,
        FirstDayRequest request,
        Asking asking,
        RolloutCommands commands,
        FirstDayQueries queries
    )
    {
        var choice = new FirstDayChoice(request.FromNextPeriod, request.Pilots ?? []);
        return
            await commands.SetFirstDayAsync(ActingUser.Of(asking.Viewer), procedure, request.Day, choice) is { } refusal
            ? asking.Refuse(refusal)
            : TypedResults.Ok((await queries.PreviewAsync(procedure, request.Day, asking.Language))!);
    }
}
