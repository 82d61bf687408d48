using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Cases;
using Procedures.Api.Storage;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;
using Procedures.Votes.Grades;

namespace Procedures.Api.WorkItems;

/// <summary>
/// Holds a row to the quota of its list when it is decided alone, on its own page or over the API. Rows that are decided or entered keep their places; those that still wait count among the group
/// and take none.
/// </summary>
public sealed class LoneQuota(SheetReads sheets, CaseLooks looks, Views views)
{
    /// <summary>Why it cannot have the grade that this would give it; null: it can, or something else is wrong with the command.</summary>
    public async Task<Refusal?> RefusalOfAsync(CaseState @case, WorkItem item, CompleteWorkItem command, ViewContext context) =>
        await OverAsync(@case, item, command.By, command.Data, context) is { } why && await looks.TryAsync(@case, command) is Accepted ? Refusal.At(GradedFields.Down, "over-quota", why) : null;

    /// <summary>An example is one that is accepted.</summary>
    public async Task<Offer> WithinAsync(Offer offer, CaseState @case, WorkItem item, Actor by, ViewContext context)
    {
        if (await OverAsync(@case, item, by, offer.Examples, context) is null) return offer;
        var examples = JsonNode.Parse(offer.Examples.GetRawText())!;
        examples[GradedFields.Down] = true;
        return offer with { Examples = JsonSerializer.SerializeToElement(examples) };
    }

    private async Task<Text?> OverAsync(CaseState @case, WorkItem item, Actor by, JsonElement typed, ViewContext context)
    {
        if (item is not { Pending: null, Together.Key: var key } || views.Definition(@case).Step(item.Step) is not GradedVote { Quota: not null } || IsDown(typed)) return null;
        if ((await looks.OfferAsync(@case, item.Id, by, typed)).Sheet is not { Quota: { Refuses: true } quota, Ballot.Grades: var grades } || quota.Row.Grade != quota.Grade) return null;
        var (best, lower) = (grades.First(grade => grade.Id == quota.Grade), grades.SkipWhile(grade => grade.Id != quota.Grade).ElementAtOrDefault(1));
        if (lower is null) return null;

        SheetLook[] waiting = [.. (await sheets.WaitingAsync(key)).Where(row => row.State.Id != @case.Id).Select(row => new SheetLook(row.State, row.Item, by, row.Item.Pending is { } entered ? JsonElement.Parse(entered.Data) : null))];
        var others = waiting.Zip(await looks.RowsAsync(waiting), (look, line) => line.Quota?.Row is { } row && row.Grade == quota.Grade && (look.Typed is not { } entered || IsDown(entered)) ? row with { Grade = lower.Id } : line.Quota?.Row);
        if (key.Campaign is { } campaign)
        {
            var done = await sheets.DoneAsync(campaign, context.Organisations.PathAt(key.Organisation, context.Today), key with { On = null });
            var open = waiting.Select(row => row.Case.Id).Append(@case.Id).ToHashSet();
            others = others.Concat((await looks.DecidedAsync([.. done.Where(one => !open.Contains(one.State.Id))], by)).Select(line => line.Quota?.Row));
        }
        var groups = QuotaCounting.Count(quota.Cap, [.. grades.Select(grade => grade.Id)], quota.Grade, quota.Groups, others.OfType<QuotaRow>().Select(row => row with { Fixed = true }).Append(quota.Row), 0);
        return groups.FirstOrDefault(group => group.IsOver)?.Refusal(best.Short);
    }

    private static bool IsDown(JsonElement typed) => Value.At(typed, GradedFields.Down).YesNo == true;
}
