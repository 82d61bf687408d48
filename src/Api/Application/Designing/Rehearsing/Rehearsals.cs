using System.Collections.Concurrent;
using Procedures.Api.Application.Designing.Simulator;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Simulation;

namespace Procedures.Api.Application.Designing.Rehearsing;

/// <summary>Rehearses a draft that has passed the checks, in the office's own cells. Nothing is written.</summary>
[Singleton]
public sealed class Rehearsals(
    Simulations simulations,
    ReferenceDataCache referenceData,
    PersonStore people,
    TemplateCatalogue catalogue,
    CaseClock clock
)
{
    private static readonly Refusal HasDeadEnd = new(
        "dead-end",
        "Chạy thử cho thấy hồ sơ sẽ bị tắc, nên chưa công bố được; bản nháp đã lưu.",
        "A rehearsal showed that a case would get stuck, so the draft was saved but not published."
    );

    /// <summary>The last draft of each procedure that had no dead end in a place. Publishing need not rehearse it there again.</summary>
    private readonly ConcurrentDictionary<(string Procedure, OrganisationId? Place), PassedDraft> passedDrafts = [];

    private sealed record PassedDraft(Definition Draft, long DataVersion, DateOnly Day);

    private sealed record RehearsalRun(Rehearsal Rehearsal, ScenarioGiven Given);

    /// <summary>
    /// The cells in which to rehearse. An office without cells gets one null entry, which means the built-in scene.
    /// </summary>
    private OrganisationId?[] Places =>
        [
            .. RehearsalPlaces
                .Cells(referenceData.Current.Directory, clock.Today)
                .Cast<OrganisationId?>()
                .DefaultIfEmpty(),
        ];

    /// <param name="place">the index of the place, from 0</param>
    /// <returns>null if there is no such place</returns>
    public async Task<RehearsalView?> RehearseNewCaseAsync(Definition draft, int place, CancellationToken cancel)
    {
        var places = Places;
        if (place < 0 || place >= places.Length)
            return null;
        var run = await RunAsync(draft, places[place], move: null, cancel);
        if (run is not null && RefusalOf(run) is null)
            passedDrafts[(draft.Id, places[place])] = new(draft, referenceData.Current.Version, clock.Today);
        return ViewOf(draft, run, MayBlock(draft));
    }

    public async Task<RehearsalView> RehearseMoveAsync(
        Definition draft,
        MoveRehearsal? move,
        CancellationToken cancel
    ) =>
        move is null
            ? ViewOf(draft, null, mayBlock: false)
            : ViewOf(draft, await RunAsync(draft, move, cancel), MayBlock(draft, move));

    /// <summary>Refuses a draft in which a case is proven to get stuck. A case that may move to it runs like a new one.</summary>
    public async Task<Refusal?> RefuseIfDeadEndAsync(Definition draft)
    {
        foreach (var place in MayBlock(draft) ? Places.Where(cell => !HasPassed(draft, cell)) : [])
            if (RefusalOf(await RunAsync(draft, place, move: null, default)) is { } refusal)
                return refusal;
        return null;
    }

    private bool HasPassed(Definition draft, OrganisationId? place) =>
        passedDrafts.TryGetValue((draft.Id, place), out var last)
        && last.DataVersion == referenceData.Current.Version
        && last.Day == clock.Today
        && Rehearsal.HaveSamePaths(last.Draft, draft);

    /// <summary>
    /// Whether a dead end would block publishing. It does only if the procedure is new or its paths have changed.
    /// </summary>
    private bool MayBlock(Definition draft) =>
        referenceData.Current.Definitions.LatestEvenIfOff(draft.Id) is not { } inForce
        || !Rehearsal.HaveSamePaths(inForce, draft);

    private ImmutableArray<string> ChangedSteps(Definition draft) =>
        Rehearsal.ChangedNodes(referenceData.Current.Definitions.LatestEvenIfOff(draft.Id), draft);

    private static bool MayBlock(Definition draft, MoveRehearsal move) =>
        !move.Mapping.IsEmpty || !Rehearsal.HaveSamePaths(move.From, draft);

    private static Refusal? RefusalOf(RehearsalRun? run)
    {
        var errors = (run?.Rehearsal.Findings ?? [])
            .Where(finding => finding.Kind == FindingKind.DeadEnd)
            .ToImmutableSortedDictionary(finding => finding.Node, finding => ImmutableArray.Create(finding.Sentence));
        return errors.IsEmpty ? null : HasDeadEnd with { Errors = errors };
    }

    /// <summary>
    /// Some steps exist only in one kind of cell, so a move is tried in each place until a case reaches the step.
    /// </summary>
    private async Task<RehearsalRun?> RunAsync(Definition draft, MoveRehearsal move, CancellationToken cancel)
    {
        foreach (var place in Places)
            if (await RunAsync(draft, place, move, cancel) is { } run)
                return run;
        return null;
    }

    private async Task<RehearsalRun?> RunAsync(
        Definition draft,
        OrganisationId? cell,
        MoveRehearsal? move,
        CancellationToken cancel
    )
    {
        foreach (var start in await StartingPointsAsync(draft, cell, cancel))
        {
            var given = start with { Version = move?.From.VersionId };
            var rehearsal = await simulations.PlayAsync(given, draft, referenceData.Current, Play, cancel);
            if (rehearsal.Value is { } played)
                return new(played, given);
            if (rehearsal.Refusal == Simulations.TooLong)
                break;

            Rehearsal? Play(Simulations.Stage stage) =>
                move is null
                    ? Rehearsal.Towards(
                        ChangedSteps(draft),
                        draft,
                        given,
                        stage.Ground,
                        stage.Definitions,
                        stage.Cancel
                    )
                    : move.Run(given, stage.Ground, stage.Definitions, stage.Cancel);
        }
        return null;
    }

    /// <summary>The subjects of the cell, and then those of the built-in scene in case the procedure applies to none of them.</summary>
    private async Task<IEnumerable<ScenarioGiven>> StartingPointsAsync(
        Definition draft,
        OrganisationId? place,
        CancellationToken cancel
    )
    {
        var today = clock.Today;
        var current = referenceData.Current;
        var samples = RehearsalPlaces
            .SampleSubjects(draft, Simulations.TablesOf(current), today)
            .Select(subject => new ScenarioGiven(today, Subject: subject));
        if (place is not { } cell)
            return samples;
        var members = (await people.HistoriesAsync([cell], [], cancel))
            .GroupBy(row => row.Person)
            .Select(history => MemberHistory.AsOf(history, today, clock.Now))
            .OfType<MemberRecord>();
        return RehearsalPlaces
            .Subjects(draft, current.Directory, cell, members, today)
            .Select(subject => new ScenarioGiven(today, Subject: subject, Unit: cell.Value))
            .Concat(samples);
    }

    private RehearsalView ViewOf(Definition draft, RehearsalRun? run, bool mayBlock)
    {
        string[] outcomes = [.. Rehearsal.OutcomesOf(draft)];
        if (run is not var (rehearsal, given))
            return new(Places.Length, null, [], outcomes.Length, outcomes, CutShort: false, ChangedSteps(draft));
        var templates = catalogue.On(simulations.DataFor(draft).Overrides, clock.Today);
        var findings = rehearsal
            .Findings.Select(finding =>
                finding.Kind == FindingKind.DeadEnd && !mayBlock ? finding with { Kind = FindingKind.Stop } : finding
            )
            .Concat(new PaperGaps(draft, templates, catalogue.Citations).List(rehearsal));
        return new(
            Places.Length,
            NameOf(given),
            [.. findings.Select(finding => FindingView.From(finding, given))],
            outcomes.Length,
            [.. outcomes.Except(rehearsal.Reached)],
            rehearsal.IsCutShort,
            [.. ChangedSteps(draft).Except(rehearsal.ReachedNodes)]
        );
    }

    private TextView NameOf(ScenarioGiven given)
    {
        if (given.Unit is not { } unit)
            return new("tổ chức mẫu", "the built-in sample");
        var tree = referenceData.Current.Directory;
        var cell = new OrganisationId(unit);
        return TextView.From(tree.LabelOf(cell));
    }
}
