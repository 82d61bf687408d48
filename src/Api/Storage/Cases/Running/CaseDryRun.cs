using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>Asks the engine what a command would do and what a form offers. Nothing is written.</summary>
[Singleton]
public sealed class CaseDryRun(IDatabase database, ReferenceDataCache referenceData, CaseClock clock)
{
    /// <summary>Below this number of rows, one thread is faster than several.</summary>
    private const int ParallelThreshold = 60;

    /// <summary>Returns why a command would be refused now, or null. A page calls this before it asks for confirmation.</summary>
    public async Task<Refusal?> RefusalOfAsync(CaseState @case, Command command, CancellationToken cancel = default) =>
        (await TryAsync(@case, command, cancel) as Refused)?.Refusal;

    /// <summary>What the command would do now.</summary>
    public async Task<Decision> TryAsync(CaseState @case, Command command, CancellationToken cancel = default)
    {
        var current = await referenceData.RefreshAsync(cancel);
        var definition = EngineCalls.DefinitionFor(command, @case, current.Definitions);
        return await TryAsync(@case, command, current, definition, cancel);
    }

    /// <summary>Returns what the command would do on a given version.</summary>
    /// <param name="definition">the version to decide on; it may be an unpublished draft</param>
    public async Task<Decision> TryAsync(
        CaseState @case,
        Command command,
        ReferenceData current,
        Definition definition,
        CancellationToken cancel = default
    )
    {
        var facts = PageFacts.AddTo(current.Facts());
        var loader = new FactLoader(database.Reader(cancel), clock.Now) { Case = @case.Id };
        return await EngineCalls.DecideAsync(@case, definition, facts, command, current, loader);
    }

    /// <summary>What a task offers now.</summary>
    /// <param name="typed">the form's current content; conditions and the vote's day depend on it</param>
    public async Task<Offer> OfferAsync(
        CaseState @case,
        int workItem,
        Actor by,
        JsonElement? typed = null,
        bool withExamples = true,
        CancellationToken cancel = default
    )
    {
        var current = await referenceData.RefreshAsync(cancel);
        var definition = VersionOf(@case, current);
        return ((Offered)await EvaluateAsync(current, @case.Id, by, Evaluate, cancel)).Offer;

        OfferResult Evaluate(Facts facts)
        {
            facts.SkipsExamples = !withExamples;
            return OfferWork.Preview(@case, definition, facts, workItem, by, clock.Now, typed);
        }
    }

    /// <summary>Returns the steps that an entry from paper covers, each with its form and its errors.</summary>
    public async Task<PaperPlan> PaperPlanAsync(CaseState @case, Actor by, PaperEntry entry)
    {
        var current = await referenceData.RefreshAsync(default);
        var definition = VersionOf(@case, current);
        OfferResult Evaluate(Facts facts) => PaperPlan.Preview(@case, definition, facts, by, entry, clock.Now);
        return (PaperPlan)await EvaluateAsync(current, @case.Id, by, Evaluate, default);
    }

    /// <summary>Completes a partly filled form with examples.</summary>
    public async Task<JsonElement> FillByExampleAsync(
        CaseState @case,
        CompleteWorkItem partlyFilled,
        CancellationToken cancel = default
    )
    {
        var current = await referenceData.RefreshAsync(cancel);
        var filled = await EvaluateAsync(
            current,
            @case.Id,
            partlyFilled.By,
            facts => OfferWork.FillByExample(@case, VersionOf(@case, current), facts, partlyFilled, clock.Now),
            cancel
        );
        return ((OfferedExample)filled).Form;
    }

    /// <summary>Returns the offers for many rows of a sheet. Their facts are read for all rows at once.</summary>
    public async Task<IReadOnlyList<Offer>> OfferManyAsync(
        IReadOnlyList<SheetDryRun> rows,
        bool withExamples = true,
        CancellationToken cancel = default
    )
    {
        var results = await EvaluateSheetAsync(rows, Evaluate, withExamples, cancel);
        return [.. results.Cast<Offered>().Select(result => result.Offer)];

        OfferResult Evaluate(SheetDryRun row, Definition definition, Facts facts) =>
            OfferWork.Preview(
                row.Case,
                definition,
                facts,
                row.Item.Id,
                row.By,
                clock.Now,
                row.Typed,
                row.SharesExamples
            );
    }

    /// <summary>Returns the short offer that a long sheet shows for each row.</summary>
    public async Task<IReadOnlyList<OfferedLine>> OfferLinesAsync(
        IReadOnlyList<SheetDryRun> rows,
        CancellationToken cancel = default
    )
    {
        var results = await EvaluateSheetAsync(rows, Evaluate, withExamples: true, cancel);
        return [.. results.Cast<OfferedLine>()];

        OfferResult Evaluate(SheetDryRun row, Definition definition, Facts facts) =>
            RowWork.Preview(row.Case, definition, facts, row.Item.Id, row.By, clock.Now, row.Typed);
    }

    private async Task<OfferResult[]> EvaluateSheetAsync(
        IReadOnlyList<SheetDryRun> rows,
        Func<SheetDryRun, Definition, Facts, OfferResult> evaluate,
        bool withExamples,
        CancellationToken cancel
    )
    {
        var current = await referenceData.RefreshAsync(cancel);
        return await EvaluateManyAsync(current, [.. rows.Select(RequestOf)], cancel, withExamples);

        OfferRequest RequestOf(SheetDryRun row) =>
            new(row.Case, row.By, EvaluationPoint.Find(row.Case, row.Item.Id), facts =>
                evaluate(row, VersionOf(row.Case, current), facts)
            );
    }

    /// <summary>Returns the body that each of these votes waits for.</summary>
    public async Task<IReadOnlyList<WaitingVote>> VotesAsync(IReadOnlyList<(CaseState Case, WorkItem Item)> votes)
    {
        var current = await referenceData.RefreshAsync(default);
        var facts = current.Facts();
        var found = new List<WaitingVote>(votes.Count);
        foreach (var (@case, item) in votes)
        {
            OfferResult Evaluate(Facts knownFacts) =>
                WaitingVote.Preview(@case, VersionOf(@case, current), knownFacts, item.Id, clock.Now);
            found.Add((WaitingVote)await EvaluateAsync(current, @case.Id, Actor.Clock, Evaluate, default, facts));
        }
        return found;
    }

    /// <summary>Returns how cases that have finished a step count in its quota.</summary>
    public async Task<IReadOnlyList<OfferedLine>> OfferDecidedLinesAsync(
        IReadOnlyList<(CaseState State, string Step)> rows,
        Actor by,
        CancellationToken cancel = default
    )
    {
        var current = await referenceData.RefreshAsync(cancel);
        var results = await EvaluateManyAsync(
            current,
            [
                .. rows.Select(row => new OfferRequest(
                    row.State,
                    by,
                    new EvaluationPoint(row.State.DefinitionVersion, row.Step, false),
                    facts =>
                        RowWork.PreviewDecided(row.State, VersionOf(row.State, current), facts, row.Step, by, clock.Now)
                )),
            ],
            cancel
        );
        return [.. results.Cast<OfferedLine>()];
    }

    /// <summary>
    /// Evaluates many rows. The first row of each similar group shows which facts to read for the whole group. The other rows then run
    /// independently.
    /// </summary>
    private async Task<OfferResult[]> EvaluateManyAsync(
        ReferenceData current,
        IReadOnlyList<OfferRequest> rows,
        CancellationToken cancel,
        bool withExamples = true
    )
    {
        var facts = current.Facts();
        var results = new OfferResult[rows.Count];
        facts.SkipsExamples = !withExamples;
        foreach (var similarRows in Enumerable.Range(0, rows.Count).GroupBy(index => rows[index].At))
        {
            var first = rows[similarRows.First()];
            var others = similarRows.Skip(1).ToArray();
            var requestedKeys = new List<FactKey>();
            results[similarRows.First()] = await EvaluateAsync(
                current,
                first.Case.Id,
                first.By,
                first.Evaluate,
                cancel,
                facts,
                requestedKeys
            );
            if (others.Length == 0)
                continue;
            if (first.At is { } step)
            {
                // the facts that the first row needed are already loaded
                var knownFacts = requestedKeys.Distinct().ToDictionary(key => key, _ => (object?)null);
                Asker AskerOf(CaseState @case) => Asker.From(@case, current.Directory, clock.Today);
                await new FactPrefetcher(database.Reader(cancel), clock.Now, knownFacts).LearnAsync(
                    step,
                    AskerOf(first.Case),
                    requestedKeys,
                    others.Select(index => AskerOf(rows[index].Case))
                );
                foreach (var (key, value) in knownFacts.Where(fact => !requestedKeys.Contains(fact.Key)))
                {
                    facts.Add(key, value);
                    PageFacts.Cache(key, value);
                }
            }
            if (others.Length >= ParallelThreshold)
                others.AsParallel().ForAll(index => results[index] = rows[index].Evaluate(facts));
            else
                Array.ForEach(others, index => results[index] = rows[index].Evaluate(facts));
            foreach (var index in others.Where(index => results[index] is OfferNeeds))
                results[index] = await EvaluateAsync(
                    current,
                    rows[index].Case.Id,
                    rows[index].By,
                    rows[index].Evaluate,
                    cancel,
                    facts
                );
        }
        return results;
    }

    /// <summary>Why each of these commands would be refused now; null where it would be accepted.</summary>
    public async Task<IReadOnlyList<Refusal?>> RefusalsOfAsync(
        IReadOnlyList<(CaseState Case, Command Command)> commands,
        CancellationToken cancel = default
    ) => [.. (await TryManyAsync(commands, cancel)).Select(decision => (decision as Refused)?.Refusal)];

    /// <summary>What each of these commands would do now, after those before it.</summary>
    public async Task<IReadOnlyList<Decision>> TryManyAsync(
        IReadOnlyList<(CaseState Case, Command Command)> commands,
        CancellationToken cancel = default
    )
    {
        var current = await referenceData.RefreshAsync(cancel);
        var now = clock.Now;
        var knownFacts = PageFacts.Copy();
        var decisions = new List<Decision>(commands.Count);
        var statesAfterCommands = new Dictionary<CaseId, CaseState>();
        foreach (var (@case, command) in commands)
        {
            var definition = EngineCalls.DefinitionFor(command, @case, current.Definitions);
            var loader = new FactLoader(database.Reader(cancel), now)
            {
                Case = @case.Id,
                SharedFacts = knownFacts,
                TriedCases = statesAfterCommands,
            };
            var facts = loader.WithSharedFacts(current.Facts());
            var decision = await EngineCalls.DecideAsync(
                statesAfterCommands.GetValueOrDefault(@case.Id, @case),
                definition,
                facts,
                command,
                current,
                loader
            );
            decisions.Add(decision);
            if (decision is Accepted accepted)
                statesAfterCommands[@case.Id] = accepted.State;
        }
        foreach (var (key, value) in knownFacts)
            PageFacts.Cache(key, value);
        return decisions;
    }

    /// <summary>Returns the workflow's interrupt that matches a withdrawal, a move or an event, and what its fields offer.</summary>
    public async Task<OfferedInterrupt> OfferInterruptAsync(
        CaseState @case,
        InterruptCommand command,
        CancellationToken cancel = default
    )
    {
        var current = await referenceData.RefreshAsync(cancel);
        var definition = VersionOf(@case, current);
        OfferResult Evaluate(Facts facts) => OfferWork.PreviewInterrupt(@case, definition, facts, command, clock.Now);
        return (OfferedInterrupt)await EvaluateAsync(current, @case.Id, command.By, Evaluate, cancel);
    }

    /// <summary>Returns the row of the competence table that applies to a paper of that day, or null if none fits.</summary>
    /// <param name="case">the case as it was when the paper was made</param>
    /// <param name="current">the reference data of that same time</param>
    public async Task<Competence?> CompetenceOfPaperAsync(
        CaseState @case,
        DateOnly on,
        ReferenceData current,
        CancellationToken cancel = default
    )
    {
        var definition = VersionOf(@case, current);
        OfferResult Evaluate(Facts facts) => OfferWork.PreviewCompetence(@case, definition, facts, on, clock.Now);
        return ((OfferedCompetence)await EvaluateAsync(current, @case.Id, Actor.Clock, Evaluate, cancel)).Row;
    }

    /// <summary>Reads at once the facts that a page's calls of <see cref="CompetenceOfPaperAsync"/> will need.</summary>
    public Task ReadAheadForPapersAsync(IEnumerable<(CaseState Case, DateOnly On)> papers)
    {
        var current = referenceData.Current;
        return EvaluateManyAsync(current, [.. papers.Select(paper => RequestOf(paper.Case, paper.On))], default);

        OfferRequest RequestOf(CaseState @case, DateOnly on) =>
            new(@case, Actor.Clock, new EvaluationPoint(@case.DefinitionVersion, Step: "", Confirms: false), facts =>
                OfferWork.PreviewCompetence(@case, VersionOf(@case, current), facts, on, clock.Now)
            );
    }

    /// <summary>What the first form of a procedure would offer.</summary>
    public async Task<Offer?> OfferAtStartAsync(
        string procedure,
        OrganisationId organisation,
        Subject subject,
        Actor by,
        CancellationToken cancel = default
    )
    {
        var current = await referenceData.RefreshAsync(cancel);
        if (current.Definitions.Latest(procedure) is not { } definition)
            return null;
        OfferResult Evaluate(Facts facts) =>
            OfferWork.PreviewStart(definition, facts, organisation, subject, by, clock.Now);
        return ((Offered)await EvaluateAsync(current, default, by, Evaluate, cancel)).Offer;
    }

    private static Definition VersionOf(CaseState @case, ReferenceData current) =>
        current.Definitions.Find(@case.DefinitionVersion)
        ?? throw new KeyNotFoundException($"There is no version {@case.DefinitionVersion}.");

    /// <param name="knownFacts">the facts that other evaluations have already loaded</param>
    /// <param name="requestedKeys">receives the keys of the facts that this evaluation had to load</param>
    private async Task<OfferResult> EvaluateAsync(
        ReferenceData current,
        CaseId @case,
        Actor by,
        Func<Facts, OfferResult> evaluate,
        CancellationToken cancel,
        Facts? knownFacts = null,
        List<FactKey>? requestedKeys = null
    )
    {
        var facts = knownFacts ?? PageFacts.AddTo(current.Facts());
        FactLoader? loader = null;
        while (true)
        {
            if (evaluate(facts) is var result && result is not OfferNeeds needs)
                return result;
            loader ??= new FactLoader(database.Reader(cancel), clock.Now)
            {
                Case = @case,
                Viewer = by.Person is { } person
                    ? ReadScope.Create(person, current.Directory, clock.Today) with
                    {
                        HidesRestricted = by.IsUnconfirmed,
                    }
                    : null,
            };
            await loader.AddAsync(facts, needs.Keys);
            requestedKeys?.AddRange(needs.Keys);
        }
    }

    /// <param name="At">rows with the same value need the same kinds of facts</param>
    private sealed record OfferRequest(
        CaseState Case,
        Actor By,
        EvaluationPoint? At,
        Func<Facts, OfferResult> Evaluate
    );
}

/// <summary>A row of a sheet to evaluate.</summary>
/// <param name="Typed">the content of its form; null for the initial content</param>
/// <param name="SharesExamples">a similar row is evaluated too, and this row shares its examples and its choices for fields that are typed once</param>
public sealed record SheetDryRun(
    CaseState Case,
    WorkItem Item,
    Actor By,
    JsonElement? Typed = null,
    bool SharesExamples = false
);
