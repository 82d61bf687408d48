using Procedures.Definitions;
using Procedures.Organisations;

namespace Procedures.Running;

/// <summary>
/// Updates a case when the register changes for the subject: a death, an undone death, or a merge of duplicate entries.
/// </summary>
internal sealed class SubjectChanges(Run run) : RunPart(run)
{
    private const string DiedReason = "Sổ đảng viên ghi đồng chí đã từ trần.";

    internal Decision SyncDeathWithRegister()
    {
        if (Concerned is null)
            return Accept(Nothing);
        if (!State.IsClosed && HasMissedDeath())
            return HandleDeath();
        if (!IsDead && NoteOfDeath() is { } note)
            return UndoDeath(note.Number);
        return Accept(Nothing);
    }

    /// <summary>Whether the register has the subject's death, and the case has not recorded it.</summary>
    internal bool HasMissedDeath() => IsDead && NoteOfDeath() is null && !HasNotedDeathItself;

    private bool IsDead => Concerned is { } person && Facts.Member(person, Today)?.State == MemberStates.Deceased;

    /// <summary>The entry that recorded the death in the case; null if there is none, or if it was undone.</summary>
    private CaseEntry? NoteOfDeath()
    {
        var lastNote = Facts.History().LastOrDefault(entry => entry.Events.OfKind<DeathNoted>().Any());
        return lastNote?.Events.OfKind<DeathNoted>() is [{ IsUndone: false }] ? lastNote : null;
    }

    private bool HasNotedDeathItself =>
        Run.EventsSince(1)
            .OfType<RegisterChanged>()
            .SelectMany(change => change.Effects)
            .Any(effect => effect is MembershipEnded { State: MemberStates.Deceased, Of: null });

    /// <summary>
    /// Handles the subject's death. The workflow may say what follows. Otherwise a restricted case is suspended for
    /// its handlers to decide, because it may have to continue. Any other case ends.
    /// </summary>
    private Decision HandleDeath()
    {
        Emit(new DeathNoted(IsUndone: false));
        var isRunning = State.Status == CaseStatus.Running;
        if (
            isRunning
            && Definition.Interrupts.FirstOrDefault(interrupt => interrupt.ByRegister && Run.Interrupts.Fits(interrupt))
                is { } onDeath
        )
            return Run.Interrupts.Raise(
                new RaiseInterrupt(onDeath.Id, DiedReason, Today)
                {
                    By = By,
                    Data = JsonSerializer.SerializeToElement(new { ground = "gone" }),
                }
            );
        if (!State.Class.IsNeedToKnow())
        {
            Run.Finish(CaseEnds.SubjectDied, withdrawn: true);
            return Accept(Nothing);
        }
        if (isRunning)
            Run.Suspensions.Halt(DiedReason, Today, null, byWorkflow: false);
        Run.Notices.NotifyHandlers(
            DeathNoted.Name,
            new($"{State.Subject.Name} đã từ trần", $"{State.Subject.Name} has died"),
            new(
                "Hồ sơ tạm dừng. Đề nghị giải quyết tiếp để kết thúc hồ sơ theo quy trình.",
                "The case is suspended. Resume it to close it through its workflow."
            )
        );
        return Accept(Nothing);
    }

    /// <summary>
    /// Handles a death that was recorded by mistake. If people have acted since, their work stays. Otherwise the case
    /// returns to its earlier state.
    /// </summary>
    private Decision UndoDeath(int deathEntry)
    {
        const string Reason = "Việc từ trần đã ghi nhầm.";
        Emit(new DeathNoted(IsUndone: true));
        if (
            Run.EventsSince(deathEntry + 1)
                .Any(@event =>
                    @event is CaseResumed or WorkItemCompleted or InterruptRaised or CaseFinished or CaseMigrated
                )
        )
            return Accept(Nothing);
        Run.Undoing.Rewind(null, deathEntry, Reason, item => item);
        return Run.Rerouting.RerouteWork(new RerouteWork(Reason) { By = By });
    }

    /// <summary>
    /// Points the case to the register entry that is kept. A sub-case leaves its campaign instead, because the kept
    /// entry is counted by its own case.
    /// </summary>
    internal Decision JoinSubject(JoinSubject join)
    {
        if (State.Parent is not null)
            return State.IsClosed
                ? Accept(Nothing)
                : Run.Campaigns.LeaveScope(
                    new LeaveScope("Mục này trùng với mục khác trong sổ đảng viên.") { By = By }
                );
        if (Concerned == join.Person || Facts.Member(join.Person, Today) is not { } member)
            return Accept(Nothing);
        Emit(new SubjectJoined(member.Id, member.Name));
        if (State.IsClosed)
            return Accept(Nothing);
        var isNewcomer =
            State.Subject.Kind == Subject.Applicant && !MemberStates.IsMember(State.Subject.Facts.State ?? "");
        if (isNewcomer && member.IsMember && State.Status == CaseStatus.Running)
            SuspendForExistingMember();
        return Run.Rerouting.RerouteWork(new RerouteWork("Gộp hai mục của cùng một người.") { By = By });
    }

    /// <summary>
    /// The applicant has turned out to be a member. The handlers decide whether to withdraw the case, before it admits them again.
    /// </summary>
    private void SuspendForExistingMember()
    {
        var name = State.Subject.Name;
        var reason = new Text(
            $"{name} đã là đảng viên theo sổ đảng viên",
            $"{name} is already listed as a member in the register"
        );
        Run.Suspensions.Halt($"{reason.Vi}.", Today, null, byWorkflow: false);
        Run.Notices.NotifyHandlers(
            "subject-joined",
            reason,
            new(
                "Hồ sơ tạm dừng. Nếu hồ sơ không còn cần thiết, đề nghị rút hồ sơ.",
                "The case is suspended. Withdraw it if it is no longer needed."
            )
        );
    }
}
