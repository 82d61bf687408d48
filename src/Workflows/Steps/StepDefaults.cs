namespace Procedures.Steps;

/// <summary>What a new step of each kind begins with. It names posts and rules, so it is data: <c>fresh.json</c>.</summary>
internal static class StepDefaults
{
    private static readonly JsonElement ByType = Load();

    public static string? Find(string typeName) =>
        ByType.TryGetProperty(typeName, out var content) ? content.GetRawText() : null;

    private static JsonElement Load()
    {
        using var file = typeof(StepDefaults).Assembly.GetManifestResourceStream("fresh.json")!;
        return JsonSerializer.Deserialize<JsonElement>(file);
    }
}
