namespace Procedures.Definitions;

/// <summary>Something that happens and calls for a procedure, in everyday words: "Mất thẻ đảng viên".</summary>
public sealed record Situation(string Id, Text Name)
{
    private const string MemberPlaceholder = "\"{member}\"";

    /// <summary>What follows, in one sentence.</summary>
    public Text? Follows { get; init; }

    /// <summary>What the person who starts the case should have ready.</summary>
    public Text? Needs { get; init; }

    /// <summary>Other words by which a search finds it, in any language.</summary>
    public string Words { get; init; } = "";

    /// <summary>The name of one of the portal's icons.</summary>
    public string? Icon { get; init; }

    /// <summary>Lower numbers come first. Situations without a number come last.</summary>
    public int? Order { get; init; }

    /// <summary>Whether the first form is prefilled with a member, who is chosen before the case is started.</summary>
    public bool NamesMember => Data.Contains(MemberPlaceholder, StringComparison.Ordinal);

    private string Data { get; init; } = "{}";

    /// <summary>The values that the first form starts with.</summary>
    public JsonElement DataFor(PersonId? member) =>
        JsonElement.Parse(
            Data.Replace(MemberPlaceholder, JsonSerializer.Serialize(member?.Value), StringComparison.Ordinal)
        );

    /// <param name="fallback">the situation to use when the workflow lists none</param>
    internal static ImmutableArray<Situation> ReadAll(Source source, Situation fallback)
    {
        if (source.IsNothing)
            return [fallback];
        ImmutableArray<Situation> all = [.. source.Items.Select(Read)];
        foreach (var duplicate in all.CountBy(situation => situation.Id).Where(id => id.Value > 1))
            source.ReportError(
                $"Có hai tình huống cùng mã “{duplicate.Key}”.",
                $"Two situations have the id “{duplicate.Key}”."
            );
        return all;
    }

    private static Situation Read(Source source) =>
        new(source["id"].RequiredText("id"), new Text(source["vi"].RequiredText("name"), source["en"].Text))
        {
            Follows = source["follows"].ReadLocalizedText(),
            Needs = source["needs"].ReadLocalizedText(),
            Words = source["words"].Text ?? "",
            Icon = source["icon"].Text,
            Order = source["order"].Whole,
            Data = source["data"].IsObject ? source["data"].Json.GetRawText() : "{}",
        };
}
