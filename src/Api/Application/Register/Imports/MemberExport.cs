using System.Runtime.CompilerServices;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Api.OfficeFiles.Imports;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;

namespace Procedures.Api.Application.Register.Imports;

/// <summary>
/// Exports members as a workbook that the import can read again. Every unchanged line is then reported as “the same”. Officers can export
/// any list within their organisation, and a cell secretary can export the cell's list.
/// </summary>
[Singleton]
public sealed class MemberExport(
    ReferenceDataCache referenceData,
    MemberStore members,
    ListedMemberStore listedMembers,
    CaseClock clock
) : IListExport
{
    public const string Members = "members";

    private const string PersonalId = "Số định danh cá nhân",
        CardNumber = "Số thẻ đảng viên";

    public string Id => Members;
    public Text RowNoun { get; } = new("đảng viên", "members");

    /// <summary>Whether the viewer may export a list. Members and prospective members can be exported.</summary>
    public bool MayExport(Viewer viewer, string? state) =>
        state is null or MemberStates.Official or MemberStates.Probationary or MemberStates.Prospective
        && PostsOf(viewer).Any();

    public async ValueTask<ExportTable?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    )
    {
        var state = QueryValues.OneOf("state", filter["state"], MemberStates.Filters);
        var requestedId = filter.Number("organisation");
        var detail = filter["detail"];
        var directory = referenceData.Current.Directory;
        if (!MayExport(viewer, state))
            return null;
        var scope = viewer.ForReads() with { UnitPaths = [.. PostsOf(viewer).Select(post => post.Path).Distinct()] };
        if (
            requestedId is { } id
            && (directory.Find(new(id)) is null || !scope.Covers(directory.PathAt(new(id), viewer.Today)))
        )
            return null;
        var organisation = requestedId is { } at
            ? new OrganisationId(at)
            : PostsOf(viewer).MinBy(post => post.Path.Length)!.Organisation;
        var memberFilter = new MemberFilter(
            requestedId is null ? null : organisation,
            filter[ListFilter.SearchParameter],
            state
        );
        memberFilter = DetailAccess.WithDetailSearch(memberFilter, detail, viewer, directory);
        var customDetails = await listedMembers.CustomColumnIdsAsync(
            () => members.AllAsync(scope, memberFilter, cancel),
            clock.Today,
            cancel
        );
        // Only the officers who keep the cards get card numbers.
        var withCards = viewer.Posts.Any(post => MayEditMembers(viewer, post));
        return new ExportTable(
            directory.LabelOf(organisation),
            [
                .. SampleFiles.Members.Where(column =>
                    column.Title != PersonalId && (withCards || column.Title != CardNumber)
                ),
                .. customDetails.Select(SampleFiles.DetailColumn),
            ],
            RowsAsync(scope, memberFilter, withCards, customDetails, cancel)
        )
        {
            Filters =
            [
                .. state is null
                    ? Array.Empty<Text>()
                    :
                    [
                        new(
                            $"diện {MemberStates.NameOf(state).ToLowerInvariant()}",
                            MemberStates.LabelOf(state).En.ToLowerInvariant()
                        ),
                    ],
                .. memberFilter.Detail is null ? filter.SearchLabels : [SearchLabel(detail!)],
            ],
            IsOfPeople = true,
            IsImportable = true,
            CountAsync = stop => members.CountAsync(scope, memberFilter, stop),
        };
    }

    /// <summary>The audit log repeats the filters, so the words that were searched for in a detail are left out.</summary>
    private static Text SearchLabel(string detail)
    {
        var label = DetailSearch.LabelOf(detail);
        return new($"lọc theo {label.Vi.LowerFirst()}", $"filtered by {label.En.LowerFirst()}");
    }

    private async IAsyncEnumerable<SheetValue[]> RowsAsync(
        ReadScope scope,
        MemberFilter filter,
        bool withCards,
        string[] customDetails,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        var directory = referenceData.Current.Directory;
        var today = clock.Today;
        var people = await members.AllAsync(scope, filter, cancel);
        var cells = new Dictionary<OrganisationId, ListedCell>();
        var row = new SheetValue[SampleFiles.Members.Count - (withCards ? 1 : 2) + customDetails.Length];
        string[] details = [.. MemberDetails.KnownIds, .. customDetails];
        await foreach (var member in Paged.AllAsync(ReadPageAsync, cancel))
        {
            if (!cells.TryGetValue(member.Record.Cell, out var cell))
                cells.Add(member.Record.Cell, cell = ListedCell.From(member.Record.Cell, directory, today));
            Fill(row, member, cell, withCards, directory, today);
            for (var at = 0; at < details.Length; at++)
                row[row.Length - details.Length + at] = member.Record.Details[details[at]];
            yield return row;
        }

        // The people are found only once. The cursor is an index into that array.
        async Task<Page<ListedMemberRow>?> ReadPageAsync(string? cursor)
        {
            var first = cursor is null ? 0 : int.Parse(cursor, CultureInfo.InvariantCulture);
            var end = Math.Min(first + ListedMemberStore.MaxAtOnce, people.Length);
            return new(
                await listedMembers.ListAsync(people[first..end], today, cancel),
                end < people.Length ? end.ToString(CultureInfo.InvariantCulture) : null
            );
        }
    }

    /// <summary>Fills the columns before the details, in the order of <see cref="SampleFiles.Members"/>.</summary>
    private static void Fill(
        SheetValue[] row,
        ListedMemberRow listed,
        ListedCell cell,
        bool withCards,
        OrganisationDirectory directory,
        DateOnly today
    )
    {
        var member = listed.Record;
        var column = 0;
        row[column++] = cell.Code;
        row[column++] = cell.Name;
        row[column++] = member.Name;
        row[column++] = member.Born;
        row[column++] = member.Sex switch
        {
            "male" => "Nam",
            "female" => "Nữ",
            _ => null,
        };
        row[column++] = member.Ethnicity.Length == 0 ? null : Ethnicities.NameOf(member.Ethnicity);
        if (withCards)
            row[column++] = listed.Card;
        row[column++] = member.MemberNumber;
        row[column++] = member.DecisionDate;
        row[column++] = member.Joined;
        row[column++] = member.OfficialDate;
        row[column++] = DescribeState(member);
        row[column++] = cell.Name is null ? null : DescribePost(member, cell.Above, directory, today);
        row[column] = listed.Email;
    }

    /// <summary>Returns the state and the marks in the words that lists use.</summary>
    internal static string DescribeState(MemberRecord member) =>
        string.Join(
            ", ",
            new[]
            {
                MemberStates.NameOf(member.State),
                member.Exempt ? "miễn sinh hoạt" : null,
                member.Suspended ? "không tính theo quy định" : null,
                member.TemporaryElsewhere ? "tạm thời sinh hoạt nơi khác" : null,
                member.TemporaryHere ? "tạm thời sinh hoạt tại đây" : null,
                member.TransferPending ? "chờ chuyển sinh hoạt" : null,
            }.OfType<string>()
        );

    /// <summary>Returns the member's post in the cell or in the committee above it. A list can name no other posts.</summary>
    private static string? DescribePost(
        MemberRecord member,
        OrganisationId? above,
        OrganisationDirectory directory,
        DateOnly today
    ) =>
        directory
            .PostsOf(member.Id, today)
            .Select(post =>
                (post.Role, post.Organisation == member.Cell, post.Organisation == above) switch
                {
                    (Roles.CellSecretary, true, _) => "Bí thư chi bộ",
                    (Roles.CellDeputy, true, _) => "Phó bí thư chi bộ",
                    (Roles.CommitteeSecretary, _, true) => "Bí thư Đảng ủy",
                    (Roles.StandingDeputySecretary, _, true) => "Phó bí thư thường trực Đảng ủy",
                    (var customRole, var inCell, var isAbove)
                        when (inCell || isAbove) && !Roles.Shipped.IsKnown(customRole) => directory.Roles.NameOf(
                        customRole
                    ),
                    _ => null,
                }
            )
            .OfType<string>()
            .FirstOrDefault();

    /// <summary>Returns the posts that allow the viewer to export lists.</summary>
    private IEnumerable<ViewerPost> PostsOf(Viewer viewer) =>
        viewer.Posts.Where(post => post.Role == Roles.CellSecretary || MayEditMembers(viewer, post));

    /// <summary>Whether the viewer keeps the members' records in that post's organisation.</summary>
    private bool MayEditMembers(Viewer viewer, ViewerPost post) =>
        RegisterRights.MayEditMembersOf(
            post.Organisation,
            viewer.Person,
            referenceData.Current.Directory,
            viewer.Today
        );

    private sealed record ListedCell(string? Code, string? Name, OrganisationId? Above)
    {
        public static ListedCell From(OrganisationId id, OrganisationDirectory directory, DateOnly today) =>
            directory.Find(id) is { } cell
                ? new(cell.Code, directory.NameOf(id), directory.ParentAt(id, today))
                : new(null, null, null);
    }
}
