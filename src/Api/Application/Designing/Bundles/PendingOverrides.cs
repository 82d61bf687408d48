using Procedures.Api.Application.Rules;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Overrides;

namespace Procedures.Api.Application.Designing.Bundles;

/// <summary>
/// The rule values, posts and templates of a bundle that wait in a draft. The draft is checked and simulated with them.
/// They replace the office's values in the commit that publishes the draft.
/// </summary>
internal sealed class PendingOverrides
{
    /// <summary>The property of the procedure that holds them.</summary>
    public const string Property = "overrides";

    private static readonly Text Unreadable = new(
        "Không đọc được các quy định kèm theo.",
        "The included rules cannot be read."
    );

    private readonly ReferenceData current;
    private readonly DateOnly today;

    public PendingOverrides(Definition draft, ReferenceData current, DateOnly today)
    {
        this.current = current;
        this.today = today;
        if (draft.Overrides is not { } file || IsPublished(draft.Id, file))
            return;
        if (
            OverrideFileReader.Read("bundle.json", file.GetRawText(), current, today, (_, _) => true, draft)
            is not { } lines
        )
        {
            Faults = [Unreadable];
            return;
        }
        Faults = [.. lines.Select(line => line.Fault).OfType<Text>()];
        var context = current.ContextOn(today);
        var changes = BundledOverride.AllOf(lines, context, Language.Vietnamese).SelectMany(item => item.Lines);
        Entries =
        [
            .. OverrideFileReader
                .EntriesOf(changes, current.Overrides)
                .Select(entry => WithReasonAndShippedValue(entry, ReasonOf(draft), context)),
        ];
    }

    public OverrideEntry[] Entries { get; } = [];

    public Text[] Faults { get; } = [];

    /// <summary>The reference data as it will be after the publication.</summary>
    public ReferenceData Applied => Entries.Length == 0 ? current : current.With(Entries);

    public IEnumerable<Text> Sentences => Entries.Select(SentenceOf);

    /// <summary>Returns the entries that restore what a publication has replaced. A later entry for the same day stays.</summary>
    public static OverrideEntry[] EntriesToUndo(Definition published, ReferenceData current, DateOnly today)
    {
        var overrides = current.Overrides;
        var entered = overrides.Entries.Where(entry => entry.Reason == ReasonOf(published)).ToArray();
        var layerBefore = OverrideSet.Empty.With(overrides.Entries.Except(entered));
        var context = current.ContextOn(today);
        var restored =
            from entry in entered
            where overrides.CurrentEntriesOf(entry.Kind, entry.Key).Any(active => active.Number == entry.Number)
            where
                OverridableItem.Find(OverrideKinds.Find(entry.Kind)!, entry.Key, current.Shipped, layerBefore)
                    is not null
            let earlier = layerBefore.Find(entry.Kind, entry.Key, entry.From)
                ?? entry with
                {
                    Content = null,
                    Basis = null,
                }
            select WithReasonAndShippedValue(
                earlier with
                {
                    From = entry.From,
                },
                $"Thu hồi công bố quy trình “{published.Name.Vi}”",
                context
            );
        return [.. restored.Select((entry, index) => entry with { Number = overrides.Last + 1 + index })];
    }

    /// <summary>The reason also identifies the entries of one publication.</summary>
    private static string ReasonOf(Definition version) =>
        $"Công bố cùng quy trình “{version.Name.Vi}”, phiên bản {version.Version}";

    private static OverrideEntry WithReasonAndShippedValue(
        OverrideEntry entry,
        string reason,
        OverrideContext context
    ) => entry with { Reason = reason, Over = context.Find(OverrideKinds.Find(entry.Kind)!, entry.Key)?.ShippedAsJson };

    /// <summary>A later draft inherits the file, and must not enter it again.</summary>
    private bool IsPublished(string procedure, JsonElement file) =>
        VersionInForce.Find(procedure, current)?.Overrides is { } published && JsonElement.DeepEquals(published, file);

    private Text SentenceOf(OverrideEntry entry)
    {
        var kind = OverrideKinds.Find(entry.Kind)!;
        var words = entry.Content is { } content
            ? kind.DescribeContent(entry.Key, content, current.ContextOn(today))
            : new("dùng lại bản gốc", "default");
        return new(
            $"{kind.Name.Vi}, cho mọi quy trình từ {entry.From.Print()}: {words.Vi}",
            $"{kind.Name.En}, for all procedures from {entry.From.Print()}: {words.En}"
        );
    }
}
