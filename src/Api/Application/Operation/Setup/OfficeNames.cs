using System.Text;
using System.Text.RegularExpressions;
using Procedures.Organisations;

namespace Procedures.Api.Application.Operation.Setup;

/// <summary>Completes the names that an administrator types, so that papers can name the committee.</summary>
public static partial class OfficeNames
{
    /// <summary>"Xã An Bình" and "Đảng ủy xã An Bình" become "Đảng bộ xã An Bình".</summary>
    public static string OfCommittee(string typed) => WithPrefix(WithoutPrefix(typed));

    /// <summary>"Mẫu" and "Tỉnh ủy Mẫu" become "Đảng bộ tỉnh Mẫu".</summary>
    public static string OfProvince(string typed)
    {
        var name = CityCommittee().Replace(ProvinceCommittee().Replace(WithoutPrefix(typed), "tỉnh "), "thành phố ");
        return WithPrefix(KindOfPlace().IsMatch(name) ? name : $"tỉnh {name}");
    }

    /// <summary>Returns the sector that a completed name states; null if it states none. Some powers depend on it.</summary>
    public static string? KindOf(string name) =>
        name.Split(' ') switch
        {
            [_, _, "xã", ..] => OrganisationKinds.Commune,
            [_, _, "phường", ..] => OrganisationKinds.Ward,
            _ => null,
        };

    private static string WithoutPrefix(string typed) =>
        Prefix().Replace(typed.Trim().Normalize(NormalizationForm.FormC), "");

    private static string WithPrefix(string name) =>
        $"Đảng bộ {KindOfPlace().Replace(name, kind => kind.Value.ToLowerInvariant())}";

    [GeneratedRegex(@"^đảng (?:bộ|ủy|uỷ)\s+", RegexOptions.IgnoreCase)]
    private static partial Regex Prefix();

    [GeneratedRegex(@"^tỉnh (?:ủy|uỷ)\s+", RegexOptions.IgnoreCase)]
    private static partial Regex ProvinceCommittee();

    [GeneratedRegex(@"^(?:thành (?:ủy|uỷ)\s+|tp[.\s]+)", RegexOptions.IgnoreCase)]
    private static partial Regex CityCommittee();

    [GeneratedRegex(@"^(?:xã|phường|đặc khu|tỉnh|thành phố)\s", RegexOptions.IgnoreCase)]
    private static partial Regex KindOfPlace();
}
