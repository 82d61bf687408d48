using System.Net.Http.Headers;
using Procedures.Api.Storage.Register;
using Procedures.Api.Tests.Access;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation.Setup;

/// <summary>The real application as an office runs it, without demo mode, with the register of the sample files.</summary>
public class AnOffice : IAsyncLifetime
{
    private readonly TemporaryFolder folder = new();
    private ProgramFactory? factory;

    protected virtual IReadOnlyDictionary<string, string?> Settings => new Dictionary<string, string?>();

    public IServiceProvider Services => factory!.Services;
    public HttpClient Anonymous { get; private set; } = null!;
    public HttpClient Administrator { get; private set; } = null!;

    public virtual async ValueTask InitializeAsync()
    {
        var settings = new Dictionary<string, string?>(Settings);
        settings.TryAdd("Database:Sqlite", folder.File("procedures.db"));
        settings.TryAdd("Demo:Enabled", "false");
        // a prepared database has no key
        if (!settings.ContainsKey("Database:Key"))
            await PreparedDatabases.FillAsync(settings);
        factory = new ProgramFactory(settings, TestServices.RemoveTickingWork);
        Anonymous = Client();
        await SeedAsync();
    }

    /// <summary>The register of the sample files, and its administrator signed in.</summary>
    protected virtual async Task SeedAsync()
    {
        await Services.GetRequiredService<BulkRegister>().WriteAsync(SampleRegister.Seed(SampleRegister.Today));
        Administrator = await SignedInAsync(SampleRegister.Administrator, SampleRegister.Password);
    }

    public HttpClient Client() => factory!.NewClient();

    public async Task<HttpClient> SignedInAsync(string userName, string password)
    {
        var http = Client();
        var answer = await http.PostAsJsonAsync("/api/sign-in", new { userName, password }).JsonAsync();
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", answer.Text("accessToken"));
        await Services.ShowSecondFactorAsync(userName);
        return http;
    }

    internal async Task<PortalSession> BrowserAsync(
        string userName = SampleRegister.Administrator,
        string password = SampleRegister.Password
    )
    {
        var browser = new PortalSession(Client());
        await browser.SignInAsync(userName, password);
        await Services.ShowSecondFactorAsync(userName);
        return browser;
    }

    public async ValueTask DisposeAsync()
    {
        await factory!.DisposeAsync();
        folder.Dispose();
        GC.SuppressFinalize(this);
    }
}
