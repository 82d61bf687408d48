using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Papers;
using Procedures.Papers;
using StoredRow = System.Collections.Immutable.ImmutableDictionary<string, object?>;

namespace Procedures.Api.Storage.Operation.Backup;

/// <summary>
/// Keeps a restored database from repeating the numbers of later databases. A paper's number becomes a reserved line of its book: no new
/// paper gets it, and the clerk can account for it or type it into the step that is entered again.
/// </summary>
internal sealed class NumberCarryover(LastingFacts restored, IReadOnlyList<LastingFacts> later, DateOnly today)
{
    private static readonly Statement RaiseCounter = new(
        """
        insert into case_numbers (prefix, year, last) values ($1:text, $2:int, $3:int)
        on conflict (prefix, year) do update set last = excluded.last where case_numbers.last < excluded.last
        """
    );
    private static readonly Statement RaiseBook = new(
        """
        insert into paper_books (issuer, series, book, last) values ($1:int, $2:text, $3:int, $4:int)
        on conflict (issuer, series, book) do update set last = excluded.last where paper_books.last < excluded.last
        """
    );

    /// <summary>The numbers of papers that only later databases have.</summary>
    public IReadOnlyList<StoredRow> LostPapers { get; } = FindLostPapers(restored, later);

    public IEnumerable<Call> Calls()
    {
        foreach (var counter in later.SelectMany(facts => facts.CaseNumbers.Rows))
            yield return RaiseCounter.With(counter["prefix"], counter["year"], counter["last"]);
        if (!restored.PaperBooks.HasColumn("last"))
            yield break;
        foreach (var book in later.SelectMany(facts => facts.PaperBooks.Rows))
            yield return RaiseBook.With(book["issuer"], book["series"], book["book"], book["last"]);
        foreach (var paper in LostPapers)
            yield return restored.Papers.HasColumn("held_until")
                ? restored.Papers.BuildInsertCall(ToReservedLine(paper))
                : RaiseBook.With(paper["issuer"], paper["series"], paper["book"], paper["serial"]);
    }

    // The reserved line has neither the date nor the subject of the paper, because the paper may be restricted.
    private StoredRow ToReservedLine(StoredRow paper) =>
        paper
            .Add("state", PaperState.Held.ToId())
            .Add("code", "")
            .Add("step", "")
            .Add("lapsed", false)
            .Add("paper_date", today)
            .Add("held_until", today)
            .Add("remark", UnconfirmedBooks.Remark)
            .Add("search", TextFolding.Fold($"{paper["number"]} {UnconfirmedBooks.Remark}"));

    private static List<StoredRow> FindLostPapers(LastingFacts restored, IReadOnlyList<LastingFacts> later)
    {
        var known = restored.Papers.Rows.Select(KeyOf).ToHashSet();
        return [.. later.SelectMany(facts => facts.Papers.Rows).Where(paper => known.Add(KeyOf(paper)))];

        static (object?, object?, object?, object?) KeyOf(StoredRow paper) =>
            (paper["issuer"], paper["series"], paper.GetValueOrDefault("book"), paper["number"]);
    }
}
