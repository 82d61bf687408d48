using Procedures.Definitions;
using Procedures.Organisations;

namespace Procedures.Checks;

/// <summary>Finds a post of the workflow that has no holder and no stand-in today in some units.</summary>
internal sealed class PostNobodyHolds() : WarningCheck("post-nobody-holds")
{
    internal override bool IsAboutOfficeData => true;

    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        if (graph.Facts is not { Organisations: { } directory, Today: { } today })
            yield break;
        var vacancies = new Dictionary<(string, string), Text?>();
        foreach (var (node, path, who) in UnknownRoleOrPlace.PostsIn(graph))
        {
            if (
                who.Role is not { } role
                || who.Of is not { } of
                || !directory.Roles.IsKnown(role)
                || directory.Roles.IsCasePerson(role)
                || !Places.IsKnown(of)
            )
                continue;
            if (!vacancies.TryGetValue((role, of), out var vacancy))
                vacancies[(role, of)] = vacancy = DescribeVacancy(role, of, graph, directory, today);
            if (vacancy is not null)
                yield return Warning(
                    node,
                    path,
                    $"{DescribePlace(graph, node).Vi}: {vacancy.Vi}",
                    $"{DescribePlace(graph, node).En}: {vacancy.En}"
                );
        }
    }

    private static Text? DescribeVacancy(
        string role,
        string place,
        WorkflowGraph graph,
        OrganisationDirectory directory,
        DateOnly today
    )
    {
        var matter = graph.Definition.Matter;
        var competence = graph.Facts.Competence;
        var coverage = PostCoverage.Compute(role, place, matter, directory, competence, today);
        if (coverage is not { Without: > 0 and var vacantUnits, Units: var units })
            return null;
        var standIns = PostCoverage.StandIns(role, place, matter, directory, competence, today);
        var inVietnamese = standIns.Select(post => VietnameseNameOf(post.Role) + (post.IsAbove ? " cấp trên" : ""));
        var inEnglish = standIns.Select(post =>
            EnglishNameOf(post.Role) + (post.IsAbove ? " at the next level up" : "")
        );
        Text consequence =
            standIns.Length == 0
                ? new("không ai nhận được việc", "the task cannot be assigned")
                : new(
                    $"việc sẽ chuyển {string.Join(" hoặc ", inVietnamese)} nhập thay",
                    $"the {string.Join(" or the ", inEnglish)} will complete the task on their behalf"
                );
        return new(
            $"ở {Numbers.Format(vacantUnits).Vi}/{Numbers.Format(units).Vi} đơn vị hôm nay không ai giữ chức danh {VietnameseNameOf(role)}; {consequence.Vi}.",
            $"the post of {EnglishNameOf(role)} is currently vacant in {Numbers.Format(vacantUnits).En} of "
                + $"{Plural.Format(units, "unit")}; {consequence.En}."
        );

        string VietnameseNameOf(string post) => directory.Roles.NameOf(post).ToLowerInvariant();
        string EnglishNameOf(string post) => directory.Roles.LabelOf(post).En.ToLowerInvariant();
    }
}
