using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Tests.Endpoints;

namespace Procedures.Api.Tests.Own;

/// <summary>What somebody who keeps the rules does over the API: opens the form of a thing as it holds on a day, changes some fields, and gives the document.</summary>
internal static class RuleEntries
{
    /// <summary>What the form would send, changed.</summary>
    public static async Task<JsonObject> AskedAsync(
        this HttpClient keeper,
        string thing,
        string from,
        params (string Field, JsonNode? Value)[] changes
    )
    {
        var form = await keeper.GetAsync($"/api/rules/{thing}/form?from={from}").JsonAsync();
        var typed = JsonNode.Parse(form.GetProperty("filled").GetRawText())!.AsObject();
        foreach (var (field, value) in changes)
            typed[field] = value?.DeepClone();
        return new JsonObject
        {
            ["from"] = from,
            ["typed"] = typed,
            ["state"] = "confirmed",
            ["reason"] = "Thực hiện văn bản mới",
            ["basis"] = new JsonObject
            {
                ["type"] = "Quy định",
                ["issuer"] = "Ban Chấp hành Trung ương",
                ["number"] = "300-QĐ/TW",
                ["date"] = "2026-01-02",
                ["article"] = "điểm 5",
            },
        };
    }

    public static Task<JsonElement> PreviewedAsync(this HttpClient keeper, string thing, JsonObject asked) =>
        keeper.PostAsJsonAsync($"/api/rules/{thing}/preview", asked).JsonAsync();

    public static Task<JsonElement> EnteredAsync(this HttpClient keeper, string thing, JsonObject asked) =>
        keeper.PostAsJsonAsync($"/api/rules/{thing}", asked).JsonAsync();
}
