using Procedures.Api.Storage.Database;
using Procedures.Figures;

namespace Procedures.Api.Storage.Reports.Figures;

/// <summary>Stores targets and typed numbers. Rows are only added, and the latest one counts.</summary>
[Singleton]
public sealed class FigureEntryStore(IDatabase database)
{
    private const string Columns = "kind, figure, first_day, last_day, number, source";

    private static readonly Statement ReadOfOrganisation = new(
        $"select {Columns} from figure_entries where organisation = $1:int order by id"
    );
    private static readonly Statement ReadTargets = new(
        "select organisation, number from figure_entries where kind = 'target' and figure = $1:text and first_day = $2:day and last_day = $3:day order by id"
    );
    private static readonly Statement Put = new(
        $"insert into figure_entries (organisation, {Columns}, at, \"by\") values ($1:int, $2:text, $3:text, $4:day, $5:day, $6:long, $7:text, $8:long, $9:int)"
    );
    private static readonly Statement ReadTyped = new(
        "select organisation, figure, number, source from figure_entries where kind = 'typed' and first_day = $1:day and last_day = $2:day order by id"
    );

    /// <summary>Returns an organisation's current entries.</summary>
    public async Task<ImmutableArray<FigureEntry>> ListAsync(
        OrganisationId organisation,
        CancellationToken cancel = default
    )
    {
        var entries = await database.ListAsync(
            ReadOfOrganisation.With(organisation),
            row => new FigureEntry(
                row.Text(0),
                row.Text(1),
                new(row.Day(2), row.Day(3)),
                row.LongOrNull(4),
                row.Text(5)
            ),
            cancel
        );
        return FigureEntry.CurrentEntries(entries);
    }

    /// <summary>Returns every organisation's target for a figure and year.</summary>
    public async Task<IReadOnlyDictionary<OrganisationId, long>> TargetsAsync(
        string figure,
        FigurePeriod year,
        CancellationToken cancel = default
    )
    {
        var targets = new Dictionary<OrganisationId, long>();
        await database.ReadAsync(cancel, new Query(ReadTargets.With(figure, year.First, year.Last), row =>
            {
                if (row.IsNull(1))
                    targets.Remove(row.Organisation(0));
                else
                    targets[row.Organisation(0)] = row.Long(1);
            }));
        return targets;
    }

    /// <summary>What each organisation has typed for each figure of a period.</summary>
    public async Task<Dictionary<(OrganisationId Organisation, string Figure), FigureEntry>> TypedAsync(
        FigurePeriod period,
        CancellationToken cancel
    )
    {
        var typed = new Dictionary<(OrganisationId, string), FigureEntry>();
        await database.ReadAsync(
            cancel,
            new Query(ReadTyped.With(period.First, period.Last), row =>
                typed[(row.Organisation(0), row.Text(1))] = new(
                    FigureEntry.Typed,
                    row.Text(1),
                    period,
                    row.LongOrNull(2),
                    row.Text(3)
                )
            )
        );
        return typed;
    }

    public static Call BuildAddCall(OrganisationId organisation, FigureEntry entry, Instant at, PersonId by) =>
        Put.With(
            organisation,
            entry.Kind,
            entry.Figure,
            entry.Period.First,
            entry.Period.Last,
            entry.Number,
            entry.Source,
            at,
            by
        );
}
