using Procedures.Api.Application.Rules;

namespace Procedures.Api.Portal.Rules;

public static class OverrideFiles
{
    /// <summary>All overrides of the office, as a file for another installation.</summary>
    public static IResult Download(OverrideExchange exchange)
    {
        var (content, name) = exchange.Export();
        return Results.File(content, "application/json", name);
    }
}
