using Microsoft.AspNetCore.Http.Extensions;

namespace Procedures.Api.Portal.Shared.Lists;

/// <summary>A list keeps its state in its address, so filter, tab and page survive Back, bookmarks and the language switch.</summary>
public static class PageAddresses
{
    /// <summary>The page's own address with one parameter set, or left out.</summary>
    public static string WithQuery(this HttpContext http, string name, string? value)
    {
        var query = new QueryBuilder();
        foreach (var (key, values) in http.Request.Query)
            if (key != name)
                query.Add(key, values.AsEnumerable().OfType<string>());
        if (!string.IsNullOrEmpty(value))
            query.Add(name, value);
        return http.Request.Path + query.ToQueryString().Value;
    }
}
