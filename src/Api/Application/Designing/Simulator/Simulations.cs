using Procedures.Api.Application.Designing.Bundles;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Simulation;

namespace Procedures.Api.Application.Designing.Simulator;

/// <summary>
/// Simulates a procedure in the built-in scene, or in a real cell with the real tree, people, calendar and rules. Nothing is written.
/// </summary>
[Singleton]
public sealed class Simulations(ReferenceDataCache referenceData, PersonStore people, CaseClock clock)
{
    public static readonly Refusal TooLong = new(
        "simulation-too-long",
        "Mô phỏng mất quá nhiều thời gian nên đã dừng (tối đa 500 bước và 20 giây). Đề nghị rút ngắn kịch bản.",
        "The simulation took too long and was stopped (the limit is 500 steps and 20 seconds). Shorten the scenario."
    );
    public static readonly Refusal NotACell = Refusal.ForField(
        "given.unit",
        "not-a-cell",
        new("Đề nghị chọn một chi bộ đang hoạt động.", "Choose a cell that is active on that date.")
    );
    public static readonly Refusal NoMember = Refusal.ForField(
        "given.subject.person",
        "unknown-person",
        new("Đề nghị chọn đảng viên của hồ sơ trong chi bộ này.", "Choose the member the case is about.")
    );

    /// <summary>A scenario has a few dozen steps. A run that takes longer than this is stuck.</summary>
    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(20);
    private const int MaxSteps = 500;
    private const int MaxLoads = 40;

    public sealed record Simulation(ScenarioRun Run, IReadOnlyDictionary<PersonId, string> UserNames)
    {
        /// <summary>Where and why the scenario first fails; null if it passes.</summary>
        public Text? FirstFailure
        {
            get
            {
                if (Run.Cause is not { } failure)
                    return null;
                var day = (Run.Moments[failure.Step - 1].Today).Print();
                return new(
                    $"Thao tác {failure.Step}, ngày {day}. {failure.Explanation.Vi}",
                    $"Step {failure.Step}, on {day}: {failure.Explanation.En}."
                );
            }
        }
    }

    /// <summary>
    /// The setting of a run: a place with its people, and all procedures, including the one under test.
    /// </summary>
    internal sealed record Stage(
        ScenarioSetting Ground,
        Definition[] Definitions,
        IReadOnlyDictionary<PersonId, string> UserNames,
        CancellationToken Cancel
    );

    /// <summary>The office's reference data, with the overrides that wait in this workflow.</summary>
    internal ReferenceData DataFor(Definition definition, ReferenceData? office = null) =>
        new PendingOverrides(definition, office ?? referenceData.Current, clock.Today).Applied;

    /// <summary>Runs one variant. Refuses if the place or the person does not fit, or if the run takes too long.</summary>
    public Task<Result<Simulation>> RunAsync(
        Scenario scenario,
        ScenarioCase variant,
        Definition definition,
        CancellationToken cancel
    ) => RunAsync(scenario, variant, definition, referenceData.Current, cancel);

    internal async Task<Result<Simulation>> RunAsync(
        Scenario scenario,
        ScenarioCase variant,
        Definition definition,
        ReferenceData office,
        CancellationToken cancel
    )
    {
        if (variant.Steps.Length > MaxSteps)
            return TooLong;
        return await PlayAsync(variant.Given, definition, office, Play, cancel);

        Simulation Play(Stage stage) =>
            new(
                ScenarioRun.Run(scenario, variant, stage.Ground, stage.Definitions, checksReplay: false, stage.Cancel),
                stage.UserNames
            );
    }

    /// <summary>Prepares the given place, and runs a function in it. The function may be called several times.</summary>
    internal async Task<Result<T>> PlayAsync<T>(
        ScenarioGiven given,
        Definition definition,
        ReferenceData office,
        Func<Stage, T> play,
        CancellationToken cancel
    )
    {
        var current = DataFor(definition, office);
        var earlier = given.Version is null ? null : current.Definitions.Find(given.Version);
        if (given.Version is not null && earlier?.Id != definition.Id)
            return DefinitionRefusals.NoSuchDefinition;
        Definition[] definitions =
        [
            .. current.Definitions.PublishedOrSwitchedOff.Where(other => other.Id != definition.Id),
            definition,
        ];
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(TimeLimit);
        try
        {
            if (given.Unit is { } unit)
                return await PlayInCellAsync(new OrganisationId(unit), given, definition, current, PlayOn, limit.Token);
            var sample = ScenarioSetting.Create(given.Scene ?? new(), given.Subject ?? new(), TablesOf(current));
            return PlayOn(sample, ImmutableDictionary<PersonId, string>.Empty);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            return TooLong;
        }
        catch (RuleFaultException fault)
        {
            return new Refusal("rule-fault", fault.Sentence.Vi, fault.Sentence.En);
        }
        // The "given" part is user input too, so it may be invalid.
        catch (Exception exception)
            when (exception is FormatException or InvalidOperationException or ArgumentException)
        {
            return new Refusal(
                "unreadable-scenario",
                $"Kịch bản chưa đúng: {exception.Message}",
                $"The scenario is not valid: {exception.Message}"
            );
        }

        T PlayOn(ScenarioSetting setting, IReadOnlyDictionary<PersonId, string> userNames) =>
            play(new(setting with { Earlier = earlier }, definitions, userNames, limit.Token));
    }

    internal static SimulationTables TablesOf(ReferenceData data) =>
        new(data.Competence, data.Rules, data.Calendars.Province, data.Directory.Known);

    /// <summary>
    /// Runs in a real cell. If the scenario needs people outside the cell and the committees above it, loads them and starts again.
    /// </summary>
    private async Task<Result<T>> PlayInCellAsync<T>(
        OrganisationId cell,
        ScenarioGiven given,
        Definition definition,
        ReferenceData current,
        Func<ScenarioSetting, IReadOnlyDictionary<PersonId, string>, T> play,
        CancellationToken cancel
    )
    {
        var day = given.Clock;
        var directory = current.Directory;
        if (
            directory.Find(cell) is not { } found
            || found.Founded > day
            || found.Dissolved < day
            || !OrganisationTypes.IsCell(directory.TypeAt(cell, day))
        )
            return NotACell;
        var userNames = await people.AccountsAsync(cancel);
        var cells = new HashSet<OrganisationId> { cell };
        var persons = OfficialsAround(cell, directory, day);
        var subject = given.Subject?.Person is { } member ? new PersonId(member) : (PersonId?)null;
        if (subject is { } concerned)
            persons.Add(concerned);
        for (var loads = 0; loads < MaxLoads; loads++)
        {
            // What the register knows today counts as known on the scenario's date, too.
            var startOfDay = Instant.StartOf(day);
            ImmutableArray<MemberRow> rows =
            [
                .. (await people.HistoriesAsync(cells, persons, cancel)).Select(row =>
                    row.RecordedAt > startOfDay ? row with { RecordedAt = startOfDay } : row
                ),
            ];
            if (subject is { } about && rows.All(row => row.Person != about))
                return NoMember;
            if (subject is null && definition.SubjectKind == Subject.Member)
                return NoMember;
            var scene = new SimulatedScene(
                directory,
                current.Competence,
                current.Rules,
                current.Calendars.Get(cell, directory, day),
                rows,
                [.. userNames.Keys]
            )
            {
                Known = new LoadedPeople([.. cells], [.. persons]),
                Province = current.Province,
                Daily = subject is { } subjectId ? [subjectId] : [],
            };
            var records = rows.Select(row => row.Person)
                .Distinct()
                .Select(person => MemberHistory.AsOf(rows.Where(row => row.Person == person), day, startOfDay))
                .OfType<MemberRecord>()
                .ToArray();
            var setting = new ScenarioSetting(scene, cell)
            {
                Subject = subject,
                Helper = records.FirstOrDefault(record => record.Id == subject)?.Helper,
                Officials =
                [
                    .. records
                        .Where(record =>
                            record.Cell == cell && record.State == MemberStates.Official && record.Id != subject
                        )
                        .Select(record => record.Id)
                        .OrderBy(id => id.Value),
                ],
            };
            try
            {
                return play(setting, userNames);
            }
            catch (MissingPeopleException missing)
            {
                if (missing.Cell is { } missingCell)
                    cells.Add(missingCell);
                if (missing.Person is { } person)
                    persons.Add(person);
            }
        }
        return TooLong;
    }

    private static HashSet<PersonId> OfficialsAround(OrganisationId cell, OrganisationDirectory directory, DateOnly day)
    {
        var persons = directory
            .AncestorsAt(cell, day)
            .Prepend(cell)
            .SelectMany(place =>
                directory.Bodies.All.SelectMany(body => directory.Body(place, body, day)).Select(seat => seat.Person)
            )
            .ToHashSet();
        var ancestors = directory.AncestorsAt(cell, day).ToHashSet();
        persons.UnionWith(
            directory.AllPosts.Where(post => ancestors.Contains(post.Organisation)).Select(post => post.Person)
        );
        return persons;
    }
}
