using System.Text.Json;
using Procedures.Api.Storage.Database;
using Procedures.Running;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.Secrecy;

/// <summary>What is to be done with a need-to-know case that has a fault, as who heads the body that handles it has said.</summary>
public sealed record AskedRepair(CaseId Case, int Token, RepairAct Act, string? To, string Reason, Actor By);

/// <summary>Need-to-know cases with a fault, by their marks, and what was said of them until an administrator lets it be done.</summary>
public sealed class RestrictedFaultStore(IDatabase database, SettingStore settings, CaseMarks marks)
{
    internal const string Key = "repair/";

    private static readonly Statement ReadFaulty = new(
        $"select id from {CaseRows.ForSystem} where faults > 0 and status in ('running', 'suspended') and {ByClass.NeedToKnow}"
    );
    private static readonly Statement Forget = new("delete from settings where name = $1", Str);

    /// <summary>In the order of their marks, which is none.</summary>
    public async Task<IReadOnlyList<(string Mark, bool IsAsked)>> ListAsync(CancellationToken cancel = default)
    {
        var faulty = new List<string>();
        await database.ReadAsync(cancel, new Query(ReadFaulty.With(), row => faulty.Add(marks.Of(row.Case(0)))));
        var faults = new List<(string, bool)>();
        foreach (var mark in faulty.Order(StringComparer.Ordinal))
            faults.Add((mark, await settings.GetAsync(Key + mark, cancel) is not null));
        return faults;
    }

    /// <summary>The last word counts.</summary>
    public Task AskAsync(AskedRepair asked) =>
        settings.SetAsync(Key + marks.Of(asked.Case), JsonSerializer.Serialize(asked, CaseJson.Options));

    /// <summary>Null where nobody has said anything.</summary>
    public async Task<AskedRepair?> AskedAsync(string mark) =>
        await settings.GetAsync(Key + mark) is { } json
            ? JsonSerializer.Deserialize<AskedRepair>(json, CaseJson.Options)
            : null;

    public Task ForgetAsync(string mark) => database.WriteAsync([Forget.With(Key + mark)]);
}
