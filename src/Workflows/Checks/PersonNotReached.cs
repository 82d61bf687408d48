using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Checks;

/// <summary>Finds a person of the case who is named for work, an email or a suggestion, and will never get it.</summary>
internal sealed class PersonNotReached() : WarningCheck("person-not-reached")
{
    private const string SubjectPath = "subject.person";

    private static readonly Text OnlyPosts = new(
        "gợi ý mở hồ sơ chỉ đến một chức danh, không đến người trong hồ sơ. Đề nghị chọn chức danh",
        "a suggestion can only go to a post, not to a person from the case. Choose a post"
    );
    private static readonly Text NoPerson = new(
        "hồ sơ về một tổ chức không có người được xét. Đề nghị chọn chức danh",
        "a case about an organisation has no person concerned. Choose a post"
    );
    private static readonly Text HasNoAccess = new(
        "người được xét không được biết hồ sơ này, nên không nhận được gì",
        "the person concerned has no access to this case and will not receive anything"
    );
    private static readonly Text ExcludedFromOwnCase = new(
        "người được xét sẽ không nhận được. Nếu cần, đánh dấu “Kể cả khi hồ sơ về chính người đó”",
        "the person concerned will not get this. If they should, tick “Even if the case is about that person”"
    );

    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        foreach (var (node, path, who) in UnknownRoleOrPlace.PostsIn(graph))
        {
            if (who.Person is null || FindObstacle(graph.Definition, node, path, who) is not { } why)
                continue;
            var place = DescribePlace(graph, node);
            yield return Warning(node, $"{path}.person", $"{place.Vi}: {why.Vi}.", $"{place.En}: {why.En}.");
        }
    }

    private static Text? FindObstacle(Definition definition, string? node, string path, Who who)
    {
        var properties = path.Split('.', '[');
        if (properties is ["start", "openings", _, "suggest", ..])
            return OnlyPosts;
        if (who.Person != SubjectPath)
            return null;
        if (definition.SubjectKind == Subject.OrganisationKind)
            return who.When is null ? NoPerson : null;
        if (definition is { HasCircle: true, Passing: null })
            return HasNoAccess;
        var isEmail = properties.Contains("to") || properties is ["spans", _, "who", ..];
        var staysRestricted = definition.Class.IsNeedToKnow() && definition.Passing is null;
        var isRestricted = staysRestricted || definition.SecretSteps().Contains(node ?? "");
        return who.Own || (isEmail && !isRestricted) ? null : ExcludedFromOwnCase;
    }
}
