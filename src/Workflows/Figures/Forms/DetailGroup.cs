namespace Procedures.Figures.Forms;

/// <summary>The lines of a form that one detail fills, and a line for the members whose value is missing or not understood.</summary>
/// <param name="Id">names the figure for the members with an unknown value, such as "work" in
/// "members.work-unknown"</param>
/// <param name="Lines">each with the suffix of its figure and the line of <see cref="DetailWords"/> that it counts</param>
internal sealed record DetailGroup(
    string Id,
    Func<CountedDetails, string?> LineOf,
    Text UnknownName,
    ImmutableArray<(string Suffix, string Line, Text Name)> Lines
)
{
    public static readonly DetailGroup Work = new(
        "work",
        details => details.Work,
        new("Chưa rõ nghề nghiệp", "Occupation unknown"),
        [
            ("work-official", "official", new("Cán bộ, công chức, viên chức", "Officials and public employees")),
            ("work-forces", "forces", new("Quân đội, công an", "Army and police")),
            ("work-worker", "worker", new("Công nhân, người lao động trong doanh nghiệp", "Workers in enterprises")),
            ("work-farmer", "farmer", new("Nông dân", "Farmers")),
            ("work-student", "student", new("Học sinh, sinh viên", "Pupils and students")),
            ("work-retired", "retired", new("Hưu trí", "Retired")),
            ("work-other", "other", new("Nghề nghiệp khác", "Other")),
        ]
    );

    public static readonly DetailGroup Schooling = new(
        "schooling",
        details => details.Schooling,
        new("Học vấn: chưa rõ", "School: unknown"),
        [
            ("schooling-lower", "lower", new("Học vấn: trung học cơ sở trở xuống", "School: lower secondary or below")),
            (
                "schooling-upper",
                CountedDetails.UpperSecondary,
                new("Học vấn: trung học phổ thông", "School: upper secondary")
            ),
        ]
    );

    public static readonly DetailGroup Degree = new(
        "degree",
        details => details.Degree,
        new("Chuyên môn: chưa rõ", "Qualification: unknown"),
        [
            (
                "schooling-degree",
                CountedDetails.HasDegree,
                new("Chuyên môn: cao đẳng, đại học trở lên", "Qualification: college, university or higher")
            ),
        ]
    );

    public static readonly DetailGroup Theory = new(
        "theory",
        details => details.Theory,
        new("Lý luận chính trị: chưa rõ", "Political theory: unknown"),
        [
            ("theory-basic", "basic", new("Lý luận chính trị: sơ cấp", "Political theory: basic")),
            ("theory-middle", "middle", new("Lý luận chính trị: trung cấp", "Political theory: intermediate")),
            ("theory-high", "high", new("Lý luận chính trị: cao cấp, cử nhân", "Political theory: advanced")),
        ]
    );

    public static readonly DetailGroup Religion = new(
        "religion",
        details => details.Religion,
        new("Chưa rõ tôn giáo", "Religion unknown"),
        [("religion", "some", new("Có tôn giáo", "Religious affiliation"))]
    );

    public static readonly ImmutableArray<DetailGroup> All = [Work, Schooling, Degree, Theory, Religion];

    /// <summary>Returns the figure for the unknown values beside a line; null if no detail fills that line.</summary>
    public static string? FindUnknownFigure(string figure) =>
        figure.Split('.') is [var people, var suffix]
            ? All.FirstOrDefault(group => group.Lines.Any(line => line.Suffix == suffix))?.UnknownFigureOf(people)
            : null;

    /// <param name="figure">the people to count: "members", "admitted"</param>
    public IEnumerable<FormRow> Rows(string figure, ReportFormContext context)
    {
        foreach (var (suffix, _, name) in Lines)
            yield return new($"{figure}.{suffix}", name, 1);
        if (context.Shown.Contains(UnknownFigureOf(figure)))
            yield return new(UnknownFigureOf(figure), UnknownName, 1) { IsRare = true };
    }

    /// <summary>
    /// Counts the lines of this group. If a unit's member list has no detail columns, the details of a few admitted
    /// members do not represent the unit. Its lines then stay unknown, so they can be entered by hand.
    /// </summary>
    public void Count(string figure, IReadOnlyCollection<CountedMember> people, bool isKnown, FormTally tally)
    {
        var counts = people
            .Select(member => member.Details)
            .OfType<CountedDetails>()
            .CountBy(details => LineOf(details) ?? "")
            .ToDictionary();
        var withDetails = counts.Values.Sum();
        var understood = withDetails - counts.GetValueOrDefault("");
        var hasEnoughDetails = people.Count == 0 || (understood > 0 && withDetails * 2 > people.Count);
        foreach (var (suffix, line, _) in Lines)
            tally.Set($"{figure}.{suffix}", counts.GetValueOrDefault(line), isKnown && hasEnoughDetails);
        tally.Set(UnknownFigureOf(figure), people.Count - understood, isKnown && hasEnoughDetails);
    }

    private string UnknownFigureOf(string figure) => $"{figure}.{Id}-unknown";
}
