using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Cases;

/// <summary>
/// Lists the people with access to a restricted case. They can read the list, and so can the head of the
/// handling body, who also reads the access log. That head, or a person who can take the case over, may request access.
/// For everybody else the case does not exist.
/// </summary>
[Singleton]
public sealed class RestrictedCaseAccess(
    CaseStore cases,
    CaseAccessStore accessStore,
    CaseDryRun dryRuns,
    CaseRunner runner,
    ViewContexts views
)
{
    public async Task<CaseAccessView?> FindAsync(Viewer viewer, CaseId id, string? cursor, Language language)
    {
        var scope = viewer.ForReads();
        var found = await cases.FindAsync(scope, id);
        if (found is { State.Circle: null })
            return null;
        var isHead = await accessStore.IsHeadedByAsync(id, PostKeysOf(viewer), RolesOf(viewer), scope.Now);
        if (found is { Definitions.Only: not null } && !isHead)
            return null;
        if (found is null && !isHead && !await MayTakeOverAsync(viewer, id))
            return null;
        var state = found?.State ?? (await cases.FindAsync(ReadScope.ForSystem, id))!.State;
        var context = views.Context(viewer, language);
        var mayRequestAccess =
            found is null
            && (await dryRuns.RefusalOfAsync(state, AccessRequest(viewer, state, null, context)))?.Code
                == Refusal.ReasonMissing.Code;
        var isInvolved = state.Circle?.Values.Any(row => row.As == AccessGrant.Involved && row.Person == viewer.Person);
        var isHeadOfClosedCase = isHead && state.IsClosed && isInvolved == false;
        if (found is null && !mayRequestAccess && !isHeadOfClosedCase)
            return null;
        if (found is null && !isHead)
            return new(id.ToString(), state.Number, Inside: false, [], [], [], Looks: null, MayAsk: true);
        var rows = await accessStore.ListGrantsAsync(id);
        var now = viewer.ForReads().Now;
        var names = rows.Where(row => row.Person is not null)
            .GroupBy(row => row.Person!.Value)
            .ToDictionary(same => same.Key, same => same.First().Name);
        var accessLog = isHead ? await accessStore.AccessLogAsync(id, cursor) : null;
        var logEntries = accessLog?.Items.Select(visit => new AccessLogEntryView(
            names.GetValueOrDefault(visit.Person) ?? context.NameOf(visit.Person),
            visit.First.InVietnam,
            visit.Last.InVietnam,
            visit.Times
        ))
            ?? [];
        return new(
            id.ToString(),
            state.Number,
            found is not null,
            [
                .. rows.Where(row => row.As != AccessGrant.Involved && (row.Until is not { } end || end > now))
                    .Select(row => ToView(row, state, context)),
            ],
            [
                .. rows.Where(row => row.As != AccessGrant.Involved && row.Until <= now)
                    .Select(row => ToView(row, state, context)),
            ],
            [.. rows.Where(row => row.As == AccessGrant.Involved && row.Until is null).Select(row => row.Name)],
            accessLog is null ? null : new([.. logEntries], accessLog.Next),
            mayRequestAccess
        );
    }

    /// <summary>The cases whose access log the viewer may read, the newest first.</summary>
    public async Task<IReadOnlyList<OverseenCase>> ListOverseenAsync(Viewer viewer)
    {
        var headed = new HashSet<OverseenCase>();
        foreach (var (role, organisation) in PostKeysOf(viewer))
            headed.UnionWith(
                await accessStore.ListHeadedByAsync(
                    viewer.Person,
                    role,
                    organisation,
                    RolesOf(viewer),
                    viewer.ForReads().Now
                )
            );
        return
        [
            .. headed
                .OrderByDescending(@case => @case.OpenedAt.Milliseconds)
                .ThenBy(@case => @case.Number, StringComparer.Ordinal),
        ];
    }

    /// <summary>
    /// Gives temporary access to the head of the handling body, or to an inspection head above it. Anybody else gets
    /// the same answer as for a case that does not exist.
    /// </summary>
    public async Task<CommandResult> RequestAccessAsync(
        Viewer viewer,
        CaseId id,
        string? reason,
        Idempotency? idempotency = null
    )
    {
        if (
            (
                !await accessStore.IsHeadedByAsync(id, PostKeysOf(viewer), RolesOf(viewer), viewer.ForReads().Now)
                && !await MayTakeOverAsync(viewer, id)
            ) || await cases.FindAsync(ReadScope.ForSystem, id) is not { } found
        )
            return CommandResult.Refused(Refusal.NoSuchCase);
        return CaseCommands.Result(
            await runner.RunAsync(
                id,
                AccessRequest(viewer, found.State, reason, views.Context(viewer, Language.Vietnamese)),
                idempotency
            )
        );
    }

    private Task<bool> MayTakeOverAsync(Viewer viewer, CaseId id) =>
        accessStore.IsOpenWithinAsync(
            id,
            [.. PostsOf(viewer).Where(post => post.Role == Roles.InspectionHead).Select(post => post.Path)]
        );

    private static AskToKnow AccessRequest(Viewer viewer, CaseState @case, string? reason, ViewContext context) =>
        new(reason) { By = Actors.FromViewer(viewer, @case.Organisation, context) };

    private Roles RolesOf(Viewer viewer) => views.Context(viewer, Language.Vietnamese).Organisations.Roles;

    private static (string Role, OrganisationId Organisation)[] PostKeysOf(Viewer viewer) =>
        [.. PostsOf(viewer).Select(post => (post.Role, post.Organisation))];

    private static ImmutableArray<ViewerPost> PostsOf(Viewer viewer) => viewer.IsUnconfirmed ? [] : viewer.Posts;

    private KnowerView ToView(AccessGrant row, CaseState @case, ViewContext context) =>
        new(
            row.As switch
            {
                AccessGrant.Inspects => context.Say("Ủy ban kiểm tra", "Inspection commission"),
                AccessGrant.Keeps => context.Say("Ban tổ chức", "Organisation board"),
                _ => row.Person is { } person ? context.Organisations.NameOf(person) ?? row.Name : row.Name,
            },
            row.Person is not null && context.Organisations.Roles.IsKnown(row.Role)
                    ? $"{context.Role(row.Role)}, {context.OrganisationName(row.Organisation)}"
                : row.Person is null ? context.OrganisationName(row.Organisation)
                : null,
            row.As,
            DescribePart(row, @case, context),
            row.Since.InVietnam,
            row.Until?.InVietnam,
            row.Why,
            row.By
        );

    private string DescribePart(AccessGrant row, CaseState @case, ViewContext context)
    {
        var step = row.Step is { } id ? CaseLabels.Step(id, views.Definition(@case), context).Name : null;
        return row.As switch
        {
            AccessGrant.Asked => context.Say("Người đứng đầu nơi xử lý", "Heads the responsible body"),
            AccessGrant.Inspects => context.Say("Xem hồ sơ đã kết thúc", "Can view the closed case"),
            AccessGrant.Keeps => context.Say("Quản lý hồ sơ cán bộ", "Manages personnel cases"),
            AccessGrant.Named => context.Say($"Tham gia bước “{step}”", $"Takes part in “{step}”"),
            _ => step is null
                ? context.Say("Mở hồ sơ", "Opened the case")
                : context.Say($"Xử lý bước “{step}”", $"Assigned to “{step}”"),
        };
    }
}
