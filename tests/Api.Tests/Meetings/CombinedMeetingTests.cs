using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Meetings;

/// <summary>A cell chooses its topic on 5-1-2026 and deals with it in the regular meeting of January.</summary>
[Collection<WithShippedProcedures>]
public sealed class CombinedMeetingTests(AHost host)
{
    private static readonly string Secretary = TheRecords.SecretaryOf(24);

    [Fact]
    public async Task A_thematic_meeting_is_held_with_a_tick_and_an_answer_on_the_regular_one()
    {
        var secretary = await host.AsAsync(Secretary);
        var quarter = await CaseAsync(secretary, "thematic-meeting");
        var choose = await ItemAsync(secretary, quarter);
        var writer = choose
            .GetProperty("form")
            .Items("fields")
            .Single(field => field.Text("id") == "writer")
            .Items("options")[0]
            .Text("id");
        (
            await secretary.CompleteAsync(
                choose,
                new JsonObject
                {
                    ["topic"] = "Học tập, làm theo Bác",
                    ["month"] = "0",
                    ["writer"] = int.Parse(writer),
                },
                "done"
            )
        ).StatusCode.ShouldBe(HttpStatusCode.OK);

        var regular = await ItemAsync(secretary, await CaseAsync(secretary, "cell-meeting"));
        var line = regular.Items("lines").ShouldHaveSingleItem();
        line.Text("item").ShouldStartWith("Sinh hoạt chuyên đề: ");
        line.GetProperty("asks").Text("id").ShouldBe("actions");
        var page = WebUtility.HtmlDecode(
            await (await PortalSession.SignInAsync(host, Secretary)).GetAsync($"/work-items/{regular.Text("id")}")
        );
        page.ShouldContain(line.Text("item"));
        page.ShouldContain("Việc sẽ làm theo chuyên đề");

        var absent = regular
            .GetProperty("sheet")
            .Items("rows")
            .Single(rows => rows.Text("id") == "counted")
            .Items("rows")[3]
            .GetProperty("person")
            .GetInt32();
        var result = new JsonObject
        {
            ["length"] = "90",
            ["way"] = "in-person",
            ["rest"] = "present",
            ["allInFavour"] = true,
            ["roll"] = new JsonArray(new JsonObject { ["member"] = absent, ["state"] = "absent" }),
            ["lines"] = new JsonArray(
                new JsonObject
                {
                    ["item"] = line.Text("item"),
                    ["done"] = true,
                    ["note"] = "Mỗi đảng viên giúp một hộ",
                }
            ),
        };
        foreach (
            var field in regular
                .GetProperty("form")
                .Items("fields")
                .Where(field => field.Text("id") is "meetingDate" or "chair" or "minutesTaker")
        )
            result[field.Text("id")] = JsonNode.Parse(field.GetProperty("value").GetRawText());
        (await secretary.CompleteAsync(regular, result, null)).StatusCode.ShouldBe(HttpStatusCode.OK);

        var thematic = await secretary.GetAsync($"/api/cases/{quarter}").JsonAsync();
        thematic.Items("openWorkItems").ShouldNotContain(open => open.GetProperty("step").Text("id") == "meeting");
        var history = WebUtility.HtmlDecode(await secretary.GetStringAsync($"/api/cases/{quarter}/history"));
        history.ShouldContain("dưới 120 phút", Case.Sensitive, "it lasted 90 minutes for both");
        history.ShouldContain("theo phiếu chung");
    }

    private static async Task<string> CaseAsync(HttpClient client, string procedure) =>
        (await client.GetAsync($"/api/cases?procedure={procedure}").JsonAsync()).Items().Single().Text("id");

    private static async Task<JsonElement> ItemAsync(HttpClient client, string @case) =>
        await client
            .GetAsync($"/api/work-items/{ACase.FirstItem(await client.GetAsync($"/api/cases/{@case}").JsonAsync())}")
            .JsonAsync();
}
