using System.Collections.Immutable;
using Procedures.Running;
using Procedures.Votes;

namespace Procedures.Steps;

/// <summary>What stands beside a form: by what it is measured, and what it comes to as far as it is filled in. Pages and robots show it without knowing the kind.</summary>
public sealed record OfferedSheet
{
    public ImmutableArray<OfferedNumber> Numbers { get; init; } = [];
    public ImmutableArray<OfferedRows> Rows { get; init; } = [];

    /// <summary>The result so far, with its arithmetic; null: nothing can be said yet.</summary>
    public Text? Result { get; init; }

    /// <summary>Why it cannot be measured as it is filled in, and what to do. The form stays, so that the day can be mended.</summary>
    public Text? Trouble { get; init; }

    /// <summary>What stands on a ballot with several grades, and what each needs: enough to find the result while it is typed.</summary>
    public OfferedBallot? Ballot { get; init; }

    /// <summary>How many of the case's group may have a grade.</summary>
    public OfferedQuota? Quota { get; init; }

    /// <summary>What the property <c>vote</c> of a work item tells; of a Vote alone.</summary>
    public OfferedVote? Vote { get; init; }
}

/// <summary>A number with its name: <c>base</c> "Được tính" 20.</summary>
/// <param name="Id">camelCase; the same as the path of the record that will hold it, where there is one</param>
public sealed record OfferedNumber(string Id, Text Label, decimal Value);

/// <param name="Grades">in the order in which votes are added up</param>
/// <param name="Base">of how many the share is taken</param>
/// <param name="Needed">votes that make a result when they are added up</param>
/// <param name="Decides">every grade; else the body only proposes some of them</param>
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

    /// <summary>What is put first, by card; null: nothing.</summary>
    public Text? Question { get; init; }
}

/// <param name="Needed">votes of its own that make it the result</param>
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
    internal static ImmutableArray<OfferedRows> Of(VoteBase @base) =>
        [
            new(
                "counted",
                new("Được tính", "Counted"),
                [.. @base.Counted.Select(member => new OfferedRow(member.Name, null, member.Member))]
            ),
            new(
                "excluded",
                new("Không tính", "Not counted"),
                [
                    .. @base.Excluded.Select(excluded => new OfferedRow(
                        excluded.Name,
                        new(ExclusionReasons.Vi(excluded.Reason), ExclusionReasons.En(excluded.Reason)),
                        excluded.Member
                    )),
                ]
            ),
        ];
}

/// <param name="Note">why he does not count, how many votes he has</param>
public sealed record OfferedRow(string Name, Text? Note = null, PersonId? Person = null);
