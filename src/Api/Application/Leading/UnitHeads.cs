using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Leading;
using Procedures.Organisations;

namespace Procedures.Api.Application.Leading;

/// <summary>Finds the head who answers for late work when a leader urges a whole unit.</summary>
internal sealed class UnitHeads(OrganisationId urgedUnit, ViewContext context)
{
    private readonly OrganisationDirectory tree = context.Organisations;
    private readonly Dictionary<OrganisationId, Position?> heads = [];

    /// <summary>A leader of the urged unit itself addresses the heads of the units directly below it.</summary>
    private readonly bool isOwnUnit = context.Viewer.Posts.Any(post =>
        post.Organisation == urgedUnit && post.May.Contains(PostRight.Lead)
    );

    /// <summary>Gives each piece of work to the head above its holder. Work for which no head answers stays with its holder.</summary>
    public HeldWork[] Gather(IEnumerable<HeldWork> holders) =>
        [
            .. from held in holders
            from item in held.Items
            let head = HeadFor(item, held.Holder)
            group (Receiver: head ?? held.Holder, IsHead: head is not null, Item: item) by (
                head ?? held.Holder
            ).Person into own
            let items = own.Select(line => line.Item).DistinctBy(LateWork.PlaceOf).OrderBy(LateWork.PlaceOf).ToList()
            let main = own.MaxBy(line => line.IsHead)
            orderby items.Count descending
            select new HeldWork(main.Receiver, items) { IsHead = main.IsHead },
        ];

    private LateHolder? HeadFor(LateItem item, LateHolder holder)
    {
        if (UnitOf(holder) is not { } unit || !tree.IsWithin(item.Case.Organisation, unit, context.Today))
            return null;
        if (HeadOf(unit) is not { } post || post.Person == item.Subject)
            return null;
        var head = new LateHolder(post.Person, post.Name, post.Role, unit, holder.WorkItem);
        return context.MayActOn(item, head) ? head : null;
    }

    private OrganisationId? UnitOf(LateHolder holder) =>
        tree.AncestorsAt(holder.Organisation, context.Today)
            .Prepend(holder.Organisation)
            .Where(unit => (isOwnUnit ? tree.ParentAt(unit, context.Today) : unit) == urgedUnit)
            .Cast<OrganisationId?>()
            .FirstOrDefault();

    /// <summary>The highest leader of the unit who is not away.</summary>
    private Position? HeadOf(OrganisationId unit)
    {
        if (heads.TryGetValue(unit, out var known))
            return known;
        return heads[unit] = context.LeadersOf(unit).FirstOrDefault(post => !tree.IsAbsent(post.Person, context.Today));
    }
}
