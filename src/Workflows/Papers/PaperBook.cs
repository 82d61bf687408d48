namespace Procedures.Papers;

/// <summary>The book in which a body numbers its papers of a series (QĐ/ĐU). Numbering restarts with each book.</summary>
/// <param name="Begins">the first day of the committee's term, as 20251005; a year for books that were begun before terms were known</param>
public readonly record struct PaperBook(OrganisationId Issuer, string Series, int Begins)
{
    /// <summary>Separates dates written as yyyyMMdd from plain years.</summary>
    private const int SmallestDateNumber = 10_000_000;

    /// <summary>Returns the <see cref="Begins"/> value of the book in use on a date.</summary>
    /// <param name="newestBookBegins">the newest book that holds numbers on or before that day; null if there is none</param>
    /// <param name="termStart">first day of the committee's term, as far as the register knows it</param>
    public static int BeginsOfBookInUse(DateOnly day, int? newestBookBegins, DateOnly? termStart)
    {
        var currentTerm = termStart is { } first && first <= day ? BeginsForTerm(first) : 0;
        if (newestBookBegins >= SmallestDateNumber)
            return Math.Max(newestBookBegins.Value, currentTerm);
        // an office that numbers by year keeps doing that until it enters the next number of its term's book
        return newestBookBegins is null && currentTerm > 0 ? currentTerm : day.Year;
    }

    public static int BeginsForTerm(DateOnly term) =>
        int.Parse(term.ToString("yyyyMMdd", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);

    public bool IsOfTerm => Begins >= SmallestDateNumber;
}
