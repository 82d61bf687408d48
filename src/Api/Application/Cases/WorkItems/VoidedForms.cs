using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>Keeps what was typed at the steps that a reopening has voided, so that nobody types it twice.</summary>
internal static class VoidedForms
{
    /// <summary>
    /// Returns what was sent at the step of this work before an earlier step was reopened; null if nothing was.
    /// A value is left out if it is prefilled from something that may have changed since, because that may be what was wrong.
    /// </summary>
    public static JsonElement? Find(FoundWorkItem open, Viewer viewer)
    {
        var item = open.Item;
        var isFresh = item is { Prefill: null, Pending: null, Part: null } && !open.State.Visits.ContainsKey(item.Step);
        var isAssignee = item.Assignees.Any(assignee => assignee.Person == viewer.Person);
        if (!isFresh || !isAssignee || LastVoided(open) is not { } sent)
            return null;

        var step = open.Case.Definition.Step(item.Step);
        var readable = CorrectionAccess.CorrectableFields(open.Case, sent, viewer);
        var unchanged = UnchangedSince(sent, open);
        var keptFields = step
            .Fields.Where(field => readable.Contains(field.Id) && IsPrefilledOnlyFrom(field, unchanged))
            .Select(field => field.Id)
            .ToHashSet();
        var values = sent.Data.EnumerateObject().Where(field => keptFields.Contains(field.Name));
        return JsonSerializer.SerializeToElement(values.ToDictionary(field => field.Name, field => field.Value));
    }

    private static bool IsPrefilledOnlyFrom(Field field, HashSet<string> sources) =>
        (field.Prefill?.References ?? []).All(reference => sources.Contains(reference.Name.Split('.')[0]))
        && field.Fields.All(column => IsPrefilledOnlyFrom(column, sources));

    /// <summary>
    /// Returns the prefill sources that have not changed since the form was sent. "today" is included, because such a
    /// date counts as the user's own entry.
    /// </summary>
    private static HashSet<string> UnchangedSince(SentForm sent, FoundWorkItem open)
    {
        var since = open
            .Case.Entries.Where(entry => entry.Number > sent.Entry.Number)
            .SelectMany(entry => entry.Events);
        var changed = since.Select(@event => (@event as WorkItemCompleted)?.Step ?? (@event as StepCorrected)?.Step);
        return [.. open.State.Visits.Keys.Except(changed.OfType<string>()), sent.Done.Step, "previous", "today"];
    }

    private static SentForm? LastVoided(FoundWorkItem open)
    {
        var step = open.Item.Step;
        SentForm? sent = null;
        var isVoided = false;
        foreach (var entry in open.Case.Entries)
        foreach (var @event in entry.Events)
            switch (@event)
            {
                // the form of a step in parts depends on its earlier parts
                case WorkItemCompleted { Next: not null } part when part.Step == step:
                    return null;
                case WorkItemCompleted { Data.ValueKind: JsonValueKind.Object } done when done.Step == step:
                    sent = new(entry, done, done.Data);
                    isVoided = false;
                    break;
                case StepCorrected corrected when corrected.Entry == sent?.Entry.Number:
                    sent = sent with { Data = corrected.Data };
                    break;
                case CaseRewound { Step: not null }:
                    isVoided = true;
                    break;
            }
        return isVoided ? sent : null;
    }
}
