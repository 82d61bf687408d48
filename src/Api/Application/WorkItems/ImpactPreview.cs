using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Organisations;

namespace Procedures.Api.Application.WorkItems;

/// <summary>
/// Describes, before anybody decides, whom a later step of the case will affect: members by their new cell, posts, organisations, and what
/// is open in a cell that is dissolved. Need-to-know cases are never counted.
/// </summary>
public sealed class ImpactPreview(OpenCaseStore openCases)
{
    internal async Task<IReadOnlyList<string>> OfAsync(IReadOnlyList<RegisterEffect> effects, ViewContext context)
    {
        if (effects.Count == 0)
            return [];
        var founded = effects.OfType<OrganisationFounded>().FirstOrDefault();
        var sentences = new List<Text>();
        foreach (var moved in effects.OfType<MovedToCell>().GroupBy(effect => effect.Cell))
        {
            var to = context.Organisations.Find(moved.Key) is null
                ? founded?.Name ?? ""
                : context.OrganisationName(moved.Key);
            sentences.Add(
                new(
                    $"{Written(moved.Count())} đảng viên về {to} từ {moved.First().From.Print()}.",
                    $"{Written(moved.Count())} members go to {to} on {moved.First().From.Print()}."
                )
            );
        }
        foreach (
            var effect in effects.Where(effect =>
                effect is OrganisationFounded or OrganisationChanged or PostGiven { Role: not null } or SeatsSet
            )
        )
            sentences.Add(RegisterSentences.Of(effect, context));
        foreach (var ended in effects.OfType<OrganisationDissolved>())
        {
            sentences.Add(RegisterSentences.Of(ended, context));
            if (ended.Organisation is { } at)
                sentences.AddRange(await OpenInAsync(at, ended, context));
        }
        return [.. sentences.Select(sentence => context.Say(sentence))];
    }

    private async Task<IEnumerable<Text>> OpenInAsync(
        OrganisationId organisation,
        OrganisationDissolved ended,
        ViewContext context
    )
    {
        var (open, ofCampaigns) = await openCases.CountAtAsync(organisation);
        var posts = context.Organisations.AllPostsAt(organisation).Count(post => post.IsOpenAt(ended.From));
        return
        [
            .. posts == 0
                ? Array.Empty<Text>()
                : [new($"{Written(posts)} chức danh ở đó kết thúc.", $"{Written(posts)} posts there end.")],
            .. open == 0
                ? Array.Empty<Text>()
                : [new($"{Written(open)} hồ sơ đang mở chuyển theo.", $"{Written(open)} open cases go along.")],
            .. ofCampaigns == 0
                ? Array.Empty<Text>()
                :
                [
                    new(
                        $"{Written(ofCampaigns)} hồ sơ thuộc các đợt đang chạy; nơi phát động được đề nghị điều chỉnh phạm vi.",
                        $"{Written(ofCampaigns)} of them belong to campaigns; whoever launched these is asked to adjust the scope."
                    ),
                ],
        ];
    }

    private static string Written(long number) => Procedures.Api.Application.Shared.Written.Number((int)number);
}
