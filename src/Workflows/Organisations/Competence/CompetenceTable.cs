using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Definitions;
using Procedures.Own;
using Procedures.Rules;

namespace Procedures.Organisations;

/// <summary>
/// Competence is data: rows with dates, conditions on the organisations and on the subject, a basis and how sure it is.
/// The first row that fits the case on the day answers, and the day is that of the meeting or paper, never the day of typing.
/// </summary>
public sealed class CompetenceTable
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        UnmappedMemberHandling = System.Text.Json.Serialization.JsonUnmappedMemberHandling.Disallow,
    };
    private readonly CompetenceFile file;
    private readonly OwnLayer own;
    private readonly FrozenDictionary<int, OwnCompetence> entered;

    private CompetenceTable(CompetenceFile file, OwnLayer own)
    {
        (this.file, this.own) = (file, own);
        entered = own
            .Entries.Where(entry => entry is { Kind: OwnCompetence.Kind, Content: not null })
            .ToFrozenDictionary(entry => entry.Number, entry => OwnCompetence.Read(entry.Content!.Value));
        Matters =
        [
            .. file.Matters,
            .. own.Keys(OwnCompetence.Kind).Where(key => file.Matters.All(matter => matter.Id != key)).Select(OfOffice),
        ];
    }

    /// <summary>The same with what the office entered: a matter that has an entry on a day is decided by the rows of that entry alone.</summary>
    /// <exception cref="FormatException">An entry cannot be read.</exception>
    public CompetenceTable Over(OwnLayer layer) => layer.Keys(OwnCompetence.Kind).Any() ? new(file, layer) : this;

    /// <summary>What it says who decides on, in the order of the file; then what the office has added.</summary>
    public ImmutableArray<Matter> Matters { get; }

    /// <summary>What rows of a matter may ask of a case beside its organisations and whom it is about.</summary>
    internal IEnumerable<TermWords> ConditionsOf(string matter) =>
        (file.Conditions ?? []).Where(words => words.Matters.Contains(matter));

    /// <summary>What came with the program about a matter, from one change of its rows to the next.</summary>
    internal ImmutableArray<(DateOnly From, DateOnly? To, ImmutableArray<CompetenceRow> Rows)> ShippedOf(string matter)
    {
        var rows = file.Rows.Where(row => row.Matters.Contains(matter)).ToArray();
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
                            Rows: rows.Where(row => row.Holds(matter, day))
                                .Select(row => row with { Matters = [matter], To = null })
                                .ToImmutableArray()
                        )
                )
                .Where(stretch => !stretch.Rows.IsEmpty),
        ];
    }

    /// <summary>The rows about a matter, first come first served.</summary>
    private IEnumerable<CompetenceRow> RowsOf(string matter, DateOnly on) =>
        own.At(OwnCompetence.Kind, matter, on) is { } entry ? entered[entry.Number].Rows : file.Rows;

    private Matter OfOffice(string key) =>
        own.Standing(OwnCompetence.Kind, key).LastOrDefault(entry => entry.Content is not null) is { } last
        && entered[last.Number] is { Vi: { } name } named
            ? new(key, name, named.En ?? name)
            : new(key, key, key);

    /// <summary>Reads the table. Refuses unknown properties, matters, places, bodies, types, flags and states, a matter without rows and a grade that nobody may decide, naming the row.</summary>
    /// <param name="bodies">those that there are; null: those that the program ships with</param>
    public static CompetenceTable Load(string json, Bodies? bodies = null)
    {
        CompetenceFile? file;
        try
        {
            file = JsonSerializer.Deserialize<CompetenceFile>(json, Json);
        }
        catch (JsonException e)
        {
            throw new FormatException($"The competence table cannot be read: {e.Message}", e);
        }
        if (file is not { FormatVersion: 1, Matters.Length: > 0, Rows.Length: > 0 })
            throw new FormatException(
                "The competence table has no matters or no rows, or a format version other than 1."
            );
        return file.Fault(bodies ?? Bodies.Shipped) is { } fault
            ? throw new FormatException(fault)
            : new CompetenceTable(file, OwnLayer.Empty);
    }

    /// <summary>Who is competent in a matter for this cell on this day.</summary>
    /// <exception cref="NobodyCompetent">No row fits the matter, the cell and the day.</exception>
    /// <exception cref="NotOpenedHere">Such a case is kept elsewhere.</exception>
    public Competence For(
        string matter,
        OrganisationId cell,
        DateOnly on,
        OrganisationDirectory directory,
        Func<string, bool>? isTarget = null,
        Func<string, Value>? termOf = null
    ) =>
        Fitting(matter, cell, on, directory, isTarget, termOf) switch
        {
            { Refused: { } refused } => throw new NotOpenedHere(new(refused.Vi, refused.En)),
            { } row when Read(row, cell, on, directory) is { } found => found,
            _ => throw new NobodyCompetent(directory.NameOf(cell), directory.NameOf(cell, true), on),
        };

    /// <summary>As <see cref="For"/>, null when no row fits.</summary>
    /// <param name="cell">the case's organisation</param>
    /// <param name="isTarget">whether the case's subject is one of <see cref="CompetenceTargets"/>; null: nobody knows him, and rows about such people fit nobody</param>
    /// <param name="termOf">a term of the case's procedure by its name; null: nobody knows the case, and rows that ask for one do not fit</param>
    public Competence? Find(
        string matter,
        OrganisationId cell,
        DateOnly on,
        OrganisationDirectory directory,
        Func<string, bool>? isTarget = null,
        Func<string, Value>? termOf = null
    ) =>
        Fitting(matter, cell, on, directory, isTarget, termOf) is { Refused: null } row
            ? Read(row, cell, on, directory)
            : null;

    /// <summary>Why no case of a matter is opened for somebody; null: it may be.</summary>
    public Text? Refusal(
        string matter,
        OrganisationId cell,
        DateOnly on,
        OrganisationDirectory directory,
        Func<string, bool> isTarget
    ) =>
        RowsOf(matter, on).Any(row => row.Refused is not null && row.Holds(matter, on))
        && Fitting(matter, cell, on, directory, isTarget, null)?.Refused is { } refused
            ? new(refused.Vi, refused.En)
            : null;

    /// <summary>Which bodies have a part in a matter, in any organisation, on a day (or ever, without one); empty: the table says nothing about it.</summary>
    public ImmutableArray<CompetentParties> Parties(string matter, DateOnly? on) =>
        [
            .. (on is { } asked ? RowsOf(matter, asked) : [.. file.Rows, .. entered.Values.SelectMany(own => own.Rows)])
                .Where(row =>
                    row.Refused is null && (on is { } day ? row.Holds(matter, day) : row.Matters.Contains(matter))
                )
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

    /// <summary>The shares that votes of a matter must reach, by their rules, on any day.</summary>
    public IEnumerable<string> RulesOf(string matter) =>
        file
            .Rows.Concat(entered.Values.SelectMany(own => own.Rows))
            .Where(row => row.Matters.Contains(matter))
            .SelectMany(row => row.Named)
            .Select(party => party.Rule)
            .Distinct();

    private CompetenceRow? Fitting(
        string matter,
        OrganisationId cell,
        DateOnly on,
        OrganisationDirectory directory,
        Func<string, bool>? isTarget,
        Func<string, Value>? termOf
    ) =>
        RowsOf(matter, on)
            .FirstOrDefault(row =>
                row.Holds(matter, on)
                && row.When.All(condition =>
                    condition.Holds(At(condition.Of, cell, on, directory), on, directory, isTarget, termOf)
                )
            );

    private static OrganisationId At(string place, OrganisationId cell, DateOnly on, OrganisationDirectory directory) =>
        place switch
        {
            Places.Grassroots => directory.Place(Places.Grassroots, cell, on)!.Value,
            Places.Above => directory
                .Place(Places.Above, cell, on, directory.Place(Places.Grassroots, cell, on))!
                .Value,
            Places.Province => directory.Root,
            _ => cell,
        };

    /// <summary>The row for a case; null: of the bodies that it names the organisations there have none.</summary>
    private static Competence? Read(
        CompetenceRow row,
        OrganisationId cell,
        DateOnly on,
        OrganisationDirectory directory
    )
    {
        if (row.Decider is { } decider)
        {
            var (proposes, decides) = (
                row.Proposer is { } proposer ? Acting(proposer, Powers.Proposes) : null,
                Acting(decider, Powers.Decides)
            );
            return new Competence(
                row.Case,
                proposes?.Organisation,
                proposes?.Body,
                proposes?.Rule,
                decides.Organisation,
                decides.Body,
                decides.Rule,
                row.State,
                row.Basis
            )
            {
                Named = proposes is null ? [decides] : [proposes, decides],
            };
        }
        // above the grassroots organisation there may be the province at once: it is asked once
        ImmutableArray<CompetentBody> named =
        [
            .. row.Bodies!.Select(party =>
                    party.BodyAt(At(party.Of, cell, on, directory), on, directory) is { } body
                        ? Body(party, body, party.May!)
                        : null
                )
                .OfType<CompetentBody>()
                .DistinctBy(body => (body.Organisation, body.Body)),
        ];
        return named.IsEmpty ? null : Competence.ByGrade(row.Case, named, row.State, row.Basis);

        CompetentBody Acting(CompetentParty party, Powers may) =>
            Body(party, party.ActingAt(At(party.Of, cell, on, directory), on, directory), may);
        CompetentBody Body(CompetentParty party, string body, Powers may) =>
            new(At(party.Of, cell, on, directory), body, party.Rule, may);
    }
}

/// <summary>What bodies are competent for; a procedure names the one that it settles.</summary>
public sealed record Matter(string Id, string Vi, string En);

/// <summary>The competence table names no body for this organisation on this day.</summary>
public sealed class NobodyCompetent(string organisation, string english, DateOnly on)
    : RuleFaultException(
        new(
            $"Bảng thẩm quyền chưa nêu cấp nào quyết định cho {organisation} ngày {on:dd/MM/yyyy}. Đề nghị xem lại ngày đã nhập, hoặc báo quản trị bổ sung thẩm quyền.",
            $"The competence table names no deciding body for {english} on {on:dd/MM/yyyy}. Look at the date again, or ask an administrator to complete the table."
        )
    );

/// <summary>By the competence table such a case is not kept in the product.</summary>
public sealed class NotOpenedHere(Text sentence) : RuleFaultException(sentence);

/// <summary>A row of the competence table without its organisations: places ("grassroots", "above") and bodies.</summary>
public sealed record CompetentParties(ImmutableArray<(string Of, string Body)> Bodies, string Basis)
{
    /// <summary>It names all bodies, each with the share that its vote must reach.</summary>
    public bool IsByGrade { get; init; }

    /// <summary>The grades that it tells apart, each of which somebody may decide; null: it lets somebody decide all.</summary>
    public ImmutableArray<string>? Grades { get; init; }
}
