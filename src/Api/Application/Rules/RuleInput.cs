using Procedures.Rules;

namespace Procedures.Api.Application.Rules;

/// <summary>How the requests and views of rules and calendars write a level of confidence.</summary>
internal static class RuleInput
{
    public static Confidence? ParseConfidence(string? id) =>
        id switch
        {
            "confirmed" => Confidence.Confirmed,
            "reported" => Confidence.Reported,
            "assumed" => Confidence.Assumed,
            _ => null,
        };

    public static string IdOf(Confidence confidence) =>
        confidence switch
        {
            Confidence.Confirmed => "confirmed",
            Confidence.Reported => "reported",
            Confidence.Assumed => "assumed",
        };
}
