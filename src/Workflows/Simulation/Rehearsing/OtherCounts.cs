using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Simulation;

/// <summary>
/// Alternative vote counts and attendances, in a scenario's shorthand. In the default example, everybody attends and
/// agrees.
/// </summary>
internal static class OtherCounts
{
    public static IEnumerable<JsonObject> List(HumanStep step, Offer offer)
    {
        if (offer.Sheet?.Ballot is { } ballot)
            return ListForBallot(ballot);
        if (offer.Vote is { } vote)
            return [new() { ["of"] = vote.Base.Size, ["for"] = 0 }, new() { ["of"] = 1, ["for"] = 1 }];
        if (step.Campaign is not null)
            return [new() { ["scope"] = 1, ["open"] = 1 }];
        if (step.IsMeeting)
            return [new() { [MeetingFields.Roll] = OnlyOfficers(offer.Examples) }];
        var candidates = Value.GetValue(offer.Examples, PollFields.Counts).Items;
        if (candidates.IsEmpty)
            return [];
        var oneVote = new JsonArray([.. candidates.Select((_, at) => JsonValue.Create(at == 0 ? 1 : 0))]);
        return
        [
            new()
            {
                ["valid"] = 1,
                ["votes"] = oneVote,
                ["next"] = ElectionFields.Stop,
            },
            new() { ["present"] = 1 },
        ];
    }

    private static IEnumerable<JsonObject> ListForBallot(OfferedBallot ballot)
    {
        var grades = ballot.Grades.Where(grade => grade.Barred is null).Select(grade => grade.Id).ToArray();
        foreach (var grade in grades)
            yield return new() { [grade] = ballot.Base };
        yield return new()
        {
            ["for"] = 0,
            ["against"] = ballot.Base,
            ["votes"] = null,
        };
        if (grades is not [var first, ..])
            yield break;
        yield return new() { [first] = 1, ["of"] = ballot.Base };
        yield return new() { [first] = 1, ["for"] = 1 };
    }

    private static JsonArray OnlyOfficers(JsonElement example)
    {
        string[] duties = [MeetingFields.Chair, MeetingFields.MinutesTaker, VoteSheetFields.SecondPerson];
        var officers = duties.Select(duty => Value.GetValue(example, duty).Whole).ToArray();
        var rows = Value.GetValue(example, MeetingFields.Roll).Items.OfType<ObjectValue>();
        return [.. rows.Select(row => Value.GetValue(row.Json, MeetingFields.Member).Whole).Select(RowOf)];

        JsonObject RowOf(int? member) =>
            new()
            {
                [MeetingFields.Member] = member,
                [MeetingFields.State] = officers.Contains(member) ? "present" : "absent",
            };
    }
}
