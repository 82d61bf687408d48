using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Definitions;

/// <summary>A value that a term can have. Empty stands for everything that was not given.</summary>
public abstract record Value
{
    private protected Value() { }

    public static readonly Value Empty = new EmptyValue();

    public static Value Of(string? text) => string.IsNullOrEmpty(text) ? Empty : new TextValue(text);

    public static Value Of(decimal number) => new NumberValue(number);

    public static Value Of(DateOnly? day) => day is { } date ? new DateValue(date) : Empty;

    /// <summary>
    /// A partly known day becomes text, not a date. It is shown as far as it is known, and whoever needs the full day must ask for it.
    /// </summary>
    public static Value Of(KnownDay? day) =>
        day is { Part: KnownPart.Day, First: var date } ? new DateValue(date) : Of(day?.ToString());

    public static Value Of(bool yes) => new YesNoValue(yes);

    public static Value Of(ImmutableArray<Value> items) => new ListValue(items);

    /// <summary>An exact fraction. It is compared exactly and printed as a truncated percentage. Empty when the whole is 0.</summary>
    public static Value Share(decimal part, decimal whole) =>
        whole == 0 ? Empty
        : whole < 0 ? new ShareValue(-part, -whole)
        : new ShareValue(part, whole);

    public bool IsEmpty => this is EmptyValue || this is ListValue { Items.IsEmpty: true };
    internal bool IsList => this is ListValue;
    public DateOnly? Day =>
        this is DateValue date ? date.Date
        : this is TextValue text && Dates.ParseIsoOrNull(text.Text) is { } day ? day
        : null;
    public decimal? Number =>
        this is NumberValue numeric ? numeric.Amount
        : this is ShareValue share ? share.Part / share.Total
        // skip parsing if the text starts with a letter: most texts do, and conditions compare them often
        : this is TextValue { Text: [var first, ..] typed } && !char.IsLetter(first)
            ? TypedNumber.Read(typed, Language.Vietnamese)
        : null;

    /// <summary>The value as a whole number that fits a count or an id; else null.</summary>
    public int? Whole =>
        Number is { } numeric && numeric == decimal.Truncate(numeric) && Math.Abs(numeric) <= int.MaxValue
            ? (int)numeric
            : null;
    public bool? YesNo => this is YesNoValue flag ? flag.Yes : null;
    public ImmutableArray<Value> Items =>
        this is ListValue list ? list.Elements
        : IsEmpty ? []
        : [this];

    private (decimal Part, decimal Whole)? Fraction =>
        this is ShareValue share ? (share.Part, share.Total)
        : Number is { } number ? (number, 1)
        : null;

    /// <summary>As printed in a Vietnamese sentence: dates 05/02/2026, numbers 1.950, lists with commas.</summary>
    public abstract string Print();

    /// <summary>The same, but a share is rounded as on a paper (<see cref="Percent.FormatRounded"/>).</summary>
    public virtual string PrintRounded() => Print();

    /// <summary>As printed in a sentence of each language, when nothing is known of its field.</summary>
    internal virtual Text Describe() => new(Print());

    /// <summary>As it is stored: dates "2026-02-05"; empty is null.</summary>
    public abstract JsonNode? ToJson();

    /// <summary>
    /// The result of <see cref="CompareTo"/> for values without an order. It is positive, so callers must exclude it.
    /// </summary>
    internal const int NotComparable = int.MaxValue;

    /// <summary>Compares days by date, numbers by value and texts by their characters.</summary>
    internal int CompareTo(Value other)
    {
        if (this is TextValue a && other is TextValue b)
            return Math.Sign(string.CompareOrdinal(a.Text, b.Text));
        if (this is not NumberValue && other is not NumberValue && Day is { } day && other.Day is { } otherDay)
            return day.CompareTo(otherDay);
        if (
            (this is ShareValue || other is ShareValue)
            && Fraction is var (part, whole)
            && other.Fraction is var (otherPart, otherWhole)
        )
            return (part * otherWhole).CompareTo(otherPart * whole);
        return Number is { } number && other.Number is { } otherNumber ? number.CompareTo(otherNumber) : NotComparable;
    }

    /// <summary>Checks for the same day, number, yes/no or text. A number equals the text of its digits.</summary>
    internal bool IsSameAs(Value other)
    {
        if (IsEmpty || other.IsEmpty)
            return false;
        if (YesNo is { } yes)
            return other.YesNo is { } otherYes
                ? yes == otherYes
                : other is TextValue text && text.Text == (yes ? "true" : "false");
        if (other.YesNo is not null)
            return other.IsSameAs(this);
        if (this is ObjectValue row && other is ObjectValue otherRow)
            return JsonElement.DeepEquals(row.Json, otherRow.Json);
        return CompareTo(other) == 0;
    }

    /// <summary>Reads a JSON value; ISO dates become dates, objects become <see cref="ObjectValue"/>.</summary>
    public static Value From(JsonElement json) =>
        json.ValueKind switch
        {
            JsonValueKind.String => FromText(json.GetString()!),
            JsonValueKind.Number => json.TryGetDecimal(out var number) ? Of(number) : Empty,
            JsonValueKind.True => Of(true),
            JsonValueKind.False => Of(false),
            JsonValueKind.Array => Of([.. json.EnumerateArray().Select(From)]),
            JsonValueKind.Object => new ObjectValue(json),
            _ => Empty,
        };

    private static Value FromText(string text) =>
        text is [_, _, _, _, '-', ..] && Dates.ParseIsoOrNull(text) is { } day ? Of(day) : Of(text);

    /// <summary>The value at a path of names inside a JSON object; a path into a list gives the values of all rows, without the empty ones.</summary>
    public static Value GetValue(JsonElement json, string path)
    {
        var dot = path.IndexOf('.', StringComparison.Ordinal);
        var name = dot < 0 ? path : path[..dot];
        if (json.ValueKind == JsonValueKind.Array && path.EndsWith(ColumnTotals.Suffix, StringComparison.Ordinal))
            return Of(GetValue(json, path[..^ColumnTotals.Suffix.Length]).Items.Sum(cell => cell.Number ?? 0));
        if (json.ValueKind == JsonValueKind.Array)
            return Of([.. json.EnumerateArray().SelectMany(row => GetValue(row, path).Items)]);
        if (json.Property(name) is not { } inner)
            return Empty;
        return dot < 0 ? From(inner) : GetValue(inner, path[(dot + 1)..]);
    }

    /// <summary>The text in a field of a JSON object; null when the field holds no text.</summary>
    public static string? TextAt(JsonElement json, string field) =>
        json.Property(field) is { ValueKind: JsonValueKind.String } value ? value.GetString() : null;

    private sealed record EmptyValue : Value
    {
        public override string Print() => "";

        public override JsonNode? ToJson() => null;
    }

    private sealed record TextValue(string Text) : Value
    {
        public override string Print() => Text;

        public override JsonNode? ToJson() => JsonValue.Create(Text);
    }

    private sealed record NumberValue(decimal Amount) : Value
    {
        public override string Print() => Amount.ToString("#,0.##", Vietnamese.Culture);

        internal override Text Describe() => Numbers.Format(Amount);

        public override JsonNode? ToJson() => JsonValue.Create(Amount);
    }

    private sealed record ShareValue(decimal Part, decimal Total) : Value
    {
        public override string Print() => Percent.Format(Part, Total);

        public override string PrintRounded() => Percent.FormatRounded(Part, Total);

        public override JsonNode? ToJson() => JsonValue.Create(Part / Total);
    }

    private sealed record DateValue(DateOnly Date) : Value
    {
        public override string Print() => Date.Print();

        public override JsonNode? ToJson() => JsonValue.Create(Date.ToIso());
    }

    private sealed record YesNoValue(bool Yes) : Value
    {
        public override string Print() => Yes ? "có" : "không";

        internal override Text Describe() => new(Print(), Yes ? "yes" : "no");

        public override JsonNode? ToJson() => JsonValue.Create(Yes);
    }

    private sealed record ListValue(ImmutableArray<Value> Elements) : Value
    {
        public override string Print() => string.Join(", ", Elements.Select(item => item.Print()));

        public override JsonNode? ToJson() => new JsonArray([.. Elements.Select(item => item.ToJson())]);
    }
}

/// <summary>A row of a repeat group.</summary>
public sealed record ObjectValue(JsonElement Json) : Value
{
    public override string Print() => "";

    public override JsonNode? ToJson() => JsonNode.Parse(Json.GetRawText());
}

/// <summary>How numbers are written in Vietnamese, whatever the machine's culture data.</summary>
public static class Vietnamese
{
    public static readonly NumberFormatInfo Culture = new()
    {
        NumberGroupSeparator = ".",
        NumberDecimalSeparator = ",",
        NumberGroupSizes = [3],
    };
}
