using System.Collections.Frozen;

namespace Procedures.Organisations;

/// <summary>The ethnic groups (dân tộc), by the ids that the forms use. A value that is not listed (an imported spelling) is shown unchanged.</summary>
public static class Ethnicities
{
    private static readonly FrozenDictionary<string, Text> Names = new Dictionary<string, Text>
    {
        ["kinh"] = new("Kinh", "Kinh"),
        ["jrai"] = new("Gia Rai", "Jrai"),
        ["bahnar"] = new("Ba Na", "Bahnar"),
        ["ede"] = new("Ê Đê", "Ede"),
        ["cham"] = new("Chăm", "Cham"),
        ["hre"] = new("Hrê", "Hre"),
        ["xedang"] = new("Xơ Đăng", "Sedang"),
        ["tay"] = new("Tày", "Tay"),
        ["nung"] = new("Nùng", "Nung"),
        ["muong"] = new("Mường", "Muong"),
        ["thai"] = new("Thái", "Thai"),
        ["hmong"] = new("Mông", "Hmong"),
        ["dao"] = new("Dao", "Dao"),
        ["other"] = new("Dân tộc khác", "Other"),
    }.ToFrozenDictionary();

    public static IEnumerable<string> All => Names.Keys.Order(StringComparer.Ordinal);

    public static bool IsKnown(string ethnicity) => Names.ContainsKey(ethnicity);

    public static Text LabelOf(string ethnicity) => Names.GetValueOrDefault(ethnicity) ?? new(ethnicity, ethnicity);

    public static string NameOf(string ethnicity) => LabelOf(ethnicity).Vi;
}
