using Procedures.Figures;
using Procedures.Figures.Forms;
using Procedures.Figures.Locks;
using Procedures.Organisations;
using Procedures.Workflows.Tests.Organisations;

namespace Procedures.Workflows.Tests.Figures;

/// <summary>The members of <see cref="ATree"/>, and what its organisations report of them.</summary>
internal sealed class AReport
{
    public static readonly DateOnly FirstList = new(2025, 12, 1);

    private readonly List<MemberRow> rows = [];
    private readonly Dictionary<OrganisationId, IReadOnlyDictionary<string, FigureNumber>> locked = [];
    private readonly List<(OrganisationId Unit, FigureEntry Entry)> typed = [];
    private readonly Dictionary<OrganisationId, long> closed = [];
    private int people;

    public OrganisationDirectory Tree { get; set; } = ATree.Directory();

    /// <summary>Adds full members from the first import.</summary>
    public AReport Members(int cell, int count, DateOnly? from = null)
    {
        for (var i = 0; i < count; i++)
            Add(++people, cell, MemberStates.Official, from ?? FirstList, new(2000, 1, 1));
        return this;
    }

    /// <summary>Adds a full member for each value of a detail.</summary>
    public AReport MembersWith(int cell, string detail, params string[] values)
    {
        foreach (var value in values)
        {
            Members(cell, 1);
            rows[^1] = rows[^1] with
            {
                Record = rows[^1].Record with { Details = DetailValues.From([new(detail, value)]) },
            };
        }
        return this;
    }

    /// <summary>Somebody is admitted.</summary>
    public AReport Admitted(int cell, DateOnly on) => Add(++people, cell, MemberStates.Probationary, on, on);

    /// <summary>Changes the state and cell of a person from a date.</summary>
    public AReport Becomes(int person, string state, int cell, DateOnly from) =>
        Add(person, cell, state, from, rows.First(row => row.Person == new PersonId(person)).Record.JoinDate);

    private AReport Add(int person, int cell, string state, DateOnly from, DateOnly? joined)
    {
        rows.Add(
            new(
                new MemberRecord(
                    new(person),
                    $"Hồ Văn Mẫu {person}",
                    new(1980, 5, 1),
                    person % 2 == 0 ? "female" : "male",
                    "kinh",
                    state,
                    new(cell),
                    joined
                ),
                from,
                null,
                new Instant(rows.Count),
                "import"
            )
        );
        return this;
    }

    public AReport Typed(int unit, string figure, long number, FigurePeriod period)
    {
        typed.Add((new(unit), new(FigureEntry.Typed, figure, period, number, "Biểu 1")));
        return this;
    }

    /// <summary>Sets the member count that a unit reported at the end of the previous period.</summary>
    public AReport Closed(int unit, long members)
    {
        closed[new(unit)] = members;
        return this;
    }

    /// <summary>Locks some units, as they would be locked now.</summary>
    public AReport Lock(FigurePeriod period, params int[] units)
    {
        foreach (var unit in units)
            locked[new(unit)] = Of(period).GetFigures(new(unit));
        return this;
    }

    /// <param name="today">by default, the day after the period</param>
    public ReportBook Of(FigurePeriod period, DateOnly? today = null)
    {
        var book = MemberBook.From(
            rows.GroupBy(row => row.Person)
                .OrderBy(history => history.Key.Value)
                .SelectMany(person => CountedMember.ListFromHistory([.. person], new Instant(long.MaxValue)))
        );
        var on = period.Until(today ?? period.Last.AddDays(1)).Last;
        return new(
            new PeriodBook(new(period, on, book, Tree, Bands)),
            new(
                locked.ToDictionary(),
                typed
                    .Where(entered => entered.Entry.Period == period)
                    .ToLookup(entered => entered.Unit, entered => entered.Entry),
                closed
            )
        );
    }

    public static readonly FormBands Bands = new(
        [18, 31, 36, 41, 46, 51, 56, 61],
        [new(1945, 8, 19), new(1954, 7, 21), new(1975, 5, 1)]
    );
}

internal static class ReadFigures
{
    public static long? At(this ReportBook book, int unit, string figure) =>
        book.GetFigures(new OrganisationId(unit)).GetValueOrDefault(figure).N;
}
