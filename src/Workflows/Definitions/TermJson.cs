using Procedures.Formats;

namespace Procedures.Definitions;

/// <summary>Reads terms from a definition.</summary>
internal static class TermJson
{
    private static readonly string[] Names = [.. TermFormat.Computations.Select(computation => computation.Name)];

    public static Term Parse(JsonElement json, string path)
    {
        switch (json.ValueKind)
        {
            case JsonValueKind.String when json.GetString() is { } text && !string.IsNullOrWhiteSpace(text):
                return new PathTerm(text.Trim());
            case JsonValueKind.Number or JsonValueKind.True or JsonValueKind.False:
                return new LiteralTerm(json.Clone());
            case JsonValueKind.Object:
                break;
            default:
                throw new DefinitionException(
                    path,
                    "Đề nghị chọn một giá trị của hồ sơ hoặc một phép tính.",
                    "Choose a case field or a calculation."
                );
        }

        if (ComputationName(json) is not { } name)
            throw new DefinitionException(
                path,
                "Phép tính này chưa chọn cách tính, hoặc chọn nhiều cách.",
                "Choose exactly one operation for this calculation."
            );
        return ParseComputation(name, json, path);
    }

    private static Term ParseComputation(string name, JsonElement json, string path)
    {
        var part = json.GetProperty(name);
        var at = $"{path}.{name}";
        return name switch
        {
            "value" => new LiteralTerm(part.Clone()),
            "rule" => new RuleTerm(Text(part, at)),
            "count" => new CountTerm(Text(part, at), RowCondition()) { Where = Columns(json, path, "where") },
            "run" => new RunTerm(Text(part, at), TextProperty(json, path, "by"), RowCondition() ?? new All([])),
            "values" => new ValuesTerm(
                Text(part, at),
                json.TryGetProperty("of", out _) ? TextProperty(json, path, "of") : null,
                RowCondition()
            )
            {
                With = Columns(json, path),
            },
            "distinct" => new DistinctTerm(ParseList(part, at)),
            "rank" => new RankTerm(
                Text(part, at),
                Parse(json.TryGetProperty("of", out var ranked) ? ranked : default, $"{path}.of")
            ),
            "mean" => new Mean(ParseList(part, at)),
            "nextDay" => new NextDay(Parse(part, at)),
            "endOfYear" => new EndOfYear(Parse(part, at)),
            "words" => new WordsTerm(ParseList(part, at)),
            "years" => new YearsTerm(ParseList(part, at)),
            "plain" => new PlainNumber(Parse(part, at)),
            "share" => ParsePair(part, at, (a, b) => new ShareOf(a, b)),
            "dayOfPeriod" => new DayOfPeriod(Parse(part, at)),
            "firstWorkingDayOnOrAfter" => new FirstWorkingDayOnOrAfter(Parse(part, at)),
            "figures" => new FiguresTerm(Text(part, at)),
            "addMonths" => ParsePair(part, at, (a, b) => new AddMonths(a, b)),
            "addDays" => ParsePair(part, at, (a, b) => new AddDays(a, b)),
            "addWorkingDays" => ParsePair(part, at, (a, b) => new AddWorkingDays(a, b)),
            "daysBetween" => ParsePair(part, at, (from, to) => new DaysBetween(from, to)),
            "monthsBetween" => ParsePair(part, at, (a, b) => new MonthsBetween(a, b)),
            "latest" => new LatestTerm([
                .. ParseList(part, at)
                    .Select(
                        (item, i) =>
                            item is PathTerm term
                                ? term.Path
                                : throw new DefinitionException($"{at}[{i}]", "Cần một đường dẫn.", "Enter a path.")
                    ),
            ]),
            "holds" => new HoldsTerm(ConditionJson.Parse(part, at)),
            "cap" => new CapTerm(
                Text(part, at),
                Required("of", "Thiếu số dùng để tính mức tối đa.", "Choose the number that the maximum is based on.")
            ),
            "needed" => new NeededTerm(
                Text(part, at),
                Required("of", "Thiếu số người được tính.", "Choose the number of eligible voters.")
            ),
            "first" => new FirstTerm(
                part.ValueKind == JsonValueKind.Array
                    ? [.. part.EnumerateArray().Select((element, i) => Case(element, $"{at}[{i}]"))]
                    : throw new DefinitionException(at, "Cần một danh sách.", "Choose a list.")
            ),
            "members" => new MembersTerm(ConditionJson.Parse(part, at), Optional("of"), Columns(json, path)),
            "within" => ParsePair(part, at, (a, b) => new WithinTerm(a, b)),
            "yearsBetween" => ParsePair(part, at, (a, b) => new YearsBetween(a, b)),
            "reached" => new ReachedTerm(
                Text(part, at),
                Required("of", "Thiếu số để so với các mốc.", "Choose the number to compare with the thresholds.")
            ),
            "startOfYear" => new StartOfYear(Parse(part, at)),
            "startOfQuarter" => new StartOfQuarter(Parse(part, at)),
            "cases" => new CasesTerm(
                Text(part, at),
                Required("since", "Thiếu ngày bắt đầu đếm.", "Choose the date to count from."),
                json.TryGetProperty("ended", out var ended) ? Texts(ended, $"{path}.ended") : [],
                json.TryGetProperty("give", out _) ? ParseFigure(json, path) : null
            ),
            "records" => new RecordsTerm(
                Text(part, at),
                Optional("member"),
                Optional("keptBy"),
                Columns(json, path, "where"),
                json.TryGetProperty("give", out _) ? TextProperty(json, path, "give") : null
            ),
            "minus" => new Minus(Parse(part, at)),
            "sum" => new Sum(ParseList(part, at)),
            "min" => new Least(ParseList(part, at)),
            "max" => new Greatest(ParseList(part, at)),
            _ => new LastWorkingDayOnOrBefore(Parse(part, at)),
        };

        Term? Optional(string property) =>
            json.TryGetProperty(property, out var term) ? Parse(term, $"{path}.{property}") : null;
        Term Required(string property, string vi, string en) =>
            Optional(property) ?? throw new DefinitionException(path, vi, en);
        Condition? RowCondition() =>
            json.TryGetProperty("that", out var that) ? ConditionJson.Parse(that, $"{path}.that") : null;
    }

    private static (Condition? When, Term Is) Case(JsonElement json, string path) =>
        json.Property("is") is { } value
            ? (
                json.TryGetProperty("when", out var when) ? ConditionJson.Parse(when, $"{path}.when") : null,
                Parse(value, $"{path}.is")
            )
            : throw new DefinitionException(
                path,
                "Thiếu giá trị khi điều kiện đúng.",
                "Enter the value to use when the condition is met."
            );

    private static ImmutableSortedDictionary<string, Term> Columns(
        JsonElement json,
        string path,
        string name = "with"
    ) =>
        json.TryGetProperty(name, out var with) && with.ValueKind == JsonValueKind.Object
            ? with.EnumerateObject()
                .ToImmutableSortedDictionary(
                    column => column.Name,
                    column => Parse(column.Value, $"{path}.{name}.{column.Name}"),
                    StringComparer.Ordinal
                )
            : ImmutableSortedDictionary<string, Term>.Empty;

    public static JsonObject WriteColumns(ImmutableSortedDictionary<string, Term> columns) =>
        new(columns.Select(column => KeyValuePair.Create(column.Key, (JsonNode?)column.Value.ToJson())));

    /// <summary>Returns the name of the computation that a JSON object describes, or null.</summary>
    public static string? ComputationName(JsonElement json)
    {
        string? found = null;
        foreach (var property in json.EnumerateObject())
        {
            if (!Names.Contains(property.Name))
                continue;
            if (found is not null)
                return null;
            found = property.Name;
        }
        return found;
    }

    private static Term ParsePair(JsonElement json, string path, Func<Term, Term, Term> create) =>
        ParseList(json, path) is [var a, var b]
            ? create(a, b)
            : throw new DefinitionException(path, "Cần đúng hai giá trị.", "Enter exactly two values.");

    private static ImmutableArray<Term> ParseList(JsonElement json, string path) =>
        json.ValueKind == JsonValueKind.Array
            ? [.. json.EnumerateArray().Select((item, i) => Parse(item, $"{path}[{i}]"))]
            : throw new DefinitionException(path, "Cần một danh sách giá trị.", "Enter a list of values.");

    /// <summary>Reads "give": which figure of the cases' meetings the term returns.</summary>
    private static string ParseFigure(JsonElement json, string path) =>
        TextProperty(json, path, "give") is CasesTerm.Attendance or CasesTerm.Score
            ? json.GetProperty("give").GetString()!
            : throw new DefinitionException(
                $"{path}.give",
                "Chọn “attendance” hoặc “score”.",
                "Choose “attendance” or “score”."
            );

    private static ImmutableArray<string> Texts(JsonElement json, string path) =>
        json.ValueKind == JsonValueKind.Array
            ? [.. json.EnumerateArray().Select((item, i) => Text(item, $"{path}[{i}]"))]
            : [Text(json, path)];

    private static string TextProperty(JsonElement json, string path, string name) =>
        Text(json.TryGetProperty(name, out var value) ? value : default, $"{path}.{name}");

    public static string Text(JsonElement json, string path) =>
        json.ValueKind == JsonValueKind.String && json.GetString() is { Length: > 0 } text
            ? text
            : throw new DefinitionException(path, "Cần một tên.", "Enter a name.");
}
