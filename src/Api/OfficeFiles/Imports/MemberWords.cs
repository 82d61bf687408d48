using System.Collections.Frozen;
using Procedures.Organisations;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>Converts the words that lists use about a member into the register's ids.</summary>
internal static class MemberWords
{
    private static readonly FrozenDictionary<string, string> EthnicityIds = new Dictionary<string, string>
    {
        ["kinh"] = "kinh",
        ["viet"] = "kinh",
        ["giarai"] = "jrai",
        ["jrai"] = "jrai",
        ["jarai"] = "jrai",
        ["gialai"] = "jrai",
        ["bana"] = "bahnar",
        ["bahnar"] = "bahnar",
        ["banar"] = "bahnar",
        ["ede"] = "ede",
        ["rade"] = "ede",
        ["rhade"] = "ede",
        ["cham"] = "cham",
        ["hre"] = "hre",
        ["xodang"] = "xedang",
        ["xedang"] = "xedang",
        ["sedang"] = "xedang",
        ["xdang"] = "xedang",
        ["tay"] = "tay",
        ["nung"] = "nung",
        ["muong"] = "muong",
        ["thai"] = "thai",
        ["mong"] = "hmong",
        ["hmong"] = "hmong",
        ["dao"] = "dao",
        ["khac"] = "other",
        ["dantockhac"] = "other",
    }.ToFrozenDictionary();

    /// <summary>Returns an id of <see cref="Ethnicities"/>, or the unchanged text.</summary>
    public static string ParseEthnicity(string text) =>
        EthnicityIds.GetValueOrDefault(CellText.Key(text).Replace(" ", "", StringComparison.Ordinal), text);

    public static string? ParseSex(string text) =>
        CellText.Key(text) switch
        {
            "nam" or "m" or "male" or "trai" => "male",
            "nu" or "f" or "female" or "gai" => "female",
            _ => null,
        };

    /// <summary>x, 1, + or the word itself in a column for men or for women.</summary>
    public static bool IsMark(string text) =>
        CellText.Key(text) is "x" or "1" or "v" or "co" or "nu" or "nam" || text is "+" or "✓" or "✔" or "√" or "*";

    /// <summary>
    /// Parses the state, the marks and whether the person has left. All are empty for neutral words such as "Đang sinh hoạt".
    /// Returns null if the text is not understood.
    /// </summary>
    public static ListedStatus? ParseStatus(string text)
    {
        var key = CellText.Key(text);
        var spaced = $" {key} ";
        bool Has(string words) => spaced.Contains($" {words} ", StringComparison.Ordinal);
        if (Has("tu tran") || Has("da mat") || Has("qua doi") || Has("da chet") || key is "chet" or "mat")
            return new(MemberStates.Deceased, [], true);
        if (Has("khai tru"))
            return new(MemberStates.Expelled, [], true);
        if (Has("xoa ten"))
            return new(Has("du bi") ? MemberStates.StruckOffProbationary : MemberStates.StruckOff, [], true);
        if (Has("ra khoi dang") || Has("ra dang") || Has("xin ra"))
            return new(MemberStates.Left, [], true);
        var isTransferPending = Has("cho chuyen") || Has("dang chuyen") || Has("lam thu tuc chuyen");
        if (
            !isTransferPending
            && (
                Has("chuyen di")
                || Has("da chuyen sinh hoat")
                || Has("chuyen sinh hoat di")
                || Has("chuyen ra")
                || Has("da chuyen di")
                || key is "da chuyen" or "chuyen sinh hoat"
            )
        )
            return new(null, [], true);
        string?[] marks =
        [
            Has("mien sinh hoat") || Has("mien cong tac") || Has("duoc mien") || key is "mien" or "mien sh" or "mien ct"
                ? "exempt"
                : null,
            Has("dinh chi") || Has("khong tinh theo quy dinh") ? "suspended" : null,
            !Has("tam thoi") ? null
            : Has("noi khac den") || Has("tam thoi den") || Has("tai day") ? "temporary-here"
            : "temporary-elsewhere",
            isTransferPending ? "transfer-pending" : null,
        ];
        var state =
            Has("du bi") || key is "db" or "dvdb" ? MemberStates.Probationary
            : Has("chinh thuc") || key is "ct" or "dvct" ? MemberStates.Official
            : null;
        ImmutableArray<string> foundMarks = [.. marks.OfType<string>()];
        return
            state is not null
            || !foundMarks.IsEmpty
            || key is "sinh hoat" or "dang sinh hoat" or "dang sinh hoat binh thuong" or "sinh hoat binh thuong"
            || key is "binh thuong" or "hoat dong" or "dang vien" or ""
            ? new(state, foundMarks, false)
            : null;
    }

    /// <summary>Parses a post of the cell, of the committee above it or of the province. Returns null if the register has no such post.</summary>
    /// <param name="roles">the existing roles, which are matched by name</param>
    public static (string Role, PostLevel Level)? ParsePost(string text, Roles roles)
    {
        foreach (var title in PartyTitle.Parse(text))
        {
            var key = title.Key.Replace("ubkt", "uy ban kiem tra", StringComparison.Ordinal);
            // in "Bí thư Đảng ủy xã Mẫu" the organisation follows the post
            var place = Places
                .Select(place => $"{key} ".IndexOf($" {place} ", StringComparison.Ordinal))
                .Where(at => at > 0)
                .DefaultIfEmpty(key.Length)
                .Min();
            var level = LevelOf(key[place..].TrimStart());
            var isOfCommittee = level is PostLevel.Committee or PostLevel.Province;
            var above = level == PostLevel.Province ? PostLevel.Province : PostLevel.Committee;
            var isStanding = key[..place].Contains("thuong truc", StringComparison.Ordinal);
            var postName = key[..place].Replace(" thuong truc", "", StringComparison.Ordinal);
            if (postName is "bi thu" or "bt")
                return isOfCommittee ? (Roles.CommitteeSecretary, above) : (Roles.CellSecretary, PostLevel.Cell);
            if (postName is "pho bi thu" or "pbt" && !isOfCommittee && !isStanding)
                return (Roles.CellDeputy, PostLevel.Cell);
            if (postName is "pho bi thu" or "pbt" && isStanding)
                return (Roles.StandingDeputySecretary, above);
            var other = PostsByOtherName.FirstOrDefault(post => key.StartsWith(post.Key, StringComparison.Ordinal));
            if (other.Role is not null && level != PostLevel.Province)
                return (other.Role, PostLevel.Committee);
            if ((PostNamed(key, roles) ?? PostNamed(key[..place], roles)) is { } known)
            {
                if (known.At is [OrganisationTypes.Province])
                    return (known.Id, PostLevel.Province);
                return (known.Id, known.At.Any(OrganisationTypes.IsCell) && !isOfCommittee ? PostLevel.Cell : above);
            }
        }
        return null;
    }

    private static PostKind? PostNamed(string key, Roles roles) =>
        roles.Kinds.FirstOrDefault(post =>
            !post.At.IsEmpty && post.Id != Roles.Administrator && CellText.Key(post.Vi) == key
        );

    /// <summary>The level of the organisation that follows a title. Null if the words name none.</summary>
    /// <param name="place">a key of <see cref="CellText"/></param>
    public static PostLevel? LevelOf(string place)
    {
        if (Provinces.Any(Begins))
            return PostLevel.Province;
        if (Cells.Any(Begins))
            return PostLevel.Cell;
        return Places.Any(Begins) ? PostLevel.Committee : null;

        bool Begins(string words) => $"{place} ".StartsWith($"{words} ", StringComparison.Ordinal);
    }

    /// <summary>Words that say that somebody holds no post.</summary>
    public static bool IsNoPost(string text) =>
        CellText.Key(text)
            is ""
                or "khong"
                or "0"
                or "dang vien"
                or "dv"
                or "dang vien chinh thuc"
                or "dang vien du bi";

    /// <summary>
    /// A commune uses other names: its Party building board does the work of the organisation board, and its office
    /// issues the papers.
    /// </summary>
    private static readonly (string Key, string Role)[] PostsByOtherName =
    [
        ("truong ban xay dung dang", Roles.OrganisationHead),
        ("pho truong ban xay dung dang", Roles.OrganisationOfficer),
        ("pho ban xay dung dang", Roles.OrganisationOfficer),
        ("chuyen vien ban xay dung dang", Roles.OrganisationOfficer),
        ("chanh van phong dang uy", Roles.Clerk),
    ];

    private static readonly string[] Provinces = ["tinh uy", "thanh uy", "dang bo tinh", "dang bo thanh pho"];

    private static readonly string[] Cells = ["chi bo", "chi uy", "cb"];

    private static readonly string[] Places = [.. Cells, "dang uy", "dang bo", "du", "db", .. Provinces];
}
