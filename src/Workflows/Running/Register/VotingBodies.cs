using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Steps;
using Procedures.Votes;

namespace Procedures.Running;

/// <summary>Finds a voting body on a day: its organisation, the members who count, and the threshold that its votes must reach.</summary>
internal sealed class VotingBodies(Run run) : RunPart(run)
{
    /// <summary>The base of the cell's votes on a day, without the case's subject.</summary>
    internal VoteBase CellBase(DateOnly on) => CellBase(on, Concerned);

    internal VoteBase CellBase(DateOnly on, PersonId? except) =>
        VoteBase.OfCell(
            WhoCounts.By(Rule("vote.base.cell", on)),
            Facts.Roll(State.Organisation, on),
            on,
            Attendance.Unknown,
            except
        );

    internal VoteBase BaseOf(VotingBody body, DateOnly on) =>
        body.IsCell ? CellBase(on) : VoteBase.OfCommittee(WhoCounts.Everybody, MembersOf(body, on), Concerned);

    /// <param name="by">base of a threshold: a rule, or all members of the body</param>
    /// <param name="everybody">whether the case's subject counts too</param>
    internal VoteBase BaseOf(VotingBody body, DateOnly on, string by, bool everybody)
    {
        var (organisation, kind) = Seat(body, on);
        var who = by is WhoCounts.MembersOfBody or WhoCounts.Present ? WhoCounts.Everybody : WhoCounts.By(Rule(by, on));
        var concerned = everybody ? null : Concerned;
        if (kind == VotingBody.CellMeeting)
            return VoteBase.OfCell(who, Facts.Roll(organisation, on), on, Attendance.Unknown, concerned);
        var members = MembersOf(body, on);
        // a seat does not count while its holder is suspended, either from Party activity or only from the committee
        return VoteBase.OfCommittee(
            who,
            who.WithoutSuspended
                ? members.Select(member =>
                    member with
                    {
                        Suspended =
                            Facts.Member(member.Person, on) is { Suspended: true } or { CommitteeSuspended: true },
                    }
                )
                : members,
            concerned
        );
    }

    /// <summary>Returns everybody who belongs to the body's meetings. For a cell, this includes members without a vote.</summary>
    internal ImmutableArray<RollMember> MembersOf(VotingBody body, DateOnly on)
    {
        var (organisation, kind) = Seat(body, on);
        return kind == VotingBody.CellMeeting
            ? Facts.MeetingMembers(organisation, on)
            :
            [
                .. Facts
                    .Organisations.Body(organisation, kind, on)
                    .Select(seat => new RollMember(
                        seat.Person,
                        seat.Name,
                        MemberStates.Official,
                        VotingFrom: null,
                        TemporaryElsewhere: false,
                        Exempt: false,
                        Suspended: false,
                        AwayOnBusiness: false
                    )
                    {
                        HasMail = true,
                    }),
            ];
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
