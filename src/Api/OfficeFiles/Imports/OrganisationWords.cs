using System.Collections.Frozen;
using Procedures.Organisations;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>Converts the words that lists use about an organisation into the register's ids.</summary>
internal static class OrganisationWords
{
    /// <summary>From this date, regulation 208-QĐ/TW makes the commune's committee the grassroots level.</summary>
    private static readonly DateOnly CommuneIsGrassrootsFrom = new(2026, 7, 26);

    private static readonly FrozenDictionary<string, string> Types = OrganisationTypes.All.ToFrozenDictionary(type =>
        CellText.Key(OrganisationTypes.NameOf(type))
    );

    // words that stay in lower case when a name in capitals is converted
    private static readonly FrozenSet<string> LowerCaseWords =
        "bộ xã phường thị trấn tỉnh thành phố quận huyện đặc khu thôn bản làng ấp buôn tổ dân trường tiểu học trung cơ sở phổ thông mầm non công an quân sự trạm y tế khối quan doanh nghiệp và trực thuộc ủy ban nhân văn phòng"
            .Split(' ')
            .ToFrozenSet();

    public static string? ParseType(string text) => Types.GetValueOrDefault(CellText.Key(text));

    /// <summary>
    /// Infers the type from a name. From 26-7-2026 the commune's committee is the grassroots level.
    /// A list of an earlier date uses the earlier hierarchy, in which that committee is directly above the grassroots.
    /// </summary>
    public static string TypeByName(string name, string? parent, DateOnly asOf)
    {
        var isCell = OrganisationNames.Key(name).StartsWith("chi bo", StringComparison.Ordinal);
        if (parent is null)
            return OrganisationTypes.Province;
        if (asOf < CommuneIsGrassrootsFrom)
            return parent switch
            {
                OrganisationTypes.Province => isCell
                    ? OrganisationTypes.GrassrootsCell
                    : OrganisationTypes.DirectSuperior,
                OrganisationTypes.DirectSuperior => isCell
                    ? OrganisationTypes.GrassrootsCell
                    : OrganisationTypes.GrassrootsCommittee,
                _ => isCell ? OrganisationTypes.Cell : OrganisationTypes.SectionalCommittee,
            };
        if (parent == OrganisationTypes.Province)
            return isCell ? OrganisationTypes.GrassrootsCell : OrganisationTypes.GrassrootsCommittee;
        return isCell ? OrganisationTypes.Cell : OrganisationTypes.SubGrassrootsCommittee;
    }

    public static string? ParseArea(string text) =>
        CellText.Key(text) switch
        {
            "do thi" or "thanh thi" => "urban",
            "nong thon" or "dong bang" => "rural",
            "mien nui" or "vung cao" => "mountain",
            _ => null,
        };

    /// <summary>Parses a list of flags. Returns null if any of them is unknown.</summary>
    public static string[]? ParseFlags(string text)
    {
        var flags = text.Split(',', ';', '\n')
            .Select(flag =>
                CellText.Key(flag) switch
                {
                    "dong bao dan toc thieu so" or "dan toc thieu so" or "dtts" or "vung dong bao dan toc thieu so" =>
                        OrganisationFlags.EthnicMinority,
                    "bien gioi" or "xa bien gioi" => OrganisationFlags.Border,
                    _ => null,
                }
            )
            .ToArray();
        return flags.Contains(null) ? null : [.. flags.OfType<string>()];
    }

    /// <summary>"ĐẢNG BỘ XÃ MẪU 201" → "Đảng bộ xã Mẫu 201".</summary>
    public static string FromCapitals(string name, FontEncoding font = FontEncoding.Unicode)
    {
        if (CellText.FromCapitals(name, font) is not { } written)
            return name;
        var words = written.Split(' ');
        for (var i = 1; i < words.Length; i++)
            if (LowerCaseWords.Contains(words[i].ToLowerInvariant()))
                words[i] = words[i].ToLowerInvariant();
        return string.Join(' ', words);
    }
}
