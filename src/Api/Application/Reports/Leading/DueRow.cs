using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Reports.Leading;

/// <summary>A row in a list of cases by deadline. It stands for one deadline, or for a step of a cell's rating.</summary>
/// <param name="Holders">who has the task, with their posts</param>
public sealed record DueRow(string Case, string Number, string Step, string Subject, string Place, string Holders)
{
    public required DateOnly Due { get; init; }

    /// <summary>Null in a list of overdue tasks, which has <see cref="DaysLate"/> instead.</summary>
    public DeadlineView? Deadline { get; init; }

    public int DaysLate { get; init; }

    public IReadOnlyList<string> FollowUps { get; init; } = [];

    public string? FollowUpAddress { get; init; }

    public string? HandOverAddress { get; init; }

    /// <summary>The members' own rows, if this row stands for a cell's rating.</summary>
    public IReadOnlyList<DueRow> Members { get; init; } = [];

    /// <summary>The same for all rows at one step of a cell's rating. Null for any other row.</summary>
    private OverdueFilter? Rating { get; init; }

    public static IReadOnlyList<DueRow> List(LateListView overdue, Language language) =>
        GroupRatingRows(overdue.Items.Select(From), language);

    /// <param name="isRating">whether a procedure is the rating of a cell's members</param>
    public static IReadOnlyList<DueRow> List(
        IEnumerable<DeadlineRowView> deadlines,
        Func<string, bool> isRating,
        IReadOnlyList<FollowUpOffer> offers,
        Language language
    )
    {
        var rows =
            from row in deadlines
            let offer = offers.FirstOrDefault(offer => offer.Case == row.Case.Id && offer.Deadline == row.Deadline.Id)
            select From(row, isRating(row.Case.Procedure), offer);
        return GroupRatingRows(rows, language);
    }

    private static DueRow From(DeadlineRowView row, bool isRating, FollowUpOffer? offer) =>
        new(
            row.Case.Id,
            row.Case.Number,
            row.Deadline.Name,
            row.Case.Subject.Name,
            row.Case.Organisation.Label,
            Holders: row.Assignees is [var first, ..]
                ? $"{first.Name}, {first.Post.LowerFirst()}"
                : row.Step?.Name ?? ""
        )
        {
            Due = row.Deadline.Due,
            Deadline = row.Deadline,
            FollowUps = offer?.Earlier ?? [],
            FollowUpAddress = offer?.Address,
            Rating = isRating
                ? new(new OrganisationId(row.Case.Organisation.Id))
                {
                    Step = $"{row.Case.Procedure}/{row.Deadline.Name}",
                }
                : null,
        };

    /// <summary>
    /// Merges the rows of each rating into one. The merged row takes the position of the first, which is the most
    /// urgent.
    /// </summary>
    private static DueRow[] GroupRatingRows(IEnumerable<DueRow> rows, Language language) =>
        [
            .. rows.Index()
                .GroupBy(entry => entry.Item.Rating ?? (object)entry.Index, entry => entry.Item)
                .Select(members => members.Count() == 1 ? members.Single() : MergeRatingRows([.. members], language)),
        ];

    private static DueRow From(LateRowView row) =>
        new(row.Case, row.Number, row.Step, row.Subject, row.Place, string.Join("; ", row.Holders))
        {
            Due = row.Due,
            DaysLate = row.Days,
            FollowUps = row.Urgings,
            FollowUpAddress = row.UrgeAddress,
            HandOverAddress = row.HandOverAddress,
            Rating = row.Rating,
        };

    private static DueRow MergeRatingRows(DueRow[] members, Language language) =>
        members[0] with
        {
            Subject = CellRatings.MemberCountLabel(members.Length, language),
            Holders = members.All(row => row.Holders == members[0].Holders) ? members[0].Holders : "",
            FollowUps = [.. members.SelectMany(row => row.FollowUps).Distinct()],
            // before the deadline, each member's row has its own button
            FollowUpAddress = members.Any(row => row is { FollowUpAddress: not null, Deadline: null })
                ? members[0].Rating!.FollowUpAddress
                : null,
            HandOverAddress = null,
            Members = [.. members.Select(row => row with { FollowUps = [] })],
        };
}
