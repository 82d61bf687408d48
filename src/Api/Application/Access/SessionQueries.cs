using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;

namespace Procedures.Api.Application.Access;

/// <param name="Origin">browser, system and address, as far as they are known</param>
/// <param name="SeenAt">the last request of a browser; null for a token</param>
/// <param name="Current">the request comes from this session</param>
public sealed record SessionView(
    string Id,
    SessionKind Kind,
    string Origin,
    DateTimeOffset BeganAt,
    DateTimeOffset? SeenAt,
    bool Current
)
{
    /// <summary>For a device that its owner has marked as their own: when the session ends.</summary>
    public DateTimeOffset? OwnDeviceUntil { get; init; }
}

public sealed record PastSignInView(DateTimeOffset At, string Origin);

/// <param name="LastSignIn">the latest sign-in other than that of the current session</param>
public sealed record SessionsView(IReadOnlyList<SessionView> Items, PastSignInView? LastSignIn);

/// <summary>Shows people where they are signed in.</summary>
[Singleton]
public sealed class SessionQueries(SessionStore store, SignInLogStore signIns, Sessions sessions, CaseClock clock)
{
    /// <summary>This session comes first and tokens come last, because a program may have hundreds.</summary>
    public async Task<SessionsView> ListForViewerAsync(Viewer viewer)
    {
        var stored = await store.ListForAccountAsync(viewer.Account);
        var open = stored
            .Where(sessions.IsAlive)
            .Select(session => ViewOf(session, viewer))
            .OrderByDescending(session => session.Current)
            .ThenBy(session => session.Kind == SessionKind.Token);
        return new([.. open], await LastSignInAsync(viewer));
    }

    private async Task<PastSignInView?> LastSignInAsync(Viewer viewer)
    {
        var last = await signIns.LatestAsync(viewer.Person, exceptEntry: viewer.Session?.AuditEntry ?? 0);
        return last is null ? null : new(last.At.InVietnam, SignInAudit.DescribeOrigin(last.Origin));
    }

    private SessionView ViewOf(Session session, Viewer viewer) =>
        new(
            session.Id,
            session.Kind,
            SignInAudit.DescribeOrigin(session.Origin),
            BeganAt: clock.FromReal(session.BeganAt).InVietnam,
            SeenAt: session.Kind == SessionKind.Token ? null : clock.FromReal(session.SeenAt).InVietnam,
            Current: session.Id == viewer.Session?.Id
        )
        {
            OwnDeviceUntil = session.IsOwnDevice ? clock.FromReal(session.EndsAt).InVietnam : null,
        };
}
