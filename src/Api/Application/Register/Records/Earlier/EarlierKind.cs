using Procedures.Api.OfficeFiles.Imports;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Overrides;
using Procedures.Running;
using Procedures.Steps;
using Field = Procedures.Steps.Field;

namespace Procedures.Api.Application.Register.Records.Earlier;

/// <summary>A kind of record that procedures read, and that an office has on paper from before it used the system.</summary>
/// <param name="Record">one of <see cref="RecordKinds"/></param>
/// <param name="Keys">the fields that identify a record: entering them again corrects it</param>
public sealed record EarlierKind(
    string Id,
    Text Name,
    string Record,
    ImmutableArray<Field> Fields,
    ImmutableArray<string> Keys
)
{
    /// <summary>
    /// This field and the next are the first and last day on which the record applies. They are not stored among its
    /// values.
    /// </summary>
    internal const string From = "from";
    internal const string To = "to";

    internal const string Year = "year";
    internal const string DecisionDate = "decisionDate";
    private const string RatedValue = "object";

    public bool OfOrganisations { get; init; }

    /// <summary>For a rating: what is rated.</summary>
    internal string? Rated { get; init; }

    /// <summary>Reads typed values into a record, or says what is wrong with each field.</summary>
    internal Result<RegisterRecord> Read(IReadOnlyDictionary<string, string?> typed, DateOnly today)
    {
        var form = StandaloneForm.Read(FieldsOn(today), FormOf(typed), today);
        if (!form.IsValid)
            return Refusal.Invalid(ErrorsOf(form));

        var first = FirstDay(form.Data, today);
        var earlyEnd = Fields.FirstOrDefault(field => field.Future && Value.GetValue(form.Data, field.Id).Day < first);
        if (earlyEnd is not null)
            return Refusal.Invalid(
                earlyEnd.Id,
                $"{earlyEnd.Label.Vi}: không được trước {first.Print()}.",
                $"{earlyEnd.Label.En}: cannot be before {first.Print()}."
            );

        var values = JsonObject.Create(form.Data)!;
        values.Remove(From);
        values.Remove(To);
        if (Rated is not null)
            values[RatedValue] = Rated;
        var last = Value.GetValue(form.Data, To).Day;
        return new RegisterRecord(0, Record, first, last, JsonSerializer.SerializeToElement(values));
    }

    /// <summary>An earlier record cannot be of a later year.</summary>
    private ImmutableArray<Field> FieldsOn(DateOnly today) =>
        [.. Fields.Select(field => field.Id == Year ? field with { Max = today.Year } : field)];

    private JsonElement FormOf(IReadOnlyDictionary<string, string?> typed)
    {
        var form = new JsonObject();
        foreach (var field in Fields)
        {
            var text = CellText.Clean(typed.GetValueOrDefault(field.Id) ?? "");
            form[field.Id] = text is "" ? null : EarlierValues.AsFormValue(field, text);
        }
        return JsonSerializer.SerializeToElement(form);
    }

    private static ImmutableSortedDictionary<string, ImmutableArray<Text>> ErrorsOf(FormResult form) =>
        form
            .Errors.GroupBy(error => error.Path, error => error.Sentence)
            .ToImmutableSortedDictionary(
                sentences => sentences.Key,
                sentences => sentences.ToImmutableArray(),
                StringComparer.Ordinal
            );

    internal bool Includes(RegisterRecord record) =>
        Rated is null || Value.GetValue(record.Data, RatedValue).Print() == Rated;

    internal string KeyOf(RegisterRecord record) => string.Join('/', Keys.Select(key => ValueOf(record, key)));

    /// <summary>"Năm: 2025; Xếp loại: Hoàn thành tốt nhiệm vụ"</summary>
    /// <param name="former">a value that differs from this record's is shown as "old → new"</param>
    internal string Describe(RegisterRecord record, Language language, RegisterRecord? former = null)
    {
        var parts =
            from input in Fields
            let after = WordsOf(record, input)
            let before = WordsOf(former ?? record, input)
            where before + after is not ""
            select $"{input.Label.In(language)}: {(before == after ? after : $"{OrNone(before)} → {OrNone(after)}")}";
        return string.Join("; ", parts);

        string WordsOf(RegisterRecord shown, Field input)
        {
            var value = ValueOf(shown, input.Id);
            return input.Options.FirstOrDefault(option => option.Id == value)?.Label.In(language) ?? value;
        }

        string OrNone(string words) => words is "" ? language.Say("(trống)", "(none)") : words;
    }

    internal static string ValueOf(RegisterRecord record, string id) =>
        id switch
        {
            From => record.From.Print(),
            To => record.To is { } last ? last.Print() : "",
            Year => $"{Value.GetValue(record.Data, id).Whole}",
            _ => Value.GetValue(record.Data, id).Print(),
        };

    private static DateOnly FirstDay(JsonElement values, DateOnly today)
    {
        if ((Value.GetValue(values, From).Day ?? Value.GetValue(values, DecisionDate).Day) is { } named)
            return named;
        return Value.GetValue(values, Year).Whole is { } year && year < today.Year ? new(year, 12, 31) : today;
    }
}
