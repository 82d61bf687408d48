using Microsoft.Extensions.Time.Testing;
using Procedures.Api.Application.Operation.Health;
using Procedures.Api.Application.Papers.Signing;
using Procedures.Api.Tests.Operation;
using Procedures.Tests;

namespace Procedures.Api.Tests.Papers.Signing;

/// <summary>What "doctor" says of the revocation lists. These tests need no host.</summary>
public sealed class RevocationCheckTests : IDisposable
{
    private static readonly SigningAuthority Authority = new();

    private readonly TemporaryFolder lists = new();
    private readonly FakeTimeProvider time = new(SigningAuthority.Now);
    private readonly RecordingLogger log = new();
    private readonly LoggerFactory loggers;
    private readonly RevocationChecks checks;

    public RevocationCheckTests()
    {
        loggers = new([log], new LoggerFilterOptions { MinLevel = LogLevel.Warning });
        var settings = new ConfigurationBuilder().AddInMemoryCollection([new("Signing:RevocationLists", lists.Path)]);
        checks = new(new SigningRoots(settings.Build(), loggers.CreateLogger<SigningRoots>()), time);
    }

    public void Dispose()
    {
        loggers.Dispose();
        log.Dispose();
        lists.Dispose();
    }

    [Fact]
    public async Task An_expired_list_is_named_until_its_own_authority_has_a_newer_one()
    {
        File.WriteAllBytes(lists.File("first.crl"), Authority.List(until: 1));
        File.WriteAllBytes(lists.File("root.crl"), Authority.List(Authority.Intermediate, until: 5));
        (await CheckAsync()).Urgency.ShouldBe(Urgency.Fine);

        time.Advance(TimeSpan.FromDays(2));

        var bad = await CheckAsync();
        var lastDay = Instant.From(SigningAuthority.Now.AddDays(1)).Day;
        bad.Urgency.ShouldBe(Urgency.Now);
        bad.State.En.ShouldBe($"Expired revocation lists: first.crl ({lastDay:dd'/'MM'/'yyyy})");

        File.WriteAllBytes(lists.File("second.crl"), Authority.List(until: 5));

        (await CheckAsync()).Urgency.ShouldBe(Urgency.Fine);
    }

    [Fact]
    public async Task A_failed_download_in_place_of_the_list_is_urgent_and_is_logged_once()
    {
        File.WriteAllText(lists.File("first.crl"), "Not found");

        await CheckAsync();
        var bad = await CheckAsync();

        (bad.Urgency, bad.State.En).ShouldBe((Urgency.Now, "No revocation list can be read"));
        log.Entries.ShouldHaveSingleItem().ShouldContain("first.crl");
    }

    [Fact]
    public async Task Authorities_without_any_list_are_urgent()
    {
        await File.WriteAllBytesAsync(lists.File("root.crt"), Authority.Root.RawData);
        var settings = new ConfigurationBuilder().AddInMemoryCollection([new("Signing:Roots", lists.File("root.crt"))]);
        var roots = new SigningRoots(settings.Build(), loggers.CreateLogger<SigningRoots>());

        (await new RevocationChecks(roots, time).RunAsync()).Single().Urgency.ShouldBe(Urgency.Now);
    }

    private async Task<HealthFinding> CheckAsync() => (await checks.RunAsync()).Single();
}
