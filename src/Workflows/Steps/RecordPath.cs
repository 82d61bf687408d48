using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>Something that a step's record holds, read as "step.path" beside the fields of its form.</summary>
/// <param name="Path">"votes.*": one for each id that a rule names</param>
/// <param name="Type">text, number, date, yesNo, organisation, member or rows</param>
public sealed record RecordPath(string Path, string Type, Text Label)
{
    public const string Text = "text",
        Number = "number",
        Date = "date",
        YesNo = "yesNo",
        Organisation = "organisation",
        Member = "member",
        Rows = "rows";

    /// <summary>For rows: their columns.</summary>
    public ImmutableArray<RecordPath> Columns { get; init; } = [];

    /// <summary>
    /// The name of a list that is configured at the step. Each item gets its own path, with its id and name in place of <c>{id}</c> and
    /// <c>{name}</c>.
    /// </summary>
    public string? EachOf { get; init; }

    /// <summary>The number is a share. It is stored as 0.5 and printed as "50 %".</summary>
    internal bool IsShare { get; init; }

    /// <summary>Gives a stored value the meaning that JSON cannot hold.</summary>
    public Value Read(Value stored) => IsShare && stored.Number is { } share ? Value.Share(share, 1) : stored;

    /// <summary>Returns the path for one item of the list.</summary>
    internal RecordPath ForItem(string id, Text name) =>
        this with
        {
            EachOf = null,
            Path = Path.Replace("{id}", id, StringComparison.Ordinal),
            Label = new(
                Label.Vi.Replace("{name}", name.Vi, StringComparison.Ordinal),
                Label.En.Replace("{name}", name.En, StringComparison.Ordinal)
            ),
        };
}
