using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.Secrecy;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Cases;

/// <summary>
/// Shows the circle of a case to its members and to the head of the body that handles the case. The head also reads the access log and may
/// ask to join the circle. A person who can take the case over may ask too. For everybody else the case does not exist.
/// </summary>
public sealed class CircleQueries(
    CaseStore cases,
    CircleStore circles,
    CaseDryRun dryRuns,
    CaseRunner runner,
    Views views
)
{
    public async Task<CircleView?> FindAsync(Viewer viewer, CaseId id, string? cursor, Language language)
    {
        var scope = viewer.ForReads();
        var found = await cases.FindAsync(scope, id);
        if (found is { State.Circle: null })
            return null;
        var heads = await circles.IsHeadedByAsync(id, Posts(viewer), RolesOf(viewer), scope.Now);
        if (found is { Drawings.Only: not null } && !heads)
            return null;
        if (found is null && !heads && !await MayStepInAsync(viewer, id))
            return null;
        var state = found?.State ?? (await cases.FindAsync(ReadScope.ForSystem, id))!.State;
        var context = views.Context(viewer, language);
        var mayAsk =
            found is null
            && (await dryRuns.RefusalOfAsync(state, Asking(viewer, state, null, context)))?.Code
                == Refusal.ReasonMissing.Code;
        var isInvolved = state.Circle?.Values.Any(row => row.As == Knower.Involved && row.Person == viewer.Person);
        var headedAtItsEnd = heads && state.IsClosed && isInvolved == false;
        if (found is null && !mayAsk && !headedAtItsEnd)
            return null;
        if (found is null && !heads)
            return new(id.ToString(), state.Number, false, [], [], [], null, true);
        var rows = await circles.PeopleAsync(id);
        var now = viewer.ForReads().Now;
        var names = rows.Where(row => row.Person is not null)
            .GroupBy(row => row.Person!.Value)
            .ToDictionary(same => same.Key, same => same.First().Name);
        var seen = heads ? await circles.LooksAsync(id, cursor) : null;
        return new(
            id.ToString(),
            state.Number,
            found is not null,
            [
                .. rows.Where(row => row.As != Knower.Involved && (row.Until is not { } end || end > now))
                    .Select(row => Of(row, state, context)),
            ],
            [
                .. rows.Where(row => row.As != Knower.Involved && row.Until <= now)
                    .Select(row => Of(row, state, context)),
            ],
            [.. rows.Where(row => row.As == Knower.Involved && row.Until is null).Select(row => row.Name)],
            seen is null
                ? null
                : new(
                    [
                        .. seen.Items.Select(look => new AccessLogEntryView(
                            names.GetValueOrDefault(look.Person) ?? context.NameOf(look.Person),
                            look.First.InVietnam,
                            look.Last.InVietnam,
                            look.Times
                        )),
                    ],
                    seen.Next
                ),
            mayAsk
        );
    }

    /// <summary>The cases whose access log the viewer may read, the newest first.</summary>
    public async Task<IReadOnlyList<HeadedCase>> HeadedAsync(Viewer viewer)
    {
        var headed = new HashSet<HeadedCase>();
        foreach (var (role, organisation) in Posts(viewer))
            headed.UnionWith(
                await circles.HeadedByAsync(viewer.Person, role, organisation, RolesOf(viewer), viewer.ForReads().Now)
            );
        return
        [
            .. headed
                .OrderByDescending(@case => @case.OpenedAt.Milliseconds)
                .ThenBy(@case => @case.Number, StringComparer.Ordinal),
        ];
    }

    /// <summary>
    /// Adds the head of the handling body, or an inspection head above it, to the circle for a limited time. Anybody else gets the same
    /// answer as for a case that does not exist.
    /// </summary>
    public async Task<ActResult> AskAsync(Viewer viewer, CaseId id, string? reason, Idempotency? idempotency = null)
    {
        if (
            (
                !await circles.IsHeadedByAsync(id, Posts(viewer), RolesOf(viewer), viewer.ForReads().Now)
                && !await MayStepInAsync(viewer, id)
            ) || await cases.FindAsync(ReadScope.ForSystem, id) is not { } found
        )
            return ActResult.No(Refusal.NoSuchCase);
        return CaseCommands.Result(
            await runner.HandleAsync(
                id,
                Asking(viewer, found.State, reason, views.Context(viewer, Language.Vietnamese)),
                idempotency
            )
        );
    }

    private Task<bool> MayStepInAsync(Viewer viewer, CaseId id) =>
        circles.IsBelowAsync(
            id,
            [.. PostsOf(viewer).Where(post => post.Role == Roles.InspectionHead).Select(post => post.Path)]
        );

    private static AskToKnow Asking(Viewer viewer, CaseState @case, string? reason, ViewContext context) =>
        new(reason) { By = Actors.At(viewer, @case.Organisation, context) };

    private Roles RolesOf(Viewer viewer) => views.Context(viewer, Language.Vietnamese).Organisations.Roles;

    private static (string Role, OrganisationId Organisation)[] Posts(Viewer viewer) =>
        [.. PostsOf(viewer).Select(post => (post.Role, post.Organisation))];

    private static ImmutableArray<ViewerPost> PostsOf(Viewer viewer) => viewer.IsUnconfirmed ? [] : viewer.Posts;

    private KnowerView Of(Knower row, CaseState @case, ViewContext context) =>
        new(
            row.As switch
            {
                Knower.Inspects => context.Say("Ủy ban kiểm tra", "Inspection commission"),
                Knower.Keeps => context.Say("Ban tổ chức", "Organisation board"),
                _ => row.Name,
            },
            row.Person is not null && context.Organisations.Roles.IsKnown(row.Role)
                    ? $"{context.Role(row.Role)}, {context.OrganisationName(row.Organisation)}"
                : row.Person is null ? context.OrganisationName(row.Organisation)
                : null,
            row.As,
            Words(row, @case, context),
            row.Since.InVietnam,
            row.Until?.InVietnam,
            row.Why,
            row.By
        );

    private string Words(Knower row, CaseState @case, ViewContext context)
    {
        var step = row.Step is { } id
            ? Procedures.Api.Application.Cases.Words.Step(id, views.Definition(@case), context).Name
            : null;
        return row.As switch
        {
            Knower.Asked => context.Say("Người đứng đầu nơi xử lý", "Heads the body that handles it"),
            Knower.Inspects => context.Say("Xem hồ sơ đã kết thúc", "Reads the closed case"),
            Knower.Keeps => context.Say("Quản lý hồ sơ cán bộ", "Keeps the personnel cases"),
            Knower.Named => context.Say($"Tham gia bước “{step}”", $"Takes part in “{step}”"),
            _ => step is null
                ? context.Say("Mở hồ sơ", "Opened the case")
                : context.Say($"Xử lý bước “{step}”", $"Handles “{step}”"),
        };
    }
}
