using Procedures.Definitions;

namespace Procedures.Running;

/// <summary>Ends a case at its current step, as one of many. It changes nothing in the register and makes no paper.</summary>
/// <param name="Closing">the same for all cases of one act</param>
/// <param name="Reason">one of <see cref="ClosingReasons"/></param>
public sealed record CloseInBulk(Guid Closing, string Reason) : CaseCommand
{
    /// <summary>What the officer adds in their own words.</summary>
    public string? Note { get; init; }

    /// <summary>The case's <see cref="MarkOf">mark</see> in the preview. A case with another mark is refused. Null: it is not compared.</summary>
    public string? Mark { get; init; }

    /// <summary>The procedure is not in use any more, so an administrator may close the case too.</summary>
    public bool IsRetired { get; init; }

    /// <summary>
    /// Returns a short text that changes when somebody works in the case, moves it or suspends it. Reminders, remarks and secret
    /// steps do not change it, so anybody who sees the case may read it.
    /// </summary>
    public static string MarkOf(CaseState @case, Definition definition)
    {
        var secretSteps = definition.SecretStepsIn(@case);
        // the id of a work item would tell how many secret ones came before it
        var work =
            from item in @case.WorkItems.Values
            where !secretSteps.Contains(item.Step)
            let doneBefore = @case.Visits.GetValueOrDefault(item.Step)?.Count ?? 0
            select FormattableString.Invariant($"{item.Step}.{doneBefore}.{item.Version}");
        return string.Join(
            '-',
            [$"{(int)@case.Status}", $"{@case.Organisation}", .. work.Order(StringComparer.Ordinal)]
        );
    }
}

/// <summary>Brings a case back as it was before it was closed in bulk, with the same work items and due dates.</summary>
public sealed record UndoClosing(Guid Closing) : CaseCommand;
