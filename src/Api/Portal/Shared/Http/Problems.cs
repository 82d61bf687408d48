using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Running;

namespace Procedures.Api.Portal.Shared.Http;

/// <summary>
/// Writes every refusal of the API as problem+json with a stable code. Refusals know nothing of HTTP, so only this class gives them a
/// status.
/// </summary>
public static class Problems
{
    public static readonly Refusal SignedOut = new(
        "signed-out",
        "Đồng chí chưa đăng nhập, hoặc phiên đăng nhập đã hết.",
        "You are not signed in, or your session has expired."
    );
    public static readonly Refusal FormExpired = new(
        "form-expired",
        "Trang này mở đã lâu hoặc mở trước khi đăng nhập lại. Đề nghị tải lại trang rồi gửi lại.",
        "This page has expired. Reload it and submit again."
    );
    public static readonly Refusal Busy = new(
        "busy",
        "Hệ thống đang bận nên chưa xử lý yêu cầu này. Đề nghị thử lại sau ít giây.",
        "The system is busy and has not processed this request. Try again in a few seconds."
    );

    public static readonly Refusal WrongMethod = new(
        "method-not-allowed",
        "Địa chỉ này không nhận cách gọi đó.",
        "This URL does not support that method."
    );
    public static readonly Refusal WrongType = new(
        "unsupported-type",
        "Địa chỉ này không nhận loại nội dung đó.",
        "This URL does not support that content type."
    );

    /// <summary>The HTTP status of each refusal code. Any other code gets 422.</summary>
    private static readonly ImmutableDictionary<string, int> Statuses = new Dictionary<string, int>
    {
        ["bad-request"] = StatusCodes.Status400BadRequest,
        ["form-expired"] = StatusCodes.Status400BadRequest,
        ["signed-out"] = StatusCodes.Status401Unauthorized,
        ["wrong-password"] = StatusCodes.Status401Unauthorized,
        ["code-needed"] = StatusCodes.Status401Unauthorized,
        ["uses-provider"] = StatusCodes.Status401Unauthorized,
        ["wrong-code"] = StatusCodes.Status401Unauthorized,
        ["wrong-signature"] = StatusCodes.Status401Unauthorized,
        ["one-time-over"] = StatusCodes.Status401Unauthorized, // the one-time password has expired
        ["not-yours"] = StatusCodes.Status403Forbidden,
        ["not-allowed"] = StatusCodes.Status403Forbidden,
        ["may-not-start"] = StatusCodes.Status403Forbidden,
        ["person-concerned"] = StatusCodes.Status403Forbidden,
        ["password-to-choose"] = StatusCodes.Status403Forbidden,
        ["second-factor-to-set-up"] = StatusCodes.Status403Forbidden,
        ["sign-in-again"] = StatusCodes.Status403Forbidden,
        ["not-found"] = StatusCodes.Status404NotFound,
        ["method-not-allowed"] = StatusCodes.Status405MethodNotAllowed,
        ["account-exists"] = StatusCodes.Status409Conflict,
        ["person-exists"] = StatusCodes.Status409Conflict, // adding a member who is already in the register
        ["own-record"] = StatusCodes.Status409Conflict, // editing your own record
        ["own-grant"] = StatusCodes.Status409Conflict, // assigning a task or permission to yourself
        ["unconfirmed"] = StatusCodes.Status403Forbidden,
        ["awaits-approval"] = StatusCodes.Status409Conflict,
        ["open-case"] = StatusCodes.Status409Conflict, // the change must be made in the open case
        ["speak-first"] = StatusCodes.Status409Conflict, // contact the grassroots committee first
        ["changed-meanwhile"] = StatusCodes.Status409Conflict,
        ["last-administrator"] = StatusCodes.Status409Conflict,
        ["stale-version"] = StatusCodes.Status409Conflict,
        ["stale-draft"] = StatusCodes.Status409Conflict,
        ["nothing-to-publish"] = StatusCodes.Status409Conflict,
        ["cannot-close"] = StatusCodes.Status409Conflict,
        ["cannot-undo-closing"] = StatusCodes.Status409Conflict,
        ["nothing-to-undo"] = StatusCodes.Status409Conflict,
        ["not-in-use"] = StatusCodes.Status409Conflict,
        ["never-used"] = StatusCodes.Status409Conflict,
        ["acted-since"] = StatusCodes.Status409Conflict,
        ["no-such-definition"] = StatusCodes.Status404NotFound,
        ["answer-not-awaited"] = StatusCodes.Status409Conflict,
        ["already-done"] = StatusCodes.Status409Conflict,
        ["already-open"] = StatusCodes.Status409Conflict,
        ["launched-twice"] = StatusCodes.Status409Conflict,
        ["known-person"] = StatusCodes.Status409Conflict, // the applicant may be a person in another cell
        ["case-closed"] = StatusCodes.Status409Conflict,
        ["case-suspended"] = StatusCodes.Status409Conflict,
        ["claimed"] = StatusCodes.Status409Conflict,
        ["nothing-to-take-back"] = StatusCodes.Status409Conflict,
        ["question-answered"] = StatusCodes.Status409Conflict,
        ["question-withdrawn"] = StatusCodes.Status409Conflict,
        ["asker-gone"] = StatusCodes.Status409Conflict,
        ["issued-nationally"] = StatusCodes.Status409Conflict,
        ["paper-not-approved"] = StatusCodes.Status409Conflict,
        ["paper-is-out"] = StatusCodes.Status409Conflict, // already sent or acted on
        ["case-unreadable"] = StatusCodes.Status409Conflict, // a report waits for a damaged case
        ["book-closed"] = StatusCodes.Status409Conflict,
        ["number-taken"] = StatusCodes.Status409Conflict,
        ["too-large"] = StatusCodes.Status413PayloadTooLarge,
        ["unsupported-type"] = StatusCodes.Status415UnsupportedMediaType,
        ["locked"] = StatusCodes.Status429TooManyRequests, // too many failed sign-ins
        ["too-many-requests"] = StatusCodes.Status429TooManyRequests,
        ["too-many-files"] = StatusCodes.Status429TooManyRequests,
        ["unexpected"] = StatusCodes.Status500InternalServerError,
        ["busy"] = StatusCodes.Status503ServiceUnavailable,
        ["still-counting"] = StatusCodes.Status503ServiceUnavailable, // a report waits for a backlog
        ["outcome-unknown"] = StatusCodes.Status503ServiceUnavailable,
        ["store-away"] = StatusCodes.Status503ServiceUnavailable, // the database is unavailable
    }.ToImmutableDictionary();

    public static int StatusOf(string code) =>
        Statuses.GetValueOrDefault(code, StatusCodes.Status422UnprocessableEntity);

    public static ProblemHttpResult Create(
        Refusal refusal,
        HttpContext http,
        IReadOnlyDictionary<string, object?>? extraFields = null
    )
    {
        var language = http.Language();
        var sentence = refusal.Sentence.In(language);
        var extensions = new Dictionary<string, object?>(extraFields ?? ImmutableDictionary<string, object?>.Empty)
        {
            ["code"] = refusal.Code,
        };
        if (!refusal.Errors.IsEmpty)
            extensions["errors"] = refusal.Errors.ToDictionary(
                pair => pair.Key,
                pair => pair.Value.Select(text => text.In(language)).ToArray()
            );
        return TypedResults.Problem(
            detail: sentence,
            statusCode: StatusOf(refusal.Code),
            title: sentence,
            type: $"urn:procedures:{refusal.Code}",
            extensions: extensions
        );
    }

    /// <summary>Returns the refusal for a status code that the framework has set without a body.</summary>
    public static Refusal RefusalForStatus(HttpContext http) =>
        http.Response.StatusCode switch
        {
            StatusCodes.Status400BadRequest => Refusals.BadRequest,
            StatusCodes.Status401Unauthorized => SignedOut,
            StatusCodes.Status403Forbidden => Refusal.NotAllowed,
            StatusCodes.Status405MethodNotAllowed => WrongMethod,
            StatusCodes.Status413PayloadTooLarge => Refusals.TooLarge(BodyLimit.Find(http)),
            StatusCodes.Status415UnsupportedMediaType => WrongType,
            StatusCodes.Status429TooManyRequests => RequestLimiter.TooManyRequests,
            StatusCodes.Status503ServiceUnavailable => Busy,
            >= 500 => Refusals.Unexpected,
            _ => Refusals.NotFound,
        };
}
