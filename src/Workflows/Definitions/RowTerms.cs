namespace Procedures.Definitions;

/// <summary>
/// The rows at a path for which a condition holds, or one column of them, such as the points of this year's quarters.
/// </summary>
/// <param name="Column">null: the rows as they are</param>
public sealed record ValuesTerm(string Path, string? Column, Condition? That = null) : Term
{
    /// <summary>Columns that are computed for each row. They replace existing columns or are added to them.</summary>
    public ImmutableSortedDictionary<string, Term> With { get; init; } = ImmutableSortedDictionary<string, Term>.Empty;

    /// <summary>The path by which <see cref="That"/> reads the number of its row. A choice among rows stores the same number.</summary>
    internal const string RowNumber = "rowNumber";

    public override Value Evaluate(IValues values)
    {
        var readsNumber = That?.References.Any(reference => reference.Name == RowNumber) == true;
        return Value.Of([
            .. values
                .GetValue(Path)
                .Items.Select(Condition.AsRow)
                .Where((row, i) => That?.Holds(values.InRow(readsNumber ? WithRowNumber(row, i + 1) : row)) != false)
                .SelectMany(row => Column is null ? [WithColumns(row, values)] : Value.GetValue(row.Json, Column).Items)
                .Where(value => !value.IsEmpty),
        ]);
    }

    private static ObjectValue WithRowNumber(ObjectValue row, int number)
    {
        var result = (JsonObject)row.ToJson()!;
        result[RowNumber] = number;
        return new ObjectValue(JsonSerializer.SerializeToElement(result));
    }

    private ObjectValue WithColumns(ObjectValue row, IValues values)
    {
        if (With.IsEmpty)
            return row;
        var result = (JsonObject)row.ToJson()!;
        foreach (var (column, term) in With)
            result[column] = term.Evaluate(values.InRow(row)).ToJson();
        return new ObjectValue(JsonSerializer.SerializeToElement(result));
    }

    internal override IEnumerable<Term> Operands => [.. That?.Operands ?? [], .. With.Values];

    public override IEnumerable<Reference> References =>
        [
            Reference.Path(Path),
            .. Column is null ? Array.Empty<Reference>() : [Reference.Path(Column).Inside(Path)],
            .. (That?.References ?? [])
                .Where(reference => reference.Name != RowNumber || !reference.Rows.IsEmpty)
                .Select(reference => reference.Inside(Path)),
            .. With.Values.SelectMany(term => term.References).Select(reference => reference.Inside(Path)),
        ];

    public override JsonNode ToJson()
    {
        var json = new JsonObject { ["values"] = Path };
        if (Column is not null)
            json["of"] = Column;
        if (That is not null)
            json["that"] = That.ToJson();
        if (!With.IsEmpty)
            json["with"] = TermJson.WriteColumns(With);
        return json;
    }
}

/// <summary>
/// The mean of the given numbers, truncated to one decimal like points, or the mean of the given days. A list contributes all its items.
/// Empty when there are no values.
/// </summary>
public sealed record Mean(ImmutableArray<Term> Among) : ComputedTerm
{
    internal override string Name => "mean";
    internal override ImmutableArray<Term> Parts => Among;

    public override Value Evaluate(IValues values)
    {
        var items = Among.SelectMany(part => part.Evaluate(values).Items);
        DateOnly[] days = [.. items.Select(item => item.Day).OfType<DateOnly>()];
        if (days.Length > 0)
            return Value.Of(DateOnly.FromDayNumber((int)(days.Sum(day => (long)day.DayNumber) / days.Length)));
        decimal[] numbers = [.. items.Select(item => item.Number).OfType<decimal>()];
        return numbers.Length == 0 ? Value.Empty : Value.Of(decimal.Truncate(numbers.Sum() * 10 / numbers.Length) / 10);
    }
}
