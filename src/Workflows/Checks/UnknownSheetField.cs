using Procedures.Definitions;

namespace Procedures.Checks;

/// <summary>A shared sheet that names a field which its step does not have.</summary>
internal sealed class UnknownSheetField() : ErrorCheck("unknown-sheet-field")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        foreach (var step in graph.Steps)
        {
            if (step.Together is not { } sheet)
                continue;
            foreach (
                var (path, field) in sheet
                    .Header.Select(id => ("together.header", id))
                    .Concat(sheet.Columns.Select(id => ("together.columns", id)))
                    .Concat(
                        sheet
                            .Same.Index()
                            .SelectMany(same =>
                                same.Item.Set.Keys.Select(id => ($"together.same[#{same.Index}].set", id))
                            )
                    )
            )
                if (step.Field(field) is null)
                    yield return Error(
                        step.Id,
                        path,
                        $"{DescribePlace(step).Vi}: phiếu chung “{sheet.Sheet}” cần trường “{field}”, biểu mẫu không có.",
                        $"{DescribePlace(step).En}: the shared sheet “{sheet.Sheet}” needs the field “{field}”, which the form does not have."
                    );
        }
    }
}
