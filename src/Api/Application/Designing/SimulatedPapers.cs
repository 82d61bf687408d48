using System.Collections.Concurrent;
using Procedures.Api.Application.Designing.Simulator;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Rules;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Papers;
using Procedures.Simulation;
using Procedures.Steps;

namespace Procedures.Api.Application.Designing;

/// <summary>Prints the papers of simulated cases, which run in the built-in scene with the example values of their workflows.</summary>
[Singleton]
public sealed class SimulatedPapers(Simulations simulations, ReferenceDataCache referenceData)
{
    private const int MaxCacheSize = 60;

    /// <summary>A cache, because the author of a template previews the same paper many times.</summary>
    private readonly ConcurrentDictionary<
        (string Version, string Code, DateOnly Today, long Register),
        Dictionary<string, object?>?
    > cache = [];

    /// <summary>Returns the merge values of a paper in a simulated case; null if example values alone do not lead to that paper.</summary>
    public async Task<Dictionary<string, object?>?> MergeValuesAsync(
        Definition definition,
        PrintedPaper paper,
        DateOnly today,
        CancellationToken cancel = default
    )
    {
        var key = (definition.VersionId, paper.Code, today, referenceData.Current.Version);
        if (cache.TryGetValue(key, out var cached))
            return cached;
        if (cache.Count > MaxCacheSize)
            cache.Clear();
        return cache[key] = await SimulateAsync(definition, paper, today, cancel);
    }

    /// <summary>The same without the cache, for a draft.</summary>
    internal async Task<Dictionary<string, object?>?> SimulateAsync(
        Definition definition,
        PrintedPaper paper,
        DateOnly today,
        CancellationToken cancel
    )
    {
        foreach (var step in paper.Of.Where(definition.Nodes.ContainsKey))
        {
            var scenario = ScenarioFor(definition, definition.Step(step), paper, today);
            var (simulation, _) = await simulations.RunAsync(scenario, scenario.Cases[0], definition, cancel);
            if (
                simulation is not null
                && List(simulation.Run.Province, new Citations(simulation.Run.Province.Rules))
                    .Where(printed =>
                        printed.Procedure == definition.Id
                        && printed.Paper.Definition.Code == paper.Code
                        && printed.Paper.Step == step
                    )
                    .Select(printed => printed.Writer.Build())
                    .LastOrDefault()
                    is { } values
            )
                return values;
        }
        return null;
    }

    /// <summary>Returns the papers of all cases of a simulation, or of one case.</summary>
    public static IEnumerable<(string Procedure, CasePaper Paper, MergeFieldBuilder Writer)> List(
        SimulatedProvince province,
        Citations citations,
        SimulatedCase? only = null
    )
    {
        var viewer = new Viewer("", new PersonId(1), "", "", [], false, province.Today);
        var context = ContextIn(province, viewer, Language.Vietnamese);
        var names = province.Register.Persons.ToDictionary(
            person => person,
            person => province.Register.History(person)[^1].Record.Name
        );
        return from @case in province.Cases
            where only is null || @case == only
            from paper in CasePapers.List(@case.Entries, @case.Definition, context)
            // a paper that lists many cases gets one row, for this case
            let builder = CreateBuilder(
                @case,
                paper,
                paper.Definition.List ? [CreateBuilder(@case, paper, []).AsRow(1)] : []
            )
            select (@case.Definition.Id, paper, builder);

        MergeFieldBuilder CreateBuilder(SimulatedCase @case, CasePaper paper, Dictionary<string, object?>[] list)
        {
            var state = PaperPrinter.StateAfterEntry(@case.Entries, paper.Entry);
            var paperEntry = @case.Entries.First(entry => entry.Number == paper.Entry);
            return new(paper, state, paperEntry, @case.Definition, context, names, citations)
            {
                List = list,
                Comments = MergeFieldBuilder.CommentsIn(@case.Entries, paper.Entry),
                Issued = MergeFieldBuilder.IssuedIn(@case.Entries),
                WrittenVotes = WrittenVoteRequest.ListByStep(@case.Entries, paper.Entry),
                Competence = province.CompetenceOfPaper(@case, state, paper.Date),
            };
        }
    }

    internal static ViewContext ContextIn(SimulatedProvince province, Viewer viewer, Language language) =>
        new(
            viewer,
            language,
            province.Now,
            province.Organisations,
            province.Competence,
            province.Rules,
            Calendars.From(province.Calendar),
            ImmutableDictionary<PersonId, string>.Empty
        );

    private static Scenario ScenarioFor(Definition definition, HumanStep step, PrintedPaper paper, DateOnly today)
    {
        // An outcome that the step computes cannot be requested.
        var outcome = paper.Outcomes.FirstOrDefault(id => step.Outcome(id) is { Computed: false });
        return SampleScenario.Build(
            definition,
            today,
            SampleScenario.GoTo(step.Id),
            SampleScenario.Complete(step.Id, outcome)
        );
    }
}
