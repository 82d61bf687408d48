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
    public static bool Holds(JsonElement first, JsonElement second)
    {
        var isDenied = Value.TextAt(first, Id) == Another || Value.TextAt(second, Id) == Another;
        return CameTogether(first) && CameTogether(second) && (!isDenied || Differences(first, second).Length == 0);
    }

    /// <summary>Whether a vote was taken where a meeting was held, so that the meeting's roll says who came.</summary>
    internal static bool IsSameRoom(JsonElement vote, JsonElement meeting) =>
        Value.TextAt(vote, Id) != Another && CameTogether(vote) && !Differences(vote, meeting).Contains(Place);

    /// <summary>Nobody meets for a written vote, or for a meeting that was called off.</summary>
    internal static bool CameTogether(JsonElement form) =>
        !Value.GetValue(form, Chair).IsEmpty && Value.TextAt(form, Form) != WrittenOpinion;

    /// <summary>Returns the facts that both forms state, but differently.</summary>
    internal static string[] Differences(JsonElement first, JsonElement second)
    {
        return [.. new[] { Place, Chair, Present }.Where(Differs)];

        bool Differs(string field)
        {
            var own = Comparable(Value.GetValue(first, field));
            var other = Comparable(Value.GetValue(second, field));
            return own.Length > 0 && other.Length > 0 && !own.Equals(other, StringComparison.OrdinalIgnoreCase);
        }
    }

    private static string Comparable(Value value) =>
        value.Whole?.ToString(CultureInfo.InvariantCulture) ?? value.Print().Trim();
}
