using System.Text.Json.Serialization;

namespace Procedures.Organisations;

/// <summary>A member's details, by the ids of <see cref="MemberDetails"/>. Ids are compared without case.</summary>
/// <param name="Lines">
/// a line for each detail, in the order of the ids: the id, a tab and the value. Most code that loads a record needs no
/// details, and a single string is the cheapest to load. Null if there are no details.
/// </param>
public readonly record struct DetailValues(string? Lines)
{
    [JsonIgnore]
    public IEnumerable<KeyValuePair<string, string>> All =>
        Lines?.Split('\n').Select(line => line.Split('\t')).Select(parts => KeyValuePair.Create(parts[0], parts[1]))
        ?? [];

    [JsonIgnore]
    public IEnumerable<string> Ids => All.Select(detail => detail.Key);

    /// <summary>The ids of the columns that the office has named itself.</summary>
    [JsonIgnore]
    public IEnumerable<string> OwnIds => Ids.Where(MemberDetails.IsCustom);

    /// <summary>Null if the member has no such detail.</summary>
    public string? this[string id]
    {
        get
        {
            var lines = Lines.AsSpan();
            foreach (var range in lines.Split('\n'))
            {
                var line = lines[range];
                if (
                    line.StartsWith(id, StringComparison.OrdinalIgnoreCase) && line[id.Length..] is ['\t', .. var value]
                )
                    return value.ToString();
            }
            return null;
        }
    }

    public static DetailValues From(IEnumerable<KeyValuePair<string, string>> values) =>
        default(DetailValues).With(values);

    /// <summary>Sets a value. Null or an empty text removes it.</summary>
    public DetailValues With(string id, string? value) => With([new(id, value ?? "")]);

    /// <summary>Sets these values and keeps the others. An empty text removes a value.</summary>
    public DetailValues With(IEnumerable<KeyValuePair<string, string>> values)
    {
        if (!values.Any())
            return this;
        var merged = new SortedDictionary<string, string>(MemberDetails.IdComparer);
        foreach (var (id, value) in All.Concat(values))
            merged[id.CollapseWhitespace()] = value.CollapseWhitespace();
        var lines = merged.Where(detail => detail.Value.Length > 0).Select(detail => $"{detail.Key}\t{detail.Value}");
        return new(string.Join('\n', lines).NullIfEmpty());
    }

    /// <summary>Returns the ids whose values differ, in the order in which pages show them.</summary>
    public IEnumerable<string> DifferingIds(DetailValues other)
    {
        var self = this;
        return self == other ? [] : MemberDetails.Sort(Ids.Concat(other.Ids)).Where(id => self[id] != other[id]);
    }
}
