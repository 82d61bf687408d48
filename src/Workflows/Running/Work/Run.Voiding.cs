using Procedures.Steps;

namespace Procedures.Running;

/// <summary>A finished part of a step is never edited: it is voided with a reason and made anew.</summary>
internal sealed partial class Run
{
    internal Decision VoidPart(VoidPart @void)
    {
        RefuseUnless(State.WorkItems.TryGetValue(@void.WorkItem, out var item), Refusal.AlreadyDone);
        var step = definition.Step(item!.Step);
        RightTo(item, step);
        RequireReason(@void.Reason);
        var part = State.PartsOf(step.Id).FirstOrDefault(part => part.Number == @void.Entry && part.Voided is null);
        RefuseUnless(
            part is not null && step.Part(part.Part)?.Stands != true,
            new Refusal(
                "no-such-part",
                "Phần này không còn để hủy. Đề nghị mở lại việc để xem phần hiện tại.",
                "There is no such part to void any more. Open the work again to see where it stands."
            )
        );
        var token = State.Tokens[item.Token];
        EndReminders(item);
        if (step.Part(part!.Part)?.Due is null)
            KeepDeadline(item);
        else
            EndDeadlineOf(item, null, null);
        Emit(new PartVoided(item.Id, step.Id, part.Part, part.Number, @void.Reason.Trim()));
        OpenWorkItem(token, step, null, part.Data);
        return Accept(Nothing);
    }
}
