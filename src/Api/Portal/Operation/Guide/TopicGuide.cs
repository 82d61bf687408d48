using Procedures.Definitions;

namespace Procedures.Api.Portal.Operation.Guide;

/// <summary>What to do in one situation. Words in quotation marks are quoted from the pages.</summary>
internal sealed record GuideSection(string Id, Text Title, Text[] Paragraphs);

/// <summary>The guide to one topic, situation by situation. Its text is in situations.json.</summary>
internal sealed record TopicGuide(Topic Topic, GuideSection[] Sections)
{
    /// <summary>Mistakes happen in every procedure, so no workflow names this topic.</summary>
    private static readonly Topic Corrections = new("corrections", new("Sửa sai, đính chính", "Correcting mistakes"));

    public static readonly TopicGuide[] All = Read();

    public string Address => $"/guide/{Topic.Id}";

    public static TopicGuide? Find(string? topic) => All.FirstOrDefault(guide => guide.Topic.Id == topic);

    private static TopicGuide[] Read()
    {
        using var file = typeof(TopicGuide).Assembly.GetManifestResourceStream("guide:situations")!;
        var sections = JsonSerializer.Deserialize<Dictionary<string, GuideSection[]>>(file, JsonSerializerOptions.Web)!;
        return
        [
            .. Topic
                .All.Remove(Topic.Other)
                .Add(Corrections)
                .Select(topic => new TopicGuide(topic, sections[topic.Id])),
        ];
    }
}
