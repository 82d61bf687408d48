using System.Text.Json;
using Procedures.Api.Application.Cases.Choosing;
using Procedures.Api.Application.Cases.Starting;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>How cases begin: from the start page, or from a suggestion.</summary>
internal static class OpeningActs
{
    public static readonly Act[] All =
    [
        new("open", 55, turn => OpenAsync(turn, turn.Dice.Pick(Definitions(turn))!)),
        new("open-admission", 8, turn => OpenAsync(turn, "admission")),
        new("open-campaign", 1, OpenCampaignAsync),
        new("launch-own-campaign", 2, LaunchOwnCampaignAsync),
        new("follow-suggestion", 6, turn => AnswerSuggestionAsync(turn, "open")),
        new("dismiss-suggestion", 1, turn => AnswerSuggestionAsync(turn, "dismiss")),
    ];

    /// <summary>Somebody who may start the procedure opens it about a subject that the start page offers.</summary>
    /// <returns>null: nobody is offered a subject, or the opening was refused</returns>
    public static async Task<CaseId?> OpenAsync(Turn turn, Definition procedure, string route = "/api/cases")
    {
        var roles = procedure.Start.Who.Select(who => who.Role).ToHashSet();
        var starters = turn.Staff.Posts.Where(post => roles.Contains(post.Role)).Select(post => post.Person).Distinct();
        // a campaign of the province opens hundreds of cases, so most begin in a small committee
        var isSmall = procedure.Nodes.Values.Any(node => node.Campaign is not null) && turn.Dice.Chance(90);
        foreach (
            var starter in turn
                .Dice.Shuffle(starters)
                .OrderBy(person => isSmall ? SizeOfReach(turn, person) : 0)
                .Take(3)
        )
        {
            var viewer = turn.Staff.ViewerOf(starter);
            var form = await turn
                .Office.Get<StartQueries>()
                .FormAsync(viewer, procedure.Id, null, GivenSubject.None, null, Language.Vietnamese);
            if (turn.Dice.Pick(form?.Choices.Items.Where(choice => choice.Hindrance is null) ?? []) is not { } choice)
                continue;
            var subject = SubjectOf(turn, procedure, choice);
            var body = new
            {
                procedure = procedure.Id,
                organisation = choice.Place.Value,
                subject,
                period = form!.Period?.Id,
            };
            var reply = await turn.PostAsync(starter, route, body);
            // the page must not tell beforehand that a restricted case stands in the way
            if (reply.Code != Refusal.SpeakFirst.Code && !AsksAboutNamesake(turn, procedure, subject, reply))
                turn.ShouldAccept(reply, $"opening {procedure.Id}");
            if (!reply.IsDone)
                return null;
            await turn.Desk.CheckAsync(await turn.Desk.Cases.RefreshOpenAsync(new(Guid.Parse(reply.Json.Text("id")))));
            return new(Guid.Parse(reply.Json.Text("id")));
        }
        await turn.PostAsync(turn.Anybody, route, new { procedure = procedure.Id, organisation = turn.AnyCell.Value });
        return null;
    }

    /// <summary>Nothing is sent while the procedure is retired.</summary>
    public static async Task OpenAsync(Turn turn, string procedure)
    {
        if (turn.Office.Reference.Definitions.LatestEvenIfOff(procedure) is { } definition)
            await OpenAsync(turn, definition);
    }

    public static IEnumerable<Definition> Definitions(Turn turn) =>
        turn.Office.Reference.Definitions.PublishedOrSwitchedOff.OrderBy(
            definition => definition.Id,
            StringComparer.Ordinal
        );

    private static int SizeOfReach(Turn turn, PersonId person) =>
        turn.Tree.PostsOf(person, turn.Today).Max(post => turn.Tree.WithinAt(post.Organisation, turn.Today).Count());

    private static object SubjectOf(Turn turn, Definition procedure, Choice choice) =>
        procedure.SubjectKind switch
        {
            Subject.Applicant => new Applicant($"Người Mẫu {turn.Dice.Between(1, 99_999)}", "1996-03-10"),
            Subject.Member => new { id = choice.Id },
            _ => new { id = choice.Place.Value },
        };

    /// <summary>The dice may give two applicants one name. Then the program rightly asks whether they are one person.</summary>
    private static bool AsksAboutNamesake(Turn turn, Definition procedure, object subject, Reply reply) =>
        reply.Code == "already-open"
        && subject is Applicant applicant
        && turn.Desk.Cases.Open.Any(@case => @case.Procedure == procedure.Id && @case.Subject.Name == applicant.Name);

    private static Task<CaseId?> OpenCampaignAsync(Turn turn)
    {
        var campaigns = Definitions(turn)
            .Where(definition => definition.Nodes.Values.Any(node => node.Campaign is not null));
        return OpenAsync(turn, turn.Dice.Pick(campaigns)!, "/api/campaigns");
    }

    /// <summary>A cell or a small committee goes from the start page to the launch, so that later campaigns find cases to adopt.</summary>
    private static async Task LaunchOwnCampaignAsync(Turn turn)
    {
        if (
            turn.Dice.Pick(Definitions(turn).Where(definition => definition.AdoptsCases)) is not { } procedure
            || await OpenAsync(turn, procedure, "/api/campaigns") is not { } opened
        )
            return;
        var launching = turn.About(opened);
        // the plan, then the launch
        for (var step = 0; step < 2 && launching.Item() is { } item; step++)
            if (await StepForm.OpenAsync(launching, item, turn.Staff.HolderOf(item)) is { } form)
                await form.SendAsync();
    }

    private static async Task AnswerSuggestionAsync(Turn turn, string verb)
    {
        var by = turn.Dice.OneOf(
            turn.Staff.OfficerOf(turn.AnyCell),
            turn.Staff.Nearest(turn.AnyCell, Roles.CellSecretary)
        );
        var suggested = turn.Dice.Pick((await turn.GetAsync(by, "/api/suggestions")).Rows().Cast<JsonElement?>());
        var reply = await turn.PostAsync(
            by,
            $"/api/suggestions/{suggested?.GetProperty("id").GetInt64() ?? 0}/{verb}",
            new { reason = Turn.Reason }
        );
        if (suggested is not null && reply.Code != Refusal.SpeakFirst.Code)
            turn.ShouldAccept(reply, "a suggestion");
    }

    private sealed record Applicant(string Name, string BirthDate);
}
