using System.Collections.Concurrent;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Viewing;

namespace Procedures.Api.Application.Search;

public enum HitKind
{
    Member,
    Procedure,
    Paper,
    Organisation,
    Case,
    Guide,
}

/// <param name="Lines">what tells it from others of its name</param>
public sealed record SearchHit(string Title, string Address, params string?[] Lines)
{
    public DeadlineView? Deadline { get; init; }

    /// <summary>Its address begins something, so it can be offered with a button.</summary>
    public bool IsAct { get; init; }
}

/// <param name="Count">how many were found; more than <see cref="Most"/> are not counted</param>
/// <param name="Hits">the first of them</param>
public sealed record HitGroup(HitKind Kind, int Count, IReadOnlyList<SearchHit> Hits)
{
    public const int Most = 50;
}

/// <summary>A page that is the same for everybody, such as a part of the guide.</summary>
/// <param name="Keywords">it is found when all typed words are among these</param>
/// <param name="FoldedText">or when several typed words stand here in a row</param>
public sealed record SearchablePage(HitKind Kind, SearchHit Hit, string Keywords, string FoldedText = "");

/// <summary>The typed words with the filters of the page.</summary>
public sealed record SearchRequest(string Typed)
{
    public OrganisationId? Unit { get; init; }

    public DateOnly? From { get; init; }

    public DateOnly? To { get; init; }

    /// <summary>Of this kind all hits are wanted.</summary>
    public HitKind? Only { get; init; }

    public IReadOnlyList<SearchablePage> Pages { get; init; } = [];
}

/// <summary>How the words were understood, and what was found. The best group stands first.</summary>
public sealed record SearchView(string What, string? Where, string? When, IReadOnlyList<HitGroup> Groups);

/// <summary>One way to understand the words: what is looked for, and where.</summary>
/// <param name="Places">the organisations that <paramref name="Where"/> or the filter names; null: anywhere</param>
internal sealed record Reading(string What, string? Where, OrganisationId[]? Places)
{
    /// <summary>Of procedures, situations, parts of the guide and organisations. Nothing typed is kept here.</summary>
    private static readonly ConcurrentDictionary<string, string[]> WordsOfNames = [];

    private readonly string[] words = SearchWords.Split(What);

    public string[]? PathsIn(ViewContext context) =>
        Places?.Select(id => context.Organisations.PathAt(id, context.Today)).ToArray();

    /// <summary>Whether all words that are looked for stand whole in the text.</summary>
    public bool IsIn(string text) =>
        words.Length > 0 && words.All(WordsOfNames.GetOrAdd(text, SearchWords.Split).Contains);
}
