namespace Procedures.Organisations;

/// <summary>The levels of education, by the ids that the forms use.</summary>
internal static class EducationLevels
{
    public static readonly ImmutableArray<(string Id, Text Name)> All =
    [
        ("none", new("Chưa học xong tiểu học", "Below primary")),
        ("primary", new("Tiểu học", "Primary")),
        ("lower-secondary", new("Trung học cơ sở", "Lower secondary")),
        ("upper-secondary", new("Trung học phổ thông", "Upper secondary")),
        ("intermediate", new("Trung cấp", "Intermediate vocational")),
        ("college", new("Cao đẳng", "College")),
        ("university", new("Đại học", "University")),
        ("master", new("Thạc sĩ", "Master’s degree")),
        ("doctor", new("Tiến sĩ", "Doctorate")),
    ];

    /// <summary>Returns any other text unchanged.</summary>
    public static string NameOf(string level) => All.FirstOrDefault(known => known.Id == level).Name?.Vi ?? level;
}
