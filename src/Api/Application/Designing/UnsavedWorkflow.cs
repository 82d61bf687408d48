using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Application.Designing;

/// <summary>A workflow that the designer sends without saving it.</summary>
public static class UnsavedWorkflow
{
    private static readonly Refusal TooManySteps = new(
        "too-many-steps",
        "Quy trình có quá nhiều bước (tối đa 10.000) nên không kiểm tra được.",
        "The procedure has too many steps to check (the limit is 10,000)."
    );
    private static readonly Refusal NoDefinition = new(
        "no-definition",
        "Thiếu quy trình cần kiểm tra.",
        "No procedure was provided to check."
    );

    private const int MaxSteps = 10_000;

    /// <summary>Reads the workflow of a request, or returns why it cannot be read.</summary>
    public static Refusal? Read(JsonElement? definition, out WorkflowDocument? document)
    {
        document = null;
        if (definition is not { ValueKind: JsonValueKind.Object } json)
            return NoDefinition;
        if (json.Property("root")?.ItemsOf("activities").Count() > MaxSteps)
            return TooManySteps;
        try
        {
            document = WorkflowDocument.Parse(json.GetRawText());
            return null;
        }
        catch (DefinitionException exception)
        {
            return new Refusal("unreadable", exception.Problem.Sentence.Vi, exception.Problem.Sentence.En);
        }
    }
}
