using Procedures.Api.Storage.Access;
using Procedures.Api.Tests.Access;
using Procedures.Api.Tests.WholeSystem.Walkers;

namespace Procedures.Api.Tests.WholeSystem.RealOffices;

/// <summary>A commune without its province, as <see cref="CommuneSetup"/> leaves it.</summary>
public sealed class WalkedCommune : WalkedOffice
{
    private string original = "";

    /// <summary>What its setup has cost, up to a cell secretary's first task.</summary>
    internal Effort Effort { get; } = new();

    internal string FirstTask { get; private set; } = "";

    internal OrganisationId Commune => Reference.Directory.All.Single(unit => unit.Name == CommuneSetup.Name).Id;

    protected override string Password => RealOffice.Password;

    protected override IReadOnlyDictionary<string, string?> Settings => RealOffice.Settings(DatabaseFile);

    protected override async Task PrepareDatabaseAsync(IReadOnlyDictionary<string, string?> settings)
    {
        original = await RealOffice.MakeAsync("commune.db", async program =>
        {
            var setup = new CommuneSetup(program, Effort);
            FirstTask = Screen.Words((await setup.RunAsync()).Main);
            await setup.CompleteAsync();
        });
        await CopyToAsync(DatabaseFile);
    }

    protected override void AddServices(IServiceCollection services) => RealOffice.UseMovableClock(services);

    /// <summary>Returns to the morning of the first day.</summary>
    internal Task BeginAsync() => BeginWithAsync(CopyToAsync, RealOffice.FirstDay);

    /// <summary>Finds somebody who holds a post.</summary>
    internal PersonId Official(string name) => Reference.Directory.AllPosts.First(post => post.Name == name).Person;

    internal async Task<Screen> OpenAsync(string official, string address)
    {
        var page = new Screen(await BrowserOfAsync(Official(official)), _ => { });
        await page.OpenAsync(address);
        return page;
    }

    /// <summary>Signs in with a one-time password, and chooses the usual one.</summary>
    internal async Task<Screen> EnterAsync(string official, string oneTimePassword)
    {
        var account = await Get<AccountStore>().FindByPersonAsync(Official(official));
        var page = new Screen(Factory.CreateClient(new() { AllowAutoRedirect = false }), _ => { });
        await page.OpenAsync("/sign-in");
        await page.SendAsync(("userName", account!.UserName), ("password", oneTimePassword));
        await page.ChooseFirstPasswordAsync();
        return page;
    }

    private Task CopyToAsync(string file)
    {
        File.Copy(original, file, overwrite: true);
        return Task.CompletedTask;
    }
}
