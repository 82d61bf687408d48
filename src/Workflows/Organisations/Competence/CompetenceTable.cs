using System.Collections.Frozen;
using Procedures.Definitions;
using Procedures.Overrides;
using Procedures.Rules;

namespace Procedures.Organisations;

/// <summary>
/// The competence table. Each row has dates, conditions on the organisations and the subject, a legal basis and a certainty. The first row
/// that matches the case on the day applies. The day is that of the meeting or paper, never the day of data entry.
/// </summary>
public sealed class CompetenceTable
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        UnmappedMemberHandling = System.Text.Json.Serialization.JsonUnmappedMemberHandling.Disallow,
    };
    private readonly CompetenceFile file;
    private readonly ILookup<string, CompetenceRow> shippedRowsByMatter;
    private readonly OverrideSet overrides;
    private readonly FrozenDictionary<int, CompetenceOverride> overridesByNumber;

    private CompetenceTable(CompetenceFile file, OverrideSet overrides)
    {
        this.file = file;
        this.overrides = overrides;
        shippedRowsByMatter = (
            from row in file.Rows
            from matter in row.Matters.Distinct()
            select (matter, row)
        ).ToLookup(pair => pair.matter, pair => pair.row);
        overridesByNumber = overrides
            .Entries.Where(entry => entry is { Kind: CompetenceOverride.Kind, Content: not null })
            .ToFrozenDictionary(entry => entry.Number, entry => CompetenceOverride.Read(entry.Content!.Value));
        Matters =
        [
            .. file.Matters,
            .. overrides
                .Keys(CompetenceOverride.Kind)
                .Where(key => file.Matters.All(matter => matter.Id != key))
                .Select(CustomMatter),
        ];
    }

    /// <summary>
    /// Returns the table with the office's overrides. On a day when a matter has an override, only the rows of that override apply.
    /// </summary>
    /// <exception cref="FormatException">An entry cannot be read.</exception>
    public CompetenceTable ApplyOverrides(OverrideSet layer) =>
        layer.Keys(CompetenceOverride.Kind).Any() ? new(file, layer) : this;

    /// <summary>The matters of the table in the order of the file, followed by those that the office added.</summary>
    public ImmutableArray<Matter> Matters { get; }

    /// <summary>Returns the conditions on a case's terms that rows of a matter may use, besides those on organisations and the subject.</summary>
    internal IEnumerable<TermWords> ConditionsOf(string matter) =>
        (file.Conditions ?? []).Where(words => words.Matters.Contains(matter));

    /// <summary>Returns the shipped rows of a matter, split into periods in which they do not change.</summary>
    internal ImmutableArray<(DateOnly From, DateOnly? To, ImmutableArray<CompetenceRow> Rows)> ShippedPeriodsOf(
        string matter
    )
    {
        var rows = shippedRowsByMatter[matter].ToArray();
        DateOnly[] days =
        [
            .. rows.SelectMany(row => new[] { row.From ?? DateOnly.MinValue, row.To?.AddDays(1) })
                .OfType<DateOnly>()
                .Distinct()
                .Order(),
        ];
        return
        [
            .. days.Select(
                    (day, at) =>
                        (
                            From: day,
                            To: at + 1 < days.Length ? days[at + 1].AddDays(-1) : (DateOnly?)null,
                            Rows: rows.Where(row => row.AppliesTo(matter, day))
                                .Select(row => row with { Matters = [matter], To = null })
                                .ToImmutableArray()
                        )
                )
                .Where(period => !period.Rows.IsEmpty),
        ];
    }

    /// <summary>Returns the rows to search for a matter, in order. The first matching row applies.</summary>
    private IEnumerable<CompetenceRow> RowsOf(string matter, DateOnly on) =>
        overrides.Find(CompetenceOverride.Kind, matter, on) is { } entry
            ? overridesByNumber[entry.Number].Rows
            : shippedRowsByMatter[matter];

    /// <summary>Returns the shipped rows of a matter and those of its overrides, whatever their days.</summary>
    private IEnumerable<CompetenceRow> AllRowsOf(string matter) =>
        shippedRowsByMatter[matter]
            .Concat(
                overridesByNumber.Values.SelectMany(entry => entry.Rows).Where(row => row.Matters.Contains(matter))
            );

    /// <summary>Checks whether at least one row, of any date, names a deciding body for the matter.</summary>
    internal bool HasDeciderFor(string matter) => AllRowsOf(matter).Any(row => row.Refused is null);

    private Matter CustomMatter(string key) =>
        overrides.CurrentEntriesOf(CompetenceOverride.Kind, key).LastOrDefault(entry => entry.Content is not null)
            is { } last
        && overridesByNumber[last.Number] is { Vi: { } name } named
            ? new(key, name, named.En ?? name)
            : new(key, key, key);

    /// <summary>Reads the table. Refuses unknown properties, matters, places, bodies, types, flags and states, a matter without rows and a grade that nobody may decide, naming the row.</summary>
    /// <param name="bodies">the known bodies; null: the shipped bodies</param>
    public static CompetenceTable Load(string json, Bodies? bodies = null)
    {
        CompetenceFile? file;
        try
        {
            file = JsonSerializer.Deserialize<CompetenceFile>(json, Json);
        }
        catch (JsonException exception)
        {
            throw new FormatException($"The competence table cannot be read: {exception.Message}", exception);
        }
        if (file is not { FormatVersion: 1, Matters.Length: > 0, Rows.Length: > 0 })
            throw new FormatException(
                "The competence table has no matters or no rows, or a format version other than 1."
            );
        return file.Fault(bodies ?? Bodies.Shipped) is { } fault
            ? throw new FormatException(fault)
            : new CompetenceTable(file, OverrideSet.Empty);
    }

    /// <summary>Who is competent in a matter for this cell on this day.</summary>
    /// <exception cref="NobodyCompetent">No row fits the matter, the cell and the day.</exception>
    /// <exception cref="NotOpenedHere">Such a case is handled outside this system.</exception>
    public Competence For(
        string matter,
        OrganisationId cell,
        DateOnly on,
        OrganisationDirectory directory,
        Func<string, bool>? isTarget = null,
        Func<string, Value>? termOf = null
    ) =>
        FindRow(matter, cell, on, directory, isTarget, termOf) switch
        {
            { Refused: { } refused } => throw new NotOpenedHere(new(refused.Vi, refused.En)),
            { } row when Resolve(row, cell, on, directory) is { } found => found,
            _ => throw new NobodyCompetent(directory.NameOf(cell), directory.LabelOf(cell).En, on),
        };

    /// <summary>As <see cref="For"/>, null when no row fits.</summary>
    /// <param name="cell">the case's organisation</param>
    /// <param name="isTarget">
    /// whether the case's subject is one of <see cref="CompetenceTargets"/>; null: the subject is unknown, and rows with such a condition
    /// do not match
    /// </param>
    /// <param name="termOf">
    /// returns a term of the case's procedure by name; null: the case is unknown, and rows with a condition on a term do not match
    /// </param>
    public Competence? Find(
        string matter,
        OrganisationId cell,
        DateOnly on,
        OrganisationDirectory directory,
        Func<string, bool>? isTarget = null,
        Func<string, Value>? termOf = null
    ) =>
        FindRow(matter, cell, on, directory, isTarget, termOf) is { Refused: null } row
            ? Resolve(row, cell, on, directory)
            : null;

    /// <summary>Returns why no case of a matter may be opened for a person, or null if one may be opened.</summary>
    public Text? FindRefusal(
        string matter,
        OrganisationId cell,
        DateOnly on,
        OrganisationDirectory directory,
        Func<string, bool> isTarget
    ) =>
        RowsOf(matter, on).Any(row => row.Refused is not null && row.AppliesTo(matter, on))
        && FindRow(matter, cell, on, directory, isTarget, null)?.Refused is { } refused
            ? new(refused.Vi, refused.En)
            : null;

    /// <summary>
    /// Returns the bodies that take part in a matter, in any organisation, on a day (on any day if none is given). Empty if the table has
    /// no row for it.
    /// </summary>
    public ImmutableArray<CompetentParties> Parties(string matter, DateOnly? on) =>
        [
            .. (on is { } day ? RowsOf(matter, day).Where(row => row.AppliesTo(matter, day)) : AllRowsOf(matter))
                .Where(row => row.Refused is null)
                .Select(row => new CompetentParties(
                    [
                        .. row.Named.SelectMany(party =>
                            new[] { party.Body, party.OrElse }.OfType<string>().Select(body => (party.Of, body))
                        ),
                    ],
                    row.Basis
                )
                {
                    IsByGrade = row.Bodies is not null,
                    Grades =
                        row.Bodies is { } bodies && bodies.All(body => body.May!.WithAll is null)
                            ? bodies.SelectMany(body => body.May!.ByGrade.Keys).Distinct().ToImmutableArray()
                            : null,
                }),
        ];

    /// <summary>Returns the ids of the thresholds that votes on a matter must reach, on any day.</summary>
    public IEnumerable<string> RulesOf(string matter) =>
        AllRowsOf(matter).SelectMany(row => row.Named).Select(party => party.Rule).Distinct();

    private CompetenceRow? FindRow(
        string matter,
        OrganisationId cell,
        DateOnly on,
        OrganisationDirectory directory,
        Func<string, bool>? isTarget,
        Func<string, Value>? termOf
    ) =>
        RowsOf(matter, on)
            .FirstOrDefault(row =>
                row.AppliesTo(matter, on)
                && row.When.All(condition =>
                    condition.Holds(ResolvePlace(condition.Of, cell, on, directory), on, directory, isTarget, termOf)
                )
            );

    private static OrganisationId ResolvePlace(
        string place,
        OrganisationId cell,
        DateOnly on,
        OrganisationDirectory directory
    ) =>
        place switch
        {
            Places.Grassroots => directory.Place(Places.Grassroots, cell, on)!.Value,
            Places.Above => directory
                .Place(Places.Above, cell, on, directory.Place(Places.Grassroots, cell, on))!
                .Value,
            Places.Province => directory.Root,
            _ => cell,
        };

    /// <summary>Applies a row to a case. Returns null if the case's organisations have none of the bodies that the row names.</summary>
    private static Competence? Resolve(
        CompetenceRow row,
        OrganisationId cell,
        DateOnly on,
        OrganisationDirectory directory
    )
    {
        if (row.Decider is { } decider)
        {
            var proposingBody = row.Proposer is { } proposer ? ResolveActingBody(proposer, Powers.Proposes) : null;
            var decidingBody = ResolveActingBody(decider, Powers.Decides);
            return new Competence(
                row.Case,
                proposingBody?.Organisation,
                proposingBody?.Body,
                proposingBody?.Rule,
                decidingBody.Organisation,
                decidingBody.Body,
                decidingBody.Rule,
                row.State,
                row.Basis
            )
            {
                Named = proposingBody is null ? [decidingBody] : [proposingBody, decidingBody],
            };
        }
        // The level above may be the province itself, and a full committee may act for a standing committee.
        // Such a body is listed once, at the position of its first entry and with the powers of its last (highest)
        // entry.
        ImmutableArray<CompetentBody> named =
        [
            .. row.Bodies!.Select(party =>
                    party.BodyAt(ResolvePlace(party.Of, cell, on, directory), on, directory) is { } body
                        ? CreateBody(party, body, party.May!)
                        : null
                )
                .OfType<CompetentBody>()
                .GroupBy(body => (body.Organisation, body.Body))
                .Select(same => same.Last()),
        ];
        return named.IsEmpty ? null : Competence.CreateByGrade(row.Case, named, row.State, row.Basis);

        CompetentBody ResolveActingBody(CompetentParty party, Powers may) =>
            CreateBody(party, party.ActingBodyAt(ResolvePlace(party.Of, cell, on, directory), on, directory), may);
        CompetentBody CreateBody(CompetentParty party, string body, Powers may) =>
            new(ResolvePlace(party.Of, cell, on, directory), body, party.Rule, may);
    }
}

/// <summary>A matter that bodies decide. A procedure names the matter that it handles.</summary>
public sealed record Matter(string Id, string Vi, string En);

/// <summary>The competence table names no body for this organisation on this day.</summary>
public sealed class NobodyCompetent(string organisation, string english, DateOnly on)
    : RuleFaultException(
        new(
            $"Bảng thẩm quyền chưa nêu cấp nào quyết định cho {organisation} ngày {on.Print()}. Đề nghị xem lại ngày đã nhập, hoặc báo quản trị bổ sung thẩm quyền.",
            $"The competence table has no deciding body for {english} on {on.Print()}. Check the date, or ask "
                + "an administrator to update the table."
        )
    );

/// <summary>The competence table says that such a case is not handled in this system.</summary>
public sealed class NotOpenedHere(Text sentence) : RuleFaultException(sentence);

/// <summary>A row of the competence table without its organisations: places ("grassroots", "above") and bodies.</summary>
public sealed record CompetentParties(ImmutableArray<(string Of, string Body)> Bodies, string Basis)
{
    /// <summary>True if the row lists all bodies, each with the threshold that its vote must reach.</summary>
    public bool IsByGrade { get; init; }

    /// <summary>The grades that the row distinguishes; some body may decide each of them. Null if a body has one power for all grades.</summary>
    public ImmutableArray<string>? Grades { get; init; }
}
