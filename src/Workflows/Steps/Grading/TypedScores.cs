namespace Procedures.Steps;

/// <summary>
/// Reads the points that were sent: one number, or an object by criterion or group. It also converts the content of another column to the
/// shape of this one. The result is <c>{"given": {…}}</c>. Derived values are computed after the whole form is read.
/// </summary>
internal static class TypedScores
{
    public static JsonObject? Read(
        Field field,
        JsonElement sent,
        string path,
        ImmutableArray<FieldError>.Builder errors
    )
    {
        var given = new JsonObject();
        if (sent.ValueKind != JsonValueKind.Object)
            ReadLine(Scores.Total, sent);
        else
            foreach (var line in Lines(field.Scores!.By, sent).EnumerateObject().Take(FormReader.MaxRows))
                ReadLine(line.Name, line.Value);
        return given.Count == 0 ? null : new JsonObject { [Scores.Given] = given };

        void ReadLine(string line, JsonElement value)
        {
            if (FieldConversion.IsNothing(value))
                return;
            if (value.ValueKind is JsonValueKind.True or JsonValueKind.False)
                given[line] = value.GetBoolean();
            else if (FieldConversion.NumberOf(value) is { } points && Math.Abs(points) < FieldConversion.MaxNumber)
                given[line] = FieldConversion.AsPrinted(points);
            else
                new SentValue(field, value, line == Scores.Total ? path : $"{path}.{line}", errors).Refuse(
                    FormNumbers.WhyRefused(value, isWhole: false)
                );
        }
    }

    private static JsonElement Lines(string by, JsonElement sent)
    {
        if (!sent.TryGetProperty(Scores.Given, out var given) || given.ValueKind != JsonValueKind.Object)
            return sent;
        return by switch
        {
            Scores.ByTotal
                when !given.TryGetProperty(Scores.Total, out _) && sent.TryGetProperty(Scores.Sum, out var sum) =>
                JsonSerializer.SerializeToElement(new Dictionary<string, JsonElement> { [Scores.Total] = sum }),
            Scores.ByGroups
                when sent.TryGetProperty(Scores.Group, out var groups) && groups.ValueKind == JsonValueKind.Object =>
                groups,
            _ => given,
        };
    }
}
