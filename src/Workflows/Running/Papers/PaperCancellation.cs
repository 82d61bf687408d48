using Procedures.Definitions;

namespace Procedures.Running;

/// <summary>A numbered paper that has not left the office is cancelled: its number stays taken, and the step that issued it is due again.</summary>
internal sealed class PaperCancellation(Run run) : RunPart(run)
{
    private static readonly Refusal PaperIsOut = new(
        "paper-is-out",
        "Văn bản đã đi hoặc đã có việc làm theo nên không hủy được. Đề nghị ban hành văn bản mới để bãi bỏ.",
        "This paper has already been sent or acted on. Issue a new paper to revoke it."
    );

    private static readonly Refusal IssuedWithOthers = new(
        "paper-of-many",
        "Văn bản này ban hành cùng văn bản khác trong một bước. Đề nghị trả lại bước đó trong hồ sơ.",
        "This paper was issued together with others. Return that step in the case."
    );

    internal Decision CancelPaper(CancelPaper cancel)
    {
        RequireReason(cancel.Reason);
        var paper = State.Papers.LastOrDefault(numbered => numbered.Matches(cancel.Code, cancel.Number, cancel.Date));
        RefuseUnless(paper is { Lapsed: false }, Refusal.AlreadyDone);
        RefuseUnless(
            !State.IsClosed
                && State.Visits.TryGetValue(paper!.Step, out var issuingVisit)
                && !issuingVisit.Lapsed
                && State.Visits.Values.All(visit => visit.Number <= issuingVisit.Number)
                && Facts.StaysInside(issuingVisit.Number),
            PaperIsOut
        );
        var step = Definition.Step(paper!.Step);
        RefuseUnless(
            step.Issues is { List: false }
                && State.Papers.Count(other => other.Code == paper.Code && !other.Lapsed) == 1,
            IssuedWithOthers
        );
        RefuseUnless(
            State.Tokens.Values.Where(token => token.From == step.Id && token.Host is null).ToArray() is [_],
            PaperIsOut
        );
        var nextToken = State.Tokens.Values.Single(token => token.From == step.Id && token.Host is null);
        Run.WorkItems.CloseAllOf(nextToken, cancel.Reason);
        var from = State.Visits[step.Id].From;
        Run.Lapse([paper.Code], [step.Id], $"Hủy số {paper.Number}: {cancel.Reason.Trim()}");
        Run.GoBack(
            State.Tokens[nextToken.Id],
            step.Id,
            from,
            new Returned(step.Id, By.Name, cancel.Reason.Trim(), Now)
        );
        Run.Settle();
        return Accept(Nothing);
    }

    /// <summary>
    /// Whether an entry affected only its own case: it changed neither the register nor another case, and notified nobody outside.
    /// </summary>
    internal static bool AffectsOnlyItsCase(CaseEntry entry) =>
        !entry.Events.Any(@event =>
            @event
                is RegisterChanged
                    or NoticeSent
                    or DataSent
                    or MeetingCalled
                    or OtherOpened
                    or CampaignLaunched
                    or PapersHandedOver
                    or CaseMoved
                    or CaseFinished
        );
}
