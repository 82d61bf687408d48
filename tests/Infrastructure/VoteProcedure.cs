namespace Procedures.Tests;

/// <summary>A procedure as an office would draw it: one vote about a member. It knows nothing of sittings.</summary>
public sealed record VoteProcedure(string Id, string Body = "standing-committee", string Threshold = "vote.standing")
{
    public string Holder { get; init; } = "standing-deputy-secretary";
    public string Head { get; init; } = "\"class\": \"B\"";

    /// <summary>Further properties of the vote, each with a comma after it.</summary>
    public string More { get; init; } = "";

    /// <summary>Null: members vote for or against.</summary>
    public string? Grades { get; init; }

    public string Json =>
        $$"""
            {
              "id": "{{Id}}-1", "definitionId": "{{Id}}", "name": "Biểu dương", "version": 1, "isLatest": true, "isPublished": true,
              "customProperties": { "procedure": {
                "prefix": "{{Id[..2].ToUpperInvariant()}}", "subject": "member", {{Head}},
                "start": { "who": [ { "role": "{{Holder}}", "of": "grassroots" } ], "single": false },
                "interrupts": [ { "id": "withdraw", "command": "withdraw", "vi": "Rút", "en": "Withdraw" } ] } },
              "root": { "id": "root", "type": "Elsa.Flowchart", "version": 1,
                "activities": [
                  { "id": "start", "type": "Elsa.Start", "version": 1 },
                  { "id": "vote", {{Kind}}, "version": 1, "metadata": { "displayText": "Biểu quyết" }, {{More}}
                    "who": [ { "role": "{{Holder}}", "of": "grassroots" } ],
                    "body": { "kind": "{{Body}}", "of": "grassroots" }, "threshold": "{{Threshold}}", "quorum": "quorum.committee" },
                  { "id": "end", "type": "Elsa.Finish", "result": "done", "version": 1, "metadata": { "displayText": "Xong" } } ],
                "connections": [ {{Line("start", "Done", "vote")}}, {{Line(
                "vote",
                "no-meeting",
                "vote"
            )}}, {{Endings}} ] }
            }
            """;

    private string Kind =>
        Grades is null
            ? "\"type\": \"Procedures.Vote\""
            : $"\"type\": \"Procedures.GradedVote\", \"grades\": \"{Grades}\"";

    private string Endings =>
        Grades is null
            ? $"{Line("vote", "reached", "end")}, {Line("vote", "not-reached", "end")}"
            : Line("vote", "decided", "end");

    private static string Line(string from, string port, string to) =>
        $$"""{ "source": { "activity": "{{from}}", "port": "{{port}}" }, "target": { "activity": "{{to}}", "port": "In" } }""";
}
