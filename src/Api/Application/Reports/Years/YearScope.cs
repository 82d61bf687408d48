using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Reports.Years;

/// <summary>The unit and the days of one request for the year, with what has been read for it.</summary>
internal sealed class YearScope(OrganisationId unit, int year, ViewContext context, Facts facts, FactLoader loader)
{
    /// <summary>Above this many organisations, only counts are shown, and the members are not read cell by cell.</summary>
    private const int MaxUnitsInDetail = 150;

    /// <summary>
    /// The current year also looks this far back and ahead, so that nothing is missed around the new year.
    /// </summary>
    private const int MonthsAround = 3;

    // cached, because a province's page needs these for thousands of cells in every month
    private readonly Dictionary<OrganisationId, string> types = [];
    private readonly Dictionary<(string Procedure, OrganisationId Place), bool> inUse = [];

    public OrganisationId Unit => unit;
    public int Year => year;
    public ViewContext Context => context;
    public Facts Facts => facts;
    public DateOnly Today { get; } = context.Today;
    public OrganisationDirectory Tree => context.Organisations;
    public bool IsCurrent => year == Today.Year;

    /// <summary>The unit and the organisations below it.</summary>
    public HashSet<OrganisationId> Within { get; } = [.. context.Organisations.WithinAt(unit, context.Today)];

    public bool IsWide => Within.Count > MaxUnitsInDetail;

    public DateOnly From =>
        IsCurrent && Today.Month <= MonthsAround ? MonthOf(Today).AddMonths(-MonthsAround) : new(year, 1, 1);

    public DateOnly To =>
        IsCurrent && Today.Month > 12 - MonthsAround
            ? MonthOf(Today).AddMonths(MonthsAround + 1).AddDays(-1)
            : new(year, 12, 31);

    /// <summary>The cases, by procedure.</summary>
    public ILookup<string, YearCase> Cases { get; set; } = Array.Empty<YearCase>().ToLookup(row => row.Procedure);

    /// <summary>The organisations that have no meeting day, or another value from which a day is planned.</summary>
    public HashSet<OrganisationId> WithoutDay { get; } = [];

    /// <summary>A procedure in which the unit can record that day itself.</summary>
    public Definition? RecordsDay { get; set; }

    public HashSet<OrganisationId> WithoutTerm { get; } = [];

    /// <summary>The members who lack the date from which their case is counted, by the name of that day.</summary>
    public List<(Text Day, MemberRecord Member)> Undated { get; } = [];

    public static DateOnly MonthOf(DateOnly day) => new(day.Year, day.Month, 1);

    public Outlook OutlookOf(Definition definition, OrganisationId place) => new(definition, facts, place, context.Now);

    public string TypeOf(OrganisationId place)
    {
        if (!types.TryGetValue(place, out var type))
            types[place] = type = Tree.TypeAt(place, Today);
        return type;
    }

    private bool IsInUse(string procedure, OrganisationId place)
    {
        if (!inUse.TryGetValue((procedure, place), out var isInUse))
            inUse[(procedure, place)] = isInUse = context.InUse.IsInUse(procedure, place, Today);
        return isInUse;
    }

    /// <summary>Whether a day is shown. The current year also shows what has stayed undone from any earlier day.</summary>
    public bool Shows(DateOnly day, bool isPending) => day <= To && (day >= From || IsCurrent && isPending);

    /// <summary>Asks an <see cref="Outlook"/>, and loads the facts that it needs.</summary>
    public async Task<T> AskAsync<T>(Func<T> ask)
    {
        while (true)
        {
            var (answer, needs) = Outlook.Try(ask);
            if (needs.IsEmpty)
                return answer!;
            await loader.AddAsync(facts, needs);
        }
    }

    public YearState StateOf(Definition definition, OrganisationId place, IReadOnlyList<YearCase> cases) =>
        cases switch
        {
            [] => IsInUse(definition.Id, place) ? YearState.Ahead : YearState.NotInUse,
            _ when cases.Any(row => row.IsOpen) => YearState.Open,
            [{ Outcome: PeriodEnds.NotHeld }] => YearState.NotHeld,
            [{ Outcome: PeriodEnds.NoEntry }] => YearState.NoEntry,
            _ => YearState.Done,
        };

    /// <summary>Makes one line for each month of these entries.</summary>
    public static IEnumerable<YearLine> ByMonth(Definition definition, Text name, IEnumerable<YearEntry> entries) =>
        from entry in entries
        group entry by MonthOf(entry.Due) into month
        select new YearLine($"{definition.Id}.{month.Key.ToIso()}", name, definition, [.. month]);
}
