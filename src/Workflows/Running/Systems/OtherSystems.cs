using Procedures.Definitions;
using Procedures.Guarding;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Messages to other systems, and their answers.</summary>
internal sealed class OtherSystems(Run run) : RunPart(run), IWaiting
{
    private const string RestrictedContentMessage =
        "Bước này không gửi được: có nội dung không được đưa sang hệ thống khác.";

    internal void Send(Token token, SendStep step)
    {
        if (!MaySend(step.Id, step.Sending))
        {
            Run.Park(token, RestrictedContentMessage);
            return;
        }
        Emit(MessageOf(Run.NextId(), step.Id, step.Sending));
        Run.Leave(token, "Done", token.From);
    }

    internal void AskSystem(Token token, AskSystemStep step, Returned? returned)
    {
        if (!MaySend(step.Id, step.Sending))
        {
            Run.Park(token, RestrictedContentMessage);
            return;
        }
        Run.WorkItems.Open(token, step, returned);
        var item = State.WorkItems.Values.Last(open => open.Token == token.Id);
        Emit(MessageOf(item.Id, step.Id, step.Sending) with { AwaitsAnswer = true, Due = AnswerDue(item) });
    }

    internal Decision ReceiveAnswer(AnswerFromSystem answer)
    {
        if (
            State.WorkItems.GetValueOrDefault(answer.WorkItem) is not { } item
            || Definition[item.Step] is not HumanStep { AsksSystem: true } step
            || AnswerDue(item) < Today
        )
            return Decision.Refuse(AnswerFromSystem.NotAwaited);
        var done = CompleteWorkItem.Create(item.Id, AskSystemStep.Answered, answer.Data, By);
        return Run.Completion.Enter(item, step, done, AnswerFromSystem.How);
    }

    internal void EndWithoutAnswer(WorkItem item, HumanStep step)
    {
        // the handler is not late when another system stays silent
        Run.Deadlines.EndFor(item, null, null);
        var done = CompleteWorkItem.Create(item.Id, AskSystemStep.NoAnswer, CaseJson.Empty, By);
        Run.Completion.Write(
            item,
            new StepContext(Run, step, item),
            new Settled(done.Outcome),
            done,
            done.Data,
            Deadline.ByItself
        );
    }

    private bool MaySend(string step, Sending sending) =>
        !State.Class.IsNeedToKnow()
        && !OutgoingContent.IsRestrictedStep(Definition, step)
        && sending.Fields.All(field =>
            OutgoingContent.IsSendable(Definition, field.Path) && !OutgoingContent.IsRestricted(Definition, field.Path)
        );

    private DataSent MessageOf(int number, string step, Sending sending)
    {
        var values = new JsonObject();
        foreach (var field in sending.Fields)
            values[field.Id] = Values().GetValue(field.Path).ToJson();
        return new(number, step, sending.Connection, sending.Fields, Settled.SerializeRecord(values));
    }

    private DateOnly? AnswerDue(WorkItem item) =>
        item.Deadline is { } id ? State.Deadlines.GetValueOrDefault(id)?.Due : null;

    // The question stays asked. The engine refuses the answer until the case is resumed.
    void IWaiting.OnSuspension(string reason) { }

    // The time for the answer is the deadline of the step, which was paused.
    void IWaiting.OnResumption(DateOnly suspendedOn, string reason) { }

    // The other system has the question already.
    void IWaiting.OnMoveToCell(CellMove move) { }

    // The question stays open. Work that is migrated from another step starts again, which sends the question (CaseMigration).
    void IWaiting.OnMoveToVersion(WorkItem item, StepChange change) { }

    // The answer finds the work item by its id, whoever has it.
    Refusal? IWaiting.RefusalToHandOver(WorkItem item) => null;

    // The time for the answer is the deadline of the step.
    void IWaiting.OnCalendarChange(string reason) { }

    // No person is asked.
    void IWaiting.OnPeopleChange(WorkItem item, string reason) { }
}
