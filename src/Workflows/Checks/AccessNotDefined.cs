using Procedures.Definitions;

namespace Procedures.Checks;

/// <summary>
/// Finds a restricted procedure that does not say who has access. Anybody who once had a task in a case would keep
/// access to it for ever.
/// </summary>
internal sealed class AccessNotDefined() : WarningCheck("without-circle")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        if (graph.Definition is { Class: var @class, Circle: null } && @class.IsNeedToKnow())
            yield return Warning(
                null,
                "class",
                "Hồ sơ chỉ người cần biết mới được xem, nhưng quy trình chưa nêu ai được biết và ai không bao giờ được biết.",
                "Cases are restricted, but the procedure does not specify who has access and who is always denied it."
            );
    }
}
