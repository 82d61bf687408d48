using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Reports.Figures;
using Procedures.Api.Application.Reports.Leading.Situations;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Running;

namespace Procedures.Api.Application.Reports.Leading.UnitFollowUps;

/// <summary>
/// Lets a leader send a follow-up about a unit's figures to one of that unit's leaders. No task has to be overdue.
/// </summary>
[Singleton]
public sealed class FigureFollowUps(
    SituationQueries situations,
    FigureChoices choices,
    HandOver handOver,
    FollowUpStore followUps,
    FollowUpCommands commands,
    ViewContexts views
)
{
    /// <summary>Whether a page offers the follow-up. The leaders of a cell have nobody below them.</summary>
    public bool IsOffered(Viewer viewer, FigureFollowUpQuery query)
    {
        var context = views.Context(viewer, Language.Vietnamese);
        if (
            query.Figure?.Split('/') is [FigureFollowUpQuery.RecordsPrefix, var kind, ..]
            && !choices.IsUnrestrictedKind(kind, context.Today)
        )
            return false;
        return UnitIfLedByViewer(query, context) is not null
            && Leadership.CommitteeOf(viewer, context.Organisations) is not null;
    }

    /// <summary>Null for a unit that the viewer does not lead.</summary>
    public async Task<FigureFollowUpPreview?> PreviewAsync(Viewer viewer, FigureFollowUpQuery query, Language language)
    {
        var context = views.Context(viewer, language);
        if (UnitIfLedByViewer(query, context) is not { } unit)
            return null;
        var situation = await situations.ReadAsync(unit, context);
        var isOwnUnit = Leadership.CommitteeOf(viewer, context.Organisations) == unit;
        return new(
            context.Organisation(unit),
            await choices.ListAsync(situation, query),
            await ReceiversAsync(unit, context),
            isOwnUnit ? [.. FigureChoices.LinksToUnitsBelow(situation, query)] : []
        );
    }

    public async Task<Refusal?> SendAsync(Viewer viewer, FigureFollowUpQuery query, FigureFollowUpRequest request)
    {
        if (await PreviewAsync(viewer, query, Language.Vietnamese) is not { } preview)
            return Refusals.NotFound;
        FollowedUpFigure[] figures =
        [
            .. from choice in preview.Figures
            where request.Figures?.Contains(choice.Id) == true
            select new FollowedUpFigure(query.Unit, $"{preview.Unit.Name}: {choice.Words}", choice.Address),
        ];
        if (figures.Length == 0)
            return Refusal.ForField(
                "figures",
                "required",
                new("Đề nghị chọn ít nhất một nội dung.", "Choose at least one figure.")
            );
        if (preview.Receivers.FirstOrDefault(offered => offered.Person == request.Person) is not { } receiver)
            return Refusal.ForField("person", "required", new("Đề nghị chọn người nhận.", "Choose a recipient."));
        if (EnumIds.ParseOrNull<FollowUpReply>(request.Asks) is not { } asks)
            return FollowUpCommands.ReplyNotChosen;

        var now = views.Context(viewer, Language.Vietnamese).Now;
        var followUp = new FollowUp(new(receiver.Person), now.Day, viewer.Name, asks, request.Message ?? "")
        {
            Figures = figures,
        };
        return await commands.SendAsync(followUp, receiver.Name, now);
    }

    private static OrganisationId? UnitIfLedByViewer(FigureFollowUpQuery query, ViewContext context) =>
        FigureQueries.UnitOf(context.Viewer, query.Unit, context) is { } unit && context.Leads(unit) ? unit : null;

    /// <summary>The unit's leaders who can sign in. If it has none, the next level is responsible for it.</summary>
    private async Task<FigureReceiver[]> ReceiversAsync(OrganisationId unit, ViewContext context)
    {
        foreach (var place in context.Organisations.AncestorsAt(unit, context.Today).Prepend(unit).Where(context.Leads))
        {
            var posts = context.LeadersOf(place).ExceptBy([context.Viewer.Person], post => post.Person).ToList();
            if (posts.Count == 0)
                continue;
            var people = posts.ConvertAll(post => post.Person);
            var withAccount = await handOver.ReceiversAsync(context.Viewer, people, context.Language);
            if (withAccount.Count == 0)
                continue;
            var followedUpToday = await followUps.FollowedUpOnAsync(context.Today, people);
            var receivers =
                from post in posts
                join account in withAccount on post.Person.Value equals account.Id
                let title = $"{context.Role(post.Role, post.Organisation)}, {context.Organisation(place).Name}"
                select new FigureReceiver(
                    account.Id,
                    post.Name,
                    title,
                    followedUpToday.Contains(post.Person),
                    account.AwayUntil
                );
            return [.. receivers.OrderBy(receiver => receiver.AwayUntil is not null)];
        }
        return [];
    }
}
