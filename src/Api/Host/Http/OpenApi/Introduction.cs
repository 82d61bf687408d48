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
        ("Signing in", "Get a token, and see whose it is."),
        ("Procedures", "The published procedures. A case follows one of them."),
        ("Cases", "Open a case, read it, and act on it as a whole."),
        ("Work items", "A work item is a step of a case that waits for a person. Completing it moves the case on."),
        ("Files", "Upload a file first, and then name its id in a step."),
        ("Publishing", "Import a procedure file as a draft, try it and publish it."),
        ("Simulator", "Run a procedure without a real case, and keep the runs as scenarios."),
        ("Designer", "The lookups, checks and previews that the visual editor uses."),
        ("Corrections", "Correct a finished step or an issued paper, reopen a case from a step, or discard it."),
        ("Questions", "Ask a colleague about a case. Only the two people read a question and its answer."),
        ("Closing in bulk", "Close many stale cases with one reason, and undo that."),
        ("Suggestions", "Cases that the system suggests opening."),
        ("Campaigns", "A campaign opens the same case in many organisations, and follows them on a board."),
        ("Meetings", "The agendas of sittings, and the figures of cell meetings."),
        ("Papers", "The documents that cases issue: their files, scans, numbers and register."),
        ("Signing papers", "Approve papers, and upload their signed files."),
        ("Members", "The register of Party members."),
        ("Organisations", "The tree of committees and cells, and the seats in their bodies."),
        ("Imports", "Fill the register from an Excel or CSV file: upload, answer its questions, confirm."),
        ("Records", "Lists of what cases have decided, and records from before the system."),
        ("Ratings", "The yearly ratings of members and organisations."),
        ("Figures", "Statistics, a leader's overviews and report forms."),
        ("Overdue work", "Follow up overdue work, or hand it to somebody else."),
        ("Excel exports", "Any list as a workbook."),
        ("Rules", "Deadlines, thresholds, templates and emails, and the office's own versions of them."),
        ("Calendars", "Working days and holidays, by which deadlines are counted."),
        ("Own account", "The caller's password, sessions and absences."),
        ("Users", "Accounts, posts and the audit log."),
        ("Two-person rule", "Approve or decline an act that needs a second person."),
        ("Setup", "Prepare a new installation, and switch procedures on."),
        ("Email", "The outbox, and the caller's digest."),
        ("Other systems", "The routes that a connected system calls with the token of its service account."),
        ("Demo", "The demo's accounts and its clock."),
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

        document.AddComponent(AccountToken, Bearer("The `accessToken` that `POST /api/sign-in` answers with."));
        document.AddComponent(ServiceToken, Bearer("The token of a service account. It opens only `/api/service`."));
        document.Security = [Requirement(AccountToken, document)];

        // sorted, so that a reader finds a route and moving one in the code changes nothing here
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
