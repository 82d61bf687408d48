using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Simulation;

/// <summary>Chooses where a workflow is rehearsed, and whom its case is about.</summary>
public static class RehearsalPlaces
{
    private const int MaxCells = 3;

    /// <summary>One cell for each of the three most common hierarchies. A cell with a secretary is preferred.</summary>
    public static ImmutableArray<OrganisationId> Cells(OrganisationDirectory tree, DateOnly today)
    {
        var kinds = tree
            .All.Where(unit => !(unit.Founded > today || unit.Dissolved <= today))
            .Select(unit => unit.Id)
            .Where(unit => OrganisationTypes.IsCell(tree.TypeAt(unit, today)))
            .OrderBy(cell => cell.Value)
            .GroupBy(cell =>
                string.Join(' ', tree.AncestorsAt(cell, today).Prepend(cell).Select(unit => tree.TypeAt(unit, today)))
            );
        return
        [
            .. kinds
                .OrderByDescending(kind => kind.Count())
                .Take(MaxCells)
                .Select(kind => kind.FirstOrDefault(HasSecretary, kind.First())),
        ];

        bool HasSecretary(OrganisationId cell) =>
            tree.Holders(Roles.CellSecretary, cell, today).Any(holder => holder.Organisation == cell);
    }

    /// <summary>The subjects to try in a real cell, until a case opens.</summary>
    public static IEnumerable<ScenarioSubject> Subjects(
        Definition workflow,
        OrganisationDirectory tree,
        OrganisationId cell,
        IEnumerable<MemberRecord> members,
        DateOnly today
    )
    {
        if (workflow.SubjectKind != Subject.Member)
            return OtherThanMembers(workflow, tree, cell, today);
        var holders = tree.AllPosts.Select(post => post.Person).ToHashSet();
        return members
            .Where(member => member.IsMember && member.Cell == cell)
            .OrderByDescending(member => workflow.Start.For.Contains(member.State))
            .ThenByDescending(member => member.State == MemberStates.Official)
            .ThenBy(member => holders.Contains(member.Id))
            .ThenBy(member => member.Id.Value)
            .DistinctBy(member => member.State)
            .Select(member => new ScenarioSubject(Person: member.Id.Value));
    }

    /// <summary>The same in the built-in scene, for an office that has nobody to whom the procedure applies.</summary>
    public static IEnumerable<ScenarioSubject> SampleSubjects(
        Definition workflow,
        SimulationTables tables,
        DateOnly today
    ) =>
        workflow.SubjectKind == Subject.Member
            ? [new(Official: 5), new(JoinDate: today.AddMonths(-11))]
            : OtherThanMembers(workflow, SceneTree.Build(new(), tables).Organisations, SceneTree.Cell, today);

    private static IEnumerable<ScenarioSubject> OtherThanMembers(
        Definition workflow,
        OrganisationDirectory tree,
        OrganisationId cell,
        DateOnly today
    )
    {
        if (workflow.SubjectKind != Subject.OrganisationKind)
            return [new()];
        return tree.AncestorsAt(cell, today)
            .Prepend(cell)
            .Where(unit => workflow.Start.For.IsEmpty || workflow.Start.For.Contains(tree.TypeAt(unit, today)))
            .Select(unit => new ScenarioSubject(Organisation: unit == cell ? null : $"organisation-{unit.Value}"));
    }
}
