using System.Text.Json.Serialization;
using Procedures.Rules;

namespace Procedures.Organisations;

/// <summary>A kind of post: its name, the organisations that have it, who steps in for its holder, and its rights.</summary>
/// <param name="At">the types of organisation that have it; empty for a person whom a case names</param>
/// <param name="StandIns">who steps in at the same organisation, in order, when nobody holds the post, or its holder is away or is the person concerned</param>
/// <param name="Order">its place on the page of an organisation, the highest post first</param>
/// <param name="Above">what the post is called at the organisations above; null: the same</param>
/// <param name="DoesVi">what its holder does, shown to the person who assigns the post</param>
/// <param name="Retired">the post is not assigned any more, but its current holders keep it</param>
public sealed record PostKind(
    string Id,
    string Vi,
    string En,
    ImmutableArray<string> At,
    ImmutableArray<string> StandIns,
    int Order = PostKind.LastOrder,
    string? Above = null,
    string? DoesVi = null,
    string? DoesEn = null,
    bool Retired = false
)
{
    public const int LastOrder = 200;

    /// <summary>The stand-ins who act in the holder's place. All other stand-ins enter the work on behalf.</summary>
    public ImmutableArray<string> Deputies { get; init; } = [];

    /// <summary>The same post under other names: a grassroots cell has a cell secretary where a committee has its own.</summary>
    public ImmutableArray<string> SameAs { get; init; } = [];
    public ImmutableArray<PostRight> May { get; init; } = [];

    [JsonIgnore]
    public Text Name => new(Vi, En);

    [JsonIgnore]
    public Text? Does => DoesVi is null ? null : new(DoesVi, DoesEn);
}

/// <summary>
/// A right that comes with a post, besides the work that procedures give it. Every holder may read the ordinary cases of their organisation
/// and below.
/// </summary>
[JsonConverter(typeof(EnumNameConverter<PostRight>))]
public enum PostRight
{
    /// <summary>
    /// Is responsible for the work of the organisation and those directly below it. Is notified of overdue tasks there each morning, and may
    /// send reminders.
    /// </summary>
    [JsonStringEnumMemberName("lead")]
    Lead,

    /// <summary>May edit the members and the cells of the organisation and below.</summary>
    [JsonStringEnumMemberName("keep-members")]
    KeepMembers,

    /// <summary>May edit the whole register.</summary>
    [JsonStringEnumMemberName("keep-register")]
    KeepRegister,

    /// <summary>Belongs to an inspection commission: has access to its restricted cases and to every sanction below.</summary>
    [JsonStringEnumMemberName("inspect")]
    Inspect,

    /// <summary>Manages accounts, procedures and rules.</summary>
    [JsonStringEnumMemberName("administer")]
    Administer,
}

/// <summary>A kind of body, such as a standing committee.</summary>
/// <param name="At">types of organisation that have it</param>
/// <param name="Drawn">a procedure may name this body; other bodies are named only by the competence table</param>
/// <param name="Committee">its members belong to the organisation's committee</param>
public sealed record BodyKind(
    string Id,
    string Vi,
    string En,
    ImmutableArray<string> At,
    bool Drawn = false,
    bool Committee = false,
    bool Retired = false
)
{
    [JsonIgnore]
    public Text Name => new(Vi, En);
}
