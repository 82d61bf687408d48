using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Users;
using Procedures.Api.Storage.Rules;
using Procedures.Guarding;

namespace Procedures.Api.Application.Access;

/// <summary>A person with account, posts and absences. <c>State</c>: enabled, one-time (has not chosen a password yet), disabled or none.</summary>
public sealed record UserView(
    int Person,
    string Name,
    string? UserName,
    string State,
    string StateWords,
    OrganisationReference Cell,
    string? Issuer,
    string? Sub,
    IReadOnlyList<UserPostView> Posts,
    IReadOnlyList<AbsenceView> Absences,
    bool Unconfirmed
);

/// <summary><c>State</c>: held, coming or over.</summary>
public sealed record UserPostView(
    int Id,
    string Role,
    string Name,
    OrganisationReference Organisation,
    string OrganisationWords,
    DateOnly From,
    DateOnly? To,
    string State
);

/// <summary><c>State</c>: away, coming or over.</summary>
public sealed record AbsenceView(DateOnly From, DateOnly To, int? Substitute, string? SubstituteName, string State);

/// <summary>An entry of the audit log as a sentence.</summary>
public sealed record AuditLogEntryView(
    int Number,
    DateTimeOffset At,
    string By,
    string Act,
    int Person,
    string Sentence,
    string? Reason
);

/// <summary>The filter of a search. It is sent in the request body, so that people's names stay out of URLs and logs.</summary>
/// <param name="State">enabled or disabled; null: all</param>
public sealed record UserQuery(string? Q = null, string? State = null, string? Cursor = null);

/// <summary>Reads accounts, posts and absences. Administrators read everybody's, and other users read their own.</summary>
[Singleton]
public sealed class UserQueries(UserStore users, ReferenceDataCache referenceData, ViewContexts views)
{
    /// <summary>
    /// How many people a search shows. The search returns a few more if it finds them, so that the page can say that there are more.
    /// </summary>
    public const int MaxFound = 20;

    public async Task<Page<UserView>> SearchAsync(Viewer viewer, UserQuery query, Language language)
    {
        var page = await users.AccountsAsync(
            new UserFilter(
                query.Q,
                QueryValues.OneOf("state", query.State, "enabled", "disabled") switch
                {
                    "enabled" => true,
                    "disabled" => false,
                    _ => null,
                },
                Cursor: query.Cursor
            )
        );
        var context = views.Context(viewer, language);
        return new([.. page.Items.Select(row => View(row, context))], page.Next);
    }

    public async Task<IReadOnlyList<UserView>> WithoutAccountAsync(Viewer viewer, string searchText, Language language)
    {
        var context = views.Context(viewer, language);
        return [.. (await users.WithoutAccountAsync(searchText, MaxFound + 1)).Select(row => View(row, context))];
    }

    /// <summary>
    /// Finds possible substitutes: colleagues who can sign in and belong to the same organisation directly below the province. An
    /// administrator can choose from all organisations.
    /// </summary>
    public async Task<IReadOnlyList<UserView>> ColleaguesAsync(
        Viewer viewer,
        PersonId person,
        string searchText,
        Language language
    )
    {
        var context = views.Context(viewer, language);
        var units = viewer.Administrator ? null : await UnitPathsAsync(person, context);
        return
        [
            .. (await users.AccountsAsync(new UserFilter(searchText, Enabled: true, units, Size: MaxFound + 2)))
                .Items.Where(row => row.Person != person)
                .Select(row => View(row, context)),
        ];
    }

    public async Task<UserView?> FindAsync(Viewer viewer, PersonId person, Language language) =>
        await users.FindAsync(person) is { } row ? View(row, views.Context(viewer, language)) : null;

    public async Task<Page<AuditLogEntryView>> AuditLogAsync(
        Viewer viewer,
        PersonId? person,
        string? cursor,
        Language language,
        string? act = null,
        int size = 50,
        AuditLogPart? part = null
    )
    {
        act = QueryValues.OneOf("act", act, AuditActs.All.Select(known => known.Code).Append(SignInActs.Filter));
        var (items, next) = await users.AuditLogAsync(person, cursor, size, act, part);
        var context = views.Context(viewer, language);
        return new(
            [
                .. items.Select(row => new AuditLogEntryView(
                    row.Number,
                    row.At.InVietnam,
                    row.By is null ? context.Say("Máy chủ", "Server") : row.ByName,
                    row.Act,
                    row.Person.Value,
                    context.Say(AuditActs.Find(row.Act).Sentence(row, new(row, context, referenceData.Current))),
                    AuditActs.Find(row.Act).HasReason ? row.Reason : null
                )),
            ],
            next
        );
    }

    /// <summary>The part of the audit log that a secretary or inspection head reads; null for anybody else.</summary>
    public async Task<Page<AuditLogEntryView>?> CommitteeAuditLogAsync(
        Viewer viewer,
        string? act,
        string? cursor,
        Language language
    )
    {
        OrganisationId[] committees =
        [
            .. viewer.Posts.Where(post => GuardedPosts.CanApprove(post.Role)).Select(post => post.Organisation),
        ];
        string[] commonActs =
        [
            .. AuditActs.All.Where(known => known.ConcernsAllCommittees).Select(known => known.Code),
        ];
        return committees.Length == 0
            ? null
            : await AuditLogAsync(viewer, null, cursor, language, act, part: new(committees, commonActs));
    }

    private async Task<string[]> UnitPathsAsync(PersonId person, ViewContext context)
    {
        var directory = context.Organisations;
        var places = directory.PostsOf(person, context.Today).Select(post => post.Organisation).ToHashSet();
        if (await users.FindAsync(person) is { } row)
            places.Add(row.Cell);
        return
        [
            .. places
                .Where(place => directory.Find(place) is not null)
                .Select(place =>
                    directory.AncestorsAt(place, context.Today) is { Count: > 1 } above ? above[^2] : place
                )
                .Distinct()
                .Select(place => directory.PathAt(place, context.Today)),
        ];
    }

    private static string InactiveState(DateOnly from, DateOnly today) => from > today ? "coming" : "over";

    private static UserView View(UserRow row, ViewContext context)
    {
        var directory = context.Organisations;
        var today = context.Today;
        var state = row switch
        {
            { UserName: null } => "none",
            { Enabled: false } => "disabled",
            { OneTime: true } => "one-time",
            _ => "enabled",
        };
        return new UserView(
            row.Person.Value,
            row.Name,
            row.UserName,
            state,
            PostQueries.AccountWords(state, context),
            context.Organisation(row.Cell),
            row.Issuer,
            row.Sub,
            [
                .. directory
                    .AllPostsOf(row.Person)
                    .Where(post => post.To is null || post.To >= post.From)
                    .OrderBy(post => post.To is { } to && to < today)
                    .ThenBy(post => post.From)
                    .Select(post => new UserPostView(
                        post.Id,
                        post.Role,
                        context.Role(post.Role, post.Organisation),
                        context.Organisation(post.Organisation),
                        context.OrganisationWithParents(post.Organisation),
                        post.From,
                        post.To,
                        post.Covers(today) ? "held" : InactiveState(post.From, today)
                    )),
            ],
            [
                .. directory
                    .AbsencesOf(row.Person)
                    .OrderByDescending(absence => absence.From)
                    .Select(absence =>
                        absence.To >= today && directory.HasLostSubstitute(absence, today)
                            ? absence with
                            {
                                Substitute = null,
                            }
                            : absence
                    )
                    .Select(absence => new AbsenceView(
                        absence.From,
                        absence.To,
                        absence.Substitute?.Value,
                        absence.Substitute is { } substitute
                            ? absence.SubstituteName ?? context.NameOf(substitute)
                            : null,
                        absence.Covers(today) ? "away" : InactiveState(absence.From, today)
                    )),
            ],
            Unconfirmed: state == "enabled" && row.IsUnconfirmed
        );
    }
}
