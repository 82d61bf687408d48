using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;

namespace Procedures.Api.Application.Access.Approvals;

/// <summary>An act that needs a second person. <c>State</c>: waiting, approved, declined or withdrawn.</summary>
public sealed record AccessRequestView
{
    public required int Number { get; init; }
    public required DateTimeOffset At { get; init; }
    public required string By { get; init; }
    public required string Title { get; init; }
    public required IReadOnlyList<string> Lines { get; init; }

    /// <summary>How many people of each commune it concerns. Empty for a request about one person or none.</summary>
    public IReadOnlyList<RequestShareView> Shares { get; init; } = [];
    public required AccessRequestState State { get; init; }
    public required string StateWords { get; init; }

    /// <summary>The requester is one of the people whom the request concerns.</summary>
    public required bool ForAsker { get; init; }

    /// <summary>Who is asked, with their posts. Empty when it is answered, or when nobody can answer.</summary>
    public required IReadOnlyList<string> AskedOf { get; init; }
    public required bool MayAnswer { get; init; }
    public required bool MayWithdraw { get; init; }
    public DateTimeOffset? AnsweredAt { get; init; }
    public string? AnsweredBy { get; init; }
    public string? Reason { get; init; }
}

public sealed record RequestShareView(string Organisation, int People);

/// <summary>A request is shown to administrators, to the person who asked, to its approvers and to the people concerned.</summary>
[Singleton]
public sealed class RequestQueries(AccessRequestStore requests, TwoPersonRule twoPersonRule, ViewContexts views)
{
    public const int DaysListed = 30;
    private const int DaysInInbox = 7;

    /// <summary>Lists recent requests, the unanswered ones first.</summary>
    public async Task<IReadOnlyList<AccessRequestView>> ListAsync(Viewer viewer, Language language)
    {
        var listed = new List<AccessRequestView>();
        var recent = await RecentAsync(viewer, DaysListed);
        foreach (var request in recent.Where(request => CanSee(viewer, request)))
            listed.Add(await ViewAsync(request, viewer, language));
        return listed;
    }

    /// <summary>
    /// The requests that the viewer must answer, and recent requests by others that concern the viewer.
    /// </summary>
    public async Task<IReadOnlyList<AccessRequestView>> ForInboxAsync(Viewer viewer, Language language)
    {
        var listed = new List<AccessRequestView>();
        foreach (var request in await RecentAsync(viewer, DaysInInbox))
        {
            if (request.By == viewer.Person)
                continue;
            var isAsked =
                request.State == AccessRequestState.Waiting
                && IsApprover(viewer, request)
                && (await twoPersonRule.NearestApproversAsync(request)).Any(post => post.Person == viewer.Person);
            if (isAsked || request.Change.Concerned.Contains(viewer.Person))
                listed.Add(await ViewAsync(request, viewer, language));
        }
        return listed;
    }

    public async Task<AccessRequestView?> FindAsync(Viewer viewer, int number, Language language) =>
        await requests.FindAsync(number) is { } request && CanSee(viewer, request)
            ? await ViewAsync(request, viewer, language)
            : null;

    private async Task<IEnumerable<AccessRequest>> RecentAsync(Viewer viewer, int days) =>
        (await requests.RecentAsync(Instant.StartOf(viewer.Today.AddDays(-days))))
            .OrderBy(request => request.State != AccessRequestState.Waiting)
            .ThenByDescending(request => request.Number);

    private bool CanSee(Viewer viewer, AccessRequest request) =>
        IsInvolved(viewer, request) || request.Change.Concerned.Contains(viewer.Person);

    private bool IsInvolved(Viewer viewer, AccessRequest request) =>
        viewer.Administrator || request.By == viewer.Person || IsApprover(viewer, request);

    private bool IsApprover(Viewer viewer, AccessRequest request) =>
        twoPersonRule.ApproversOf(request).Any(post => post.Person == viewer.Person);

    private async Task<AccessRequestView> ViewAsync(AccessRequest request, Viewer viewer, Language language)
    {
        var context = views.Context(viewer, language);
        var isWaiting = request.State == AccessRequestState.Waiting;
        var approvers = isWaiting ? await twoPersonRule.NearestApproversAsync(request) : [];
        // When several people are concerned, none of them sees the details about the others.
        var lines = request.Change.Concerned.Length == 1 || IsInvolved(viewer, request) ? request.Change.Lines : [];
        return new()
        {
            Number = request.Number,
            At = request.At.InVietnam,
            By = request.ByName,
            Title = context.Say(request.Change.Title),
            Lines = [.. lines.Select(line => context.Say(line))],
            Shares = lines.IsEmpty ? [] : SharesOf(request.Change, context),
            State = request.State,
            StateWords = context.Say(RequestWords.State(request.State)),
            ForAsker = request.Change.Concerned.Contains(request.By),
            AskedOf =
            [
                .. approvers.Select(post =>
                    $"{post.Name}, {context.RoleInSentence(post.Role)}, {context.Organisation(post.Organisation).Name}"
                ),
            ],
            MayAnswer = isWaiting && !viewer.IsUnconfirmed && IsApprover(viewer, request),
            MayWithdraw = isWaiting && request.By == viewer.Person,
            AnsweredAt = request.AnsweredAt?.InVietnam,
            AnsweredBy = request.AnsweredByName is ""
                ? context.Say("Người vận hành máy chủ", "Server operator")
                : request.AnsweredByName,
            Reason = request.Reason,
        };
    }

    private static RequestShareView[] SharesOf(AccessChange change, ViewContext context)
    {
        if (change.Concerned.Length < 2)
            return [];
        var directory = context.Organisations;
        var today = context.Today;
        var workplaces = change.Workplaces ?? change.Concerned.Select(PlaceOf);
        return
        [
            .. workplaces
                .CountBy(CommuneOf)
                .OrderBy(share => directory.Get(share.Key).Code, StringComparer.Ordinal)
                .Select(share => new RequestShareView(context.Organisation(share.Key).Name, share.Value)),
        ];

        OrganisationId PlaceOf(PersonId person) =>
            directory.PostsOf(person, today).FirstOrDefault()?.Organisation ?? change.Place;

        OrganisationId CommuneOf(OrganisationId place) =>
            directory.AncestorsAt(place, today) is [.., var commune, _] ? commune : place;
    }
}
