using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Organisations;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>
/// Describes, before anybody decides, whom a later step of the case will affect: members by their new cell, posts, organisations, and what
/// is open in a cell that is dissolved. Restricted cases are never counted.
/// </summary>
[Singleton]
public sealed class ImpactPreview(OpenCaseStore openCases)
{
    internal async Task<IReadOnlyList<string>> DescribeAsync(IReadOnlyList<RegisterEffect> effects, ViewContext context)
    {
        if (effects.Count == 0)
            return [];
        var founded = effects.OfType<OrganisationFounded>().FirstOrDefault();
        var sentences = new List<Text>();
        foreach (var moved in effects.OfType<MovedToCell>().GroupBy(effect => effect.Cell))
        {
            var cellName = context.Organisations.Find(moved.Key) is null
                ? founded?.Name ?? ""
                : context.OrganisationName(moved.Key);
            sentences.Add(
                new(
                    $"{context.Number(moved.Count())} đảng viên về {cellName} từ {moved.First().From.Print()}.",
                    $"{Plural.Format(moved.Count(), "member")} will move to {cellName} on {moved.First().From.Print()}."
                )
            );
        }
        foreach (
            var effect in effects.Where(effect =>
                effect is OrganisationFounded or OrganisationChanged or PostGiven { Role: not null } or SeatsSet
            )
        )
            sentences.Add(RegisterSentences.Describe(effect, context));
        foreach (var ended in effects.OfType<OrganisationDissolved>())
        {
            sentences.Add(RegisterSentences.Describe(ended, context));
            if (ended.Organisation is { } organisation)
                sentences.AddRange(await DescribeWhatIsOpenAsync(organisation, ended, context));
        }
        return [.. sentences.Select(sentence => context.Say(sentence))];
    }

    private async Task<List<Text>> DescribeWhatIsOpenAsync(
        OrganisationId organisation,
        OrganisationDissolved ended,
        ViewContext context
    )
    {
        var (open, campaignCases) = await openCases.CountAtAsync(organisation);
        var posts = context.Organisations.AllPostsAt(organisation).Count(post => post.IsOpenAt(ended.From));
        var sentences = new List<Text>();
        if (posts > 0)
            sentences.Add(
                new(
                    $"{context.Number(posts)} chức danh ở đó kết thúc.",
                    $"{Plural.Format(posts, "post")} there will end."
                )
            );
        if (open > 0)
            sentences.Add(
                new(
                    $"{context.Number(open)} hồ sơ đang mở chuyển theo.",
                    $"{Plural.Format(open, "open case")} will also move."
                )
            );
        if (campaignCases > 0)
            sentences.Add(
                new(
                    $"{context.Number(campaignCases)} hồ sơ thuộc các đợt đang chạy; nơi phát động được đề nghị điều chỉnh phạm vi.",
                    $"{Plural.Format(campaignCases, "case is", "cases are")} part of a campaign. The organisers "
                        + "will be asked to adjust the scope."
                )
            );
        return sentences;
    }
}
