namespace Procedures.Api.Host.Demo;

/// <summary>
/// Natural names for the men and women of each ethnic group in the demo. They are the same on every machine. The lists leave
/// out the given names of the country's best-known leaders.
/// </summary>
internal static class DemoNames
{
    private const int MaxDraws = 3_000;

    /// <summary>With this seed, no two people of the small province share a name by chance.</summary>
    private const int Seed = 60_042;

    // A word that is repeated is drawn more often.
    private const string KinhFamilies =
        "Nguyễn,Nguyễn,Nguyễn,Nguyễn,Nguyễn,Trần,Trần,Lê,Lê,Phạm,Hoàng,Huỳnh,Phan,Vũ,Võ,Đặng,Bùi,Đỗ,Hồ,Ngô,Dương,Trương";
    private const string MiddleOfMen = "Văn,Văn,Văn,Văn,Đình,Hữu,Quốc,Xuân,Công,Duy";
    private const string MiddleOfWomen = "Thị,Thị,Thị,Thị,Thị,Thị Kim,Thị Mỹ,Ngọc,Thanh,Thu";
    private const string LowlandMen =
        "Bách,Bằng,Bảo,Cảnh,Chiến,Danh,Đạt,Định,Hải,Hậu,Hiếu,Hiệp,Huấn,Khang,Khoa,Kiên,Lộc,Lợi,Long,Luân,Nam,Nghĩa,"
        + "Phát,Phong,Quân,Tài,Thái,Thắng,Thuận,Tiến,Tín,Toàn,Trí,Trung,Tuấn,Tùng,Việt,Vinh";
    private const string LowlandWomen =
        "Bích,Châu,Cúc,Diệp,Dung,Duyên,Hạnh,Hằng,Hiền,Hoa,Hồng,Hương,Lan,Liên,Loan,Mai,Nga,Nguyệt,Nhàn,Nhung,Oanh,"
        + "Phượng,Quyên,Quỳnh,Sen,Tâm,Thảo,Thoa,Thúy,Trang,Trâm,Tuyết,Uyên,Xuyến,Yến";
    private const string HighlandMen =
        "Bler,Blơn,Bhiu,Brưng,Dôl,Drên,Đhun,Grin,Hyun,Juk,Khit,Klơi,Krung,Luih,Mlăng,Nhep,Nuôi,Phin,Pưh,Suin,Thớt,Tưr,Wen,Yun";
    private const string HighlandWomen =
        "Bia,Bluên,Boan,Chuen,Dịu,Đer,Guen,Juen,Kơi,Len,Lưm,Mơi,Nhao,Ngoan,Nuen,Phiếu,Plơi,Rin,Ruth,Siêm,Tlun,Wer,Yuôn,Yưi";
    private const string JraiClans = "Siu,Ksor,Rơ Châm,Rơ Mah,Nay,Kpă,Rah Lan";
    private const string EdeClans = "Niê,Mlô,Êban,Ayun,Byă,Ktla";
    private const string TayFamilies = "Nông,Ma,Lục,Lý,Hứa,Bế,La";
    private const string HmongFamilies = "Giàng,Vàng,Sùng,Thào,Mùa,Lầu";
    private const string KhmerFamilies = "Thạch,Sơn,Kim";

    /// <summary>The register has no entry of its own for the Khmer.</summary>
    public const string Khmer = "other";

    private static readonly Dictionary<string, (string[] Men, string[] Women)> ByEthnicity = new()
    {
        ["kinh"] = (Draw(KinhFamilies, MiddleOfMen, LowlandMen), Draw(KinhFamilies, MiddleOfWomen, LowlandWomen)),
        ["jrai"] = (Draw(JraiClans, HighlandMen), Draw(JraiClans, "H’", HighlandWomen)),
        ["bahnar"] = (
            Draw("Đinh,Đinh Văn,Đinh A,Đinh Xuân", HighlandMen),
            Draw("Đinh,Đinh Thị,Đinh Y,Đinh H’", HighlandWomen)
        ),
        ["ede"] = (Draw("Y", HighlandMen, EdeClans), Draw("H’", HighlandWomen, EdeClans)),
        ["xedang"] = (Draw("A", $"{HighlandMen},{LowlandMen}"), Draw("Y", $"{HighlandWomen},{LowlandWomen}")),
        ["tay"] = (Draw(TayFamilies, "Văn", LowlandMen), Draw(TayFamilies, "Thị", LowlandWomen)),
        ["hmong"] = (
            Draw(HmongFamilies, "A,Seo", "Páo,Sình,Tủa,Vừ,Chứ,Lử,Dế"),
            Draw(HmongFamilies, "Thị", "Mỷ,Dợ,Sua,Máy,Chứ,Pằng,Dính,Sông,Xúa")
        ),
        [Khmer] = (Draw(KhmerFamilies, LowlandMen), Draw(KhmerFamilies, "Thị", LowlandWomen)),
    };

    /// <summary>Returns names that all differ. There are more of them than a cell has members.</summary>
    public static ReadOnlySpan<string> Build(string ethnicity, bool isFemale) =>
        isFemale ? ByEthnicity[ethnicity].Women : ByEthnicity[ethnicity].Men;

    /// <param name="parts">for each part of a name, its choices with commas between them</param>
    private static string[] Draw(params string[] parts)
    {
        var choices = parts.Select(part => part.Split(',')).ToArray();
        var draws = Math.Min(MaxDraws, 4 * choices.Aggregate(1, (count, words) => count * words.Length));
        return [.. Enumerable.Range(1, draws).Select(draw => NameOf(draw, choices)).Distinct()];
    }

    private static string NameOf(int draw, string[][] choices)
    {
        var words = choices.Select(
            (choice, part) => choice[DemoTree.Hash(Seed + draw * choices.Length + part) % choice.Length]
        );
        // "H’" is joined to the given name
        return string.Join(' ', words).Replace("’ ", "’", StringComparison.Ordinal);
    }
}
