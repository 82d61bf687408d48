using Procedures.Api.Application.Viewing;

namespace Procedures.Api.Application.Cases.Content;

/// <summary>Collects what a reader should see first: remarks, returns, corrections, and answers that were not plain agreement.</summary>
internal static class Attention
{
    public static IReadOnlyList<AttentionView> Of(Recorded recorded, FieldWords words, ViewContext context)
    {
        var said = Saying
            .In(recorded, words, context)
            .Where(saying => saying.Own || !saying.Agrees && saying.Step?.Last.Straight != false)
            .Select(saying => new AttentionView(
                saying.Verdict is null ? saying.By : $"{saying.By} – {saying.Verdict}",
                saying.Words,
                saying.Entry.At.Day,
                saying.Step?.Id
            ))
            .DistinctBy(item => (item.Words, item.Quote));
        return
        [
            .. said.Concat(recorded.Steps.Select(step => Corrected(step, words, context)).OfType<AttentionView>())
                .OrderByDescending(item => item.On),
        ];
    }

    private static AttentionView? Corrected(RecordedStep step, FieldWords words, ViewContext context)
    {
        if (step.Rounds is not [.., var before, var last])
            return null;
        var changed = last
            .Fields.Where(field =>
                field.Id != last.Node?.EventDate
                && words.Of(field, before.Data, before) is { Length: > 0 } old
                && old != words.Of(field, last.Data, last)
            )
            .Select(field => context.Say(field.Label))
            .ToArray();
        var name = Words.Step(last.Step, last.Drawn, context).Name;
        return changed.Length == 0
            ? null
            : new AttentionView(
                context.Say(
                    $"{name}: đã sửa {string.Join(", ", changed)}",
                    $"{name}: corrected {string.Join(", ", changed)}"
                ),
                null,
                last.Entry.At.Day,
                step.Id
            );
    }
}
