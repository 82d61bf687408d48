using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;

namespace Procedures.Api.Tests.Shared.Portal;

public sealed class SqliteRacingFormTests(AHost host) : RacingFormTests(host), IClassFixture<AHost>;

[Trait("needs", "postgres")]
[Trait("group", "slow")]
public sealed class PostgresRacingFormTests(APostgresHost host) : RacingFormTests(host), IClassFixture<APostgresHost>;

public abstract class RacingFormTests(AHost host)
{
    [Fact]
    public async Task Of_forms_that_change_one_value_at_the_same_moment_only_one_is_saved()
    {
        var pages = new List<Screen>();
        while (pages.Count < 6)
        {
            var page = await host.ScreenAsync(host.Secretary, "/account?open=contact");
            page.Type(page.Find("input[name^='was-']")!.GetAttribute("name")![4..], $"thu{pages.Count}@example.org");
            pages.Add(page);
        }

        await Task.WhenAll(pages.Select(page => Task.Run(() => page.PressMainAsync())));

        pages.Count(page => page.Errors?.Contains("có người vừa sửa", StringComparison.Ordinal) == true).ShouldBe(5);
    }
}
