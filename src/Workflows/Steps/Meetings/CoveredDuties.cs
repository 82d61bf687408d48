using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Steps;

/// <summary>
/// The duties that a stand-in may have taken over in one vote. The vote's copy of its meeting lists them, so that no
/// other form mistakes the stand-in for the meeting's own chair, minute-taker or second person.
/// </summary>
public static class CoveredDuties
{
    private const string CoveredKey = "covered";

    /// <summary>Returns a step's copy of its meeting, with the list of these duties if there are any.</summary>
    /// <param name="sitting">its votes do not name the stand-in, so any of their duties may be covered</param>
    public static JsonElement MeetingOf(CaseState @case, JsonElement form, JsonElement? record, SittingLink? sitting)
    {
        var meeting = VoteSheetFields.MeetingOf(form, record);
        var standIn = @case.Subject.Person is null ? null : GradedFields.PersonIn(form, GradedFields.StandIn);
        JsonNode?[] covered = [.. Recusal.Duties.Where(IsCovered).Select(duty => (JsonNode)duty)];
        if (covered.Length == 0)
            return meeting;
        var marked = JsonObject.Create(meeting)!;
        marked[CoveredKey] = new JsonArray(covered);
        return JsonSerializer.SerializeToElement(marked, CaseJson.Options);

        bool IsCovered(string duty) =>
            GradedFields.PersonIn(form, duty) is { } holder && (sitting is not null || holder == standIn);
    }

    /// <summary>Returns the first copy without covered duties, or else the first one without its stand-in.</summary>
    public static SharedMeeting? Choose(IEnumerable<SharedMeeting> latestFirst)
    {
        SharedMeeting? latest = null;
        foreach (var copy in latestFirst)
        {
            if (!HasCoveredDuties(copy.Sheet))
                return copy;
            latest ??= copy;
        }
        if (latest is null)
            return null;
        var duties = latest.Sheet.GetProperty(CoveredKey).EnumerateArray().Select(duty => duty.GetString()!);
        return latest with { Sheet = Without(latest.Sheet, [CoveredKey, .. duties]) };
    }

    public static bool HasCoveredDuties(JsonElement meeting) => meeting.TryGetProperty(CoveredKey, out _);

    /// <summary>Returns the copy as earlier releases stored it.</summary>
    public static JsonElement WithoutCoveredList(JsonElement meeting) => Without(meeting, [CoveredKey]);

    private static JsonElement Without(JsonElement meeting, string[] fields)
    {
        var rest = JsonObject.Create(meeting)!;
        foreach (var field in fields)
            rest.Remove(field);
        return JsonSerializer.SerializeToElement(rest, CaseJson.Options);
    }
}
