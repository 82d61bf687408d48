using System.Text.Json;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>How a committee takes a vote other than alone: in writing, or on the agenda of a sitting.</summary>
internal static class SittingActs
{
    public static readonly Act[] All =
    [
        new("ask-in-writing", 12, AskAsync, @case => WorkActs.HasWork(@case) && @case.Circle is null)
        {
            AtStep = step => step is Vote && step.Who.All(who => who.Of != "cell"),
        },
        new(
            "answer-in-writing",
            25,
            turn =>
                AnswerAsync(
                    turn,
                    turn.Dice.Between(1, 6),
                    turn.Dice.Chance(90)
                        ? WrittenRound.Agree
                        : turn.Dice.OneOf(WrittenRound.Disagree, WrittenRound.Discuss)
                ),
            IsAsked
        ),
        new("stop-asking", 1, StopAsync, IsAsked),
        new("meet-and-vote", 20, MeetAndVoteAsync, WorkActs.HasWork)
        {
            AtStep = step => step is Meeting { TakesVotes: true },
        },
        new("open-sitting", 3, turn => OpeningActs.OpenAsync(turn, "committee-sitting")),
        new("add-to-agenda", 8, AddItemsAsync, @case => @case is { Procedure: "committee-sitting", IsClosed: false }),
    ];

    public static async Task<Reply> AskAsync(Turn turn)
    {
        var item = turn.Item(open => turn.Definition.Step(open.Step) is Vote);
        var holder = turn.Staff.HolderOf(item);
        var form = item is null ? null : await StepForm.OpenAsync(turn, item, holder);
        var committee = item?.Assignees.FirstOrDefault()?.Organisation ?? turn.Case.Organisation;
        var secretary = turn.Staff.Nearest(committee, Roles.CommitteeSecretary);
        // the asker cannot be the second person too
        if (form?.Data[VoteSheetFields.SecondPerson]?.ToString() == $"{secretary}")
            form.Data[VoteSheetFields.SecondPerson] = turn.Staff.Nearest(committee, Roles.Teller).Value;

        var view = await turn.GetAsync(secretary, turn.PathOf(item));
        var reply = await turn.PostAsync(secretary, $"{turn.PathOf(item)}/written", new { data = form?.Data });
        if (view.IsDone && view.Json.GetProperty("mayAskInWriting").GetBoolean())
            turn.ShouldAccept(reply, "asking in writing");
        return reply;
    }

    /// <summary>Some members who have not answered do so. The assignee answers for those who cannot sign in.</summary>
    public static async Task<Reply> AnswerAsync(Turn turn, int count, string answer)
    {
        var item = turn.Item(open => open.InWriting is not null);
        var silent = item?.InWriting?.Members.Where(member => member.Answer is null).Select(member => member.Person)
            ?? [];
        Reply reply = null!;
        foreach (var member in silent.Take(count).DefaultIfEmpty())
        {
            var by = turn.Staff.CanSignIn(member) ? member : KeeperOf(turn, item);
            reply = await turn.PostAsync(
                by,
                $"{turn.PathOf(item)}/written/answer",
                new { answer, member = member.Value }
            );
        }
        return reply;
    }

    public static async Task<Reply> AddItemsAsync(Turn turn)
    {
        var waiting = await turn.GetAsync(turn.Handler, $"{turn.CasePath}/agenda/waiting");
        var items = waiting.Rows().Concat(waiting.Rows("restricted")).Select(vote => vote.Text("id")).Take(3).ToArray();
        return await turn.PostAsync(turn.Handler, $"{turn.CasePath}/agenda", new { items, reason = Turn.Reason });
    }

    /// <summary>A cell's meeting votes on a motion of its own, and on the cases that wait for the cell.</summary>
    public static async Task MeetAndVoteAsync(Turn turn)
    {
        if (
            turn.Item() is not { } item
            || await StepForm.OpenAsync(turn, item, turn.Staff.HolderOf(item)) is not { } form
        )
            return;
        if (form.Fields.Any(field => field.Text("id") == MeetingFields.OwnMotions))
        {
            var voters = form
                .View.GetProperty("sheet")
                .Items("numbers")
                .FirstOrDefault(number => number.Text("id") == "summoned");
            var all = voters.ValueKind == JsonValueKind.Object ? voters.GetProperty("value").GetInt32() : 0;
            var against = turn.Dice.OneOf(0, 1, all);
            var votes =
                from other in turn.Desk.Cases.Open
                where other.Organisation == turn.Case.Organisation && other.Circle is null
                from work in other.WorkItems.Values
                where
                    work.Pending is null
                    && turn.About(other.Id).Definition.Step(work.Step) is Vote { Body.IsCell: true }
                select new
                {
                    item = turn.About(other.Id).KeyOf(work),
                    way = ItemTreatments.Separate,
                    form = "member-card",
                    @for = all - against,
                    against,
                };
            form.Data[SittingFields.Items] = JsonSerializer.SerializeToNode(votes);
            form.Data[MeetingFields.OwnMotions] = JsonSerializer.SerializeToNode(
                new[]
                {
                    new
                    {
                        wording = Turn.Reason,
                        @for = against,
                        against = all - against,
                    },
                }
            );
            form.Data[MeetingFields.SecondPerson] = turn.Staff.Nearest(turn.Case.Organisation, Roles.CellDeputy).Value;
        }
        await turn.PostAsync(form.Holder, $"{form.Path}/complete", form.Body);
    }

    private static bool IsAsked(CaseState @case) => @case.WorkItems.Values.Any(item => item.InWriting is not null);

    private static PersonId KeeperOf(Turn turn, WorkItem? item) =>
        turn.Staff.FirstOrAdministrator(item?.InWriting?.Holders.Select(holder => holder.Person) ?? []);

    private static Task<Reply> StopAsync(Turn turn)
    {
        var item = turn.Item(open => open.InWriting is not null);
        return turn.PostAsync(KeeperOf(turn, item), $"{turn.PathOf(item)}/written/stop", new { reason = Turn.Reason });
    }
}
