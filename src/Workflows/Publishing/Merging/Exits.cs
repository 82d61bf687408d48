namespace Procedures.Publishing;

/// <summary>Steps that one side of a merge has inserted into a connection of the common origin.</summary>
/// <param name="Steps">the new steps</param>
/// <param name="Next">the step to which the arrow led, and to which the new steps lead</param>
internal sealed record Insertion(IReadOnlySet<string> Steps, string Next);

/// <summary>Reads the connections from the parts of a workflow.</summary>
internal static class Exits
{
    public static string[] TargetsOf(WorkflowPart? exit) =>
        exit is null ? [] : [.. exit.Value.EnumerateArray().Select(target => target.GetString()!)];

    public static IEnumerable<WorkflowPart> List(WorkflowPart? step) =>
        step?[Outline.LeadsTo]?.Children.Values.AsEnumerable() ?? [];

    /// <param name="original">a step's exit in the origin</param>
    /// <param name="changed">the same exit on one side</param>
    /// <returns>null if that side has changed the exit in another way</returns>
    public static Insertion? InsertionAt(WorkflowPart? original, WorkflowPart? changed)
    {
        if (TargetsOf(original) is not [var next] || TargetsOf(changed) is not [var first])
            return null;
        var oldSteps = original!.Step!.Parent!;
        var newSteps = changed!.Step!.Parent!;
        var inserted = new HashSet<string>();
        var waiting = new Queue<string>([first]);
        var reachesNext = false;
        while (waiting.TryDequeue(out var step))
        {
            reachesNext |= step == next && inserted.Count > 0;
            if (oldSteps[step] is null && inserted.Add(step))
                foreach (var target in List(newSteps[step]).SelectMany(TargetsOf))
                    waiting.Enqueue(target);
        }
        return reachesNext ? new(inserted, next) : null;
    }

    /// <summary>Checks whether one side has drawn a new arrow to a step. Inserting steps in front of it does not count.</summary>
    public static bool HasNewArrowTo(string target, WorkflowPart oldSteps, WorkflowPart newSteps)
    {
        var exits = newSteps.Children.Values.SelectMany(List).ToArray();
        var inserted = exits
            .Select(exit => InsertionAt(OriginalOf(exit), exit))
            .Where(insertion => insertion?.Next == target)
            .SelectMany(insertion => insertion!.Steps)
            .ToHashSet();
        return exits.Any(exit =>
            TargetsOf(exit).Contains(target)
            && !TargetsOf(OriginalOf(exit)).Contains(target)
            && !inserted.Contains(exit.Step!.Key)
        );

        WorkflowPart? OriginalOf(WorkflowPart exit) => oldSteps[exit.Step!.Key]?[Outline.LeadsTo]?[exit.Key];
    }

    /// <summary>Makes the inserted steps lead to other steps.</summary>
    public static void Redirect(JsonArray steps, Insertion insertion, string[] targets)
    {
        foreach (var step in steps.OfType<JsonObject>().Where(step => insertion.Steps.Contains($"{step["id"]}")))
        {
            var exits = step[Outline.LeadsTo]!.AsObject();
            foreach (var (port, old) in exits.ToArray())
            {
                var ids = old!.AsArray().Select(target => target!.ToString());
                exits[port] = Outline.TargetsOf(ids.SelectMany(id => id == insertion.Next ? targets : [id]));
            }
        }
    }
}
