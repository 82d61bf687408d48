using System.Runtime.CompilerServices;
using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Simulation;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>What differs between two versions of a procedure, as far as it matters to a running case. It reads no case.</summary>
internal sealed class VersionDifferences
{
    private static readonly ConditionalWeakTable<
        Definition,
        ConditionalWeakTable<Definition, VersionDifferences>
    > Cache = [];

    private readonly Definition from;
    private readonly Definition next;
    private readonly HashSet<string> unchangedNodes;
    private readonly HashSet<string> changedTerms;

    private VersionDifferences(Definition from, Definition next)
    {
        this.from = from;
        this.next = next;
        unchangedNodes = [.. NodeSources.UnchangedNodeIds(from, next)];
        var edited = next.Terms.Keys.Where(name =>
            !JsonNode.DeepEquals(next.Terms[name].ToJson(), from.Terms.GetValueOrDefault(name)?.ToJson())
        );
        var readers = next
            .Terms.SelectMany(reader => next.TermsNamedBy(reader.Value).Select(read => (read, reader.Key)))
            .ToLookup(pair => pair.read, pair => pair.Key);
        changedTerms = [.. Reach.Search(edited, name => readers[name]).Select(name => $"terms.{name}")];
        ChangedNodes = [.. next.Nodes.Values.Where(IsChanged).Select(node => node.Id)];
        KeepsAllPaths =
            ChangedNodes.IsEmpty
            && from.First == next.First
            && from.Lines.ToHashSet().SetEquals(next.Lines)
            && InterruptSignatures(from).SequenceEqual(InterruptSignatures(next));
    }

    public static VersionDifferences Between(Definition from, Definition next) =>
        Cache.GetOrCreateValue(from).GetValue(next, _ => new(from, next));

    /// <summary>The nodes of the next version that are new, ask or do something else, or read a term that has changed.</summary>
    public ImmutableHashSet<string> ChangedNodes { get; }

    /// <summary>Whether every case takes the same path, and is asked the same, in both versions.</summary>
    public bool KeepsAllPaths { get; }

    /// <summary>
    /// The changed nodes at which restricted or private data could decide whether a case fits the next version.
    /// </summary>
    public ImmutableHashSet<string> ChangedSecrets =>
        field ??= [.. from.Nodes.Keys.Union(next.Nodes.Keys).Where(IsChangedSecret)];

    /// <summary>Whether a node of the next version chooses its route by the same conditions as before.</summary>
    public bool HasSameConditions(Node node) =>
        from.Nodes.GetValueOrDefault(node.Id) is { } before
        && JsonNode.DeepEquals(ConditionsAsJson(before), ConditionsAsJson(node))
        && !ConditionsOf(node).Any(named => ReadsChangedTerm(named.Condition.References));

    private bool IsChanged(Node node) =>
        !unchangedNodes.Contains(node.Id) || Mentions.List(node).Any(mention => ReadsChangedTerm(mention.References));

    private bool ReadsChangedTerm(IEnumerable<Reference> references) =>
        references.Any(reference => changedTerms.Contains(reference.Name));

    private bool HasOtherContent(string id) => ChangedNodes.Contains(id) || !next.Nodes.ContainsKey(id);

    private bool HasOtherLines(string id) =>
        !from.Lines.Where(line => line.From == id).ToHashSet().SetEquals(next.Lines.Where(line => line.From == id));

    private static IEnumerable<string> InterruptSignatures(Definition definition) =>
        definition.Interrupts.Select(interrupt =>
            $"{interrupt.Id} {interrupt.GoTo} {string.Join(' ', interrupt.Fields.Select(field => field.Id))}"
        );

    private static JsonObject ConditionsAsJson(Node node) =>
        new()
        {
            ["matchAny"] = node is FlowSwitch { MatchAny: true },
            ["conditions"] = new JsonArray([
                .. ConditionsOf(node).Select(named => new JsonArray(named.Port, named.Condition.ToJson())),
            ]),
        };

    private static ImmutableArray<SwitchCase> ConditionsOf(Node node)
    {
        ImmutableArray<SwitchCase> routes = node switch
        {
            FlowDecision decision => [new("True", decision.Condition)],
            FlowSwitch @switch => @switch.Cases,
            _ => [],
        };
        return node.OnlyWhen is { } onlyWhen ? routes.Add(new(Node.Skipped, onlyWhen)) : routes;
    }

    private bool IsChangedSecret(string id)
    {
        if (HoldsSecret(from, id) || HoldsSecret(next, id))
            return HasOtherContent(id) || HasOtherLines(id);
        var before = ConditionsOnSecrets(from, id);
        var after = ConditionsOnSecrets(next, id);
        var branchesOnSecret = after.Length > 0 && ConditionsOf(next[id]).Any();
        return !before.Select(AsText).SequenceEqual(after.Select(AsText))
            || after.Any(condition => ReadsChangedTerm(condition.References))
            || branchesOnSecret && HasOtherLines(id);

        static string AsText(Condition condition) => condition.ToJson().ToJsonString();
    }

    private static bool HoldsSecret(Definition definition, string id) =>
        definition.Nodes.GetValueOrDefault(id) is HumanStep step
        && (step.Class.IsNeedToKnow() || step.Outcomes.Any(outcome => outcome.Class.IsNeedToKnow()));

    private static Condition[] ConditionsOnSecrets(Definition definition, string id)
    {
        if (definition.Nodes.GetValueOrDefault(id) is not { } node)
            return [];
        var conditions = Mentions.List(node).Select(mention => mention.Condition).OfType<Condition>();
        return [.. conditions.Where(condition => definition.Expand(condition.References).Any(IsSecret))];

        bool IsSecret(Reference reference) =>
            definition.SecretSteps().Overlaps(reference.Name.Split('.'))
            || definition.FieldAt(reference, node as HumanStep)?.Field.Private == true;
    }
}
