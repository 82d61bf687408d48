using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Exports;

namespace Procedures.Api.Portal.Shared.Lists;

/// <summary>
/// Builds the addresses of exports. An export has the same filter as its page, so the page's query is copied to the workbook's address.
/// </summary>
public static class ListAddresses
{
    /// <summary>Query parameters: the page that showed the list, and the refusal to show.</summary>
    public const string From = "from",
        RefusalParameter = "wrong";

    private const string SealedSearchParameter = "s",
        Cursor = "cursor";

    public static ListFilter FilterOf(this IQueryCollection query, SearchProtector searchProtector) =>
        new(
            query
                .Where(pair => pair.Key is not (From or RefusalParameter or SealedSearchParameter or Cursor))
                .Select(pair => KeyValuePair.Create(pair.Key, (string?)pair.Value.ToString()))
                .Concat(
                    searchProtector.Open(query[SealedSearchParameter]) is { } searched
                        ? [KeyValuePair.Create(ListFilter.SearchParameter, (string?)searched)]
                        : []
                )
        );

    /// <summary>Returns the address of the workbook for the list that this page shows.</summary>
    /// <param name="extraFilters">filters that are not in the page's address</param>
    public static string ExportAddressOfPage(
        HttpContext http,
        string list,
        IEnumerable<(string Name, string? Value)> extraFilters
    ) =>
        Addresses.WithQuery(
            $"/lists/{list}/excel/file",
            [
                .. extraFilters,
                .. http
                    .Request.Query.Where(pair =>
                        pair.Key is not (From or RefusalParameter or Cursor)
                        && extraFilters.All(other => other.Name != pair.Key)
                    )
                    .Select(pair => (pair.Key, (string?)pair.Value.ToString())),
                (From, http.WithQuery(Cursor, null)),
            ]
        );
}
