using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Reports.Search;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Reports.Search;

/// <summary>
/// Finds words in the forms and papers of the ordinary cases of the viewer's units, and quotes the matching passage.
/// </summary>
[Singleton]
public sealed class TextHits(CaseTextStore texts, CaseStore cases, ReferenceDataCache referenceData)
{
    private const int MaxCandidates = 100;
    private const int QuotedWords = 24;
    private const int WordsBeforeMatch = 6;

    /// <param name="IsPhrase">the words are next to each other, in their typed order</param>
    private sealed record Hit(CaseState Case, CasePassage Passage, bool IsPhrase);

    internal Task<bool> IsBehindAsync() => texts.IsBehindAsync();

    /// <param name="found">the other results of the search. Its cases are not listed again</param>
    internal async Task<HitGroup> FindAsync(IndexQuery query, SearchView found, int limit, ViewContext context)
    {
        query = query with { Organisations = query.Organisations ?? InReach(context) };
        var listed = found.Groups.SelectMany(group => group.Cases);
        var hits = await HitsAsync(query, listed, context);
        // papers are not searched for a name, because their fixed wording matches the syllables of most names
        if (!found.HasMemberOrProcedure && hits.Length <= HitGroup.MaxHits)
        {
            listed = listed.Concat(hits.Select(hit => hit.Case.Id));
            hits = [.. hits, .. await HitsAsync(query with { Kind = TextKind.Paper }, listed, context)];
        }
        var words = SearchWords.Split(query.Words);
        var best = hits.OrderByDescending(hit => hit.IsPhrase).Take(limit);
        return new(HitKind.Text, hits.Length, [.. best.Select(hit => Describe(hit, words, context))]);
    }

    /// <summary>The index knows only that a case has the words somewhere. The case itself shows whether they are in one passage.</summary>
    private async Task<Hit[]> HitsAsync(IndexQuery query, IEnumerable<CaseId> listed, ViewContext context)
    {
        CaseId[] candidates = [.. (await texts.FindAsync(query, MaxCandidates)).Except(listed)];
        if (candidates.Length == 0)
            return [];
        var visibility = await cases.VisibilityAsync(
            context.Viewer.ForReads() with
            {
                HidesRestricted = true,
            },
            candidates
        );
        var words = SearchWords.Split(query.Words);
        var hits = new List<Hit>();
        var batches = candidates.Intersect(visibility.Visible).Chunk(HitGroup.MaxHits + 1);
        foreach (var batch in batches.TakeWhile(_ => hits.Count <= HitGroup.MaxHits))
        {
            var withTexts = await texts.ReadAsync(batch, withPapers: query.Kind == TextKind.Paper);
            hits.AddRange(withTexts.Select(@case => BestIn(@case, words)).OfType<Hit>());
        }
        return [.. hits];
    }

    private static Hit? BestIn(CaseWithTexts @case, string[] words)
    {
        var hits =
            from passage in @case.Passages
            let text = SearchWords.Split(passage.Words)
            where words.All(text.Contains)
            select new Hit(@case.State, passage, IsPhrase: text.AsSpan().IndexOf(words) >= 0);
        return hits.MaxBy(hit => hit.IsPhrase);
    }

    private static OrganisationId[]? InReach(ViewContext context)
    {
        if (context.Viewer.Sees(OrganisationDirectory.Everywhere))
            return null;
        var viewerUnits = context.Viewer.Posts.Select(post => post.Organisation);
        return
        [
            .. viewerUnits
                .SelectMany(unit => CampaignQueries.EverWithin.Get(context.Organisations, context.Today, unit))
                .Distinct(),
        ];
    }

    private SearchHit Describe(Hit hit, string[] words, ViewContext context)
    {
        var (@case, best, _) = hit;
        var procedure = referenceData.Current.Definitions.Find(@case.DefinitionVersion)!;
        return new(
            $"{context.Say(procedure.Name)}: {context.CaseName(@case)}",
            best.Kind == TextKind.Paper ? $"/cases/{@case.Id}?tab=papers" : $"/cases/{@case.Id}",
            $"{context.Say(best.Label)}: “{Quote(best.Words, words)}”",
            $"{@case.Number} · {context.Organisation(@case.Organisation).Label}"
        );
    }

    /// <summary>Scores a part of a text. It scores highest if it has the words together in their typed order.</summary>
    private static int Closeness(string[] text, string[] words) =>
        text.AsSpan().IndexOf(words) >= 0 ? int.MaxValue : words.Count(text.Contains);

    private static string Quote(string text, string[] words)
    {
        var all = text.Split(default(char[]), StringSplitOptions.RemoveEmptyEntries);
        if (all.Length <= QuotedWords)
            return string.Join(' ', all);
        var folded = Array.ConvertAll(all, SearchWords.Split);
        var match = Enumerable
            .Range(0, all.Length)
            .MaxBy(index => Closeness([.. folded.Skip(index).Take(words.Length).SelectMany(parts => parts)], words));
        var start = Math.Clamp(match - WordsBeforeMatch, 0, all.Length - QuotedWords);
        var before = start > 0 ? "… " : "";
        var after = start + QuotedWords < all.Length ? " …" : "";
        return before + string.Join(' ', all, start, QuotedWords) + after;
    }
}
