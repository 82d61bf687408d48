using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Register;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;

namespace Procedures.Api.Tests.WholeSystem.RealOffices;

/// <summary>A copy of the <see cref="RealOffice"/> for walks.</summary>
public sealed class WalkedRealOffice : WalkedOffice
{
    private readonly Dictionary<string, PersonId> remembered = [];

    protected override string Password => RealOffice.Password;

    protected override IReadOnlyDictionary<string, string?> Settings => RealOffice.Settings(DatabaseFile);

    protected override Task PrepareDatabaseAsync(IReadOnlyDictionary<string, string?> settings) =>
        RealOffice.CopyToAsync(DatabaseFile);

    protected override void AddServices(IServiceCollection services) => RealOffice.UseMovableClock(services);

    /// <summary>Returns to the morning of the first day.</summary>
    internal Task BeginAsync() => BeginWithAsync(RealOffice.CopyToAsync, RealOffice.FirstDay);

    internal async Task<PersonId> PersonAsync(string name) => (await FindAsync(name)).Member!.Value;

    /// <summary>Finds a member, who is found by this name from now on, even after a change of names.</summary>
    internal async Task<PersonId> RememberAsync(string name) => remembered[name] = await PersonAsync(name);

    /// <summary>Returns a client of the API that has signed in as this official.</summary>
    internal async Task<HttpClient> ApiOfAsync(string name)
    {
        var account = await Get<AccountStore>().FindByPersonAsync(await PersonAsync(name));
        var signedIn = await Anonymous
            .PostAsJsonAsync("/api/sign-in", new { userName = account!.UserName, password = Password })
            .JsonAsync();
        var client = Factory.CreateClient();
        client.DefaultRequestHeaders.Authorization = new("Bearer", signedIn.Text("accessToken"));
        return client;
    }

    /// <summary>Finds an organisation, or a member with their cell, by the name in the office's lists.</summary>
    internal async Task<(OrganisationId Organisation, PersonId? Member)> FindAsync(string name)
    {
        if (Reference.Directory.All.FirstOrDefault(organisation => organisation.Name == name) is { } found)
            return (found.Id, null);
        var everybody = await Get<MemberStore>()
            .ListAsync(ReadScope.ForSystem with { UnitPaths = ["/"] }, new MemberFilter(Size: 200));
        if (!remembered.TryGetValue(name, out var person))
            person = everybody.Items.Single(member => member.Name == name).Person;
        return ((await Get<MemberStore>().FindAsync(ReadScope.ForSystem, person, Today))!.Record.Cell, person);
    }
}
