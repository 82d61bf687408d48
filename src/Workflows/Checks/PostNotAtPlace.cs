using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Checks;

/// <summary>
/// Finds a step that is assigned to a post which does not exist at the chosen level. A stand-in gets the task, often
/// the person who sent it.
/// </summary>
internal sealed class PostNotAtPlace() : WarningCheck("post-not-at-place")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        var roles = graph.Facts.Known.Roles;
        foreach (var step in graph.Steps)
        {
            // a step may name one post for cells and another for committees
            if (step.Who.IsEmpty || !step.Who.All(who => IsMissing(who, graph.Definition, roles)))
                continue;
            var first = step.Who[0];
            var types = TypesAt(first.Of, graph.Definition, roles);
            var post = roles.Find(first.Role!)!;
            var standIn = post.StandIns.FirstOrDefault(role => Exists(role, types, roles))
                ?? roles.OnBehalfChainOf(post.Id)[0];
            var place = Places.All.First(place => place.Id == first.Of).Name;
            yield return Warning(
                step.Id,
                "who[#0].of",
                $"{DescribePlace(step).Vi}: “{place.Vi}” không có chức danh “{post.Vi}”, nên việc sẽ đến “{roles.NameOf(standIn)}”. Đề nghị chọn lại nơi.",
                $"{DescribePlace(step).En}: “{place.En}” has no post “{post.Name.En}”, so the task will go to "
                    + $"“{roles.LabelOf(standIn).En}”. Choose another level."
            );
        }
    }

    private static bool IsMissing(Who who, Definition definition, Roles roles)
    {
        if (who is not { Role: { } role, When: null } || !roles.IsKnown(role) || roles.IsCasePerson(role))
            return false;
        var types = TypesAt(who.Of, definition, roles);
        // the province has its own names for some posts
        var hasOtherName =
            who.Of == Places.Province && roles.Find(role)!.SameAs.Any(same => Exists(same, types, roles));
        return types.Length > 0 && !Exists(role, types, roles) && !hasOtherName;
    }

    private static bool Exists(string role, string[] types, Roles roles) =>
        roles.Find(role)?.At.Intersect(types).Any() == true;

    /// <summary>Returns the organisation types that a place can have. Empty if the workflow does not determine them.</summary>
    private static string[] TypesAt(string? place, Definition definition, Roles roles) =>
        place switch
        {
            Places.Province => [OrganisationTypes.Province],
            Places.Cell when IsAlwaysAtCell(definition, roles) =>
            [
                OrganisationTypes.Cell,
                OrganisationTypes.GrassrootsCell,
            ],
            _ => [],
        };

    /// <summary>The "cell" of a case about an organisation is that organisation, which may be a committee.</summary>
    private static bool IsAlwaysAtCell(Definition definition, Roles roles)
    {
        var start = definition.Start;
        if (definition.SubjectKind != Subject.OrganisationKind)
            return true;
        if (!start.For.IsEmpty)
            return start.For.All(OrganisationTypes.IsCell);
        return !start.Who.IsEmpty
            && start.Who.All(who => roles.Find(who.Role ?? "")?.At.All(OrganisationTypes.IsCell) == true);
    }
}
