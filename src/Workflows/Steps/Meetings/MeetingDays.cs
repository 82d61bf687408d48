using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Steps;

/// <summary>Reads the day of an upcoming meeting from its case.</summary>
public static class MeetingDays
{
    /// <summary>Returns the day of the invitation, of a postponement or of a sitting's agenda. Null if nobody has named one.</summary>
    public static DateOnly? AnnouncedDay(CaseState @case, Definition definition)
    {
        if (definition.HumanSteps.OfType<Meeting>().FirstOrDefault() is not { } meeting)
            return null;
        return Value.GetValue(InvitationOf(@case, meeting.Id), MeetingFields.PlannedOn).Day
            ?? DayIn(meeting.Id, MeetingFields.NewDate)
            ?? DayIn(meeting.AgendaStep, MeetingFields.PlannedOn);

        DateOnly? DayIn(string? step, string field) =>
            step is not null && @case.Visits.GetValueOrDefault(step) is { } visit
                ? Value.GetValue(visit.Data, field).Day
                : null;
    }

    /// <summary>Returns the form of the step's latest invitation, or an empty form.</summary>
    public static JsonElement InvitationOf(CaseState @case, string step) =>
        @case.Parts?.GetValueOrDefault(step)?.Finished.LastOrDefault(part => part.Voided is null)?.Data
        ?? CaseJson.Empty;
}
