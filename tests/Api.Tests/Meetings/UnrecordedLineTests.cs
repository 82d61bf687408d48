using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Application.Cases.Choosing;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Meetings;

/// <summary>The topic of the quarter is ticked on the agenda of January's meeting, without the answer that it asks for.</summary>
[Collection<WithShippedProcedures>]
public sealed class UnrecordedLineTests(AHost host)
{
    private static readonly string Secretary = TheRecords.SecretaryOf(30);

    [Fact]
    public async Task A_line_that_cannot_be_recorded_with_its_meeting_is_reported_and_stays_open()
    {
        var secretary = await host.AsAsync(Secretary);
        var choose = await FirstItemAsync(secretary, "thematic-meeting");
        var writer = choose
            .GetProperty("form")
            .Items("fields")
            .Single(field => field.Text("id") == "writer")
            .Items("options")[0]
            .Text("id");
        await secretary
            .CompleteAsync(
                choose,
                new JsonObject
                {
                    ["topic"] = "Học tập, làm theo Bác",
                    ["month"] = "0",
                    ["writer"] = int.Parse(writer),
                },
                "done"
            )
            .JsonAsync();
        var meeting = await FirstItemAsync(secretary, "cell-meeting");
        var line = meeting.Items("lines").ShouldHaveSingleItem();
        var typed = new JsonObject
        {
            ["length"] = "90",
            ["way"] = "in-person",
            ["rest"] = "present",
            ["allInFavour"] = true,
            ["lines"] = new JsonArray(new JsonObject { ["item"] = line.Text("item"), ["done"] = true }),
        };
        foreach (
            var field in meeting
                .GetProperty("form")
                .Items("fields")
                .Where(field => field.Text("id") is "meetingDate" or "chair" or "minutesTaker")
        )
            typed[field.Text("id")] = JsonNode.Parse(field.GetProperty("value").GetRawText());

        var answer = await secretary.CompleteAsync(meeting, typed, null).JsonAsync();

        answer.Text("outcome").ShouldBe("held");
        var unrecorded = answer.Items("unrecorded").ShouldHaveSingleItem();
        (unrecorded.Text("workItem"), unrecorded.Text("item")).ShouldBe((line.Text("id"), line.Text("item")));
        unrecorded.Text("reason").ShouldNotBeEmpty();
        (await FirstItemAsync(secretary, "thematic-meeting")).Text("id").ShouldBe(line.Text("id"));

        WorkItemKey.TryParse(line.Text("id"), out var key).ShouldBeTrue();
        var browser = await PortalSession.SignInAsync(host, Secretary);
        var page = WebUtility.HtmlDecode(
            await browser.GetAsync(
                $"/cases/{answer.GetProperty("case").Text("id")}?done=completed&unrecorded={PickedItems.Write([key])}"
            )
        );
        page.ShouldContain("chưa ghi được cùng cuộc họp");
        page.ShouldContain($"href=\"/work-items/{key}\"");
    }

    private static async Task<JsonElement> FirstItemAsync(HttpClient client, string procedure)
    {
        var listed = (await client.GetAsync($"/api/cases?procedure={procedure}").JsonAsync()).Items().Single();
        var @case = await client.GetAsync($"/api/cases/{listed.Text("id")}").JsonAsync();
        return await client.GetAsync($"/api/work-items/{ACase.FirstItem(@case)}").JsonAsync();
    }
}
