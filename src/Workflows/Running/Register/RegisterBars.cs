using Procedures.Organisations;

namespace Procedures.Running;

/// <summary>
/// Checks what bars a person from a transfer, a post or an honour: a restricted case, or a sanction.
/// The actor learns only with whom to speak. The barring case is notified of the attempt.
/// </summary>
internal sealed class RegisterBars(Run run) : RunPart(run)
{
    /// <summary>Returns the person who is barred from this change; null if nobody is. The effects of a review case are never barred.</summary>
    internal PersonId? BarredBy(RegisterEffect effect)
    {
        if (Run.Access.IsReview)
            return null;
        var person = effect.Of ?? (effect is TreeEffect or RecordEffect { Organisation: not null } ? null : Concerned);
        return effect switch
        {
            // this also withholds the letter with which the member could leave for good
            MovedToCell
            or MovedOut
            or Marked { Mark: "transfer-pending" } when person is { } moved && IsUnderReview(moved) => moved,
            PostGiven given
                when person is { } named && (IsUnderReview(named) || IsBarredFromPosts(named, given.From)) => named,
            SeatsSet { Rows.IsDefault: false } seats => seats
                .Rows.Select(row => row.Member)
                .Where(member => !HasSeat(member, seats))
                .Cast<PersonId?>()
                .FirstOrDefault(member => IsBarredFromPosts(member!.Value, seats.From)),
            Recorded { Record: RecordKinds.Award or RecordKinds.Badge } honour
                when person is { } honoured
                    && (
                        IsUnderReview(honoured)
                        || honour.Record == RecordKinds.Badge && IsBarredFromBadge(honoured, honour.From)
                    ) => honoured,
            _ => null,
        };
    }

    private bool IsUnderReview(PersonId person) => Facts.IsUnderReview(new(person, State.Id));

    /// <summary>Whether the person may not get a post or a seat yet, after being removed from a post.</summary>
    internal bool IsBarredFromPosts(PersonId person, DateOnly on) =>
        on <= Sanctions.NoPostUntil(Run.PendingRegister.Records(RecordKinds.Sanction, person, null), Months);

    /// <summary>
    /// Whether a sanction, even a lapsed one, or an open review bars a promotion. It takes no date, because by trying other dates an
    /// officer could work out the sanction.
    /// </summary>
    internal bool IsBarredFromPromotion(PersonId person) =>
        IsUnderReview(person)
        || Today <= Sanctions.NoPromotionUntil(Run.PendingRegister.Records(RecordKinds.Sanction, person, null), Months);

    private bool IsBarredFromBadge(PersonId person, DateOnly on) =>
        on <= Sanctions.NoBadgeUntil(Run.PendingRegister.Records(RecordKinds.Sanction, person, null), Months);

    private int Months(string rule, DateOnly on) => Facts.Rules.At(rule, on, Facts.Province).Duration.Duration.Amount;

    private bool HasSeat(PersonId person, SeatsSet seats) =>
        seats.Organisation is { } place
        && Facts.Organisations.Body(place, seats.Body, seats.From.AddDays(-1)).Any(seat => seat.Person == person);

    /// <summary>Notifies the handlers that somebody outside tried to do what this case bars. They get at most one notice a day.</summary>
    internal Decision NotifyOfAttempt()
    {
        if (State.IsClosed || State.Deadlines.Values.Any(deadline => deadline.Reminder == AttemptBarred.Name))
            return Accept(Nothing);
        Run.Reminders.Schedule(Today.AddDays(1), AttemptBarred.Name, null);
        Run.Notices.NotifyHandlers(
            AttemptBarred.Name,
            new(
                $"Có thủ tục khác về {State.Subject.Name}",
                $"Another procedure was attempted for {State.Subject.Name}"
            ),
            new(
                "Có đơn vị đang làm thủ tục chuyển sinh hoạt, giao chức danh hoặc khen thưởng cho đồng chí này; thủ tục đó chưa thực hiện được và đơn vị được đề nghị trao đổi với đảng ủy cơ sở.",
                "A unit tried to transfer, appoint or give an award to this member. The action was "
                    + "blocked, and the unit was asked to contact the grassroots committee."
            )
        );
        return Accept(Nothing);
    }
}
