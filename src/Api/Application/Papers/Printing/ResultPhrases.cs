using System.Text.RegularExpressions;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;
using Procedures.Votes.Elections;
using Procedures.Votes.Grades;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>Describes the results of votes for papers. The recorded sentences include the calculation, which belongs only on the screen.</summary>
internal static partial class ResultPhrases
{
    private const string NoMeeting = "hội nghị không đủ điều kiện tiến hành";

    public static string DescribeVote(VoteRecord vote, string outcome) =>
        outcome switch
        {
            Vote.Reached => $"{vote.For}/{vote.Base} đồng chí tán thành, đạt tỷ lệ quy định",
            Vote.NotReached => $"{vote.For}/{vote.Base} đồng chí tán thành, không đạt tỷ lệ quy định",
            _ => NoMeeting,
        };

    /// <summary>Rewords the merge fields <c>words</c> and <c>threshold</c> of a graded ballot or an election.</summary>
    public static void Reword(
        Dictionary<string, object?> fields,
        HumanStep step,
        string outcome,
        JsonElement record,
        Func<string, string> citeRule,
        DistinctNames names
    )
    {
        if (step is not HumanStep ballot || ballot is { RuleOfGrades: null, Elects: false })
            return;
        if (fields.GetValueOrDefault("threshold") is string threshold)
            fields["threshold"] = citeRule(threshold);
        if (fields.GetValueOrDefault("words") is string recorded)
            fields["words"] = (ballot.Elects ? DescribeElection(record, names) : DescribeGrades(record, outcome))
                ?? recorded.TrimEnd('.');
        if (fields.GetValueOrDefault("held") is List<Dictionary<string, object?>> rounds && names != DistinctNames.None)
            RewordRounds(rounds, record, names);
    }

    /// <summary>The recorded sentence of a round does not tell namesakes apart.</summary>
    private static void RewordRounds(List<Dictionary<string, object?>> rounds, JsonElement record, DistinctNames names)
    {
        var course = record.GetProperty("course").Deserialize<ElectionCourse>(CaseJson.Options)!;
        foreach (var (row, round) in rounds.Zip(course.Rounds))
            row["words"] = ElectionWords.Describe(round, names.GetName);
    }

    /// <summary>"Kết nạp: ít nhất 2/3 …" becomes "ít nhất 2/3 …".</summary>
    public static string DescribeRule(string rule) => Label().Replace(rule, "").LowerFirst();

    private static string DescribeGrades(JsonElement record, string outcome)
    {
        var votes = $"{Value.GetValue(record, "sum").Print()}/{Value.GetValue(record, "base").Print()}";
        var grade = Value.GetValue(record, "gradeName").Print().LowerFirst();
        return (outcome, Value.GetValue(record, "how").Print()) switch
        {
            (GradedVote.NoMeeting, _) => NoMeeting,
            (GradedVote.NoneReached, _) => "không mức nào đạt số phiếu quy định",
            (_, "") => $"{votes} đồng chí tán thành, không đạt tỷ lệ quy định",
            (_, GradedCounting.Accumulated) => $"{grade}, với {votes} phiếu cộng dồn",
            (_, GradedVote.ByQuota) => $"{grade}, do mức trên đã đủ chỉ tiêu",
            (_, GradedVote.ByList) => $"{grade}, với {votes} phiếu tán thành cả danh sách",
            _ => $"{grade}, với {votes} phiếu",
        };
    }

    /// <summary>Describes an election's result. Null if no ballot was held; the record then says why.</summary>
    private static string? DescribeElection(JsonElement record, DistinctNames names)
    {
        var elected = Value
            .GetValue(record, "elected")
            .Items.OfType<ObjectValue>()
            .Select(row => $"{NameIn(row.Json)} ({Value.GetValue(row.Json, "votes").Print()} phiếu)")
            .ToList();
        if (elected.Count == 0)
            return Value.GetValue(record, "round").IsEmpty ? null : "chưa có đồng chí nào trúng cử";
        var title = elected.Count == 1 ? "đồng chí" : "các đồng chí";
        var open = Value.GetValue(record, "open").Whole is > 0 and var seats ? $"; còn khuyết {seats} người" : "";
        return $"{title} {string.Join(", ", elected)} trúng cử{open}";

        string NameIn(JsonElement row) =>
            names.GetName(
                new(Value.GetValue(row, "member").Whole ?? 0),
                PersonNames.FixCapitalisation(Value.GetValue(row, "name").Print())
            );
    }

    [GeneratedRegex(@"^[^\d:]+: ")]
    private static partial Regex Label();
}
