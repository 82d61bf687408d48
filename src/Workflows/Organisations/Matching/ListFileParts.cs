namespace Procedures.Organisations.Matching;

/// <summary>What a file lists.</summary>
public enum ListKind
{
    Organisations,
    Members,
}

/// <summary>A note that something was not read exactly as written. It is shown once for the whole file.</summary>
/// <param name="Id">capitals, partial-date, zeros-restored, …</param>
public sealed record ReadNote(string Id, Text Words);

/// <summary>A question that only a user can answer, asked once for the whole file. Until it is answered, the first choice applies.</summary>
/// <param name="Id">day-month-exchanged, hidden-rows, official-unknown, cell-ambiguous/chi bo thon 1, …; an answer refers to this id</param>
public sealed record ReadQuestion(string Id, Text Words, ImmutableArray<ReadChoice> Choices);

public sealed record ReadChoice(string Id, Text Words);

/// <summary>A column of a file, with a few of its values.</summary>
/// <param name="Id">the id of the answer that changes the column's meaning</param>
/// <param name="Meaning">name, birthDate, phone, own, ignore, …</param>
public sealed record ReadColumn(string Id, string Title, ImmutableArray<string> Examples, string Meaning);

/// <summary>The position of a line in its file: "Đảng viên!24".</summary>
public readonly record struct LinePlace(string Sheet, int Row)
{
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Sheet}!{Row}");
}

/// <summary>A sheet of a file: whether it was used, and which row is its header.</summary>
public sealed record ReadSheet(string Name, int? HeaderRow, bool Hidden);
