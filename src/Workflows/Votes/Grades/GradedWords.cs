namespace Procedures.Votes.Grades;

/// <summary>Writes a result as a sentence with its arithmetic.</summary>
public static class GradedWords
{
    /// <param name="called">the word for a result: "xếp loại"; null: only the grade is named</param>
    /// <param name="one">the word for one grade: "hình thức"; null: "mức"</param>
    public static Text Of(GradedResult result, int needed, int @base, Text? called, Text? one = null)
    {
        var each = one ?? new("mức", "grade");
        var added = one is null
            ? new Text("Cộng dồn", "Added up")
            : new($"Cộng dồn từ {one.Vi} cao nhất", $"Added up from the heaviest {one.En}");
        if (result.Result is not { } found)
            return new(
                $"Không {each.Vi} nào đủ {needed}/{@base} phiếu. {added.Vi}: {Sums(result).Vi}: không {each.Vi} nào đạt",
                $"No {each.En} has {needed} of {@base} votes. {added.En}: {Sums(result).En}: no {each.En} is reached"
            );
        var name = found.Grade.Name;
        var small = found.Grade.Short;
        var end = called is null ? name : new Text($"{called.Vi} {name.Vi}", $"{called.En} {name.En}");
        if (result.How == GradedCounting.Majority)
            return new(
                $"Cần {found.Needed}/{@base} phiếu; {small.Vi} {result.Sum}: {end.Vi}",
                $"{found.Needed} of {@base} votes needed; {small.En} {result.Sum}: {end.En}"
            );
        if (called is null)
            return new(
                $"Không {each.Vi} nào đủ {needed}/{@base} phiếu. {added.Vi}: {Sums(result).Vi}: {end.Vi}",
                $"No {each.En} has {needed} of {@base} votes. {added.En}: {Sums(result).En}: {end.En}"
            );
        var before = Sums(result with { Running = result.Running[..^1] });
        return new(
            $"Cần {needed}/{@base} phiếu; {before.Vi}, cộng dồn {small.Vi} {result.Sum}: {end.Vi}",
            $"{needed} of {@base} votes needed; {before.En}, with {small.En} {result.Sum}: {end.En}"
        );
    }

    /// <summary>Explains why somebody cannot have a grade. A reason that is already a full sentence is returned unchanged.</summary>
    public static Text NotOpen(string name, Text grade, Text why) =>
        why.Vi.EndsWith('.')
            ? why
            : new(
                $"{name} không xếp được mức {grade.Vi}, vì {why.Vi}.",
                $"{grade.En} is not open to {name}, because {why.En}."
            );

    private static Text Sums(GradedResult result) =>
        new(
            string.Join(", ", result.Running.Select(sum => $"{sum.Grade.Short.Vi} {sum.Sum}")),
            string.Join(", ", result.Running.Select(sum => $"{sum.Grade.Short.En} {sum.Sum}"))
        );
}
