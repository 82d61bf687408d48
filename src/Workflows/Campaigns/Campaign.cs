using System.Collections.Immutable;
using Procedures.Definitions;

namespace Procedures.Campaigns;

/// <summary>What a step opens beside its own case, and what is counted of it: a case for each organisation, member or row in its scope, with milestones on the way.</summary>
public sealed record Campaign
{
    /// <summary>So many milestones are counted.</summary>
    public const int MostMilestones = 8;

    /// <summary>So many conditions say what the done ones are like.</summary>
    public const int MostOfStructure = 16;

    /// <summary>What it waits for when no rule says it: all that was opened, or nothing.</summary>
    public const string All = "all",
        None = "none";

    public ImmutableArray<Opens> Opens { get; init; } = [];

    /// <summary>Who is in the scope and gets no case; the first that holds says why.</summary>
    public ImmutableArray<Named> Excluded { get; init; } = [];

    /// <summary>The day on which the register is asked; null: the day of the launch.</summary>
    public Term? On { get; init; }

    /// <summary>In the order in which they are reached.</summary>
    public ImmutableArray<Milestone> Milestones { get; init; } = [];

    /// <summary>When a sub-case counts as done; null: when it is finished.</summary>
    public Condition? Done { get; init; }

    /// <summary>Further columns of the board: a sub-case stands in the first that holds. None: in the one of its result, once it is finished.</summary>
    public ImmutableArray<Named> Results { get; init; } = [];

    /// <summary>In which group of like people or units a sub-case is counted, where a result is bounded by groups; null: all are one.</summary>
    public Term? Group { get; init; }

    /// <summary>The rule with the groups in their order: small ones are counted with the next.</summary>
    public string? Groups { get; init; }

    /// <summary>What the register notes of who is excluded, so that a year without a case is no gap.</summary>
    public NotedExclusion? Noted { get; init; }

    /// <summary><see cref="All"/>, <see cref="None"/>, or the id of a rule with the share that has to be done.</summary>
    public string Waits { get; init; } = All;

    /// <summary>What the done ones are like, a column for each condition: how many have a committee, how many women were elected.</summary>
    public ImmutableArray<Named> Structure { get; init; } = [];

    /// <summary>What stands beside each sub-case where a unit sees its own; null: nothing but how it is.</summary>
    public UnitTable? Table { get; init; }

    /// <summary>The milestone whose days are the plan with which the board compares what was reached; null: it does not.</summary>
    public string? Plan { get; init; }

    /// <summary>What a done sub-case is in the sentence of the board: "chi bộ hoàn thành đại hội".</summary>
    public Text? Counted { get; init; }

    /// <summary>The day on which it ends whatever is still open.</summary>
    public Term? Until { get; init; }

    /// <summary>Whether a milestone or a result is one of the cases of a procedure.</summary>
    public static bool IsOf(string? of, string procedure) => of is null || of == procedure;

    /// <summary>What stands in the answers that are asked for: kept beside each sub-case, and given to the launching case at the end.</summary>
    public ImmutableArray<UnitColumn> Told { get; init; } = [];

    /// <summary>What a sub-case reads of the launching case beside its milestones: the draft about which it is asked.</summary>
    public ImmutableArray<Reference> Read { get; init; } = [];

    /// <summary>All that sub-cases look at.</summary>
    public IEnumerable<Reference> Looks =>
        Milestones
            .SelectMany(milestone =>
                (milestone.Due?.References ?? [])
                    .Concat(milestone.When?.References ?? [])
                    .Concat(milestone.Unless?.References ?? [])
            )
            .Concat(Read);
}

/// <summary>One procedure that is opened, and for whom.</summary>
/// <param name="Under">the place below which they are looked for; null: the organisation of the case itself</param>
/// <param name="Data">what its first form starts with</param>
public sealed record Opens(string Procedure, Scope For, string? Under, ImmutableSortedDictionary<string, Term> Data)
{
    /// <summary>The procedure itself, where the launching step draws it; null: it is a procedure of its own.</summary>
    public Definition? Drawn { get; init; }

    /// <summary>With what a case begins: the version that its step draws, or the latest of the procedure.</summary>
    public string Begins => Drawn?.VersionId ?? Procedure;
}

/// <summary>For whom cases are opened.</summary>
public abstract record Scope
{
    private protected Scope() { }

    /// <summary>What it looks at beside the launching case.</summary>
    public virtual IEnumerable<Reference> References => [];

    /// <summary>Whom the cases are about; null: whoever a row names.</summary>
    public virtual Text? Subjects => null;
}

/// <summary>Organisations for which the condition over <c>organisation.*</c> holds.</summary>
public sealed record OrganisationsIn(Condition Condition) : Scope
{
    public override IEnumerable<Reference> References => Condition.References;
    public override Text? Subjects { get; } = new("tổ chức đảng", "organisations");
}

/// <summary>Members for whom the condition over <c>subject.*</c> holds.</summary>
public sealed record MembersIn(Condition Condition) : Scope
{
    public override IEnumerable<Reference> References => Condition.References;
    public override Text? Subjects { get; } = new("đảng viên", "members");
}

/// <summary>The rows of a repeat, each of which names a member or an organisation.</summary>
public sealed record RowsAt(string Path) : Scope;

/// <summary>The columns of a unit's own sub-cases.</summary>
/// <param name="Save">on the button that completes the rows which were filled in there</param>
public sealed record UnitTable(Text? Save, ImmutableArray<UnitColumn> Columns);

/// <param name="Of">what is shown: "organisation.…" of the register, or a path of the sub-case</param>
/// <param name="Typed">the field that is typed here while its step waits on a shared sheet</param>
public sealed record UnitColumn(string Id, Text Label, string Of, string Typed)
{
    /// <summary>The register is asked; else the sub-case says it.</summary>
    public bool IsOfRegister => Of.StartsWith("organisation.", StringComparison.Ordinal);
}

/// <summary>A condition with its words: why somebody is left out, how a case stands.</summary>
public sealed record Named(string Id, Text Label, Condition When)
{
    /// <summary>Only of cases of this procedure.</summary>
    public string? Of { get; init; }

    /// <summary>Of the structure: how many people of one case are counted; null: the case itself.</summary>
    public Term? People { get; init; }

    /// <summary>Of a result: how many there may be at most.</summary>
    public Most? Most { get; init; }
}

/// <summary>A bound on a result: a cap on those who stand in it or in the others named, counted by group within one grassroots organisation.</summary>
/// <param name="Rule">of content cap</param>
/// <param name="Among">ids of results, this one too: "a fifth of those who are good or better"</param>
public sealed record Most(string Rule, ImmutableArray<string> Among);

/// <summary>A record of each person or organisation that is in the scope without a case.</summary>
/// <param name="Record">its kind</param>
/// <param name="Values">the same for all of them</param>
/// <param name="Reason">the value that takes the id of the reason</param>
public sealed record NotedExclusion(string Record, ImmutableSortedDictionary<string, Term> Values, string Reason);

/// <summary>A point that every sub-case comes to.</summary>
/// <param name="Late">what it is called while it is missed: "Chưa có lịch"</param>
/// <param name="Due">reads the sub-case and, for its own steps, the case that launched it; null: it is only counted</param>
/// <param name="Reached">steps of the sub-case, or a step with its outcome: "congress.held", "opened.congress"; one of them is enough</param>
/// <param name="Who">who is reminded, and where the work lies; none: who has the sub-case's open work</param>
public sealed record Milestone(
    string Id,
    Text Label,
    Text? Late,
    Term? Due,
    ImmutableArray<string> Reached,
    ImmutableArray<Who> Who,
    string? Ladder
)
{
    /// <summary>In front of a step that the case has come to, done or not.</summary>
    public const string Opened = "opened.";

    /// <summary>Only for cases of this procedure, where several are opened.</summary>
    public string? Of { get; init; }

    /// <summary>Only for sub-cases in which it holds.</summary>
    public Condition? When { get; init; }

    /// <summary>Nobody waits for it while this holds: an annulled result is not ratified.</summary>
    public Condition? Unless { get; init; }

    /// <summary>It is the committee's to do, so its lateness is told there and not of the cell.</summary>
    public bool IsAbove =>
        Who
            is [
                { Of: Organisations.Places.Decider or Organisations.Places.Above or Organisations.Places.Province },
                ..,
            ];

    /// <summary>The cell itself comes to it: its secretary can be reminded.</summary>
    public bool IsOfCell =>
        Who.IsEmpty || Who.Any(who => who.Role is not null && who.Of is null or Organisations.Places.Cell);
    public Text LateWords => Late ?? new Text($"Chậm: {Label.Vi}", Label.English is { } en ? $"Late: {en}" : null);
}
