using Procedures.Definitions;
using Procedures.Papers;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>
/// A workflow prepared for the checks: its definition, its file, and the paths that a token can take.
/// </summary>
public sealed class WorkflowGraph
{
    private readonly ILookup<string, string> next;
    private readonly Reach reach;
    private readonly Lazy<WorkflowDocument> document;

    public WorkflowGraph(WorkflowDocument document, CheckFacts facts)
        : this(document.ToDefinition(), new(document), facts) { }

    /// <summary>For a workflow that was read before. Its file is parsed again only if a check needs it.</summary>
    public WorkflowGraph(Definition definition, Lazy<WorkflowDocument> document, CheckFacts facts)
    {
        Definition = definition;
        this.document = document;
        Facts = facts;
        next = Edges()
            .Where(edge => Definition.Nodes.ContainsKey(edge.To))
            .ToLookup(edge => edge.From, edge => edge.To);
        reach = new Reach([.. Definition.Nodes.Keys], next);
        EntryNodes =
        [
            Definition.First,
            .. Definition
                .Interrupts.Select(interrupt => interrupt.GoTo)
                .OfType<string>()
                .Where(Definition.Nodes.ContainsKey)
                .Distinct(),
        ];
        Reachable =
        [
            .. Definition.Nodes.Keys.Where(node => EntryNodes.Any(start => start == node || reach.Leads(start, node))),
        ];
        Uses =
        [
            .. Definition.Nodes.Values.SelectMany(node =>
                node.AllUses.Concat(node is HumanStep step ? Use.Scores("fields", step.Fields) : [])
                    .Select(use => (node, use is EitherUse either ? either.Choose(Definition) : use))
            ),
        ];
        Schedules = [.. InlineSchedule.List(Definition)];
        Mentions = [.. Checks.Mentions.All(this)];
    }

    public Definition Definition { get; }
    public WorkflowDocument Document => document.Value;
    public CheckFacts Facts { get; }

    /// <summary>Returns the same workflow under other rules and templates, without reading its file again.</summary>
    public WorkflowGraph With(CheckFacts facts) => new(Definition, document, facts);

    /// <summary>Every rule that the workflow names, and where.</summary>
    internal IReadOnlyList<(string? Node, string Path, string Rule)> NamedRules =>
        field ??= [.. UnknownRule.RulesIn(this)];

    /// <summary>Every printed paper and where it is defined: at its step, or in the procedure's own list.</summary>
    internal IEnumerable<(string? Node, string Path, PrintedPaper Paper)> Papers =>
        [
            .. Steps
                .Where(step => step.Issues is not null)
                .Select(step => ((string?)step.Id, "document", step.Issues!.PrintedAt(step.Id))),
            .. Definition
                .Papers.Skip(Steps.Count(step => step.Issues is not null))
                .Index()
                .Select(indexed => ((string?)null, $"papers[#{indexed.Index}]", indexed.Item)),
        ];

    /// <summary>The nodes that a token can reach by lines, returns, expiry, rerouted votes and interrupts.</summary>
    public ImmutableHashSet<string> Reachable { get; }

    internal ForwardOrder Order => field ??= new(Definition);

    internal ParallelPaths[] Parallels => field ??= [.. ParallelPaths.List(Definition)];

    internal HashSet<string> IndependentForks =>
        field ??= [
            .. Parallels
                .GroupBy(paths => paths.Fork)
                .Where(fork => fork.All(paths => paths.AreIndependent))
                .Select(fork => fork.Key),
        ];

    /// <summary>The nodes at which a token can be placed from outside: the first node and the targets of interrupts.</summary>
    internal ImmutableArray<string> EntryNodes { get; }

    /// <summary>Everything that the properties of the step kinds refer to.</summary>
    internal ImmutableArray<(Node Node, Use Use)> Uses { get; }

    internal ImmutableArray<Mention> Mentions { get; }

    internal ImmutableArray<InlineSchedule> Schedules { get; }

    /// <summary>Every email that a step sends.</summary>
    internal IEnumerable<(Node Node, MailUse Mail)> Mails => UsesOf<MailUse>().Concat(ReminderMails);

    private IEnumerable<(Node, MailUse)> ReminderMails =>
        from step in Steps
        from reminder in step.Reminders
        let path = $"reminders[{reminder.Id}]"
        select ((Node)step, new MailUse($"{path}.mail", $"{path}.to", reminder.To, reminder.Subject, reminder.Body));

    internal IEnumerable<(Node Node, T Use)> UsesOf<T>()
        where T : Use => Uses.Where(use => use.Use is T).Select(use => (use.Node, (T)use.Use));

    internal IEnumerable<HumanStep> Steps => Definition.HumanSteps;

    /// <summary>Returns the nodes that a token can reach from a node in one move, without interrupts.</summary>
    internal IEnumerable<string> Next(string node) => next[node];

    /// <summary>Checks whether a token at the first node can later reach the second node without an interrupt.</summary>
    internal bool CanReach(string from, string to) => reach.Leads(from, to);

    private IEnumerable<(string From, string To)> Edges() =>
        [
            .. Definition.Lines.Select(line => (line.From, line.To)),
            .. Steps.SelectMany(step =>
                step.Outcomes.SelectMany(outcome => outcome.ReturnsTo.Select(to => (step.Id, to)))
            ),
            .. Steps.Where(step => step.Reroute is not null).Select(step => (step.Id, step.Reroute!)),
        ];
}
