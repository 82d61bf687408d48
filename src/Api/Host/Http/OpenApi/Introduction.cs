using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Procedures.Api.Host.Http.OpenApi;

/// <summary>What the document says about the API as a whole: its introduction, the kinds of tokens, and the groups of operations.</summary>
internal sealed class Introduction : IOpenApiDocumentTransformer
{
    public const string ServiceToken = "service";
    private const string AccountToken = "bearer";

    /// <summary>In the order of the page: what a newcomer needs comes first.</summary>
    private static readonly (string Name, string Description)[] Tags =
    [
        ("Signing in", "Get a token and identify the signed-in user."),
        ("Procedures", "The published procedures. Every case follows one of them."),
        ("Cases", "Open, view and manage cases."),
        (
            "Work items",
            "A work item is a task that someone needs to do in a case. Completing it moves the case forward."
        ),
        ("Files", "Upload a file, then send its ID when you complete a step."),
        ("Publishing", "Import a procedure file as a draft, test it and publish it."),
        ("Simulator", "Run a procedure without a real case, and save the runs as scenarios."),
        ("Designer", "The lookups, checks and previews that the visual editor uses."),
        ("Corrections", "Correct a completed step or an issued paper, reopen a case from a step, or discard it."),
        ("Questions", "Ask a colleague about a case. Only the two of you can read the question and its answer."),
        ("Closing in bulk", "Close inactive cases in bulk, or undo a bulk closure."),
        ("Suggestions", "Cases that the system suggests opening."),
        ("Campaigns", "A campaign opens the same kind of case in many organisations and tracks their progress."),
        ("Meetings", "Agendas for sittings, and cell meeting statistics."),
        ("Papers", "The documents issued in cases: their files, scans, numbers and register."),
        ("Signing papers", "Approve papers, and upload their signed files."),
        ("Members", "The register of Party members."),
        ("Organisations", "The tree of committees and cells, and the seats in their bodies."),
        ("Imports", "Import an Excel or CSV file into the register: upload it, answer any questions, then confirm."),
        ("Records", "Decisions made in cases, and records that predate the system."),
        ("Ratings", "The annual ratings of members and organisations."),
        ("Figures", "Statistics, dashboards and report forms."),
        ("Overdue work", "Follow up on overdue work items, or reassign them."),
        ("Excel exports", "Export any list to Excel."),
        ("Rules", "Deadlines, thresholds, templates and emails, and the office's overrides."),
        ("Calendars", "The working days and holidays used to calculate deadlines."),
        ("Own account", "Your password, sessions and absences."),
        ("Users", "Accounts, posts and the audit log."),
        ("Two-person rule", "Approve or decline an action that needs a second person's approval."),
        ("Setup", "Set up a new installation and turn procedures on."),
        ("Email", "The outbox and your digest."),
        ("Other systems", "The routes that a connected system calls with its service account token."),
        ("Demo", "The demo accounts and clock."),
    ];

    public static OpenApiSecurityRequirement Requirement(string scheme, OpenApiDocument? document) =>
        new() { [new OpenApiSecuritySchemeReference(scheme, document)] = [] };

    public Task TransformAsync(
        OpenApiDocument document,
        OpenApiDocumentTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        var introduction = ApiDocument.ReadResource("introduction.md");
        document.Info.Title = "Procedures API";
        document.Info.Description = introduction.Replace(
            "{codes}",
            ProblemComponents.ListCodes(),
            StringComparison.Ordinal
        );
        document.Servers = [new OpenApiServer { Url = "/", Description = "The host that serves this document" }];
        document.Tags = Tags.Select(tag => new OpenApiTag { Name = tag.Name, Description = tag.Description })
            .ToHashSet();

        document.AddComponent(AccountToken, Bearer("The `accessToken` returned by `POST /api/sign-in`."));
        document.AddComponent(ServiceToken, Bearer("A service account token. It only gives access to `/api/service`."));
        document.Security = [Requirement(AccountToken, document)];

        // Sort the paths, so that a route is easy to find, and moving it in the code does not change the document.
        var paths = document.Paths.OrderBy(path => path.Key, StringComparer.Ordinal).ToArray();
        document.Paths = [];
        foreach (var (address, item) in paths)
            document.Paths.Add(address, item);
        return Task.CompletedTask;
    }

    private static OpenApiSecurityScheme Bearer(string description) =>
        new()
        {
            Type = SecuritySchemeType.Http,
            Scheme = "bearer",
            Description = description,
        };
}
