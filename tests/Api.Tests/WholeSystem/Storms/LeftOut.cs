namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>The routes and pages that can write and are no act of the storm, each with its reason.</summary>
internal static class LeftOut
{
    /// <summary>A star stands for one part of a route. A route is left out with all that begins like it.</summary>
    private static readonly (string Reason, string Routes)[] All =
    [
        (
            "It writes nothing: it searches, previews or exports.",
            "/search /api/*/search /api/lists /lists /api/figures/forms/excel /figures/forms/file /rules/template/word /rules/template/pdf /api/calendars/preview /api/cases/*/verify /status /language"
        ),
        (
            "It concerns only signing in, or what one person is mailed.",
            "/sign-in /sign-out /signed-out /api/sign-in /account/password /account/second-factor /api/account/password /api/account/second-factor /api/account/sessions /api/account/sign-out-everywhere /api/users/*/one-time-password /api/users/*/subject /api/digest /api/outbox"
        ),
        ("The storm drives the clock itself.", "/clock /api/simulation /demo"),
        (
            "It changes drafts and scenarios, which no case sees. The storm publishes through the designer's own route.",
            "/designer /elsa /api/procedures /api/designer/checks /api/designer/paper-fields /api/designer/paper-preview /api/designer/reminder-preview /api/designer/deadline /api/designer/bundles /api/designer/procedures/*/lock /api/designer/procedures/*/publication-preview /api/designer/procedures/*/rehearsal /api/designer/procedures/*/scenario-updates /api/designer/procedures/*/versions"
        ),
        (
            "It needs an update that a release has shipped. It writes a draft, or moves cases as publishing does.",
            "/api/designer/updates /administration/updates"
        ),
        (
            "It writes rules by the same command as the change of one rule, which is an act.",
            "/api/rules/import /api/rules/template /api/rules/*/*/preview /api/rules/*/*/keep /api/rules/*$"
        ),
        (
            "It sets an office up, before there are cases.",
            "/api/begin /api/posts/accounts /administration/province /administration/office"
        ),
        (
            "It needs a workbook, a regulation or a signed file, which their own tests make.",
            "/regulations /api/imports /imports /work-items/*/rows /api/cases/*/papers/*/signed"
        ),
        ("No shipped procedure asks another system. The table of disturbances has a row for it.", "/api/service"),
        (
            "A page's script saves a draft there while somebody types. Saving a draft is an act.",
            "/api/work-items/sheets /api/work-items/*/draft"
        ),
    ];

    /// <param name="route">a route's pattern, or an address</param>
    public static string? ReasonFor(string route)
    {
        var parts = route.Split('?')[0].Split('/');
        return All.FirstOrDefault(entry => entry.Routes.Split(' ').Any(start => Begins(parts, start))).Reason;
    }

    /// <summary>A dollar sign at the end leaves out the route alone.</summary>
    private static bool Begins(string[] parts, string start)
    {
        var wanted = start.TrimEnd('$').Split('/');
        var isLongEnough = start.EndsWith('$') ? parts.Length == wanted.Length : parts.Length >= wanted.Length;
        return isLongEnough && wanted.Zip(parts).All(pair => pair.First == "*" || pair.First == pair.Second);
    }
}
