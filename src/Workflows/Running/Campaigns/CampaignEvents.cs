using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Campaigns;
using Procedures.Definitions;

namespace Procedures.Running;

/// <summary>A step has begun to open cases for others. From now on its scope is laid down and they are opened, block by block.</summary>
/// <param name="Name">what the campaign is called</param>
/// <param name="On">the day on which the register is asked who is in the scope</param>
/// <param name="Given">what conditions and milestones read of this case, by path</param>
/// <param name="Data">by procedure: what its first form starts with</param>
/// <param name="Rows">where the scope is a list of this case</param>
public sealed record CampaignLaunched(
    string Step,
    string Name,
    DateOnly On,
    ImmutableSortedDictionary<string, JsonElement> Given,
    ImmutableArray<JsonElement> Data,
    ImmutableArray<LaunchedRow> Rows
) : CaseEvent
{
    /// <summary>Of which period the launching case is, and with it all that it opens.</summary>
    public Period? Period { get; init; }

    /// <summary>What the register notes of who gets no case.</summary>
    public ExclusionNote? Noted { get; init; }

    // cases that others have begun to work in are not taken back
    public override CaseState ApplyTo(CaseState @case) => @case with { Last = null };

    /// <summary>The path of the day by which a milestone is due in the plan: the day itself, or the latest that a case may have. Null: the plan says none.</summary>
    public string? PathOf(Term? due)
    {
        ImmutableArray<Term> terms = due switch
        {
            null => [],
            Least earliest => earliest.Among,
            _ => [due],
        };
        return terms.OfType<PathTerm>().Select(term => term.Path).Where(Given.ContainsKey).ToArray() is [var only]
            ? only
            : null;
    }
}

/// <param name="Record">the kind of record</param>
/// <param name="Values">an object, to which <paramref name="Reason"/> is added with the id of each one's reason</param>
public sealed record ExclusionNote(string Record, JsonElement Values, string Reason);

/// <summary>A row of the launching case for which a case is opened.</summary>
public sealed record LaunchedRow(int Opens, int Row, OrganisationId Organisation, PersonId? Person, JsonElement Data);

/// <summary>Somebody came into the scope of a running campaign, or left it. Nothing is deleted.</summary>
public sealed record ScopeAdjusted(string Step, ImmutableArray<ScopeChange> Changes) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case with { Last = null };
}

/// <param name="Row">a <see cref="ScopeKey"/></param>
/// <param name="Name">as it was called on that day</param>
/// <param name="Ground">id of one of <see cref="ScopeGrounds.All"/></param>
public sealed record ScopeChange(
    long Row,
    OrganisationId Organisation,
    PersonId? Person,
    string Name,
    bool Added,
    string Ground,
    DateOnly On,
    string? DocumentNo
)
{
    /// <summary>How the case ends of whoever left the scope.</summary>
    public const string OutOfScope = PeriodEnds.OutOfScope;
}

/// <summary>What was asked for at a step is no longer waited for; its cases end, whoever has work in them.</summary>
/// <param name="Answered">the answers have been worked on; else the case that asked has ended without them</param>
public sealed record AskingEnded(string Step, bool Answered) : CaseEvent
{
    /// <summary>The case that opened them is discarded. Those that are still open are discarded with it.</summary>
    public bool Discarded { get; init; }

    public override CaseState ApplyTo(CaseState @case) => @case with { Last = null };
}

/// <summary>No answer is taken here any more.</summary>
public sealed record AnswersClosed(DateOnly On) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        @case with
        {
            Parent = @case.Parent! with { AnswersClosed = On },
        };
}

/// <summary>The campaign to which the case belongs counts it differently from now on.</summary>
public sealed record ProgressChanged(SubCaseProgress Progress) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        @case with
        {
            Parent = @case.Parent! with { Progress = Progress },
        };
}

/// <summary>A milestone of the campaign has another day, or the campaign another name.</summary>
public sealed record CampaignChanged(string Name, ImmutableSortedDictionary<string, JsonElement> Given, string Reason)
    : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        @case with
        {
            Parent = @case.Parent! with { Name = Name, Given = Given },
        };
}
