using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Meetings;

/// <summary>On 5-1-2026 a member of the main cell leaves for a neighbouring one, and the meeting of January is still to be entered.</summary>
[Collection<WithShippedProcedures>]
public sealed class MeetingLineTests(AHost host)
{
    private const int Member = 18,
        Neighbour = 6;

    [Fact]
    public async Task A_member_who_leaves_is_reviewed_at_the_meeting_with_one_tick()
    {
        var secretary = await host.AsAsync(host.Secretary);
        var transfer = await OpenAsync(secretary);
        var request = await secretary.GetAsync($"/api/work-items/{ACase.FirstItem(transfer)}").JsonAsync();
        await secretary
            .CompleteAsync(
                request,
                new JsonObject
                {
                    ["kind"] = "official",
                    ["ground"] = "new-job",
                    ["effectiveOn"] = "2026-01-05",
                    ["toCell"] = Neighbour,
                    ["feesPaidTo"] = "1/2026",
                },
                "accept"
            )
            .JsonAsync();

        var meetings = await secretary.GetAsync("/api/cases?procedure=cell-meeting").JsonAsync();
        var meeting = await secretary
            .GetAsync(
                $"/api/work-items/{ACase.FirstItem(await secretary.GetAsync($"/api/cases/{meetings.Items().Single().Text("id")}").JsonAsync())}"
            )
            .JsonAsync();
        var line = meeting
            .Items("lines")
            .Single(agendaLine =>
                agendaLine.Text("item").StartsWith("Tự kiểm điểm, nhận xét của chi bộ: ", StringComparison.Ordinal)
            );
        // the member shows the paper on the move: 06-HD/TW, 10.1a
        (line.Text("paper"), line.GetProperty("isAlone").GetBoolean()).ShouldBe(
            ("Quyết định hoặc văn bản cho chuyển công tác, đổi nơi cư trú", false)
        );

        var result = new JsonObject
        {
            ["length"] = "90",
            ["rest"] = "present",
            ["allInFavour"] = true,
            ["lines"] = new JsonArray(new JsonObject { ["item"] = line.Text("item"), ["done"] = true }),
        };
        foreach (var field in meeting.GetProperty("form").Items("fields"))
            if (field.TryGetProperty("value", out var value) && value.ValueKind != JsonValueKind.Null)
                result[field.Text("id")] ??= JsonNode.Parse(value.GetRawText());
        await secretary.CompleteAsync(meeting, result, null).JsonAsync();
        (await secretary.GetAsync($"/api/cases/{transfer.Text("id")}").JsonAsync())
            .Items("openWorkItems")
            .Single()
            .GetProperty("step")
            .Text("id")
            .ShouldBe("letter");
    }

    [Fact]
    public async Task A_secretary_sees_the_neighbouring_cells_at_once_and_finds_any_other_by_name()
    {
        const string Far = "Chi bộ Trạm Y tế xã Sơn Hà";
        var transfer = await OpenAsync(await host.AsAsync(host.Secretary), Member + 1);
        var address = $"/work-items/{ACase.FirstItem(transfer)}/pick?field=toCell";
        var browser = await PortalSession.SignInAsync(host, host.Secretary);
        var near = WebUtility.HtmlDecode(await browser.GetAsync(address));
        near.ShouldContain("Chi bộ thôn Tân Lập");
        near[..near.IndexOf("Chi bộ thôn Suối Đá", StringComparison.Ordinal)].ShouldNotContain(Far);
        near.ShouldNotContain("<strong>Đảng bộ");
        var found = await browser.PostAsync(address, browser.Page, "find", ("q", "tram y te"));
        WebUtility.HtmlDecode(await browser.GetAsync(found.Headers.Location!.OriginalString)).ShouldContain(Far);
    }

    private Task<JsonElement> OpenAsync(HttpClient secretary, int member = Member) =>
        secretary
            .PostAsJsonAsync(
                "/api/cases",
                new
                {
                    procedure = "transfer",
                    organisation = host.Cell,
                    subject = new { kind = "member", id = member },
                    data = new { },
                }
            )
            .JsonAsync();
}
