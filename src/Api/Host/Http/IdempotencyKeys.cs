using System.Security.Cryptography;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Cases.History;
using Procedures.Running;

namespace Procedures.Api.Host.Http;

/// <summary>
/// Reads the body of a POST that carries an Idempotency-Key before it is bound, so that the key and the body's hash are
/// stored in the same commit.
/// </summary>
internal static class IdempotencyKeys
{
    public const string Header = "Idempotency-Key";
    public const int MaxKeyLength = 200;

    /// <summary>An empty or overlong key is refused. If it were ignored, a repeated request would act twice.</summary>
    private static readonly Refusal UnusableKey = Refusal.Invalid(
        Header,
        $"{Header} phải có từ 1 đến {MaxKeyLength} ký tự.",
        $"An {Header} must have 1 to {MaxKeyLength} characters."
    );

    /// <summary>The metadata of a route that honours the header.</summary>
    public sealed class Honoured;

    /// <summary>
    /// Marks a POST whose handler passes <see cref="Idempotency(Caller)"/> to its command. The OpenAPI document lists
    /// the header for that route.
    /// </summary>
    public static RouteHandlerBuilder Idempotent(this RouteHandlerBuilder route) =>
        route.WithMetadata(new Honoured()).Confirmed();

    public static void UseIdempotencyKeys(this WebApplication app) =>
        app.Use(
            async (http, next) =>
            {
                var isHonoured = http.GetEndpoint()?.Metadata.GetMetadata<Honoured>() is not null;
                if (isHonoured && http.Request.Headers.ContainsKey(Header))
                {
                    if (http.Request.Headers[Header].ToString().Length is 0 or > MaxKeyLength)
                    {
                        await Problems.Create(UnusableKey, http).ExecuteAsync(http);
                        return;
                    }
                    http.Request.EnableBuffering();
                    var hash = await SHA256.HashDataAsync(http.Request.Body, http.RequestAborted);
                    http.Request.Body.Position = 0;
                    http.Items[typeof(Idempotency)] = Convert.ToHexStringLower(hash);
                }
                await next(http);
            }
        );

    /// <summary>The key of this request, if it has one; it is scoped to the caller and the path.</summary>
    public static Idempotency? Idempotency(this Caller caller) =>
        caller.Http.Items.TryGetValue(typeof(Idempotency), out var hash)
            ? new Idempotency(
                caller.Viewer.Person,
                caller.Http.Request.Path.Value ?? "",
                caller.Http.Request.Headers[Header].ToString(),
                (string)hash!
            )
            : null;
}
