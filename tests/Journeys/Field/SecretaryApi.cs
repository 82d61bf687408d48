using System.Text.Json;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Field;

/// <summary>Reads and prepares one secretary's work over the API, bypassing the phone.</summary>
internal sealed class SecretaryApi(string url, string secretary) : IDisposable
{
    public DemoApi Api { get; } = new(url, secretary);

    /// <summary>Returns the id of the new case's first work item.</summary>
    public async Task<string> StartAsync(string procedure, string applicant) =>
        (await Api.NextTaskAsync(await Api.StartApplicantCaseAsync(procedure, applicant, secretary)))!.Value.Item;

    public async Task<string> MeetingAsync()
    {
        var inbox = (await Api.ReadAsync("/api/work-items")).GetProperty("items").EnumerateArray();
        var meeting = inbox.First(row =>
            row.GetProperty("case").GetProperty("procedure").GetString() == "cell-meeting"
        );
        return meeting.GetProperty("id").GetString()!;
    }

    public async Task<bool> IsDoneAsync(string item) =>
        (await Api.ReadAsync($"/api/work-items/{item}")).GetProperty("state").GetString() == "done";

    /// <summary>Returns a field's value from the draft or from the submitted form.</summary>
    public async Task<JsonElement> ValueAsync(string item, string field)
    {
        var fields = (await Api.ReadAsync($"/api/work-items/{item}")).GetProperty("form").GetProperty("fields");
        return fields
            .EnumerateArray()
            .Single(formField => formField.GetProperty("id").GetString() == field)
            .GetProperty("value");
    }

    public async Task<int> CountScansAsync(string item)
    {
        var line = (await Api.CaseAsync(item.Split('-')[0])).GetProperty("dossier")[0];
        return line.TryGetProperty("scans", out var scans) && scans.ValueKind == JsonValueKind.Array
            ? scans.GetArrayLength()
            : 0;
    }

    public void Dispose() => Api.Dispose();
}
