using Procedures.Api.Application.Operation.Health;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Rules;
using Procedures.Overrides;

namespace Procedures.Api.Application.Designing.Updates;

/// <summary>Names what an upgrade has left for the administrator. The first page, the email and "doctor" all show this check.</summary>
public sealed class UpdateChecks(
    WaitingUpdates updates,
    CorrectedVersions corrected,
    ReferenceDataCache referenceData,
    CaseClock clock
) : IHealthChecks
{
    public const string Id = "updates";
    public const string Page = "/administration/updates";

    private const int MaxNames = 5;

    public async Task<HealthFinding[]> RunAsync()
    {
        var current = referenceData.Current;
        var lineages = await updates.LineagesAsync(default);
        var waiting = (await updates.ListAsync(lineages, default)).Select(update =>
            VersionInForce.Find(update.Lineage.Procedure, current)?.Name
        );
        var cases = (await corrected.UnsettledAsync(lineages, default)).Select(found => found.InForce.Name);
        Text[] sentences =
        [
            .. ListUnderHeading(
                new("Quy trình chờ ghép với phần đơn vị đã sửa", "Procedures to merge with your changes"),
                waiting
            ),
            .. ListUnderHeading(
                new("Mục mà cả đơn vị và bản mới đều sửa", "Overrides whose defaults have changed"),
                ChangedOverrides(current)
            ),
            .. ListUnderHeading(
                new("Hồ sơ đang chạy cần chuyển sang bản đã sửa", "Running cases to move to a corrected version"),
                cases
            ),
        ];
        if (sentences is [])
            return [HealthFinding.Fine(Id, "Không có bản cập nhật nào đang chờ", "No update is waiting")];
        var state = new Text("Bản cập nhật của hệ thống đang chờ xử lý", "An update is waiting to be settled");
        var remedy = new Text(
            string.Join(' ', sentences.Select(text => text.Vi)),
            string.Join(' ', sentences.Select(text => text.En))
        );
        return [new(Id, Urgency.ThisWeek, state) { Remedy = remedy, Page = Page }];
    }

    private IEnumerable<Text> ChangedOverrides(ReferenceData current) =>
        from kind in OverrideKinds.All
        from key in current.Overrides.Keys(kind.Id)
        let item = OverridableItem.Find(kind, key, current.Shipped, current.Overrides)
        where item?.HasShippedChangedSinceOverride(clock.Today) == true
        select kind.NameOf(key, item.PeriodToShow(clock.Today).Content);

    private static Text[] ListUnderHeading(Text heading, IEnumerable<Text?> names)
    {
        Text[] all = [.. names.OfType<Text>()];
        if (all is [])
            return [];
        var more = all.Length > MaxNames ? $" (+{all.Length - MaxNames})" : "";
        return [new(Sentence(Language.Vietnamese), Sentence(Language.English))];

        string Sentence(Language language) =>
            $"{heading.In(language)}: {string.Join("; ", all.Take(MaxNames).Select(name => name.In(language)))}{more}.";
    }
}
