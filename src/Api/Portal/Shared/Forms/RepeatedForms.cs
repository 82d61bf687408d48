using System.Security.Claims;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Components.Endpoints;
using Procedures.Api.Application.Access;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>
/// Makes sure that a posted form takes effect only once. A form is a repeat if the same account has sent the same
/// values to the same address since its page
/// was opened. A repeat gets the same redirect as the original. See docs/developers/decisions/form-posts-are-idempotent.md.
/// </summary>
internal sealed class RepeatedForms(RequestDelegate next, SentForms forms)
{
    public const string TokenField = "__RequestVerificationToken";

    private const string HasActedKey = "form-has-acted";

    /// <summary>
    /// Records that the form has taken effect, although the response is a page instead of a redirect. That page is not
    /// cached, and a repeat does not get it.
    /// </summary>
    public static void ShowOnce(HttpContext http)
    {
        http.Response.Headers.CacheControl = "no-store";
        http.Items[HasActedKey] = true;
    }

    /// <summary>
    /// Records that the form has not taken effect, although the response is a redirect, so it may be sent again.
    /// </summary>
    public static void AllowAgain(HttpContext http) => http.Items[HasActedKey] = false;

    /// <summary>The pages of signing in and out are left out, because their answers set cookies.</summary>
    public static bool IsGuarded(Endpoint endpoint) =>
        endpoint.Metadata.GetMetadata<ComponentTypeMetadata>() is not null
        && endpoint.Metadata.GetMetadata<IAllowAnonymous>() is null;

    public static bool HasPassword(IFormCollection form) =>
        form
            .Keys.Append($"{form["_handler"]}")
            .Any(name => name.Contains("password", StringComparison.OrdinalIgnoreCase));

    public async Task InvokeAsync(HttpContext http)
    {
        if (await SubmissionOfAsync(http) is not { } submission)
        {
            await next(http);
            return;
        }
        if (OutboxPosts.KeyOf(http) is not null)
            OutboxPosts.PrepareAnswer(http);
        if (await forms.BeginAsync(submission, http.RequestAborted) is { } first)
        {
            if (first.Address is { } address)
                OutboxPosts.Replay(http, address);
            else
                http.Response.StatusCode = StatusCodes.Status409Conflict;
            return;
        }
        try
        {
            await next(http);
        }
        // After an unknown outcome the submission stays open, so a reload does not act a second time.
        catch (Exception fault) when (!DatabaseFaults.IsOutcomeUnknown(fault))
        {
            await RecordResultAsync(http, submission);
            throw;
        }
        await RecordResultAsync(http, submission);
    }

    private async Task RecordResultAsync(HttpContext http, FormSubmission submission)
    {
        var address = http.Response.Headers.Location is [{ } location]
            ? OutboxPosts.FormatForReplay(http, location)
            : null;
        var hasActed = http.Items[HasActedKey] as bool? ?? address is not null;
        try
        {
            await (hasActed ? forms.EndAsync(submission, address) : forms.ForgetAsync(submission));
        }
        catch (Exception fault) when (DatabaseFaults.IsUnavailable(fault))
        {
            // Do not replace the form's real response with this error. The submission stays open, so a repeat still has
            // no effect.
        }
    }

    /// <summary>Null: the request is not a form that is guarded.</summary>
    private async Task<FormSubmission?> SubmissionOfAsync(HttpContext http)
    {
        var request = http.Request;
        var isGuarded = HttpMethods.IsPost(request.Method) && http.GetEndpoint() is { } page && IsGuarded(page);
        if (!isGuarded || !request.HasFormContentType || FormTimestamps.Find(http) is not { } openedAt)
            return null;

        var form = await request.ReadFormAsync(http.RequestAborted);
        var token = form[TokenField].ToString();
        List<string> content =
        [
            $"{http.User.FindFirstValue(AccountClaims.Account)}",
            request.Path + request.QueryString,
        ];
        // an outbox repeats a form with a new token, and perhaps without its private fields
        if (OutboxPosts.KeyOf(http) is { } key)
            return forms.SubmissionOf([.. content, key], page: key, openedAt);
        foreach (
            var (name, values) in form.Where(field => field.Key != TokenField)
                .OrderBy(field => field.Key, StringComparer.Ordinal)
        )
            content.AddRange(values.Select(value => $"{name}={value}"));
        foreach (var file in form.Files)
            content.Add($"{file.Name}={await HashOfAsync(file)}");
        // The token is stored nowhere, so a stolen table cannot be used to test guesses of a password.
        if (HasPassword(form))
            content.Add(token);
        return forms.SubmissionOf(content, token, openedAt);
    }

    private static async Task<string> HashOfAsync(IFormFile file)
    {
        await using var content = file.OpenReadStream();
        return Convert.ToHexString(await SHA256.HashDataAsync(content));
    }
}
