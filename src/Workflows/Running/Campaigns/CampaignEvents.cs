using Procedures.Campaigns;
using Procedures.Definitions;

namespace Procedures.Running;

/// <summary>A step has launched a campaign. After this, the scope is fixed and the sub-cases are opened in blocks.</summary>
/// <param name="Name">what the campaign is called</param>
/// <param name="On">the day as of which the register is read to find the scope</param>
/// <param name="Given">the values of this case that conditions and milestones read, by path</param>
/// <param name="Data">for each procedure, the initial values of its first form</param>
/// <param name="Rows">the rows, if the scope is a list in this case</param>
public sealed record CampaignLaunched(
    string Step,
    string Name,
    DateOnly On,
    ImmutableSortedDictionary<string, JsonElement> Given,
    ImmutableArray<JsonElement> Data,
    ImmutableArray<LaunchedRow> Rows
) : CaseEvent
{
    /// <summary>The period of the launching case. All its sub-cases belong to it too.</summary>
    public Period? Period { get; init; }

    /// <summary>What the register records about subjects that get no case.</summary>
    public ExclusionNote? Noted { get; init; }

    // a launch cannot be taken back, because others begin to work in the sub-cases
    public override CaseState ApplyTo(CaseState @case) => @case with { Last = null };

    /// <summary>
    /// Returns the path of a milestone's due date in the plan: either the day itself, or the latest day that a sub-case
    /// may have. Null if the plan has no such day.
    /// </summary>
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
/// <param name="Values">an object; for each subject, the id of its reason is added under the name in <paramref name="Reason"/></param>
public sealed record ExclusionNote(string Record, JsonElement Values, string Reason);

/// <summary>A row of the launching case for which a case is opened.</summary>
public sealed record LaunchedRow(int Opens, int Row, OrganisationId Organisation, PersonId? Person, JsonElement Data);

/// <summary>Somebody came into the scope of a running campaign, or left it. Nothing is deleted.</summary>
public sealed record ScopeAdjusted(string Step, ImmutableArray<ScopeChange> Changes) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case with { Last = null };
}

/// <param name="Row">a <see cref="ScopeKey"/></param>
/// <param name="Name">the subject's name on that day</param>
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
    /// <summary>The outcome of a sub-case whose subject left the scope.</summary>
    public const string OutOfScope = PeriodEnds.OutOfScope;
}

/// <summary>The case no longer waits for the answers requested at a step. The sub-cases end, even if they have open work.</summary>
/// <param name="Answered">true: the answers were processed; false: the case that asked ended without them</param>
public sealed record AskingEnded(string Step, bool Answered) : CaseEvent
{
    /// <summary>The case that opened the sub-cases is discarded. Those that are still open are discarded with it.</summary>
    public bool Discarded { get; init; }

    public override CaseState ApplyTo(CaseState @case) => @case with { Last = null };
}

/// <summary>This case accepts no more answers.</summary>
public sealed record AnswersClosed(DateOnly On) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        @case with
        {
            Parent = @case.Parent! with { AnswersClosed = On },
        };
}

/// <summary>The progress that the campaign counts for this case has changed.</summary>
public sealed record ProgressChanged(SubCaseProgress Progress) : CaseEvent
{
    /// <summary>The campaign that has adopted the case; null: the one that opened it.</summary>
    public CaseId? Adopter { get; init; }

    public override CaseState ApplyTo(CaseState @case) =>
        @case.WithCampaign(Adopter, campaign => campaign with { Progress = Progress });
}

/// <summary>A milestone's due date or the campaign's name has changed.</summary>
public sealed record CampaignChanged(string Name, ImmutableSortedDictionary<string, JsonElement> Given, string Reason)
    : CaseEvent
{
    /// <summary>The campaign that has adopted the case; null: the one that opened it.</summary>
    public CaseId? Adopter { get; init; }

    public override CaseState ApplyTo(CaseState @case) =>
        @case.WithCampaign(Adopter, campaign => campaign with { Name = Name, Given = Given });
}

/// <summary>A campaign counts this case from now on, in place of opening another.</summary>
public sealed record CaseAdopted(ParentCase Campaign) : CaseEvent
{
    // taking back the last step would restore a state without this campaign
    public override CaseState ApplyTo(CaseState @case) =>
        @case.AllCampaigns().Any(known => known.Case == Campaign.Case)
            ? @case.WithCampaign(Campaign.Case, _ => Campaign) with
            {
                Last = null,
            }
            : @case with
            {
                AdoptedBy = (@case.AdoptedBy ?? []).Add(Campaign),
                Last = null,
            };
}

/// <summary>The case goes on, but this campaign no longer counts it.</summary>
public sealed record CampaignLeft(CaseId Campaign, string Name) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        @case.WithCampaign(Campaign, campaign => campaign with { HasLeft = true }) with
        {
            Last = null,
        };
}
