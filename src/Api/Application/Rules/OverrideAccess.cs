using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Rules;
using Procedures.Guarding;
using Procedures.Overrides;

namespace Procedures.Api.Application.Rules;

/// <summary>Describes the changes of rules, competence, posts and templates that need a second person.</summary>
internal static class OverrideAccess
{
    /// <summary>Returns null if no entry widens anybody's access or changes a vote.</summary>
    public static AccessChange? ChangeOf(
        IReadOnlyList<OverrideEntry> entries,
        ReferenceData referenceData,
        DateOnly today
    )
    {
        var before = referenceData.ContextOn(today);
        var after = referenceData
            .With(entries.Select((entry, index) => entry with { Number = referenceData.Overrides.Last + 1 + index }))
            .ContextOn(today);
        var overrides = new GuardedOverrides(before, after, [.. referenceData.Definitions.All]);
        var guarded = entries.Where(entry =>
            overrides.CanWidenAccess(entry) || GuardedVotes.AreChangedBy(entry, before, after)
        );
        var lines = guarded.SelectMany(entry => DescribeEntry(entry, before, after)).ToArray();
        return lines.Length == 0
            ? null
            : new(
                entries.Any(overrides.CanWidenAccess)
                    ? new("Sửa quy định về hồ sơ hạn chế", "Change rules for restricted cases")
                    : new("Sửa quy định về biểu quyết, thẩm quyền", "Change rules for votes or competence"),
                [.. lines],
                referenceData.Directory.Root,
                []
            );
    }

    private static IEnumerable<Text> DescribeEntry(OverrideEntry entry, OverrideContext before, OverrideContext after)
    {
        var kind = OverrideKinds.Find(entry.Kind)!;
        var oldContent = before.Find(kind, entry.Key)?.PeriodToShow(entry.From).Content;
        var newContent = after.Find(kind, entry.Key)!.PeriodToShow(entry.From).Content;
        yield return Labelled(kind.Name, kind.NameOf(entry.Key, newContent));
        if (kind.LongText(newContent) is { } text)
        {
            var oldLines = oldContent is null ? [] : kind.LongText(oldContent.Value)!.Split('\n');
            foreach (var line in oldLines.Except(text.Split('\n')))
                yield return Labelled(new("Bỏ dòng", "Row removed"), new(line));
            foreach (var line in text.Split('\n').Except(oldLines))
                yield return Labelled(new("Thêm dòng", "Row added"), new(line));
        }
        else
        {
            if (oldContent is not null)
                yield return Labelled(
                    new("Hiện nay", "Current"),
                    kind.DescribeContent(entry.Key, oldContent.Value, before)
                );
            yield return Labelled(new("Nội dung mới", "New"), kind.DescribeContent(entry.Key, newContent, after));
        }
        yield return RequestLines.From(entry.From);
        yield return RequestLines.Because(entry.Reason);
    }

    private static Text Labelled(Text label, Text text) => new($"{label.Vi}: {text.Vi}", $"{label.En}: {text.En}");
}
