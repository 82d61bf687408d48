using System.Text.Json.Serialization;
using Procedures.Overrides;
using Procedures.Rules;

namespace Procedures.Organisations;

/// <summary>The kinds of posts and bodies: the shipped ones, with an office's additions and changes. Immutable.</summary>
public sealed class PostBook
{
    /// <summary>The ids of these two kinds of content in the office's overrides.</summary>
    internal const string PostKindId = "post",
        BodyKindId = "body";

    private static readonly JsonSerializerOptions Json = new(RuleJson.Strict)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    private PostBook(ImmutableArray<PostKind> posts, ImmutableArray<BodyKind> bodies) =>
        (Roles, Bodies) = (new(posts), new(bodies));

    /// <summary>The <c>posts.json</c> embedded in the program. Every installation has it, even one with an older folder of rules.</summary>
    public static PostBook Shipped { get; } = Load(ReadShipped());

    public Roles Roles { get; }
    public Bodies Bodies { get; }

    /// <summary>Reads <c>{"formatVersion": 1, "posts": […], "bodies": […]}</c>.</summary>
    /// <exception cref="FormatException">The JSON cannot be read, or a post or body names something that does not exist.</exception>
    public static PostBook Load(string json)
    {
        PostFile? file;
        try
        {
            file = JsonSerializer.Deserialize<PostFile>(json, RuleJson.Strict);
        }
        catch (JsonException exception)
        {
            throw new FormatException($"The posts cannot be read: {exception.Message}", exception);
        }
        if (file is not { FormatVersion: 1 })
            throw new FormatException("The posts have a format version other than 1.");
        var book = new PostBook(file.Posts, file.Bodies);
        var fault = file
            .Posts.Select(kind => (kind.Id, Fault: book.FaultOf(kind)))
            .Concat(file.Bodies.Select(kind => (kind.Id, Fault: FaultOf(kind))))
            .FirstOrDefault(entry => entry.Fault is not null);
        return fault.Fault is { } text ? throw new FormatException($"{fault.Id}: {text.En}") : book;
    }

    /// <summary>
    /// Returns the book with an office's posts and bodies. Each replaces the one with the same id, or else is added at the end.
    /// </summary>
    public PostBook With(IReadOnlyCollection<PostKind> posts, IReadOnlyCollection<BodyKind> bodies) =>
        posts.Count + bodies.Count == 0
            ? this
            : new(
                WithOverrides(Roles.Kinds, posts, kind => kind.Id),
                WithOverrides(Bodies.Kinds, bodies, kind => kind.Id)
            );

    /// <summary>
    /// Applies the office's overrides: the layer wins over this book. Posts and bodies are not dated, so the last entry applies.
    /// If the office withdraws one of its own, it stays known as retired, for the people who hold it.
    /// </summary>
    /// <exception cref="FormatException">An entry cannot be read.</exception>
    public PostBook ApplyOverrides(OverrideSet layer)
    {
        return With(
            ReadLatestOverrides<PostKind>(PostKindId, kind => kind with { Retired = true }, Roles.IsKnown),
            ReadLatestOverrides<BodyKind>(BodyKindId, kind => kind with { Retired = true }, Bodies.IsKnown)
        );

        T[] ReadLatestOverrides<T>(string kind, Func<T, T> retire, Func<string, bool> isShipped)
            where T : class =>
            [
                .. layer
                    .Keys(kind)
                    .Select(key => layer.CurrentEntriesOf(kind, key))
                    .Select(entries =>
                        entries[^1].Content is { } content ? Read<T>(content)
                        : !isShipped(entries[^1].Key)
                        && entries.LastOrDefault(entry => entry.Content is not null) is { Content: { } before }
                            ? retire(Read<T>(before))
                        : null
                    )
                    .OfType<T>(),
            ];
    }

    /// <summary>Reads a post or a body from the content of an override.</summary>
    /// <exception cref="FormatException">The content is not a post or a body.</exception>
    internal static T Read<T>(JsonElement content)
    {
        try
        {
            return content.Deserialize<T>(Json) ?? throw new FormatException("it is empty");
        }
        catch (JsonException exception)
        {
            throw new FormatException(exception.Message, exception);
        }
    }

    internal static JsonElement ToJson<T>(T kind) => JsonSerializer.SerializeToElement(kind, Json);

    /// <summary>Returns the error that a post would have in this book, or null.</summary>
    public Text? FaultOf(PostKind post)
    {
        if (string.IsNullOrWhiteSpace(post.Vi))
            return new("Chức danh cần có tên.", "A post needs a name.");
        if (post.At.FirstOrDefault(type => !OrganisationTypes.IsKnown(type)) is { } type)
            return new($"Không có loại tổ chức “{type}”.", $"Unknown organisation type “{type}”.");
        if (post.StandIns.Contains(post.Id))
            return new("Không ai tự làm thay mình.", "A post cannot be its own stand-in.");
        if (
            post
                .StandIns.Concat(post.SameAs)
                .Append(post.Above)
                .OfType<string>()
                .FirstOrDefault(role => !Roles.IsKnown(role)) is
            { } unknown
        )
            return new($"Không có chức danh “{unknown}”.", $"There is no post “{unknown}”.");
        return post.Deputies.Any(role => !post.StandIns.Contains(role))
            ? new("Cấp phó phải là một trong những người làm thay.", "A deputy must be one of the stand-ins.")
            : null;
    }

    /// <summary>What is wrong with a body; null: nothing.</summary>
    public static Text? FaultOf(BodyKind body) =>
        string.IsNullOrWhiteSpace(body.Vi) ? new("Tập thể cần có tên.", "A body needs a name.")
        : body.At.IsEmpty
            ? new("Đề nghị chọn loại tổ chức có tập thể này.", "Choose the organisations that have this body.")
        : body.At.FirstOrDefault(type => !OrganisationTypes.IsKnown(type)) is { } type
            ? new($"Không có loại tổ chức “{type}”.", $"Unknown organisation type “{type}”.")
        : null;

    private static ImmutableArray<T> WithOverrides<T>(
        ImmutableArray<T> shipped,
        IReadOnlyCollection<T> overrides,
        Func<T, string> id
    )
    {
        var overridesById = overrides.ToDictionary(id);
        return
        [
            .. shipped.Select(item => overridesById.GetValueOrDefault(id(item), item)),
            .. overrides.Where(item => shipped.All(known => id(known) != id(item))),
        ];
    }

    private static string ReadShipped()
    {
        using var stream = typeof(PostBook).Assembly.GetManifestResourceStream("posts.json")
            ?? throw new InvalidOperationException("The program was built without its posts.");
        using var reader = new StreamReader(stream);
        return reader.ReadToEnd();
    }

    private sealed record PostFile(int FormatVersion, ImmutableArray<PostKind> Posts, ImmutableArray<BodyKind> Bodies);
}
