using Procedures.Definitions;

namespace Procedures.Organisations;

/// <summary>Works out what a sanction in the register means on a day. Only its dates determine how long it is in force.</summary>
public static class Sanctions
{
    public const string Expulsion = "expulsion",
        Removal = "removal",
        Warning = "warning",
        Reprimand = "reprimand",
        Dissolution = "dissolution";

    /// <summary>Rule ids: how long after a removal a person gets no post, and how long each sanction delays a badge.</summary>
    public const string RemovalBarRuleId = "removal.bar",
        BadgeDelayRulePrefix = "badge.after.";

    private const string PromotionBarRulePrefix = "promotion.bar.";

    private static readonly ImmutableArray<(string Id, Text Name)> Grades =
    [
        (Expulsion, new("Khai trừ", "Expulsion")),
        (Removal, new("Cách chức", "Removal from office")),
        (Warning, new("Cảnh cáo", "Warning")),
        (Reprimand, new("Khiển trách", "Reprimand")),
        (Dissolution, new("Giải tán", "Dissolution")),
    ];

    public static string GradeOf(RegisterRecord sanction) => Value.GetValue(sanction.Data, "grade").Print();

    /// <summary>The name shown; an unknown grade shows as its id.</summary>
    public static Text NameOf(string grade) =>
        Grades.FirstOrDefault(entry => entry.Id == grade) is { Name: { } name } ? name : new Text(grade);

    /// <summary>Checks whether a sanction is in force. It lapses after its last day, without a paper or an entry.</summary>
    public static bool IsInForce(RegisterRecord sanction, DateOnly on) =>
        sanction.Counts && sanction.From <= on && !(sanction.To < on);

    /// <summary>The date of the decision, from which the bars on posts and badges are counted.</summary>
    public static DateOnly DecidedOn(RegisterRecord sanction) =>
        Value.GetValue(sanction.Data, "signedOn").Day ?? sanction.From;

    /// <summary>The last day on which the person may not get a seat or a post; null if there is no such bar.</summary>
    /// <param name="months">returns the number of months that a rule sets on a day</param>
    public static DateOnly? NoPostUntil(IEnumerable<RegisterRecord> sanctions, Func<string, DateOnly, int> months) =>
        Latest(
            sanctions
                .Where(record => record.Counts && GradeOf(record) == Removal)
                // if the decision takes effect when it is announced, the bar starts on that day
                .Select(record => record.From > DecidedOn(record) ? record.From : DecidedOn(record))
                .Select(start => start.AddMonths(months(RemovalBarRuleId, start)))
        );

    /// <summary>The last day on which the person may not get a badge; null if no sanction delays it.</summary>
    public static DateOnly? NoBadgeUntil(IEnumerable<RegisterRecord> sanctions, Func<string, DateOnly, int> months) =>
        Latest(
            sanctions
                .Where(record => record.Counts && GradeOf(record) is Removal or Warning or Reprimand)
                .Select(record =>
                    DecidedOn(record).AddMonths(months(BadgeDelayRulePrefix + GradeOf(record), DecidedOn(record)))
                )
        );

    /// <summary>The last day on which the person gets no higher post. The bar runs from the sanction's entry into force.</summary>
    internal static DateOnly? NoPromotionUntil(
        IEnumerable<RegisterRecord> sanctions,
        Func<string, DateOnly, int> months
    ) =>
        Latest(
            sanctions
                .Where(sanction => sanction.Counts && GradeOf(sanction) is Removal or Warning or Reprimand)
                .Select(sanction =>
                    sanction
                        .From.AddMonths(months(PromotionBarRulePrefix + GradeOf(sanction), sanction.From))
                        .AddDays(-1)
                )
        );

    private static DateOnly? Latest(IEnumerable<DateOnly> days) => days.Select(day => (DateOnly?)day).Max();
}
