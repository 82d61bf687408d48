using System.Collections.Immutable;
using Procedures.Running;

namespace Procedures.Steps;

/// <summary>An activity of the flowchart. Control nodes act at once; human steps and waits hold their token.</summary>
public abstract record Node(string Id, Text Label)
{
    /// <summary>The kind as pages and robots know it: "vote", "decision".</summary>
    public abstract string Kind { get; }

    /// <summary>The ports from which lines may leave, in the order of the outcomes.</summary>
    public virtual ImmutableArray<string> Ports => ["Done"];

    /// <summary>Whether a token that comes here waits until somebody acts or a day comes.</summary>
    public virtual bool Holds => false;

    /// <summary>What the kind's own properties name. What every step may have (posts, fields, deadline, outcomes …) is known without it.</summary>
    public virtual IEnumerable<Use> Uses => [];

    /// <summary>The kind's own texts, by their path: each needs its English, and a mail tells no secret.</summary>
    public virtual IEnumerable<(string Path, Text? Words)> Texts => [];

    /// <summary>What it opens for others; null: nothing.</summary>
    public virtual Campaigns.Campaign? Campaign => null;

    /// <summary>The ports by which tokens may leave together, every possible choice: each port alone.</summary>
    internal virtual IEnumerable<ImmutableArray<string>> Ways => Ports.Select(port => ImmutableArray.Create(port));

    /// <summary>What a token does that comes here: it goes on by the one port.</summary>
    /// <param name="returned">who sent it back, and why</param>
    internal virtual void Arrive(Run run, Token token, Returned? returned) => run.Leave(token, "Done", token.From);
}

/// <summary>An activity of a kind this product does not run. A case never starts on a definition that has one.</summary>
public sealed record UnknownNode(string Id, Text Label, string Type) : Node(Id, Label)
{
    public override string Kind => "unknown";
    public override ImmutableArray<string> Ports => [];

    internal override void Arrive(Run run, Token token, Returned? returned) =>
        run.Park(token, $"Bước “{Label.Vi}” thuộc loại “{Type}” mà hệ thống không thực hiện được.");
}
