using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>How a step may end: an id that is its port, a label, and what it brings about.</summary>
public sealed record Outcome(string Id, Text Label)
{
    /// <summary>
    /// The id that people without access see instead of a restricted outcome, with the neutral label. No workflow can use this id.
    /// </summary>
    public const string RedactedId = "~";

    /// <summary>Too few came, so the body decided nothing. Every kind in which a body meets has this outcome.</summary>
    public const string NoMeeting = "no-meeting";

    internal static readonly Outcome NoQuorum = new(NoMeeting, new("Không đủ điều kiện họp", "No quorum"))
    {
        Computed = true,
        ReturnsToItself = true,
    };

    /// <summary>The step computes this outcome, for example by counting a vote. Nobody may choose it.</summary>
    public bool Computed { get; init; }

    /// <summary>Leads back to the step itself if no connection leaves it (a meeting is put off).</summary>
    public bool ReturnsToItself { get; init; }

    /// <summary>Gives the case back to whoever had it before, if the outcome has neither a connection nor a step to return to.</summary>
    public bool GoesBack { get; init; }

    /// <summary>
    /// The outcome needs no connection if another optional outcome has one. The step then ends with that other outcome.
    /// </summary>
    public bool Optional { get; init; }
    public Text? Consequence { get; init; }
    public ImmutableArray<string> ReturnsTo { get; init; } = [];
    public bool CommentRequired { get; init; }
    public Condition? When { get; init; }

    /// <summary>The message for somebody who chooses the outcome while it is not offered.</summary>
    public Text? Otherwise { get; init; }

    /// <summary>Codes of the papers and dossier lines that are no longer valid after this outcome.</summary>
    public ImmutableArray<string> Lapse { get; init; } = [];

    /// <summary>
    /// The outcome asks for a supplement, and the case then comes straight back. The asker's internal deadline is paused meanwhile.
    /// </summary>
    public bool Supplement { get; init; }

    /// <summary>The page asks for confirmation before it submits this outcome.</summary>
    public bool Final { get; init; }

    /// <summary>Required fields may stay empty; what is given is still checked.</summary>
    public bool Unfinished { get; init; }

    /// <summary>What the form describes did not take place. The record keeps only the fields that are asked because of this outcome.</summary>
    public bool DidNotHappen { get; init; }

    /// <summary>Code of the letter that goes out with it.</summary>
    public string? Document { get; init; }

    /// <summary>Field with the organisation to which the case moves.</summary>
    public string? MovesTo { get; init; }

    /// <summary>The token stays and the case is suspended; its handlers are reminded on that day.</summary>
    public Term? SuspendsUntil { get; init; }
    public Confidentiality? Class { get; init; }
    public Text? Neutral { get; init; }

    /// <summary>On a side path: closes the host step, whose deadline opened the path.</summary>
    public bool ClosesHost { get; init; }

    /// <summary>On a side path: the new due date of the host step.</summary>
    public Term? ExtendsHost { get; init; }

    /// <summary>Field with the number of another open case, to which the papers of this one go. Null: they stay.</summary>
    public string? Joins { get; init; }

    /// <summary>Cases that have joined this one and wait at the same step also get this outcome, with the same words.</summary>
    public bool ForJoined { get; init; }

    /// <summary>Cases of other procedures that open with it.</summary>
    public ImmutableArray<Sequel> Opens { get; init; } = [];

    /// <summary>
    /// If nobody has done the step by the morning of this day, it ends automatically with this outcome. Null: it waits for a person.
    /// </summary>
    public Term? ByItself { get; init; }
}
