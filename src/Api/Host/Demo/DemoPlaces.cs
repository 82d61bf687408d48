namespace Procedures.Api.Host.Demo;

/// <summary>The names of the demo's province, communes and hamlets. No province of Vietnam has or had this name.</summary>
internal static class DemoPlaces
{
    public const string Province = "Lam Giang";
    public const string MainCommune = "An Lạc";
    public const string SmallCommune = "Sơn Hà";

    /// <summary>As in a real province, some names of hamlets are so common that every commune has them.</summary>
    private const int CommonHamlets = 3;

    private static readonly string[] HamletsOfMainCommune =
    [
        "Bình Minh",
        "Đồng Tâm",
        "Tân Lập",
        "Phú Cường",
        "Suối Đá",
        "Cây Gạo",
        "Bến Đò",
        "Gò Sim",
        "Đồi Thông",
        "Cầu Tre",
        "Bàu Sen",
        "Khe Mây",
        "Vườn Cau",
        "Núi Voi",
    ];

    // The lengths of two lists that are paired have no common factor, so every pair occurs before the first one repeats.
    private static readonly string[] CommuneBeginnings =
        "Tân,Phú,Vĩnh,Hòa,Yên,Long,Mỹ,Quảng,Xuân,Cẩm,Đức,Kim,Nghĩa".Split(',');
    private static readonly string[] CommuneEndings = "Lộc,Khánh,Khê,Thành,Phong,Hiệp,Châu,Thủy,Điền,Lâm,Hội".Split(
        ','
    );
    private static readonly string[] HamletBeginnings =
        "Đông,Tây,Nam,Bắc,Trung,Thượng,Thanh,Đại,Phước,Thuận,Hưng".Split(',');
    private static readonly string[] HamletEndings = "Mai,Trúc,Tiến,Lợi,Quý,Viên,Tường,Nguyên,Cát".Split(',');

    /// <param name="number">from 3; the first two are the communes of the small province</param>
    public static string Commune(int number) => Pair(CommuneBeginnings, CommuneEndings, number);

    /// <param name="commune">its number, from 1</param>
    /// <param name="number">from 1; the hamlets of one commune all have different names</param>
    public static string Hamlet(int commune, int number) =>
        commune == 1 || number <= CommonHamlets
            ? HamletsOfMainCommune[number - 1]
            : Pair(HamletBeginnings, HamletEndings, DemoTree.Hash(commune) % 1_000 + number);

    private static string Pair(string[] beginnings, string[] endings, int index) =>
        $"{beginnings[index % beginnings.Length]} {endings[index % endings.Length]}";
}
