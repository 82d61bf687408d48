using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Reports;
using Procedures.Api.Storage.Reports.Leading;

namespace Procedures.Api.Application.Reports;

/// <summary>Sums up saved views in a few lines each, for the dashboard and the weekly brief.</summary>
[Singleton]
public sealed class ViewSummaries(SavedViews saved, ReportSelector selector, ReportIndexer indexer)
{
    private const int MaxGroups = 10;
    private const int MaxReasons = 3;

    public Task<ImmutableArray<BriefLine>> OnDashboardAsync(
        Viewer viewer,
        Language language,
        CancellationToken cancel
    ) => SummarizeAsync(viewer, view => view.OnDashboard, waitsForAll: false, language, cancel);

    /// <param name="isForEmail">an email cannot be reloaded, so it waits until every case is counted</param>
    public Task<ImmutableArray<BriefLine>> InBriefAsync(Viewer viewer, bool isForEmail, Language language) =>
        SummarizeAsync(viewer, view => view.InBrief, waitsForAll: isForEmail, language, CancellationToken.None);

    private async Task<ImmutableArray<BriefLine>> SummarizeAsync(
        Viewer viewer,
        Func<SavedViewView, bool> isWanted,
        bool waitsForAll,
        Language language,
        CancellationToken cancel
    )
    {
        var lines = ImmutableArray.CreateBuilder<BriefLine>();
        foreach (var view in (await saved.ListAsync(viewer, cancel)).Where(isWanted))
        {
            if (waitsForAll)
                await indexer.CatchUpAsync(cancel);
            var (selection, refusal) = await selector.SelectAsync(
                viewer,
                saved.QueryOf(view, viewer),
                language,
                cancel
            );
            var (state, notes) = selection is null
                ? (language.Say("Không tính được", "Not available"), [refusal!.Sentence.In(language)])
                : SummaryOf(selection);
            var button = language.Say("Xem", "View");
            lines.Add(new(view.Name, string.Join('\n', notes), state, button, view.Address, IsPressing: false));
        }
        return lines.ToImmutable();
    }

    private static (string State, string[] Notes) SummaryOf(ReportSelection selection)
    {
        var language = selection.Context.Language;
        string[] scope = [selection.Name, selection.Scope, .. selection.Filters.Select(filter => filter.Words)];
        var head = string.Join(" · ", scope);
        if (selection.Query.View == ReportQuery.CasesView)
            return (LineOf(CaseGroups.TotalOf(selection), selection), [head, .. GroupLines(selection)]);

        var waits = StepStatistics.Build(selection);
        var running =
            StatisticsWords.FormatCaseCount(waits.Whole.Running, language)
            + language.Say(" đang xử lý", " in progress");
        return (running, [head, .. WaitLines(waits, language)]);
    }

    private static IEnumerable<string> GroupLines(ReportSelection selection)
    {
        var groups = selection.Query.ListsCases ? [] : CaseGroups.Build(selection);
        // months are in calendar order, and the latest matter most
        var shown = selection.Query.Group == ReportColumns.Month ? groups.TakeLast(MaxGroups) : groups.Take(MaxGroups);
        foreach (var group in shown)
            yield return LineOf(group, selection);
        var more = groups.Length - MaxGroups;
        if (more > 0)
            yield return selection.Context.Say($"Còn {more} dòng nữa.", $"Plus {Plural.Format(more, "more row")}.");
    }

    private static string LineOf(CaseGroupView group, ReportSelection selection)
    {
        var language = selection.Context.Language;
        var sums =
            from column in CaseGroups.ColumnsOf(selection)
            let sum = @group.Sums[column.Id]
            where sum is not null
            select $"{column.Label.LowerFirst()} {column.Print(sum.Value, language)}";
        return $"{group.Name}: {string.Join(", ", sums.Prepend(StatisticsWords.FormatCaseCount(group.Cases, language)))}";
    }

    private static IEnumerable<string> WaitLines(StepStatisticsView waits, Language language)
    {
        if (waits.Bottleneck is { } slowest)
            yield return $"{StatisticsWords.BottleneckHeadline(slowest, language)}: {StatisticsWords.BottleneckDetail(slowest, language)}";
        if (waits.Returns.Count == 0)
            yield break;
        var returned = $"{language.Number(waits.Whole.Returned)}/{language.Number(waits.Cases)}";
        yield return language.Say(
            $"{returned} hồ sơ từng bị trả lại. Lý do hay gặp:",
            $"{returned} cases were returned. Frequent reasons:"
        );
        var reasons = waits.Returns.SelectMany(step => step.Reasons).OrderByDescending(reason => reason.Count);
        foreach (var reason in reasons.Take(MaxReasons))
            yield return $"{language.Number(reason.Count)} × {reason.Words}";
    }
}
