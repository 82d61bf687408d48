using System.Net.Http.Json;
using System.Text.Json;
using Procedures.Api.Host.Demo;
using Procedures.Benchmarks.Running;
using Procedures.Organisations;

namespace Procedures.Benchmarks.Filling;

/// <summary>Some pages exist only after an act that nobody in the demo has done.</summary>
internal static class RareStates
{
    public static async Task AddAsync(PublishedProgram demo)
    {
        using var officer = await demo.ClientAsync("tochuc.xa01");
        var absence = new { from = "2026-06-01", to = "2026-06-05" };
        (await officer.PostAsJsonAsync("/api/account/absences", absence)).EnsureSuccessStatusCode();

        using var list = new ByteArrayContent(
            "Họ và tên;Ngày sinh;Chi bộ\nLê Văn Mẫu;01/02/1980;Chi bộ thôn Bình Minh"u8.ToArray()
        );
        list.Headers.ContentType = new("application/octet-stream");
        var imports = new Uri("/api/imports?kind=members&name=list.csv", UriKind.Relative);
        (await officer.PostAsync(imports, list)).EnsureSuccessStatusCode();
        while (
            (await officer.GetFromJsonAsync<JsonElement>("/api/imports/1")).GetProperty("state").ValueEquals("reading")
        )
            await Task.Delay(50);

        // this post waits for a second person
        using var administrator = await demo.ClientAsync("quantri");
        var post = new
        {
            organisation = DemoProvince.Commune.Value,
            role = Roles.InspectionOfficer,
            from = "2026-06-01",
        };
        using var waiting = await administrator.PostAsJsonAsync("/api/users/4/posts", post);
    }
}
