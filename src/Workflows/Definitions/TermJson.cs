using Procedures.Formats;

namespace Procedures.Definitions;

/// <summary>Reads terms from a definition.</summary>
internal static class TermJson
{
    private static readonly string[] ComputationNames =
    [
        .. TermFormat.Computations.Select(computation => computation.Name),
    ];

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
        var argument = json.GetProperty(name);
        var argumentPath = $"{path}.{name}";
        return name switch
        {
            "value" => new LiteralTerm(argument.Clone()),
            "rule" => new RuleTerm(ParseText(argument, argumentPath)),
            "count" => new CountTerm(ParseText(argument, argumentPath), RowCondition())
            {
                Where = ParseColumns(json, path, "where"),
            },
            "run" => new RunTerm(
                ParseText(argument, argumentPath),
                ParseTextProperty(json, path, "by"),
                RowCondition() ?? new All([])
            ),
            "values" => new ValuesTerm(
                ParseText(argument, argumentPath),
                json.TryGetProperty("of", out _) ? ParseTextProperty(json, path, "of") : null,
                RowCondition()
            )
            {
                With = ParseColumns(json, path),
            },
            "distinct" => new DistinctTerm(ParseList(argument, argumentPath)),
            "rank" => new RankTerm(
                ParseText(argument, argumentPath),
                Parse(json.TryGetProperty("of", out var ranked) ? ranked : default, $"{path}.of")
            ),
            "mean" => new Mean(ParseList(argument, argumentPath)),
            "nextDay" => new NextDay(Parse(argument, argumentPath)),
            "endOfYear" => new EndOfYear(Parse(argument, argumentPath)),
            "words" => new WordsTerm(ParseList(argument, argumentPath)),
            "years" => new YearsTerm(ParseList(argument, argumentPath)),
            "plain" => new PlainNumber(Parse(argument, argumentPath)),
            "share" => ParsePair(argument, argumentPath, (a, b) => new ShareOf(a, b)),
            "dayOfPeriod" => new DayOfPeriod(Parse(argument, argumentPath)),
            "firstWorkingDayOnOrAfter" => new FirstWorkingDayOnOrAfter(Parse(argument, argumentPath)),
            "figures" => new FiguresTerm(ParseText(argument, argumentPath)),
            "addMonths" => ParsePair(argument, argumentPath, (a, b) => new AddMonths(a, b)),
            "addDays" => ParsePair(argument, argumentPath, (a, b) => new AddDays(a, b)),
            "addWorkingDays" => ParsePair(argument, argumentPath, (a, b) => new AddWorkingDays(a, b)),
            "daysBetween" => ParsePair(argument, argumentPath, (from, to) => new DaysBetween(from, to)),
            "monthsBetween" => ParsePair(argument, argumentPath, (a, b) => new MonthsBetween(a, b)),
            "latest" => new LatestTerm([
                .. ParseList(argument, argumentPath)
                    .Select(
                        (item, i) =>
                            item is PathTerm term
                                ? term.Path
                                : throw new DefinitionException(
                                    $"{argumentPath}[{i}]",
                                    "Cần một đường dẫn.",
                                    "Enter a path."
                                )
                    ),
            ]),
            "holds" => new HoldsTerm(ConditionJson.Parse(argument, argumentPath)),
            "cap" => new CapTerm(
                ParseText(argument, argumentPath),
                Required("of", "Thiếu số dùng để tính mức tối đa.", "Choose the number that the maximum is based on.")
            ),
            "needed" => new NeededTerm(
                ParseText(argument, argumentPath),
                Required("of", "Thiếu số người được tính.", "Choose the number of eligible voters.")
            ),
            "first" => new FirstTerm(
                argument.ValueKind == JsonValueKind.Array
                    ? [.. argument.EnumerateArray().Select((element, i) => ParseCase(element, $"{argumentPath}[{i}]"))]
                    : throw new DefinitionException(argumentPath, "Cần một danh sách.", "Choose a list.")
            ),
            "members" => new MembersTerm(
                ConditionJson.Parse(argument, argumentPath),
                Optional("of"),
                ParseColumns(json, path)
            ),
            "within" => ParsePair(argument, argumentPath, (a, b) => new WithinTerm(a, b)),
            "yearsBetween" => ParsePair(argument, argumentPath, (a, b) => new YearsBetween(a, b)),
            "reached" => new ReachedTerm(
                ParseText(argument, argumentPath),
                Required("of", "Thiếu số để so với các mốc.", "Choose the number to compare with the thresholds.")
            ),
            "startOfYear" => new StartOfYear(Parse(argument, argumentPath)),
            "startOfQuarter" => new StartOfQuarter(Parse(argument, argumentPath)),
            "cases" => new CasesTerm(
                ParseText(argument, argumentPath),
                Required("since", "Thiếu ngày bắt đầu đếm.", "Choose the date to count from."),
                json.TryGetProperty("ended", out var ended) ? ParseTexts(ended, $"{path}.ended") : [],
                json.TryGetProperty("give", out _) ? ParseFigure(json, path) : null
            ),
            "records" => new RecordsTerm(
                ParseText(argument, argumentPath),
                Optional("member"),
                Optional("keptBy"),
                ParseColumns(json, path, "where"),
                json.TryGetProperty("give", out _) ? ParseTextProperty(json, path, "give") : null
            ),
            "minus" => new Minus(Parse(argument, argumentPath)),
            "sum" => new Sum(ParseList(argument, argumentPath)),
            "min" => new Least(ParseList(argument, argumentPath)),
            "max" => new Greatest(ParseList(argument, argumentPath)),
            _ => new LastWorkingDayOnOrBefore(Parse(argument, argumentPath)),
        };

        Term? Optional(string property) =>
            json.TryGetProperty(property, out var term) ? Parse(term, $"{path}.{property}") : null;
        Term Required(string property, string vi, string en) =>
            Optional(property) ?? throw new DefinitionException(path, vi, en);
        Condition? RowCondition() =>
            json.TryGetProperty("that", out var that) ? ConditionJson.Parse(that, $"{path}.that") : null;
    }

    private static (Condition? When, Term Is) ParseCase(JsonElement json, string path) =>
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

    private static ImmutableSortedDictionary<string, Term> ParseColumns(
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
            if (!ComputationNames.Contains(property.Name))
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
        ParseTextProperty(json, path, "give") is CasesTerm.Attendance or CasesTerm.Score
            ? json.GetProperty("give").GetString()!
            : throw new DefinitionException(
                $"{path}.give",
                "Chọn “attendance” hoặc “score”.",
                "Choose “attendance” or “score”."
            );

    private static ImmutableArray<string> ParseTexts(JsonElement json, string path) =>
        json.ValueKind == JsonValueKind.Array
            ? [.. json.EnumerateArray().Select((item, i) => ParseText(item, $"{path}[{i}]"))]
            : [ParseText(json, path)];

    private static string ParseTextProperty(JsonElement json, string path, string name) =>
        ParseText(json.TryGetProperty(name, out var value) ? value : default, $"{path}.{name}");

    public static string ParseText(JsonElement json, string path) =>
        json.ValueKind == JsonValueKind.String && json.GetString() is { Length: > 0 } text
            ? text
            : throw new DefinitionException(path, "Cần một tên.", "Enter a name.");
}
