using System.Collections.Immutable;
using System.Text.Json.Nodes;

namespace Procedures.Definitions;

/// <summary>
/// What the case's organisation and those below it have done since a day, as the cases of a procedure know it: <c>{"cases": "cell-meeting", "since": term}</c> is how many
/// there were, with <c>"ended": ["held"]</c> those that ended so, with <c>"give"</c> what their meetings came to: <c>attendance</c> (who came of those expected, 90,90 %) or <c>score</c>. Need-to-know cases are in none.
/// </summary>
/// <param name="Ended">results; none: all cases, open ones too</param>
/// <param name="Give">null: how many</param>
public sealed record CasesTerm(string Procedure, Term Since, ImmutableArray<string> Ended, string? Give) : Term
{
    public const string Attendance = "attendance",
        Score = "score";

    public override Value Of(IValues values) =>
        Since.Of(values).Day is not { } day || values.Tally(Procedure, day) is not { } tally
            ? Value.Empty
            : Give switch
            {
                Attendance => tally.Expected == 0 ? Value.Empty : Value.Of(Percent.Of(tally.Attended, tally.Expected)),
                Score => tally.Score is { } score ? Value.Of(score) : Value.Empty,
                _ => Value.Of(Ended.IsEmpty ? tally.Count : Ended.Sum(result => tally.Ended.GetValueOrDefault(result))),
            };

    public override IEnumerable<Reference> References => Since.References;

    public override JsonNode ToJson()
    {
        var json = new JsonObject { ["cases"] = Procedure, ["since"] = Since.ToJson() };
        if (!Ended.IsEmpty)
            json["ended"] = new JsonArray([.. Ended.Select(result => JsonValue.Create(result))]);
        if (Give is not null)
            json["give"] = Give;
        return json;
    }
}
