using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>A field that stores the id of a member or an organisation.</summary>
/// <param name="defaultSource">the source of options for a field that names none</param>
/// <param name="invalidIdError">the error for a value that is not an id</param>
internal abstract class IdFieldKind(string defaultSource, Text invalidIdError) : FieldKind
{
    internal static JsonValue? FirstId(ImmutableArray<FieldOption> options) =>
        options.IsEmpty || !int.TryParse(options[0].Id, NumberStyles.None, CultureInfo.InvariantCulture, out var id)
            ? null
            : JsonValue.Create(id);

    internal override JsonNode? Convert(SentValue sent) =>
        FieldConversion.NumberOf(sent.Json) is { } id and > 0 and <= int.MaxValue && id == decimal.Truncate(id)
            ? (int)id
            : sent.Refuse(invalidIdError.Vi, invalidIdError.En);

    internal override Text MissingValueError(Text label) => NotChosenError(label);

    internal override JsonNode? CreateExample(Field field, ExampleSources sources) =>
        FirstId(field.OptionsFrom is null ? sources.Directory.Options(defaultSource) : sources.OptionsOf(field));

    /// <summary>A literal such as "cell-officials" names a source of options, not a person.</summary>
    internal override JsonNode? ToStoredValue(Value value, IFormDirectory directory) =>
        value.Number is { } id ? (int)id : FirstId(directory.Options(value.Print()));

    protected static bool IsOffered(int id, CheckedField input) =>
        input.Field.OptionsFrom is null
        || input.Options.Any(option => option.Id == id.ToString(CultureInfo.InvariantCulture));
}

internal sealed class MemberFieldKind() : IdFieldKind("members", new("cần chọn một đảng viên.", "choose a member."))
{
    public override Text Name => new("Đảng viên", "Member");

    public override string Print(Field field, JsonElement value, IFieldNames names) =>
        Value.From(value).Number is { } id ? names.Member(new PersonId((int)id)) : Plain(value);

    internal override void Check(JsonNode value, CheckedField input)
    {
        var id = value.GetValue<int>();
        if (!input.Form.Directory.IsMember(new PersonId(id)))
            input.Refuse("không có đảng viên này.", "member not found.");
        else if (!IsOffered(id, input))
        {
            var why = input.Form.Directory.WhyNotOffered(input.Field.OptionsFrom!, new PersonId(id));
            if (why is null)
                input.Refuse("không thuộc danh sách được chọn.", "choose a member from the list.");
            else
                input.Form.Refuse(input.Path, why);
        }
    }
}

internal sealed class OrganisationFieldKind()
    : IdFieldKind("organisations", new("cần chọn một tổ chức đảng.", "choose an organisation."))
{
    public override Text Name => new("Tổ chức", "Organisation");

    public override string Print(Field field, JsonElement value, IFieldNames names) =>
        Value.From(value).Number is { } id ? names.Organisation(new OrganisationId((int)id)) : Plain(value);

    internal override void Check(JsonNode value, CheckedField input)
    {
        var id = value.GetValue<int>();
        if (!input.Form.Directory.IsOrganisation(new OrganisationId(id)))
            input.Refuse("không có tổ chức đảng này.", "organisation not found.");
        else if (!IsOffered(id, input))
            input.Refuse("không thuộc danh sách được chọn.", "choose an organisation from the list.");
    }
}
