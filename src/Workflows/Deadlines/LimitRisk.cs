using System.Text.Json.Serialization;
using Procedures.Definitions;
using Procedures.Rules;

namespace Procedures.Deadlines;

/// <summary>
/// A statutory limit that a case is unlikely to meet. Pages and emails use this same test for their warnings.
/// </summary>
/// <param name="DaysNeeded">the estimate of a <see cref="Shortfall"/>; null if the only reason is that few days remain</param>
public sealed record LimitRisk(TimeLimit Limit, int? DaysNeeded)
{
    /// <summary>The rule that says at how many remaining working days a limit counts as due soon.</summary>
    public const string DueSoonRule = "digest.due-soon";

    /// <summary>The reason, to be shown after the name and the day of the limit.</summary>
    [JsonIgnore]
    public Text Words =>
        DaysNeeded is { } days
            ? new Shortfall(Limit, days).Words
            : new(
                "Có thể trễ hạn pháp định: không còn nhiều thời gian.",
                "The statutory deadline is at risk: little time remains."
            );

    /// <summary>Returns the first limit that the remaining steps do not fit, or else the first with few days left. Otherwise null.</summary>
    /// <param name="ruleInForce">returns a rule's value of today, or null</param>
    public static LimitRisk? Find(
        string step,
        WorkLimits limits,
        Definition definition,
        DateOnly today,
        WorkingCalendar calendar,
        Func<string, RuleValue?> ruleInForce
    )
    {
        if (Shortfall.Find(step, limits, definition, today, calendar, ruleInForce) is { } shortfall)
            return new(shortfall.Limit, shortfall.DaysNeeded);
        var dueSoonDays = ruleInForce(DueSoonRule)?.Duration.Duration.Amount ?? 0;
        var dueSoon = limits.All.FirstOrDefault(limit =>
            limit.Statutory && limit.Due >= today && limit.DaysLeft(today, calendar) <= dueSoonDays
        );
        return dueSoon is null ? null : new(dueSoon, DaysNeeded: null);
    }
}
