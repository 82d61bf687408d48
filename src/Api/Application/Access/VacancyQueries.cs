using Microsoft.Extensions.Caching.Memory;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Rules;
using Procedures.Checks;

namespace Procedures.Api.Application.Access;

/// <param name="Examples">the first few organisations in which the post is vacant</param>
/// <param name="StandIns">the posts that get its work; empty if nobody does</param>
public sealed record VacancyView(string Post, int Without, int Needed, string Examples, string StandIns);

/// <summary>Lists the posts that the published procedures need and nobody holds.</summary>
[Singleton]
public sealed class VacancyQueries(ReferenceDataCache referenceData, CaseClock clock, IMemoryCache cache)
{
    private const int MaxExamples = 3;

    private static readonly Text LevelAboveSuffix = new(" cấp trên", " at the level above");

    private sealed record CacheKey(long Version, DateOnly Day);

    public VacancyView[] All(Language language)
    {
        var current = referenceData.Current;
        var tree = current.Directory;
        var vacant = cache.GetOrCreate(new CacheKey(current.Version, clock.Today), entry =>
        {
            entry.SlidingExpiration = TimeSpan.FromHours(1);
            return VacantPost.List(current.Definitions.Published, tree, current.Competence, clock.Today);
        });
        return [.. vacant.Select(ViewOf)];

        string NameOf((string Role, bool IsAbove) post) =>
            tree.Roles.LabelOf(post.Role).In(language) + (post.IsAbove ? LevelAboveSuffix.In(language) : "");

        VacancyView ViewOf(VacantPost post)
        {
            var names = post.Without.Take(MaxExamples).Select(place => tree.LabelOf(place).In(language));
            return new(
                Post: tree.Roles.LabelOf(post.Role).In(language),
                Without: post.Without.Length,
                Needed: post.Needed,
                Examples: string.Join(", ", post.Without.Length > MaxExamples ? names.Append("…") : names),
                StandIns: string.Join(", ", post.StandIns.Select(NameOf))
            );
        }
    }
}
