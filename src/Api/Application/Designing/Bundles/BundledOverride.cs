using Procedures.Api.Application.Rules;
using Procedures.Overrides;

namespace Procedures.Api.Application.Designing.Bundles;

/// <summary>One template, rule or post of a bundle.</summary>
/// <param name="Lines">the overrides that importing it would add</param>
internal sealed record BundledOverride(BundleItemView View, IReadOnlyList<ProposedOverride> Lines)
{
    public static string IdOf(ProposedOverride line) => $"{line.Kind}/{line.Key}";

    public static IEnumerable<BundledOverride> AllOf(
        IEnumerable<ProposedOverride> lines,
        OverrideContext context,
        Language language
    ) => lines.OrderBy(line => line.From).GroupBy(IdOf).Select(item => From([.. item], context, language));

    /// <param name="lines">all lines about the item, sorted by start date</param>
    private static BundledOverride From(ProposedOverride[] lines, OverrideContext context, Language language)
    {
        var first = lines[0];
        var kind = OverrideKinds.Find(first.Kind);
        var revision = string.Join(
            ',',
            context.Layer.CurrentEntriesOf(first.Kind, first.Key).Select(entry => entry.Number)
        );
        var view = new BundleItemView(IdOf(first), kind?.Name.In(language) ?? first.Kind, first.Key, revision)
        {
            Fault = lines.FirstOrDefault(line => line.Fault is not null)?.Fault?.In(language),
        };
        if (kind is null || view.Fault is not null)
            return new(view, []);

        // A province's value has its own key, but it replaces the country's value.
        var existing = context.Find(kind, first.Key) ?? context.Find(kind, kind.DeadlineRuleOf(first.Key) ?? first.Key);
        var localContent = existing?.PeriodToShow(context.Today).Content;
        var changes = existing is null ? [.. lines] : ChangesOf(lines, kind, context);
        var latestContent = lines.LastOrDefault(line => line.Content is not null)?.Content ?? localContent;
        view = view with
        {
            Name = latestContent is null ? first.Key : kind.NameOf(first.Key, latestContent.Value).In(language),
            Exists = existing is not null,
            Same = changes.Count == 0,
            Here = localContent is null ? null : Describe(localContent),
            InFile = [.. changes.Select(line => $"{Describe(line.Content)} ({Period(line).In(language)})")],
        };
        return new(view, changes);

        string Describe(JsonElement? content) =>
            (
                content is { } value
                    ? kind.DescribeContent(first.Key, value, context)
                    : new Text("Dùng lại bản gốc", "Default")
            ).In(language);
    }

    /// <summary>
    /// A rule keeps the dates of its legal basis. A template changes from today, so earlier papers print as before.
    /// The file's content also starts today where a later entry of this office would hide it.
    /// </summary>
    private static List<ProposedOverride> ChangesOf(
        ProposedOverride[] lines,
        OverrideKind kind,
        OverrideContext context
    )
    {
        var today = context.Today;
        var changes = lines.Where(line => !line.IsKnown && (kind.HasBasis || line.From > today)).ToList();
        if (
            lines.LastOrDefault(line => line.From <= today && !(line.To < today)) is not { Content: { } wanted } current
        )
            return changes;
        var after = context.Layer.With(OverrideFileReader.EntriesOf(changes, context.Layer));
        if (
            after.Find(current.Kind, current.Key, today)?.Content is not { } inForce
            || !JsonElement.DeepEquals(inForce, wanted)
        )
            changes.Add(current with { From = today });
        return changes;
    }

    private static Text Period(ProposedOverride line)
    {
        var from = line.From.Print();
        return line.To is { } to
            ? new($"từ {from} đến {to.Print()}", $"from {from} to {to.Print()}")
            : new($"từ {from}", $"from {from}");
    }
}
