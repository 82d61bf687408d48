using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>A column of points on a form: how they are given, and what follows from them.</summary>
/// <param name="Criteria">the id of a criteria rule</param>
/// <param name="By">what is typed: <see cref="ByCriteria"/>, <see cref="ByGroups"/> or <see cref="ByTotal"/></param>
/// <param name="Column">who gives the points</param>
public sealed record Scores(string Criteria, string By, string Column)
{
    public const string ByCriteria = "criteria",
        ByGroups = "groups",
        ByTotal = "total";

    /// <summary>The id of the only line when just the total is typed.</summary>
    public const string Total = "total";

    /// <summary>The keys of the stored field: what was typed, and the values calculated from it.</summary>
    public const string Given = "given",
        Sum = "sum",
        Group = "group",
        Band = "band",
        Ceiling = "ceiling",
        Blocked = "blocked",
        Grade = "grade",
        Differs = "differs";

    /// <summary>The path with which papers ask whether a grade is barred: <c>points.shut.excellent</c>.</summary>
    public const string BarredPath = "shut";

    /// <summary>Paths to the columns that others filled in before, or to a grade that was given.</summary>
    public ImmutableArray<string> Before { get; init; } = [];

    /// <summary>A bands rule, which gives the grade for the points.</summary>
    public string? Bands { get; init; }

    /// <summary>A gates rule, which bars grades regardless of the points.</summary>
    public string? Gates { get; init; }

    /// <summary>The choice field for the grade. It starts with the ceiling and may not exceed it.</summary>
    public string? Chosen { get; init; }

    /// <summary>The text field that explains why the grade differs from the previous column.</summary>
    public string? Reason { get; init; }

    private static readonly ImmutableSortedDictionary<string, Text> Columns = new Dictionary<string, Text>
    {
        ["self"] = new("tự nhận", "the self-rating"),
        ["user"] = new("nơi sử dụng cán bộ", "the employer"),
        ["cell"] = new("chi bộ", "the cell"),
        ["decider"] = new("cấp quyết định", "the deciding level"),
        ["review"] = new("lần xem xét lại", "the review"),
    }.ToImmutableSortedDictionary(StringComparer.Ordinal);

    /// <summary>The column's name as it is written in a sentence.</summary>
    public Text ColumnName => Columns.GetValueOrDefault(Column) ?? new(Column);

    internal static Scores Read(Source source) =>
        new(
            source["criteria"].RequiredText("criteria"),
            StepReader.ReadMode(source["by"], ByCriteria, ByGroups, ByTotal),
            StepReader.ReadMode(source["column"], ["self", .. Columns.Keys.Except(["self"])])
        )
        {
            Before = source["before"].Texts,
            Bands = source["bands"].Text,
            Gates = source["gates"].Text,
            Chosen = source["grade"].Text,
            Reason = source["reason"].Text,
        };

    /// <summary>Checks whether a path below the field names a value that the field holds.</summary>
    internal static bool HasPath(string path) =>
        path is Sum or Band or Ceiling or Blocked or Grade or Differs or $"{Blocked}.{Grade}"
        || path.Split('.') is [Group or Given or BarredPath, _];

    /// <summary>The rules that it refers to, each with the property that names it.</summary>
    internal IEnumerable<(string Property, string Rule, Type Content)> Rules =>
        [
            ("criteria", Criteria, typeof(Procedures.Rules.CriteriaRule)),
            .. Bands is null ? [] : ((string, string, Type)[])[("bands", Bands, typeof(Procedures.Rules.BandsRule))],
            .. Gates is null ? [] : ((string, string, Type)[])[("gates", Gates, typeof(Procedures.Rules.GatesRule))],
        ];
}
