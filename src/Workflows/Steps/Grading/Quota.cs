using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Votes.Grades;

namespace Procedures.Steps;

/// <summary>
/// How many of a group may have a grade. The limit applies to a list of cases, not to one case, so the code that has the whole list counts
/// it (<see cref="QuotaCounting"/>).
/// </summary>
/// <param name="Rule">the id of a cap rule</param>
/// <param name="Group">the name of the group; cases are compared only within their group</param>
public sealed record Quota(string Rule, string Grade, Term Group)
{
    /// <summary>The rule that lists the group names in order.</summary>
    public string? Groups { get; init; }

    /// <summary>The place whose whole list is counted; null: the place where the matter is decided.</summary>
    public string? Within { get; init; }

    /// <summary>When the quota refuses a list. Null: it refuses where the grade is decided, and is only shown elsewhere.</summary>
    public Condition? Refuses { get; init; }

    /// <summary>Path of the points by which rows are ordered.</summary>
    public string? Points { get; init; }

    /// <summary>The earlier vote whose share decides between equal points.</summary>
    public string? Votes { get; init; }

    internal static Quota? Read(Source source) =>
        !source.IsObject
            ? null
            : new(
                source["rule"].RequiredText("rule"),
                source["grade"].RequiredText("grade"),
                StepReader.RequiredTerm(source["group"])
            )
            {
                Groups = source["groups"].Text,
                Within = source["within"].Text,
                Refuses = source["refuses"].Condition,
                Points = source["points"].Text,
                Votes = source["votes"].Text,
            };

    internal IEnumerable<Use> Uses(ImmutableArray<Field> stepFields) =>
        [
            .. Use.Rule<CapRule>("quota.rule", Rule),
            .. Use.Rule<ListRule>("quota.groups", Groups),
            .. Use.Term("quota.group", Group, stepFields),
            .. Use.Place("quota.within", Within),
            .. Use.Condition("quota.refuses", Refuses, stepFields),
            .. Points is null ? [] : Use.Term("quota.points", new PathTerm(Points), stepFields),
            .. Use.Step("quota.votes", Votes),
        ];

    /// <summary>Returns the quota as it applies to this case, with the case's row.</summary>
    /// <param name="grade">the grade in the form; null: none yet</param>
    internal OfferedQuota Offer(StepContext context, string? grade, bool refuses)
    {
        var values = context.Values;
        var group = Group.Evaluate(values).Print();
        var row = new QuotaRow(
            "",
            group,
            grade ?? "",
            Points is null ? null : values.GetValue($"{Points}.{Scores.Sum}").Number,
            Votes is null ? 0 : values.GetValue($"{Votes}.votes.{grade}").Whole ?? 0,
            Votes is null ? 0 : values.GetValue($"{Votes}.base").Whole ?? 0
        )
        {
            TieFor = Value.GetValue(context.Typed, GradedFields.TieFor).Whole,
            Ballot = $"{context.Definition.Id}.{context.Step.Id}.{context.Case.Occasion?.Period?.Id}",
            IsOrganisation = context.Concerned is null,
        };
        return new(
            context.Rule(Rule).Cap,
            Grade,
            Groups is null ? [] : context.Rule(Groups).Items,
            Within is { } place ? context.Place(place) : context.DecidedAt,
            Refuses?.Holds(values) ?? refuses,
            row
        );
    }

    internal static readonly StepInput Input = StepInput.Object(
        "Quota",
        "Chỉ tiêu",
        "Quota",
        "Mỗi nhóm chỉ được một số người ở mức này",
        "Limits how many people in a group can receive a grade",
        StepInput.Rule("Rule", "Tối đa", "Maximum"),
        StepInput.Text("Grade", InputEditor.Text, "Mức", "Grade", "Mức xếp loại bị giới hạn", "The grade to limit"),
        StepInput.Json(
            "Group",
            InputEditor.Term,
            "Nhóm",
            "Group",
            "Những người được so với nhau",
            "The people who are compared with each other"
        ),
        StepInput.Text(
            "Groups",
            InputEditor.Rule,
            "Thứ tự các nhóm",
            "Group order",
            "Mã quy định; nhóm nhỏ gộp vào nhóm sau",
            "A rule id; a small group is merged with the next"
        ),
        StepInput.Text(
            "Within",
            InputEditor.Place,
            "Tính trong",
            "Counted within",
            "Để trống: nơi quyết định",
            "Default: the deciding organisation"
        ),
        StepInput.Json(
            "Refuses",
            InputEditor.Condition,
            "Không cho vượt khi",
            "Enforce when",
            "Để trống: khi quyết định",
            "Default: when the grade is decided"
        ),
        StepInput.Text(
            "Points",
            InputEditor.Path,
            "Xếp theo điểm",
            "Rank by score",
            "Trường ghi điểm",
            "The field with the score"
        ),
        StepInput.Text(
            "Votes",
            InputEditor.Step,
            "Bằng điểm thì theo phiếu",
            "Then by votes",
            "Bước bỏ phiếu trước",
            "An earlier vote"
        )
    );
}

/// <summary>A quota as it applies to one case on its day.</summary>
/// <param name="Groups">the group names in order</param>
/// <param name="Within">the organisation whose whole list is counted</param>
/// <param name="Refuses">a list that exceeds the quota cannot be decided</param>
/// <param name="Row">the row of this case; the code that has the list sets its key</param>
public sealed record OfferedQuota(
    CapRule Cap,
    string Grade,
    ImmutableArray<string> Groups,
    OrganisationId? Within,
    bool Refuses,
    QuotaRow Row
);
