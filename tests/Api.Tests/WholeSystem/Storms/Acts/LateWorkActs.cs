using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Organisations;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>Leaders follow up or reassign overdue tasks, and the assignees answer.</summary>
internal static class LateWorkActs
{
    public static readonly Act[] All =
    [
        new("urge", 2, FollowUpAsync),
        new("urge-figure", 1, FollowUpFigureAsync),
        new("hand-over-late-work", 1, HandOverAsync),
    ];

    private static async Task FollowUpAsync(Turn turn)
    {
        var unit = turn.AnyCommittee;
        var leader = turn.Dice.OneOf(turn.Staff.Approver, turn.Staff.Nearest(unit, Roles.CommitteeSecretary));
        // a follow-up of one case also reaches tasks that are not due yet
        var address =
            turn.Dice.Chance(30) && turn.Dice.Pick(turn.Desk.Cases.Open) is { } open
                ? $"/api/late/urge?case={open.Id}"
                : $"/api/late/urge?organisation={unit}&holders={turn.Dice.Chance(30)}";
        var receiver = turn.Dice.Pick(await NotYetFollowedUpAsync(turn, leader, address));

        var followUp = new
        {
            people = new[] { receiver ?? 0 },
            message = Turn.Reason,
            asks = "new-day",
        };
        var reply = await turn.PostAsync(leader, address, followUp);

        var recipient = receiver is { } person ? turn.Staff.FirstOrAdministrator([new(person)]) : leader;
        var promise = new { promisedDay = $"{turn.Today.AddDays(turn.Dice.Between(0, 10)):O}" };
        var answer = await turn.PostAsync(recipient, $"/api/urgings/{turn.Today:O}/answer", promise);
        if (receiver is null)
            return;
        turn.ShouldAccept(reply, "to urge");
        if (recipient.Value == receiver)
            turn.ShouldAccept(answer, "to answer an urging");
    }

    private static async Task FollowUpFigureAsync(Turn turn)
    {
        var leader = turn.Staff.Approver;
        var address = $"/api/units/{turn.AnyCommittee}/urge";
        var preview = await turn.GetAsync(leader, address);
        var receivers = preview.Rows("receivers").Where(receiver => !receiver.GetProperty("isUrgedToday").GetBoolean());
        var person = turn.Dice.Pick(receivers.Select(receiver => (int?)receiver.Id("person")));
        var figures = preview.Rows("figures").Select(figure => figure.Text("id"));

        var reply = await turn.PostAsync(
            leader,
            address,
            new
            {
                figures,
                person,
                message = Turn.Reason,
                asks = "reason",
            }
        );

        if (person is not null)
            turn.ShouldAccept(reply, "to follow up a figure");
    }

    private static async Task HandOverAsync(Turn turn)
    {
        var leader = turn.Staff.Approver;
        var holder = turn.Dice.Pick(await NotYetFollowedUpAsync(turn, leader, "/api/late/urge?holders=true"));
        var address = $"/api/late/hand-over?holder={holder ?? 0}";
        var receivers = (await turn.GetAsync(leader, address)).Rows("receivers");
        var to = turn.Dice.Pick(receivers.Select(receiver => receiver.Id("id")));

        await turn.PostAsync(leader, address, new { to, reason = Turn.Reason });
    }

    private static async Task<IEnumerable<int?>> NotYetFollowedUpAsync(Turn turn, PersonId leader, string preview) =>
        from receiver in (await turn.GetAsync(leader, preview)).Rows("receivers")
        let holder = receiver.GetProperty("holder")
        where !holder.GetProperty("isUrgedToday").GetBoolean()
        select (int?)holder.Id("person");
}
