using System.Collections.Concurrent;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register.People;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Overrides;
using Procedures.Rules;

namespace Procedures.Api.Storage.Rules;

/// <summary>Reads the reference data into memory, all of one version.</summary>
internal static class ReferenceDataLoader
{
    private static readonly Statement Organisations = new(
        "select id, code, name, name_en, area, founded, dissolved, kind, place, symbol, term_from, term_name, provisional_code, successor from organisations order by id"
    );
    private static readonly Statement Names = new(
        "select organisation, until, name, name_en, place from organisation_names order by organisation, until"
    );
    private static readonly Statement Parents = new(
        "select organisation, parent, valid_from, valid_to from organisation_parents order by organisation, valid_from"
    );
    private static readonly Statement Types = new(
        "select organisation, type, valid_from, valid_to from organisation_types order by organisation, valid_from"
    );
    private static readonly Statement Flags = new(
        "select organisation, flag, valid_from, valid_to from organisation_flags order by organisation, flag, valid_from"
    );
    private static readonly Statement Positions = new(
        "select id, person, name, organisation, role, valid_from, valid_to, on_paper from positions order by id"
    );
    private static readonly Statement Absences = new(
        "select a.person, a.first_day, a.last_day, a.substitute, p.name, a.substitute_posts from absences a left join persons p on p.id = a.substitute"
    );
    private static readonly Statement WithoutAccount = new(
        "select person from positions except select person from accounts where enabled"
    );
    private static readonly Statement Seats = new(
        "select organisation, body, person, name, valid_from, valid_to from body_members order by organisation, body, person"
    );
    private static readonly Statement Days = new(
        "select organisation, day, kind, vi, en, source, state, provisional from calendar_days"
    );
    private static readonly Statement Definitions = new(
        "select version_id, procedure, version, published from definitions where published_at is not null"
    );
    private static readonly ManyStatement DefinitionJson = new(
        "select version_id, json from definitions where version_id in ($keys:text)"
    );

    /// <summary>Parsed definitions by their JSON. All hosts of a process share them, because parsing takes much of the start-up time.</summary>
    private static readonly ConcurrentDictionary<string, Lazy<Definition>> ParsedByJson = [];

    public static async Task<ReferenceData> LoadAsync(
        ShippedFiles files,
        ReferenceData? previous,
        Func<Query[], Task> read
    )
    {
        long version = 0;
        var organisations = new List<Organisation>();
        var names = new List<(OrganisationId Of, FormerName Row)>();
        var parents = new List<(OrganisationId Of, Dated<OrganisationId?> Row)>();
        var types = new List<(OrganisationId Of, Dated<string> Row)>();
        var flags = new List<(OrganisationId Of, Dated<string> Row)>();
        var positions = new List<Position>();
        var absences = new List<Absence>();
        var withoutAccount = new HashSet<PersonId>();
        var seats = new List<BodyMember>();
        var days = new List<CalendarEdit>();
        var confirmedYears = new List<int>();
        var definitions = new List<(string VersionId, string Procedure, int Version, bool Published)>();
        var switches = new Dictionary<string, SwitchOrder?>();
        var rollout = RolloutSwitches.Untouched;
        var firstDays = new Dictionary<string, FirstDay>();
        var overrides = new List<OverrideEntry>();
        var regulations = new List<StoredRegulation>();
        var namesakes = new List<PersonSummary>();
        // The version is read first, so the data is at least as new. The data is read again when the version changes.
        await read([
            new(StepStatements.ReadRegisterVersion.With(), row => version = row.Long(0)),
            new(Organisations.With(), row => organisations.Add(OrganisationOf(row))),
            new(Names.With(), row =>
                names.Add((row.Organisation(0), new(row.Instant(1), row.Text(2), row.Text(3), row.TextOrNull(4))))
            ),
            new(Parents.With(), row =>
                parents.Add((row.Organisation(0), new(row.OrganisationOrNull(1), row.Day(2), row.DayOrNull(3))))
            ),
            new(Types.With(), row => types.Add((row.Organisation(0), new(row.Text(1), row.Day(2), row.DayOrNull(3))))),
            new(Flags.With(), row => flags.Add((row.Organisation(0), new(row.Text(1), row.Day(2), row.DayOrNull(3))))),
            new(Positions.With(), row => positions.Add(PostOf(row))),
            new(Absences.With(), row => absences.Add(AbsenceOf(row))),
            new(WithoutAccount.With(), row => withoutAccount.Add(row.Person(0))),
            new(Seats.With(), row =>
                seats.Add(
                    new(row.Organisation(0), row.Text(1), row.Person(2), row.Text(3), row.Day(4), row.DayOrNull(5))
                )
            ),
            new(Days.With(), row => days.Add(CalendarEditOf(row))),
            CalendarNotice.BuildReadQuery(notice => confirmedYears.Add(notice.Year)),
            new(Definitions.With(), row => definitions.Add((row.Text(0), row.Text(1), row.Int(2), row.Flag(3)))),
            SwitchStore.BuildReadAllQuery(switches),
            RolloutSwitches.BuildReadQuery(found => rollout = found),
            FirstDayStore.BuildReadQuery(firstDays),
            RegulationStore.BuildReadReadyQuery(regulations.Add),
            NamesakeGroups.BuildReadQuery(namesakes),
            OverrideStore.BuildEntriesAfterQuery(previous?.Overrides.Last ?? 0, overrides.Add),
        ]);
        var catalogue = await BuildCatalogueAsync(definitions, switches, previous, read);
        var parentsOf = parents.ToLookup(row => row.Of, row => row.Row);
        var typesOf = types.ToLookup(row => row.Of, row => row.Row);
        var flagsOf = flags.ToLookup(row => row.Of, row => row.Row);
        var namesOf = names.ToLookup(row => row.Of, row => row.Row);
        var tree = organisations
            .Select(organisation =>
                organisation with
                {
                    Parents = [.. parentsOf[organisation.Id]],
                    Types = [.. typesOf[organisation.Id]],
                    Flags = [.. flagsOf[organisation.Id]],
                    FormerNames = [.. namesOf[organisation.Id]],
                }
            )
            .ToArray();
        // An empty register still needs a root, so that the host can start before the first import.
        if (tree.Length == 0)
            tree = [PlaceholderRoot];
        var loaded = new ReferenceData(
            version,
            new OrganisationDirectory(version, tree, positions, absences, seats, previous?.Directory.Known)
            {
                WithoutAccount = withoutAccount,
            },
            new Calendars(files.Calendar.WithConfirmedYears(confirmedYears), days),
            previous?.Rules ?? files.Shipped.Rules,
            previous?.Competence ?? files.Shipped.Competence,
            catalogue,
            files.Province
        )
        {
            Shipped = files.Shipped,
            Switchboard = rollout,
            FirstDays = firstDays.ToImmutableDictionary(),
            Regulations = [.. regulations],
            Namesakes = NamesakeGroups.ByCell(namesakes),
            Overrides = previous?.Overrides ?? OverrideSet.Empty,
        };
        return overrides.Count == 0 ? loaded : loaded.With(overrides);
    }

    private static async Task<DefinitionCatalogue> BuildCatalogueAsync(
        List<(string VersionId, string Procedure, int Version, bool Published)> definitions,
        Dictionary<string, SwitchOrder?> switches,
        ReferenceData? previous,
        Func<Query[], Task> read
    )
    {
        var parsed = await ReadDefinitionsAsync(
            [.. definitions.Select(row => row.VersionId)],
            previous?.Definitions ?? DefinitionCatalogue.Empty,
            read
        );
        // a version without cases may have been deleted between the two reads
        var versions = definitions
            .Where(row => parsed.ContainsKey(row.VersionId))
            .Select(row => (row.VersionId, row.Procedure, row.Version, row.Published, parsed[row.VersionId]));
        return new DefinitionCatalogue(versions, switches.ToImmutableDictionary());
    }

    /// <summary>A published version never changes, and together they take megabytes, so only new ones are read.</summary>
    private static async Task<Dictionary<string, Lazy<Definition>>> ReadDefinitionsAsync(
        string[] versionIds,
        DefinitionCatalogue previous,
        Func<Query[], Task> read
    )
    {
        var parsed = versionIds.Where(previous.Has).ToDictionary(id => id, id => previous.FindLazy(id)!);
        string[] unknown = [.. versionIds.Where(id => !previous.Has(id))];
        if (unknown.Length > 0)
            await read([
                .. DefinitionJson.BuildQueries(unknown, row => parsed[row.Text(0)] = ParseLazily(row.Text(1))),
            ]);
        return parsed;
    }

    private static Absence AbsenceOf(Row row) =>
        new(row.Person(0), row.Day(1), row.Day(2), row.PersonOrNull(3), row.TextOrNull(4))
        {
            SubstitutePosts = row.TextOrNull(5) is { } ids ? JsonSerializer.Deserialize<int[]>(ids) : null,
        };

    private static Position PostOf(Row row) =>
        new(row.Int(0), row.Person(1), row.Text(2), row.Organisation(3), row.Text(4), row.Day(5), row.DayOrNull(6))
        {
            OnPaper = row.Flag(7),
        };

    private static Organisation OrganisationOf(Row row) =>
        new(
            row.Organisation(0),
            row.Text(1),
            row.Text(2),
            row.Text(3),
            [],
            [],
            [],
            row.TextOrNull(4),
            row.Day(5),
            row.DayOrNull(6)
        )
        {
            Kind = row.TextOrNull(7),
            Place = row.TextOrNull(8),
            Symbol = row.TextOrNull(9),
            Term = row.DayOrNull(10) is { } from ? new(from, row.TextOrNull(11) ?? "") : null,
            ProvisionalCode = row.Flag(12),
            Successor = row.OrganisationOrNull(13),
        };

    private static Organisation PlaceholderRoot =>
        new(
            new OrganisationId(1),
            "000",
            "Đảng bộ tỉnh",
            "Provincial Party organisation",
            Dated.Since<OrganisationId?>(null, ReferenceData.UnknownFounding),
            Dated.Since(OrganisationTypes.Province, ReferenceData.UnknownFounding),
            [],
            null,
            ReferenceData.UnknownFounding
        );

    private static CalendarEdit CalendarEditOf(Row row) =>
        new(
            row.Int(0) == 0 ? null : row.Organisation(0),
            row.Day(1),
            row.Text(2) == CalendarDayRow.Removed
                ? null
                : new CalendarRow(
                    row.Day(1),
                    row.Text(2) == CalendarDayRow.Working ? DayKind.Working : DayKind.Off,
                    row.Text(3),
                    row.Text(4),
                    row.Text(5),
                    Enum.Parse<Confidence>(row.Text(6), ignoreCase: true),
                    row.Flag(7)
                )
        );

    private static Lazy<Definition> ParseLazily(string json) =>
        ParsedByJson.GetOrAdd(json, _ => new(() => WorkflowDocument.Parse(json).ToDefinition()));
}
