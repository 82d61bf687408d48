using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json.Serialization;
using System.Text.Unicode;

namespace Procedures.Running;

/// <summary>
/// The JSON of events and states: compact, with Vietnamese letters unescaped and default values left out. The stored names never change.
/// </summary>
public static class CaseJson
{
    public static readonly JsonSerializerOptions Options = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault,
        Encoder = JavaScriptEncoder.Create(UnicodeRanges.All),
        NumberHandling = JsonNumberHandling.Strict,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.KebabCaseLower) },
    };

    private const int MaxBufferSize = 64 * 1024;
    private static readonly Recent<CaseEvent, byte[]> CommonEventJson = new(4_096, @event =>
        JsonSerializer.SerializeToUtf8Bytes(@event, Options)
    );

    /// <summary>The common events that were read last, each at the hash of its text.</summary>
    private static readonly CachedEvent?[] CommonByText = new CachedEvent?[4_096];

    [ThreadStatic]
    private static (ArrayBufferWriter<byte> Text, Utf8JsonWriter Json)? writer;

    public static string Write(CaseState state) => JsonSerializer.Serialize(state, Options);

    /// <summary>The same text as UTF-8.</summary>
    public static byte[] WriteUtf8(CaseState state) => JsonSerializer.SerializeToUtf8Bytes(state, Options);

    public static CaseState ReadState(string json) => JsonSerializer.Deserialize<CaseState>(json, Options)!;

    public static CaseState ReadState(ReadOnlySpan<byte> utf8) => JsonSerializer.Deserialize<CaseState>(utf8, Options)!;

    public static string Write(ImmutableArray<CaseEvent> events) => JsonSerializer.Serialize(events, Options);

    /// <summary>The same text as UTF-8.</summary>
    public static byte[] WriteUtf8(ImmutableArray<CaseEvent> events) => WriteToSharedBuffer(events).ToArray();

    /// <summary>Returns the UTF-8 text without copying it. It is valid until this thread writes events again.</summary>
    public static ReadOnlySpan<byte> WriteToSharedBuffer(ImmutableArray<CaseEvent> events)
    {
        var (text, json) = writer ??= NewWriter();
        text.ResetWrittenCount();
        json.Reset();
        json.WriteStartArray();
        foreach (var @event in events)
            if (IsCommon(@event))
                json.WriteRawValue(CommonEventJson.Get(@event), skipInputValidation: true);
            else
                JsonSerializer.Serialize(json, @event, Options);
        json.WriteEndArray();
        json.Flush();
        if (text.Capacity > MaxBufferSize)
            writer = null;
        return text.WrittenSpan;
    }

    public static ImmutableArray<CaseEvent> ReadEvents(string json) =>
        JsonSerializer.Deserialize<ImmutableArray<CaseEvent>>(json, Options);

    public static ImmutableArray<CaseEvent> ReadEvents(ReadOnlySpan<byte> utf8)
    {
        var json = new Utf8JsonReader(utf8);
        if (!json.Read() || json.TokenType != JsonTokenType.StartArray)
            throw new JsonException("Events must be a list.");
        var events = ImmutableArray.CreateBuilder<CaseEvent>();
        while (json.Read() && json.TokenType != JsonTokenType.EndArray)
        {
            var start = (int)json.TokenStartIndex;
            json.Skip();
            events.Add(ReadEvent(utf8[start..(int)json.BytesConsumed]));
        }
        return json.Read()
            ? throw new JsonException("Unexpected content after the events.")
            : events.DrainToImmutable();
    }

    public static JsonElement Empty { get; } = JsonSerializer.SerializeToElement(new { });

    /// <summary>
    /// Whether the event's JSON is cached. Most events are token moves and due dates, which are the same in many
    /// cases of a workflow. They name no person.
    /// </summary>
    private static bool IsCommon(CaseEvent @event) =>
        @event
            is TokenPlaced
                or TokenConsumed
                or ScopeOpened
                or RouteTaken
                or DeadlineAttached
                or DeadlineChanged { Reason: null }
                or ProgressChanged { Progress.Shown: null };

    private static CaseEvent ReadEvent(ReadOnlySpan<byte> text)
    {
        var hash = new HashCode();
        hash.AddBytes(text);
        ref var slot = ref CommonByText[(uint)hash.ToHashCode() % CommonByText.Length];
        if (slot is { } cached && text.SequenceEqual(cached.Text))
            return cached.Event;
        var @event = JsonSerializer.Deserialize<CaseEvent>(text, Options)!;
        if (IsCommon(@event))
            slot = new(text.ToArray(), @event);
        return @event;
    }

    private static (ArrayBufferWriter<byte>, Utf8JsonWriter) NewWriter()
    {
        var text = new ArrayBufferWriter<byte>();
        return (
            text,
            new Utf8JsonWriter(text, new JsonWriterOptions { Encoder = Options.Encoder, SkipValidation = true })
        );
    }

    private sealed record CachedEvent(byte[] Text, CaseEvent Event);
}
