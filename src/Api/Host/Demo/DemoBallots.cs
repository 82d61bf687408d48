using Procedures.Running;

namespace Procedures.Api.Host.Demo;

/// <summary>Makes the examples of ballots believable. An example gives every vote to the best grade or the heaviest sanction.</summary>
internal static class DemoBallots
{
    private const string Excellent = "excellent";
    private const string Good = "good";
    private const string Expulsion = "expulsion";
    private const string Reprimand = "reprimand";

    /// <summary>One member in eight is excellent, which keeps a cell within its quota.</summary>
    private const int OneExcellentIn = 8;

    public static void Adjust(JsonObject data, CaseState @case)
    {
        if (data["counts"] is JsonArray counts && counts.Count > 1)
            Elect(counts, (int)data["valid"]!);
        if (@case.Subject.Person is not { } person)
            return;
        var isExcellent = DemoScenario.RatesMembers(@case.Organisation) && person.Value % OneExcellentIn == 0;
        var rating = isExcellent ? Excellent : Good;
        var (example, grade) =
            @case.Procedure == DemoScenario.Discipline ? (Expulsion, Reprimand) : (Excellent, rating);
        string[] graded = [.. data.Where(field => field.Value?.ToString() == example).Select(field => field.Key)];
        foreach (var name in graded)
            data[name] = grade;
        if (data["points"]?["given"]?["total"] is not null)
        {
            var total = (isExcellent ? 91 : 80) + DemoTree.Hash(person.Value) % 8;
            data["points"] = new JsonObject { ["given"] = new JsonObject { ["total"] = total } };
        }
        if (data["votes"] is JsonArray votes)
            GiveAllVotesTo(votes, grade);
    }

    /// <summary>
    /// The cell's officers have the lowest ids. They win, and the last candidate gets the votes that they do not get.
    /// </summary>
    private static void Elect(JsonArray counts, int valid)
    {
        var candidates = counts.OrderBy(row => (int)row!["member"]!).ToArray();
        var missed = 0;
        foreach (var (rank, row) in candidates.SkipLast(1).Index())
        {
            row!["for"] = valid - rank;
            missed += rank;
        }
        candidates[^1]!["for"] = missed;
    }

    private static void GiveAllVotesTo(JsonArray votes, string grade)
    {
        if (votes.All(row => (string?)row!["grade"] != grade))
            return;
        var cast = votes.Sum(row => (int?)row!["count"] ?? 0);
        foreach (var row in votes)
            row!["count"] = (string?)row["grade"] == grade ? cast : 0;
    }
}
