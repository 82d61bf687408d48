using Procedures.Definitions;

namespace Procedures.Campaigns;

/// <summary>
/// The sub-cases that a step opens, and how they are counted: one case for each organisation, member or row in the
/// scope, with milestones.
/// </summary>
public sealed record Campaign
{
    /// <summary>The maximum number of milestones.</summary>
    public const int MaxMilestones = 8;

    /// <summary>The maximum number of conditions in the structure.</summary>
    public const int MaxStructureConditions = 16;

    /// <summary>What the step waits for when no rule gives a share: all sub-cases, or none.</summary>
    public const string All = "all",
        None = "none";

    public ImmutableArray<Opens> Opens { get; init; } = [];

    /// <summary>
    /// Whether units at several levels may launch the campaign for the same subjects. If so, it also counts the cases
    /// that already exist. A unit cannot launch it if the campaign of a higher unit already covers that unit.
    /// </summary>
    public bool Adopts { get; init; }

    /// <summary>Conditions for subjects in the scope that get no case. The first condition that holds gives the reason.</summary>
    public ImmutableArray<Named> Excluded { get; init; } = [];

    /// <summary>The day as of which the register is read; null: the day of the launch.</summary>
    public Term? On { get; init; }

    /// <summary>In the order in which they are reached.</summary>
    public ImmutableArray<Milestone> Milestones { get; init; } = [];

    /// <summary>When a sub-case counts as done; null: when it is finished.</summary>
    public Condition? Done { get; init; }

    /// <summary>
    /// Extra columns of the board. A sub-case counts in the first whose condition holds. If there are none, a finished
    /// sub-case counts in the column of its outcome.
    /// </summary>
    public ImmutableArray<Named> Results { get; init; } = [];

    /// <summary>
    /// The group of similar people or units in which a sub-case counts, if a result is capped by group; null: there is one group.
    /// </summary>
    public Term? Group { get; init; }

    /// <summary>The rule that lists the groups in order. A small group is counted together with the next one.</summary>
    public string? Groups { get; init; }

    /// <summary>What the register records about excluded subjects, so that a year without a case is not a gap.</summary>
    public NotedExclusion? Noted { get; init; }

    /// <summary><see cref="All"/>, <see cref="None"/>, or the id of a rule with the share that has to be done.</summary>
    public string Waits { get; init; } = All;

    /// <summary>Conditions that describe the done sub-cases, one column each: how many have a committee, how many women were elected.</summary>
    public ImmutableArray<Named> Structure { get; init; } = [];

    /// <summary>The columns shown beside each sub-case when a unit views its own sub-cases; null: only the status.</summary>
    public UnitTable? Table { get; init; }

    /// <summary>The milestone whose due dates are the plan that the board compares with actual progress; null: no comparison.</summary>
    public string? Plan { get; init; }

    /// <summary>The wording for a done sub-case in the board's sentence: "chi bộ hoàn thành đại hội".</summary>
    public Text? Counted { get; init; }

    /// <summary>The day on which the campaign ends, even if sub-cases are still open.</summary>
    public Term? Until { get; init; }

    /// <summary>Whether a milestone or a result applies to the cases of a procedure.</summary>
    public static bool AppliesTo(string? onlyForProcedure, string procedure) =>
        onlyForProcedure is null || onlyForProcedure == procedure;

    /// <summary>The fields of the requested answers. They are stored with each sub-case and passed to the launching case at the end.</summary>
    public ImmutableArray<UnitColumn> Told { get; init; } = [];

    /// <summary>Whether the sub-cases answer a request. Each then stores its <see cref="Requests.RequestAnswer"/> in its row.</summary>
    public bool CollectsAnswers { get; init; }

    /// <summary>What a sub-case reads from the launching case besides its milestones, such as the draft on which it is consulted.</summary>
    public ImmutableArray<Reference> Read { get; init; } = [];

    /// <summary>All paths and rules that the sub-cases read: those of the milestones, and <see cref="Read"/>.</summary>
    public IEnumerable<Reference> Looks =>
        Milestones
            .SelectMany(milestone =>
                (milestone.Due?.References ?? [])
                    .Concat(milestone.When?.References ?? [])
                    .Concat(milestone.Unless?.References ?? [])
            )
            .Concat(Read);
}

/// <summary>One procedure that the campaign opens, and for which subjects.</summary>
/// <param name="Under">the place below which the subjects are searched; null: the organisation of the case itself</param>
/// <param name="Data">the initial values of the sub-case's first form</param>
public sealed record Opens(
    string Procedure,
    CampaignScope For,
    string? Under,
    ImmutableSortedDictionary<string, Term> Data
)
{
    /// <summary>The procedure, if it is defined inside the launching step; null: it is a separate procedure.</summary>
    public Definition? Drawn { get; init; }

    /// <summary>What a sub-case starts on: the version defined in the step, or else the latest version of the procedure.</summary>
    public string Begins => Drawn?.VersionId ?? Procedure;
}

/// <summary>For whom cases are opened.</summary>
public abstract record CampaignScope
{
    private protected CampaignScope() { }

    /// <summary>The references that the scope's condition reads.</summary>
    public virtual IEnumerable<Reference> References => [];

    /// <summary>The name of the kind of subject; null: each row names its subject.</summary>
    public virtual Text? Subjects => null;
}

/// <summary>Organisations for which the condition over <c>organisation.*</c> holds.</summary>
public sealed record OrganisationsIn(Condition Condition) : CampaignScope
{
    public override IEnumerable<Reference> References => Condition.References;
    public override Text? Subjects { get; } = new("tổ chức đảng", "organisations");
}

/// <summary>Members for whom the condition over <c>subject.*</c> holds.</summary>
public sealed record MembersIn(Condition Condition) : CampaignScope
{
    public override IEnumerable<Reference> References => Condition.References;
    public override Text? Subjects { get; } = new("đảng viên", "members");
}

/// <summary>The rows of a repeat, each of which names a member or an organisation.</summary>
public sealed record RowsAt(string Path) : CampaignScope;

/// <summary>The table in which a unit sees its own sub-cases.</summary>
/// <param name="Save">the label of the button that completes the rows that were filled in</param>
public sealed record UnitTable(Text? Save, ImmutableArray<UnitColumn> Columns);

/// <param name="Of">what is shown: "organisation.…" of the register, or a path of the sub-case</param>
/// <param name="Typed">the field that is typed here while its step waits on a shared sheet</param>
public sealed record UnitColumn(string Id, Text Label, string Of, string Typed)
{
    /// <summary>Whether the value comes from the register. Otherwise it comes from the sub-case.</summary>
    public bool IsOfRegister => Of.StartsWith("organisation.", StringComparison.Ordinal);
}

/// <summary>A condition with a label, such as a reason for exclusion or a result of a case.</summary>
public sealed record Named(string Id, Text Label, Condition When)
{
    /// <summary>If set, the condition applies only to cases of this procedure.</summary>
    public string? Of { get; init; }

    /// <summary>For a condition of the structure: how many people one case adds to the count; null: the case counts once.</summary>
    public Term? People { get; init; }

    /// <summary>For a result: the cap on the number of sub-cases that may have it.</summary>
    public Most? Most { get; init; }
}

/// <summary>
/// A cap on a result. It is calculated from the sub-cases with the listed results, by group within one grassroots organisation.
/// </summary>
/// <param name="Rule">the id of a rule value whose content is a cap</param>
/// <param name="Among">ids of results, including this one: "a fifth of those who are good or better"</param>
public sealed record Most(string Rule, ImmutableArray<string> Among);

/// <summary>The record that is written for each person or organisation that is in the scope but gets no case.</summary>
/// <param name="Record">the kind of record</param>
/// <param name="Values">values that are the same in all these records</param>
/// <param name="Reason">the name of the value that holds the id of the reason</param>
public sealed record NotedExclusion(string Record, ImmutableSortedDictionary<string, Term> Values, string Reason);

/// <summary>A point that every sub-case must reach.</summary>
/// <param name="Late">the label while it is overdue: "Chưa có lịch"</param>
/// <param name="Due">may read the sub-case and the steps of the launching case; null: the milestone is only counted</param>
/// <param name="Reached">steps of the sub-case, or a step with its outcome: "congress.held", "opened.congress"; one of them is enough</param>
/// <param name="Who">who is reminded and responsible; empty: the assignees of the sub-case's open tasks</param>
/// <param name="Ladder">the id of the rule that holds the reminder schedule</param>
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
    /// <summary>The prefix for a step that the case has reached, whether or not the step is done.</summary>
    public const string Opened = "opened.";

    /// <summary>Only for cases of this procedure, where several are opened.</summary>
    public string? Of { get; init; }

    /// <summary>The milestone applies only to sub-cases in which this condition holds.</summary>
    public Condition? When { get; init; }

    /// <summary>The milestone does not apply while this condition holds. For example, an annulled result is not ratified.</summary>
    public Condition? Unless { get; init; }

    /// <summary>Whether the committee is responsible for it. Then lateness is reported for the committee, not for the cell.</summary>
    public bool IsAbove =>
        Who
            is [
                { Of: Organisations.Places.Decider or Organisations.Places.Above or Organisations.Places.Province },
                ..,
            ];

    /// <summary>Whether the cell itself is responsible for it, so that its secretary can be reminded.</summary>
    public bool IsOfCell =>
        Who.IsEmpty || Who.Any(who => who.Role is not null && who.Of is null or Organisations.Places.Cell);

    /// <summary>The label while the milestone is overdue.</summary>
    public Text LateWords => Late ?? new Text($"Chậm: {Label.Vi}", Label.English is { } en ? $"Overdue: {en}" : null);
}
