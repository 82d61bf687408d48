using System.Text.Json;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Organisations;
using Procedures.Requests;
using Procedures.Running;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>
/// Some boards of requests each night, as the province, the committee that asked and a cell see them. The totals equal a plain sum of the
/// answers' cases within the reader's units, and no other unit is shown.
/// </summary>
internal sealed class RequestChecks(Turn turn)
{
    private readonly ILookup<CaseId, CaseState> answers = Answers(turn).ToLookup(answer => answer.Parent!.Case);

    /// <summary>The requests, and the answers that passed one on.</summary>
    public static IEnumerable<CaseState> Asking(Turn turn) =>
        Answers(turn).Select(answer => answer.Parent!.Case).Distinct().Select(id => turn.Desk.Cases[id]);

    private static IEnumerable<CaseState> Answers(Turn turn) =>
        turn.Desk.Cases.All.Where(@case => !AskedValues.QuestionsOf(@case).IsEmpty);

    public async Task RunAsync()
    {
        foreach (var request in turn.Dice.Shuffle(Asking(turn)).Take(3))
        {
            var asked = turn.Dice.Pick(answers[request.Id])!.Organisation;
            await CheckAsync(request, turn.Staff.ProvincialOfficer);
            await CheckAsync(request, turn.Staff.OfficerOf(request.Organisation));
            await CheckAsync(request, turn.Staff.Nearest(asked, Roles.CellSecretary));
        }
    }

    private async Task CheckAsync(CaseState request, PersonId reader)
    {
        var viewer = turn.Staff.ViewerOf(reader);
        bool Sees(OrganisationId unit) => viewer.Sees(turn.Tree.PathAt(unit, turn.Today));

        var reply = await turn.GetAsync(reader, $"/api/requests/{request.Id}/totals");
        if (!reply.IsDone)
        {
            Expect(!Sees(request.Organisation), "a committee cannot open the board of its request");
            return;
        }
        var shown = reply.Rows("lists").SelectMany(list => list.Items("rows")).Concat(reply.Rows("units"));
        Expect(
            shown.All(row => Sees(new(row.GetProperty("unit").GetProperty("id").GetInt32()))),
            "a board shows the answer of another unit"
        );

        JsonElement[] sent = [.. SentTo(request.Id)];
        foreach (var question in reply.Json.GetProperty("totals").Items("questions"))
        {
            var total = question.GetProperty("total").GetProperty("number");
            var sum = sent.Length == 0 ? (decimal?)null : sent.Sum(values => AmountIn(values, question.Text("id")));
            var isAsked = question.GetProperty("source").ValueKind == JsonValueKind.Null;
            Expect(
                !isAsked || sum == (total.ValueKind == JsonValueKind.Null ? (decimal?)null : total.GetDecimal()),
                "a board's total differs from the sum of its answers"
            );
        }

        IEnumerable<JsonElement> SentTo(CaseId asking) =>
            answers[asking]
                .Where(answer => Sees(answer.Organisation) && answer.Outcome != CaseEnds.Discarded)
                .SelectMany(answer =>
                    RequestAnswer.FromCase(answer) switch
                    {
                        { Values: { } values } => [values],
                        { IsSent: true } => SentTo(answer.Id),
                        _ => [],
                    }
                );

        void Expect(bool holds, string finding) =>
            turn.Office.Findings.AddUnless(holds, finding, () => $"{request.Number} for {viewer.Name}");
    }

    /// <summary>A number counts as itself, a list by its rows, and a choice or a text once.</summary>
    private static decimal AmountIn(JsonElement values, string question) =>
        !values.TryGetProperty(question, out var value)
            ? 0
            : value.ValueKind switch
            {
                JsonValueKind.Number => value.GetDecimal(),
                JsonValueKind.Array => value.GetArrayLength(),
                _ => 1,
            };
}
