using Procedures.Definitions;
using Procedures.Requests;
using Procedures.Running;

namespace Procedures.Api.Application.Cases;

/// <summary>What the pages of a case show if it is a request, or an answer to one.</summary>
/// <param name="DueBelow">the last day for the units that this case asks; null: it asks nobody</param>
/// <param name="NextOn">the day on which the request is sent again; null: it is not</param>
/// <param name="Answer">null for the request itself</param>
public sealed record CaseRequestView(DateOnly? DueBelow, DateOnly? NextOn, RequestAnswer? Answer)
{
    /// <summary>False while the case's own task is all there is to show: nothing was sent yet, or an answer was returned.</summary>
    public bool HasCard => HasBoard || Answer is { IsSent: true };

    /// <summary>Whether the case has totals to show: of the units that it asks, or of figures that the system knows.</summary>
    public bool HasBoard { get; init; }

    internal static CaseRequestView? From(CaseState @case, Definition definition)
    {
        if (definition.RequestRole is not { } role)
            return null;
        var request = UnitRequest.Find(@case, definition);
        return new(
            request?.Questions.Any(question => question.IsAsked) == true ? request.Due : null,
            @case.Deadlines.Values.FirstOrDefault(wait => wait is { IsWait: true, Of: RequestSteps.Repeat })?.Due,
            role == RequestRole.Answers ? RequestAnswer.FromCase(@case) : null
        )
        {
            HasBoard = request is not null,
        };
    }
}
