using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Rules;

/// <summary>
/// Stores the day from which each procedure opens cases automatically. Shipped procedures have no such day until an administrator sets one.
/// So no case opens by surprise on the morning after an office has entered its members.
/// </summary>
[Singleton]
public sealed class FirstDayStore(IDatabase database, ReferenceDataCache referenceData)
{
    /// <summary>
    /// The setting whose name is this prefix plus the id of a procedure holds its <see cref="FirstDay"/>.
    /// </summary>
    private const string DetailsSettingPrefix = "rollout.";

    private static readonly Statement Read = new(
        $"""
        select d.procedure, d.first_day, s.value from first_days d
        left join settings s on s.name = '{DetailsSettingPrefix}' || d.procedure
        """
    );
    private static readonly Statement RemoveDetails = new("delete from settings where name = $1:text");
    private static readonly Statement Put = new(
        "insert into first_days (procedure, first_day) values ($1:text, $2:day) on conflict (procedure) do update set first_day = $2"
    );
    private static readonly Statement Remove = new("delete from first_days where procedure = $1:text");
    private static readonly Statement PutIfFirstPublication = new(
        """
        insert into first_days (procedure, first_day)
        select $1:text, $2:day where not exists (select 1 from definitions where procedure = $1 and version_id <> $3:text and published_at is not null) on conflict (procedure) do nothing
        """
    );

    /// <summary>Fills in the first days by procedure. One without details applies to the whole province and the current period.</summary>
    public static Query BuildReadQuery(IDictionary<string, FirstDay> firstDays) =>
        new(Read.With(), row =>
            firstDays[row.Text(0)] = row.TextOrNull(2) is { } json
                ? JsonSerializer.Deserialize<FirstDay>(json)!
                : new FirstDay(row.Day(1))
        );

    public Task SetAsync(string procedure, DateOnly? date) => SetAsync([procedure], date);

    /// <summary>For the demo and tests. It writes no entry in the audit log.</summary>
    /// <param name="date">null: they no longer open cases automatically</param>
    public async Task SetAsync(IEnumerable<string> procedures, DateOnly? date, CancellationToken cancel = default)
    {
        var firstDay = date is null ? null : new FirstDay(date.Value) { OpensEarlierPlans = true };
        var calls = procedures.SelectMany(procedure => BuildSetCalls(procedure, firstDay));
        await database.WriteAsync([.. calls, ReferenceDataCache.BuildInvalidateCall()], cancel);
        await referenceData.RefreshAsync(cancel);
    }

    /// <summary>First days are reference data, so the same commit must invalidate the reference data.</summary>
    /// <param name="firstDay">null: it no longer opens cases automatically</param>
    public static Call[] BuildSetCalls(string procedure, FirstDay? firstDay)
    {
        var name = DetailsSettingPrefix + procedure;
        if (firstDay is null)
            return [Remove.With(procedure), RemoveDetails.With(name)];
        return [Put.With(procedure, firstDay.Day), SettingStore.BuildSetCall(name, JsonSerializer.Serialize(firstDay))];
    }

    /// <summary>Sets today as the first day of a procedure that is published here for the first time.</summary>
    internal static Call BuildFirstPublicationCall(string procedure, string versionId, DateOnly today) =>
        PutIfFirstPublication.With(procedure, today, versionId);
}
