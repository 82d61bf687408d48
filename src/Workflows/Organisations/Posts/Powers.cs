using System.Text.Json.Serialization;

namespace Procedures.Organisations;

/// <summary>What a body may do with a grade. A body that may decide a grade may also propose it.</summary>
public enum Power
{
    Propose,
    Decide,
}

/// <summary>
/// A body's powers in a row of the competence table: one power for all grades, or one per grade. A grade that is not listed is not on the
/// body's ballot.
/// </summary>
/// <param name="WithAll">null: by grade</param>
[JsonConverter(typeof(PowersJson))]
public sealed record Powers(Power? WithAll, ImmutableSortedDictionary<string, Power> ByGrade)
{
    private static readonly ImmutableSortedDictionary<string, Power> None = ImmutableSortedDictionary.Create<
        string,
        Power
    >(StringComparer.Ordinal);

    public static readonly Powers Proposes = ForAllGrades(Power.Propose),
        Decides = ForAllGrades(Power.Decide);

    public static Powers ForAllGrades(Power all) => new(all, None);

    /// <summary>Returns the body's power over a grade, or null if the grade is not on its ballot.</summary>
    public Power? PowerFor(string grade) => WithAll ?? (ByGrade.TryGetValue(grade, out var power) ? power : null);
}

/// <summary><c>"decide"</c>, <c>"propose"</c>, or <c>{"warning": "decide", "expulsion": "propose"}</c>.</summary>
internal sealed class PowersJson : JsonConverter<Powers>
{
    public override Powers Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        if (reader.TokenType == JsonTokenType.String)
            return Powers.ForAllGrades(ReadPower(ref reader));
        if (reader.TokenType != JsonTokenType.StartObject)
            throw new JsonException("'may' must be propose or decide, either overall or for each grade.");
        var byGrade = ImmutableSortedDictionary.CreateBuilder<string, Power>(StringComparer.Ordinal);
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var grade = reader.GetString()!;
            reader.Read();
            byGrade[grade] = ReadPower(ref reader);
        }
        return new(null, byGrade.ToImmutable());
    }

    private static Power ReadPower(ref Utf8JsonReader reader) =>
        (reader.TokenType == JsonTokenType.String ? reader.GetString() : null) switch
        {
            "propose" => Power.Propose,
            "decide" => Power.Decide,
            var other => throw new JsonException($"A body may propose or decide, not '{other}'."),
        };

    public override void Write(Utf8JsonWriter writer, Powers value, JsonSerializerOptions options)
    {
        if (value.WithAll is { } all)
        {
            writer.WriteStringValue(NameOf(all));
            return;
        }
        writer.WriteStartObject();
        foreach (var (grade, power) in value.ByGrade)
            writer.WriteString(grade, NameOf(power));
        writer.WriteEndObject();
    }

    private static string NameOf(Power power) =>
        power switch
        {
            Power.Propose => "propose",
            Power.Decide => "decide",
        };
}
