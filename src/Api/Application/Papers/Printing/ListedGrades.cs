using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>The grades on a paper that lists many cases.</summary>
internal static class ListedGrades
{
    private const string NotGraded = "Chưa xếp loại";

    /// <summary>The merge field that only the row of an organisation has.</summary>
    private const string Grades = "grades";

    /// <summary>The field in which a step says whether it is about the organisation or its leadership.</summary>
    private const string Rated = "rated";

    /// <summary>The ballot that gave a row its grade. No template can name it.</summary>
    private const string Ballot = "(ballot)";

    /// <summary>Marks the row of an organisation whose leadership was graded too. No template can name it.</summary>
    private const string Leadership = "(leadership)";

    /// <summary>
    /// Sets a row's <c>name</c>, <c>grade</c> and <c>votes</c>. They are from the paper's own ballot, or else from the last one before the
    /// paper.
    /// </summary>
    public static void AddTo(
        Dictionary<string, object?> row,
        CaseState state,
        Definition definition,
        string step,
        string subjectName
    )
    {
        var paperEntry = state.Written.GetValueOrDefault(step)?.Number ?? int.MaxValue;
        var ballots = state
            .Written.Where(visit =>
                !visit.Value.Lapsed
                && visit.Value.Number <= paperEntry
                && definition.Nodes.GetValueOrDefault(visit.Key) is HumanStep { RuleOfGrades: not null }
            )
            .OrderBy(visit => visit.Key == step)
            .ThenBy(visit => visit.Value.Number)
            .ToList();
        var (lastStep, last) = ballots.LastOrDefault();
        row["grade"] = last is null ? null : GradeOf(last);
        if (last?.Found is { } result)
        {
            var voters = Value.GetValue(result, "base").Print();
            row["votes"] = $"{Value.GetValue(result, "sum").Print()}/{voters}";
            row[Ballot] = new BallotMeeting(
                last.EventDate,
                Value.GetValue(last.Data, VoteSheetFields.Present).Print(),
                voters
            );
        }
        if (state.Subject.Person is not null)
        {
            row["name"] = subjectName;
            return;
        }

        // an organisation and its leadership are graded separately, so the row's name says which one it is
        row["name"] = $"{row["cell"]}: {LabelOf(lastStep ?? step)}";
        var ofBody = ballots.FindAll(visit => visit.Value.Body == last?.Body);
        row[Grades] = string.Join("; ", ofBody.Select(visit => $"{LabelOf(visit.Key)}: {GradeOf(visit.Value)}"));
        if (ofBody.DistinctBy(visit => LabelOf(visit.Key)).Count() > 1)
            row[Leadership] = true;

        string? LabelOf(string id) =>
            (state.Written.GetValueOrDefault(id) is { } visit ? Value.TextAt(visit.Data, Rated) : null)
            ?? definition.Nodes.GetValueOrDefault(id)?.Label.Vi;
    }

    public static bool HasLeadership(IReadOnlyList<Dictionary<string, object?>> rows) =>
        rows.Any(row => row.ContainsKey(Leadership));

    /// <summary>Returns the Vietnamese words for the subjects of a list: members, organisations or both.</summary>
    public static string DescribeSubjects(IReadOnlyList<Dictionary<string, object?>> rows)
    {
        var organisations = rows.Count(row => row.ContainsKey(Grades));
        if (organisations == 0)
            return "đảng viên";
        return organisations == rows.Count ? "tổ chức đảng" : "tổ chức đảng và đảng viên";
    }

    /// <summary>Counts the rows of each grade. An organisation that is on the list of its members is not counted.</summary>
    public static List<Dictionary<string, object?>> Totals(
        IReadOnlyList<Dictionary<string, object?>> rows,
        Func<decimal, decimal, string> shareOf
    )
    {
        var members = rows.Where(row => !row.ContainsKey(Grades)).ToList();
        var counted = members.Count > 0 ? members : rows;
        return
        [
            .. counted
                .Select(row => row["grade"])
                .OfType<string>()
                .CountBy(grade => grade)
                .OrderByDescending(total => total.Value)
                .Select(total => new Dictionary<string, object?>
                {
                    ["grade"] = total.Key,
                    ["count"] = total.Value,
                    ["share"] = shareOf(total.Value, counted.Count),
                }),
        ];
    }

    /// <summary>Returns each meeting at which rows got their grades, the earliest first.</summary>
    public static List<Dictionary<string, object?>> Ballots(IReadOnlyList<Dictionary<string, object?>> rows) =>
        [
            .. rows.Select(row => row.GetValueOrDefault(Ballot))
                .OfType<BallotMeeting>()
                .DistinctBy(meeting => meeting.Day)
                .OrderBy(meeting => meeting.Day)
                .Select(meeting => new Dictionary<string, object?>
                {
                    ["date"] = meeting.Day.Print(),
                    ["present"] = meeting.Present,
                    ["base"] = meeting.Base,
                }),
        ];

    private sealed record BallotMeeting(DateOnly Day, string Present, string Base);

    private static string GradeOf(Visit ballot) =>
        ballot.Found is { } found && Value.GetValue(found, "gradeName") is { IsEmpty: false } grade
            ? grade.Print()
            : NotGraded;
}
