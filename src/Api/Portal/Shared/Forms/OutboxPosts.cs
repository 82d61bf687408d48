namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>
/// Answers a form that a device's outbox has posted. A script cannot read a redirect, so it gets the address with status 200, and a header
/// that says what the server has kept. See docs/developers/decisions/form-posts-are-idempotent.md.
/// </summary>
/// <remarks>
/// The server remembers an Outbox-Key for a week. A later repeat is refused, because it carries an outdated version
/// of the task.
/// </remarks>
internal static class OutboxPosts
{
    /// <summary>A form with this field lacks its private fields, which keep the values of the draft.</summary>
    public const string WithoutPrivateField = "_withoutPrivate";

    private const string ResultHeader = "Form-Result";
    private const string Done = "done";
    private const string Saved = "saved";
    private const string Refused = "refused";

    /// <summary>
    /// The idempotency key. It is the same for every retry of one button click. Null if the browser sent the form
    /// directly.
    /// </summary>
    public static string? KeyOf(HttpContext http) =>
        http.Request.Headers["Outbox-Key"] is [{ Length: > 0 } key] ? key : null;

    /// <summary>The author has nothing more to do. If neither result is set, a redirect means that the form is only a draft.</summary>
    public static void MarkDone(HttpContext http) => http.Items[ResultHeader] = Done;

    /// <summary>Something that was typed is stored nowhere, so the device must keep it.</summary>
    public static void MarkRefused(HttpContext http) => http.Items[ResultHeader] = Refused;

    public static void PrepareAnswer(HttpContext http) =>
        http.Response.OnStarting(() =>
        {
            var isRedirect = http.Response.StatusCode == StatusCodes.Status302Found;
            http.Response.Headers[ResultHeader] = isRedirect ? ResultOf(http) : Refused;
            if (isRedirect)
                http.Response.StatusCode = StatusCodes.Status200OK;
            return Task.CompletedTask;
        });

    /// <summary>Returns what is stored for a repeat of this request: the address, and for an outbox also the result.</summary>
    public static string FormatForReplay(HttpContext http, string address) =>
        KeyOf(http) is null ? address : $"{ResultOf(http)} {address}";

    public static void Replay(HttpContext http, string remembered)
    {
        if (KeyOf(http) is not null && remembered.Split(' ', 2) is [var result, var address])
        {
            http.Items[ResultHeader] = result;
            http.Response.Redirect(address);
        }
        else
            http.Response.Redirect(remembered);
    }

    private static string ResultOf(HttpContext http) => http.Items[ResultHeader] as string ?? Saved;
}
