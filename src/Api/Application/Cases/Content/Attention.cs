using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Cases.Content;

/// <summary>Collects what a reader should see first: remarks, returns, corrections, and answers that were not plain agreement.</summary>
internal static class Attention
{
    public static IReadOnlyList<AttentionView> List(RecordedContent recorded, FieldWords words, ViewContext context)
    {
        var opinions = Opinion
            .ListInCase(recorded, words, context)
            .Where(opinion => opinion.IsComment || !opinion.Agrees && opinion.Step?.Last.IsOnMainPath != false)
            .Select(opinion => new AttentionView(
                opinion.Verdict is null ? opinion.By : $"{opinion.By} – {opinion.Verdict}",
                opinion.Words,
                opinion.Step?.Last.On ?? opinion.Entry.At.Day,
                opinion.Step?.Id
            ))
            .DistinctBy(item => (item.Words, item.Quote));
        return
        [
            .. opinions
                .Concat(recorded.Steps.Select(step => DescribeCorrection(step, words, context)).OfType<AttentionView>())
                .OrderByDescending(item => item.On),
        ];
    }

    private static AttentionView? DescribeCorrection(RecordedStep step, FieldWords words, ViewContext context)
    {
        if (step.Submissions is not [.., var before, var last])
            return null;
        var changed = last
            .Fields.Where(field =>
                field.Id != last.Node?.EventDate
                && words.Format(field, before.Data, before) is { Length: > 0 } old
                && old != words.Format(field, last.Data, last)
            )
            .Select(field => context.Say(field.Label))
            .ToArray();
        var name = last.StepName(context);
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
