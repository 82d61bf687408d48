namespace Procedures.Api.Portal.Shared.Http;

/// <summary>
/// The language of an answer: the one that the address names, the one that was chosen before, or the one that the browser or program prefers.
/// Without any of these it is Vietnamese.
/// </summary>
public static class Languages
{
    public const string Cookie = "language";

    public static Language Language(this HttpContext http)
    {
        if (http.Items.TryGetValue(typeof(Language), out var known))
            return (Language)known!;
        var language = Read(http.Request);
        http.Items[typeof(Language)] = language;
        return language;
    }

    public static string Code(this Language language) => language == Procedures.Language.English ? "en" : "vi";

    private static Language Read(HttpRequest request)
    {
        if (Parse(request.Query["lang"].ToString()) is { } requested)
            return requested;
        if (Parse(request.Cookies[Cookie]) is { } chosen)
            return chosen;
        var preferred = request
            .GetTypedHeaders()
            .AcceptLanguage.OrderByDescending(header => header.Quality ?? 1)
            .Select(header => Parse(header.Value.Value))
            .FirstOrDefault(language => language is not null);
        return preferred ?? Procedures.Language.Vietnamese;
    }

    private static Language? Parse(string? tag) =>
        tag is null ? null
        : tag.StartsWith("vi", StringComparison.OrdinalIgnoreCase) ? Procedures.Language.Vietnamese
        : tag.StartsWith("en", StringComparison.OrdinalIgnoreCase) ? Procedures.Language.English
        : null;
}
