using System.Text.Encodings.Web;
using System.Text.Json.Serialization;
using Procedures.Rules;

namespace Procedures.Overrides;

/// <summary>
/// Exports and imports an office's overrides as one file, for example from a province to its communes, or from a test installation to the
/// real one. It also imports shipped files that were edited by hand.
/// </summary>
public static class OverrideFile
{
    public const int Format = 1;

    private static readonly JsonSerializerOptions Json = new(RuleJson.Strict)
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    private sealed record Pack(int FormatVersion, string Office, DateOnly Written, ImmutableArray<Entry> Entries);

    private sealed record Entry(
        string Kind,
        string Key,
        DateOnly From,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] DateOnly? To = null,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] LegalBasis? Basis = null,
        Confidence State = Confidence.Assumed,
        string Reason = "",
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] JsonElement? Content = null
    );

    /// <summary>Returns the export file, with all entries that have not been replaced, except regulations.</summary>
    public static string Write(OverrideSet overrides, string office, DateOnly today)
    {
        var current = overrides.Entries.Where(entry =>
            entry.Kind != UploadedEdition.Kind
            && overrides.CurrentEntriesOf(entry.Kind, entry.Key).Any(other => other.Number == entry.Number)
        );
        var entries = current.Select(entry => new Entry(
            entry.Kind,
            entry.Key,
            entry.From,
            entry.To,
            entry.Basis,
            entry.State,
            entry.Reason,
            entry.Content
        ));
        return JsonSerializer.Serialize(new Pack(Format, office, today, [.. entries]), Json);
    }

    /// <summary>Returns the entries that a file would add. Those that already exist unchanged are marked as known.</summary>
    /// <exception cref="FormatException">The file is invalid, or of an unsupported type.</exception>
    public static ImmutableArray<ProposedOverride> Read(string name, string text, OverrideContext context)
    {
        if (ReadPack(name, text) is { } pack)
            return [.. pack.Entries.Select(entry => Validate(ProposalOf(entry), context))];
        foreach (var kind in OverrideKinds.All)
        {
            if (kind.ReadFile(name, text) is not { } items)
                continue;
            var inOrder = items.OrderBy(item => item.Key, StringComparer.Ordinal);
            return [.. inOrder.SelectMany(item => ProposeEditedPeriods(kind, item.Key, item.Value, context))];
        }
        throw new FormatException("this file type is not supported");
    }

    /// <summary>Reads an export file. Returns null if the file is not in the format of <see cref="Write"/>.</summary>
    private static Pack? ReadPack(string name, string text)
    {
        if (!name.EndsWith(".json", StringComparison.OrdinalIgnoreCase))
            return null;
        try
        {
            var root = JsonElement.Parse(text);
            if (root.ValueKind != JsonValueKind.Object || !root.TryGetProperty("entries", out _))
                return null;
            var pack = root.Deserialize<Pack>(Json);
            if (pack?.Entries.Any(entry => entry?.Kind is null || string.IsNullOrWhiteSpace(entry.Key)) == true)
                throw new FormatException("an entry has no kind or no key");
            return pack?.FormatVersion == Format ? pack : throw new FormatException("the file format is not supported");
        }
        catch (JsonException exception)
        {
            throw new FormatException(exception.Message, exception);
        }
    }

    private static ProposedOverride ProposalOf(Entry entry) =>
        new(entry.Kind, entry.Key, entry.From, entry.To, entry.Content)
        {
            Basis = entry.Basis,
            State = entry.State,
            Reason = entry.Reason,
        };

    /// <summary>Returns the periods of a shipped file that were edited by hand.</summary>
    private static IEnumerable<ProposedOverride> ProposeEditedPeriods(
        OverrideKind kind,
        string key,
        ImmutableArray<ContentPeriod> written,
        OverrideContext context
    )
    {
        var shipped = context.Shipped.Read(kind).GetValueOrDefault(key, []);
        foreach (var period in written)
        {
            var content =
                period.From is null && shipped is [var only]
                    ? WithShippedDefaults(period.Content, only.Content)
                    : period.Content;
            var isAsShipped = shipped.Any(other =>
                other.From == period.From
                && other.State == period.State
                && other.Basis == period.Basis
                && JsonElement.DeepEquals(other.Content, content)
            );
            if (isAsShipped)
                continue;
            var proposal = new ProposedOverride(kind.Id, key, period.From ?? context.Today, period.To, content)
            {
                Basis = period.Basis,
                State = period.State,
            };
            yield return Validate(proposal, context);
        }
    }

    /// <summary>
    /// Fills in missing properties from the shipped content. A template's file holds only its text, so its name stays as shipped.
    /// </summary>
    private static JsonElement WithShippedDefaults(JsonElement written, JsonElement shipped)
    {
        if (written.ValueKind != JsonValueKind.Object || shipped.ValueKind != JsonValueKind.Object)
            return written;
        var merged = JsonObject.Create(shipped)!;
        foreach (var property in written.EnumerateObject())
            merged[property.Name] = JsonNode.Parse(property.Value.GetRawText());
        return JsonSerializer.SerializeToElement(merged);
    }

    private static ProposedOverride Validate(ProposedOverride proposal, OverrideContext context)
    {
        if (FindError(proposal, context) is { } fault)
            return proposal with { Fault = fault };
        var current = context
            .Layer.CurrentEntriesOf(proposal.Kind, proposal.Key)
            .FirstOrDefault(entry => entry.From == proposal.From);
        var isKnown = current is not null && IsSameEntry(current, proposal);
        return proposal with { IsKnown = isKnown, Replaces = isKnown ? null : current };
    }

    private static Text? FindError(ProposedOverride proposal, OverrideContext context)
    {
        if (OverrideKinds.Find(proposal.Kind) is not { } kind)
            return new Text(
                $"Phiên bản này không có loại nội dung “{proposal.Kind}”.",
                $"This version does not support the content type “{proposal.Kind}”."
            );
        if (proposal.To < proposal.From)
            return new Text("Ngày cuối ở trước ngày đầu.", "The end date cannot be before the start date.");
        if (proposal.Content is { } content)
            return kind.FindContentError(proposal.Key, content, context);
        return context.Find(kind, proposal.Key) is null ? new Text("Ở đây không có mục này.", "Item not found.") : null;
    }

    private static bool IsSameEntry(OverrideEntry entry, ProposedOverride proposal) =>
        entry.To == proposal.To
        && entry.Basis == proposal.Basis
        && entry.State == proposal.State
        && AreEqual(entry.Content, proposal.Content);

    private static bool AreEqual(JsonElement? a, JsonElement? b) =>
        a is { } element && b is { } other ? JsonElement.DeepEquals(element, other) : a is null && b is null;
}

/// <summary>An entry that importing a file would add.</summary>
public sealed record ProposedOverride(string Kind, string Key, DateOnly From, DateOnly? To, JsonElement? Content)
{
    public LegalBasis? Basis { get; init; }
    public Confidence State { get; init; } = Confidence.Assumed;
    public string Reason { get; init; } = "";

    /// <summary>Why it cannot be imported.</summary>
    public Text? Fault { get; init; }

    /// <summary>True if the same entry already exists here.</summary>
    public bool IsKnown { get; init; }

    /// <summary>The existing entry that has the same first day but differs.</summary>
    public OverrideEntry? Replaces { get; init; }
}
