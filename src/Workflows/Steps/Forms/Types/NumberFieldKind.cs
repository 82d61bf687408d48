namespace Procedures.Steps;

internal class NumberFieldKind : FieldKind
{
    public override Text Name => new("Số", "Number");

    public override string Print(Field field, JsonElement value, IFieldNames names)
    {
        // a year has no thousands separator
        var isYear = field is { Min: >= 1000, Max: < 10000 };
        return FieldConversion.NumberOf(value)?.ToString(isYear ? "0" : "#,0.##", names.Numbers) ?? Plain(value);
    }

    internal override JsonNode? Convert(SentValue sent)
    {
        if (Read(sent.Json) is not { } number)
            return FormNumbers.IsUnclear(sent.Json)
                ? sent.Refuse(TypedNumber.Advice.Vi, TypedNumber.Advice.En)
                : sent.Refuse("cần một số.", "enter a number.");
        if (Math.Abs(number) > LimitOf(sent.Field))
            return sent.Refuse("số này lớn quá, đề nghị kiểm tra lại.", "this number is too large.");
        if (!sent.Field.Whole)
            return FieldConversion.AsPrinted(number);
        return number == decimal.Truncate(number)
            ? decimal.Truncate(number)
            : sent.Refuse("cần một số nguyên, ví dụ 14.", "enter a whole number, e.g. 14.");
    }

    internal override void Check(JsonNode value, CheckedField input)
    {
        var number = value.GetValue<decimal>();
        if (input.Field.Min is { } min && number < min)
            input.Refuse($"không được nhỏ hơn {Numbers.Of(min).Vi}.", $"must be at least {Numbers.Of(min).En}.");
        if (input.Field.Max is { } max && number > max)
            input.Refuse($"không được lớn hơn {Numbers.Of(max).Vi}.", $"must not be more than {Numbers.Of(max).En}.");
        foreach (var term in input.Field.NotBefore)
            if (term.Of(input.Values).Number is { } least && number < least)
                input.RefuseAsSubject(
                    $"({Numbers.Of(number).Vi}) không được ít hơn {input.NameOf(term).Vi} ({Numbers.Of(least).Vi}).",
                    $"({Numbers.Of(number).En}) must not be less than {input.NameOf(term).En} ({Numbers.Of(least).En})."
                );
        foreach (var term in input.Field.NotAfter)
            if (term.Of(input.Values).Number is { } most && number > most)
                input.RefuseAsSubject(
                    $"({Numbers.Of(number).Vi}) không được nhiều hơn {input.NameOf(term).Vi} ({Numbers.Of(most).Vi}).",
                    $"({Numbers.Of(number).En}) must not be more than {input.NameOf(term).En} ({Numbers.Of(most).En})."
                );
    }

    internal override JsonNode Invent(Field field, ExampleSources sources) =>
        Math.Min(Math.Max(1, field.Min ?? 1), field.Max ?? decimal.MaxValue);

    protected virtual decimal? Read(JsonElement sent) => FieldConversion.NumberOf(sent);

    protected virtual decimal LimitOf(Field field) => field.Whole ? int.MaxValue : FieldConversion.MaxNumber;
}
