using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Organisations;
using Procedures.Requests;
using static Procedures.Api.Tests.Cases.Requests.ARequest;

namespace Procedures.Api.Tests.Cases.Requests;

/// <summary>What the passing of time does to a request.</summary>
[Trait("group", "slow")]
public sealed class RequestClockTests
{
    [Fact]
    public async Task A_silent_cell_is_reminded_and_its_late_answer_counts_until_the_officer_closes_the_request()
    {
        await using var host = await TimersHost.StartAsync(Monday);
        var request = await SentAsync(host);

        await host.MoveToAsync("2027-01-11T08:00");
        await request.AnswerAsync(Cell, new { q1 = 5 });

        (await request.CaseOfAsync(OtherCell)).Deadlines.Values.Single().Sent.Count.ShouldBe(2);
        (await request.AnswerOfAsync(Cell)).IsSent.ShouldBeTrue();
        await host.CompleteAsync(await request.StateAsync(), RequestSteps.Review, "done", new { }, by: CommuneOfficer);
        await request.CatchUpAsync();
        (await request.AnswersAsync())
            .Select(answer => answer.Outcome)
            .ShouldBe(["answered", "silent"], ignoreOrder: true);
    }

    [Fact]
    public async Task A_repetition_asks_the_successor_of_two_merged_cells_once()
    {
        await using var host = await TimersHost.StartAsync(Monday, register: seed =>
            seed with
            {
                Organisations = [.. seed.Organisations.Select(Merged)],
            }
        );
        var first = await SentAsync(host, Usual with { Due = "2027-01-18", Repeats = RequestRhythm.Monthly });

        await host.MoveToAsync("2027-02-04T09:00");

        var second = new ARequest(host, (await host.CasesAsync("unit-request")).Single(row => row.Id != first.Id).Id);
        await second.CatchUpAsync();
        (await second.AnswersAsync()).ShouldHaveSingleItem().Organisation.ShouldBe(Cell);

        static Organisation Merged(Organisation unit) =>
            unit.Id == OtherCell ? unit with { Dissolved = new(2027, 1, 20), Successor = Cell } : unit;
    }

    [Fact]
    public async Task A_monthly_request_is_sent_again_after_it_was_closed_and_no_more_after_it_is_stopped()
    {
        await using var host = await TimersHost.StartAsync(Monday);
        var first = await SentAsync(host, Usual with { Due = "2027-01-18", Repeats = RequestRhythm.Monthly });
        await first.RaiseAsync(RequestSteps.Close);

        await host.MoveToAsync("2027-02-04T09:00");

        var second = new ARequest(host, (await host.CasesAsync("unit-request")).Single(row => row.Id != first.Id).Id);
        await second.CatchUpAsync();
        (await first.StateAsync()).Outcome.ShouldBe("closed");
        (await second.CaseOfAsync(Cell)).Deadlines.Values.Single().Due.ShouldBe(new DateOnly(2027, 2, 18));
        await second.RaiseAsync(RequestSteps.StopRepeating);
        await host.MoveToAsync("2027-03-05T08:00");
        (await host.CasesAsync("unit-request")).Length.ShouldBe(2);
        (await second.CaseOfAsync(Cell)).IsClosed.ShouldBeFalse();
    }
}
