namespace Procedures.Definitions;

/// <summary>
/// Counts the cases of a procedure since a day, in the case's organisation and below: <c>{"cases": "cell-meeting", "since": term}</c>. With
/// <c>"ended": ["held"]</c> it counts only the cases with that result. With <c>"give"</c> it returns a figure of their meetings:
/// <c>attendance</c> (the share of the expected people who came, 90,90 %) or <c>score</c>. Restricted cases are never included.
/// </summary>
/// <param name="Ended">the results to count; empty: all cases, open ones too</param>
/// <param name="Give">null: the number of cases</param>
public sealed record CasesTerm(string Procedure, Term Since, ImmutableArray<string> Ended, string? Give) : Term
{
    public const string Attendance = "attendance",
        Score = "score";

    public override Value Evaluate(IValues values) =>
        Since.Evaluate(values).Day is not { } day || values.Tally(Procedure, day) is not { } tally
            ? Value.Empty
            : Give switch
            {
                Attendance => tally.Expected == 0
                    ? Value.Empty
                    : Value.Of(Percent.Format(tally.Attended, tally.Expected)),
                Score => tally.Score is { } score ? Value.Of(score) : Value.Empty,
                _ => Value.Of(Ended.IsEmpty ? tally.Count : Ended.Sum(result => tally.Ended.GetValueOrDefault(result))),
            };

    internal override IEnumerable<Term> Operands => [Since];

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
