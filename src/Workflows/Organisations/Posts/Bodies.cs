using System.Collections.Frozen;

namespace Procedures.Organisations;

/// <summary>
/// The bodies of an organisation that meet and vote. Like posts, they are data. The constants name those that the code depends on.
/// </summary>
public sealed class Bodies
{
    public const string CellMeeting = "cell-meeting";
    public const string FullCommittee = "full-committee";
    public const string StandingCommittee = "standing-committee";

    /// <summary>Elected by a cell that is large enough to have one.</summary>
    public const string CellCommittee = "cell-committee";

    /// <summary>Thường trực và ủy viên ban thường vụ là trưởng ban: decides for grassroots cells directly under the province.</summary>
    public const string PermanentMembers = "permanent-members";
    public const string Board = "board";

    /// <summary>Examines and decides on discipline at a committee.</summary>
    public const string InspectionCommission = "inspection-commission";

    private readonly FrozenDictionary<string, BodyKind> known;
    private readonly FrozenDictionary<string, Text> labels;

    internal Bodies(ImmutableArray<BodyKind> kinds)
    {
        Kinds = kinds;
        known = kinds.ToFrozenDictionary(kind => kind.Id);
        labels = kinds.ToFrozenDictionary(kind => kind.Id, kind => new Text(kind.Vi, kind.Name.En));
        All = [.. kinds.Select(kind => kind.Id)];
        Drawn = [.. kinds.Where(kind => kind.Drawn).Select(kind => kind.Id)];
    }

    /// <summary>The bodies that the program ships with.</summary>
    public static Bodies Shipped => PostBook.Shipped.Bodies;

    /// <summary>The definitions of all bodies, including retired ones.</summary>
    public ImmutableArray<BodyKind> Kinds { get; }

    /// <summary>The ids of all bodies.</summary>
    public ImmutableArray<string> All { get; }

    /// <summary>The bodies that a workflow may name, together with a place.</summary>
    public ImmutableArray<string> Drawn { get; }

    public BodyKind? Find(string body) => known.GetValueOrDefault(body);

    public bool IsKnown(string body) => known.ContainsKey(body);

    /// <summary>Checks whether an organisation of this type has the body.</summary>
    public bool IsAt(string body, string type) => Find(body)?.At.Contains(type) == true;

    /// <summary>Checks whether the body's members belong to the organisation's committee.</summary>
    public bool IsCommittee(string body) => Find(body) is { Committee: true };

    /// <summary>The name shown; an unknown body shows as its id.</summary>
    public Text LabelOf(string body) => labels.GetValueOrDefault(body) ?? new(body, body);

    public string NameOf(string body) => LabelOf(body).Vi;
}
