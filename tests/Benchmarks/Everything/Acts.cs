using System.Text.Json;
using Procedures.Api.Host.Demo;
using Procedures.Benchmarks.Running;

namespace Procedures.Benchmarks.Everything;

/// <summary>The usual writes, uploads and downloads, through the API of one side. Each round works on new data.</summary>
internal sealed class Acts(Side side, PublishedProgram program) : IDisposable
{
    private const string Secretary = "bithu.thon1",
        Officer = "tochuc.xa01",
        ProvincialOfficer = "chuyenvien.tinh",
        Administrator = "quantri";

    private readonly Dictionary<string, HttpClient> clients = [];

    /// <summary>The day comes last, because it changes what the others work on.</summary>
    public static (string Name, Func<Acts, int, Task> Run)[] All { get; } =
    [
        ("case", (acts, round) => acts.WorkOnCaseAsync(round)),
        ("search", (acts, _) => acts.SearchAsync()),
        ("member", (acts, round) => acts.CorrectMemberAsync(round)),
        ("import", (acts, round) => acts.ImportAsync(round)),
        ("regulation", (acts, round) => acts.CheckRegulationsAsync(round)),
        ("excel", (acts, _) => acts.ExportAsync()),
        ("designer", (acts, _) => acts.DesignAsync()),
        ("day", (acts, _) => acts.MoveClockAsync()),
    ];

    public void Dispose()
    {
        foreach (var client in clients.Values)
            client.Dispose();
    }

    private async Task WorkOnCaseAsync(int round)
    {
        var subject = new
        {
            kind = "applicant",
            name = $"Mẫu Văn {Samples.GivenNames[round]}",
            birthDate = $"{1990 + round}-01-01",
        };
        var admission = new
        {
            procedure = "admission",
            organisation = DemoProvince.MainCell.Value,
            subject,
            data = new { },
        };
        var opened = await TimeAsync("open an admission", Secretary, api => api.SubmitAsync("/api/cases", admission));
        var address = $"/api/cases/{opened.Text("id")}";
        var scan = Samples.Scan(1_000_000 + round);
        await TimeAsync("upload a scan of 1 MB", Secretary, api => api.UploadAsync("/api/files?name=don.pdf", scan));
        await TimeAsync("comment on a case", Secretary, api =>
            api.SubmitAsync($"{address}/comment", new { text = "Đã nhận đơn." })
        );
        await TimeAsync("withdraw a case", Secretary, api =>
            api.SubmitAsync($"{address}/withdraw", new { reason = "Người xin vào Đảng đã chuyển đi." })
        );
    }

    private async Task SearchAsync()
    {
        foreach (var list in new[] { "members", "work-items" })
            await TimeAsync($"search {list}", ProvincialOfficer, api =>
                api.SubmitAsync($"/api/{list}/search", new { q = "Nguyễn Văn" })
            );
    }

    private async Task CorrectMemberAsync(int round)
    {
        var members = await (await ClientAsync(Officer)).ReadAsync(
            $"/api/members?organisation={DemoProvince.MainCell}"
        );
        var correction = new { memberNumber = $"99{round:0000}-THU", reason = "Ghi nhầm số lý lịch" };
        var member = members.GetProperty("items")[round].Text("id");
        await TimeAsync("change a member's number", Officer, api =>
            api.SubmitAsync($"/api/members/{member}/correct", correction)
        );
    }

    private async Task ImportAsync(int round)
    {
        var cell = await (await ClientAsync(Officer)).ReadAsync($"/api/organisations/{DemoProvince.MainCell}");
        var file = Samples.Members(rows: 20, cell.Text("code"), round);
        var preview = await TimeAsync("preview an import of 20 rows", Officer, api => api.PreviewMembersAsync(file));
        await TimeAsync("confirm an import of 20 rows", Officer, api =>
            api.SubmitAsync(
                $"/api/imports/{preview.Text("number")}/confirm",
                new { version = preview.GetProperty("version") }
            )
        );
    }

    private async Task CheckRegulationsAsync(int round)
    {
        foreach (var (pages, isNumbered) in new[] { (50, true), (60, false), (240, false) })
        {
            var name = $"a regulation of {pages} pages{(isNumbered ? "" : " without numbers")}";
            var file = Samples.Regulation(pages, isNumbered);
            var text = await TimeAsync($"upload {name}", Administrator, api =>
                api.CompareRegulationAsync(file, 10 * pages + round)
            );
            var address = $"/api/regulations/{text.Text("id")}";
            await TimeAsync($"open {name} again", Administrator, api => api.ReadAsync(address));
            await clients[Administrator].CallAsync(HttpMethod.Delete, address, content: null);
        }
    }

    private async Task ExportAsync()
    {
        foreach (var list in new[] { "members", "cases" })
            await TimeAsync($"all {list} in Excel", ProvincialOfficer, api =>
                api.SubmitAsync($"/api/lists/{list}/excel", new { filter = new { }, purpose = "Đo tốc độ" })
            );
        await TimeAsync("the statistical forms in Excel", ProvincialOfficer, api =>
            api.SubmitAsync("/api/figures/forms/excel", new { period = "2026-H1" })
        );
    }

    private async Task DesignAsync()
    {
        var file = await File.ReadAllBytesAsync(Path.Combine(side.Folder, "workflows", "admission", "workflow.json"));
        var draft = new { definition = JsonElement.Parse(file) };
        await TimeAsync("check the admission", Administrator, api => api.SubmitAsync("/api/designer/checks", draft));
    }

    private Task<JsonElement> MoveClockAsync() =>
        TimeAsync("a day forward", Administrator, api =>
            api.SubmitAsync("/api/simulation/clock", new { advance = "P1D" })
        );

    private async Task<JsonElement> TimeAsync(string name, string userName, Func<HttpClient, Task<JsonElement>> act)
    {
        var client = await ClientAsync(userName);
        return await side.TimeAsync(name, userName, () => act(client));
    }

    private async Task<HttpClient> ClientAsync(string userName) =>
        clients.GetValueOrDefault(userName) ?? (clients[userName] = await program.ClientAsync(userName));
}
