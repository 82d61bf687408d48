using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Steps;

/// <summary>An activity of the flowchart. Control nodes act at once; human steps and waits hold their token.</summary>
public abstract record Node(string Id, Text Label)
{
    /// <summary>The port of the <see cref="RouteTaken"/> that records a skipped step.</summary>
    public const string Skipped = "skipped";

    /// <summary>The step is skipped if this does not hold when the case arrives. Null: it is never skipped.</summary>
    public Condition? OnlyWhen { get; init; }

    /// <summary>The kind as pages and API clients know it: "vote", "decision".</summary>
    public abstract string Kind { get; }

    /// <summary>Elsa's activity type, as <see cref="StepKind.TypeName"/> has it: "graded-vote" is "Procedures.GradedVote".</summary>
    public virtual string TypeName => "Procedures." + string.Concat(Kind.Split('-').Select(word => word.UpperFirst()));

    /// <summary>The ports from which lines may leave, in the order of the outcomes.</summary>
    public virtual ImmutableArray<string> Ports => ["Done"];

    /// <summary>Whether a token that comes here waits until somebody acts or a day comes.</summary>
    public virtual bool Holds => false;

    /// <summary>
    /// What the kind's own properties refer to. The properties that every step has (posts, fields, deadline, outcomes …) need not be
    /// listed.
    /// </summary>
    public virtual IEnumerable<Use> Uses => [];

    internal IEnumerable<Use> AllUses => Uses.Concat(Use.Condition("onlyWhen", OnlyWhen));

    /// <summary>The kind's own texts, by path. Each needs an English version, and an email must not reveal a secret.</summary>
    public virtual IEnumerable<(string Path, Text? Words)> Texts => [];

    /// <summary>The campaign that the node opens; null: none.</summary>
    public virtual Campaigns.Campaign? Campaign => null;

    /// <summary>It sends an email or a message and goes on at once. Nothing that follows depends on it.</summary>
    public virtual bool OnlySends => false;

    /// <summary>Who gets its email; empty: it sends none.</summary>
    public virtual ImmutableArray<Who> MailsTo => [];

    /// <summary>It changes the register automatically.</summary>
    public virtual bool ChangesRegister => false;

    /// <summary>The day until which it holds its token; null: it waits for no day.</summary>
    internal virtual Term? WaitsUntil => null;

    /// <summary>Whether the cases that it has opened end now.</summary>
    /// <param name="answered">true: the next step is done. False: this step's own work ends without being done</param>
    internal virtual bool EndsItsCases(bool answered) => false;

    /// <summary>Every set of ports by which tokens may leave together. The default is each port alone.</summary>
    internal virtual IEnumerable<ImmutableArray<string>> PortCombinations =>
        Ports.Select(port => ImmutableArray.Create(port));

    /// <summary>Returns the ports that the node's conditions choose; empty: it has no conditions.</summary>
    internal virtual ImmutableArray<string> ChooseRoute(IValues values) => [];

    /// <summary>Handles a token that arrives here. By default the token leaves by the only port.</summary>
    /// <param name="returned">who sent it back, and why</param>
    internal virtual void Arrive(Run run, Token token, Returned? returned) => run.Leave(token, "Done", token.From);
}

/// <summary>An activity of a kind this product does not run. A case never starts on a definition that has one.</summary>
public sealed record UnknownNode(string Id, Text Label, string Type) : Node(Id, Label)
{
    public override string Kind => "unknown";

    public override string TypeName => Type;
    public override ImmutableArray<string> Ports => [];

    internal override void Arrive(Run run, Token token, Returned? returned) =>
        run.Park(token, $"Bước “{Label.Vi}” thuộc loại “{Type}” mà hệ thống không thực hiện được.");
}
