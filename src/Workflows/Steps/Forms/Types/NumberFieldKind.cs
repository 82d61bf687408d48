namespace Procedures.Steps;

internal class NumberFieldKind : FieldKind
{
    public override Text Name => new("Số", "Number");

    public override bool IsNumeric => true;

    public override string Print(Field field, JsonElement value, IFieldNames names) =>
        Read(field, value)?.ToString(IsYear(field) ? "0" : "#,0.##", names.Numbers) ?? Plain(value);

    internal override JsonNode? Convert(SentValue sent)
    {
        var isWhole = sent.Field.Whole;
        if (Read(sent.Field, sent.Json) is not { } number)
            return sent.Refuse(FormNumbers.WhyRefused(sent.Json, isWhole));
        if (Math.Abs(number) > LimitOf(sent.Field))
            return sent.Refuse("số này lớn quá, đề nghị kiểm tra lại.", "this number is too large.");
        if (!isWhole)
            return FieldConversion.AsPrinted(number);
        return number == decimal.Truncate(number)
            ? decimal.Truncate(number)
            : sent.Refuse(TypedNumber.Explain(NumberProblem.NotWhole, isWhole));
    }

    internal override void Check(JsonNode value, CheckedField input)
    {
        var number = value.GetValue<decimal>();
        if (input.Field.Min is { } min && number < min)
            input.Refuse($"không được nhỏ hơn {FormatLimit(min).Vi}.", $"must be at least {FormatLimit(min).En}.");
        if (input.Field.Max is { } max && number > max)
            input.Refuse($"không được lớn hơn {FormatLimit(max).Vi}.", $"must not be more than {FormatLimit(max).En}.");
        foreach (var term in input.Field.NotBefore)
            if (term.Evaluate(input.Values).Number is { } least && number < least)
                input.RefuseAsSubject(
                    $"({Numbers.Format(number).Vi}) không được ít hơn {input.NameOf(term).Vi} ({Numbers.Format(least).Vi}).",
                    $"({Numbers.Format(number).En}) must not be less than {input.NameOf(term).En} ({Numbers.Format(least).En})."
                );
        foreach (var term in input.Field.NotAfter)
            if (term.Evaluate(input.Values).Number is { } most && number > most)
                input.RefuseAsSubject(
                    $"({Numbers.Format(number).Vi}) không được nhiều hơn {input.NameOf(term).Vi} ({Numbers.Format(most).Vi}).",
                    $"({Numbers.Format(number).En}) must not be more than {input.NameOf(term).En} ({Numbers.Format(most).En})."
                );

        Text FormatLimit(decimal limit) =>
            IsYear(input.Field) ? new(limit.ToString("0", CultureInfo.InvariantCulture)) : Numbers.Format(limit);
    }

    /// <summary>A year has no thousands separator.</summary>
    private static bool IsYear(Field field) => field is { Min: >= 1000, Max: < 10000 };

    internal override JsonNode CreateExample(Field field, ExampleSources sources) =>
        Math.Min(Math.Max(1, field.Min ?? 1), field.Max ?? decimal.MaxValue);

    protected static decimal? Read(Field field, JsonElement sent) => FieldConversion.NumberOf(sent, field.Whole);

    protected virtual decimal LimitOf(Field field) => field.Whole ? int.MaxValue : FieldConversion.MaxNumber;
}
