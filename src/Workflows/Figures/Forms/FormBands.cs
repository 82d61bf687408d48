using Procedures.Rules;

namespace Procedures.Figures.Forms;

/// <summary>The groups of ages and of joining dates that the forms use. The issuer of the forms sets them, so they are rule values.</summary>
/// <param name="Ages">the first age of each group</param>
/// <param name="Joined">the first day of each group but the first</param>
public sealed record FormBands(ImmutableArray<int> Ages, ImmutableArray<DateOnly> Joined)
{
    private const string AgesRule = "figures.ages",
        JoinedRule = "figures.joined";

    /// <summary>Reads the groups from the rules of a day.</summary>
    public static FormBands ReadFromRules(RuleBook rules, DateOnly day, string? province) =>
        new(
            [
                .. ReadListRule(rules, AgesRule, day, province)
                    .Select(item => int.Parse(item, NumberStyles.None, CultureInfo.InvariantCulture))
                    .Order(),
            ],
            [.. ReadListRule(rules, JoinedRule, day, province).Select(item => Dates.ParseIso(item)).Order()]
        );

    private static ImmutableArray<string> ReadListRule(RuleBook rules, string id, DateOnly day, string? province) =>
        rules.GetValue(id, day, province).Content is ListRule list ? list.Items : [];

    /// <summary>All age groups, each with the suffix of its figure id.</summary>
    public IEnumerable<(string Id, Text Name)> AgeGroups =>
        Ages.Select(
            (first, at) =>
                (
                    AgeId(first),
                    at + 1 < Ages.Length
                        ? new Text($"Từ {first} đến {Ages[at + 1] - 1} tuổi", $"{first} to {Ages[at + 1] - 1}")
                        : new Text($"Trên {first - 1} tuổi", $"Over {first - 1}")
                )
        );

    /// <summary>All groups by the day of joining.</summary>
    public IEnumerable<(string Id, Text Name)> JoinedGroups =>
        [
            .. Joined
                .Take(1)
                .Select(first =>
                    (
                        "joined-before",
                        new Text($"Vào Đảng trước {FormatDate(first)}", $"Joined before {FormatDate(first)}")
                    )
                ),
            .. Joined.Select(
                (first, at) =>
                    (
                        JoinedId(first),
                        at + 1 < Joined.Length
                            ? new Text(
                                $"Từ {FormatDate(first)} đến {FormatDate(Joined[at + 1].AddDays(-1))}",
                                $"{FormatDate(first)} to {FormatDate(Joined[at + 1].AddDays(-1))}"
                            )
                            : new Text($"Từ {FormatDate(first)}", $"Since {FormatDate(first)}")
                    )
            ),
        ];

    /// <summary>Returns the group of an age. An age below the first group counts in the first group.</summary>
    public string GroupOf(int age) => AgeId(Ages.LastOrDefault(first => first <= age, Ages[0]));

    public string GroupOf(DateOnly joined) =>
        StartOf(joined) is var first && first == default ? "joined-before" : JoinedId(first);

    /// <summary>The first day of a date's group; the earliest possible day for the first group.</summary>
    internal DateOnly StartOf(DateOnly joined) => Joined.LastOrDefault(first => first <= joined);

    private static string AgeId(int first) => string.Create(CultureInfo.InvariantCulture, $"age-{first}");

    private static string JoinedId(DateOnly first) =>
        string.Create(CultureInfo.InvariantCulture, $"joined-{first:yyyy-MM-dd}");

    private static string FormatDate(DateOnly day) => day.ToString("d-M-yyyy", CultureInfo.InvariantCulture);
}
