using System.Text.Json.Serialization;
using Procedures.Rules;

namespace Procedures.Records;

/// <summary>A number that pages show about the records of a kind. Its measure says which properties it reads.</summary>
public sealed record RecordFigure(string Vi, string En, RecordMeasure Measure)
{
    /// <summary>The field that is added up, whose options are looked at, or that names the holder of the post.</summary>
    public string? Field { get; init; }

    /// <summary>The field by whose sum the first sum is divided.</summary>
    public string? Over { get; init; }

    /// <summary>A choice field: the figure is also given for each of its options.</summary>
    public string? By { get; init; }

    /// <summary>The id of a filter field. A record counts only if this field has the value <see cref="Is"/>.</summary>
    public string? Where { get; init; }

    /// <summary>The value that the filter field must have; null if the field must be empty.</summary>
    public string? Is { get; init; }

    /// <summary>The rule with the age, the months ahead, or the number of records that are due in a year.</summary>
    public string? Rule { get; init; }

    /// <summary>The rule that applies instead to members of the provincial committee.</summary>
    public string? ProvinceRule { get; init; }

    /// <summary>The post whose holders must provide records.</summary>
    public string? Post { get; init; }

    /// <summary>A rule that is shown beside the figure as its aim.</summary>
    public string? Aim { get; init; }

    [JsonIgnore]
    public Text Name => new(Vi, En);
}

/// <summary>What a figure counts.</summary>
[JsonConverter(typeof(EnumNameConverter<RecordMeasure>))]
public enum RecordMeasure
{
    /// <summary>Records that begin in the period.</summary>
    [JsonStringEnumMemberName("begun")]
    Begun,

    /// <summary>The sum of a field in the records that begin in the period, or its share of another sum.</summary>
    [JsonStringEnumMemberName("sum")]
    Sum,

    /// <summary>Members or organisations that have a record in force.</summary>
    [JsonStringEnumMemberName("holders")]
    Holders,

    /// <summary>The share of women among the holders.</summary>
    [JsonStringEnumMemberName("women")]
    Women,

    /// <summary>The share of holders below an age.</summary>
    [JsonStringEnumMemberName("young")]
    Young,

    /// <summary>Options of a choice field that no record in force has.</summary>
    [JsonStringEnumMemberName("vacant")]
    Vacant,

    /// <summary>Records that end within some months, and that no other follows.</summary>
    [JsonStringEnumMemberName("ending")]
    Ending,

    /// <summary>Records that have ended, and that no other follows.</summary>
    [JsonStringEnumMemberName("ended")]
    Ended,

    /// <summary>The share of the committees directly below that have a record in force.</summary>
    [JsonStringEnumMemberName("coverage")]
    Coverage,

    /// <summary>The records of the holders of a post, out of the number that is required of them.</summary>
    [JsonStringEnumMemberName("due")]
    Due,
}
