using System.Collections.Concurrent;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Reports.Search;

public enum HitKind
{
    Member,
    Procedure,
    Paper,
    Organisation,
    Case,
    Guide,
    Text,
    Page,
}

/// <param name="Lines">details that distinguish it from others with the same name</param>
public sealed record SearchHit(string Title, string Address, params string?[] Lines)
{
    public DeadlineView? Deadline { get; init; }

    /// <summary>Its address starts something, so it can be offered as a button.</summary>
    public bool IsAct { get; init; }
}

/// <param name="Count">how many were found; more than <see cref="MaxHits"/> are not counted</param>
/// <param name="Hits">the first of them</param>
public sealed record HitGroup(HitKind Kind, int Count, IReadOnlyList<SearchHit> Hits)
{
    public const int MaxHits = 50;

    /// <summary>In a group of cases: all that were found, also those that are not shown.</summary>
    internal CaseId[] Cases { get; init; } = [];
}

/// <summary>A page that is the same for everybody, such as a part of the guide.</summary>
/// <param name="Keywords">it is found when all typed words are among these</param>
/// <param name="FoldedText">it is also found when several typed words appear here as a phrase</param>
public sealed record SearchablePage(HitKind Kind, SearchHit Hit, string Keywords, string FoldedText = "");

/// <summary>The typed words with the filters of the page.</summary>
public sealed record SearchRequest(string Typed)
{
    public OrganisationId? Unit { get; init; }

    public DateOnly? From { get; init; }

    public DateOnly? To { get; init; }

    /// <summary>The kind for which all hits are wanted.</summary>
    public HitKind? Only { get; init; }

    public IReadOnlyList<SearchablePage> Pages { get; init; } = [];
}

/// <summary>How the words were understood, and what was found. The best group comes first.</summary>
public sealed record SearchView(string What, string? Where, string? When, IReadOnlyList<HitGroup> Groups)
{
    /// <summary>The search index is being built, so words in forms and papers may be missed.</summary>
    public bool IsIndexBehind { get; init; }

    internal bool HasMemberOrProcedure => Has(HitKind.Member) || Has(HitKind.Procedure);

    internal bool Has(HitKind kind) => Groups.Any(group => group.Kind == kind);
}

/// <summary>One way to understand the words: what is looked for, and where.</summary>
/// <param name="Places">the organisations that <paramref name="Where"/> or the filter names; null: anywhere</param>
internal sealed record Reading(string What, string? Where, OrganisationId[]? Places)
{
    /// <summary>
    /// Caches the words of procedures, situations, parts of the guide and organisations. Nothing that users type is kept here.
    /// </summary>
    private static readonly ConcurrentDictionary<string, string[]> WordsOfNames = [];

    private readonly string[] words = SearchWords.Split(What);

    public string[]? PathsIn(ViewContext context) =>
        Places?.Select(id => context.Organisations.PathAt(id, context.Today)).ToArray();

    /// <summary>Whether every search word appears in the text as a whole word.</summary>
    public bool IsIn(string text) =>
        words.Length > 0 && words.All(WordsOfNames.GetOrAdd(text, SearchWords.Split).Contains);
}
