using System.Collections.Frozen;

namespace Procedures.Organisations;

/// <summary>
/// The types of organisation. From 1-7-2025, commune committees were directly above the grassroots organisations. From 26-7-2026, the
/// commune is the grassroots committee. A type is therefore always queried with a date.
/// </summary>
public static class OrganisationTypes
{
    public const string Province = "province";
    public const string DirectSuperior = "direct-superior";
    public const string GrassrootsCommittee = "grassroots-committee";
    public const string GrassrootsCell = "grassroots-cell";
    public const string SectionalCommittee = "sectional-committee";
    public const string SubGrassrootsCommittee = "sub-grassroots-committee";
    public const string Cell = "cell";

    private static readonly FrozenDictionary<string, (string Vi, string En)> Names = new Dictionary<
        string,
        (string, string)
    >
    {
        [Province] = ("Đảng bộ tỉnh", "Provincial Party organisation"),
        [DirectSuperior] = (
            "Đảng bộ cấp trên trực tiếp của tổ chức cơ sở đảng",
            "Party organisation directly above the grassroots"
        ),
        [GrassrootsCommittee] = ("Đảng bộ cơ sở", "Grassroots Party organisation"),
        [GrassrootsCell] = ("Chi bộ cơ sở", "Grassroots cell"),
        [SectionalCommittee] = ("Đảng bộ bộ phận", "Sectional Party organisation"),
        [SubGrassrootsCommittee] = ("Đảng bộ trực thuộc cơ sở", "Sub-grassroots Party organisation"),
        [Cell] = ("Chi bộ", "Cell"),
    }.ToFrozenDictionary();

    public static IEnumerable<string> All =>
        [
            Province,
            DirectSuperior,
            GrassrootsCommittee,
            GrassrootsCell,
            SectionalCommittee,
            SubGrassrootsCommittee,
            Cell,
        ];

    public static bool IsKnown(string type) => Names.ContainsKey(type);

    /// <summary>The name shown; an unknown type shows as its id.</summary>
    public static string NameOf(string type, bool english = false) =>
        Names.TryGetValue(type, out var name)
            ? english
                ? name.En
                : name.Vi
            : type;

    /// <summary>Members meet and vote here; it has no committee below it.</summary>
    public static bool IsCell(string type) => type is Cell or GrassrootsCell;

    /// <summary>The grassroots level itself: a grassroots committee, or a cell that is its own grassroots organisation.</summary>
    public static bool IsGrassroots(string type) => type is GrassrootsCommittee or GrassrootsCell;

    /// <summary>
    /// A level between cell and grassroots committee. It appraises cases, and is skipped when looking for the next committee above.
    /// </summary>
    public static bool IsSectional(string type) => type is SectionalCommittee or SubGrassrootsCommittee;
}

/// <summary>Dated marks of an organisation.</summary>
public static class OrganisationFlags
{
    /// <summary>Ủy quyền kết nạp: a grassroots committee that decides on admission itself (to 25-7-2026).</summary>
    public const string DelegatedToAdmit = "delegatedToAdmit";
    public const string EthnicMinority = "ethnic-minority";
    public const string Border = "border";

    /// <summary>The committee is too small to elect a standing committee: the full committee acts in its place.</summary>
    public const string NoStandingCommittee = "no-standing-committee";

    /// <summary>The cell has consent to hold its meetings online.</summary>
    public const string OnlineMeeting = "online-meeting";

    /// <summary>The cell is divided into Party groups, which may meet each by itself.</summary>
    public const string PartyGroups = "party-groups";

    private static readonly FrozenDictionary<string, (string Vi, string En)> Names = new Dictionary<
        string,
        (string, string)
    >
    {
        [DelegatedToAdmit] = ("Được ủy quyền kết nạp", "Delegated to admit"),
        [EthnicMinority] = ("Đồng bào dân tộc thiểu số", "Ethnic minority"),
        [Border] = ("Biên giới", "Border"),
        [NoStandingCommittee] = ("Không có ban thường vụ", "No standing committee"),
        [OnlineMeeting] = ("Được họp trực tuyến", "May meet online"),
        [PartyGroups] = ("Có tổ đảng", "Has Party groups"),
    }.ToFrozenDictionary();

    public static IEnumerable<string> All =>
        [DelegatedToAdmit, EthnicMinority, Border, NoStandingCommittee, OnlineMeeting, PartyGroups];

    public static string NameOf(string flag, bool english = false) =>
        Names.TryGetValue(flag, out var name)
            ? english
                ? name.En
                : name.Vi
            : flag;

    /// <summary>Returns the wording for an organisation that does not have the flag.</summary>
    public static string NameWithout(string flag, bool english = false) =>
        Without.TryGetValue(flag, out var name)
            ? english
                ? name.En
                : name.Vi
            : flag;

    private static readonly FrozenDictionary<string, (string Vi, string En)> Without = new Dictionary<
        string,
        (string, string)
    >
    {
        [DelegatedToAdmit] = ("Không được ủy quyền kết nạp", "Not delegated to admit"),
        [EthnicMinority] = ("Không phải vùng đồng bào dân tộc thiểu số", "No ethnic minority"),
        [Border] = ("Không ở biên giới", "Not at the border"),
        [NoStandingCommittee] = ("Có ban thường vụ", "Has a standing committee"),
        [OnlineMeeting] = ("Không họp trực tuyến", "Does not meet online"),
        [PartyGroups] = ("Không có tổ đảng", "No Party groups"),
    }.ToFrozenDictionary();
}
