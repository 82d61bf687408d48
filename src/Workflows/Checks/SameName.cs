using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Checks;

/// <summary>Finds a procedure in which an organisation can have several cases at once, all named after it. They look the same in a list.</summary>
internal sealed class SameName() : WarningCheck("same-name")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        if (
            graph.Definition
                is {
                    SubjectKind: Subject.OrganisationKind,
                    Title: null,
                    Start: { Single: false, Every: null, Openings.IsEmpty: true }
                } definition
            && !definition.Class.IsNeedToKnow()
            && graph.Steps.Any(step => !step.Fields.IsEmpty)
        )
            yield return Warning(
                null,
                "title",
                "Một tổ chức có thể có nhiều hồ sơ cùng lúc nhưng hồ sơ nào cũng mang tên tổ chức; nên gọi hồ sơ theo một trường.",
                "An organisation can have several open cases, and they will all have the same title. Choose "
                    + "a field for the case title."
            );
    }
}
