using Procedures.Definitions;

namespace Procedures.Running;

/// <summary>An administrator retries, skips or moves a token.</summary>
internal sealed class Repairs(Run run) : RunPart(run)
{
    internal Decision Repair(Repair repair)
    {
        RefuseUnless(By.Administrator, Refusal.NotAllowed);
        RequireReason(repair.Reason);
        RefuseUnless(State.Tokens.TryGetValue(repair.Token, out var token), Refusal.AlreadyDone);
        RefuseUnless(
            repair.Act == RepairAct.Move || token!.Fault is not null,
            new Refusal("not-faulted", "Bước này không gặp sự cố.", "This step has no error to fix.")
        );
        RefuseUnless(
            repair.Act != RepairAct.Move || repair.To is { } to && Definition.Nodes.ContainsKey(to),
            Refusal.ForField("to", "unknown-step", new("Đề nghị chọn bước trong quy trình.", "Choose a step."))
        );
        var port =
            repair.Act != RepairAct.Skip
                ? null
                : repair.To
                    ?? Definition[token!.Node]
                        .Ports.FirstOrDefault(candidate => !Definition.Map.From(token.Node, candidate).IsEmpty);
        RefuseUnless(
            repair.Act != RepairAct.Skip || port is not null && !Definition.Map.From(token!.Node, port).IsEmpty,
            Refusal.ForField(
                "to",
                "unknown-outcome",
                new("Đề nghị chọn một kết quả của bước này.", "Choose an outcome for this step.")
            )
        );
        Run.WorkItems.CloseAllOf(token!, repair.Reason);
        Emit(new TokenRepaired(token!.Id, repair.Act, port ?? repair.To, repair.Reason));
        var repaired = State.Tokens[token.Id];
        switch (repair.Act)
        {
            case RepairAct.Retry:
                Run.Retry(repaired);
                break;
            case RepairAct.Skip:
                Run.Leave(repaired, port!, repaired.From);
                break;
            case RepairAct.Move:
                Run.GoBack(repaired, repair.To!, repaired.From, null);
                break;
        }
        Run.Settle();
        return Accept(Nothing);
    }
}
