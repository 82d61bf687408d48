using Procedures.Definitions;
using Procedures.Running;
using Procedures.Votes;

namespace Procedures.Steps;

/// <summary>Ensures that the chair, the minute-taker and the confirmer attended the meeting.</summary>
internal static class MeetingDuties
{
    public static Text NotPresentError(string name) =>
        new(
            $"Đồng chí {name} không có mặt theo điểm danh. Đề nghị chọn người có mặt, hoặc sửa điểm danh.",
            $"{name} is not marked as present. Choose someone who attended, or correct the attendance."
        );

    /// <summary>
    /// Checks that the holders of the duties were present. People who are not on the roll are skipped, because a guest may lead a class.
    /// </summary>
    public static void Check(MeetingRoll roll, JsonElement data, Errors errors)
    {
        foreach (var duty in Recusal.Duties)
        {
            var holder = Value.GetValue(data, duty).Whole;
            var row = roll.Rows.FirstOrDefault(row => row.Member.Person.Value == holder);
            if (row is { State: not RollStates.Present })
                errors.Add(duty, NotPresentError(row.Member.Name));
        }
    }

    /// <summary>In a scenario's example, moves the duties of absent people to the first member who is present.</summary>
    public static void ReassignToPresentMember(
        JsonObject example,
        JsonObject shortForm,
        IReadOnlyCollection<int> members
    )
    {
        var form = JsonSerializer.SerializeToElement(example);
        var absent = Value
            .GetValue(form, MeetingFields.Roll)
            .Items.OfType<ObjectValue>()
            .Where(row => Value.TextAt(row.Json, MeetingFields.State) is not (null or RollStates.Present))
            .Select(row => Value.GetValue(row.Json, MeetingFields.Member).Whole)
            .ToHashSet();
        int? present = members
            .Where(member => !absent.Contains(member))
            .Select(member => (int?)member)
            .FirstOrDefault();
        foreach (var duty in Recusal.Duties.Where(duty => !shortForm.ContainsKey(duty)))
            if (present is not null && Value.GetValue(form, duty).Whole is { } holder && absent.Contains(holder))
                example[duty] = present;
    }

    /// <summary>Everybody on the roll of a form.</summary>
    public static int[] MembersOn(JsonObject form) =>
        [
            .. Value
                .GetValue(JsonSerializer.SerializeToElement(form), MeetingFields.Roll)
                .Items.OfType<ObjectValue>()
                .Select(row => Value.GetValue(row.Json, MeetingFields.Member).Whole)
                .OfType<int>(),
        ];
}
