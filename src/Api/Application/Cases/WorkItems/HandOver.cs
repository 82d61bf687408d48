using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Deadlines;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>A person who may receive work, with their current workload.</summary>
/// <param name="Items">the number of items that only this person has; confidential work is not counted</param>
/// <param name="AwayUntil">the last day of the person's absence; null if the person is not away</param>
public sealed record ReceiverView(int Id, string Name, string Post, int Items, int Late, DateOnly? AwayUntil);

/// <param name="Sentence">why it cannot be handed over, or where else it goes; null when there is nothing to say</param>
public sealed record HandOverRowView(string Id, string? Subject, string? Step, string? Due, string? Sentence);

/// <param name="Given">items that are already with the receiver or in the queue</param>
/// <param name="Will">tasks that would be handed over</param>
public sealed record HandOverView(
    IReadOnlyList<HandOverRowView> Given,
    IReadOnlyList<HandOverRowView> Will,
    IReadOnlyList<HandOverRowView> Cannot
);

/// <summary>Previews the handover of ticked work. It changes nothing.</summary>
[Singleton]
public sealed class HandOver(
    CaseStore cases,
    CaseDryRun dryRuns,
    InboxStore inbox,
    AccountStore accounts,
    ViewContexts views
)
{
    /// <summary>
    /// Lists the colleagues in the viewer's own organisations who can sign in. Those who are present and have the least work come first.
    /// </summary>
    public async Task<IReadOnlyList<ReceiverView>> ColleaguesAsync(Viewer viewer, Language language)
    {
        var directory = views.Context(viewer, language).Organisations;
        var viewerOrganisations = viewer.Posts.Select(post => post.Organisation).ToHashSet();
        var people = directory
            .AllPosts.Where(post =>
                viewerOrganisations.Contains(post.Organisation)
                && post.Covers(viewer.Today)
                && post.Person != viewer.Person
            )
            .Select(post => post.Person)
            .Distinct()
            .ToArray();
        return
        [
            .. (await ReceiversAsync(viewer, people, language))
                .OrderBy(receiver => receiver.AwayUntil is not null)
                .ThenBy(receiver => receiver.Items),
        ];
    }

    public async Task<IReadOnlyList<ReceiverView>> ReceiversAsync(
        Viewer viewer,
        IReadOnlyCollection<PersonId> people,
        Language language
    )
    {
        var context = views.Context(viewer, language);
        var names = await accounts.UserNamesAsync(people);
        var loads = await inbox.WorkloadsAsync(names.Keys, viewer.Today);
        return
        [
            .. names.Keys.Select(person =>
            {
                var posts = context
                    .Organisations.PostsOf(person, viewer.Today)
                    .Select(post =>
                        $"{context.Role(post.Role, post.Organisation)}, {context.OrganisationName(post.Organisation)}"
                    );
                var load = loads.GetValueOrDefault(person);
                return new ReceiverView(
                    person.Value,
                    context.NameOf(person),
                    posts.FirstOrDefault() ?? "",
                    load.Items,
                    load.Late,
                    context.Organisations.AbsenceOf(person, viewer.Today)?.To
                );
            }),
        ];
    }

    /// <summary>Previews delegating the items to a colleague.</summary>
    public Task<HandOverView> PreviewAsync(
        Viewer viewer,
        IReadOnlyList<WorkItemKey> items,
        PersonId to,
        Language language
    ) => ClassifyAsync(viewer, items, language, async (@case, item, context) => item.DelegatedBy == viewer.Person
            && item.ClaimedBy == to
                ? (Verdict.AlreadyHandedOver, null)
            // a dummy reason; the real one is asked for at the handover itself
            : await dryRuns.RefusalOfAsync(
                @case,
                new Procedures.Running.Delegate(item.Id, to, "–") { By = Actors.For(viewer, @case, item, context) }
            )
                is { } refusal
                ? (Verdict.Refused, PaperObstacles.ReasonOf(refusal).In(language))
            : (Verdict.Possible, null));

    /// <summary>Previews giving the items back to the queue. Delegated work would go back to the colleague who delegated it.</summary>
    public Task<HandOverView> PreviewQueueAsync(Viewer viewer, IReadOnlyList<WorkItemKey> items, Language language) =>
        ClassifyAsync(viewer, items, language, (@case, item, context) => Task.FromResult<(Verdict, string?)>(
                WorkItemViews.GoesBackTo(item, viewer.Person) switch
                {
                    WorkItemViews.Lender => (
                        Verdict.Possible,
                        context.Say(
                            $"trả lại đồng chí {context.NameOf(item.DelegatedBy!.Value)}",
                            $"back to {context.NameOf(item.DelegatedBy!.Value)}"
                        )
                    ),
                    WorkItemViews.Queue => (Verdict.Possible, null),
                    _ when item.ClaimedBy is { } other && other != viewer.Person => (
                        Verdict.Refused,
                        context.Say(
                            $"đồng chí {context.NameOf(other)} đang giữ.",
                            $"{context.NameOf(other)} has claimed it."
                        )
                    ),
                    _ when item.Assignees.All(assignee => assignee.Person == viewer.Person) => (
                        Verdict.Refused,
                        context.Say(
                            "chỉ đồng chí được giao việc này. Đề nghị chọn người nhận.",
                            "you are the only assignee. Choose who to hand it over to."
                        )
                    ),
                    _ => (Verdict.AlreadyHandedOver, null),
                }
            ));

    private enum Verdict
    {
        AlreadyHandedOver,
        Possible,
        Refused,
    }

    /// <param name="verdictOf">returns what would happen to an open item, and the sentence to show for it</param>
    private async Task<HandOverView> ClassifyAsync(
        Viewer viewer,
        IReadOnlyList<WorkItemKey> items,
        Language language,
        Func<CaseState, WorkItem, ViewContext, Task<(Verdict, string? Sentence)>> verdictOf
    )
    {
        var context = views.Context(viewer, language);
        var states = await cases.StatesAsync(viewer.ForReads(), [.. items.Select(item => item.Case).Distinct()]);
        var classified = new List<(Verdict Verdict, HandOverRowView Row)>(items.Count);
        foreach (var key in items)
        {
            if (!states.TryGetValue(key.Case, out var @case) || !@case.WorkItems.TryGetValue(key.Item, out var item))
            {
                var reason = context.Say(
                    "Có việc đã xong hoặc không còn của đồng chí.",
                    "One of the tasks is already complete or is no longer assigned to you."
                );
                classified.Add((Verdict.Refused, new(key.ToString(), Subject: null, Step: null, Due: null, reason)));
                continue;
            }
            var definition = views.Definition(@case);
            var limit = WorkLimits.Compute(item, @case, definition).Binding;
            var due = BindingDeadlines.FindForRow(limit, @case.Organisation, definition, context)?.Words;
            var (verdict, sentence) = await verdictOf(@case, item, context);
            var subject = CaseViews.Subject(@case, context).Name;
            var step = CaseLabels.Step(item.Step, definition, context).Name;
            classified.Add((verdict, new(key.ToString(), subject, step, due, sentence)));
        }
        var byVerdict = classified.ToLookup(pair => pair.Verdict, pair => pair.Row);
        return new(
            [.. byVerdict[Verdict.AlreadyHandedOver]],
            [.. byVerdict[Verdict.Possible]],
            [.. byVerdict[Verdict.Refused]]
        );
    }
}
