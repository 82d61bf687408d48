using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Definitions;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>Groups of procedures are switched off and on under the running cases.</summary>
internal static class RolloutActs
{
    public static readonly Act[] All =
    [
        new("switch-group", 2, SwitchGroupOfCaseAsync, CaseActs.IsOpen),
        new("switch-all-on", 2, SwitchAllOnAsync),
        new("accept-assumption", 1, AcceptAssumptionAsync),
    ];

    private static async Task AcceptAssumptionAsync(Turn turn)
    {
        const string Path = "/api/rollout/assumptions";
        var values = (await turn.GetAsync(turn.Staff.Administrator, Path)).Rows("items");
        string[] ids = [.. values.Select(value => value.Text("id")).DefaultIfEmpty("none")];
        await turn.AdministerAsync(Path, new { accept = new[] { turn.Dice.OneOf(ids) } });
    }

    private static Task SwitchGroupOfCaseAsync(Turn turn)
    {
        var unit = RolloutSwitches.UnitOf(turn.Case.Organisation, turn.Tree, turn.Today);
        var change = new
        {
            cells = new[] { new { group = turn.Definition.Topic.Id, units = new[] { unit.Value } } },
            to = turn.Dice.OneOf("off", "from"),
            day = turn.Today.AddDays(turn.Dice.Between(0, 5)),
            fromNextPeriod = turn.Dice.Chance(50),
        };
        return PreviewAndChangeAsync(turn, change);
    }

    private static Task SwitchAllOnAsync(Turn turn) =>
        PreviewAndChangeAsync(turn, new { cells = Topic.All.Select(group => new { group = group.Id }), to = "on" });

    private static async Task PreviewAndChangeAsync(Turn turn, object change)
    {
        var preview = await turn.AdministerAsync("/api/rollout/preview", change);
        var reply = await turn.AdministerAsync("/api/rollout", change);
        var again = await turn.AdministerAsync("/api/rollout/preview", change);

        var findings = turn.Office.Findings;
        findings.AddUnless(preview.Code == reply.Code, "a preview differs from its act: rollout", () => reply.Body);
        var isSettled = !reply.IsDone || !again.Json.GetProperty("changes").GetBoolean();
        findings.AddUnless(isSettled, "a change of the rollout is not complete", () => again.Body);
    }
}
