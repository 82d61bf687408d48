using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Database;
using Procedures.Steps;

namespace Procedures.Api.Application.Shared.Exports;

/// <summary>
/// The filters of a list, by the parameter names in its page's URL. The search text is "q".
/// A missing parameter is null. One that cannot be read throws <see cref="RefusedQueryException"/>.
/// </summary>
public sealed class ListFilter(IEnumerable<KeyValuePair<string, string?>> parameters)
{
    public const string SearchParameter = "q";

    private readonly Dictionary<string, string> parameters = parameters
        .Where(pair => !string.IsNullOrWhiteSpace(pair.Value))
        .GroupBy(pair => pair.Key, StringComparer.OrdinalIgnoreCase)
        .ToDictionary(group => group.Key, group => group.First().Value!.Trim(), StringComparer.OrdinalIgnoreCase);

    private readonly HashSet<string> readNames = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>
    /// If true, unknown parameters are refused. A page's URL also has parameters that are not filters, so those are
    /// ignored.
    /// </summary>
    public bool IsFromApi { get; init; }

    /// <summary>The names that have been read so far.</summary>
    internal IReadOnlyCollection<string> ReadNames => readNames;

    public string? this[string name]
    {
        get
        {
            readNames.Add(name);
            return parameters.GetValueOrDefault(name);
        }
    }

    public int? Number(string name)
    {
        if (this[name] is not { } text)
            return null;
        return int.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
            ? number
            : throw RefusedQueryException.WrongValue(name);
    }

    /// <summary>Reads 2026-01-31, or a date as a person types it.</summary>
    public DateOnly? Date(string name) =>
        this[name] is { } text
            ? TypedDay.Read(text) ?? throw RefusedQueryException.WrongValue(name, "2026-01-31, 31/01/2026")
            : null;

    public bool Flag(string name) => QueryValues.OneOf(name, this[name]?.ToLowerInvariant(), "true", "false") == "true";

    /// <summary>Call it when the list has read all its parameters.</summary>
    public void RefuseUnknown()
    {
        if (IsFromApi && parameters.Keys.FirstOrDefault(name => !readNames.Contains(name)) is { } unknown)
            throw RefusedQueryException.UnknownParameter(unknown);
    }

    /// <summary>The search text as a filter label. Empty if there is no search text.</summary>
    public IEnumerable<Text> SearchLabels =>
        this[SearchParameter] is { } words ? [new($"tìm “{words}”", $"search “{words}”")] : [];
}
