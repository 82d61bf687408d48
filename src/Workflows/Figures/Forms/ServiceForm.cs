namespace Procedures.Figures.Forms;

/// <summary>Form 7: awards, badges and cards. Transfers are in form 1.</summary>
public sealed record ServiceForm() : ReportForm(7, new("Nghiệp vụ công tác đảng viên", "Awards, badges and cards"))
{
    private const string Award = "award-",
        Badges = "badges",
        Cards = "cards";

    private static readonly ImmutableArray<(string Id, Text Name)> AwardTypes =
        [("certificate", new("Giấy khen", "Certificates")), ("diploma", new("Bằng khen", "Certificates of merit"))],
        Recipients =

        [
            ("organisation", new("Khen thưởng tổ chức đảng", "Awards to organisations")),
            ("member", new("Khen thưởng đảng viên", "Awards to members")),
        ];

    public static string AwardOf(bool isOrganisation, string form) =>
        $"{Award}{(isOrganisation ? "organisation" : "member")}.{form}";

    public static string BadgeOf(int years) => string.Create(CultureInfo.InvariantCulture, $"{Badges}.{years}");

    public static string CardsOf(bool isReplacement) => isReplacement ? Cards + ".again" : Cards + ".first";

    public override IEnumerable<FormRow> Rows(ReportFormContext context)
    {
        foreach (var (at, (awarded, name)) in Recipients.Index())
        {
            yield return new(Award + awarded, name)
            {
                Mark = $"{at + 1}",
                Sum = [.. AwardTypes.Select(form => $"{Award}{awarded}.{form.Id}")],
            };
            foreach (var (form, formName) in AwardTypes)
                yield return new($"{Award}{awarded}.{form}", formName, 1);
        }
        yield return new(Badges, new("Tặng Huy hiệu Đảng", "Party badges")) { Mark = "3" };
        foreach (
            var years in context
                .SuffixesOf(Badges + ".")
                .OrderBy(years => years.Length)
                .ThenBy(years => years, StringComparer.Ordinal)
        )
            yield return new($"{Badges}.{years}", new($"Huy hiệu {years} năm tuổi Đảng", $"{years} years"), 1)
            {
                IsRare = true,
            };
        yield return new(Cards, new("Phát thẻ đảng viên", "Membership cards"))
        {
            Mark = "4",
            Sum = [CardsOf(false), CardsOf(true)],
        };
        yield return new(CardsOf(false), new("Phát lần đầu", "First issue"), 1);
        yield return new(CardsOf(true), new("Cấp lại, đổi thẻ", "Replacements"), 1);
    }

    internal override void Count(UnitFacts unit, FormTally tally)
    {
        foreach (
            var figure in Recipients
                .SelectMany(kind => AwardTypes.Select(form => $"{Award}{kind.Id}.{form.Id}"))
                .Concat([CardsOf(false), CardsOf(true)])
        )
            Set(figure, unit.Noted.GetValueOrDefault(figure));
        Set(
            Badges,
            unit.Noted.Where(pair => pair.Key.StartsWith(Badges + ".", StringComparison.Ordinal))
                .Sum(pair => pair.Value)
        );
        foreach (var (figure, count) in unit.Noted)
            if (figure.StartsWith(Badges + ".", StringComparison.Ordinal))
                Set(figure, count);

        void Set(string figure, long count) => tally.Set(figure, count, unit.IsCountKnown(count));
    }
}
