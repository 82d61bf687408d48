using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Why a case stays on its version. The sentences name only parts of the workflow, never what the case holds.</summary>
public static class MigrationRefusals
{
    private const string StepSkipped = "step-skipped";
    private const string CaseDoesNotFit = "case-does-not-fit";

    internal static readonly Refusal TakesOtherPath = new(
        CaseDoesNotFit,
        "Theo bản mới, hồ sơ đi lối khác và không ở bước hiện tại.",
        "In the new version, the case takes another path and would not be at its current step."
    );

    internal static readonly Refusal HasOtherBranches = new(
        CaseDoesNotFit,
        "Bản mới sắp xếp khác các nhánh song song mà hồ sơ đã vào.",
        "The new version rearranges parallel branches that the case has already entered."
    );

    internal static readonly Refusal MayHavePassedSecret = new(
        CaseDoesNotFit,
        "Bản mới thay đổi một bước có nội dung hạn chế mà hồ sơ có thể đã đến.",
        "The new version changes a step with restricted content that the case may have reached."
    );

    /// <summary>Returns the id of the step that the case would skip; null if it stays for another reason.</summary>
    public static string? SkippedStepOf(Refusal refusal) =>
        refusal.Code == StepSkipped ? refusal.Errors.Keys.Single() : null;

    internal static Refusal SkipsStep(Node step) =>
        Refusal.ForField(
            step.Id,
            StepSkipped,
            new(
                $"Bản mới có bước “{step.Label.Vi}” mà hồ sơ chưa làm và sẽ bỏ qua nếu chuyển.",
                $"The case has not done the step “{step.Label.En}” of the new version, and would skip it."
            )
        );

    internal static Refusal RepeatsStep(Node step) =>
        new(
            CaseDoesNotFit,
            $"Ở bản mới, bước “{step.Label.Vi}” nằm phía sau, nên hồ sơ sẽ làm bước này lần thứ hai.",
            $"In the new version, “{step.Label.En}” comes later, so the case would do it a second time."
        );

    internal static Refusal LacksValue(HumanStep step, Field field) =>
        new(
            CaseDoesNotFit,
            $"Bản mới cần mục “{field.Label.Vi}” ở bước “{step.Label.Vi}”; hồ sơ chưa ghi mục này, hoặc ghi theo cách khác.",
            $"The new version needs “{field.Label.En}” at “{step.Label.En}”. The case lacks it, or has it in another form."
        );

    internal static Refusal LacksPaper(HumanStep step, DossierLine paper) =>
        new(
            CaseDoesNotFit,
            $"Bản mới cần giấy “{paper.Name.Vi}” ở bước “{step.Label.Vi}”; hồ sơ đã qua bước này mà chưa kiểm tra giấy đó.",
            $"The new version needs “{paper.Name.En}” at “{step.Label.En}”, which the case has passed without it."
        );

    internal static Refusal FailsCheck(HumanStep step) =>
        new(
            CaseDoesNotFit,
            $"Nội dung đã ghi ở bước “{step.Label.Vi}” không đạt một điều kiện của bản mới.",
            $"What was entered at “{step.Label.En}” does not meet a condition of the new version."
        );

    internal static Refusal DoesMore(Node step) =>
        new(
            CaseDoesNotFit,
            $"Ở bản mới, bước “{step.Label.Vi}” làm thêm việc mà hồ sơ đã qua bước này chưa làm.",
            $"In the new version, “{step.Label.En}” does something that was not done when the case passed it."
        );
}
