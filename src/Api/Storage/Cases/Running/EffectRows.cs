using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.Running;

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
        var dissolutions = new List<(OrganisationId From, DateOnly On)>();
        foreach (var effect in effects.OfType<TreeEffect>())
        {
            var change = effect.ComputeChange(TreeContext.Create(tree, now));
            rows.AddRange(VoteBaseStore.BuildAddCalls(VoteBaseChange.ListForSeats(change.Seats, tree), now));
            tree = tree.With(change);
            foreach (var organisation in change.Organisations)
            {
                rows.AddRange(RegisterRows.BuildCalls(organisation));
                if (directory.Find(organisation.Id) is not null)
                    rows.AddRange(
                        RegisterRows.BuildMovePathCalls(
                            directory.PathAt(organisation.Id, now.Day),
                            tree.PathAt(organisation.Id, now.Day)
                        )
                    );
            }
            foreach (var post in change.Posts)
                rows.Add(RegisterRows.BuildCalls(post));
            foreach (var seat in change.Seats)
                rows.Add(RegisterRows.BuildCalls(seat));
            if (change.PeopleGoTo is not null)
                dissolutions.Add((effect.Organisation!.Value, effect.From));
        }
        foreach (var ofPerson in effects.OfType<MemberEffect>().GroupBy(effect => effect.Of ?? after.Subject.Person))
            if (ofPerson.Key is { } person)
                rows.AddRegister(after, entry, person, ofPerson, await loader.HistoryAsync(person), tree, now);
        RerouteMovedMembers(rows, effects.OfType<MemberEffect>(), after);
        foreach (var (from, on) in dissolutions)
            rows.AddRange(
                await RegisterRows.BuildMoveToSuccessorCallsAsync(
                    loader,
                    from,
                    on,
                    tree,
                    now,
                    MemberRow.CauseOf(after.Id, entry.Number)
                )
            );
        foreach (var effect in effects.OfType<RecordEffect>())
            rows.Add(BuildAddRecordCall(effect, after, entry, tree, now));
        var numbered = effects
            .OfType<RecordEffect>()
            .Where(effect => effect.Row.Kind is RecordKinds.Card or RecordKinds.Badge);
        rows.AddRange(
            HeldNumbers.BuildNewRecordCalls([.. numbered.Select(effect => effect.Of).OfType<PersonId>()], now)
        );
        if (tree == directory)
            return;
        rows.Add(ReferenceDataCache.BuildInvalidateCall());
        foreach (var change in RoutingChange.Between(directory, now.Day, tree, now.Day))
            rows.Add(ReroutingStore.BuildAddCall(change));
        rows.Tree = tree;
    }

    /// <summary>The open cases of a member who moves follow that member.</summary>
    private static void RerouteMovedMembers(StepRows rows, IEnumerable<MemberEffect> effects, CaseState after)
    {
        var members = effects
            .Where(effect => effect is MovedToCell or MovedIn)
            .Select(effect => effect.Of ?? after.Subject.Person)
            .OfType<PersonId>();
        foreach (var moved in members.Distinct())
            rows.Add(
                ReroutingStore.BuildAddCall(
                    new RoutingChange(
                        RoutingChangeKind.Member,
                        null,
                        [moved],
                        new Text(
                            "Chuyển sinh hoạt: hồ sơ theo đảng viên về chi bộ mới.",
                            "Transfer: the case moves with the member to their new cell."
                        )
                    )
                )
            );
    }

    /// <summary>Checks whether the entry changes the tree, which every host caches. Such an entry is decided and written alone.</summary>
    public static bool ChangesTree(ImmutableArray<CaseEvent> events) =>
        events.OfType<RegisterChanged>().Any(changed => changed.Effects.Any(effect => effect is TreeEffect));

    private static Call BuildAddRecordCall(
        RecordEffect effect,
        CaseState after,
        CaseEntry entry,
        OrganisationDirectory tree,
        Instant now
    )
    {
        var row = effect.Row;
        var place = effect.Organisation ?? after.Subject.Facts.Cell ?? after.Organisation;
        return StepStatements.AddRecord.With(
            row.Kind,
            Concealed.PersonOf(row.Kind, effect.Organisation is null ? effect.Of : null),
            effect.Organisation,
            tree.Find(place) is null ? "/" : tree.PathAt(place, now.Day),
            row.From,
            row.To,
            now,
            MemberRow.CauseOf(after.Id, entry.Number),
            row.State,
            effect.Replaced is > 0 ? effect.Replaced : null,
            Concealed.DataOf(row.Kind, row.Data.GetRawText())
        );
    }
}
