using Procedures.Organisations;

namespace Procedures.Api.Host.Demo;

/// <summary>
/// The details of the demo's members. A few dozen sets are made once and shared, so a whole province is no slower to
/// generate.
/// </summary>
internal static class DemoDetails
{
    private const int SetCount = 60;

    /// <summary>Members who were born before this year are retired.</summary>
    private const int FirstWorkingYear = 1964;

    private static readonly (string Occupation, string Education, string Qualification, string Training)[] Careers =
    [
        ("Nông dân", "9/12", "Không", "Sơ cấp"),
        ("Nông dân", "12/12", "Không", "Sơ cấp"),
        ("Công chức", "12/12", "Đại học", "Trung cấp"),
        ("Cán bộ", "12/12", "Thạc sĩ", "Cao cấp"),
        ("Giáo viên", "12/12", "Cao đẳng", "Sơ cấp"),
        ("Công nhân", "12/12", "Trung cấp", "Chưa học"),
        ("Công an", "12/12", "Đại học", "Trung cấp"),
        ("Buôn bán", "9/12", "Không", "Chưa học"),
    ];

    private static readonly DetailValues[] Working = [.. Enumerable.Range(0, SetCount).Select(Make)];
    private static readonly DetailValues[] Retired =
    [
        .. Working.Select(details => details.With(MemberDetails.Occupation, "Hưu trí")),
    ];

    public static DetailValues Build(int person, DateOnly birth) =>
        (birth.Year < FirstWorkingYear ? Retired : Working)[DemoTree.Hash(person * 29) % SetCount];

    private static DetailValues Make(int number)
    {
        var (occupation, education, qualification, training) = Careers[number % Careers.Length];
        return DetailValues.From([
            new(MemberDetails.Phone, $"0000 000 {100 + number}"),
            new(MemberDetails.Address, $"Số {number + 1} đường Hoa Sen"),
            new(MemberDetails.NativePlace, $"Tỉnh {DemoPlaces.Province}"),
            new(MemberDetails.Occupation, occupation),
            new(MemberDetails.Education, education),
            new(MemberDetails.Qualification, qualification),
            new(MemberDetails.PoliticalTraining, training),
            new(
                MemberDetails.Religion,
                number switch
                {
                    0 => "Công giáo",
                    1 => "Phật giáo",
                    _ => "Không",
                }
            ),
        ]);
    }
}
