using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Reports;

/// <summary>An office's own procedure with an amount, a choice, a date, a text and a private number.</summary>
internal sealed class APaymentProcedure(AHost host, string id)
{
    private string? versionId;

    public static async Task<APaymentProcedure> PublishAsync(AHost host, string id, Action<JsonObject>? edit = null)
    {
        var procedure = new APaymentProcedure(host, id);
        await procedure.PublishAsync(edit);
        return procedure;
    }

    public async Task PublishAsync(Action<JsonObject>? edit)
    {
        var workflow = Editing.SmallDefinition(id);
        workflow["id"] = versionId;
        workflow.Step("request")["fields"] = JsonNode.Parse(
            """
            [
              { "id": "amount", "type": "money", "vi": "Số tiền", "en": "Amount" },
              { "id": "kind", "type": "choice", "vi": "Loại", "en": "Kind", "options": [
                { "id": "sick", "vi": "Ốm đau", "en": "Illness" }, { "id": "wedding", "vi": "Cưới", "en": "Wedding" } ] },
              { "id": "day", "type": "date", "vi": "Ngày thăm", "en": "Day" },
              { "id": "note", "type": "text", "vi": "Ghi chú", "en": "Note" },
              { "id": "income", "type": "money", "vi": "Thu nhập", "en": "Income", "private": true }
            ]
            """
        );
        edit?.Invoke(workflow);
        var administrator = await host.AdministratorAsync();
        var answer = await administrator.SaveAsync(workflow, publish: true);
        if ((await answer.Content.ReadAsStringAsync()).Contains("awaits-approval", StringComparison.Ordinal))
            await host.ApproveAsync(await host.NewestRequestAsync());
        else
            await answer.JsonAsync();
        versionId = (string?)(await administrator.DefinitionAsync(id))["id"];
    }

    /// <summary>Opens a case and completes its request.</summary>
    /// <returns>the id of the case</returns>
    public async Task<string> RequestAsync(object form, int? cell = null, string born = "1990-01-01")
    {
        var organisation = cell ?? host.Cell;
        var secretary = await host.AsAsync(host.UserWith("cell-secretary", organisation));
        var subject = new
        {
            kind = "applicant",
            name = $"Người Mẫu {ACase.NextNumber()}",
            birthDate = born,
        };
        var opened = await secretary
            .PostAsJsonAsync(
                "/api/cases",
                new
                {
                    procedure = id,
                    organisation,
                    subject,
                }
            )
            .JsonAsync();
        var item = await secretary.GetAsync($"/api/work-items/{ACase.FirstItem(opened)}").JsonAsync();
        await secretary.CompleteAsync(item, JsonSerializer.SerializeToNode(form)!.AsObject(), "done").JsonAsync();
        return opened.Text("id");
    }

    public async Task<JsonElement> ReportAsync(string query = "", string user = "bithu.tinh") =>
        await (await host.AsAsync(user)).GetAsync($"/api/statistics/cases?procedure={id}&{query}").JsonAsync();

    /// <summary>Each group and then the total: "Ốm đau: 2, 1500000".</summary>
    public async Task<string[]> LinesAsync(string query = "", string user = "bithu.tinh")
    {
        var report = await ReportAsync(query, user);
        return [.. report.Items("groups").Append(report.GetProperty("total")).Select(LineOf)];
    }

    private static string LineOf(JsonElement group)
    {
        var sums = group.GetProperty("sums").EnumerateObject().Select(sum => $"{sum.Value}");
        return $"{group.Text("name")}: {string.Join(", ", sums.Prepend($"{group.GetProperty("cases")}"))}";
    }
}
