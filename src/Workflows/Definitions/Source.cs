using System.Runtime.InteropServices;
using System.Text;
using Procedures.Steps;

namespace Procedures.Definitions;

/// <summary>
/// A place in a definition's JSON while it is read: the element, its path, and where problems go. Tolerant of what Elsa writes: PascalCase keys,
/// <c>$values</c> lists, inputs wrapped in <c>{typeName, expression: {type, value}}</c>. A value that cannot be read is
/// reported as a problem and never throws.
/// </summary>
internal readonly record struct Source(
    JsonElement Json,
    string Path,
    List<DefinitionProblem> Problems,
    string? Node = null
)
{
    public bool IsObject => Json.ValueKind == JsonValueKind.Object;
    public bool IsNothing => Json.ValueKind is JsonValueKind.Undefined or JsonValueKind.Null;

    /// <summary>A property, by its name or its name in PascalCase; nothing when it is missing.</summary>
    public Source this[string name]
    {
        get
        {
            OnAsked?.Invoke(Path, name);
            var known = Inputs.IsDefaultOrEmpty ? null : Inputs.FirstOrDefault(input => input.Property == name);
            return this with
            {
                Json = FindProperty(name),
                Path = $"{Path}.{name}",
                InputLabel = known?.Label,
                Inputs = known?.Fields ?? default,
            };
        }
    }

    /// <summary>The inputs that the step's kind declares here. Errors use their labels, because an administrator knows those.</summary>
    internal ImmutableArray<StepInput> Inputs { get; init; }
    private Text? InputLabel { get; init; }

    /// <summary>
    /// Is called with the path and the name of each property that a reader asks for. A test compares them with the
    /// format.
    /// </summary>
    internal Action<string, string>? OnAsked { get; init; }

    /// <summary>The properties as they are written. Square brackets in a name would break its path, so they become round ones.</summary>
    public IEnumerable<(string Name, Source Value)> Properties
    {
        get
        {
            if (!IsObject)
                yield break;
            foreach (var property in Json.EnumerateObject())
            {
                var step = property.Name.Replace('[', '(').Replace(']', ')');
                yield return (property.Name, this with { Json = property.Value, Path = $"{Path}.{step}" });
            }
        }
    }

    private JsonElement FindProperty(string name)
    {
        if (!IsObject)
            return default;
        if (Json.TryGetProperty(name, out var value))
            return value;
        foreach (var property in Json.EnumerateObject())
            if (IsNamed(property, name))
                return property.Value;
        return default;
    }

    /// <summary>Ignores case. Most properties that a reader asks for are missing, so a plain name is compared without making a string.</summary>
    private static bool IsNamed(JsonProperty property, string name)
    {
        var written = JsonMarshal.GetRawUtf8PropertyName(property);
        var isPlain = Ascii.IsValid(written) && !written.Contains((byte)'\\');
        return isPlain
            ? Ascii.EqualsIgnoreCase(written, name)
            : property.Name.Equals(name, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Returns a copy without the named properties.</summary>
    public Source Without(params string[] names) =>
        !IsObject
            ? this
            : this with
            {
                Json = JsonSerializer.SerializeToElement(
                    Json.EnumerateObject()
                        .Where(property => !names.Contains(property.Name, StringComparer.OrdinalIgnoreCase))
                        .ToDictionary(property => property.Name, property => property.Value)
                ),
            };

    public Source ForItem(int i, JsonElement item) => this with { Json = item, Path = $"{Path}[{i}]" };

    public void ReportError(string vi, string en) =>
        Problems.Add(DefinitionProblem.Error(Path, vi, en) with { Node = Node });

    /// <summary>Reports a missing value. The error uses the property's label, or the given words when there is no label.</summary>
    public void ReportMissing(string vi, string en) =>
        ReportError($"Thiếu “{InputLabel?.Vi ?? vi}”.", $"“{InputLabel?.En ?? en}” is missing.");

    internal static Text UnsupportedScript(string type) =>
        new(
            $"Công thức viết bằng “{type}” không chạy ở đây; đề nghị đặt lại bằng các lựa chọn của bước.",
            $"Expressions of type “{type}” are not supported. Use Condition, Literal or Object."
        );

    /// <summary>The items of a list; a single value counts as a list of one item.</summary>
    public IEnumerable<Source> Items
    {
        get
        {
            var self = this;
            if (IsNothing)
                return [];
            if (IsObject && FindProperty("$values") is { ValueKind: JsonValueKind.Array } values)
                return values.EnumerateArray().Select((item, i) => self.ForItem(i, item));
            return Json.ValueKind == JsonValueKind.Array
                ? Json.EnumerateArray().Select((item, i) => self.ForItem(i, item))
                : [this];
        }
    }

    public string? Text
    {
        get
        {
            if (IsNothing)
                return null;
            if (Json.ValueKind is JsonValueKind.Number or JsonValueKind.True or JsonValueKind.False)
                return Json.ToString();
            if (Json.ValueKind == JsonValueKind.String)
                return Json.GetString();
            ReportError("Cần một chuỗi chữ.", "Enter text.");
            return null;
        }
    }

    /// <param name="name">one of <see cref="PropertyNames"/></param>
    public string RequiredText(string name)
    {
        if (!IsNothing && Text is { Length: > 0 } text)
            return text;
        var words = PropertyNames.Describe(name);
        ReportMissing(words.Vi, words.En);
        return "";
    }

    public bool Flag
    {
        get
        {
            if (IsNothing || Json.ValueKind == JsonValueKind.False)
                return false;
            if (Json.ValueKind == JsonValueKind.True)
                return true;
            if (Json.ValueKind == JsonValueKind.String && bool.TryParse(Json.GetString(), out var yes))
                return yes;
            ReportError("Cần chọn có hoặc không.", "Choose yes or no.");
            return false;
        }
    }

    public decimal? Number
    {
        get
        {
            if (IsNothing)
                return null;
            if (Json.ValueKind == JsonValueKind.Number && Json.TryGetDecimal(out var number))
                return number;
            if (
                Json.ValueKind == JsonValueKind.String
                && decimal.TryParse(Json.GetString(), NumberStyles.Number, CultureInfo.InvariantCulture, out number)
            )
                return number;
            ReportError("Cần một số.", "Enter a number.");
            return null;
        }
    }

    public int? Whole =>
        Number is { } number && number == decimal.Truncate(number) && Math.Abs(number) < int.MaxValue
            ? (int)number
            : null;

    public ImmutableArray<string> Texts =>
        [.. Items.Select(item => item.Text).OfType<string>().Where(text => text.Length > 0)];

    /// <summary>Reads <c>{vi, en}</c>, or a Vietnamese text whose English version is passed separately.</summary>
    public Text? ReadLocalizedText(string? english = null)
    {
        if (IsNothing)
            return null;
        if (!IsObject)
            return Text is { } text ? new Text(text, english) : null;
        return this["vi"].Text is { } vi ? new Text(vi, this["en"].Text ?? english) : null;
    }

    /// <summary>Reads a label from the object's properties vi and en. Returns the id if there is no label.</summary>
    public Text Label(string id) =>
        this["vi"].Text is { Length: > 0 } vi ? new Text(vi, this["en"].Text) : new Text(id);

    public Term? Term => Parse(Definitions.Term.Parse);

    public Condition? Condition => Parse(Definitions.Condition.Parse);

    private T? Parse<T>(Func<JsonElement, string, T> parse)
        where T : class
    {
        try
        {
            return IsNothing ? null : parse(Json, Path);
        }
        catch (DefinitionException exception)
        {
            Problems.Add(exception.Problem with { Node = Node });
            return null;
        }
    }

    /// <summary>An object whose properties are terms.</summary>
    public ImmutableSortedDictionary<string, Term> Terms
    {
        get
        {
            var terms = ImmutableSortedDictionary.CreateBuilder<string, Term>(StringComparer.Ordinal);
            if (IsObject)
                foreach (var property in Json.EnumerateObject())
                    if (this[property.Name].Term is { } term)
                        terms[property.Name] = term;
            return terms.ToImmutable();
        }
    }

    public ImmutableArray<Term> TermList => [.. Items.Select(item => item.Term).OfType<Term>()];

    /// <summary>The value of an input, bare or wrapped. Only Literal, Object and Condition run here; every other expression type is an error.</summary>
    public Source Input
    {
        get
        {
            if (!IsObject)
                return this;
            var isWrapped = FindProperty("expression").ValueKind == JsonValueKind.Object;
            var isExpression =
                FindProperty("type").ValueKind == JsonValueKind.String
                && FindProperty("value").ValueKind != JsonValueKind.Undefined;
            if (!isWrapped && !isExpression)
                return this;
            var expression = isWrapped ? this["expression"] : this;
            var type = expression["type"].Text ?? "Literal";
            var value = expression["value"];
            switch (type)
            {
                case "Literal" or "Condition":
                    return value;
                case "Object":
                    if (value.Json.ValueKind != JsonValueKind.String)
                        return value;
                    try
                    {
                        using var document = JsonDocument.Parse(value.Json.GetString()!);
                        return value with { Json = document.RootElement.Clone() };
                    }
                    catch (JsonException)
                    {
                        value.ReportError("Giá trị này không đọc được.", "The value cannot be read.");
                        return value with { Json = default };
                    }
                default:
                    var problem = new DefinitionProblem(
                        $"{expression.Path}.type",
                        UnsupportedScript(type),
                        Severity.Error
                    );
                    Problems.Add(problem with { Node = Node, Check = DefinitionProblem.Script });
                    return value with { Json = default };
            }
        }
    }
}
