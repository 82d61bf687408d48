using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Running;

namespace Procedures.Api.Storage.Access.Secrecy;

/// <summary>The repair that the head of the handling body has requested for a restricted case with a fault.</summary>
public sealed record RequestedRepair(CaseId Case, int Token, RepairAct Act, string? To, string Reason, Actor By);

/// <summary>Lists restricted cases with a fault by their marks. It keeps each requested repair until an administrator runs it.</summary>
[Singleton]
public sealed class RestrictedFaultStore(IDatabase database, SettingStore settings, CaseMarks marks)
{
    internal const string SettingPrefix = "repair/";

    private static readonly Statement ReadFaulty = new(
        $"select id from {CaseRows.ForSystem} where faults > 0 and status in ('running', 'suspended') and {ByClass.NeedToKnow}"
    );
    private static readonly Statement Forget = new("delete from settings where name = $1:text");

    /// <summary>Lists the faulty cases sorted by mark, so the order reveals nothing.</summary>
    public async Task<IReadOnlyList<(string Mark, bool IsAsked)>> ListAsync(CancellationToken cancel = default)
    {
        var faulty = await database.ListAsync(ReadFaulty.With(), row => marks.Compute(row.Case(0)), cancel);
        var faults = new List<(string, bool)>();
        foreach (var mark in faulty.Order(StringComparer.Ordinal))
            faults.Add((mark, await settings.GetAsync(SettingPrefix + mark, cancel) is not null));
        return faults;
    }

    /// <summary>Stores a repair request. It replaces any earlier request for the case.</summary>
    public Task RequestRepairAsync(RequestedRepair repair) =>
        settings.SetAsync(
            SettingPrefix + marks.Compute(repair.Case),
            JsonSerializer.Serialize(repair, CaseJson.Options)
        );

    /// <summary>Returns the requested repair, or null if there is none.</summary>
    public async Task<RequestedRepair?> RequestedRepairAsync(string mark) =>
        await settings.GetAsync(SettingPrefix + mark) is { } json
            ? JsonSerializer.Deserialize<RequestedRepair>(json, CaseJson.Options)
            : null;

    public Task ForgetAsync(string mark) => database.WriteAsync([Forget.With(SettingPrefix + mark)]);
}
