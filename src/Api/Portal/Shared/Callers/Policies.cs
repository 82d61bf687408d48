using Microsoft.AspNetCore.Authorization;
using Procedures.Api.Application.Cases.Closings;
using Procedures.Api.Application.Rules;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Portal.Shared.Callers;

/// <summary>Who may use an endpoint. Every endpoint names one of these or is open; a test lists those that do neither.</summary>
public static class Policies
{
    /// <summary>Requires an enabled account. What it sees depends on its posts and the tree.</summary>
    public const string SignedIn = "signed-in";

    /// <summary>As <see cref="SignedIn"/>, also for somebody who must first choose a password.</summary>
    public const string Account = "account";

    /// <summary>Holds the post of administrator.</summary>
    public const string Administrator = "administrator";

    /// <summary>Maintains the office's rules: the administrator, or the head of the provincial organisation board.</summary>
    public const string Rules = "rules";

    /// <summary>Closes cases in bulk: an organisation officer, or the administrator.</summary>
    public const string Closing = "closing";

    /// <summary>Another system with the token of a service account. The scheme of these tokens has the same name.</summary>
    public const string Service = "service";

    public static void Add(AuthorizationOptions options)
    {
        options.AddPolicy(Service, policy => policy.AddAuthenticationSchemes(Service).RequireAuthenticatedUser());
        AddViewerPolicy(SignedIn, new(Administrator: false));
        AddViewerPolicy(Administrator, new(Administrator: true));
        AddViewerPolicy(Rules, new(Administrator: false) { KeepsRules = true });
        AddViewerPolicy(Closing, new(Administrator: false) { ClosesCases = true });
        AddViewerPolicy(Account, new(Administrator: false, AllowsUnfinishedAccount: true));
        options.DefaultPolicy = options.GetPolicy(SignedIn)!;
        options.FallbackPolicy = options.DefaultPolicy;

        void AddViewerPolicy(string name, KnownViewer requirement) =>
            options.AddPolicy(name, policy => policy.RequireAuthenticatedUser().AddRequirements(requirement));
    }
}

/// <summary>The signed-in account is enabled here and, if asked, holds the administrator's post today.</summary>
public sealed record KnownViewer(bool Administrator, bool AllowsUnfinishedAccount = false) : IAuthorizationRequirement
{
    public bool KeepsRules { get; init; }

    public bool ClosesCases { get; init; }
}

/// <summary>Fails explicitly only if further proof would let the viewer in. Any other refusal leaves the requirement unmet.</summary>
public sealed class KnownViewerHandler(IHttpContextAccessor accessor) : AuthorizationHandler<KnownViewer>
{
    private static readonly string[] AdministrationPaths = ["/administration", "/approvals", "/api/approvals"];

    protected override async Task HandleRequirementAsync(AuthorizationHandlerContext context, KnownViewer requirement)
    {
        if (
            (context.Resource as HttpContext ?? accessor.HttpContext) is not { } http
            || context.User.Identity?.IsAuthenticated != true
        )
            return;
        var viewer = await http.RequestServices.GetRequiredService<CurrentViewer>().FindAsync(context.User);
        if (viewer is null || !HasPostsFor(requirement, viewer))
            return;
        if (viewer.HasOneTimePassword && !requirement.AllowsUnfinishedAccount)
            return;
        if (viewer.NeedsProof && IsAdministration(requirement, http.Request.Path))
            context.Fail();
        else
            context.Succeed(requirement);
    }

    private static bool HasPostsFor(KnownViewer requirement, Viewer viewer) =>
        viewer.HasAdministratorPost
        || (
            !requirement.Administrator
            && (!requirement.KeepsRules || viewer.MayEditRules())
            && (!requirement.ClosesCases || viewer.MayCloseInBulk())
        );

    private static bool IsAdministration(KnownViewer requirement, PathString path)
    {
        if (requirement.Administrator || requirement.KeepsRules || requirement.ClosesCases)
            return true;
        return AdministrationPaths.Any(prefix => path.StartsWithSegments(prefix, StringComparison.OrdinalIgnoreCase));
    }
}
