using System.Text.Json.Serialization;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Figures;
using Procedures.Figures.Locks;

namespace Procedures.Api.Storage.Reports.Figures;

/// <summary>The figures of an organisation for a period, as it has locked them.</summary>
public sealed record FigureLock(Instant At, PersonId By, IReadOnlyDictionary<string, FigureNumber> Figures);

/// <summary>Reads what organisations have locked.</summary>
[Singleton]
public sealed class FigureLockStore(IDatabase database, ReferenceDataCache referenceData)
{
    private static readonly Statement ReadOne = new(
        "select at, \"by\", figures from figure_locks where first_day = $1:day and last_day = $2:day and organisation = $3:int and undone_at is null order by id desc limit 1"
    );
    private static readonly Statement ReadAll = new(
        "select organisation, at, \"by\", figures from figure_locks where first_day = $1:day and last_day = $2:day and undone_at is null order by id"
    );
    private static readonly Statement ReadOrganisations = new(
        "select organisation from figure_locks where first_day = $1:day and last_day = $2:day and undone_at is null"
    );

    private static readonly Statement Put = new(
        "insert into figure_locks (organisation, first_day, last_day, at, \"by\", figures) values ($1:int, $2:day, $3:day, $4:long, $5:int, $6:text)"
    )
    {
        PutsRow = true,
    };
    private static readonly Statement Undo = new(
        "update figure_locks set undone_at = $4:long, undone_by = $5:int where first_day = $1:day and last_day = $2:day and organisation = $3:int and undone_at is null"
    );

    private static readonly JsonSerializerOptions Compact = new()
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    /// <summary>Returns an organisation's locked figures, or null if it has not locked them.</summary>
    public async Task<FigureLock?> FindAsync(
        OrganisationId organisation,
        FigurePeriod period,
        CancellationToken cancel = default
    ) =>
        await database.OneAsync<FigureLock?>(
            ReadOne.With(period.First, period.Last, organisation),
            row => new(row.Instant(0), row.Person(1), Read(row.Text(2))),
            cancel
        );

    /// <summary>Counts the units directly below that have locked a period, and all that must lock it.</summary>
    public async Task<(int Locked, int All)> CountLockedBelowAsync(
        OrganisationId organisation,
        FigurePeriod period,
        CancellationToken cancel = default
    )
    {
        var tree = referenceData.Current.Directory;
        var below = ReportingUnits.Below(organisation, tree, period.Last).ToHashSet();
        if (below.Count == 0)
            return (0, 0);
        var locked = await LockedOrganisationsAsync(period, database.Reader(cancel));
        return (locked.Count(below.Contains), below.Count);
    }

    /// <summary>Returns all locks of a period, by organisation.</summary>
    public async Task<Dictionary<OrganisationId, FigureLock>> AllAsync(
        FigurePeriod period,
        CancellationToken cancel = default
    )
    {
        var found = new Dictionary<OrganisationId, FigureLock>();
        await database.ReadAsync(
            cancel,
            new Query(ReadAll.With(period.First, period.Last), row =>
                found[row.Organisation(0)] = new(row.Instant(1), row.Person(2), Read(row.Text(3)))
            )
        );
        return found;
    }

    /// <summary>Returns the member counts that organisations locked for the half-year or year that ended the day before.</summary>
    public async Task<Dictionary<OrganisationId, long>> LockedMemberCountsBeforeAsync(
        DateOnly first,
        CancellationToken cancel = default
    )
    {
        var closed = new Dictionary<OrganisationId, long>();
        var last = first.AddDays(-1);
        // if both are locked, the year wins, because it was sent last
        foreach (
            var period in new[]
            {
                FigurePeriod.HalfYear(last.Year, last.Month <= 6 ? 1 : 2),
                FigurePeriod.Year(last.Year),
            }.Where(period => period.Last == last)
        )
        foreach (var (organisation, locked) in await AllAsync(period, cancel))
            if (locked.Figures.GetValueOrDefault(Figure.Members).N is { } members)
                closed[organisation] = members;
        return closed;
    }

    /// <summary>Who has locked a period.</summary>
    public static async Task<HashSet<OrganisationId>> LockedOrganisationsAsync(
        FigurePeriod period,
        Func<Query[], Task> read
    ) => [.. await read.ListAsync(ReadOrganisations.With(period.First, period.Last), row => row.Organisation(0))];

    public static Call BuildLockCall(
        OrganisationId organisation,
        FigurePeriod period,
        Instant at,
        PersonId by,
        IReadOnlyDictionary<string, FigureNumber> figures
    ) => Put.With(organisation, period.First, period.Last, at, by, JsonSerializer.Serialize(figures, Compact));

    public static Call BuildUndoCall(OrganisationId organisation, FigurePeriod period, Instant at, PersonId by) =>
        Undo.With(period.First, period.Last, organisation, at, by);

    private static Dictionary<string, FigureNumber> Read(string json) =>
        JsonSerializer.Deserialize<Dictionary<string, FigureNumber>>(json, Compact)!;
}
