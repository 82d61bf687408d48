using Procedures.Definitions;
using static Procedures.Steps.VoteSheetFields;

namespace Procedures.Steps;

/// <summary>Says whether two forms of one body and day record the same meeting.</summary>
public static class SameMeeting
{
    /// <summary>The field that a page adds to a form whose place, chair or attendance differs from the other one.</summary>
    internal const string Id = "sameMeeting",
        Same = "same",
        Another = "another";

    /// <summary>The forms are of one meeting, unless they differ and one of them says that it was another.</summary>
    public static bool AreOneMeeting(JsonElement first, JsonElement second)
    {
        var isDenied = Value.TextAt(first, Id) == Another || Value.TextAt(second, Id) == Another;
        return MetInPerson(first) && MetInPerson(second) && (!isDenied || Differences(first, second).Length == 0);
    }

    /// <summary>Whether a vote was taken where a meeting was held, so that the meeting's roll says who came.</summary>
    internal static bool IsSameRoom(JsonElement vote, JsonElement meeting) =>
        Value.TextAt(vote, Id) != Another && MetInPerson(vote) && !Differences(vote, meeting).Contains(Place);

    /// <summary>Nobody meets for a written vote, or for a meeting that was called off.</summary>
    internal static bool MetInPerson(JsonElement form) =>
        !Value.GetValue(form, Chair).IsEmpty && Value.TextAt(form, Form) != WrittenOpinion;

    /// <summary>Returns the facts that both forms state, but differently.</summary>
    internal static string[] Differences(JsonElement first, JsonElement second)
    {
        return [.. new[] { Place, Chair, Present }.Where(Differs)];

        bool Differs(string field)
        {
            var firstValue = Comparable(Value.GetValue(first, field));
            var secondValue = Comparable(Value.GetValue(second, field));
            return firstValue.Length > 0
                && secondValue.Length > 0
                && !firstValue.Equals(secondValue, StringComparison.OrdinalIgnoreCase);
        }
    }

    private static string Comparable(Value value) =>
        value.Whole?.ToString(CultureInfo.InvariantCulture) ?? value.Print().Trim();
}
