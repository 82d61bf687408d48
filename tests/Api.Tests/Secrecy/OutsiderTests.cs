using Procedures.Api.Tests.Endpoints;
using Procedures.Organisations;
using Procedures.Tests;

namespace Procedures.Api.Tests.Secrecy;

/// <summary>
/// Two installations, equal but for one thing: in one of them a secret step has come up, or a secret case. Whoever stands outside its circle gets the same answers from
/// both, whatever he reads, searches, posts or names.
/// </summary>
[StartsFirst]
[Trait("speed", "slow")]
public sealed class OutsiderTests(ITestOutputHelper output)
{
    /// <summary>What changes a case for good, in the order in which a case can bear it.</summary>
    private static readonly string[] Ends =
    [
        "/complete",
        "/take-back",
        "/suspend",
        "/move",
        "/withdraw",
        "/publications",
        "/publications/undo",
    ];

    /// <summary>What ends sessions and accounts.</summary>
    private static readonly string[] Last = ["/sign-in", "/end", "/disable", "/password", "/sign-out-everywhere"];

    [Fact, Trait("part", "secrecy")]
    public async Task Every_page_and_every_route_answers_an_outsider_as_if_the_secret_step_had_never_come_up()
    {
        await using var offices = await Two.OpenAsync(wholeCase: false);
        var (told, calls) = await WalkAsync(offices);

        // why a case rests is as secret as the step that laid it to rest
        await told.ReadOfAsync(await offices.With.RestAsync());
        await EndAsync(told, calls);
    }

    /// <summary>These two may read and do the most, so a leak most likely shows to them.</summary>
    [Fact]
    public async Task Every_page_and_every_route_answers_the_cells_secretary_and_an_administrator_as_if_there_were_no_secret_case()
    {
        await using var offices = await Two.OpenAsync(wholeCase: true);
        string[] walkers = [offices.With.Host.Secretary, offices.With.Host.UserWith(Roles.Administrator)];

        var (told, calls) = await WalkAsync(offices, outsider => walkers.Contains(outsider.UserName));

        await EndAsync(told, calls);
    }

    [Fact, Trait("part", "secrecy")]
    public async Task Scenario_18_of_discipline_every_page_and_every_route_answers_an_outsider_and_an_administrator_as_if_there_were_no_secret_case()
    {
        await using var offices = await Two.OpenAsync(wholeCase: true);
        var (told, calls) = await WalkAsync(offices);
        await EndAsync(told, calls);
    }

    [Theory, InlineData(true), InlineData(false), Trait("part", "secrecy")]
    public async Task An_unconfirmed_account_is_answered_the_same_inside_and_outside_of_a_circle(bool wholeCase)
    {
        await using var offices = await Two.OpenAsync(wholeCase);
        await offices.With.LockInsidersAsync();
        await offices.Without.LockInsidersAsync();
        var walk = await Walk.ThroughAsync(offices.With);
        var told = new Comparison(offices.With, offices.Without, walk);

        await told.ReadAsync(walk.Steps.Where(step => step.Reads));
        await told.CallAsync(InOrder(walk.Steps.Where(step => !step.Reads && !Last.Any(step.EndsWith))));

        told.Answered["/work"].ShouldBe(200);
        told.Differences.ShouldBeEmpty(string.Join("\n", told.Differences.Take(60)));
    }

    [Fact, Trait("part", "secrecy")]
    public async Task Every_page_and_every_route_answers_an_outsider_as_if_there_were_no_plan_and_no_appointment()
    {
        await using var offices = await Two.OpenAsync(wholeCase: true, personnel: true);

        var (told, calls) = await WalkAsync(offices);

        await EndAsync(told, calls);
    }

    [Fact, Trait("part", "secrecy")]
    public async Task An_administrator_does_every_act_that_he_is_offered_and_knows_no_more_than_before()
    {
        await using var offices = await Two.OpenAsync(wholeCase: true);
        var aimedActs = 0;
        foreach (var office in new[] { offices.With, offices.Without })
        {
            var ways = await WaysIn.OfAsync(office.Host);
            foreach (var (way, act) in ways.Refused.Concat(ways.Waiting))
                (await act()).IsSuccessStatusCode.ShouldBeFalse(way);
            aimedActs = ways.Refused.Count + ways.Waiting.Count;
            office.AimAdministratorAt(ways.InsiderId);
        }
        var walk = await Walk.ThroughAsync(offices.With);
        var told = new Comparison(offices.With, offices.Without, walk);
        var pages = walk.Steps.Where(step => step.Reads).ToArray();

        await told.ReadAsync(pages);
        await told.FillInAsync();
        // only the acts on his own sessions are left out: he has to read again
        await told.CallAsync(InOrder(walk.Steps.Where(step => !step.Reads && !EndsOwnSession(step))));
        told.Answered.Clear();
        await told.ReadAsync(pages);

        output.WriteLine($"{aimedActs + told.Acts} acts, {told.Asked} answers compared");
        told.Differences.ShouldBeEmpty(string.Join("\n", told.Differences.Take(60)));
        told.Answered["/api/users"].ShouldBe(200);
        told.Answered["/cases/{id}"].ShouldBe(200);

        static bool EndsOwnSession(Step step) =>
            Last.Any(step.EndsWith) && !step.Route.StartsWith("/api/users", StringComparison.Ordinal);
    }

    private static IEnumerable<Step> InOrder(IEnumerable<Step> calls) =>
        calls.OrderBy(step => step.EndsWith("/resume") ? -1 : Array.FindIndex(Ends, step.EndsWith) + 1);

    private static async Task<(Comparison Told, Step[] Calls)> WalkAsync(
        Two offices,
        Func<Outsider, bool>? walks = null
    )
    {
        var walk = await Walk.ThroughAsync(offices.With);
        var told = new Comparison(offices.With, offices.Without, walk) { WalksEveryRoute = walks ?? (_ => true) };

        await told.ReadAsync(walk.Steps.Where(step => step.Reads));
        Step[] calls = [.. walk.Steps.Where(step => !step.Reads)];
        walk.Steps.Where(step => step.Reads && told.Answered[step.Route] >= 300 && !Walk.Refused.Contains(step.Route))
            .Select(step => $"{step.Route} {told.Answered[step.Route]}")
            .Distinct()
            .ShouldBeEmpty(
                "Nobody got to read these: say in Walk what stands in their addresses, so that they are walked with something to show."
            );

        await told.FillInAsync();
        await told.CallAsync(InOrder(calls.Where(step => !Last.Any(step.EndsWith))));

        // a month later deadlines have passed, and mornings have brought their mails
        foreach (var office in new[] { offices.With, offices.Without })
            await (await office.Host.AsAsync(office.Host.Secretary))
                .PostAsJsonAsync("/api/simulation/clock", new { advance = "P30D" })
                .JsonAsync();
        await told.MailsAsync();
        await told.ReadAsync(walk.Steps.Where(step => step.Reads && !step.Route.Contains('{')));
        return (told, calls);
    }

    private async Task EndAsync(Comparison told, Step[] calls)
    {
        await told.CallAsync(
            calls.Where(step => Last.Any(step.EndsWith)).OrderBy(step => Array.FindIndex(Last, step.EndsWith))
        );
        output.WriteLine($"{told.Asked} answers compared");
        told.Differences.ShouldBeEmpty(string.Join("\n", told.Differences.Take(60)));
    }

    private sealed record Two(AnOffice With, AnOffice Without) : IAsyncDisposable
    {
        public static async Task<Two> OpenAsync(bool wholeCase, bool personnel = false)
        {
            var offices = await Task.WhenAll(
                Task.Run(() => AnOffice.OpenAsync(withSecret: true, wholeCase, personnel)),
                Task.Run(() => AnOffice.OpenAsync(withSecret: false, wholeCase, personnel))
            );
            return new(offices[0], offices[1]);
        }

        public async ValueTask DisposeAsync()
        {
            await With.DisposeAsync();
            await Without.DisposeAsync();
        }
    }
}
