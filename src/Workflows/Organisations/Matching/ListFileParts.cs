using System.Collections.Immutable;

namespace Procedures.Organisations.Matching;

/// <summary>What a file lists.</summary>
public enum ListKind
{
    Organisations,
    Members,
}

/// <summary>Something that was taken in another way than it was written, said once for the whole file.</summary>
/// <param name="Id">capitals, partial-date, zeros-restored, …</param>
public sealed record ReadNote(string Id, Text Words);

/// <summary>Something that only people know, asked once for the whole file; until it is answered the first choice counts.</summary>
/// <param name="Id">day-month-exchanged, hidden-rows, official-unknown, cell-ambiguous/chi bo thon 1, …; answers come back by it</param>
public sealed record ReadQuestion(string Id, Text Words, ImmutableArray<ReadChoice> Choices);

public sealed record ReadChoice(string Id, Text Words);

/// <summary>Where a line stands in its file: "Đảng viên!24".</summary>
public readonly record struct LinePlace(string Sheet, int Row)
{
    public override string ToString() =>
        string.Create(System.Globalization.CultureInfo.InvariantCulture, $"{Sheet}!{Row}");
}

/// <summary>A sheet of a file: whether it was used, and where its header stands.</summary>
public sealed record ReadSheet(string Name, int? HeaderRow, bool Hidden);
