using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;

namespace Procedures.Api.Storage.Reports.Leading;

/// <summary>The statutory deadlines of one step or span in one organisation that end on one day.</summary>
public sealed record NearLimits(string UnitPath, string DefinitionVersion, string Of, DateOnly Due, int Count);

/// <summary>Counts the statutory deadlines that end soon. Restricted cases and steps are never included.</summary>
[Singleton]
public sealed class NearLimitStore(IDatabase database, ReferenceDataCache referenceData)
{
    /// <summary>
    /// How many days to look ahead: a week, so that each deadline appears in a weekly brief before it passes.
    /// </summary>
    public const int DaysAhead = 7;

    private static readonly Statement Read = new(
        $"""
        select d.unit_path, c.definition_version, d."of", d.due, d.is_span, count(*)
        from deadlines d join {CaseRows.ForAnybody} c on c.id = d.case_id
        where d.due >= $1:day and d.due <= $2:day and d.unit_path >= $3:text and d.unit_path < $4:text
            and d.statutory and c.status = 'running'
            and not d.is_wait and not d.is_reminder and not d.resting and d.{ByClass.Unrestricted}
        group by 1, 2, 3, 4, 5
        """
    );

    /// <summary>Returns the counts of a unit and of all units below it.</summary>
    public async Task<ByUnit<NearLimits>> ByUnitAsync(string path, DateOnly today)
    {
        var automaticSpans = referenceData.Current.Definitions.AutomaticSpans.ToHashSet();
        var limits = new List<NearLimits>();
        await database.ReadAsync(
            default,
            new Query(Read.With(today, today.AddDays(DaysAhead), path, UnitPaths.EndOf(path)), Add)
        );
        return new(limits, near => near.UnitPath);

        void Add(Row row)
        {
            if (!row.Flag(4) || !automaticSpans.Contains(row.Text(2)))
                limits.Add(new(row.Text(0), row.Text(1), row.Text(2), row.Day(3), (int)row.Long(5)));
        }
    }
}
