using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Meetings.Ratings;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Api.Application.Meetings.Ratings;

/// <summary>Describes a person's ratings year by year from the register's records. The latest year also shows the votes.</summary>
[Singleton]
public sealed class RatingHistory(RatingStore store, CaseQueries cases, ViewContexts views)
{
    private const string LeaderRating = "leader";

    /// <summary>Adds the ratings to a person's page. Whoever may see the page may read the ratings.</summary>
    public async Task<MemberPageView> AddToAsync(
        Viewer viewer,
        MemberPageView page,
        Language language,
        CancellationToken cancel = default
    )
    {
        var ratings = await store.ListForPersonAsync(new PersonId(page.Member.Id), cancel);
        if (ratings.Count == 0)
            return page;
        var context = views.Context(viewer, language);
        var years = new List<RatedYearView>();
        foreach (var rows in ratings.GroupBy(row => (row.Year, row.Object)))
        {
            var sentences = new List<string>();
            var previous = (RatingHistoryRow?)null;
            var all = rows.ToArray();
            foreach (var row in all)
            {
                // The votes of earlier years can be read in their cases.
                var votes =
                    row.Year == ratings[0].Year && IsDecided(row, previous) && !IsRedone(row, all)
                        ? await VotesAsync(viewer, page, row, language)
                        : [];
                sentences.AddRange(Describe(row, previous, all.Length == 1, votes, context));
                previous = row;
            }
            years.Add(
                new(
                    rows.Key.Year,
                    rows.Key.Object == LeaderRating,
                    ResultOf(all[^1], context),
                    all[^1].State == RegisterRecord.UnderReview,
                    sentences
                )
            );
        }
        return page with { Ratings = years };
    }

    /// <summary>What was voted in the case that wrote a row, as far as the viewer may see it.</summary>
    private async Task<IReadOnlyList<VoteResultView>> VotesAsync(
        Viewer viewer,
        MemberPageView page,
        RatingHistoryRow row,
        Language language
    ) =>
        page.Cases.FirstOrDefault(caseRow => row.Cause.StartsWith(caseRow.Id, StringComparison.Ordinal)) is { } source
        && await cases.CaseAsync(viewer, new CaseId(Guid.Parse(source.Id)), language) is { } @case
            ? [.. @case.Votes.Where(vote => !vote.Lapsed)]
            : [];

    /// <summary>
    /// Whether the row's case was reopened afterwards. Its current votes then belong to a later decision.
    /// </summary>
    private static bool IsRedone(RatingHistoryRow row, RatingHistoryRow[] all) =>
        all.SkipWhile(earlier => earlier != row)
            .Where(later => later.Cause.Split('/')[0] == row.Cause.Split('/')[0])
            .Any(later =>
                later.State is not (null or RegisterRecord.UnderReview) || later.DecisionNo != row.DecisionNo
            );

    /// <summary>Whether the row records a new grade. Otherwise it only records the progress of a review.</summary>
    private static bool IsDecided(RatingHistoryRow row, RatingHistoryRow? previous) =>
        row is { State: null, NotRated: false }
        && !(
            previous?.State == RegisterRecord.UnderReview
            && (row.Grade, row.DecisionNo) == (previous.Grade, previous.DecisionNo)
        );

    private static IEnumerable<string> Describe(
        RatingHistoryRow row,
        RatingHistoryRow? previous,
        bool isOnlyRow,
        IReadOnlyList<VoteResultView> votes,
        ViewContext context
    )
    {
        if (row.NotRated)
            yield break;
        if (!IsDecided(row, previous))
        {
            var on = row.RecordedOn.Print();
            yield return row.State switch
            {
                RegisterRecord.UnderReview => context.Say(
                    $"{on}: bắt đầu xem xét lại kết quả.",
                    $"{on}: a review of the result was started."
                ),
                null => context.Say(
                    $"{on}: xem xét xong, giữ nguyên kết quả.",
                    $"{on}: the result was upheld on review."
                ),
                _ => context.Say($"{on}: kết quả không còn hiệu lực.", $"{on}: the result ceased to apply."),
            };
            yield break;
        }
        if (previous is null && row.Self is { } self)
            yield return context.Say(
                $"Tự nhận: {NameOf(self, row.Year, context)}.",
                $"Self-rating: {NameOf(self, row.Year, context)}."
            );
        if (previous is null && votes.Count == 0 && row.Cell is { } cell)
            yield return context.Say(
                $"Chi bộ đề nghị: {NameOf(cell, row.Year, context)}.",
                $"The cell proposed: {NameOf(cell, row.Year, context)}."
            );
        foreach (var vote in votes)
            yield return $"{vote.On.Print()}: {vote.Name}. {vote.Words}.";

        var isOnlySentence = isOnlyRow && row is { Self: null, Cell: null } && votes.Count == 0;
        yield return DescribeDecision(row, previous, isOnlySentence, context);
    }

    private static string DescribeDecision(
        RatingHistoryRow row,
        RatingHistoryRow? previous,
        bool isOnlySentence,
        ViewContext context
    )
    {
        var paper = row.DecisionNo is { } number
            ? context.Say($"quyết định {number}", $"decision {number}")
            : context.Say("quyết định", "decision");
        var entered = row.RecordedOn.Print();
        var when = row.DecidedOn is { } day ? day.Print() : context.Say($"Ghi ngày {entered}", $"Entered on {entered}");
        var decided = $"{when}: {paper}";
        // If this is the only sentence, it does not repeat the result that is shown beside it.
        if (isOnlySentence)
            return decided + ".";
        var points = row.Points is { } sum
            ? context.Say($", {sum.ToString("0.##", Vietnamese.Culture)} điểm", $", {Plural.Format(sum, "point")}")
            : "";
        var quotaNote =
            row.How == GradedVote.ByQuota
                ? context.Say(", vì mức trên đã đủ chỉ tiêu", ", because the quota for the higher grade was full")
                : "";
        return context.Say(
            $"{decided} {(previous is null ? "xếp loại" : "xếp loại lại")} {NameOf(row.Grade, row.Year, context)}{points}{quotaNote}.",
            $"{decided}, {(previous is null ? "rated" : "re-rated")} "
                + $"{NameOf(row.Grade, row.Year, context)}{points}{quotaNote}."
        );
    }

    private static string ResultOf(RatingHistoryRow row, ViewContext context) =>
        row.State is { } state && state != RegisterRecord.UnderReview
            ? context.Say("Không còn hiệu lực", "No longer valid")
        : row.NotRated
            ? context.Say("Không xếp loại: ", "Not rated: ")
                + context.Say(NotRated.NameOf(row.Grade)).ToLowerInvariant()
        : NameOf(row.Grade, row.Year, context);

    private static string NameOf(string grade, int year, ViewContext context) =>
        RatingFigures.RuleOf(year, context.Rules)?.Find(grade) is { } known ? context.Say(known.Name) : grade;
}
