using Procedures.Definitions;

namespace Procedures.Steps;

internal sealed class DateFieldKind : FieldKind
{
    private const string Stored = "yyyy-MM-dd";

    public override Text Name => new("Ngày", "Date");

    public override string Print(Field field, JsonElement value, IFieldNames names) =>
        Value.From(value).Day is { } day ? names.Day(day) : Plain(value);

    internal override JsonNode? Convert(SentValue sent)
    {
        var typed = sent.Json.ValueKind == JsonValueKind.String ? FieldConversion.Raw(sent.Json) : null;
        if (TypedDay.Read(typed) is { } day)
            return day.ToString(Stored, CultureInfo.InvariantCulture);
        var wrong = TypedDay.Wrong(typed);
        return sent.Refuse(wrong.Vi, wrong.En);
    }

    internal override void Check(JsonNode value, CheckedField at)
    {
        var day = DateOnly.ParseExact(value.GetValue<string>(), Stored, CultureInfo.InvariantCulture);
        var today = at.Form.Today;
        if (!at.Field.Future && day > today)
            at.RefuseAsSubject(
                $"không được ở tương lai (hôm nay {today.Print()}).",
                $"must not be in the future (today {today.Print()})."
            );
        foreach (var term in at.Field.NotBefore)
            if (term.Of(at.Values).Day is { } first && day < first)
                at.RefuseAsSubject(
                    $"không được trước {at.NameOf(term).Vi} ({first.Print()}).",
                    $"must not be before {at.NameOf(term).En} ({first.Print()})."
                );
        foreach (var term in at.Field.NotAfter)
            if (term.Of(at.Values).Day is { } last && day > last)
                at.RefuseAsSubject(
                    $"không được sau {at.NameOf(term).Vi} ({last.Print()}).",
                    $"must not be after {at.NameOf(term).En} ({last.Print()})."
                );
    }

    internal override JsonNode Invent(Field field, ExampleSources sources)
    {
        var first = field.NotBefore.Select(term => term.Of(sources.Values).Day).Max();
        var last = field.NotAfter.Select(term => term.Of(sources.Values).Day).Min();
        var day = first > sources.Today ? first.Value : sources.Today;
        return (last < day ? last.Value : day).ToString(Stored, CultureInfo.InvariantCulture);
    }
}
