using Procedures.Definitions;

namespace Procedures.Checks;

/// <summary>Finds a named term that no case could compute. It refers to itself through other terms, or depends on too many of them.</summary>
internal sealed class EndlessTerm() : ErrorCheck("endless-term")
{
    /// <summary>The longest chain of terms that name each other. It stays below <see cref="Running.LookupBudget.MaxDepth"/>.</summary>
    private const int MaxDepth = 50;

    /// <summary>How many terms one value may need. A term that is named twice counts twice.</summary>
    private const int MaxTerms = 10_000;

    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        var definition = graph.Definition;
        var dependencies = definition.Terms.ToDictionary(
            pair => pair.Key,
            pair => definition.TermsNamedBy(pair.Value).ToArray()
        );
        var costs = ComputeCosts(dependencies);
        foreach (var cycle in FindCycles(dependencies, costs))
        {
            var chain = string.Join(" → ", cycle.Append(cycle[0]).Select(name => $"“{name}”"));
            yield return Error(
                null,
                $"terms.{cycle[0]}",
                $"Cách tính “{cycle[0]}” dựa vào chính nó: {chain}. Đề nghị bỏ một chỗ dẫn chiếu.",
                $"The named value “{cycle[0]}” depends on itself: {chain}. Remove one of these references."
            );
        }
        var tooLarge = costs.Keys.Where(name =>
            costs[name].IsTooHigh && !dependencies[name].Any(part => costs[part].IsTooHigh)
        );
        foreach (var name in tooLarge.Order(StringComparer.Ordinal))
        {
            yield return Error(
                null,
                $"terms.{name}",
                $"Cách tính “{name}” dựa vào quá nhiều cách tính khác (tối đa {MaxDepth} tầng, {MaxTerms} lượt).",
                $"The named value “{name}” depends on too many others. The limit is {MaxDepth} levels and "
                    + $"{Numbers.Format(MaxTerms).En} references."
            );
        }
    }

    private readonly record struct Cost(int Depth, long Terms)
    {
        public bool IsTooHigh => Depth > MaxDepth || Terms > MaxTerms;
    }

    /// <summary>The cost of every term that does not lead into a cycle. A chain may be thousands long, so nothing here recurses.</summary>
    private static Dictionary<string, Cost> ComputeCosts(Dictionary<string, string[]> dependencies)
    {
        var dependents = dependencies
            .SelectMany(pair => pair.Value.Select(part => (Part: part, User: pair.Key)))
            .ToLookup(use => use.Part, use => use.User);
        var pendingDependencies = dependencies.ToDictionary(pair => pair.Key, pair => pair.Value.Length);
        var ready = new Queue<string>(dependencies.Keys.Where(name => pendingDependencies[name] == 0));
        var costs = new Dictionary<string, Cost>();
        while (ready.TryDequeue(out var name))
        {
            var depth = dependencies[name].Select(part => costs[part].Depth).DefaultIfEmpty().Max();
            var terms = dependencies[name].Sum(part => costs[part].Terms);
            costs[name] = new Cost(depth + 1, Math.Min(terms, MaxTerms) + 1);
            foreach (var dependent in dependents[name])
                if (--pendingDependencies[dependent] == 0)
                    ready.Enqueue(dependent);
        }
        return costs;
    }

    /// <summary>
    /// Every term without a cost refers to another term without a cost. So following these references always leads to a
    /// cycle.
    /// </summary>
    private static IEnumerable<List<string>> FindCycles(
        Dictionary<string, string[]> dependencies,
        Dictionary<string, Cost> costs
    )
    {
        var seen = new HashSet<string>();
        foreach (var first in dependencies.Keys.Except(costs.Keys).Order(StringComparer.Ordinal))
        {
            var walk = new List<string>();
            var name = first;
            while (seen.Add(name))
            {
                walk.Add(name);
                name = dependencies[name].First(part => !costs.ContainsKey(part));
            }
            var start = walk.IndexOf(name);
            if (start >= 0)
                yield return walk[start..];
        }
    }
}
