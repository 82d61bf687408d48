using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Users;
using Procedures.Api.Storage.Register;
using Procedures.Organisations;

namespace Procedures.Api.Application.Register;

/// <summary>The filter of a search for members. It is sent in the request body, so that people's names stay out of URLs and logs.</summary>
/// <param name="Detail">
/// where to look for <c>q</c> instead of the name: the id of a detail, such as <c>religion</c>, or <c>own</c> for the
/// office's own columns. It finds only members whose details you may see.
/// </param>
public sealed record MemberQuery(
    int? Organisation = null,
    string? State = null,
    string? Q = null,
    string? Cursor = null,
    string? Detail = null
);

/// <summary>Reads the register for one viewer: members of their organisations and below.</summary>
[Singleton]
public sealed class MemberQueries(
    MemberStore members,
    ListedMemberStore listedMembers,
    CaseQueries cases,
    UserStore users,
    MemberReads reads,
    ViewContexts views
)
{
    public async Task<Page<MemberView>> SearchAsync(Viewer viewer, MemberQuery query, Language language)
    {
        var context = views.Context(viewer, language);
        var filter = new MemberFilter(
            QueryValues.Organisation("organisation", query.Organisation, context.Organisations),
            query.Q,
            QueryValues.OneOf("state", query.State, MemberStates.Filters),
            query.Cursor
        );
        filter = DetailAccess.WithDetailSearch(filter, query.Detail, viewer, context.Organisations);
        var page = await members.ListAsync(viewer.ForReads(), filter);
        MemberView[] found = [.. page.Items.Select(row => ViewOfListRow(row, context))];
        await reads.RecordAsync(viewer, found.Select(member => member.Id));
        return new Page<MemberView>(found, page.Next);
    }

    /// <summary>The record to be edited; null for whoever may not edit it, or not see it.</summary>
    public async Task<MemberRecord?> EditableAsync(Viewer viewer, PersonId id) =>
        id != viewer.Person
        && await members.FindAsync(viewer.ForReads(), id, viewer.Today) is { Record: var record }
        && MayEdit(viewer, record.Cell)
            ? record
            : null;

    /// <summary>Returns the day of each of a person's events that can be corrected.</summary>
    public async Task<IReadOnlyDictionary<MemberEvent, DateOnly>> AmendableDatesAsync(Viewer viewer, PersonId id)
    {
        var days = new Dictionary<MemberEvent, DateOnly>();
        if (await members.FindAsync(viewer.ForReads(), id, viewer.Today) is not { } found)
            return days;
        var now = views.Context(viewer, Language.Vietnamese).Now;
        foreach (var @event in Enum.GetValues<MemberEvent>())
            if (MemberAmendments.DayOf(@event, [.. found.History], now) is { } day)
                days[@event] = day;
        return days;
    }

    /// <summary>The record as it stands today; null for whoever may not see it.</summary>
    public async Task<MemberRecord?> VisibleRecordAsync(Viewer viewer, PersonId id) =>
        (await members.FindAsync(viewer.ForReads(), id, viewer.Today))?.Record;

    /// <summary>Whether the viewer may see the details of some members, and so may search in them.</summary>
    public bool MaySearchDetails(Viewer viewer) => viewer.Posts.Any(post => MaySeeDetails(viewer, post.Organisation));

    /// <summary>Returns the ids of the office's own columns that a cell uses.</summary>
    public async Task<string[]> OwnDetailsAsync(Viewer viewer, OrganisationId cell) =>
        MaySeeDetails(viewer, cell)
            ? await listedMembers.CustomColumnIdsAsync(
                () => members.AllAsync(viewer.ForReads(), new() { Cells = [cell] }),
                viewer.Today
            )
            : [];

    private bool MaySeeDetails(Viewer viewer, OrganisationId cell) =>
        DetailAccess.MaySee(viewer, cell, views.Context(viewer, Language.Vietnamese).Organisations);

    public bool MayEdit(Viewer viewer, OrganisationId cell) =>
        RegisterRights.MayEditMembersOf(
            cell,
            viewer.Person,
            views.Context(viewer, Language.Vietnamese).Organisations,
            viewer.Today
        );

    /// <summary>Whether the viewer may add members at all. The command itself checks the cell.</summary>
    public bool MayAdd(Viewer viewer) => viewer.Posts.Any(post => MayEdit(viewer, post.Organisation));

    /// <summary>Returns a person with the history and the cases that the viewer may see; null if the viewer may not see the person.</summary>
    public async Task<MemberPageView?> MemberAsync(Viewer viewer, PersonId id, Language language)
    {
        if (await members.FindAsync(viewer.ForReads(), id, viewer.Today) is not { } found)
            return null;
        var context = views.Context(viewer, language);
        await reads.RecordAsync(viewer, id.Value);
        var memberCases = await cases.ListAsync(viewer, new CaseQuery(Subject: id.Value), language);
        var visibility = VisibilityOfSanctions(found.Record.Cell, context);
        var restricted =
            visibility == SanctionVisibility.Nothing
                ? await members.HiddenCausesAsync(viewer.ForReads(), found.History)
                : [];
        var acts = found.History.Select(row => RegisterRows.ActOf(row.Cause)).OfType<int>().Distinct().ToArray();
        var manualCauses =
            acts.Length == 0
                ? []
                : (await users.ActsAsync(null, acts)).ToDictionary(
                    row => row.Number,
                    row => RegisterWords.DescribeCause(row, context)
                );
        var unpaid = await members.RecordsAsync(id, RecordKinds.Unpaid, context.Now);
        var details = id == viewer.Person || MaySeeDetails(viewer, found.Record.Cell) ? found.Record.Details : default;
        return new MemberPageView(
            ViewOf(found.Record, context),
            // A row from a case that the viewer may not see is shown only if everybody can see its effect: the
            // membership ended.
            [
                .. EffectiveRows(found.History)
                    .Where(row => !restricted.Contains(row.Cause) || MemberStates.HasEnded(row.Record.State))
                    .Select(row => new MemberRowView(
                        row.ValidFrom,
                        row.ValidTo,
                        row.RecordedAt.Day,
                        CauseOf(row),
                        MemberStates.LabelOf(MemberStates.Redact(row.Record.State, visibility)).In(context.Language),
                        CellOf(row, context)
                    ))
                    // rows that differ only in what the page does not show, such as the mentor
                    .Distinct(),
            ],
            memberCases.Items
        )
        {
            Details = MemberDetails.Sort(details.Ids).ToDictionary(detail => detail, detail => details[detail]!),
            IsExempt = found.Record is { IsMember: true, Exempt: true },
            UnpaidDues = [.. unpaid.Select(record => record.From).Order()],
        };

        string CauseOf(MemberRow row)
        {
            if (restricted.Contains(row.Cause))
                return "";
            if (RegisterRows.ActOf(row.Cause) is { } act && manualCauses.TryGetValue(act, out var text))
                return text;
            return DescribeCause(row.Cause, memberCases.Items, context.Language);
        }
    }

    /// <summary>How much the viewer may see of the sanctions of a cell's members.</summary>
    private static SanctionVisibility VisibilityOfSanctions(OrganisationId cell, ViewContext context) =>
        context.Viewer.SanctionsAt(cell, context.Organisations, context.Today);

    /// <summary>If one step wrote several rows with the same first day, only the last one counts.</summary>
    private static IEnumerable<MemberRow> EffectiveRows(IEnumerable<MemberRow> history) =>
        history.GroupBy(row => (row.ValidFrom, row.RecordedAt)).Select(written => written.Last());

    /// <summary>Where a row comes from, in words; a case that the viewer may not see is not named.</summary>
    private static string DescribeCause(string cause, IEnumerable<CaseRowView> cases, Language language)
    {
        if (cause == "import")
            return language.Say("Số liệu ban đầu", "Initial data");
        if (!cause.Contains('/', StringComparison.Ordinal))
            return cause;
        var number = cases.FirstOrDefault(row => cause.StartsWith(row.Id, StringComparison.Ordinal))?.Number;
        return number is null
            ? language.Say("Theo một hồ sơ", "From a case")
            : language.Say($"Theo hồ sơ {number}", $"From case {number}");
    }

    /// <summary>A row that has ended has the name that its cell had on its last day.</summary>
    private static string CellOf(MemberRow row, ViewContext context)
    {
        var end = row.ValidTo is { } last ? Instant.StartOf(last) : (Instant?)null;
        return (context with { NamedAt = end }).OrganisationName(row.Cell);
    }

    private static string StateOf(string state, OrganisationId cell, ViewContext context) =>
        state == MemberStates.Expelled ? MemberStates.Redact(state, VisibilityOfSanctions(cell, context)) : state;

    private static MemberView ViewOfListRow(MemberListRow row, ViewContext context) =>
        new(
            row.Person.Value,
            row.Name,
            row.BirthDate,
            null,
            StateOf(row.State, row.Cell, context),
            MemberStates.LabelOf(StateOf(row.State, row.Cell, context)).In(context.Language),
            context.Organisation(row.Cell),
            row.JoinDate,
            null,
            row.ProbationEnd,
            null,
            null,
            null,
            PostsOf(row.Person, context),
            PrecisionOf(row.BirthKnown),
            PrecisionOf(row.JoinKnown)
        );

    private static MemberView ViewOf(MemberRecord record, ViewContext context) =>
        new(
            record.Id.Value,
            record.Name,
            record.BirthDate,
            record.Sex,
            StateOf(record.State, record.Cell, context),
            MemberStates.LabelOf(StateOf(record.State, record.Cell, context)).In(context.Language),
            context.Organisation(record.Cell),
            record.JoinDate,
            record.DecisionDate,
            record.ProbationEnd,
            record.OfficialDate,
            record.VotingFrom,
            record.MemberNumber,
            PostsOf(record.Id, context),
            PrecisionOf(record.BirthKnown),
            PrecisionOf(record.JoinKnown)
        );

    private static PostView[] PostsOf(PersonId person, ViewContext context) =>
        [
            .. context
                .Organisations.PostsOf(person, context.Today)
                .Select(post => OrganisationQueries.PostViewOf(post, context)),
        ];

    private static string PrecisionOf(KnownPart part) => part.ToString().ToLowerInvariant();
}
