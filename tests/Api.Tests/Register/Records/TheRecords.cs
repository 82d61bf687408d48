using System.IO.Compression;
using System.Net;
using System.Text.Json;
using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Register.Records;

/// <summary>What the tests of mistakes and their corrections do in the demo, over HTTP.</summary>
internal static class TheRecords
{
    public const string Province = "chuyenvien.tinh",
        Commune = "tochuc.xa01",
        Administrator = "quantri";

    public static string SecretaryOf(int cell) => $"bithu.o{cell:00}";

    public static async Task<JsonElement> GetAsync(this AHost host, string user, string address) =>
        await (await host.AsAsync(user)).GetAsync(address).JsonAsync();

    public static async Task<HttpResponseMessage> TryAsync(this AHost host, string user, string address, object body) =>
        await (await host.AsAsync(user)).PostAsJsonAsync(address, body);

    /// <summary>Posts a request that must succeed, with a second person if it needs one. Returns its JSON, if it has any.</summary>
    public static async Task<JsonElement> DoAsync(this AHost host, string user, string address, object body)
    {
        var answer = await host.TryAsync(user, address, body);
        if (answer.StatusCode == HttpStatusCode.Conflict)
        {
            await Task.FromResult(answer).ApprovedAsync(host);
            return default;
        }
        return answer.StatusCode == HttpStatusCode.NoContent ? default : await answer.JsonAsync();
    }

    public static int Id(this JsonElement json, string name = "id") => json.GetProperty(name).GetInt32();

    public static string[] Texts(this JsonElement json, string name) =>
        [.. json.Items(name).Select(text => text.GetString()!)];

    public static Task<JsonElement> CaseAsync(this AHost host, string id, string user = Province) =>
        host.GetAsync(user, $"/api/cases/{id}");

    public static async Task<JsonElement> MemberAsync(this AHost host, int id) =>
        (await host.GetAsync(Province, $"/api/members/{id}")).GetProperty("member");

    /// <summary>Full members without a post and without a case.</summary>
    public static async Task<int[]> PlainMembersAsync(this AHost host, int cell)
    {
        var plain = new List<int>();
        foreach (var member in (await host.GetAsync(Province, $"/api/members?organisation={cell}")).Items())
            if (
                member.Text("state") == "official"
                && member.Items("posts").Length == 0
                && (await host.GetAsync(Province, $"/api/members/{member.Id()}")).Items("cases").Length == 0
            )
                plain.Add(member.Id());
        return [.. plain];
    }

    public static async Task<string> OpenAboutAsync(this AHost host, string procedure, int cell, int member) =>
        (
            await host.DoAsync(
                SecretaryOf(cell),
                "/api/cases",
                new
                {
                    procedure,
                    organisation = cell,
                    subject = new { kind = "member", id = member },
                    data = new { },
                }
            )
        ).Text("id");

    public static async Task<string> MeetingAsync(this AHost host, int cell, string month = "1/2026") =>
        (await host.GetAsync(Province, $"/api/cases?organisation={cell}&procedure=cell-meeting"))
            .Items()
            .First(row => row.Text("title").EndsWith($" {month}", StringComparison.Ordinal))
            .Text("id");

    /// <summary>Sends the first open step as its first assignee, with the examples and these values.</summary>
    public static async Task<HttpResponseMessage> SendAsync(
        this AHost host,
        string @case,
        object? typed = null,
        string today = "2026-01-05"
    )
    {
        var open = (await host.CaseAsync(@case)).Items("openWorkItems")[0];
        var client = await host.AsAsync(open.Items("assignees")[0].Text("userName"));
        var item = await client.GetAsync($"/api/work-items/{open.Text("id")}").JsonAsync();
        var data = ACase.Examples(item);
        foreach (var (name, value) in JsonSerializer.SerializeToNode(typed ?? new { })!.AsObject())
            data[name] = value?.DeepClone();
        return await client.CompleteAsync(
            item,
            data,
            item.Items("outcomes") is [var first, ..] ? first.Text("id") : null,
            today
        );
    }

    /// <summary>A meeting on 03/01/2026 to which all came but these.</summary>
    public static Dictionary<string, object?> MeetingForm(params int[] absent) =>
        new()
        {
            ["meetingDate"] = "2026-01-03",
            ["endedOn"] = null,
            ["newDate"] = null,
            ["proposal"] = null,
            ["numbered"] = false,
            ["unpaid"] = Array.Empty<int>(),
            ["roll"] = Roll(absent),
            ["rest"] = "present",
            ["allInFavour"] = true,
        };

    public static object[] Roll(params int[] absent) => [.. absent.Select(member => new { member, state = "absent" })];

    public static Task<JsonElement> MoveClockAsync(this AHost host, string day) =>
        host.DoAsync(Administrator, "/api/simulation/clock", new { to = $"{day}T10:00:00+07:00" });

    /// <summary>The text of a paper's Word file, as XML.</summary>
    public static async Task<string> WordAsync(this AHost host, string @case, string paper, string user = Province)
    {
        var file = await (await host.AsAsync(user)).GetByteArrayAsync($"/api/cases/{@case}/papers/{paper}/word");
        using var zip = new ZipArchive(new MemoryStream(file));
        using var text = new StreamReader(zip.GetEntry("word/document.xml")!.Open());
        return await text.ReadToEndAsync();
    }

    /// <summary>The text of a paper without its notices and corrections.</summary>
    public static async Task<string> FrozenTextAsync(this AHost host, string @case, string paper)
    {
        var reader = host.Get<ViewContexts>().ProvinceReader();
        var printed = await host.Get<PaperQueries>()
            .FindAsync(reader, new(Guid.Parse(@case)), paper, Language.Vietnamese);
        return printed!.Html;
    }

    public static T Get<T>(this AHost host)
        where T : notnull => host.Factory.Services.GetRequiredService<T>();

    public static async Task ShouldVerifyAsync(this AHost host) =>
        (await host.Get<Verification>().RunAsync()).Faults.ShouldBeEmpty();

    public static async Task<long> CountAsync(this AHost host, string sql) =>
        await host.Get<IDatabase>().SingleAsync(new Statement(sql).With(), row => row.Long(0));

    /// <summary>How many records of a kind count for somebody.</summary>
    public static Task<long> CountRecordsAsync(this AHost host, string kind, int person) =>
        host.CountAsync(
            $"select count(*) from records r where kind = '{kind}' and person = {person} and state is null and not exists (select 1 from records n where n.replaces = r.id)"
        );
}
