using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Meetings.Ratings;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Votes.Grades;

namespace Procedures.Api.Application.Meetings.Ratings;

/// <summary>Compares a group of a committee with its quota for the best grade.</summary>
/// <param name="Base">how many have the second-best grade or better</param>
/// <param name="Raised">how many exceed the quota because a review raised their grade</param>
public sealed record GroupPlacesView(int Count, int Places, int Base, int Raised, string Words);

/// <summary>Counts the groups of a committee from the register's current ratings, including changes made after its list was decided.</summary>
internal static class RatingGroups
{
    private const string QuotaRuleId = "rating.quota",
        GroupsRuleId = "rating.groups",
        GradesRuleId = "rating.grades";

    /// <returns>an empty list for a unit that does not decide a rating list itself</returns>
    public static async Task<IReadOnlyList<GroupPlacesView>> ListAsync(
        RatingStore store,
        RatingQuery query,
        OrganisationId committee,
        ViewContext context,
        CancellationToken cancel
    )
    {
        var path = context.Organisations.PathAt(committee, context.Today);
        if (
            query.Only is not null
            || !OrganisationTypes.IsGrassroots(context.Organisations.TypeAt(committee, context.Today))
            || !context.Viewer.Sees(path)
        )
            return [];
        T? RuleOf<T>(string id)
            where T : RuleContent =>
            context.Rules.TryAt(id, new DateOnly(query.Year, 12, 31), out var rule) ? rule.Content as T : null;
        if (
            RuleOf<CapRule>(QuotaRuleId) is not { } cap
            || RuleOf<GradesRule>(GradesRuleId)?.Grades is not [var best, var secondBest, ..] grades
        )
            return [];

        var rated = await store.ListByGroupAsync(query.Year, query.Object, path, cancel);
        // A grade raised by a review displaces nobody. So raised ratings are ranked after all others, one by one.
        var rows = rated.Select(
            (rating, index) =>
                new QuotaRow($"{index}", rating.Group, rating.Grade, -index, 0, 0)
                {
                    Fixed = !rating.IsRaised,
                    IsOrganisation = query.Object is "collective" or "organisation",
                }
        );
        return
        [
            .. QuotaCounting
                .Count(
                    cap,
                    [.. grades.Select(grade => grade.Id)],
                    best.Id,
                    RuleOf<ListRule>(GroupsRuleId)?.Items ?? [],
                    rows,
                    0
                )
                .Select(group => new GroupPlacesView(
                    group.Count,
                    group.Allowed,
                    group.Base,
                    group.Over.Length,
                    context.Say(group.Describe(best.Short, secondBest.Short))
                        + (
                            group.Over.Length == 0
                                ? ""
                                : context.Say(
                                    $", vượt {group.Over.Length} do xem xét lại",
                                    $", {group.Over.Length} over quota after review"
                                )
                        )
                )),
        ];
    }
}
