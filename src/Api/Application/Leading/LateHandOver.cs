using Procedures.Api.Application.Viewing;
using Procedures.Api.Application.WorkItems;
using Procedures.Api.Storage.Running;
using Procedures.Running;

namespace Procedures.Api.Application.Leading;

/// <param name="IsCut">the holder has more late work than one act can hand over</param>
public sealed record LateHandOverView(
    string Holder,
    IReadOnlyList<LateRowView> Items,
    IReadOnlyList<ReceiverView> Receivers,
    bool IsCut
);

/// <summary>A leader gives one holder's late work to somebody else.</summary>
public sealed class LateHandOver(LateQueries late, HandOver handOver, CaseRunner runner, Views views)
{
    private static readonly Refusal NothingLeft = new(
        "nothing-to-hand-over",
        "Người này không còn giữ việc quá hạn.",
        "This person holds no late work any more."
    );

    /// <summary>Null where the viewer can hand over nothing of the filter's holder.</summary>
    public async Task<LateHandOverView?> PreviewAsync(Viewer viewer, LateFilter filter, Language language)
    {
        var context = views.Context(viewer, language);
        var work = await late.ShownAsync(filter.Unit);
        if (HeldOf(work, filter, context) is not { } held)
            return null;
        var receivers = await handOver.ReceiversAsync(viewer, [.. Colleagues(held, context)], language);
        return new(
            held.Holder.Name,
            [.. held.Items.Take(UrgingQueries.MostItems).Select(item => LateQueries.Row(item, work, context))],
            [.. receivers.OrderBy(receiver => (receiver.AwayUntil is not null, receiver.Items, receiver.Id))],
            IsCut: held.Items.Count > UrgingQueries.MostItems
        );
    }

    public async Task<Refusal?> DoAsync(Viewer viewer, LateFilter filter, PersonId? receiver, string? reason)
    {
        var context = views.Context(viewer, Language.Vietnamese);
        if (HeldOf(await late.ReadAsync(filter.Unit, context.Today), filter, context) is not { } held)
            return NothingLeft;
        if (receiver is not { } to || !Colleagues(held, context).Contains(to))
            return Refusal.At("to", "required", new("Đề nghị chọn người nhận.", "Choose the receiver."));

        var workItems = held
            .Items.Take(UrgingQueries.MostItems)
            .SelectMany(item => item.Holders, (item, holder) => (item.Case, holder.WorkItem));
        var commands =
            from work in workItems.Distinct()
            let leader = Actors.At(viewer, work.Case.Organisation, context)
            select (
                work.Case.Id,
                (Command)new Reassign(work.WorkItem, to, reason ?? "") { By = leader, AsLeader = true }
            );
        var refusal = await runner.HandleAllAsync(_ => Task.FromResult(new ManyCommands([.. commands], [])));
        late.Forget();
        return refusal;
    }

    private static HeldWork? HeldOf(LateWork work, LateFilter filter, ViewContext context) =>
        filter.Holder is null ? null : HeldWork.Of(context.ToActOn(work.List(filter), filter)).SingleOrDefault();

    /// <summary>Returns the people with a post in the holder's organisation or its parent, if the viewer leads that organisation.</summary>
    private static IEnumerable<PersonId> Colleagues(HeldWork held, ViewContext context)
    {
        var tree = context.Organisations;
        var place = held.Holder.Organisation;
        return tree.AncestorsAt(place, context.Today)
            .Take(1)
            .Prepend(place)
            .Where(context.Leads)
            .SelectMany(tree.AllPostsAt)
            .Where(post => post.Covers(context.Today))
            .Select(post => post.Person)
            .Except([held.Person, context.Viewer.Person]);
    }
}
