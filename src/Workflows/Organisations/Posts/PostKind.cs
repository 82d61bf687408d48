using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Procedures.Rules;

namespace Procedures.Organisations;

/// <summary>A kind of post: what it is called, which organisations have it, who steps in for its holder, and what comes with it.</summary>
/// <param name="At">types of organisation that have it; none: a person whom a case names</param>
/// <param name="StandIns">who steps in at the same organisation, in order, when nobody holds the post, or its holder is away or is the person concerned</param>
/// <param name="Order">its place on the page of an organisation, the highest post first</param>
/// <param name="Above">what the post is called at the organisations above; null: the same</param>
/// <param name="DoesVi">what its holder does, for who gives the post</param>
/// <param name="Retired">it is given to nobody any more; who holds it keeps it</param>
public sealed record PostKind(
    string Id,
    string Vi,
    string En,
    ImmutableArray<string> At,
    ImmutableArray<string> StandIns,
    int Order = PostKind.Last,
    string? Above = null,
    string? DoesVi = null,
    string? DoesEn = null,
    bool Retired = false
)
{
    public const int Last = 200;

    /// <summary>Of those who step in, who acts in the holder's place; all others enter the work on behalf.</summary>
    public ImmutableArray<string> Deputies { get; init; } = [];

    /// <summary>The same post under other names: a grassroots cell has a cell secretary where a committee has its own.</summary>
    public ImmutableArray<string> SameAs { get; init; } = [];
    public ImmutableArray<PostRight> May { get; init; } = [];

    [JsonIgnore]
    public Text Name => new(Vi, En);

    [JsonIgnore]
    public Text? Does => DoesVi is null ? null : new(DoesVi, DoesEn);
}

/// <summary>What comes with a post beside the work that procedures give it. Every holder reads the ordinary cases of his organisation and below.</summary>
[JsonConverter(typeof(NamesOnly<PostRight>))]
public enum PostRight
{
    /// <summary>Answers for the work of the organisation and of those directly below it: each morning he is told what is late there, and he reminds.</summary>
    [JsonStringEnumMemberName("lead")]
    Lead,

    /// <summary>Keeps the members of the organisation and below, and the cells there.</summary>
    [JsonStringEnumMemberName("keep-members")]
    KeepMembers,

    /// <summary>Keeps the whole register.</summary>
    [JsonStringEnumMemberName("keep-register")]
    KeepRegister,

    /// <summary>Belongs to an inspection commission: its restricted cases, and every sanction below.</summary>
    [JsonStringEnumMemberName("inspect")]
    Inspect,

    /// <summary>Accounts, procedures and rules.</summary>
    [JsonStringEnumMemberName("administer")]
    Administer,
}

/// <summary>A body that meets and votes, or sits.</summary>
/// <param name="At">types of organisation that have it</param>
/// <param name="Drawn">a procedure may name it; the others only the competence table does</param>
/// <param name="Committee">who sits there belongs to the committee of the organisation</param>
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
