using Procedures.Api.Storage.Database;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.Setup;

/// <summary>
/// From which day on each procedure opens cases by itself. Those that come with the program have none until an administrator sets it: on the morning after
/// an office has put its members in, nothing opens by surprise.
/// </summary>
public sealed class FirstDayStore(IDatabase database)
{
    private static readonly Statement Read = new("select procedure, first_day from first_days");
    private static readonly Statement Put = new(
        "insert into first_days (procedure, first_day) values ($1, $2) on conflict (procedure) do update set first_day = $2",
        Str,
        Day
    );
    private static readonly Statement Remove = new("delete from first_days where procedure = $1", Str);
    private static readonly Statement PutFirst = new(
        """
        insert into first_days (procedure, first_day)
        select $1, $2 where not exists (select 1 from definitions where procedure = $1 and version_id <> $3 and published_at is not null) on conflict (procedure) do nothing
        """,
        Str,
        Day,
        Str
    );

    /// <summary>By procedure; one that is not there opens nothing by itself.</summary>
    public async Task<IReadOnlyDictionary<string, DateOnly>> AllAsync(CancellationToken cancel = default)
    {
        var days = new Dictionary<string, DateOnly>();
        await database.ReadAsync(cancel, new Query(Read.With(), row => days[row.Text(0)] = row.Day(1)));
        return days;
    }

    /// <param name="day">null: it opens nothing by itself any more</param>
    public Task SetAsync(string procedure, DateOnly? day, CancellationToken cancel = default) =>
        database.WriteAsync([Setting(procedure, day)], cancel);

    public static Call Setting(string procedure, DateOnly? day) =>
        day is { } first ? Put.With(procedure, first) : Remove.With(procedure);

    /// <summary>Whoever publishes a procedure that was never published here before means it from that day on.</summary>
    internal static Call OfNew(string procedure, string versionId, DateOnly today) =>
        PutFirst.With(procedure, today, versionId);
}
