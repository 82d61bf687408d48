namespace Procedures.Votes.Grades;

/// <summary>Writes a result as a sentence with its arithmetic.</summary>
public static class GradedWords
{
    /// <param name="resultNoun">the word for a result: "xếp loại"; null: only the grade is named</param>
    /// <param name="gradeNoun">the word for one grade: "hình thức"; null: "mức"</param>
    public static Text Describe(GradedResult result, int needed, int @base, Text? resultNoun, Text? gradeNoun = null)
    {
        var noun = gradeNoun ?? new("mức", "grade");
        var cumulativeLabel = gradeNoun is null
            ? new Text("Cộng dồn", "Cumulative votes")
            : new($"Cộng dồn từ {gradeNoun.Vi} cao nhất", $"Cumulative votes from the most severe {gradeNoun.En}");
        if (result.Result is not { } winner)
            return new(
                $"Không {noun.Vi} nào đủ {needed}/{@base} phiếu. {cumulativeLabel.Vi}: {Sums(result).Vi}. Kết quả: không {noun.Vi} nào đạt",
                $"No {noun.En} received {needed} of {@base} votes. {cumulativeLabel.En}: {Sums(result).En}. No {noun.En} passed"
            );
        var name = winner.Grade.Name;
        var shortName = winner.Grade.Short;
        var verdict = resultNoun is null ? name : new Text($"{resultNoun.Vi} {name.Vi}", $"{resultNoun.En} {name.En}");
        if (result.How == GradedCounting.Majority)
            return new(
                $"Cần {OutOf.Vi(winner.Needed, @base)} phiếu; {noun.Vi} {shortName.Vi} được {result.Sum} phiếu. Kết quả: {verdict.Vi}",
                $"{winner.Needed} of {@base} votes needed; {shortName.En} received {result.Sum}. Result: {verdict.En}"
            );
        // released scenarios expect the grade directly after the sums and a colon
        if (resultNoun is null)
            return new(
                $"Không {noun.Vi} nào đủ {needed}/{@base} phiếu. {cumulativeLabel.Vi}: {Sums(result).Vi}: {verdict.Vi} là {noun.Vi} đủ số phiếu",
                $"No {noun.En} received {needed} of {@base} votes. {cumulativeLabel.En}: {Sums(result).En}. Result: {verdict.En}"
            );
        var before = Sums(result with { Running = result.Running[..^1] });
        return new(
            $"Cần {OutOf.Vi(needed, @base)} phiếu; {before.Vi} phiếu, cộng dồn đến {noun.Vi} {shortName.Vi} được {result.Sum} phiếu. "
                + $"Kết quả: {verdict.Vi}",
            $"{needed} of {@base} votes needed; {before.En}, rising to {result.Sum} with {shortName.En}. "
                + $"Result: {verdict.En}"
        );
    }

    /// <summary>Explains why somebody cannot have a grade. A reason that is already a full sentence is returned unchanged.</summary>
    public static Text DescribeBarredGrade(string name, Text grade, Text why) =>
        why.Vi.EndsWith('.')
            ? why
            : new(
                $"{name} không xếp được mức {grade.Vi}, vì {why.Vi}.",
                $"{name} is not eligible for “{grade.En}”, because {why.En}."
            );

    private static Text Sums(GradedResult result) =>
        new(
            string.Join(", ", result.Running.Select(sum => $"{sum.Grade.Short.Vi} {sum.Sum}")),
            string.Join(", ", result.Running.Select(sum => $"{sum.Grade.Short.En} {sum.Sum}"))
        );
}
