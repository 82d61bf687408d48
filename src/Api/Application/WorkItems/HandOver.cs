using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.WorkItems;
using Procedures.Running;

namespace Procedures.Api.Application.WorkItems;

/// <summary>Somebody who may get work, with what he has already.</summary>
/// <param name="Items">what he alone has to do; confidential work is not counted</param>
/// <param name="AwayUntil">the last day of his absence; null when he is there</param>
public sealed record ReceiverView(int Id, string Name, string Post, int Items, int Late, DateOnly? AwayUntil);

/// <param name="Sentence">why it cannot be handed over, or where else it goes; null when there is nothing to say</param>
public sealed record HandOverRowView(string Id, string? Subject, string? Step, string? Due, string? Sentence);

/// <param name="Given">with the receiver, or in the queue, already</param>
public sealed record HandOverView(
    IReadOnlyList<HandOverRowView> Given,
    IReadOnlyList<HandOverRowView> Will,
    IReadOnlyList<HandOverRowView> Cannot
);

/// <summary>What handing over ticked work would do. Nothing is done here.</summary>
public sealed class HandOver(
    CaseStore cases,
    CaseDryRun dryRuns,
    InboxStore inbox,
    AccountStore accounts,
    Views views,
    DefinitionStore definitions
)
{
    /// <summary>More colleagues than these are searched for by name.</summary>
    /// <summary>Who works in the viewer's own organisations and can sign in; who has least to do and is there comes first.</summary>
    public async Task<IReadOnlyList<ReceiverView>> ColleaguesAsync(Viewer viewer, Language language)
    {
        var directory = views.Context(viewer, language).Organisations;
        var own = viewer.Posts.Select(post => post.Organisation).ToHashSet();
        var people = directory
            .AllPosts.Where(post =>
                own.Contains(post.Organisation) && post.Covers(viewer.Today) && post.Person != viewer.Person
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
        var loads = await inbox.LoadsAsync(names.Keys, viewer.Today);
        return
        [
            .. names.Keys.Select(person =>
            {
                var posts = context
                    .Organisations.PostsOf(person, viewer.Today)
                    .Select(post =>
                        $"{context.Role(post.Role)}, {context.Organisations.NameOf(post.Organisation, context.English)}"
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

    /// <summary>What lending them to a colleague would do.</summary>
    public Task<HandOverView> PreviewAsync(
        Viewer viewer,
        IReadOnlyList<WorkItemKey> items,
        PersonId to,
        Language language
    ) => SortAsync(viewer, items, language, async (@case, item, context) => item.DelegatedBy == viewer.Person
            && item.ClaimedBy == to
                ? (Fate.Given, null)
            // the reason is asked for when it is done
            : await dryRuns.RefusalOfAsync(
                @case,
                new Procedures.Running.Delegate(item.Id, to, "–")
                {
                    By = WorkItemCommands.Actor(viewer, @case, item, context),
                }
            )
                is { } refusal
                ? (Fate.Cannot, SentenceOf(refusal).In(language))
            : (Fate.Will, null));

    /// <summary>What giving them back to the queue would do; what he does for a colleague would go back to that one.</summary>
    public Task<HandOverView> PreviewQueueAsync(Viewer viewer, IReadOnlyList<WorkItemKey> items, Language language) =>
        SortAsync(viewer, items, language, (@case, item, context) => Task.FromResult<(Fate, string?)>(
                WorkItemViews.GoesBackTo(item, viewer.Person) switch
                {
                    WorkItemViews.Lender => (
                        Fate.Will,
                        context.Say(
                            $"trả lại đồng chí {context.NameOf(item.DelegatedBy!.Value)}",
                            $"back to {context.NameOf(item.DelegatedBy!.Value)}"
                        )
                    ),
                    WorkItemViews.Queue => (Fate.Will, null),
                    _ when item.ClaimedBy is { } other && other != viewer.Person => (
                        Fate.Cannot,
                        context.Say($"đồng chí {context.NameOf(other)} đang giữ.", $"{context.NameOf(other)} has it.")
                    ),
                    _ when item.Assignees.All(assignee => assignee.Person == viewer.Person) => (
                        Fate.Cannot,
                        context.Say(
                            "chỉ đồng chí được giao việc này. Đề nghị chọn người nhận.",
                            "it is assigned to you alone. Choose a receiver."
                        )
                    ),
                    _ => (Fate.Given, null),
                }
            ));

    private enum Fate
    {
        Given,
        Will,
        Cannot,
    }

    /// <param name="fateOf">what becomes of an open item, and what is to be said of it</param>
    private async Task<HandOverView> SortAsync(
        Viewer viewer,
        IReadOnlyList<WorkItemKey> items,
        Language language,
        Func<CaseState, WorkItem, ViewContext, Task<(Fate, string? Sentence)>> fateOf
    )
    {
        var context = views.Context(viewer, language);
        var states = await cases.StatesAsync(viewer.ForReads(), [.. items.Select(item => item.Case).Distinct()]);
        var sorted = new List<(Fate Fate, HandOverRowView Row)>(items.Count);
        foreach (var key in items)
        {
            if (!states.TryGetValue(key.Case, out var @case) || !@case.WorkItems.TryGetValue(key.Item, out var item))
            {
                sorted.Add(
                    (
                        Fate.Cannot,
                        new(
                            key.ToString(),
                            null,
                            null,
                            null,
                            context.Say(
                                "Có việc đã xong hoặc không còn của đồng chí.",
                                "An item is done or no longer yours."
                            )
                        )
                    )
                );
                continue;
            }
            var definition = definitions.Get(@case.Procedure, @case.DefinitionVersion);
            var due =
                item.Deadline is { } id && @case.Deadlines.TryGetValue(id, out var deadline)
                    ? DeadlineViews
                        .OfRow(deadline.Due, deadline.Statutory, item.Step, @case.Organisation, definition, context)
                        ?.Words
                    : null;
            var (fate, sentence) = await fateOf(@case, item, context);
            sorted.Add(
                (
                    fate,
                    new(
                        key.ToString(),
                        CaseViews.Subject(@case, context).Name,
                        Words.Step(item.Step, definition, context).Name,
                        due,
                        sentence
                    )
                )
            );
        }
        var byFate = sorted.ToLookup(each => each.Fate, each => each.Row);
        return new([.. byFate[Fate.Given]], [.. byFate[Fate.Will]], [.. byFate[Fate.Cannot]]);
    }

    private static Text SentenceOf(Refusal refusal) =>
        refusal.Errors.Values.SelectMany(sentences => sentences).FirstOrDefault() ?? refusal.Sentence;
}
