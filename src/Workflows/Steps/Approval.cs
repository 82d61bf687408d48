using Procedures.Definitions;

namespace Procedures.Steps;

public sealed record Approval(string Id, Text Label) : HumanStep(Id, Label)
{
    public override string Kind => "approval";
    public override bool Decides => true;

    /// <summary>The quota that is shown beside the list. It refuses nothing here unless the workflow says so.</summary>
    public Quota? Quota { get; init; }
    public override IEnumerable<Use> Uses => Quota?.Uses(Fields) ?? [];

    internal override OfferedSheet? Offer(StepContext context) =>
        Quota is null
            ? null
            : new() { Quota = StepContext.Try(() => QuotaOf(context), out var error), Trouble = error };

    /// <summary>Offers the quota for the grade that was chosen beside the points.</summary>
    internal override OfferedQuota? QuotaOf(StepContext context) =>
        Quota?.Offer(
            context,
            Fields
                .Select(field => field.Scores?.Chosen)
                .OfType<string>()
                .Select(choice => Value.TextAt(context.Typed, choice))
                .FirstOrDefault(grade => grade is not null),
            refuses: false
        );
}

internal static class ApprovalKind
{
    public static readonly StepKind Kind = new(
        "Procedures.Approval",
        new("Phê duyệt", "Approval"),
        new(
            "Người có thẩm quyền quyết định; có thể trả lại một bước trước, nêu rõ lý do.",
            "An approver decides, or returns the case to an earlier step with a reason."
        ),
        (activity, id, label) =>
            StepReader.ReadHumanStep(
                activity,
                new Approval(id, label) { Quota = Quota.Read(activity["quota"].Input) },
                Kind!
            )
    )
    {
        Icon = "stamp",
        IsHuman = true,
        DrawsOutcomes = true,
        Outcomes =
        [
            new("approve", new("Đồng ý", "Approve")),
            new("return", new("Trả lại", "Return")) { CommentRequired = true, GoesBack = true },
            new("refuse", new("Không đồng ý", "Reject")) { CommentRequired = true },
        ],
        Ports = StepKind.Overdue,
        Inputs = [.. StepKind.HumanInputs, StepKind.OutcomesInput, Quota.Input],
    };
}
