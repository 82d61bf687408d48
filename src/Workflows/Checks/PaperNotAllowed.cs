using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>
/// Finds a type of document that the issuing body may not issue. For example, a cell issues no guidance.
/// The allowed types are in the rules <c>papers.cell</c> and <c>papers.committee</c>.
/// </summary>
internal sealed class PaperNotAllowed() : ErrorCheck("paper-not-allowed")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        foreach (var step in graph.Steps)
        {
            if (
                step.Issues is not { Series.Length: > 0 } paper
                || PlaceOf(step, paper) is not { } place
                || graph.Facts.Rule(place is "cell" or "sectional" ? "papers.cell" : "papers.committee")
                    is not { Content: ListRule { Items: var allowed } } rule
            )
                continue;
            var type = paper.Series.Split('/')[0];
            if (allowed.Contains(type))
                continue;
            var vi =
                $"{DescribePlace(step).Vi}: loại văn bản “{type}” không thuộc các loại mà nơi này được ban hành ({string.Join(", ", allowed)}) – {(rule.Basis is null ? "giả định, chờ xác nhận" : rule.Basis.ToString())}.";
            var en =
                $"{DescribePlace(step).En}: this body cannot issue papers of type “{type}” (allowed: "
                + $"{string.Join(", ", allowed)}) – "
                + $"{(rule.Basis is null ? "assumed, to be confirmed" : rule.Basis.ToString())}.";
            // An unconfirmed rule gives only a warning, so it does not block publishing.
            yield return rule.State == Confidence.Confirmed
                ? Error(step.Id, "document.series", vi, en)
                : Warning(step.Id, "document.series", vi, en);
        }
    }

    /// <summary>Returns the issuer's place. For "handler" it is the place of the step's first post that names one.</summary>
    private static string? PlaceOf(HumanStep step, IssuedDocument paper) =>
        paper.Issuer switch
        {
            "" => null,
            IssuedDocument.Handler => step.Who.Select(who => who.Of).FirstOrDefault(of => of is not null),
            var place => place,
        };
}
