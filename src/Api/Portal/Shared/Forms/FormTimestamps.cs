using Microsoft.AspNetCore.Antiforgery;

namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>
/// Stores the time at which a page was opened in its antiforgery token, so that no form needs an extra field for it.
/// </summary>
internal sealed class FormTimestamps(TimeProvider time) : IAntiforgeryAdditionalDataProvider
{
    /// <summary>When the page of the posted form was opened. Null: no token was checked.</summary>
    public static Instant? Find(HttpContext http) => http.Items[typeof(FormTimestamps)] as Instant?;

    public string GetAdditionalData(HttpContext context) =>
        Instant.From(time.GetUtcNow()).Milliseconds.ToString(CultureInfo.InvariantCulture);

    public bool ValidateAdditionalData(HttpContext context, string additionalData)
    {
        if (long.TryParse(additionalData, CultureInfo.InvariantCulture, out var milliseconds))
            context.Items[typeof(FormTimestamps)] = new Instant(milliseconds);
        return true;
    }
}
