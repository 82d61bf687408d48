using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>Checks a form's values after they were converted to their types.</summary>
internal sealed class FieldChecks(
    DateOnly today,
    IFormDirectory directory,
    bool demands,
    ImmutableArray<FieldError>.Builder errors
)
{
    /// <summary>The values that could not be read. They are not also reported as missing.</summary>
    private readonly HashSet<string> unread = [.. errors.Select(error => error.Path)];

    public void Group(ImmutableArray<Field> fields, JsonObject data, IValues values, string prefix)
    {
        foreach (var field in fields)
        {
            var path = prefix + field.Id;
            if (field.ShownWhen?.Holds(values) == false)
            {
                data.Remove(field.Id);
                Forget(path);
                continue;
            }
            if (field is { ReadOnly: true, Prefill: { } prefill })
            {
                data.Remove(field.Id);
                if (
                    FieldConversion.Convert(
                        field,
                        JsonSerializer.SerializeToElement(prefill.Of(values).ToJson()),
                        path,
                        errors
                    ) is
                    { } filled
                )
                    data[field.Id] = filled;
            }
            if (data[field.Id] is { } value)
                One(field, value, values, path, fields);
            else if (!unread.Contains(path) && (demands && field.Required || field.RequiredWhen?.Holds(values) == true))
                Refuse(path, Missing(field));
        }
    }

    private void One(Field field, JsonNode value, IValues values, string path, ImmutableArray<Field> fields)
    {
        switch (field.Type)
        {
            case FieldType.Number:
                var number = value.GetValue<decimal>();
                if (field.Min is { } min && number < min)
                    Refuse(path, field, $"không được nhỏ hơn {Print(min)}.", $"must not be less than {Print(min)}.");
                if (field.Max is { } max && number > max)
                    Refuse(path, field, $"không được lớn hơn {Print(max)}.", $"must not be more than {Print(max)}.");
                Number(field, number, values, path, fields);
                break;
            case FieldType.Date:
                Day(
                    field,
                    DateOnly.ParseExact(value.GetValue<string>(), "yyyy-MM-dd", CultureInfo.InvariantCulture),
                    values,
                    path,
                    fields
                );
                break;
            case FieldType.Choice:
                Choice(field, [value.GetValue<string>()], values, path);
                break;
            case FieldType.MultiChoice:
                Choice(field, [.. value.AsArray().Select(item => item!.GetValue<string>())], values, path);
                Items(field, value.AsArray().Count, path, "mục", "options");
                break;
            case FieldType.File:
                if (value.AsArray().Any(item => !directory.IsFile(item!.GetValue<string>())))
                    Refuse(
                        path,
                        field,
                        "không có tệp này; đề nghị tải lại.",
                        "there is no such file; please upload it again."
                    );
                Items(field, value.AsArray().Count, path, "tệp", "files");
                break;
            case FieldType.Member:
                if (!directory.IsMember(new PersonId(value.GetValue<int>())))
                    Refuse(path, field, "không có đảng viên này.", "there is no such member.");
                else
                    Register(
                        field,
                        value,
                        values,
                        path,
                        "không thuộc danh sách được chọn.",
                        "is not among those who may be chosen."
                    );
                break;
            case FieldType.Organisation:
                if (!directory.IsOrganisation(new OrganisationId(value.GetValue<int>())))
                    Refuse(path, field, "không có tổ chức đảng này.", "there is no such organisation.");
                else
                    Register(
                        field,
                        value,
                        values,
                        path,
                        "không thuộc danh sách được chọn.",
                        "is not among those that may be chosen."
                    );
                break;
            case FieldType.Repeat:
                Rows(field, value.AsArray(), values, path);
                break;
            case FieldType.Text or FieldType.LongText or FieldType.YesNo or FieldType.Scores:
                break; // what points come to is found from the whole of the form
        }
    }

    private void Rows(Field field, JsonArray rows, IValues values, string path)
    {
        for (var i = 0; i < rows.Count; i++)
        {
            var row = rows[i]!.AsObject();
            Group(field.Fields, row, new RowInForm(values, row), $"{path}[{i}].");
        }
        foreach (var column in field.Fields.Where(column => column.Unique))
            Duplicates(column, rows, path);
        Items(field, rows.Count, path, "dòng", "rows");
    }

    private void Duplicates(Field column, JsonArray rows, string path)
    {
        var firstRows = new Dictionary<string, int>();
        foreach (var (index, row) in rows.Index())
        {
            var key = RowKeys.Of(row![column.Id]?.ToString());
            if (key.Length > 0 && !firstRows.TryAdd(key, index + 1))
                Refuse(
                    $"{path}[{index}].{column.Id}",
                    column,
                    $"trùng với dòng {firstRows[key]}.",
                    $"the same as in row {firstRows[key]}."
                );
        }
    }

    private void Day(Field field, DateOnly day, IValues values, string path, ImmutableArray<Field> fields)
    {
        if (!field.Future && day > today)
            Refuse(
                path,
                new Text(
                    $"{field.Label.Vi} không được ở tương lai (hôm nay {Print(today)}).",
                    $"{field.Label.En} must not be in the future (today {Print(today)})."
                )
            );
        foreach (var term in field.NotBefore)
            if (term.Of(values).Day is { } first && day < first)
                Refuse(
                    path,
                    new Text(
                        $"{field.Label.Vi} không được trước {DayNames.Of(term, values, fields).Vi} ({Print(first)}).",
                        $"{field.Label.En} must not be before {DayNames.Of(term, values, fields).En} ({Print(first)})."
                    )
                );
        foreach (var term in field.NotAfter)
            if (term.Of(values).Day is { } last && day > last)
                Refuse(
                    path,
                    new Text(
                        $"{field.Label.Vi} không được sau {DayNames.Of(term, values, fields).Vi} ({Print(last)}).",
                        $"{field.Label.En} must not be after {DayNames.Of(term, values, fields).En} ({Print(last)})."
                    )
                );
    }

    private void Number(Field field, decimal number, IValues values, string path, ImmutableArray<Field> fields)
    {
        foreach (var term in field.NotBefore)
            if (term.Of(values).Number is { } least && number < least)
                Refuse(
                    path,
                    new Text(
                        $"{field.Label.Vi} ({Print(number)}) không được ít hơn {DayNames.Of(term, values, fields).Vi} ({Print(least)}).",
                        $"{field.Label.En} ({Print(number)}) must not be less than {DayNames.Of(term, values, fields).En} ({Print(least)})."
                    )
                );
        foreach (var term in field.NotAfter)
            if (term.Of(values).Number is { } most && number > most)
                Refuse(
                    path,
                    new Text(
                        $"{field.Label.Vi} ({Print(number)}) không được nhiều hơn {DayNames.Of(term, values, fields).Vi} ({Print(most)}).",
                        $"{field.Label.En} ({Print(number)}) must not be more than {DayNames.Of(term, values, fields).En} ({Print(most)})."
                    )
                );
    }

    private void Choice(Field field, ImmutableArray<string> chosen, IValues values, string path)
    {
        var options = FormReader.Options(field, values, directory);
        foreach (var id in chosen)
            if (options.All(option => option.Id != id))
                Refuse(path, field, $"không có lựa chọn “{id}”.", $"there is no option “{id}”.");
    }

    private void Register(Field field, JsonNode value, IValues values, string path, string vi, string en)
    {
        if (field.OptionsFrom is null)
            return;
        var id = value.GetValue<int>().ToString(CultureInfo.InvariantCulture);
        if (FormReader.Options(field, values, directory).All(option => option.Id != id))
            Refuse(path, field, vi, en);
    }

    private void Items(Field field, int count, string path, string vi, string en)
    {
        if (demands && field.MinItems is { } min && count < min)
            Refuse(path, field, $"cần ít nhất {min} {vi}.", $"at least {min} {en} are needed.");
        if (field.MaxItems is { } max && count > max)
            Refuse(path, field, $"nhiều nhất {max} {vi}.", $"at most {max} {en} are allowed.");
    }

    private static Text Missing(Field field) =>
        field.Type switch
        {
            FieldType.Choice
            or FieldType.MultiChoice
            or FieldType.Member
            or FieldType.Organisation
            or FieldType.YesNo => new Text($"Đề nghị chọn: {field.Label.Vi}.", $"Please choose: {field.Label.En}."),
            FieldType.File => new Text($"Đề nghị đính kèm: {field.Label.Vi}.", $"Please attach: {field.Label.En}."),
            FieldType.Repeat => new Text(
                $"Đề nghị thêm ít nhất một dòng: {field.Label.Vi}.",
                $"Please add at least one row: {field.Label.En}."
            ),
            _ => new Text($"Đề nghị nhập: {field.Label.Vi}.", $"Please fill in: {field.Label.En}."),
        };

    private void Refuse(string path, Field field, string vi, string en) =>
        Refuse(path, new Text($"{field.Label.Vi}: {vi}", $"{field.Label.En}: {en}"));

    private void Refuse(string path, Text sentence) => errors.Add(new FieldError(path, sentence));

    /// <summary>Removes the errors of a hidden field, because its content does not matter.</summary>
    private void Forget(string path)
    {
        var inRows = path + "[";
        for (var i = errors.Count - 1; i >= 0; i--)
            if (errors[i].Path == path || errors[i].Path.StartsWith(inRows, StringComparison.Ordinal))
                errors.RemoveAt(i);
    }

    private static string Print(DateOnly day) => day.ToString("dd/MM/yyyy", CultureInfo.InvariantCulture);

    private static string Print(decimal number) => Value.Of(number).Print();

    /// <summary>
    /// The row that is being checked. Its fields are read anew each time, because prefilled and hidden fields change during the check.
    /// </summary>
    private sealed class RowInForm(IValues form, JsonObject row) : IValues
    {
        private IValues Now => form.InRow(new ObjectValue(JsonSerializer.SerializeToElement(row)));

        public Value At(string path) =>
            row[path] is { } cell ? Value.From(JsonSerializer.SerializeToElement(cell)) : Now.At(path);

        public Text? NameOf(string path) => form.NameOf(path);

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

        public IValues InRow(ObjectValue inner) => Now.InRow(inner);
    }
}
