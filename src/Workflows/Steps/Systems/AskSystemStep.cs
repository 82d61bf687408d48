using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Steps;

/// <summary>
/// Sends fields to another system, and waits until the deadline for that system to fill in the form.
/// Meanwhile the task has an assignee, who may enter an answer that came another way.
/// </summary>
public sealed record AskSystemStep(string Id, Text Label, Sending Sending) : HumanStep(Id, Label), ISendingStep
{
    public const string Answered = "answered",
        NoAnswer = "no-answer";

    public override string Kind => "ask-system";

    public override bool AsksSystem => true;

    public override IEnumerable<Use> Uses => Sending.Uses;

    public override bool StandsAlone => true;

    internal override void Arrive(Run run, Token token, Returned? returned) =>
        run.Systems.AskSystem(token, this, returned);
}

internal static class AskSystemKind
{
    public static readonly StepKind Kind = new(
        "Procedures.AskSystem",
        new("Hỏi hệ thống khác", "Query another system"),
        new(
            "Gửi thông tin đã chọn, rồi đợi hệ thống kia điền biểu mẫu trong thời hạn. Người xử lý theo dõi và có thể nhập thay.",
            "Sends the selected fields and waits until the deadline for the other system to fill in the "
                + "form. The assignee can also fill it in."
        ),
        (activity, id, label) =>
            StepReader.ReadHumanStep(activity, new AskSystemStep(id, label, Sending.Read(activity)), Kind!)
    )
    {
        Icon = "network",
        IsHuman = true,
        Outcomes =
        [
            new(AskSystemStep.Answered, new("Đã trả lời", "Answered")),
            new(AskSystemStep.NoAnswer, new("Không có trả lời", "No answer")) { Unfinished = true },
        ],
        Inputs =
        [
            .. Sending.Inputs,
            .. StepKind.HumanInputs.Where(input =>
                input.Name is "Who" or "Instructions" or "Basis" or "Fields" or "Deadline"
            ),
        ],
    };
}
