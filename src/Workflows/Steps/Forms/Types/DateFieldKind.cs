using Procedures.Definitions;

namespace Procedures.Steps;

internal sealed class DateFieldKind : FieldKind
{
    public override Text Name => new("Ngày", "Date");

    public override string Print(Field field, JsonElement value, IFieldNames names) =>
        Value.From(value).Day is { } day ? names.Day(day) : Plain(value);

    internal override JsonNode? Convert(SentValue sent)
    {
        var typed = sent.Json.ValueKind == JsonValueKind.String ? FieldConversion.GetStringOrNull(sent.Json) : null;
        if (TypedDay.Read(typed) is { } day)
            return day.ToIso();
        var error = TypedDay.ExplainError(typed);
        return sent.Refuse(error.Vi, error.En);
    }

    internal override void Check(JsonNode value, CheckedField input)
    {
        var day = Dates.ParseIso(value.GetValue<string>());
        var today = input.Form.Today;
        if (!input.Field.Future && day > today)
            input.RefuseAsSubject(
                $"không được ở tương lai (hôm nay {today.Print()}).",
                $"must not be in the future (today is {today.Print()})."
            );
        foreach (var term in input.Field.NotBefore)
            if (term.Evaluate(input.Values).Day is { } first && day < first)
                input.RefuseAsSubject(
                    $"không được trước {input.NameOf(term).Vi} ({first.Print()}).",
                    $"must not be before {input.NameOf(term).En} ({first.Print()})."
                );
        foreach (var term in input.Field.NotAfter)
            if (term.Evaluate(input.Values).Day is { } last && day > last)
                input.RefuseAsSubject(
                    $"không được sau {input.NameOf(term).Vi} ({last.Print()}).",
                    $"must not be after {input.NameOf(term).En} ({last.Print()})."
                );
    }

    internal override JsonNode CreateExample(Field field, ExampleSources sources)
    {
        var first = field.NotBefore.Select(term => term.Evaluate(sources.Values).Day).Max();
        var last = field.NotAfter.Select(term => term.Evaluate(sources.Values).Day).Min();
        var day = first > sources.Today ? first.Value : sources.Today;
        return (last < day ? last.Value : day).ToIso();
    }
}
