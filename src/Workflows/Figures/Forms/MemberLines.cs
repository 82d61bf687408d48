namespace Procedures.Figures.Forms;

/// <summary>Lines that two forms share: the form about all members and the form about admitted members.</summary>
internal static class MemberLines
{
    public const string Women = ".women",
        Minority = ".minority",
        Ages = ".ages";
    private const string Kinh = "kinh";
    private const int UnknownAge = int.MinValue;

    /// <param name="figure">the people to count: "members", "admitted"</param>
    public static IEnumerable<FormRow> ListForAges(string figure, ReportFormContext context) =>
        [
            new(null, new("Tuổi đời", "Age")),
            .. context.Bands.AgeGroups.Select(group => new FormRow($"{figure}.{group.Id}", group.Name, 1)),
            .. context.Shown.Contains($"{figure}.age-unknown")
                ?
                [
                    new FormRow($"{figure}.age-unknown", new("Chưa ghi ngày sinh", "Date of birth not recorded"), 1)
                    {
                        IsRare = true,
                    },
                ]
                : Array.Empty<FormRow>(),
            new(figure + Ages, new("Tuổi bình quân", "Average age"), 1) { IsMean = true },
        ];

    public static void Count(
        string figure,
        IReadOnlyCollection<CountedMember> people,
        UnitFacts unit,
        bool isKnown,
        FormTally tally
    )
    {
        tally.Set(figure, people.Count, isKnown);
        tally.Set(figure + Women, people.Count(member => member.Sex == "female"), isKnown);
        tally.Set(figure + Minority, people.Count(IsOfMinority), isKnown);
        foreach (var (id, _) in unit.Bands.AgeGroups)
            tally.Set($"{figure}.{id}", 0, isKnown);
        var years = 0L;
        var peopleWithAge = 0L;
        foreach (var (age, count) in people.CountBy(member => member.AgeOn(unit.On) ?? UnknownAge))
        {
            if (age == UnknownAge)
            {
                tally.Add($"{figure}.age-unknown", isKnown, count);
                continue;
            }
            tally.Add($"{figure}.{unit.Bands.GroupOf(age)}", isKnown, count);
            years += (long)age * count;
            peopleWithAge += count;
        }
        tally.Set(figure + Ages, years, isKnown, peopleWithAge);
    }

    private static bool IsOfMinority(CountedMember member) => member.Ethnicity.Length > 0 && member.Ethnicity != Kinh;
}
