using Procedures.Running;
using Procedures.Votes;

namespace Procedures.Steps;

/// <summary>
/// The information beside a form: the numbers that it is measured against, and its result so far. Pages and API clients show it without
/// knowing the kind.
/// </summary>
public sealed record OfferedSheet
{
    public ImmutableArray<OfferedNumber> Numbers { get; init; } = [];
    public ImmutableArray<OfferedRows> Rows { get; init; } = [];

    /// <summary>The result so far, with its arithmetic; null: nothing can be said yet.</summary>
    public Text? Result { get; init; }

    /// <summary>For a graded ballot: the result without its arithmetic.</summary>
    public Text? Verdict { get; init; }

    /// <summary>Why no result can be computed from the form, and what to do. The form stays visible, so that the date can be corrected.</summary>
    public Text? Trouble { get; init; }

    /// <summary>The grades on a ballot and the votes that each needs. This is enough to compute the result during typing.</summary>
    public OfferedBallot? Ballot { get; init; }

    /// <summary>How many of the case's group may have a grade.</summary>
    public OfferedQuota? Quota { get; init; }

    /// <summary>The content of a work item's <c>vote</c> property. Only a Vote sets it.</summary>
    public OfferedVote? Vote { get; init; }
}

/// <summary>A number with its name: <c>base</c> "Được tính" 20.</summary>
/// <param name="Id">camelCase; the same as the path of the record that will hold it, where there is one</param>
public sealed record OfferedNumber(string Id, Text Label, decimal Value);

/// <param name="Grades">in the order in which votes are added up</param>
/// <param name="Base">the number of people from which the share is calculated</param>
/// <param name="Needed">the sum of votes that is needed when votes are added up</param>
/// <param name="Decides">true: the body may decide every grade; false: it only proposes some of them</param>
public sealed record OfferedBallot(
    ImmutableArray<OfferedGrade> Grades,
    int Base,
    int Needed,
    int PresentNeeded,
    bool Decides
)
{
    /// <summary>What a result is called: "xếp loại".</summary>
    public Text? Called { get; init; }

    /// <summary>What one of the grades is called: "hình thức"; null: "mức".</summary>
    public Text? One { get; init; }

    /// <summary>The question that is decided by card before the ballot; null: there is none.</summary>
    public Text? Question { get; init; }

    /// <summary>The id of the grade that was proposed for this case; null if none was.</summary>
    public string? Proposed { get; init; }
}

/// <param name="Needed">the votes that this grade needs by itself to be the result</param>
/// <param name="Barred">why it is not on the ballot; null: it is</param>
public sealed record OfferedGrade(
    string Id,
    Text Name,
    Text Short,
    Rules.Accumulates Accumulates,
    int Needed,
    Text? Barred
)
{
    /// <summary>The body may decide it; else it only proposes it.</summary>
    public bool Decides { get; init; }
}

/// <summary>A list with its name: who counts, what is on the agenda.</summary>
public sealed record OfferedRows(string Id, Text Label, ImmutableArray<OfferedRow> Rows)
{
    /// <summary>Who counts, and who does not.</summary>
    internal static ImmutableArray<OfferedRows> List(VoteBase @base) =>
        [
            new(
                "counted",
                new("Được tính", "Counted"),
                [.. @base.Counted.Select(member => new OfferedRow(member.Name, member.Reason, member.Member))]
            ),
            new("excluded", new("Không tính", "Not counted"), [.. @base.Excluded.Select(OfferedRow.From)]),
        ];
}

/// <param name="Note">for example, why the person does not count, or how many votes the person has</param>
public sealed record OfferedRow(string Name, Text? Note = null, PersonId? Person = null)
{
    internal static OfferedRow From(ExcludedMember member) =>
        new(member.Name, new(ExclusionReasons.Vi(member.Reason), ExclusionReasons.En(member.Reason)), member.Member);
}
