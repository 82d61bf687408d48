namespace Procedures.Formats;

/// <summary>The building blocks for describing the file formats.</summary>
internal static class Shapes
{
    public static readonly Shape Anything = new ValueShape();
    public static readonly Shape AText = new ValueShape("string");
    public static readonly Shape ANumber = new ValueShape("number");
    public static readonly Shape AFlag = new ValueShape("boolean");
    public static readonly Shape Texts = ListOf(AText);

    /// <summary>The two properties that hold the label of an object.</summary>
    public static readonly ImmutableArray<Property> Label =
    [
        new("vi", AText, "The text in Vietnamese."),
        new("en", AText, "The text in English."),
    ];

    public static readonly ImmutableArray<Property> IdAndLabel =
    [
        Required("id", AText, "Names it in paths, scenarios and the API."),
        .. Label,
    ];

    /// <summary>A text in both languages, or in Vietnamese alone.</summary>
    public static readonly Shape LocalizedText = new NamedShape("words", () => TextOr(Label));

    public static Property Required(string name, Shape shape, string description) =>
        new(name, shape, description) { IsRequired = true };

    public static ObjectShape Closed(params ImmutableArray<Property> properties) => new(properties);

    public static ObjectShape Open(params ImmutableArray<Property> properties) => new(properties) { IsOpen = true };

    public static ObjectShape TextOr(params ImmutableArray<Property> properties) =>
        new(properties) { HasShortForm = true };

    public static ListShape ListOf(Shape item) => new(item) { TakesSingle = true };

    public static MapShape MapOf(Shape value) => new(value);

    public static ValueShape OneOf(params IEnumerable<string> values) =>
        new("string") { Values = [.. values], IsClosed = true };

    public static ValueShape SuchAs(params IEnumerable<string> values) => new("string") { Values = [.. values] };

    /// <summary>Properties that belong to Elsa or to an editor. The engine does not read them.</summary>
    public static IEnumerable<Property> Unread(params IEnumerable<string> names) =>
        names.Select(name => new Property(name, Anything) { IsUnread = true });
}
