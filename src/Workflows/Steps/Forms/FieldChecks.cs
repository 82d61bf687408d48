using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>Checks a form's values after they were converted to their types.</summary>
internal sealed class FieldChecks(
    DateOnly today,
    IFormDirectory directory,
    bool requiresCompleteForm,
    ImmutableArray<FieldError>.Builder errors
)
{
    /// <summary>The values that could not be read. They are not also reported as missing.</summary>
    private readonly HashSet<string> unreadablePaths = [.. errors.Select(error => error.Path)];

    public DateOnly Today => today;
    public IFormDirectory Directory => directory;

    /// <summary>The chosen outcome needs all required fields to be filled in.</summary>
    public bool RequiresCompleteForm => requiresCompleteForm;

    public void CheckGroup(ImmutableArray<Field> fields, JsonObject data, IValues values, string prefix)
    {
        foreach (var field in fields)
        {
            var path = prefix + field.Id;
            if (field.ShownWhen?.Holds(values) == false)
            {
                data.Remove(field.Id);
                RemoveErrors(path);
                continue;
            }
            if (field is { ReadOnly: true, Prefill: { } prefill })
            {
                data.Remove(field.Id);
                var given = JsonSerializer.SerializeToElement(prefill.Evaluate(values).ToJson());
                if (FieldConversion.Convert(field, given, path, errors) is { } filled)
                    data[field.Id] = filled;
            }
            var kind = field.Type.Kind;
            if (data[field.Id] is { } value)
                kind.Check(value, new CheckedField(field, path, values, fields, this));
            else if (
                !unreadablePaths.Contains(path)
                && (RequiresCompleteForm && field.Required || field.RequiredWhen?.Holds(values) == true)
            )
                Refuse(
                    path,
                    field is { Type: FieldType.Repeat, MinItems: > 1 }
                        ? MissingRows(field)
                        : kind.MissingValueError(field.Label)
                );
        }
    }

    public void CheckRow(ImmutableArray<Field> columns, JsonObject row, IValues form, string prefix) =>
        CheckGroup(columns, row, new RowInForm(form, row), prefix);

    public void Refuse(string path, Text sentence) => errors.Add(new FieldError(path, sentence));

    private static Text MissingRows(Field repeat) =>
        new(
            $"Đề nghị thêm ít nhất {repeat.MinItems} dòng: {repeat.Label.Vi}.",
            $"Add at least {repeat.MinItems} rows to “{repeat.Label.En}”."
        );

    /// <summary>Removes the errors of a hidden field, because its content does not matter.</summary>
    private void RemoveErrors(string path)
    {
        var inRows = path + "[";
        for (var i = errors.Count - 1; i >= 0; i--)
            if (errors[i].Path == path || errors[i].Path.StartsWith(inRows, StringComparison.Ordinal))
                errors.RemoveAt(i);
    }

    /// <summary>
    /// The row that is being checked. Its fields are read anew each time, because prefilled and hidden fields change during the check.
    /// </summary>
    private sealed class RowInForm(IValues form, JsonObject row) : IValues
    {
        private IValues Current => form.InRow(new ObjectValue(JsonSerializer.SerializeToElement(row)));

        public Value GetValue(string path) =>
            row[path] is { } cell ? Value.From(JsonSerializer.SerializeToElement(cell)) : Current.GetValue(path);

        public Text? NameOf(string path) => form.NameOf(path);

        public Text Describe(string path, Value value) => form.Describe(path, value);

        public Value Rule(string id) => form.Rule(id);

        public Text RuleInWords(string id) => form.RuleInWords(id);

        public DateOnly AddWorkingDays(DateOnly from, int days) => form.AddWorkingDays(from, days);

        public DateOnly LastWorkingDayOnOrBefore(DateOnly day) => form.LastWorkingDayOnOrBefore(day);

        public IEnumerable<IValues> MembersOf(Value? organisations) => form.MembersOf(organisations);

        public Running.CaseTally? Tally(string procedure, DateOnly since) => form.Tally(procedure, since);

        public IEnumerable<ObjectValue> KeptRecords(string kind, PersonId? member, OrganisationId? keeper) =>
            form.KeptRecords(kind, member, keeper);

        public bool IsWithin(int organisation, int other) => form.IsWithin(organisation, other);

        public Value Latest(ImmutableArray<string> paths) => form.Latest(paths);

        public IValues InRow(ObjectValue inner) => Current.InRow(inner);
    }
}

/// <summary>The field whose value is being checked.</summary>
/// <param name="Siblings">the fields of the same form or row</param>
internal readonly record struct CheckedField(
    Field Field,
    string Path,
    IValues Values,
    ImmutableArray<Field> Siblings,
    FieldChecks Form
)
{
    public ImmutableArray<FieldOption> Options => FormReader.Options(Field, Values, Form.Directory);

    /// <summary>Names a limit of the field for an error.</summary>
    public Text NameOf(Term limit)
    {
        var name = DayNames.Describe(limit, Values, Siblings);
        var isNamedField = limit is PathTerm && name != DayNames.SomeDay;
        return Field.Type == FieldType.Date || isNamedField ? name : new("mức cho phép", "the limit");
    }

    /// <summary>Adds an error after the field's label and a colon.</summary>
    public void Refuse(string vi, string en) =>
        Form.Refuse(Path, new Text($"{Field.Label.Vi}: {vi}", $"{Field.Label.En}: {en}"));

    /// <summary>Adds an error whose subject is the field's label.</summary>
    public void RefuseAsSubject(string vi, string en) =>
        Form.Refuse(Path, new Text($"{Field.Label.Vi} {vi}", $"{Field.Label.En} {en}"));

    public void CheckOptions(IEnumerable<string> chosen)
    {
        var options = Options;
        foreach (var id in chosen.Where(id => options.All(option => option.Id != id)))
            Refuse($"không có lựa chọn “{id}”.", $"there is no option “{id}”.");
    }

    public void CheckCount(int count, Text item)
    {
        if (Form.RequiresCompleteForm && Field.MinItems is { } min && count < min)
            Refuse($"cần ít nhất {min} {item.Vi}.", $"add at least {Plural.Format(min, item.En)}.");
        if (Field.MaxItems is { } max && count > max)
            Refuse($"nhiều nhất {max} {item.Vi}.", $"the maximum is {Plural.Format(max, item.En)}.");
    }
}
