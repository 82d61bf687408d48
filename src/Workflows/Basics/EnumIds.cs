using System.Collections.Frozen;
using System.Text.Json.Serialization;

namespace Procedures;

/// <summary>
/// The id by which a member of an enum is stored, and sent in forms and JSON: "new-day" for <c>NewDay</c>. So a member
/// whose id is stored must keep its name.
/// </summary>
public static class EnumIds
{
    /// <summary>Returns the member's id.</summary>
    public static string ToId(this Enum member) => JsonNamingPolicy.KebabCaseLower.ConvertName(member.ToString());

    /// <summary>Reads an id that this program has stored.</summary>
    /// <exception cref="FormatException">No member has this id.</exception>
    public static T Parse<T>(string id)
        where T : struct, Enum => ParseOrNull<T>(id) ?? throw new FormatException($"“{id}” is no {typeof(T).Name}.");

    /// <summary>Reads an id that a user has sent. Returns null if no member has it.</summary>
    public static T? ParseOrNull<T>(string? id)
        where T : struct, Enum => id is not null && Members<T>.ById.TryGetValue(id, out var member) ? member : null;

    private static class Members<T>
        where T : struct, Enum
    {
        public static readonly FrozenDictionary<string, T> ById = Enum.GetValues<T>()
            .ToFrozenDictionary(member => member.ToId());
    }
}

/// <summary>Writes an enum as its <see cref="EnumIds">id</see>, whatever the serializer's options are.</summary>
public sealed class EnumIdConverter<T>()
    : JsonStringEnumConverter<T>(JsonNamingPolicy.KebabCaseLower, allowIntegerValues: false)
    where T : struct, Enum;
