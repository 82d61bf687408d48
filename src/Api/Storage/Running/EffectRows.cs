using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.FactLoading;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.WorkItems;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Running;

/// <summary>What the effects of an entry write into the register, in the commit of their step.</summary>
internal static class EffectRows
{
    public static async Task AddAsync(
        StepRows rows,
        CaseState after,
        CaseEntry entry,
        OrganisationDirectory directory,
        FactLoader loader,
        Instant now
    )
    {
        var effects = entry.Events.OfType<RegisterChanged>().SelectMany(changed => changed.Effects).ToArray();
        var tree = directory;
        var peopleGo = new List<(OrganisationId From, DateOnly On)>();
        foreach (var effect in effects.OfType<TreeEffect>())
        {
            var change = effect.Change(TreeLook.Of(tree, now));
            tree = tree.With(change);
            foreach (var organisation in change.Organisations)
            {
                foreach (var call in RegisterRows.Of(organisation))
                    rows.Add(call);
                if (directory.Find(organisation.Id) is not null)
                    foreach (
                        var call in RegisterRows.Moving(
                            directory.PathAt(organisation.Id, now.Day),
                            tree.PathAt(organisation.Id, now.Day)
                        )
                    )
                        rows.Add(call);
            }
            foreach (var post in change.Posts)
                rows.Add(RegisterRows.Of(post));
            foreach (var seat in change.Seats)
                rows.Add(RegisterRows.Of(seat));
            if (change.PeopleGoTo is not null)
                peopleGo.Add((effect.Organisation!.Value, effect.From));
        }
        foreach (var ofPerson in effects.OfType<MemberEffect>().GroupBy(effect => effect.Of ?? after.Subject.Person))
            if (ofPerson.Key is { } person)
                rows.AddRegister(after, entry, person, ofPerson, await loader.HistoryAsync(person), tree, now);
        // the open cases of a member who moves follow that member
        foreach (
            var moved in effects
                .OfType<MemberEffect>()
                .Where(effect => effect is MovedToCell or MovedIn)
                .Select(effect => effect.Of ?? after.Subject.Person)
                .OfType<PersonId>()
                .Distinct()
        )
            rows.Add(
                ReroutingStore.Adding(
                    new RoutingChange(
                        RoutingChangeKind.Member,
                        null,
                        [moved],
                        new Text(
                            "Chuyển sinh hoạt: hồ sơ theo đảng viên về chi bộ mới.",
                            "Transfer: the case follows the member to his new cell."
                        )
                    )
                )
            );
        foreach (var (from, on) in peopleGo)
        foreach (
            var call in await RegisterRows.FollowingAsync(
                loader,
                from,
                on,
                tree,
                now,
                StepRows.CauseOf(after.Id, entry.Number)
            )
        )
            rows.Add(call);
        foreach (var effect in effects.OfType<RecordEffect>())
            rows.Add(Note(effect, after, entry, tree, now));
        if (tree == directory)
            return;
        rows.Add(ReferenceDataCache.MoveVersion.With());
        foreach (var change in RoutingChange.Between(directory, now.Day, tree, now.Day))
            rows.Add(ReroutingStore.Adding(change));
        rows.Tree = tree;
    }

    /// <summary>Checks whether the entry changes the tree, which every host caches. Such an entry is decided and written alone.</summary>
    public static bool ChangesTree(ImmutableArray<CaseEvent> events) =>
        events.OfType<RegisterChanged>().Any(changed => changed.Effects.Any(effect => effect is TreeEffect));

    private static Call Note(
        RecordEffect effect,
        CaseState after,
        CaseEntry entry,
        OrganisationDirectory tree,
        Instant now
    )
    {
        var row = effect.Row;
        var at = effect.Organisation ?? after.Subject.Facts.Cell ?? after.Organisation;
        return StepStatements.AddRecord.With(
            row.Kind,
            Concealed.PersonOf(row.Kind, effect.Organisation is null ? effect.Of : null),
            effect.Organisation,
            tree.Find(at) is null ? "/" : tree.PathAt(at, now.Day),
            row.From,
            row.To,
            now,
            StepRows.CauseOf(after.Id, entry.Number),
            row.State,
            effect.Replaced is > 0 ? effect.Replaced : null,
            Concealed.DataOf(row.Kind, row.Data.GetRawText())
        );
    }
}
