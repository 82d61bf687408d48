using Procedures.Organisations;

namespace Procedures.Papers;

/// <summary>
/// The letters after a paper's number: its type and the symbol of its issuer, as in QĐ/ĐU. A workflow cannot know which level or which body
/// will issue a paper, so the symbol that it names is replaced by the issuer's.
/// </summary>
public static class PaperSeries
{
    /// <summary>The symbol of a cell.</summary>
    public const string Cell = "CB";

    /// <summary>The symbol of a committee below the province.</summary>
    public const string Committee = "ĐU";

    /// <summary>The symbol of the provincial committee. Its organs add it to their own: BTCTU.</summary>
    public const string Province = "TU";

    /// <summary>The symbol of an organisation board.</summary>
    public const string Board = "BTC";

    /// <summary>The symbol of an inspection commission.</summary>
    public const string Commission = "UBKT";

    /// <summary>The symbol of a congress.</summary>
    public const string Congress = "ĐH";

    /// <summary>Returns the letters after the slash; null if there are none.</summary>
    public static string? SymbolOf(string series) => series.Split('/').ElementAtOrDefault(1);

    /// <summary>Whether the series is that of an organisation board.</summary>
    public static bool IsOfBoard(string series) => SymbolOf(series) is Board or Board + Province;

    /// <summary>Whether the series is that of this committee's board, under any symbol that the board has had.</summary>
    public static bool IsOfBoard(string series, Organisation? committee) =>
        IsOfBoard(series)
        || committee?.Boards.Any(board =>
            SymbolOf(series) == board.Symbol || SymbolOf(series) == board.Symbol + Province
        ) == true;

    /// <summary>Whether a board that took this symbol would share its books with another body.</summary>
    internal static bool IsOfAnotherBody(string symbol) =>
        symbol is Cell or Committee or Province or Commission or Commission + Province or Congress;

    /// <summary>Whether the series is that of an inspection commission.</summary>
    public static bool IsOfCommission(string series) => SymbolOf(series) is Commission or Commission + Province;

    /// <summary>Whether the series is that of a cell or a committee itself, and not of an organ.</summary>
    public static bool IsOfOrganisation(string series) => SymbolOf(series) is Cell or Committee or Province;

    /// <summary>
    /// Whether a workflow's series follows the issuer. The series of a congress does not, nor does a series with a
    /// custom symbol.
    /// </summary>
    public static bool FollowsIssuer(string series) =>
        IsOfOrganisation(series) || IsOfBoard(series) || IsOfCommission(series);

    /// <summary>Returns the series as it is when the inspection commission acts for its committee.</summary>
    public static string ToCommissionSeries(string series) =>
        IsOfOrganisation(series) ? WithSymbol(series, Commission) : series;

    /// <summary>Returns the series in which an organisation issues a paper on a day. A cell has no organs, so all its papers are its own.</summary>
    public static string Resolve(string workflowSeries, OrganisationId issuer, OrganisationDirectory tree, DateOnly on)
    {
        if (!FollowsIssuer(workflowSeries) || tree.Find(issuer) is not { } organisation)
            return workflowSeries;
        if (OrganisationTypes.IsCell(organisation.TypeAt(on)))
            return WithSymbol(workflowSeries, Cell);

        var isProvince = issuer == tree.Root;
        if (IsOfOrganisation(workflowSeries))
            return WithSymbol(workflowSeries, organisation.Symbol ?? (isProvince ? Province : Committee));
        var organ = IsOfBoard(workflowSeries) ? organisation.BoardAt(on)?.Symbol ?? Board : Commission;
        return WithSymbol(workflowSeries, isProvince ? organ + Province : organ);
    }

    private static string WithSymbol(string series, string symbol) => $"{series.Split('/')[0]}/{symbol}";
}
