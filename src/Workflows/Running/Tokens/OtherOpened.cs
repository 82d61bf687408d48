namespace Procedures.Running;

/// <summary>A case of another procedure is opened in the commit of this entry, with a number and people of its own.</summary>
/// <param name="Step">the step or event that called for it</param>
public sealed record OtherOpened(
    string Step,
    string Procedure,
    OrganisationId Organisation,
    Subject Subject,
    JsonElement Data
) : CaseEvent
{
    // this cannot be undone, because others already have work in the new case
    public override CaseState ApplyTo(CaseState @case) => @case with { Last = null };
}
