using Procedures.Api.Application.Operation.Setup;

namespace Procedures.Api.Application.Operation.Health;

/// <summary>Checks that the units have what their procedures need. The result names no person, because it goes into logs and emails.</summary>
internal sealed class GapChecks(GapQueries gaps) : IHealthChecks
{
    private const string Id = "gaps";

    public async Task<HealthFinding[]> RunAsync()
    {
        var counts = (await gaps.FindForTodayAsync())
            .Where(gap => gap.Kind.Blocks || gap.Kind == GapKind.Confirmation)
            .CountBy(gap => gap.Kind)
            .ToArray();
        if (counts.Length == 0)
            return
            [
                HealthFinding.Fine(
                    Id,
                    "Các quy trình đang dùng có đủ điều kiện để chạy",
                    "All procedures in use are ready to run"
                ),
            ];

        var state = new Text(
            "Quy trình đang dùng còn thiếu điều kiện để chạy",
            "Some procedures in use are not ready to run"
        );
        return
        [
            new(Id, Urgency.ThisWeek, state)
            {
                Remedy = new(RemedyIn(Language.Vietnamese), RemedyIn(Language.English)),
                Page = "/administration/rollout#gaps",
            },
        ];

        string RemedyIn(Language language) =>
            string.Join(" ", counts.Select(kind => $"{kind.Key.Action.In(language)} ({kind.Value})."));
    }
}
