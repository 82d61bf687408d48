using Procedures.Rules;

namespace Procedures.Deadlines;

/// <summary>The three ways in which a workflow sets reminders. The first one that is given applies.</summary>
/// <param name="Schedule">a reminder schedule that is defined in the workflow</param>
/// <param name="Days">working days on which only the assignee is reminded</param>
/// <param name="Preset">the id of a rule with a reminder schedule</param>
internal readonly record struct ReminderPlan(
    ImmutableArray<ScheduledReminder>? Schedule,
    ImmutableArray<int>? Days,
    string? Preset
)
{
    /// <summary>The rows that the workflow itself holds; null if it uses a preset or has no reminders.</summary>
    public ReminderSchedule? Designed
    {
        get
        {
            if (Schedule is { } rows)
                return new ReminderSchedule("", rows);
            return Days is { } days ? ReminderSchedule.Create(days) : null;
        }
    }

    /// <summary>Returns the rows that apply on a day; null if there are none, or if the preset has no value then.</summary>
    public ReminderSchedule? Find(RuleBook rules, DateOnly on, string? province)
    {
        if (Designed is { } inline)
            return inline;
        return Preset is not null && rules.TryAt(Preset, on, out var rule, province)
            ? (rule.Content as ReminderScheduleRule)?.Ladder
            : null;
    }

    public bool IsSameAs(ReminderPlan other)
    {
        if (Designed is not { } schedule || other.Designed is not { } otherSchedule)
            return Designed is null && other.Designed is null && Preset == other.Preset;
        return schedule.Rungs.Length == otherSchedule.Rungs.Length
            && schedule.Rungs.Zip(otherSchedule.Rungs).All(pair => pair.First.IsSameAs(pair.Second));
    }
}
