using System.Collections.Immutable;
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

    /// <summary>Of rows: their columns.</summary>
    public ImmutableArray<RecordPath> Columns { get; init; } = [];

    /// <summary>Name of a list that is drawn at the step: there is such a path for each of its items, with the item's id and words where this one says <c>{id}</c> and <c>{name}</c>.</summary>
    public string? EachOf { get; init; }

    /// <summary>The number is a share. It is stored as 0.5 and printed as "50 %".</summary>
    internal bool IsShare { get; init; }

    /// <summary>Gives a stored value the meaning that JSON cannot hold.</summary>
    public Value Read(Value stored) => IsShare && stored.Number is { } share ? Value.Share(share, 1) : stored;

    /// <summary>That of one item.</summary>
    internal RecordPath Of(string id, Text name) =>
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
