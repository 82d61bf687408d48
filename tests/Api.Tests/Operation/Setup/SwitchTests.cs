using System.Text.Json;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Operation.Setup;

/// <summary>Procedures that stay switched off until an administrator enters the order for them.</summary>
[Collection<WithSampleOffice>]
public sealed class SwitchTests(SwitchTests.Office office, AnOffice withoutKey) : IClassFixture<SwitchTests.Office>
{
    public sealed class Office : AnOffice
    {
        protected override IReadOnlyDictionary<string, string?> Settings =>
            new Dictionary<string, string?> { ["Backup:Key"] = Key, ["Database:Key"] = Key };
    }

    private const string Key = "một khóa đủ dài cho dữ liệu và bản sao lưu";

    private const string Procedure = "suspension",
        Name = "Đình chỉ sinh hoạt";

    private static readonly string[] Lists =
    [
        "/api/procedures",
        "/cases/start",
        "/cases",
        "/statistics",
        "/administration/rollout",
        "/administration/paper-books?organisation=1",
    ];

    [Fact]
    public async Task A_procedure_that_needs_an_order_is_hidden_until_the_order_is_entered()
    {
        var http = office.Administrator;
        var pages = await office.BrowserAsync();
        foreach (var list in Lists)
            (
                await (list.StartsWith("/api/", StringComparison.Ordinal) ? http : pages.Client).GetStringAsync(list)
            ).ShouldNotContain(Name, customMessage: list);
        await http.GetAsync($"/api/procedures/{Procedure}").ProblemAsync(404, "not-found");
        await http.GetAsync($"/api/statistics/steps?procedure={Procedure}").ProblemAsync(404, "not-found");
        foreach (var procedure in (string[])[Procedure, "no-such"])
            await http.PostAsJsonAsync(
                    "/api/cases",
                    new
                    {
                        procedure,
                        organisation = 1,
                        data = new { },
                    }
                )
                .ProblemAsync(422, "unknown-procedure");

        await SwitchAsync("", "2026-12-01").ProblemAsync(422, "invalid");
        await SwitchAsync("12-QĐ/TU", "2100-01-01").ProblemAsync(422, "invalid");
        await SwitchAsync("12-QĐ/TU", "2026-12-01", "admission").ProblemAsync(404, "not-found");
        await SwitchAsync("12-QĐ/TU", "2026-12-01").JsonAsync();
        await SwitchAsync("13-QĐ/TU", "2026-12-02").ProblemAsync(422, "already-on");

        (await http.GetStringAsync("/api/procedures")).ShouldContain(Name);
        (await pages.GetAsync("/administration/protocol")).ShouldContain("theo quyết định số 12-QĐ/TU ngày 01/12/2026");

        Task<HttpResponseMessage> SwitchAsync(string number, string date, string procedure = Procedure) =>
            http.PostAsJsonAsync(
                "/api/begin/switches",
                new
                {
                    procedures = new[] { procedure },
                    number,
                    date,
                }
            );
    }

    [Fact]
    public async Task A_demo_needs_no_key_for_backups()
    {
        await using var demo = new AHost();
        await demo.InitializeAsync();
        var administrator = await demo.AdministratorAsync();
        await administrator
            .PostAsJsonAsync(
                "/api/begin/switches",
                new
                {
                    procedures = new[] { Procedure },
                    number = "12-QĐ/TU",
                    date = "2026-01-02",
                }
            )
            .JsonAsync();
        (await administrator.GetStringAsync("/api/procedures")).ShouldContain(Name);
    }

    [Fact]
    public void A_backup_key_alone_is_not_enough_for_a_restricted_procedure()
    {
        var settings = new ConfigurationBuilder().AddInMemoryCollection([new("Backup:Key", Key)]).Build();
        var definitions = office.Services.GetRequiredService<ReferenceDataCache>().Current.Definitions;
        var storage = new RestrictedStorage(new(settings), new(settings), new(On: false));

        storage.RefusalOf(definitions.LatestEvenIfOff(Procedure)!).ShouldNotBeNull().Code.ShouldBe("no-database-key");
    }

    [Fact]
    public async Task Without_a_backup_key_the_procedure_stays_off_but_can_be_simulated()
    {
        await withoutKey
            .Administrator.PostAsJsonAsync(
                "/api/begin/switches",
                new
                {
                    procedures = new[] { Procedure },
                    number = "12-QĐ/TU",
                    date = "2026-12-01",
                }
            )
            .ProblemAsync(422, "no-backup-key");
        var definitions = withoutKey.Services.GetRequiredService<ReferenceDataCache>().Current.Definitions;
        (
            definitions.IsOff(Procedure),
            definitions.Latest(Procedure),
            definitions.LatestEvenIfOff(Procedure)?.Id
        ).ShouldBe((true, null, Procedure));
        var simulation = await withoutKey
            .Administrator.PostAsJsonAsync(
                $"/api/procedures/{Procedure}/simulate",
                new
                {
                    scenario = new
                    {
                        given = new { clock = "2026-11-16", subject = new { official = 5 } },
                        steps = new[] { new { @do = "open", by = "inspection-officer@grassroots" } },
                    },
                }
            )
            .JsonAsync();
        simulation.GetProperty("refused").ValueKind.ShouldBe(JsonValueKind.Null, simulation.GetRawText());
    }
}
