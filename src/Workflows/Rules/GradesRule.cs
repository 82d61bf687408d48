using System.Text.Json.Serialization;
using Procedures.Rules.Forms;

namespace Procedures.Rules;

/// <summary>The grades of one ballot, in the order in which votes are added up: best first, or most severe first.</summary>
/// <param name="Vi">the word before a result in a sentence: "xếp loại"; null: the grade is named alone</param>
/// <param name="OneVi">the word for one grade: "hình thức"; null: "mức"</param>
public sealed record GradesRule(
    ImmutableArray<Grade> Grades,
    string? Vi = null,
    string? En = null,
    string? OneVi = null,
    string? OneEn = null
) : RuleContent
{
    public ImmutableArray<Grade> Grades { get; init; } = RequireValidList(Grades, grade => grade.Id);

    internal override RuleForm Form => RuleForms.Grades;
    internal override IEnumerable<string> ReferencedRuleIds => Grades.Select(grade => grade.ToPropose).OfType<string>();

    [JsonIgnore]
    public Text? Called => Vi is null ? null : new(Vi, En);

    [JsonIgnore]
    public Text? One => OneVi is null ? null : new(OneVi, OneEn);

    public Grade? Find(string? id) => Grades.FirstOrDefault(grade => grade.Id == id);
}

/// <summary>A grade, or a form of discipline.</summary>
/// <param name="ToPropose">the threshold rule for a body that may only propose the grade; null: the same as for deciding</param>
/// <param name="ShortVi">the column heading: "Xuất sắc"</param>
public sealed record Grade(
    string Id,
    string Vi,
    string En,
    Accumulates Accumulates,
    string? ToPropose = null,
    string? ShortVi = null,
    string? ShortEn = null
)
{
    /// <summary>"Không áp dụng": the last grade of a ballot that has it.</summary>
    public const string None = "none";

    [JsonIgnore]
    public Text Name => new(Vi, En);

    [JsonIgnore]
    public Text Short => new(ShortVi ?? Vi, ShortEn ?? En);
}

/// <summary>Whether a grade can be the result when votes are added up from grade to grade.</summary>
[JsonConverter(typeof(EnumNameConverter<Accumulates>))]
public enum Accumulates
{
    [JsonStringEnumMemberName("always")]
    Always,

    /// <summary>Only where the body may decide it.</summary>
    [JsonStringEnumMemberName("deciding")]
    Deciding,

    /// <summary>Its votes are added to the next grade.</summary>
    [JsonStringEnumMemberName("never")]
    Never,
}

/// <summary>Grades by points.</summary>
public sealed record BandsRule(ImmutableArray<Band> Bands) : RuleContent
{
    /// <summary>The best first, whatever their order in the file.</summary>
    public ImmutableArray<Band> Bands { get; init; } =
    [.. RequireValidList(Bands, band => band.Id).OrderByDescending(band => band.From)];

    internal override RuleForm Form => RuleForms.Bands;

    /// <summary>Returns the best band that the points reach, or null.</summary>
    public Band? Find(decimal points) => Bands.FirstOrDefault(band => points >= band.From);
}

/// <param name="From">the minimum points for this band</param>
public sealed record Band(string Id, string Vi, string En, decimal From)
{
    [JsonIgnore]
    public Text Name => new(Vi, En);
}
