using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>
/// Who may discard a case, close it in bulk or reopen it. The engine and the pages both use these checks.
/// What happened at a secret step does not count, because a refusal would reveal it.
/// </summary>
public sealed class UndoRights(
    CaseState @case,
    IReadOnlyList<CaseEntry> history,
    Definition definition,
    OrganisationDirectory directory,
    PersonId person,
    DateOnly today
)
{
    /// <summary>Whether the case can be discarded. A sub-case cannot: it is removed from its campaign's scope instead.</summary>
    public bool IsDiscardable =>
        !@case.IsClosed && @case.Parent is null or { HasLeft: true } && definition.AllowsDiscarding;

    /// <summary>Whether the person opened the case, nobody else has acted, and no paper has a number.</summary>
    public bool IsAloneInIt =>
        history is [var first, ..]
        && first.Person == person
        && @case.Papers.All(IsSecret)
        && history.All(entry => entry.Person is null || entry.Person == person || !entry.Events.Any(IsAct));

    /// <summary>Whether discarding needs a reason. It always does after a launch, because others work in the sub-cases.</summary>
    public bool NeedsReason => !IsAloneInIt || history.Any(entry => entry.Events.OfKind<CampaignLaunched>().Any());

    public bool MayDiscard =>
        IsDiscardable && person != @case.Subject.Person && (IsAloneInIt || Oversees(since: 1, fromAbove: false));

    /// <summary>The closing in bulk by which the case is closed now; null if it is open or has ended in another way.</summary>
    public Guid? Closing => ClosingEntry?.Events.OfKind<ClosedInBulk>()[0].Closing;

    /// <summary>Whether the person is responsible for the case and for the organisation whose officer has closed it.</summary>
    public bool MayUndoClosing =>
        ClosingEntry is { } entry
        && MayClose
        && new Oversight(@case, directory, today).IsResponsible(
            person,
            [entry.Organisation ?? @case.Organisation],
            fromAbove: false
        );

    internal bool IsClosable => !@case.Class.IsNeedToKnow() && @case.Circle is null;

    internal bool MayClose => person != @case.Subject.Person && Oversees(since: 1, fromAbove: false);

    internal CaseEntry? ClosingEntry =>
        ClosingReasons.Find(@case) is null
            ? null
            : history.LastOrDefault(entry => entry.Events.OfKind<ClosedInBulk>().Any());

    /// <summary>The steps from which the person may reopen the case, in the order in which they were done.</summary>
    public IEnumerable<string> Reopenable =>
        @case
            .Visits.OrderBy(visit => visit.Value.Number)
            .Select(visit => visit.Key)
            .Where(step => RefusalToReopen(step) is null);

    public Refusal? RefusalToReopen(string step)
    {
        // the answers of a closed request have ended, and an answer is returned instead
        var isReopenable =
            definition.RequestRole is null && definition.Nodes.GetValueOrDefault(step) is HumanStep { Campaign: null };
        if (!isReopenable || @case.Visits.GetValueOrDefault(step) is not { Lapsed: false, Number: > 1 } visit)
            return Refusal.Invalid("step", "Đề nghị chọn một bước đã làm xong.", "Choose a completed step.");
        if (person == @case.Subject.Person || !Oversees(visit.Number, fromAbove: true, knowsSecrets: IsSecret(step)))
            return new(
                Refusal.NotAllowed.Code,
                "Chỉ cán bộ cấp trên của các tổ chức đã xử lý từ bước này mới mở lại được.",
                "Only an officer at a higher level than everyone who has acted since this step can reopen it."
            );
        if (
            @case.Outcome is CaseEnds.Discarded or CaseEnds.SubjectDied or PeriodEnds.OutOfScope
            || ClosingReasons.Find(@case) is not null
            || @case.Parent?.AnswersClosed is not null
        )
            return Refusal.CaseClosed;
        // the earlier state may have a token at any node, so no node may have been removed
        var hasWorkflowChanged = Migrations
            .After(visit.Number, history)
            .Any(migrated => migrated.HasChanged(step) || !migrated.Redrawn!.Value.All(definition.Nodes.ContainsKey));
        return
            hasWorkflowChanged
            || EventsSince(visit.Number).Any(@event => @event is CampaignLaunched or PapersHandedOver)
            ? new(
                "cannot-reopen",
                "Sau bước này hồ sơ đã phát động đợt, nhập vào hồ sơ khác hoặc đổi phiên bản quy trình, nên không mở lại từ đây được.",
                "The case cannot be reopened from this step, because it has since launched a campaign, been "
                    + "merged or moved to another version."
            )
            : null;
    }

    internal bool IsSecret(IssuedPaper paper) =>
        IsSecret(paper.Step)
        || (!@case.Class.IsNeedToKnow() && definition.DossierLine(paper.Code)?.Class.IsNeedToKnow() == true);

    private bool IsSecret(string step) => definition.SecretStepsIn(@case).Contains(step);

    private bool IsSecret(int workItem) =>
        EventsSince(1).OfType<WorkItemOpened>().Any(opened => opened.Item.Id == workItem && IsSecret(opened.Item.Step));

    private bool IsAct(CaseEvent @event) =>
        @event switch
        {
            WorkItemCompleted done => !IsSecret(done.Step),
            SheetEntered entered => !IsSecret(entered.WorkItem),
            SheetDisputed disputed => !IsSecret(disputed.WorkItem),
            _ => @event is InterruptRaised,
        };

    private IEnumerable<CaseEvent> EventsSince(int entry) =>
        history.Where(stored => stored.Number >= entry).SelectMany(stored => stored.Events);

    /// <summary>Whether the person is an officer responsible for the case and for all organisations that have acted since an entry.</summary>
    private bool Oversees(int since, bool fromAbove, bool knowsSecrets = false)
    {
        var handlers = EventsSince(since)
            .OfType<WorkItemCompleted>()
            .Where(done => knowsSecrets || !IsSecret(done.Step))
            .Select(done => done.Body?.Organisation ?? done.Handler ?? @case.Organisation);
        return new Oversight(@case, directory, today).IsResponsible(person, handlers, fromAbove);
    }
}
