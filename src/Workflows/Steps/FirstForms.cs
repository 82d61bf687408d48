using Procedures.Definitions;
using Procedures.Organisations;

namespace Procedures.Steps;

/// <summary>How a later step relates to the request: the first form of its procedure.</summary>
public static class FirstForms
{
    /// <summary>A longer first form is a dossier, and would push the task's own form off the page.</summary>
    private const int MaxFields = 14;

    /// <summary>Checks whether a later step goes to a post or person who also fills in the first form.</summary>
    internal static bool GoesToRequester(Definition definition, HumanStep step) =>
        definition.FirstHumanStep() is { } request
        && request.Id != step.Id
        && step.Who.Any(who => request.Who.Any(requester => AreSame(who, requester)));

    /// <summary>
    /// Checks whether a task, such as an opinion, is about somebody else's open request and its own form shows nothing of the case.
    /// A restricted request is never shown automatically.
    /// </summary>
    public static bool IsNeededAt(Definition definition, HumanStep step) =>
        step is TaskStep { Together: null, Dossier.IsEmpty: true }
        && !definition.Class.IsNeedToKnow()
        && step.Fields.All(field => field.Prefill is null or PathTerm { Path: "today" })
        && definition.FirstHumanStep() is { Fields.Length: > 0 and <= MaxFields } request
        && request.Id != step.Id
        && definition.Map.Leads(request.Id, step.Id)
        && !GoesToRequester(definition, step)
        && !IsSettledAt(definition, step);

    /// <summary>A paper has been issued, and nobody decides later.</summary>
    private static bool IsSettledAt(Definition definition, HumanStep step) =>
        definition.HumanSteps.Any(earlier => earlier.Issues is not null && definition.Map.Leads(earlier.Id, step.Id))
        && !definition.HumanSteps.Any(later => later.NeedsFacts && definition.Map.Leads(step.Id, later.Id));

    private static bool AreSame(Who first, Who second)
    {
        // these places are relative to the previous step, so they differ from step to step
        var isRelative = first.Of is Places.Above or Places.Handler;
        return !isRelative && Identity(first) == Identity(second);

        static (string?, string?, string) Identity(Who who) => (who.Role, who.Person, who.Of ?? Places.Cell);
    }
}
