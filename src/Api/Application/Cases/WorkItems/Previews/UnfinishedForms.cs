using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Register;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.WorkItems.Previews;

/// <summary>Lets a paper be sketched from a form that the engine does not accept yet.</summary>
[Singleton]
public sealed class UnfinishedForms(MemberStore members, CaseDryRun dryRuns)
{
    /// <summary>Returns a completion with the values that can be read. It has no result of a vote or of a roll, and is never stored.</summary>
    internal async Task<WorkItemCompleted> AsCompletedAsync(
        FoundWorkItem open,
        CompleteRequest request,
        ViewContext context
    )
    {
        var definition = open.Case.Definition;
        var step = StepDay.AddTo(definition.Step(open.Item.Step), definition);
        var data = FormReader.ReadWithoutChecks(step, request.Data ?? CaseJson.Empty);
        data = await WithoutHiddenMembersAsync(step.Fields, data, context);

        var partsLeft = step.Parts.SkipWhile(part => open.Item.Part is { } due && part.Id != due).ToList();
        var chosen = step.Outcome(request.Outcome ?? "")?.Id;
        var finishesPart = chosen is null && partsLeft.Count > 1;
        var outcome = finishesPart ? partsLeft[0].Id : chosen ?? step.Outcomes.FirstOrDefault()?.Id;
        // without the seat and the assignee, a higher level's paper would get the letterhead of the case's own cell
        var seat = WaitingVote.SeatWhenOpened(open.Item, step) ?? await VotingBodyAsync(open, step);
        var directAssignee = open.Item.Assignees.FirstOrDefault(assignee => assignee.How != Holder.OnBehalf);
        return new(
            WorkItem: open.Item.Id,
            Step: step.Id,
            Outcome: outcome ?? "",
            Data: data,
            On: StepDay.Find(data, step) ?? context.Today,
            At: context.Now,
            By: context.Viewer.Person,
            How: "",
            From: open.State.Tokens.GetValueOrDefault(open.Item.Token)?.From,
            Comment: request.Comment is { } comment ? FormLimits.Shorten(comment) : null,
            ReturnTo: null,
            Vote: null
        )
        {
            Next = finishesPart ? partsLeft[1].Id : null,
            Seat = seat,
            Handler = seat?.Organisation ?? directAssignee?.Organisation,
            Passages = SavedPassages.Sorted(request.Passages) ?? SavedPassages.Find(open),
        };
    }

    /// <summary>The committee's body that the workflow names for a vote; null for any other step.</summary>
    private async Task<Seat?> VotingBodyAsync(FoundWorkItem open, HumanStep step) =>
        WaitingVote.IsCommitteeVote(step) ? (await dryRuns.VotesAsync([(open.State, open.Item)]))[0].Seat : null;

    /// <summary>Nobody has checked the typed ids, so the paper names only members whom the viewer could look up anyway.</summary>
    private async Task<JsonElement> WithoutHiddenMembersAsync(
        ImmutableArray<Field> fields,
        JsonElement data,
        ViewContext context
    )
    {
        var typed = FormMembers.WithoutKnownName([(fields, data)], context);
        var known = await members.NamesAsync(context.Viewer.ForReads(), typed);
        var hiddenMembers = typed.Except(known.Keys).Select(person => person.Value).ToHashSet();
        if (hiddenMembers.Count == 0)
            return data;
        var form = JsonObject.Create(data)!;
        Remove(fields, form);
        return JsonSerializer.SerializeToElement(form);

        void Remove(ImmutableArray<Field> columns, JsonObject row)
        {
            foreach (var column in columns)
            {
                if (column.Type == FieldType.Member && row[column.Id] is { } id && hiddenMembers.Contains((int)id))
                    row.Remove(column.Id);
                foreach (var inner in (row[column.Id] as JsonArray ?? []).OfType<JsonObject>())
                    Remove(column.Fields, inner);
            }
        }
    }
}
