using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>What a type of field does: how its value is read, checked and shown. Each <see cref="FieldType"/> has one subclass.</summary>
public abstract class FieldKind
{
    private static readonly FieldKind[] All = [.. Enum.GetValues<FieldType>().Select(Create)];

    private protected FieldKind() { }

    /// <summary>The type's name in the designer.</summary>
    public abstract Text Name { get; }

    /// <summary>Whether its value is a number, which can be compared, added up and reported.</summary>
    public virtual bool IsNumeric => false;

    /// <summary>Whether its value is a whole amount of đồng, which a table adds up and a paper can print in words.</summary>
    public virtual bool IsMoney => false;

    /// <summary>The type whose values are stored in the same way. A new version may change a field between such types.</summary>
    internal virtual FieldType? StoredLike => null;

    internal static FieldKind Get(FieldType type) => All[(int)type];

    /// <summary>The type's name in JSON: longText, yesNo.</summary>
    public static string IdOf(FieldType type) => JsonNamingPolicy.CamelCase.ConvertName(type.ToString());

    /// <summary>Formats a stored value for a sentence. A value of another shape is shown as it is.</summary>
    public virtual string Print(Field field, JsonElement value, IFieldNames names) => Plain(value);

    /// <summary>Converts what was sent to the value that is stored. Returns null if it is empty or refused.</summary>
    internal abstract JsonNode? Convert(SentValue sent);

    /// <summary>Checks a converted value against the field's limits and the other values.</summary>
    internal virtual void Check(JsonNode value, CheckedField input) { }

    /// <summary>The error of a required field without a value.</summary>
    internal virtual Text MissingValueError(Text label) => new($"Đề nghị nhập: {label.Vi}.", $"Fill in “{label.En}”.");

    /// <summary>Invents a value for a field that has no example of its own; null if it cannot.</summary>
    internal abstract JsonNode? CreateExample(Field field, ExampleSources sources);

    /// <summary>Converts the value of a configured example or prefill to what this type stores.</summary>
    internal virtual JsonNode? ToStoredValue(Value value, IFormDirectory directory) => value.ToJson();

    private protected static Text NotChosenError(Text label) =>
        new($"Đề nghị chọn: {label.Vi}.", $"Choose an option for “{label.En}”.");

    private protected static string Plain(JsonElement value) =>
        value.ValueKind == JsonValueKind.String ? value.GetString() ?? "" : value.ToString();

    private protected static JsonNode? AsText(Value value) =>
        value.Number is { } number ? JsonValue.Create(number.ToString(CultureInfo.InvariantCulture)) : value.ToJson();

    /// <summary>Returns what a field starts with when its <c>prefill</c> has this value.</summary>
    internal virtual JsonNode? Prefilled(Value value) => value.ToJson();

    private static FieldKind Create(FieldType type) =>
        type switch
        {
            FieldType.Text => new TextFieldKind(),
            FieldType.LongText => new LongTextFieldKind(),
            FieldType.Number => new NumberFieldKind(),
            FieldType.Date => new DateFieldKind(),
            FieldType.Choice => new ChoiceFieldKind(),
            FieldType.MultiChoice => new MultiChoiceFieldKind(),
            FieldType.YesNo => new YesNoFieldKind(),
            FieldType.Member => new MemberFieldKind(),
            FieldType.Organisation => new OrganisationFieldKind(),
            FieldType.File => new FileFieldKind(),
            FieldType.Repeat => new RepeatFieldKind(),
            FieldType.Scores => new ScoresFieldKind(),
            FieldType.Money => new MoneyFieldKind(),
        };
}

/// <summary>Gets the <see cref="FieldKind"/> of a field type.</summary>
public static class FieldTypeExtensions
{
    extension(FieldType type)
    {
        /// <summary>What fields of this type do.</summary>
        public FieldKind Kind => FieldKind.Get(type);
    }
}

/// <summary>
/// Supplies the names and formats that are needed to print a field's value, in the reader's language.
/// </summary>
public interface IFieldNames
{
    bool English { get; }
    NumberFormatInfo Numbers => English ? NumberFormatInfo.InvariantInfo : Vietnamese.Culture;

    string Day(DateOnly day);

    /// <summary>The label of one of the field's options; the id itself if there is no such option.</summary>
    string Option(string id);

    string Member(PersonId member);

    string Organisation(OrganisationId organisation);

    /// <summary>The values of one row of a repeat.</summary>
    string Row(JsonElement row);
}
