using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Storage.Running;
using Procedures.Api.Tests.Timers;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Tests.Campaigns;

/// <summary>Cases go on by the examples of their forms: whoever has a step fills them in, with what a test types over them, and a second person confirms what asks for one.</summary>
internal sealed class ByExample(TimersHost host)
{
    public async Task DoAsync(CaseId id, string step, object? typed = null, string? outcome = null)
    {
        var result = await TryAsync(id, step, typed, outcome);
        result.ShouldBeOfType<RunResult.Done>(
            result is RunResult.Refused { Refusal: var refusal }
                ? $"{step}: {refusal.Sentence.Vi} {string.Join(' ', refusal.Errors.Select(error => $"{error.Key}: {error.Value[0].Vi}"))}"
                : null
        );
    }

    public async Task<RunResult> TryAsync(CaseId id, string step, object? typed = null, string? outcome = null)
    {
        var result = await EnterAsync(id, step, typed, outcome);
        return
            result is RunResult.Done
            && (await host.StateAsync(id)).WorkItems.Values.FirstOrDefault(one =>
                one.Step == step && one.Pending is not null
            )
                is { } asked
            ? await ConfirmAsync(id, asked)
            : result;
    }

    /// <summary>As before; where a second person is asked for, the counts wait for him.</summary>
    public async Task<RunResult> EnterAsync(CaseId id, string step, object? typed = null, string? outcome = null) =>
        await host.Runner.RunAsync(id, await WorkAsync(id, step, typed, outcome));

    private Task<RunResult> ConfirmAsync(CaseId id, WorkItem asked) =>
        host.Runner.RunAsync(
            id,
            new CompleteWorkItem(
                asked.Id,
                null,
                "confirm",
                CaseJson.Empty,
                ImmutableSortedDictionary<string, DossierTick>.Empty,
                null,
                null
            )
            {
                By = ActorOf(asked),
            }
        );

    public async Task<CompleteWorkItem> WorkAsync(CaseId id, string step, object? typed = null, string? outcome = null)
    {
        var @case = await host.StateAsync(id);
        var item = @case.WorkItems.Values.Single(one => one.Step == step);
        var by = ActorOf(item);
        var offer = await host.Get<CaseDryRun>().OfferAsync(@case, item.Id, by);
        var data = Examples(offer, JsonSerializer.SerializeToNode(typed ?? new { })!.AsObject());
        var papers = offer.Step!.Dossier.ToImmutableSortedDictionary(
            line => line.Code,
            _ => new DossierTick(DossierState.Checked, null, null, null, null)
        );
        return new CompleteWorkItem(
            item.Id,
            item.Version,
            outcome ?? (offer.FindsOutcome ? null : offer.Outcomes[0].Outcome.Id),
            data,
            papers,
            outcome is null ? null : "Lý do mẫu",
            null
        )
        {
            By = by,
        };
    }

    /// <summary>Whatever waits is done, one after the other, until this step waits.</summary>
    public async Task BringAsync(CaseId id, string until)
    {
        for (var steps = 0; steps < 40; steps++)
        {
            var open = (await host.StateAsync(id)).WorkItems.Values.ToArray();
            if (open.Any(item => item.Step == until))
                return;
            await DoAsync(id, open[0].Step);
        }
        throw new InvalidOperationException($"The case does not come to {until}.");
    }

    /// <summary>What is refused in the fields, one sentence after the other.</summary>
    public static string[] Errors(RunResult result) =>
        [
            .. result
                .ShouldBeOfType<RunResult.Refused>()
                .Refusal.Errors.SelectMany(error => error.Value)
                .Select(text => text.Vi),
        ];

    public static Actor ActorOf(WorkItem item) =>
        new(item.Assignees[0].Person, item.Assignees[0].Name, item.Assignees[0].Role, item.Assignees[0].Organisation);

    /// <summary>Nobody fills in what he may leave empty.</summary>
    private static JsonElement Examples(Offer offer, JsonObject over)
    {
        var step = offer.Step!;
        var data = JsonNode.Parse(offer.Examples.GetRawText())!.AsObject();
        foreach (var field in step.Fields)
            if (
                field.ReadOnly
                || (!step.IsConfirmed || field.Type is FieldType.Text or FieldType.LongText)
                    && !field.Required
                    && field.Example is null
            )
                data.Remove(field.Id);
        foreach (var (name, value) in over)
            data[name] = value?.DeepClone();
        return JsonSerializer.SerializeToElement(data);
    }
}
