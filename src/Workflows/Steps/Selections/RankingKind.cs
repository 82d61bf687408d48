using Procedures.Definitions;

namespace Procedures.Steps;

internal static class RankingKind
{
    public static readonly RecordPath Passed = new(
        "passed",
        RecordPath.Rows,
        new("Người được chọn", "Successful candidates")
    )
    {
        Columns =
        [
            new("number", RecordPath.Number, new("Số thứ tự trong danh sách", "Number in the list")),
            new("code", RecordPath.Text, new("Mã số", "Code")),
            new("name", RecordPath.Text, new("Họ và tên", "Name")),
            new(ContenderList.GroupName, RecordPath.Text, new("Vị trí", "Position")),
            new("points", RecordPath.Number, new("Điểm", "Points")),
            new("total", RecordPath.Number, new("Tổng điểm", "Total")),
        ],
    };

    public static readonly RecordPath Reserve = Passed with
    {
        Path = "reserve",
        Label = new("Người đủ điểm xếp sau", "Reserve list"),
    };

    public static readonly ImmutableArray<RecordPath> ResultPaths =
    [
        new("candidates", RecordPath.Number, new("Số người được xét", "Candidates")),
        Passed,
        Reserve,
    ];

    public static readonly StepKind Kind = new(
        "Procedures.Ranking",
        new("Xếp hạng", "Ranking"),
        new(
            "Xếp một danh sách theo điểm, lấy từ cao xuống thấp cho đủ chỉ tiêu.",
            "Ranks a list by score and fills the places from the top."
        ),
        Read
    )
    {
        Icon = "list-checks",
        IsHuman = true,
        Paths = ResultPaths,
        Outcomes = [.. PollKind.Kind.Outcomes.Where(outcome => outcome.Id != Outcome.NoMeeting)],
        Ports = StepKind.Overdue,
        Inputs =
        [
            .. ContenderList.Inputs,
            StepInput.Text(
                "Points",
                InputEditor.Path,
                "Cột điểm",
                "Points",
                "Dòng không có điểm thì không được xếp hạng",
                "A row without points is not ranked"
            ),
            StepInput.Text(
                "Bonus",
                InputEditor.Path,
                "Cột điểm ưu tiên",
                "Priority points",
                "Cộng vào điểm; có nhiều mức thì lấy mức cao nhất",
                "Added to the score. If there are several, only the highest counts"
            ),
            StepInput.Text(
                "TieBreak",
                InputEditor.Path,
                "Khi ngang điểm thì xét",
                "Tie-breaker",
                "Xét sau tổng điểm và điểm chưa cộng ưu tiên",
                "Compared after the total and the score without priority points"
            ),
            StepInput.Text(
                "Minimum",
                InputEditor.Rule,
                "Điểm tối thiểu",
                "Minimum",
                "Chưa cộng điểm ưu tiên",
                "Excluding priority points"
            ),
            StepInput.Text(
                "Codes",
                InputEditor.Path,
                "Cột mã số",
                "Codes",
                "Ví dụ số báo danh; để trống: số thứ tự của dòng",
                "Such as the candidate number. Default: the number of the row"
            ),
            StepInput.Json(
                "Without",
                InputEditor.Term,
                "Mã số của người đã thôi",
                "Codes of those who dropped out",
                "Khi xếp hạng lại, người kế tiếp nhận chỗ của họ",
                "If the ranking is repeated, their places go to the next candidates"
            ),
            .. StepKind.HumanInputs,
            StepKind.OutcomesInput,
        ],
    };

    private static Ranking Read(Source activity, string id, Text label)
    {
        var candidates = ContenderList.Read(activity);
        var points = candidates.ReadColumnPath(activity["points"].Input);
        if (points is null)
            activity["points"].ReportMissing("Cột điểm", "Points");
        var ranking = new Ranking(id, label, candidates, points ?? "")
        {
            Bonus = candidates.ReadColumnPath(activity["bonus"].Input),
            TieBreak = candidates.ReadColumnPath(activity["tieBreak"].Input),
            Minimum = activity["minimum"].Input.Text,
            Codes = candidates.ReadColumnPath(activity["codes"].Input),
            Without = activity["without"].Input.Term,
        };
        return StepReader.ReadHumanStep(activity, ranking, Kind);
    }
}
