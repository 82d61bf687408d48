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

    private static readonly FrozenDictionary<string, Text> Names = new Dictionary<string, Text>
    {
        [Province] = new("Đảng bộ tỉnh", "Provincial Party organisation"),
        [DirectSuperior] = new(
            "Đảng bộ cấp trên trực tiếp của tổ chức cơ sở đảng",
            "Party organisation directly above grassroots level"
        ),
        [GrassrootsCommittee] = new("Đảng bộ cơ sở", "Grassroots Party organisation"),
        [GrassrootsCell] = new("Chi bộ cơ sở", "Grassroots cell"),
        [SectionalCommittee] = new("Đảng bộ bộ phận", "Sectional Party organisation"),
        [SubGrassrootsCommittee] = new("Đảng bộ trực thuộc cơ sở", "Sub-grassroots Party organisation"),
        [Cell] = new("Chi bộ", "Cell"),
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
    public static Text LabelOf(string type) => Names.GetValueOrDefault(type) ?? new(type, type);

    public static string NameOf(string type) => LabelOf(type).Vi;

    /// <summary>Members meet and vote here; it has no committee below it.</summary>
    public static bool IsCell(string type) => type is Cell or GrassrootsCell;

    /// <summary>The grassroots level itself: a grassroots committee, or a cell that is its own grassroots organisation.</summary>
    public static bool IsGrassroots(string type) => type is GrassrootsCommittee or GrassrootsCell;

    /// <summary>
    /// A level between cell and grassroots committee. It appraises cases, and is skipped when looking for the next committee above.
    /// </summary>
    public static bool IsSectional(string type) => type is SectionalCommittee or SubGrassrootsCommittee;
}

/// <summary>The attributes that an organisation can have for a range of dates.</summary>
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

    /// <summary>The cell is divided into Party groups, which may meet separately.</summary>
    public const string PartyGroups = "party-groups";

    /// <summary>
    /// The committee uses the system alone, and its province is outside. Setup records this. It is not among <see cref="All"/>, so no list
    /// and no competence table can name it.
    /// </summary>
    public const string Standalone = "standalone";

    private static readonly FrozenDictionary<string, Text> Names = new Dictionary<string, Text>
    {
        [Standalone] = new("Tỉnh ủy chưa dùng hệ thống", "The province is outside the system"),
        [DelegatedToAdmit] = new("Được ủy quyền kết nạp", "Authorised to admit members"),
        [EthnicMinority] = new("Đồng bào dân tộc thiểu số", "Ethnic minority"),
        [Border] = new("Biên giới", "Border"),
        [NoStandingCommittee] = new("Không có ban thường vụ", "No standing committee"),
        [OnlineMeeting] = new("Được họp trực tuyến", "May meet online"),
        [PartyGroups] = new("Có tổ đảng", "Has Party groups"),
    }.ToFrozenDictionary();

    public static IEnumerable<string> All =>
        [DelegatedToAdmit, EthnicMinority, Border, NoStandingCommittee, OnlineMeeting, PartyGroups];

    public static Text LabelOf(string flag) => Names.GetValueOrDefault(flag) ?? new(flag, flag);

    public static string NameOf(string flag) => LabelOf(flag).Vi;

    /// <summary>Returns the wording for an organisation that does not have the flag.</summary>
    public static Text LabelWithout(string flag) => NamesWithoutFlag.GetValueOrDefault(flag) ?? new(flag, flag);

    private static readonly FrozenDictionary<string, Text> NamesWithoutFlag = new Dictionary<string, Text>
    {
        [DelegatedToAdmit] = new("Không được ủy quyền kết nạp", "Not authorised to admit members"),
        [EthnicMinority] = new("Không phải vùng đồng bào dân tộc thiểu số", "Not an ethnic minority area"),
        [Border] = new("Không ở biên giới", "Not a border area"),
        [NoStandingCommittee] = new("Có ban thường vụ", "Has a standing committee"),
        [OnlineMeeting] = new("Không họp trực tuyến", "Does not meet online"),
        [PartyGroups] = new("Không có tổ đảng", "No Party groups"),
    }.ToFrozenDictionary();
}
