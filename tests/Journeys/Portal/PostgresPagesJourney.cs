namespace Procedures.Journeys.Portal;

/// <summary>
/// With PostgreSQL a page starts rendering before its queries finish. SQLite responds at once, and hides such faults.
/// </summary>
[Trait("needs", "chromium"), Trait("needs", "postgres")]
[Trait("group", "slow")]
public sealed class PostgresPagesJourney(Browser browser, PostgresPagesJourney.Demo demo)
    : IClassFixture<PostgresPagesJourney.Demo>
{
    [Theory]
    [InlineData(
        Accounts.CellSecretary,
        "/work",
        "/work?suggestions=all",
        "/work?box=waiting",
        "/work?only=returned",
        "/work?box=done",
        "/cases",
        "/cases?due=any",
        "/organisations/4",
        "/members",
        "/account",
        "/?unit=4",
        "/members/1",
        "/members/17",
        "/cases/start",
        "/cases/start/transfer",
        "/cases/start/admission"
    )]
    [InlineData(
        Accounts.Administrator,
        "/work",
        "/account",
        "/administration/begin",
        "/administration/outbox",
        "/administration/systems",
        "/administration/posts?state=enabled",
        "/administration/protocol",
        "/administration/calendar",
        "/administration/paper-books?organisation=2",
        "/rules",
        "/rules/rule/vote.cell.admit",
        "/designer"
    )]
    public async Task The_listed_pages_open_on_PostgreSQL(string userName, params string[] pages)
    {
        var page = (await (await Official.CreateAsync(browser, demo.Url, 1280)).SignInAsync(userName)).Page;
        foreach (var address in pages)
            (await page.GotoAsync(address))!.Status.ShouldBe(200, address);
    }

    /// <summary>The test cases share one database server and one host.</summary>
    public sealed class Demo : IAsyncLifetime
    {
        private readonly PostgresServer _server = new();
        private AppHost? _app;

        public string Url => _app!.Url;

        public async ValueTask InitializeAsync() =>
            _app = await AppHost.StartAsync(
                new Dictionary<string, string?>
                {
                    ["Demo:Enabled"] = "true",
                    ["Database:Postgres"] = await _server.NewDatabaseAsync(),
                }
            );

        public async ValueTask DisposeAsync()
        {
            if (_app is not null)
                await _app.DisposeAsync();
            await _server.DisposeAsync();
        }
    }
}
