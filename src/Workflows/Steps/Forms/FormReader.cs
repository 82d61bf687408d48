using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>
/// Reads what somebody filled in, from a form post or from JSON alike: known fields only, text trimmed and in one Unicode form (NFC), dates ISO, numbers as
/// numbers. Text is kept as it was typed; whoever shows it escapes it. Hidden fields are dropped.
/// </summary>
public static class FormReader
{
    /// <summary>The maximum number of rows of a repeat. It is enough for the candidates of a large examination.</summary>
    public const int MaxRows = 5_000;

    /// <summary>The maximum number of characters of a text, and of a long text.</summary>
    public const int TextLength = FieldConversion.TextLength,
        LongTextLength = FieldConversion.LongTextLength;

    /// <summary>A number as a form reads it: 72.5, "72,5" or "1.950". Null for anything else.</summary>
    public static decimal? NumberOf(JsonElement typed) => FieldConversion.NumberOf(typed);

    /// <summary>
    /// Returns the normalised data and its errors. <paramref name="values"/> is the case as the step sees it. The form's own fields take
    /// precedence over it, and <c>outcome</c> names the chosen outcome. An outcome that returns, asks for a supplement or leaves the step
    /// unfinished requires only the fields with <c>requiredWhen</c>. Values that are filled in must still be valid.
    /// </summary>
    public static FormResult Read(
        HumanStep step,
        Outcome? outcome,
        JsonElement data,
        IValues values,
        DateOnly today,
        IFormDirectory directory
    )
    {
        var errors = ImmutableArray.CreateBuilder<FieldError>();
        var form = new FormValues(step, outcome?.Id, values);

        data = CarriedRows.Restore(step.Fields, data, values, errors);
        // Convert all values first and check the conditions afterwards, because a field may depend on a field below it.
        form.Data = FieldConversion.ConvertGroup(step.Fields, data, "", errors);
        var check = new FieldChecks(today, directory, RequiresCompleteForm(outcome), errors);
        check.CheckGroup(step.Fields, form.Data, form, "");
        return new FormResult(JsonSerializer.SerializeToElement(form.Data), errors.ToImmutable());
    }

    /// <summary>Returns the values that fit the types of their fields, normalised. Nothing else is checked.</summary>
    public static JsonElement ReadWithoutChecks(HumanStep step, JsonElement data) =>
        JsonSerializer.SerializeToElement(
            FieldConversion.ConvertGroup(step.Fields, data, "", ImmutableArray.CreateBuilder<FieldError>())
        );

    /// <summary>Whether an outcome needs all required fields to be filled in.</summary>
    internal static bool RequiresCompleteForm(Outcome? outcome) =>
        outcome is not ({ ReturnsTo.IsEmpty: false } or { Supplement: true } or { Unfinished: true });

    /// <summary>What may be chosen in a field: its options, those of the register, or the rows of an earlier repeat (id: its number from 1).</summary>
    public static ImmutableArray<FieldOption> Options(Field field, IValues values, IFormDirectory directory)
    {
        if (field.OptionsFrom is not { } from)
            return field.Options;
        if (
            !from.Contains('.', StringComparison.Ordinal)
            || from == AlikeCasesSource
            || RuleChoices.RuleOf(from) is not null
            || from.StartsWith(RecordsPrefix, StringComparison.Ordinal)
        )
            return directory.Options(from);
        return [.. values.GetValue(from).Items.Select((item, i) => RowOption(item, i))];
    }

    /// <summary>The prefix of a kind of record. The options are the subject's records of that kind in the register.</summary>
    internal const string RecordsPrefix = "records.";

    /// <summary>The cells of the case's organisation and below.</summary>
    internal const string CellsSource = "cells";

    /// <summary>Other cases that wait at the step, by their numbers.</summary>
    internal const string AlikeCasesSource = "case.alike";

    private static FieldOption RowOption(Value item, int i)
    {
        var number = (i + 1).ToString(CultureInfo.InvariantCulture);
        if (item is not ObjectValue row)
            return new FieldOption(item.Print(), new Text(item.Print()));
        var words = string.Join(
            " – ",
            row.Json.EnumerateObject()
                .Where(property => property.Value.ValueKind is JsonValueKind.String or JsonValueKind.Number)
                .Select(property => Value.From(property.Value).Print())
                .Take(2)
        );
        return new FieldOption(number, new Text($"{number}. {words}".TrimEnd('.', ' ')));
    }

    /// <summary>
    /// Returns an example for every field. It passes the form's checks as far as the fields' example terms allow. The defaults are today,
    /// the first option, the first fitting member, 1 and "Mẫu". The counts of a vote come from the code that knows its base.
    /// </summary>
    /// <param name="outcome">the likely outcome; fields that are asked only for it also get an example</param>
    public static JsonElement Example(
        HumanStep step,
        string? outcome,
        IValues values,
        DateOnly today,
        IFormDirectory directory
    )
    {
        var form = new FormValues(step, null, values) { Data = [] };
        var chosen = new FormValues(step, outcome, values) { Data = form.Data };
        foreach (var field in step.Fields)
            if (
                (field.ShownWhen is not { } shown || shown.Holds(form) || shown.Holds(chosen))
                && FormExamples.CreateExample(field, new(form, today, directory)) is { } example
            )
                form.Data[field.Id] = example;
        FormExamples.MatchTotals(step.Fields, form);
        return JsonSerializer.SerializeToElement(form.Data);
    }
}

/// <summary>The values of the form that is being filled in. They take precedence over the values of the case.</summary>
internal sealed class FormValues(HumanStep step, string? outcome, IValues @case, ObjectValue? row = null) : IValues
{
    public JsonObject Data { get; set; } = [];

    public Value GetValue(string path)
    {
        if (row is not null && Find(row.Json, path) is { } inRow)
            return inRow;
        var localPath = WithoutStepId(path);
        var dot = localPath.IndexOf('.', StringComparison.Ordinal);
        var head = dot < 0 ? localPath : localPath[..dot];
        if (step.Field(head) is not null)
        {
            if (Data[head] is not { } node)
                return Value.Empty;
            var value = JsonSerializer.SerializeToElement(node);
            return dot < 0 ? Value.From(value) : Value.GetValue(value, localPath[(dot + 1)..]);
        }
        if (path == "outcome" && outcome is not null)
            return Value.Of(outcome);
        return @case.GetValue(path);
    }

    private string WithoutStepId(string path) =>
        path.StartsWith($"{step.Id}.", StringComparison.Ordinal) ? path[(step.Id.Length + 1)..] : path;

    public Value Latest(ImmutableArray<string> paths) =>
        paths
            .Where(path => step.Field(WithoutStepId(path).Split('.')[0]) is not null)
            .Select(GetValue)
            .FirstOrDefault(value => !value.IsEmpty)
        ?? @case.Latest(paths);

    private static Value? Find(JsonElement row, string path) =>
        row.Property(path) is { } value ? Value.From(value) : null;

    public Text? NameOf(string path) =>
        step.Field(WithoutStepId(path)) is { } field ? DayNames.InSentence(field.Label) : @case.NameOf(path);

    public Text Describe(string path, Value value) =>
        @case.Describe(step.Field(path.Split('.')[0]) is null ? path : $"{step.Id}.{path}", value);

    public Value Rule(string id) => @case.Rule(id);

    public Text RuleInWords(string id) => @case.RuleInWords(id);

    public DateOnly AddWorkingDays(DateOnly from, int days) => @case.AddWorkingDays(from, days);

    public DateOnly LastWorkingDayOnOrBefore(DateOnly day) => @case.LastWorkingDayOnOrBefore(day);

    public IEnumerable<IValues> MembersOf(Value? organisations) => @case.MembersOf(organisations);

    public Running.CaseTally? Tally(string procedure, DateOnly since) => @case.Tally(procedure, since);

    public IEnumerable<ObjectValue> KeptRecords(string kind, PersonId? member, OrganisationId? keeper) =>
        @case.KeptRecords(kind, member, keeper);

    public bool IsWithin(int organisation, int other) => @case.IsWithin(organisation, other);

    public IValues InRow(ObjectValue inner) => new FormValues(step, outcome, @case.InRow(inner), inner) { Data = Data };
}
