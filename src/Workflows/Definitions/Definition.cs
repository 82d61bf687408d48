using System.Collections.Frozen;
using Procedures.Deadlines;
using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Steps;

namespace Procedures.Definitions;

/// <summary>The typed view of one version of a workflow definition. Immutable; see docs/reference/procedure-format.md.</summary>
/// <remarks>
/// Call For(case) before you read a case's form from a definition of the catalogue, because a request adds its own
/// fields.
/// </remarks>
public sealed record Definition
{
    /// <summary>Stable identity of the procedure, e.g. "admission".</summary>
    public required string Id { get; init; }

    /// <summary>Identity of this version.</summary>
    public required string VersionId { get; init; }
    public required int Version { get; init; }
    public required Text Name { get; init; }

    /// <summary>What it is for, in a sentence or two; null: nobody has written it.</summary>
    public Text? About { get; init; }

    /// <summary>The group in which lists show it.</summary>
    public Topic Topic { get; init; } = Topic.Other;

    /// <summary>The situations in which somebody starts the procedure. A workflow that lists none has one, named like the procedure.</summary>
    public ImmutableArray<Situation> Situations { get; init; } = [];

    /// <summary>Letters of the case number: KN, CT.</summary>
    public required string Prefix { get; init; }

    /// <summary>applicant, member or organisation.</summary>
    public required string SubjectKind { get; init; }
    public required Confidentiality Class { get; init; }

    /// <summary>Until when its cases have <see cref="Class"/>; null: forever.</summary>
    public PassingClass? Passing { get; init; }

    /// <summary>Who has access to its restricted cases. Null: the people who have or had a task in the case.</summary>
    public AccessPolicy? Circle { get; init; }
    public bool HasCircle => Circle is not null && Class.IsNeedToKnow();

    /// <summary>Whether it launches a campaign that units of several levels may launch for the same subjects.</summary>
    public bool AdoptsCases => Nodes.Values.Any(node => node.Campaign is { Adopts: true });

    /// <summary>
    /// The <see cref="Organisations.Matter"/> that this procedure decides, for looking up the competence table. The default is the
    /// procedure's id.
    /// </summary>
    public required string Matter { get; init; }

    /// <summary>The path to the organisation for which the competence table is read; null: the case's own.</summary>
    public string? MatterAt { get; init; }

    /// <summary>The figure that its cases feed; null: it names none.</summary>
    public Figures.FigureFeed? Feeds { get; init; }

    /// <summary>The part that its cases play in a request to the units below; null: none.</summary>
    public Requests.RequestRole? RequestRole { get; init; }
    public required StartRule Start { get; init; }

    /// <summary>Whether its cases may be discarded. By default they may, unless they are restricted.</summary>
    public bool AllowsDiscarding { get; init; } = true;

    /// <summary>Path to the field whose text names a case in lists, emails and papers; null: the subject's name is used.</summary>
    public string? Title { get; init; }
    public required FrozenDictionary<string, Term> Terms { get; init; }

    /// <summary>What the terms are called, by their keys.</summary>
    internal ImmutableDictionary<string, Text> TermNames { get; init; } = ImmutableDictionary<string, Text>.Empty;

    /// <summary>Returns the keys of <see cref="Terms"/> that a term refers to directly, once for each reference.</summary>
    internal IEnumerable<string> TermsNamedBy(Term term) =>
        term
            .References.Where(reference =>
                !reference.IsRule && reference.Name.StartsWith("terms.", StringComparison.Ordinal)
            )
            .Select(reference => reference.Name["terms.".Length..])
            .Where(Terms.ContainsKey);

    /// <summary>Rules whose values are looked up on a given day of the case instead of the event date.</summary>
    public ImmutableArray<RulesOn> RulesOn { get; init; } = [];
    public required ImmutableArray<DossierLine> Dossier { get; init; }
    public required ImmutableArray<Span> Spans { get; init; }
    public required ImmutableArray<Interrupt> Interrupts { get; init; }

    /// <summary>Other cases that this workflow refers to.</summary>
    public ImmutableArray<Campaigns.Related> Related { get; init; } = [];

    /// <summary>What is printed: the papers that steps issue, and those printed from what was recorded.</summary>
    public required ImmutableArray<PrintedPaper> Papers { get; init; }

    /// <summary>The nodes by id.</summary>
    public required FrozenDictionary<string, Node> Nodes
    {
        get;
        init
        {
            field = value;
            HumanSteps = [.. value.Values.OfType<HumanStep>()];
        }
    }

    /// <summary>The steps that people do, in the same order as in <see cref="Nodes"/>.</summary>
    public ImmutableArray<HumanStep> HumanSteps { get; private init; }

    public bool LaunchesCampaign() => Nodes.Values.Any(node => node.Campaign is not null);

    /// <summary>The nodes as the file has them.</summary>
    internal NodeSources Sources { get; init; }

    /// <summary>A file of rule values, posts and templates that replace the office's when this version is published.</summary>
    public JsonElement? Overrides { get; init; }

    /// <summary>The lines in the order of the file.</summary>
    public required ImmutableArray<Line> Lines { get; init; }

    /// <summary>Where a case begins: the Elsa.Start node, or the one node that no line leads to.</summary>
    public required string First { get; init; }
    public required LineMap Map { get; init; }

    /// <summary>Tells which joins belong to each fork, and which nodes lie between them.</summary>
    public required Forks Forks { get; init; }
    public required Layout Layout { get; init; }

    public Node this[string id] => Nodes[id];

    public HumanStep Step(string id) => (HumanStep)Nodes[id];

    /// <summary>
    /// Returns the port through which a case leaves a skipped step: its first connected port, except the overdue port.
    /// </summary>
    public string? PortWhenSkipped(Node node) =>
        node.Ports.FirstOrDefault(port => port != HumanStep.Overdue && !Map.From(node.Id, port).IsEmpty);

    /// <summary>The first step that a person handles, following the first line out of each node.</summary>
    public HumanStep? FirstHumanStep()
    {
        var node = this[First];
        for (var steps = 0; node is not HumanStep && steps < Nodes.Count; steps++)
        {
            if (Map.Onward(node.Id).FirstOrDefault() is not { } next)
                break;
            node = this[next];
        }
        return node as HumanStep;
    }

    /// <summary>Checks whether the span with this id limits the work of a step. See <see cref="Span.Covers"/>.</summary>
    public bool SpanCovers(string span, string step) =>
        Spans.Any(candidate => candidate.Id == span && candidate.Covers(step, this));

    /// <summary>
    /// Checks whether only posts of this place may do the step or raise the interrupt. If so, its handler is always that place.
    /// </summary>
    public bool IsHandledAt(string id, string place) =>
        (
            (Nodes.GetValueOrDefault(id) as HumanStep)?.Who
            ?? Interrupts.FirstOrDefault(interrupt => interrupt.Id == id)?.Who
        )
            is { IsEmpty: false } who
        && who.All(assignee => assignee.Of == place);

    public DossierLine? DossierLine(string code) => Dossier.FirstOrDefault(line => line.Code == code);

    /// <summary>
    /// Checks whether this outcome of the step creates the paper of a dossier line: the paper is issued or printed
    /// there. Nobody can have checked such a paper before.
    /// </summary>
    public bool CreatesPaper(HumanStep step, string outcome, string code) =>
        step.Issues?.Code == code || PrintsPaper(step, outcome, code);

    /// <summary>Checks whether the step prints the paper of a dossier line: with a decision, or as a paper that this outcome needs.</summary>
    internal bool PrintsPaper(HumanStep step, string outcome, string code)
    {
        var isNeeded =
            step.Issues?.Code != code && step.Dossier.Any(line => line.Code == code && line.Outcomes.Contains(outcome));
        return (step.Decides || isNeeded) && Papers.Any(paper => paper.Code == code && paper.IsOf(step.Id, outcome));
    }
}

/// <summary>Who may open a case, and whether a daily job opens it.</summary>
public sealed record StartRule(ImmutableArray<Who> Who, DailyStart? Daily)
{
    /// <summary>The cases that become due by the register and the calendar, period by period.</summary>
    public ImmutableArray<Opening> Openings { get; init; } = [];

    /// <summary>Without openings: the kind of period to which a manually opened case belongs. A subject has one case in each period.</summary>
    public Recurrence? Every { get; init; }

    /// <summary>Which subjects are offered: types of organisations, or states or posts of members. Empty: all.</summary>
    public ImmutableArray<string> For { get; init; } = [];

    /// <summary>Whether a job opens the cases. If so, no person needs the right to open them.</summary>
    public bool OpensByItself => Daily is not null || Openings.Any(opening => opening.Suggest is null);

    /// <summary>False: several cases about one subject may be open at once.</summary>
    public bool Single { get; init; } = true;

    /// <summary>
    /// The procedure is shipped switched off. Nobody can see it or open a case until an administrator enters the order that switches it on.
    /// </summary>
    public bool ByOrder { get; init; }

    /// <summary>
    /// The label of the name field for a subject who is not in the register yet. Null: the label for an applicant.
    /// </summary>
    public Text? Asks { get; init; }
}

/// <summary>A case is opened for each member for whom the condition holds once the day has come.</summary>
/// <param name="Once">Paths. A case opens only once for each member and each combination of their values.</param>
public sealed record DailyStart(Condition Members, Term On, ImmutableArray<string> Once = default);

/// <param name="Rules">rule ids, or id prefixes followed by a star: "rating.*"</param>
public sealed record RulesOn(ImmutableArray<string> Rules, Term On)
{
    /// <summary>Checks whether the rule id matches one of the patterns.</summary>
    public bool Matches(string rule) =>
        Rules.Any(pattern =>
            pattern.EndsWith('*') ? rule.StartsWith(pattern[..^1], StringComparison.Ordinal) : rule == pattern
        );
}

/// <summary>A connection: from a port of a node to another node.</summary>
public sealed record Line(string From, string Port, string To);

/// <summary>A line of the dossier checklist.</summary>
/// <param name="When">The line is asked for only while this condition holds.</param>
/// <param name="Class">C: seen only by the people with access to the steps of that class.</param>
public sealed record DossierLine(
    string Code,
    Text Name,
    bool Required,
    string? Basis,
    Condition? When = null,
    Confidentiality? Class = null
);

/// <summary>A deadline over several steps: a rule counted from a date, or a fixed day.</summary>
/// <param name="StartsAt">The span starts, or restarts, each time this step is completed; null: it starts with the case.</param>
/// <param name="Until">The span ends when one of these steps is completed ("step.outcome": only with that outcome); empty: it ends on its due
/// day.</param>
public sealed record Span(
    string Id,
    Text Name,
    string? Rule,
    bool Statutory,
    Term? From,
    string? StartsAt,
    ImmutableArray<string> Until,
    ImmutableArray<Who> Who,
    string? Ladder,
    string? Extension,
    ImmutableArray<Who> ExtendedBy
)
{
    public Term? Due { get; init; }

    /// <summary>The span's own reminder rows, used instead of a reminder schedule.</summary>
    public ImmutableArray<ScheduledReminder>? Schedule { get; init; }

    internal ReminderPlan Plan => new(Schedule, null, Ladder);

    /// <summary>Steps off the usual path. They are skipped when the deadlines inside the span are added up.</summary>
    public ImmutableArray<string> Without { get; init; } = [];

    /// <summary>The day only triggers reminders. Nothing is ever late.</summary>
    public bool Watch { get; init; }

    /// <summary>The day simply arrives, like the end of a probation, so nobody can be late.</summary>
    public bool ComesByItself => Watch || Until.IsEmpty;

    /// <summary>A field of the step that ends the span. It is required when that step is completed late.</summary>
    public string? BreachReason { get; init; }

    /// <summary>
    /// Checks whether the running span limits the work of a step. It limits all work of its case, except on a parallel branch that it does
    /// not wait for. A span that a secret step has started limits only secret work, because it reveals that step.
    /// </summary>
    public bool Covers(string step, Definition definition)
    {
        if (ComesByItself || (IsSecret(StartsAt) && !IsSecret(step) && !definition.Class.IsNeedToKnow()))
            return false;
        return LeadsToEnd(step) || !definition.Lines.Any(IsParallelBranch);

        bool IsSecret(string? node) =>
            definition.Nodes.GetValueOrDefault(node ?? "") is HumanStep human && human.Class.IsNeedToKnow();

        bool Leads(string from, string to) => from == to || definition.Map.Leads(from, to);

        bool LeadsToEnd(string node) => Until.Any(end => Leads(node, end.Split('.')[0]));

        bool IsParallelBranch(Line line) =>
            definition.Forks.OpensScope(line.From)
            && LeadsToEnd(line.From)
            && !LeadsToEnd(line.To)
            && Leads(line.To, step);
    }
}

/// <summary>An action that may happen at any time between two steps. The command supplies its fields "reason" and "on".</summary>
public sealed record Interrupt(
    string Id,
    string Command,
    Text Name,
    string? After,
    string? Before,
    Condition? When,
    string? GoTo,
    ImmutableArray<string> Lapse,
    string? Document
)
{
    public Text? Consequence { get; init; }
    public ImmutableArray<Who> Who { get; init; } = [];

    /// <summary>The interrupt applies while a token waits at one of these steps.</summary>
    public ImmutableArray<string> At { get; init; } = [];
    public ImmutableArray<Field> Fields { get; init; } = [];
    public ImmutableArray<OutcomeCheck> Checks { get; init; } = [];

    /// <summary>While the fork around the target is open, only the tokens of that branch are closed.</summary>
    public bool BranchOnly { get; init; }

    /// <summary>
    /// Raised automatically when the register says that the member is excused, suspended or gone. The field "ground" records which.
    /// </summary>
    public bool ByRegister { get; init; }

    /// <summary>Whoever raises it decides the matter from then on: their organisation, or the one above it that is allowed to decide.</summary>
    public bool TakesOver { get; init; }

    /// <summary>False if only a level above the case's own organisation may raise the interrupt.</summary>
    public bool IsForAnyHandler =>
        !TakesOver && (Command == "move" || Who.IsEmpty || Who.Any(who => who.Of == Places.Cell));
    public ImmutableArray<Effect> Effects { get; init; } = [];

    /// <summary>The case is suspended where it is, and its assignees are reminded on this day. Null: the case continues.</summary>
    public Term? SuspendsUntil { get; init; }

    /// <summary>Cases of other procedures that open with it.</summary>
    public ImmutableArray<Sequel> Opens { get; init; } = [];
}

/// <summary>
/// A post at a place, or a person of the case. <c>OrElse</c> is used instead when the person has no account.
/// </summary>
public sealed record Who(string? Role, string? Of, string? Person, Who? OrElse, Condition? When = null)
{
    /// <summary>For a notice: everybody who belongs to the organisation at this place.</summary>
    public string? Members { get; init; }

    /// <summary>For a notice: the post in every such organisation, not only in the case's organisation.</summary>
    public bool Every { get; init; }

    /// <summary>With <see cref="Every"/>: at this place and below; null: in the whole province.</summary>
    public string? Under { get; init; }

    /// <summary>Includes the person concerned in their own case. Otherwise they are left out.</summary>
    public bool Own { get; init; }

    /// <summary>For a step with parts: applies only to this part; null: to all parts.</summary>
    public string? Part { get; init; }
}

/// <summary>The confidentiality class of a case, a step or an event: A public, B internal, C restricted.</summary>
public enum Confidentiality
{
    A,
    B,
    C,
}

/// <summary>The connections of a workflow, indexed by their source, and which nodes can reach which.</summary>
public sealed class LineMap
{
    private readonly FrozenDictionary<(string Node, string Port), ImmutableArray<Line>> from;
    private readonly FrozenDictionary<string, int> incomingCounts;
    private readonly ILookup<string, string> targetsWithReturns;
    private readonly ILookup<string, string> forwardTargets;
    private readonly Reach reachWithReturns;
    private readonly Reach forwardReach;

    public LineMap(IEnumerable<string> nodes, ImmutableArray<Line> lines, IEnumerable<(string From, string To)> returns)
    {
        from = lines
            .GroupBy(line => (line.From, line.Port))
            .ToFrozenDictionary(group => group.Key, group => group.ToImmutableArray());
        incomingCounts = lines.GroupBy(line => line.To).ToFrozenDictionary(group => group.Key, group => group.Count());
        var edges = lines.Where(line => line.Port != HumanStep.Overdue).Select(line => (line.From, line.To)).ToArray();
        targetsWithReturns = edges.Concat(returns).ToLookup(pair => pair.Item1, pair => pair.Item2);
        forwardTargets = edges.ToLookup(pair => pair.From, pair => pair.To);
        string[] ids = [.. nodes];
        reachWithReturns = new Reach(ids, targetsWithReturns);
        forwardReach = new Reach(ids, forwardTargets);
    }

    internal static LineMap Create(IReadOnlyDictionary<string, Node> nodes, ImmutableArray<Line> lines)
    {
        var returns =
            from step in nodes.Values.OfType<HumanStep>()
            from outcome in step.Outcomes
            from target in outcome.ReturnsTo
            where nodes.ContainsKey(target)
            select (step.Id, target);
        return new(nodes.Keys, lines, returns);
    }

    public ImmutableArray<Line> From(string node, string port) =>
        from.TryGetValue((node, port), out var lines) ? lines : [];

    public int CountIncoming(string node) => incomingCounts.GetValueOrDefault(node);

    /// <summary>
    /// Checks whether a token at <paramref name="node"/> can reach <paramref name="target"/> by lines and returns. A node reaches itself
    /// only through a loop.
    /// </summary>
    public bool CanReach(string node, string target) => reachWithReturns.Leads(node, target);

    /// <summary>Whether the lines alone, without returns, lead from one node to the other.</summary>
    public bool Leads(string node, string target) => forwardReach.Leads(node, target);

    /// <summary>Whether lines lead from the first node to the target, and all of them pass the step.</summary>
    internal bool MustPass(string first, string step, string target)
    {
        if (step == target || !Leads(first, target))
            return false;
        return !Reach.Search([first], node => node == step ? [] : forwardTargets[node]).Contains(target);
    }

    /// <summary>Returns the target of each line that leaves the node, except the overdue lines.</summary>
    public IEnumerable<string> Onward(string node) => forwardTargets[node];

    /// <summary>Returns the targets of the node's lines and of its returns, except the overdue lines.</summary>
    public IEnumerable<string> OnwardOrBack(string node) => targetsWithReturns[node];
}
