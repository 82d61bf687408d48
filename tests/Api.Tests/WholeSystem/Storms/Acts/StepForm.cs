using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Steps;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>The form of one work item, as its holder fills it in with the examples and sends it.</summary>
internal sealed class StepForm(Turn turn, WorkItem item, PersonId holder, JsonElement view)
{
    private const int MaxTries = 4;

    /// <summary>Refusals that the page announces while the form is filled in, and one that it must not: a restricted case stands in the way.</summary>
    private static readonly string[] Announced =
    [
        "register-refuses",
        "rule-missing",
        "paper-not-approved",
        "issued-nationally",
        "case-suspended",
        "asked-in-writing",
        "empty-scope",
        Refusal.SpeakFirst.Code,
    ];

    public PersonId Holder => holder;

    public JsonElement View => view;

    public JsonObject Data { get; } = Filled(view.GetProperty("form"));

    /// <summary>Null: the step computes its outcome.</summary>
    public string? Outcome { get; set; } =
        view.GetProperty("findsOutcome").GetBoolean() ? null : Outcomes(view).FirstOrDefault();

    /// <summary>Null: those of the draft.</summary>
    public Dictionary<string, string>? Passages { get; set; }

    public string Path => turn.PathOf(item);

    public IEnumerable<JsonElement> Fields => view.GetProperty("form").Items("fields");

    private bool SaysWhyNothingIsOffered =>
        Outcomes(view) is [] && view.TryGetProperty("trouble", out var trouble) && trouble.GetString() is not null;

    public object Body
    {
        get
        {
            var chosen = view.Items("outcomes").FirstOrDefault(outcome => outcome.Text("id") == Outcome);
            var isChosen = chosen.ValueKind == JsonValueKind.Object;
            return new
            {
                outcome = Outcome,
                data = Data,
                passages = Passages,
                dossier = view.Items("dossier").ToDictionary(line => line.Text("code"), _ => new { state = "checked" }),
                comment = isChosen && chosen.GetProperty("commentRequired").GetBoolean() ? Turn.Reason : null,
                returnTo = isChosen ? chosen.Items("returnsTo").Select(step => step.Text("id")).FirstOrDefault() : null,
            };
        }
    }

    /// <summary>Null when nobody can open it.</summary>
    public static async Task<StepForm?> OpenAsync(Turn turn, WorkItem item, PersonId holder)
    {
        var reply = await turn.GetAsync(holder, turn.PathOf(item));
        if (turn.Office.Unconfirmed.Contains(holder) && turn.IsRestricted(item))
            turn.Office.Findings.AddUnless(!reply.IsDone, "an unconfirmed account opens restricted work", () =>
                item.Step
            );
        else if (turn.Staff.HoldersOf(item).Contains(holder))
            turn.ShouldAccept(reply, "opening one's work");
        if (!reply.IsDone)
            return null;
        var form = new StepForm(turn, item, holder, reply.Json);
        if (turn.Office.IsReal)
            await form.BorrowExamplesAsync();
        form.AddItemsOfSitting();
        // the example has today's date, which is outside a period that is entered later
        if (
            turn.Case is { EnteredLater: true, Occasion.Period: { } period }
            && reply.Json.GetProperty("eventDate").GetString() is { } day
        )
            form.Data[day] = $"{period.End:O}";
        return form;
    }

    public static string[] Outcomes(JsonElement view) =>
        [.. view.Items("outcomes").Select(outcome => outcome.Text("id"))];

    /// <summary>The example of each editable field, or else its current value.</summary>
    public static JsonObject Filled(JsonElement form)
    {
        var data = new JsonObject();
        foreach (var field in form.Items("fields").Where(field => !field.GetProperty("readOnly").GetBoolean()))
        {
            var example = field.TryGetProperty("example", out var shown) ? JsonNode.Parse(shown.GetRawText()) : null;
            if ((example ?? JsonNode.Parse(field.GetProperty("value").GetRawText())) is { } value)
                data[field.Text("id")] = value;
        }
        return data;
    }

    public Task<Reply> SaveAsync() => turn.SendAsync(holder, HttpMethod.Put, $"{Path}/draft", Body);

    /// <summary>After a refusal the holder leaves out or changes what was wrong, and tries again.</summary>
    public async Task<Reply> SendAsync()
    {
        var reply = await SendOnceAsync();
        for (var tries = 1; tries < MaxTries && reply.WrongFields.Length > 0; tries++)
        {
            var invalidFields = reply.WrongFields.Select(path => path.Split('.', '[')[0]).ToHashSet();
            foreach (var field in Fields.Where(field => invalidFields.Contains(field.Text("id"))))
            {
                if (field.GetProperty("required").GetBoolean() || !Data.Remove(field.Text("id")))
                    Data[field.Text("id")] = Guesses.For(turn, field);
            }
            reply = await SendOnceAsync();
        }
        return reply.Code switch
        {
            "paper-not-approved" => await PaperActs.IssueThroughSignerAsync(turn, item, this),
            "issued-nationally" => await NationalActs.IssueAsync(turn, item, this),
            _ => reply,
        };
    }

    public async Task<Reply> SendOnceAsync()
    {
        var body = JsonSerializer.SerializeToNode(Body, JsonSerializerOptions.Web)!;
        body["version"] = view.GetProperty("version").GetInt32();
        var reply = await turn.PostAsync(holder, $"{Path}/complete", body);
        if (view.GetProperty("mine").GetBoolean() && !SaysWhyNothingIsOffered && !Announced.Contains(reply.Code))
            turn.ShouldAccept(reply, "sending one's work");
        return reply;
    }

    /// <summary>Only a demo shows examples. With guesses alone, the storm would get past few steps.</summary>
    private async Task BorrowExamplesAsync()
    {
        if (item.Assignees.FirstOrDefault(assignee => assignee.Person == holder) is not { } assigned)
            return;
        var offer = await turn
            .Office.Get<CaseDryRun>()
            .OfferAsync(turn.Case, item.Id, SimulatedProvince.ActorOf(assigned));
        var typed = Fields.Where(field => !field.GetProperty("readOnly").GetBoolean());
        foreach (var id in typed.Select(field => field.Text("id")))
        {
            if (offer.Examples.TryGetProperty(id, out var example))
                Data[id] = JsonNode.Parse(example.GetRawText());
        }
    }

    /// <summary>A sitting keeps its agenda, and takes all items together.</summary>
    private void AddItemsOfSitting()
    {
        if (
            Sitting.Find(turn.Case, turn.Definition) is not { } sitting
            || sitting.Step.TakesVotes
            || !sitting.HasItemsAt(item)
            || item.Pending is not null
        )
            return;
        var rows = sitting.Items.Select(row => new
        {
            item = new WorkItemKey(row.Case, row.WorkItem).ToString(),
            way = ItemTreatments.Block,
        });
        Data[SittingFields.Items] = JsonSerializer.SerializeToNode(rows);
        if (item == sitting.Holding)
            Data[SittingFields.NoObjection] = true;
    }
}
