namespace Procedures.Definitions;

/// <summary>A true-or-false question about a case. It is data, never code, and is edited as rows.</summary>
public abstract record Condition
{
    private protected Condition() { }

    public abstract bool Holds(IValues values);

    /// <summary>Every path and rule that the condition reads.</summary>
    public abstract IEnumerable<Reference> References { get; }

    /// <summary>Returns every comparison ("field operator value") in the condition.</summary>
    /// <param name="rows">the repeats whose rows the condition reads, outermost first</param>
    internal abstract IEnumerable<Comparison> Comparisons(ImmutableArray<string> rows);

    /// <summary>The terms that it compares.</summary>
    internal IEnumerable<Term> Operands =>
        Comparisons([]).SelectMany(comparison => new[] { comparison.Of.Field, comparison.Of.Value }).OfType<Term>();

    /// <summary>Returns the condition as it is written in a definition.</summary>
    public abstract JsonNode ToJson();

    /// <summary>
    /// Returns the index (from 0) of the first row of a repeat group for which the condition fails. Null when the condition holds or is not
    /// about rows.
    /// </summary>
    public virtual int? FailingRow(IValues values) => null;

    /// <summary>Returns the values for the failure message: those of the failing row if there is one, else the given values.</summary>
    public virtual IValues ValuesAtFailure(IValues values) => values;

    /// <summary>Reads a condition. For invalid input it throws a <see cref="DefinitionException"/> with the JSON path.</summary>
    public static Condition Parse(JsonElement json, string path = "$") => ConditionJson.Parse(json, path);

    internal static ObjectValue AsRow(Value item) =>
        item as ObjectValue
        ?? new ObjectValue(JsonSerializer.SerializeToElement(new JsonObject { ["row"] = item.ToJson() }));
}

/// <summary>One comparison of a condition, with the repeats to whose rows it applies.</summary>
internal readonly record struct Comparison(Compare Of, ImmutableArray<string> Rows);

/// <summary>True when all the conditions hold, and also when there are none.</summary>
public sealed record All(ImmutableArray<Condition> Conditions) : Condition
{
    public override bool Holds(IValues values) => Conditions.All(condition => condition.Holds(values));

    public override int? FailingRow(IValues values) =>
        Conditions.FirstOrDefault(condition => !condition.Holds(values))?.FailingRow(values);

    public override IValues ValuesAtFailure(IValues values) =>
        Conditions.FirstOrDefault(condition => !condition.Holds(values))?.ValuesAtFailure(values) ?? values;

    public override IEnumerable<Reference> References => Conditions.SelectMany(condition => condition.References);

    internal override IEnumerable<Comparison> Comparisons(ImmutableArray<string> rows) =>
        Conditions.SelectMany(condition => condition.Comparisons(rows));

    public override JsonNode ToJson() =>
        new JsonObject { ["all"] = new JsonArray([.. Conditions.Select(condition => condition.ToJson())]) };
}

/// <summary>True when at least one of the conditions holds. False when there are none.</summary>
public sealed record Any(ImmutableArray<Condition> Conditions) : Condition
{
    public override bool Holds(IValues values) => Conditions.Any(condition => condition.Holds(values));

    public override int? FailingRow(IValues values) =>
        Holds(values)
            ? null
            : Conditions.Select(condition => condition.FailingRow(values)).FirstOrDefault(row => row is not null);

    public override IEnumerable<Reference> References => Conditions.SelectMany(condition => condition.References);

    internal override IEnumerable<Comparison> Comparisons(ImmutableArray<string> rows) =>
        Conditions.SelectMany(condition => condition.Comparisons(rows));

    public override JsonNode ToJson() =>
        new JsonObject { ["any"] = new JsonArray([.. Conditions.Select(condition => condition.ToJson())]) };
}

public sealed record Not(Condition Condition) : Condition
{
    public override bool Holds(IValues values) => !Condition.Holds(values);

    public override IEnumerable<Reference> References => Condition.References;

    internal override IEnumerable<Comparison> Comparisons(ImmutableArray<string> rows) => Condition.Comparisons(rows);

    public override JsonNode ToJson() => new JsonObject { ["not"] = Condition.ToJson() };
}

/// <summary>
/// True when the condition holds for every row or item at the path, or when there are none. An item that is not a row is read as
/// <c>row</c>.
/// </summary>
public sealed record Each(string Path, Condition That) : Condition
{
    public override bool Holds(IValues values) => FailingRow(values) is null;

    public override int? FailingRow(IValues values)
    {
        var items = values.GetValue(Path).Items;
        for (var i = 0; i < items.Length; i++)
            if (!That.Holds(values.InRow(AsRow(items[i]))))
                return i;
        return null;
    }

    public override IValues ValuesAtFailure(IValues values) =>
        FailingRow(values) is { } row ? values.InRow(AsRow(values.GetValue(Path).Items[row])) : values;

    public override IEnumerable<Reference> References =>
        [Reference.Path(Path), .. That.References.Select(reference => reference.Inside(Path))];

    internal override IEnumerable<Comparison> Comparisons(ImmutableArray<string> rows) =>
        That.Comparisons(rows.Add(Path));

    public override JsonNode ToJson() => new JsonObject { ["each"] = Path, ["that"] = That.ToJson() };
}

/// <summary>True when the condition holds for at least one row or item at the path. False when there are none.</summary>
public sealed record Some(string Path, Condition That) : Condition
{
    public override bool Holds(IValues values) =>
        values.GetValue(Path).Items.Any(item => That.Holds(values.InRow(AsRow(item))));

    public override IEnumerable<Reference> References =>
        [Reference.Path(Path), .. That.References.Select(reference => reference.Inside(Path))];

    internal override IEnumerable<Comparison> Comparisons(ImmutableArray<string> rows) =>
        That.Comparisons(rows.Add(Path));

    public override JsonNode ToJson() => new JsonObject { ["some"] = Path, ["that"] = That.ToJson() };
}

/// <summary>The operator of a comparison.</summary>
public enum Operator
{
    Is,
    IsNot,
    AtLeast,
    AtMost,
    MoreThan,
    LessThan,
    In,
    NotIn,
    IsEmpty,
    IsNotEmpty,
}

/// <summary>
/// A comparison "field operator value". Dates and numbers compare by value. For an empty field it is false, except with is-empty, is-not
/// and not-in. For a list, <c>is</c> and <c>in</c> hold when they hold for one item; <c>is-not</c> and <c>not-in</c> are their opposites.
/// </summary>
public sealed record Compare(Term Field, Operator Operator, Term? Value) : Condition
{
    public override bool Holds(IValues values)
    {
        var left = Field.Evaluate(values);
        if (Operator == Operator.IsEmpty)
            return left.IsEmpty;
        if (Operator == Operator.IsNotEmpty)
            return !left.IsEmpty;
        var right = Value?.Evaluate(values) ?? Definitions.Value.Empty;
        return Operator switch
        {
            Operator.Is => AreEqual(left, right),
            Operator.IsNot => !AreEqual(left, right),
            Operator.In => IsAmong(left, right),
            Operator.NotIn => !IsAmong(left, right),
            _ when left.IsEmpty || right.IsEmpty => false,
            Operator.AtLeast => left.CompareTo(right) is >= 0 and not Definitions.Value.NotComparable,
            Operator.AtMost => left.CompareTo(right) <= 0,
            Operator.MoreThan => left.CompareTo(right) is > 0 and not Definitions.Value.NotComparable,
            _ => left.CompareTo(right) < 0,
        };
    }

    private static bool AreEqual(Value left, Value right) =>
        !left.IsList && !right.IsList
            ? left.IsSameAs(right)
            : !left.IsEmpty
                && !right.IsEmpty
                && (
                    left.Items.Length == right.Items.Length
                        && left.Items.Zip(right.Items).All(pair => pair.First.IsSameAs(pair.Second))
                    || right.Items is [var value] && left.Items.Any(item => item.IsSameAs(value))
                );

    private static bool IsAmong(Value left, Value right) =>
        left.IsList ? left.Items.Any(item => right.Items.Any(item.IsSameAs)) : right.Items.Any(left.IsSameAs);

    public override IEnumerable<Reference> References =>
        Value is null ? Field.References : Field.References.Concat(Value.References);

    internal override IEnumerable<Comparison> Comparisons(ImmutableArray<string> rows) => [new(this, rows)];

    public override JsonNode ToJson()
    {
        var json = new JsonObject { ["field"] = Field.ToJson(), ["op"] = ConditionJson.NameOf(Operator) };
        if (Value is not null)
            json["value"] = Value switch
            {
                LiteralTerm literal => literal.Json.ValueKind == JsonValueKind.Object ? literal.ToJson() : literal.Node,
                PathTerm path => new JsonObject { ["field"] = path.Path },
                var term => term.ToJson(),
            };
        return json;
    }
}
