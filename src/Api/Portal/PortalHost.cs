using System.Text.Encodings.Web;
using System.Text.Unicode;
using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Mvc;
using Procedures.Api.Application.Reports.Search;
using Procedures.Api.Application.Rules;
using Procedures.Api.Application.Shared;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Cases.Devices;
using Procedures.Api.Portal.Cases.WorkItems.Inbox;
using Procedures.Api.Portal.Cases.WorkItems.Steps;
using Procedures.Api.Portal.Frame;
using Procedures.Api.Portal.Operation.Demo;
using Procedures.Api.Portal.Rules;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Portal.Shared.Lists;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Portal;

/// <summary>The officials' pages: rendered on the server, plain forms, no script needed.</summary>
public static class PortalHost
{
    /// <summary>The most values in one form: 2,000 rows, each with its keys and a dozen answers.</summary>
    private const int MaxFormValues = 32_768;

    public static IServiceCollection AddPortal(this IServiceCollection services)
    {
        services.AddRazorComponents();
        // The default encoder writes every Vietnamese letter as a numeric entity. This one keeps the letters and still
        // escapes markup.
        services.AddSingleton(HtmlEncoder.Create(UnicodeRanges.All));
        services.AddSingleton<SearchProtector>();
        services.AddScoped<FrameQueries>();
        services.AddScoped<Uploads>();
        services.AddScoped<RowUploads>();
        services.AddSingleton<RefusedFormCookie>();
        services.AddSingleton<DeviceTickets>();
        services.AddSingleton<IAntiforgeryAdditionalDataProvider, FormTimestamps>();
        // a committee's list has thousands of rows, and each has several values
        services.Configure<FormOptions>(form => form.ValueCountLimit = MaxFormValues);
        return services;
    }

    /// <summary>
    /// Turns empty error responses into pages. The API writes its problem details before this checks the response. Register it before
    /// everything that may return an empty response.
    /// </summary>
    public static void UsePortalStates(this WebApplication app)
    {
        app.UseStatusCodePagesWithReExecute("/status/{0}", createScopeForStatusCodePages: true);
        // a page that does not know the posted form returns an empty 400 with a content type; clear the type to get the status page
        app.Use(
            async (http, next) =>
            {
                await next(http);
                if (
                    http.Response is
                    { HasStarted: false, StatusCode: StatusCodes.Status400BadRequest, ContentLength: null }
                )
                    http.Response.ContentType = null;
            }
        );
    }

    public static void MapPortal(this WebApplication app)
    {
        app.UseExpiredForms();
        app.UseMiddleware<RepeatedForms>();
        app.Use(ShareReadsAsync);
        app.Use(CacheFonts);
        app.MapStaticAssets().AllowAnonymous();
        app.MapRazorComponents<Root>();
        var forms = app.MapGroup("").ExcludeFromDescription();
        // a forged post can change only the language, and a page from before the sign-in must be able to post this too
        forms.MapPost("/language", ChooseLanguage).AllowAnonymous().DisableAntiforgery();
        forms.MapAutosave();
        forms.MapDevices();
        forms.MapRowFiles();
        forms.MapSheets();
        forms.MapDemoForms(app.Services.GetRequiredService<DemoMode>());
        forms
            .MapGet("/rules/file/export", (OverrideExchange rules) => OverrideFiles.Download(rules))
            .RequireAuthorization(Policies.Rules);
        // this route must win over the page with the same address, which would require a form name
        forms.MapPost("/search", Search).WithOrder(-1).RequireAuthorization(Policies.SignedIn);
        forms.MapGet("/sign-in/provider", ProviderSignIn.BeginAsync).AllowAnonymous();
    }

    private static Task ShareReadsAsync(HttpContext http, RequestDelegate next) =>
        http.GetEndpoint()?.Metadata.GetMetadata<ReadsOnceAttribute>() is null
            ? next(http)
            : PageReads.RunAsync(() => next(http));

    private static IResult ChooseLanguage(HttpContext http, [FromForm] string? language, [FromForm] string? back)
    {
        http.Response.Cookies.Append(
            Languages.Cookie,
            language == "en" ? "en" : "vi",
            new CookieOptions
            {
                MaxAge = TimeSpan.FromDays(365),
                SameSite = SameSiteMode.Lax,
                HttpOnly = true,
                Secure = http.Request.IsHttps,
                IsEssential = true,
            }
        );
        return Results.LocalRedirect(Addresses.Local(back));
    }

    /// <summary>Redirects the global search to its results, with the text encrypted in the URL.</summary>
    private static IResult Search(IFormCollection form, SearchProtector words)
    {
        var typed = string.Concat(
            form["q"].ToString().Take(SearchText.MaxLength).Where(sign => !char.IsSurrogate(sign))
        );
        return Results.LocalRedirect(UnitAndDays.AddressAfter(form, "/search", ("s", words.Seal(typed))));
    }

    /// <summary>
    /// Lets browsers cache fonts for 30 days. The style sheet names the fonts, so their URLs have no fingerprint. An
    /// outdated font does no harm.
    /// </summary>
    private static Task CacheFonts(HttpContext http, RequestDelegate next)
    {
        if (http.Request.Path.Value?.EndsWith(".woff2", StringComparison.Ordinal) == true)
            http.Response.OnStarting(() =>
            {
                http.Response.Headers.CacheControl = "max-age=2592000";
                return Task.CompletedTask;
            });
        return next(http);
    }
}
