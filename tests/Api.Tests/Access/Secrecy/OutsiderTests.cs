using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Organisations;
using Procedures.Tests;

namespace Procedures.Api.Tests.Access.Secrecy;

/// <summary>
/// Two installations differ only in one restricted step or case. People without access must get the same responses from
/// both, whatever they read, search for or post.
/// </summary>
[StartsFirst]
[Trait("group", "slow")]
public sealed class OutsiderTests(ITestOutputHelper output)
{
    /// <summary>Routes that change a case permanently, in an order in which each can succeed.</summary>
    private static readonly string[] FinalCaseRoutes =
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
    private static readonly string[] SessionEndingRoutes =
    [
        "/sign-in",
        "/end",
        "/disable",
        "/password",
        "/second-factor",
        "/sign-out-everywhere",
    ];

    [Fact, Trait("group", "stress")]
    public async Task Every_page_and_every_route_answers_an_outsider_as_if_the_secret_step_had_never_come_up()
    {
        await using var offices = await OfficePair.OpenAsync(wholeCase: false);
        var (comparison, calls) = await WalkAsync(offices);

        // the reason for a suspension is as restricted as the step that caused it
        await comparison.CheckSuspendedCaseAsync(await offices.With.SuspendSecretlyAsync());
        await EndAsync(comparison, calls);
    }

    /// <summary>These two may read and do the most, so a leak most likely shows to them.</summary>
    [Fact]
    public async Task Compared_routes_answer_the_cell_secretary_and_an_administrator_the_same_with_and_without_a_restricted_case()
    {
        await using var offices = await OfficePair.OpenAsync(wholeCase: true);
        string[] walkers = [offices.With.Host.Secretary, offices.With.Host.UserWith(Roles.Administrator)];

        var (comparison, calls) = await WalkAsync(offices, outsider => walkers.Contains(outsider.UserName));

        await EndAsync(comparison, calls);
    }

    [Fact, Trait("group", "stress")]
    public async Task Compared_routes_answer_outsiders_and_an_administrator_the_same_with_and_without_a_restricted_case()
    {
        await using var offices = await OfficePair.OpenAsync(wholeCase: true);
        var (comparison, calls) = await WalkAsync(offices);
        await EndAsync(comparison, calls);
    }

    [Theory, InlineData(true), InlineData(false), Trait("group", "stress")]
    public async Task An_unconfirmed_account_gets_the_same_responses_with_and_without_access_to_a_restricted_case(
        bool wholeCase
    )
    {
        await using var offices = await OfficePair.OpenAsync(wholeCase);
        await offices.With.LockInsidersAsync();
        await offices.Without.LockInsidersAsync();
        var walk = await RouteCatalogue.OfAsync(offices.With);
        var comparison = new Comparison(offices.With, offices.Without, walk);

        await comparison.ReadAsync(walk.Calls.Where(step => step.Reads));
        await comparison.CallAsync(
            InOrder(walk.Calls.Where(step => !step.Reads && !SessionEndingRoutes.Any(step.EndsWith)))
        );

        comparison.BestStatus["/work"].ShouldBe(200);
        comparison.Differences.ShouldBeEmpty(string.Join("\n", comparison.Differences.Take(60)));
    }

    [Fact, Trait("group", "stress")]
    public async Task Compared_routes_answer_an_outsider_the_same_with_and_without_a_plan_and_an_appointment()
    {
        await using var offices = await OfficePair.OpenAsync(wholeCase: true, personnel: true);

        var (comparison, calls) = await WalkAsync(offices);

        await EndAsync(comparison, calls);
    }

    [Fact, Trait("group", "stress")]
    public async Task No_available_action_reveals_a_restricted_case_to_an_administrator()
    {
        await using var offices = await OfficePair.OpenAsync(wholeCase: true);
        var aimedActs = 0;
        foreach (var office in new[] { offices.With, offices.Without })
        {
            var ways = await AccessAttempts.OfAsync(office.Host);
            foreach (var (way, act) in ways.Refused.Concat(ways.Waiting))
                (await act()).IsSuccessStatusCode.ShouldBeFalse(way);
            aimedActs = ways.Refused.Count + ways.Waiting.Count;
            office.AimAdministratorAt(ways.InsiderId);
        }
        var walk = await RouteCatalogue.OfAsync(offices.With);
        var comparison = new Comparison(offices.With, offices.Without, walk);
        var pages = walk.Calls.Where(step => step.Reads).ToArray();

        await comparison.ReadAsync(pages);
        await comparison.PostFormsAsync();
        // the administrator must stay signed in to read again
        await comparison.CallAsync(InOrder(walk.Calls.Where(step => !step.Reads && !EndsOwnSession(step))));
        comparison.BestStatus.Clear();
        await comparison.ReadAsync(pages);

        output.WriteLine($"{aimedActs + comparison.Acts} acts, {comparison.ComparedCount} answers compared");
        comparison.Differences.ShouldBeEmpty(string.Join("\n", comparison.Differences.Take(60)));
        comparison.BestStatus["/api/users"].ShouldBe(200);
        comparison.BestStatus["/cases/{id}"].ShouldBe(200);

        static bool EndsOwnSession(RouteCall step) =>
            SessionEndingRoutes.Any(step.EndsWith) && !step.Route.StartsWith("/api/users", StringComparison.Ordinal);
    }

    private static IEnumerable<RouteCall> InOrder(IEnumerable<RouteCall> calls) =>
        calls.OrderBy(step => step.EndsWith("/resume") ? -1 : Array.FindIndex(FinalCaseRoutes, step.EndsWith) + 1);

    private static async Task<(Comparison Comparison, RouteCall[] Calls)> WalkAsync(
        OfficePair offices,
        Func<Outsider, bool>? walks = null
    )
    {
        var walk = await RouteCatalogue.OfAsync(offices.With);
        var comparison = new Comparison(offices.With, offices.Without, walk) { WalksEveryRoute = walks ?? (_ => true) };

        await comparison.ReadAsync(walk.Calls.Where(step => step.Reads));
        RouteCall[] calls = [.. walk.Calls.Where(step => !step.Reads)];
        walk.Calls.Where(step =>
                step.Reads
                && comparison.BestStatus[step.Route] >= 300
                && !RouteCatalogue.UnreadableRoutes.Contains(step.Route)
            )
            .Select(step => $"{step.Route} {comparison.BestStatus[step.Route]}")
            .Distinct()
            .ShouldBeEmpty(
                "Nobody got to read these: say in Walk what stands in their addresses, so that they are walked with something to show."
            );

        await comparison.PostFormsAsync();
        await comparison.CallAsync(InOrder(calls.Where(step => !SessionEndingRoutes.Any(step.EndsWith))));

        // a month later deadlines have passed, and mornings have brought their mails
        foreach (var office in new[] { offices.With, offices.Without })
            await (await office.Host.AsAsync(office.Host.Secretary))
                .PostAsJsonAsync("/api/simulation/clock", new { advance = "P30D" })
                .JsonAsync();
        await comparison.MailsAsync();
        await comparison.ReadAsync(walk.Calls.Where(step => step.Reads && !step.Route.Contains('{')));
        return (comparison, calls);
    }

    private async Task EndAsync(Comparison comparison, RouteCall[] calls)
    {
        await comparison.CallAsync(
            calls
                .Where(step => SessionEndingRoutes.Any(step.EndsWith))
                .OrderBy(step => Array.FindIndex(SessionEndingRoutes, step.EndsWith))
        );
        output.WriteLine($"{comparison.ComparedCount} answers compared");
        comparison.Differences.ShouldBeEmpty(string.Join("\n", comparison.Differences.Take(60)));
    }

    private sealed record OfficePair(AnOffice With, AnOffice Without) : IAsyncDisposable
    {
        public static async Task<OfficePair> OpenAsync(bool wholeCase, bool personnel = false)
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
