using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Publishing;

internal enum PartForm
{
    /// <summary>A text, a number, a flag, or JSON that the format does not describe.</summary>
    Value,

    /// <summary>A term or a condition.</summary>
    Formula,

    /// <summary>Its children are properties of the format.</summary>
    Object,

    /// <summary>Its children have names that the author chose.</summary>
    Map,

    /// <summary>Its children have ids.</summary>
    Items,

    /// <summary>Its children are texts, each its own id.</summary>
    Texts,

    /// <summary>Its children have only a position.</summary>
    Rows,
}

/// <summary>
/// A workflow, or one piece of it: a step, a field, a setting. The comparison and the merge both work on this tree.
/// It holds only what has a meaning, so positions, empty values and defaults are left out.
/// </summary>
internal sealed class WorkflowPart(string key, PartForm form, JsonElement json, Definition workflow)
{
    /// <summary>The property name or id under which the parent holds it.</summary>
    public string Key => key;
    public PartForm Form => form;

    /// <summary>The JSON as it is written in the file.</summary>
    public JsonElement Json { get; } = json;
    public Definition Workflow => workflow;

    /// <summary>The JSON without Elsa's wrapper.</summary>
    public JsonElement Value { get; init; } = json;

    /// <summary>The name of its shape in the format, such as "condition" or "place".</summary>
    public string? ShapeName { get; init; }

    /// <summary>The type of a step, or the kind of an effect.</summary>
    public string? Kind { get; init; }
    public StepInput? Input { get; init; }

    /// <summary>The value that applies where a workflow leaves this setting out, unless that is empty.</summary>
    public string? Default { get; init; }

    /// <summary>True if the part represents several properties of its parent that only make sense together.</summary>
    public bool IsGroup { get; init; }

    /// <summary>True if the part is compared and merged as one value.</summary>
    public bool IsWhole { get; init; }

    /// <summary>True if leaving the part out means the same as having it without children.</summary>
    public bool IsContainer { get; init; }

    public WorkflowPart? Parent { get; private set; }
    public OrderedDictionary<string, WorkflowPart> Children { get; } = [];

    public WorkflowPart? this[string child] => Children.GetValueOrDefault(child);

    /// <summary>The keys from the workflow down: "steps/cv/fields/cvDate".</summary>
    public string Path => Parent?.Parent is null ? Key : $"{Parent.Path}/{Key}";

    /// <summary>This part, then its parent, and so on.</summary>
    public IEnumerable<WorkflowPart> Upwards => Parent is null ? [this] : Parent.Upwards.Prepend(this);

    public bool IsStep => Parent is { Key: Outline.Steps, Parent.Parent: null };
    public WorkflowPart? Step => Upwards.FirstOrDefault(part => part.IsStep);

    /// <summary>Whether the order of its children has a meaning. The order of the steps has none.</summary>
    public bool IsOrdered => Form is PartForm.Items or PartForm.Texts or PartForm.Rows && Path != Outline.Steps;

    public string? Text => Value.ValueKind == JsonValueKind.String ? Value.GetString() : null;

    public void Add(WorkflowPart child)
    {
        child.Parent = this;
        Children[child.Key] = child;
    }

    public static bool AreSame(WorkflowPart? first, WorkflowPart? second)
    {
        if (first is null || second is null)
            return first == second;
        if (first.Form != second.Form || first.Children.Count != second.Children.Count)
            return false;
        if (first.Form is PartForm.Value or PartForm.Formula)
            return JsonElement.DeepEquals(first.Value, second.Value);
        if (first.IsOrdered && !first.Children.Keys.SequenceEqual(second.Children.Keys))
            return false;
        return first.Children.All(child => AreSame(child.Value, second[child.Key]));
    }

    /// <summary>Checks whether these versions of one part can be compared child by child. Null is a version that lacks it.</summary>
    public static bool CanSplit(params WorkflowPart?[] versions)
    {
        var present = versions.OfType<WorkflowPart>().ToArray();
        var areAlike = present.All(part =>
            !part.IsWhole && (part.Form, part.Kind) == (present[0].Form, present[0].Kind)
        );
        return areAlike && (present.Length == versions.Length || present.All(part => part.IsContainer));
    }

    /// <summary>Checks whether the children that both versions have are in a different order.</summary>
    public static bool IsReordered(WorkflowPart? before, WorkflowPart? after)
    {
        if (before is not { IsOrdered: true } || after is null)
            return false;
        var oldOrder = before.Children.Keys.Where(after.Children.ContainsKey);
        var newOrder = after.Children.Keys.Where(before.Children.ContainsKey);
        return !oldOrder.SequenceEqual(newOrder);
    }

    public static IEnumerable<string> KeysOf(params WorkflowPart?[] versions) =>
        versions.OfType<WorkflowPart>().SelectMany(part => part.Children.Keys).Distinct();
}
