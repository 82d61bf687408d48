using System.Net.Http.Json;
using System.Text.Json;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Meetings;

/// <summary>A meeting's invitation is voided while its minutes are half typed.</summary>
[Trait("group", "slow")]
public sealed class VoidedPartTests(AHost host) : IClassFixture<AHost>
{
    private const string Today = "2026-01-23";
    private const string Typed = "Nhà văn hóa mới xây";

    [Fact]
    public async Task The_draft_comes_back_with_its_part_and_asks_to_be_reviewed()
    {
        var meeting = await VoidInvitationUnderADraftAsync(22);
        $"{await TaskAsync(22, meeting)}".ShouldNotContain(Typed);

        await ConveneAsync(meeting, "2026-02-22");

        var task = await TaskAsync(22, meeting);
        $"{task}".ShouldContain(Typed);
        task.GetProperty("draftIsStale").GetBoolean().ShouldBeTrue();
        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task The_draft_is_deleted_if_the_step_ends_before_its_part_is_reached()
    {
        var before = await host.CountAsync("select count(*) from drafts");
        var task = await TaskAsync(18, await VoidInvitationUnderADraftAsync(18));

        var notHeld = new
        {
            outcome = "not-held",
            data = ACase.Examples(task),
            comment = "Bão",
        };
        await host.DoAsync(TheRecords.SecretaryOf(18), $"/api/work-items/{task.Text("id")}/complete", notHeld);

        (await host.CountAsync("select count(*) from drafts")).ShouldBe(before);
    }

    private async Task<string> VoidInvitationUnderADraftAsync(int cell)
    {
        if (host.Get<CaseClock>().Today < new DateOnly(2026, 1, 23))
            await host.MoveClockAsync(Today);
        var secretary = TheRecords.SecretaryOf(cell);
        var meeting = await host.MeetingAsync(cell, "2/2026");
        await ConveneAsync(meeting, "2026-02-20");
        var task = await TaskAsync(cell, meeting);
        var address = $"/api/work-items/{task.Text("id")}";
        await (await host.AsAsync(secretary))
            .PutAsJsonAsync($"{address}/draft", new { data = new { place = Typed } })
            .JsonAsync();

        var part = task.GetProperty("sheet").Items("finished")[0].Id("entry");
        await host.DoAsync(secretary, $"{address}/void", new { part, reason = "Sai ngày" });
        return meeting;
    }

    private Task<JsonElement> ConveneAsync(string meeting, string plannedOn) =>
        host.SendAsync(
                meeting,
                new
                {
                    plannedOn,
                    time = "19h30 - 21h00",
                    invitedElsewhere = false,
                },
                Today
            )
            .JsonAsync();

    private async Task<JsonElement> TaskAsync(int cell, string meeting)
    {
        var open = (await host.CaseAsync(meeting)).Items("openWorkItems")[0];
        return await host.GetAsync(TheRecords.SecretaryOf(cell), $"/api/work-items/{open.Text("id")}");
    }
}
