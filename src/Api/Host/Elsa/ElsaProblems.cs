using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Running;

namespace Procedures.Api.Host.Elsa;

/// <summary>
/// Converts a refusal to the form that Elsa Studio can show: status 400 with sentences under "errors".
/// For any other status, Studio shows an error bar without an explanation.
/// </summary>
internal static class ElsaProblems
{
    public static ProblemHttpResult Create(Refusal refusal, HttpContext http)
    {
        var language = http.Language();
        var errors = refusal.Errors.IsEmpty
            ? new Dictionary<string, string[]> { [refusal.Code] = [refusal.Sentence.In(language)] }
            : refusal.Errors.ToDictionary(
                pair => pair.Key,
                pair => pair.Value.Select(text => text.In(language)).ToArray()
            );
        return TypedResults.Problem(
            detail: refusal.Sentence.In(language),
            title: refusal.Sentence.In(language),
            statusCode: StatusCodes.Status400BadRequest,
            type: $"urn:procedures:{refusal.Code}",
            extensions: new Dictionary<string, object?> { ["code"] = refusal.Code, ["errors"] = errors }
        );
    }
}
