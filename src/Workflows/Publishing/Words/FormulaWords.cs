using System.Text;
using Procedures.Steps;

namespace Procedures.Publishing;

/// <summary>Puts the terms and conditions at one place of a workflow into words.</summary>
/// <param name="rows">the repeating group whose columns the formula reads</param>
internal sealed class FormulaWords(WorkflowPart place, ChangeContext context, Language language, Field? rows = null)
{
    /// <summary>{0} and {1} stand for the operands. Without {1}, {0} stands for all of them.</summary>
    internal static readonly Dictionary<string, Text> Operators = new()
    {
        ["rule"] = new("mức quy định {0}", "the rule {0}"),
        ["rows"] = new("{0} dòng", "{0} rows"),
        ["addMonths"] = new("{0} + {1} tháng", "{0} + {1} months"),
        ["addDays"] = new("{0} + {1} ngày", "{0} + {1} days"),
        ["addWorkingDays"] = new("{0} + {1} ngày làm việc", "{0} + {1} working days"),
        ["daysBetween"] = new("số ngày từ {0} đến {1}", "days from {0} to {1}"),
        ["monthsBetween"] = new("số tháng từ {0} đến {1}", "months from {0} to {1}"),
        ["yearsBetween"] = new("số năm từ {0} đến {1}", "years from {0} to {1}"),
        ["count"] = new("số dòng của {0}", "number of rows in {0}"),
        ["figures"] = new("số chữ số của {0}", "number of digits in {0}"),
        ["sum"] = new("tổng của ({0})", "sum of ({0})"),
        ["min"] = new("nhỏ nhất của ({0})", "minimum of ({0})"),
        ["max"] = new("lớn nhất của ({0})", "maximum of ({0})"),
        ["mean"] = new("bình quân của ({0})", "average of ({0})"),
        ["minus"] = new("−{0}", "−{0}"),
        ["share"] = new("{0} / {1}", "{0} / {1}"),
        ["plain"] = new("{0} viết liền", "{0} without separators"),
        ["latest"] = new("giá trị mới nhất của ({0})", "latest of ({0})"),
        ["lastWorkingDayOnOrBefore"] = new("ngày làm việc cuối cùng đến {0}", "last working day on or before {0}"),
        ["firstWorkingDayOnOrAfter"] = new("ngày làm việc đầu tiên từ {0}", "first working day on or after {0}"),
        ["dayOfPeriod"] = new("ngày {0} của kỳ", "day {0} of the period"),
        ["nextDay"] = new("ngày {0} sắp tới", "the next day {0}"),
        ["startOfYear"] = new("ngày đầu năm của {0}", "first day of the year of {0}"),
        ["startOfQuarter"] = new("ngày đầu quý của {0}", "first day of the quarter of {0}"),
        ["endOfYear"] = new("ngày cuối của {0}", "last day of {0}"),
        ["words"] = new("ghép chữ ({0})", "text made of ({0})"),
        ["years"] = new("các năm của ({0})", "years of ({0})"),
        ["holds"] = new("có khi {0}", "yes if {0}"),
        ["within"] = new("{0} thuộc {1}", "{0} is within {1}"),
        ["distinct"] = new("các giá trị khác nhau của ({0})", "distinct values of ({0})"),
        ["cap"] = new("nhiều nhất theo {0}", "the maximum allowed by {0}"),
        ["needed"] = new("số phiếu cần theo {0}", "votes required by {0}"),
        ["reached"] = new("mốc đã đạt theo {0}", "the threshold reached in {0}"),
        ["rank"] = new("thứ bậc trong {0}", "the position in {0}"),
        ["run"] = new("số năm liền trong {0}", "consecutive years in {0}"),
        ["values"] = new("các dòng của {0}", "the rows of {0}"),
        ["members"] = new("các đảng viên có {0}", "the members with {0}"),
        ["cases"] = new("số liệu các hồ sơ {0}", "statistics of the cases {0}"),
        ["records"] = new("các dòng sổ {0}", "the records {0}"),
        ["not"] = new("không phải ({0})", "not ({0})"),
        ["each"] = new("mọi dòng của {0}", "every row of {0}"),
        ["some"] = new("có dòng của {0}", "any row of {0}"),
    };

    private static readonly Dictionary<string, Text> Comparisons = new()
    {
        ["is"] = new("{0} là {1}", "{0} is {1}"),
        ["is-not"] = new("{0} không phải là {1}", "{0} is not {1}"),
        ["at-least"] = new("{0} từ {1} trở lên", "{0} is at least {1}"),
        ["at-most"] = new("{0} không quá {1}", "{0} is at most {1}"),
        ["more-than"] = new("{0} hơn {1}", "{0} is more than {1}"),
        ["less-than"] = new("{0} dưới {1}", "{0} is less than {1}"),
        ["in"] = new("{0} là một trong {1}", "{0} is one of {1}"),
        ["not-in"] = new("{0} không thuộc {1}", "{0} is none of {1}"),
        ["is-empty"] = new("{0} chưa có", "{0} is empty"),
        ["is-not-empty"] = new("{0} đã có", "{0} is not empty"),
    };

    /// <summary>Smaller numbers get no thousands separator, because they may be years.</summary>
    private const int GroupedFrom = 10_000;

    private readonly PathNames paths = new(place, context, rows);

    public string Describe(JsonElement formula)
    {
        if (formula.ValueKind == JsonValueKind.String)
            return DescribeReference(formula.GetString()!);
        if (formula.ValueKind == JsonValueKind.Array)
            return string.Join(", ", formula.EnumerateArray().Select(Describe));
        if (formula.ValueKind != JsonValueKind.Object)
            return DescribeLiteral(formula);
        if (formula.TryGetProperty("all", out var all))
            return JoinConditions(all, language.Say(" và ", " and "));
        if (formula.TryGetProperty("any", out var any))
            return JoinConditions(any, language.Say(" hoặc ", " or "));
        if (formula.TryGetProperty("first", out var alternatives))
            return string.Join("; ", ItemsOf(alternatives).Select(DescribeAlternative));
        if (formula.TryGetProperty("field", out var field))
            return DescribeComparison(field, formula);
        return formula.TryGetProperty("value", out var value) ? DescribeLiteral(value) : DescribeComputation(formula);
    }

    /// <summary>Names the field, named value or rule at this path.</summary>
    public string DescribeReference(string path) => $"“{paths.NameOf(path)?.In(language) ?? path}”";

    /// <param name="path">the field whose options name the value</param>
    public string DescribeLiteral(JsonElement value, string path = "") =>
        value.ValueKind switch
        {
            JsonValueKind.True => language.Say("có", "yes"),
            JsonValueKind.False => language.Say("không", "no"),
            JsonValueKind.Number when value.TryGetDecimal(out var number) => FormatNumber(number),
            JsonValueKind.String => $"“{paths.OptionOf(path, value.GetString()!).In(language)}”",
            JsonValueKind.Array => string.Join(
                ", ",
                value.EnumerateArray().Select(item => DescribeLiteral(item, path))
            ),
            JsonValueKind.Object => $"({DescribeProperties(value, inner => DescribeLiteral(inner))})",
            _ => value.ToString(),
        };

    private string FormatNumber(decimal number) =>
        Math.Abs(number) < GroupedFrom ? number.ToString(language.NumberFormat()) : language.Number(number);

    private string JoinConditions(JsonElement conditions, string separator)
    {
        var parts = ItemsOf(conditions).Select(part => IsGroup(part) ? $"({Describe(part)})" : Describe(part));
        return string.Join(separator, parts);

        static bool IsGroup(JsonElement part) => Has(part, "all") || Has(part, "any");
    }

    private string DescribeAlternative(JsonElement alternative)
    {
        var value = Has(alternative, "is") ? Describe(alternative.GetProperty("is")) : "…";
        if (!Has(alternative, "when"))
            return language.Say($"còn lại là {value}", $"otherwise {value}");
        var condition = Describe(alternative.GetProperty("when"));
        return language.Say($"nếu {condition} thì {value}", $"if {condition} then {value}");
    }

    private string DescribeComparison(JsonElement field, JsonElement row)
    {
        if (!row.TryGetProperty("op", out var op) || !Comparisons.TryGetValue(op.ToString(), out var pattern))
            return Describe(field);
        if (!row.TryGetProperty("value", out var value))
            return Fill(pattern, [Describe(field)]);
        var isComputed = value.ValueKind == JsonValueKind.Object;
        var compared = field.ValueKind == JsonValueKind.String ? field.GetString()! : "";
        return Fill(pattern, [Describe(field), isComputed ? Describe(value) : DescribeLiteral(value, compared)]);
    }

    private string DescribeComputation(JsonElement formula)
    {
        var properties = formula.EnumerateObject().ToArray();
        if (!properties.Any(property => Operators.ContainsKey(property.Name)))
            return DescribeProperties(formula, Describe);
        var leading = properties.First(property => Operators.ContainsKey(property.Name));
        var words = Fill(Operators[leading.Name], [.. ItemsOf(leading.Value).Select(Describe)]);
        var inRows = new FormulaWords(place, context, language, paths.FieldAt(leading.Value.ToString()) ?? rows);
        string[] options =
        [
            .. properties
                .Where(option => option.Name != leading.Name)
                .Select(option =>
                    $"{SettingNames.Find("formula", option.Name)?.In(language)} {inRows.Describe(option.Value)}"
                ),
        ];
        return options.Length == 0 ? words : $"{words} ({string.Join("; ", options)})";
    }

    private string DescribeProperties(JsonElement owner, Func<JsonElement, string> describe) =>
        string.Join(
            ", ",
            owner.EnumerateObject().Select(pair => $"{DescribeReference(pair.Name)}: {describe(pair.Value)}")
        );

    private string Fill(Text pattern, string[] operands)
    {
        var format = CompositeFormat.Parse(pattern.In(language));
        if (format.MinimumArgumentCount < 2)
            return string.Format(CultureInfo.InvariantCulture, format, string.Join(", ", operands));
        var rest = string.Join(", ", operands.Skip(1));
        return string.Format(CultureInfo.InvariantCulture, format, operands.FirstOrDefault(), rest);
    }

    private static bool Has(JsonElement formula, string property) =>
        formula.ValueKind == JsonValueKind.Object && formula.TryGetProperty(property, out _);

    private static JsonElement[] ItemsOf(JsonElement list) =>
        list.ValueKind == JsonValueKind.Array ? [.. list.EnumerateArray()] : [list];
}
