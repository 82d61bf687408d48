using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Register;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Register;

/// <summary>A correction proposed by somebody who may not make it.</summary>
/// <param name="Words">what would change, old → new</param>
/// <param name="State">open, accepted or declined</param>
/// <param name="Mine">the viewer is asked to answer it</param>
/// <param name="Answer">why it was declined</param>
public sealed record ProposalView(
    long Id,
    int Person,
    string Name,
    OrganisationReference Cell,
    string Words,
    string? Reason,
    string By,
    DateOnly On,
    string State,
    bool Mine,
    string? AnsweredBy,
    string? Answer
);

/// <summary>
/// “Đề nghị sửa”: a member or the cell's secretary proposes the right value. The secretary can also report a death. The organisation
/// officers above accept or decline. Accepting corrects the register in the officer's name, in one commit with the answer.
/// </summary>
[Singleton]
public sealed class ProposalCommands(
    ProposalStore proposals,
    RegisterCommands register,
    CaseClock clock,
    ViewContexts views
)
{
    internal static readonly Refusal AlreadyAnswered = new(
        "already-done",
        "Đề nghị này đã được trả lời.",
        "This proposal has already been answered."
    );

    /// <summary>Whether the viewer may only propose corrections of that cell's members, and not make them.</summary>
    public bool MayOnlyPropose(Viewer viewer, OrganisationId cell) =>
        views.Context(viewer, Language.Vietnamese).Organisations is var directory
        && RegisterRights.MayPropose(cell, viewer.Person, directory, viewer.Today)
        && !RegisterRights.MayEditMembersOf(cell, viewer.Person, directory, viewer.Today);

    public async Task<RegisterActResult> ProposeAsync(Viewer by, MemberAct act)
    {
        var preview = await register.PreviewAsync(by, act, proposes: true);
        if (preview.Refusal is not null)
            return preview;
        var description = act.Since is { } day ? $"{preview.Detail.Vi}, ngày {day.Print()}" : preview.Detail.Vi;
        await proposals.AddAsync(act, preview.Organisation!.Value, description, by.Person, by.Name, clock.Now);
        return preview;
    }

    /// <summary>Returns the proposals that wait for the viewer's answer, the oldest first.</summary>
    public async Task<IReadOnlyList<ProposalView>> WaitingAsync(Viewer viewer, Language language) =>
        // Only users with these permissions are ever asked to answer.
        viewer.May(PostRight.KeepMembers)
        || viewer.May(PostRight.KeepRegister)
        || viewer.Administrator
            ? [.. ViewsOf(await proposals.UnansweredAsync(), viewer, language).Where(proposal => proposal.Mine)]
            : [];

    /// <summary>Returns the proposals about one person that the viewer has to answer or has made.</summary>
    public async Task<IReadOnlyList<ProposalView>> AboutAsync(Viewer viewer, PersonId person, Language language) =>
        [.. ViewsOf(await proposals.AboutAsync(person, viewer.Person), viewer, language)];

    /// <summary>Corrects the register as it was proposed.</summary>
    public async Task<RegisterActResult> AcceptAsync(Viewer by, long proposal, Idempotency? idempotency = null) =>
        await FindAsync(by, proposal) is { } act
            ? await register.DoAsync(by, act, idempotency, proposal)
            : RegisterActResult.Refused(Refusals.NotFound);

    public async Task<Refusal?> DeclineAsync(Viewer by, long proposal, string? reason = null)
    {
        if (await FindAsync(by, proposal) is null)
            return Refusals.NotFound;
        if (Remarks.TooLong(reason) is { } tooLong)
            return tooLong;
        var trimmedReason = reason.TrimOrNull();
        return await proposals.DeclineAsync(proposal, trimmedReason, by.Person, by.Name, clock.Now)
            ? null
            : AlreadyAnswered;
    }

    /// <summary>Returns the proposed act; null if the viewer may not perform it.</summary>
    private async Task<MemberAct?> FindAsync(Viewer by, long proposal)
    {
        if (await proposals.FindAsync(proposal) is not var (act, cell))
            return null;
        var directory = views.Context(by, Language.Vietnamese).Organisations;
        return RegisterRights.MayEditMembersOf(cell, by.Person, directory, by.Today) ? act : null;
    }

    /// <summary>Returns only the proposals that the viewer has to answer, or has made.</summary>
    private IEnumerable<ProposalView> ViewsOf(IEnumerable<StoredProposal> stored, Viewer viewer, Language language)
    {
        var context = views.Context(viewer, language);
        foreach (var proposal in stored)
        {
            var mustAnswer =
                proposal.State == "open"
                && RegisterRights
                    .FindProposalRecipients(proposal.Cell, proposal.Person, context.Organisations, context.Today)
                    .Contains(viewer.Person);
            if (!mustAnswer && proposal.By != viewer.Person)
                continue;
            yield return new(
                proposal.Id,
                proposal.Person.Value,
                context.Names().GetName(proposal.Person, proposal.Name),
                context.Organisation(proposal.Cell),
                proposal.Words,
                proposal.Act.Why,
                proposal.ByName,
                proposal.At.Day,
                proposal.State,
                mustAnswer,
                proposal.AnsweredBy,
                proposal.Answer
            );
        }
    }
}
