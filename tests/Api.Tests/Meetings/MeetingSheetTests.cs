using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;

namespace Procedures.Api.Tests.Meetings;

/// <summary>The January meeting of a cell, entered on 5-1-2026.</summary>
[Collection<WithShippedProcedures>]
public sealed class MeetingSheetTests(AHost host)
{
    private static readonly string Secretary = TheRecords.SecretaryOf(25);

    [Fact]
    public async Task A_meeting_is_entered_once_by_whoever_is_first_and_counts_in_the_figures()
    {
        var secretary = await host.AsAsync(Secretary);
        var january = (await secretary.GetAsync("/api/cases?procedure=cell-meeting").JsonAsync()).Items().Single();
        var opened = await secretary.GetAsync($"/api/cases/{january.Text("id")}").JsonAsync();
        (await FiguresAsync(secretary)).GetProperty("held").GetProperty("part").GetInt32().ShouldBe(0);
        var item = await secretary.GetAsync($"/api/work-items/{ACase.FirstItem(opened)}").JsonAsync();
        item.GetProperty("sheet").GetProperty("part").Text("id").ShouldBe("hold");
        opened.Items("openWorkItems")[0].Text("part").ShouldBe("Kết quả buổi họp");
        var inboxRow = (await secretary.GetAsync("/api/work-items?box=mine&q=ket+qua+buoi+hop").JsonAsync())
            .Items()
            .Single(row => row.GetProperty("case").Text("id") == january.Text("id"));
        inboxRow.Text("part").ShouldBe("Kết quả buổi họp");

        var withoutRollCall = await secretary.CompleteAsync(item, Sheet(item), null);
        (await withoutRollCall.Content.ReadAsStringAsync()).ShouldContain("Chưa điểm danh");
        var result = Sheet(item);
        result["rest"] = "present";
        var voters = item.GetProperty("sheet").Items("numbers").Single(number => number.Text("id") == "summoned");
        result["motions"] = new JsonArray(
            new JsonObject
            {
                ["motion"] = "resolution",
                ["for"] = voters.GetProperty("value").GetInt32() - 13,
                ["against"] = 13,
            }
        );
        // the first outcome there is, which README's script takes, holds the meeting
        var first = item.Items("outcomes")[0].Text("id");
        var both = await Task.WhenAll(
            secretary.CompleteAsync(item, (JsonObject)result.DeepClone(), null),
            secretary.CompleteAsync(item, result, first)
        );
        both.Count(answer => answer.IsSuccessStatusCode).ShouldBe(1);

        var figures = await FiguresAsync(secretary);
        (
            figures.GetProperty("held").GetProperty("part").GetInt32(),
            figures.GetProperty("held").GetProperty("whole").GetInt32()
        ).ShouldBe((1, 1));
        var vote = (await secretary.GetAsync($"/api/cases/{january.Text("id")}").JsonAsync()).Items("votes").Single();
        vote.Text("words").ShouldMatch("không đạt .* 13 không tán thành");
    }

    [Fact]
    public async Task An_optional_answer_that_was_ticked_can_be_emptied()
    {
        var secretary = await host.AsAsync(Secretary);
        var opened = await secretary
            .PostAsJsonAsync("/api/cases", new { procedure = "proposal", organisation = 25 })
            .JsonAsync();
        var page = await host.ScreenAsync(Secretary, $"/work-items/{ACase.FirstItem(opened)}");
        page.Type("f.accuses", "true");
        await page.ActAsync("draft");
        page.ValuesOf("f.accuses").ShouldBe(["true"]);

        page.Find("[type=radio][name='f.accuses'][value='']").ShouldNotBeNull();
        page.Type("f.accuses", "");
        await page.ActAsync("draft");

        page.ValuesOf("f.accuses").ShouldBeEmpty();
    }

    /// <summary>The form's prefilled values, plus the length of the meeting.</summary>
    private static JsonObject Sheet(JsonElement item)
    {
        var data = new JsonObject { ["length"] = "90" };
        foreach (var field in item.GetProperty("form").Items("fields"))
            if (field.TryGetProperty("value", out var value) && value.ValueKind != JsonValueKind.Null)
                data[field.Text("id")] = JsonNode.Parse(value.GetRawText());
        return data;
    }

    private static async Task<JsonElement> FiguresAsync(HttpClient client) =>
        (await client.GetAsync("/api/meetings/figures?year=2026").JsonAsync())
            .Items("periods")
            .Single(period => period.Text("period") == "2026-01");
}
