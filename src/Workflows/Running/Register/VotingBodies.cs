using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Steps;
using Procedures.Votes;

namespace Procedures.Running;

/// <summary>Finds a voting body on a day: its organisation, the members who count, and the threshold that its votes must reach.</summary>
internal sealed class VotingBodies(Run run) : RunPart(run)
{
    /// <summary>The base of the cell's votes on a day, while nobody knows who came.</summary>
    internal VoteBase CellBase(DateOnly on) => CellBase(on, Concerned);

    internal VoteBase CellBase(DateOnly on, PersonId? except) =>
        CellBase(State.Organisation, on, Attendance.Unknown, except);

    private VoteBase CellBase(OrganisationId cell, DateOnly on, Attendance attendance, PersonId? except) =>
        VoteBase.ForCell(WhoCounts.By(Rule(WhoCounts.CellRule, on)), Facts.Roll(cell, on), on, attendance, except);

    /// <summary>The base of a vote for or against, by the rule for a cell or that for a committee.</summary>
    internal VoteBase BaseOf(VotingBody body, DateOnly on, Attendance attendance)
    {
        if (body.IsCell)
            return CellBase(State.Organisation, on, attendance, Concerned);
        var (organisation, kind) = Seat(body, on);
        return kind == VotingBody.CellMeeting
            ? CellBase(organisation, on, attendance, Concerned)
            : BaseOf(body, on, attendance, WhoCounts.MembersOfBody, includesSubject: false);
    }

    /// <param name="by">base of a threshold: a rule, or all members of the body</param>
    /// <param name="includesSubject">whether the case's subject counts, whatever the rule says</param>
    internal VoteBase BaseOf(VotingBody body, DateOnly on, Attendance attendance, string by, bool includesSubject)
    {
        var (organisation, kind) = Seat(body, on);
        var named = by is WhoCounts.MembersOfBody or WhoCounts.Present ? null : WhoCounts.By(Rule(by, on));
        var concerned = includesSubject ? null : Concerned;
        return kind == VotingBody.CellMeeting
            ? VoteBase.ForCell(named ?? WhoCounts.Everybody, Facts.Roll(organisation, on), on, attendance, concerned)
            : VoteBase.ForCommittee(
                named ?? CommitteeRule(on),
                WithMarks(MembersOf(body, on), on),
                attendance,
                concerned
            );
    }

    /// <summary>Rule files that were written before this rule existed count every member.</summary>
    private WhoCounts CommitteeRule(DateOnly on) =>
        Facts.Rules.TryAt(WhoCounts.CommitteeRule, on, out _, Facts.Province)
            ? WhoCounts.By(Rule(WhoCounts.CommitteeRule, on))
            : WhoCounts.Everybody;

    private IEnumerable<RollMember> WithMarks(ImmutableArray<RollMember> seats, DateOnly on)
    {
        var records = Facts.Members([.. seats.Select(seat => seat.Person)], on);
        return seats.Zip(records, (seat, record) => seat.WithMarksOf(record));
    }

    /// <summary>Returns everybody who belongs to the body's meetings. For a cell, this includes members without a vote.</summary>
    internal ImmutableArray<RollMember> MembersOf(VotingBody body, DateOnly on)
    {
        var (organisation, kind) = Seat(body, on);
        return kind == VotingBody.CellMeeting
            ? Facts.MeetingMembers(organisation, on)
            : [.. Facts.Organisations.Body(organisation, kind, on).Select(RollMember.From)];
    }

    internal Seat Seat(VotingBody body, DateOnly on)
    {
        if (body.CompetentAs is not { } part)
        {
            var at = Run.Routing.PlaceOf(body.Of ?? Places.Cell) ?? State.Organisation;
            var chosen =
                body.ChosenAt is { } step && State.Visits.TryGetValue(step, out var visit)
                    ? Value.TextAt(visit.Data, SittingFields.Body)
                    : null;
            return new(at, Facts.Organisations.ActingBody(at, chosen ?? body.Kind, on));
        }
        var table = Run.Competence.On(on);
        return part == Places.Proposer
            ? new(table.Proposer ?? table.Decider, table.ProposerBody ?? table.DeciderBody)
            : new(table.Decider, table.DeciderBody);
    }

    internal RuleValue ThresholdOf(string rule, VotingBody body, DateOnly on)
    {
        if (rule != VotingBody.OfCompetence)
            return Rule(rule, on);
        var table = Run.Competence.On(on);
        var seat = Seat(body, on);
        return Rule(
            table.RuleOf(seat.Organisation, seat.Body)
                ?? (body.CompetentAs == Places.Proposer ? table.ProposerRule : null)
                ?? table.DeciderRule,
            on
        );
    }
}
