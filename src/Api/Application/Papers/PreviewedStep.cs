using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Running;

namespace Procedures.Api.Application.Papers;

/// <summary>A case as it would be after a step, with the papers that the step would make.</summary>
internal sealed record PreviewedStep(FoundCase Case, IReadOnlyList<CasePaper> Papers, bool IsSketch)
{
    /// <summary>Adds the events to the case's history as an unsaved entry. The case's state stays as it was.</summary>
    public static PreviewedStep From(
        FoundCase found,
        Actor by,
        ImmutableArray<CaseEvent> events,
        bool isSketch,
        ViewContext context
    )
    {
        var number = found.State.Version + 1;
        var entry = new CaseEntry(
            number,
            context.Now,
            by.Person,
            by.Name,
            by.Role,
            by.Organisation,
            context.Today,
            events
        );
        var after = found with { Entries = [.. found.Entries, entry] };
        var papers = CasePapers.List(after.Entries, after.Definition, context, sketchEntry: isSketch ? number : null);
        return new(after, papers.FindAll(paper => paper.Entry == number), isSketch);
    }
}
