namespace Procedures.Definitions;

/// <summary>Something that has a value in a case: a path or a small computation. See docs/reference/format/terms-and-conditions.md.</summary>
public abstract record Term
{
    private protected Term() { }

    /// <summary>The value; empty when something it needs is missing. Never throws for missing data.</summary>
    public abstract Value Evaluate(IValues values);

    /// <summary>Returns the term's day plus some calendar months. Null when the value is not a day, or the result is out of range.</summary>
    internal virtual DateOnly? MonthsLater(IValues values, int months)
    {
        if (Evaluate(values).Day is not { } day)
            return null;
        var month = (long)day.Year * 12 + day.Month - 1 + months;
        return month < 12 || month >= 12 * 10_000L ? null : day.AddMonths(months);
    }

    /// <summary>Every path and rule that the term reads.</summary>
    public abstract IEnumerable<Reference> References { get; }

    /// <summary>The terms that this one is computed from, including those in its conditions.</summary>
    internal abstract IEnumerable<Term> Operands { get; }

    /// <summary>Whether the term's own operation asks the calendar which days are working days.</summary>
    internal virtual bool UsesWorkingDays => false;

    /// <summary>Returns the term as it is written in a definition.</summary>
    public abstract JsonNode ToJson();

    /// <summary>Reads a path, a computation, or a bare number or yes/no. Refuses anything else with the JSON path (<see cref="DefinitionException"/>).</summary>
    public static Term Parse(JsonElement json, string path = "$") => TermJson.Parse(json, path);
}

/// <summary>The values that a term or condition can read: the case, the form being completed, the register and the rules of the day.</summary>
public interface IValues
{
    /// <summary>Returns the value at a path, or the empty value if there is none.</summary>
    Value GetValue(string path);

    /// <summary>A rule value on the event date: its count, duration amount, flag or list.</summary>
    Value Rule(string id);

    /// <summary>A rule value as it is written in a sentence: "60 ngày làm việc".</summary>
    Text RuleInWords(string id) => new(Rule(id).Print());

    /// <summary>The value at a path as people read it: an option by its label, a member by name, a number in each language.</summary>
    Text Describe(string path, Value value) => value.Describe();

    /// <summary>What the value at a path is called inside a sentence: "ngày họp ở bước “Chi bộ xét”"; null for what has no name.</summary>
    Text? NameOf(string path) => null;

    DateOnly AddWorkingDays(DateOnly from, int days);
    DateOnly LastWorkingDayOnOrBefore(DateOnly day);

    /// <summary>Returns these values with a row of a repeat group added. Paths are looked up in the row first.</summary>
    IValues InRow(ObjectValue row);

    /// <summary>
    /// Returns the values of each member of these organisations and of those below them. Null means the case's organisation. The result is
    /// empty when there is no register.
    /// </summary>
    IEnumerable<IValues> MembersOf(Value? organisations) => [];

    /// <summary>
    /// Returns the totals of a procedure's cases since a day, in the case's organisation and below; null when no totals are available.
    /// </summary>
    Running.CaseTally? Tally(string procedure, DateOnly since) => null;

    /// <summary>The rows of a <see cref="RecordsTerm"/>. Empty when there is no register.</summary>
    IEnumerable<ObjectValue> KeptRecords(string kind, PersonId? member, OrganisationId? keeper) => [];

    /// <summary>Whether an organisation is the other or is below it today.</summary>
    bool IsWithin(int organisation, int other) => organisation == other;

    /// <summary>
    /// Returns the most recently entered non-empty value among the paths. The step being completed comes first, then the others by time of
    /// completion. Without a history, the last path in the list wins.
    /// </summary>
    Value Latest(ImmutableArray<string> paths) =>
        paths.Reverse().Select(GetValue).FirstOrDefault(value => !value.IsEmpty) ?? Value.Empty;
}

/// <summary>The value at a path: <c>meetingDate</c>, <c>open-dossier.birthDate</c>, <c>subject.state</c>.</summary>
public sealed record PathTerm(string Path) : Term
{
    public override Value Evaluate(IValues values) => values.GetValue(Path);

    internal override IEnumerable<Term> Operands => [];

    public override IEnumerable<Reference> References => [Reference.Path(Path)];

    public override JsonNode ToJson() => JsonValue.Create(Path);
}

/// <summary>A value written into the definition: <c>{"value": …}</c>.</summary>
public sealed record LiteralTerm(JsonElement Json) : Term
{
    /// <summary>The value, with ISO dates as dates.</summary>
    public Value Value { get; } = Value.From(Json);

    public override Value Evaluate(IValues values) => Value;

    internal override IEnumerable<Term> Operands => [];

    public override IEnumerable<Reference> References => [];

    public override JsonNode ToJson() => new JsonObject { ["value"] = Node };

    internal JsonNode? Node => JsonNode.Parse(Json.GetRawText());
}

/// <summary>A rule value of the event date: <c>{"rule": id}</c>.</summary>
public sealed record RuleTerm(string Id) : Term
{
    public override Value Evaluate(IValues values) => values.Rule(Id);

    internal override IEnumerable<Term> Operands => [];

    public override IEnumerable<Reference> References => [Reference.Rule(Id)];

    public override JsonNode ToJson() => new JsonObject { ["rule"] = Id };
}

/// <summary>The number of rows or items at a path, or of those for which the condition holds; 0 when there are none.</summary>
public sealed record CountTerm(string Path, Condition? That = null) : Term
{
    /// <summary>
    /// The values that columns must have. They are computed outside the rows, so a row can count the rows with the same values.
    /// </summary>
    public ImmutableSortedDictionary<string, Term> Where { get; init; } = ImmutableSortedDictionary<string, Term>.Empty;

    public override Value Evaluate(IValues values)
    {
        IEnumerable<Value> items = values.GetValue(Path).Items;
        foreach (var (column, term) in Where)
        {
            var wanted = term.Evaluate(values);
            items = items.Where(item => Value.GetValue(Condition.AsRow(item).Json, column).IsSameAs(wanted));
        }
        return Value.Of(items.Count(item => That?.Holds(values.InRow(Condition.AsRow(item))) != false));
    }

    internal override IEnumerable<Term> Operands => [.. That?.Operands ?? [], .. Where.Values];

    public override IEnumerable<Reference> References =>
        [
            Reference.Path(Path),
            .. That?.References.Select(reference => reference.Inside(Path)) ?? [],
            .. Where.Keys.Select(column => Reference.Path(column).Inside(Path)),
            .. Where.Values.SelectMany(term => term.References),
        ];

    public override JsonNode ToJson()
    {
        var json = new JsonObject { ["count"] = Path };
        if (That is not null)
            json["that"] = That.ToJson();
        if (!Where.IsEmpty)
            json["where"] = TermJson.WriteColumns(Where);
        return json;
    }
}

/// <summary>
/// The number of digits in a text: <c>{"figures": "idNumber"}</c> is 12 for "052 000 000 001". Empty when the text contains anything but
/// digits, spaces and dots.
/// </summary>
public sealed record FiguresTerm(string Path) : Term
{
    public override Value Evaluate(IValues values)
    {
        var text = values.GetValue(Path).Print();
        return text.Any(char.IsAsciiDigit) && text.All(letter => char.IsAsciiDigit(letter) || letter is ' ' or '.')
            ? Value.Of(text.Count(char.IsAsciiDigit))
            : Value.Empty;
    }

    internal override IEnumerable<Term> Operands => [];

    public override IEnumerable<Reference> References => [Reference.Path(Path)];

    public override JsonNode ToJson() => new JsonObject { ["figures"] = Path };
}

/// <summary>The value given last among several steps: <c>{"latest": [paths]}</c>.</summary>
public sealed record LatestTerm(ImmutableArray<string> Paths) : Term
{
    public override Value Evaluate(IValues values) => values.Latest(Paths);

    internal override IEnumerable<Term> Operands => [];

    public override IEnumerable<Reference> References => Paths.Select(Reference.Path);

    public override JsonNode ToJson() =>
        new JsonObject { ["latest"] = new JsonArray([.. Paths.Select(path => JsonValue.Create(path))]) };
}

/// <summary>A term computed from others.</summary>
public abstract record ComputedTerm : Term
{
    private protected ComputedTerm() { }

    /// <summary>The name of the operation in JSON.</summary>
    internal abstract string Name { get; }
    internal abstract ImmutableArray<Term> Parts { get; }

    internal override IEnumerable<Term> Operands => Parts;

    public override IEnumerable<Reference> References => Parts.SelectMany(part => part.References);

    public override JsonNode ToJson() =>
        new JsonObject { [Name] = new JsonArray([.. Parts.Select(part => part.ToJson())]) };

    /// <summary>Returns null for a fraction, and for a number whose size is 100,000 or more.</summary>
    private protected static int? AsWholeNumber(Value value) =>
        value.Number is { } n && n == decimal.Truncate(n) && Math.Abs(n) < 100_000 ? (int)n : null;
}

/// <summary>Calendar months later; a day that the month lacks becomes its last day.</summary>
public sealed record AddMonths(Term From, Term Months) : ComputedTerm
{
    internal override string Name => "addMonths";
    internal override ImmutableArray<Term> Parts => [From, Months];

    public override Value Evaluate(IValues values) =>
        AsWholeNumber(Months.Evaluate(values)) is { } months ? Value.Of(From.MonthsLater(values, months)) : Value.Empty;
}

public sealed record AddDays(Term From, Term Days) : ComputedTerm
{
    internal override string Name => "addDays";
    internal override ImmutableArray<Term> Parts => [From, Days];

    public override Value Evaluate(IValues values) =>
        From.Evaluate(values).Day is { } day && AsWholeNumber(Days.Evaluate(values)) is { } days
            ? Value.Of(AddOrNull(day, days))
            : Value.Empty;

    private static DateOnly? AddOrNull(DateOnly day, int days) =>
        day.DayNumber + days is var number
        && number >= DateOnly.MinValue.DayNumber
        && number <= DateOnly.MaxValue.DayNumber
            ? DateOnly.FromDayNumber(number)
            : null;
}

/// <summary>Working days later, in the organisation's calendar.</summary>
public sealed record AddWorkingDays(Term From, Term Days) : ComputedTerm
{
    internal override string Name => "addWorkingDays";
    internal override bool UsesWorkingDays => true;
    internal override ImmutableArray<Term> Parts => [From, Days];

    public override Value Evaluate(IValues values) =>
        From.Evaluate(values).Day is { } day && AsWholeNumber(Days.Evaluate(values)) is { } days
            ? Value.Of(values.AddWorkingDays(day, days))
            : Value.Empty;
}

/// <summary>Calendar days from the first day to the second: 0 for the same day, negative when the second comes first.</summary>
public sealed record DaysBetween(Term From, Term To) : ComputedTerm
{
    internal override string Name => "daysBetween";
    internal override ImmutableArray<Term> Parts => [From, To];

    public override Value Evaluate(IValues values) =>
        From.Evaluate(values).Day is { } from && To.Evaluate(values).Day is { } to
            ? Value.Of(to.DayNumber - from.DayNumber)
            : Value.Empty;
}

/// <summary>Completed calendar months from the first day to the second: the greatest n with first + n months ≤ second. Negative when the second comes first.</summary>
public sealed record MonthsBetween(Term From, Term To) : ComputedTerm
{
    internal override string Name => "monthsBetween";
    internal override ImmutableArray<Term> Parts => [From, To];

    public override Value Evaluate(IValues values) =>
        From.Evaluate(values).Day is { } from && To.Evaluate(values).Day is { } to
            ? Value.Of(CountCompletedMonths(from, to))
            : Value.Empty;

    private static int CountCompletedMonths(DateOnly from, DateOnly to)
    {
        if (to < from)
            return -CountCompletedMonths(to, from);
        var months = (to.Year - from.Year) * 12 + to.Month - from.Month;
        return from.AddMonths(months) > to ? months - 1 : months;
    }
}

/// <summary>The sum of numbers; lists add all their items. Empty when one of them is missing.</summary>
public sealed record Sum(ImmutableArray<Term> Terms) : ComputedTerm
{
    internal override string Name => "sum";
    internal override ImmutableArray<Term> Parts => Terms;

    public override Value Evaluate(IValues values)
    {
        var total = 0m;
        foreach (var part in Terms)
        {
            var items = part.Evaluate(values).Items;
            if (items.IsEmpty)
                return Value.Empty;
            foreach (var item in items)
            {
                if (item.Number is not { } number)
                    return Value.Empty;
                total += number;
            }
        }
        return Value.Of(total);
    }
}

/// <summary>
/// The earliest day or the smallest number among the non-empty values. A list contributes all its items.
/// </summary>
public sealed record Least(ImmutableArray<Term> Among) : ComputedTerm
{
    internal override string Name => "min";
    internal override ImmutableArray<Term> Parts => Among;

    public override Value Evaluate(IValues values) =>
        Among
            .SelectMany(part => part.Evaluate(values).Items)
            .Where(item => !item.IsEmpty)
            .Aggregate(Value.Empty, (least, item) => least.IsEmpty || item.CompareTo(least) < 0 ? item : least);
}

/// <summary>
/// The latest day or the greatest number among the non-empty values. A list contributes all its items.
/// </summary>
public sealed record Greatest(ImmutableArray<Term> Among) : ComputedTerm
{
    internal override string Name => "max";
    internal override ImmutableArray<Term> Parts => Among;

    public override Value Evaluate(IValues values) =>
        Among
            .SelectMany(part => part.Evaluate(values).Items)
            .Where(item => !item.IsEmpty)
            .Aggregate(Value.Empty, (greatest, item) =>
                greatest.IsEmpty || item.CompareTo(greatest) > 0 ? item : greatest
            );
}

/// <summary>The day itself when it is a working day, else the last working day before it.</summary>
public sealed record LastWorkingDayOnOrBefore(Term Day) : ComputedTerm
{
    internal override string Name => "lastWorkingDayOnOrBefore";
    internal override bool UsesWorkingDays => true;
    internal override ImmutableArray<Term> Parts => [Day];

    public override Value Evaluate(IValues values) =>
        Day.Evaluate(values).Day is { } day ? Value.Of(values.LastWorkingDayOnOrBefore(day)) : Value.Empty;

    public override JsonNode ToJson() => new JsonObject { [Name] = Day.ToJson() };
}

/// <summary>The negative of a number.</summary>
public sealed record Minus(Term Number) : ComputedTerm
{
    internal override string Name => "minus";
    internal override ImmutableArray<Term> Parts => [Number];

    public override Value Evaluate(IValues values) =>
        Number.Evaluate(values).Number is { } number ? Value.Of(-number) : Value.Empty;

    public override JsonNode ToJson() => new JsonObject { [Name] = Number.ToJson() };
}
