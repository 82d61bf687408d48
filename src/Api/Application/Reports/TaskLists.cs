using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Reports;

namespace Procedures.Api.Application.Reports;

/// <summary>Which tasks of a report are listed.</summary>
/// <param name="By">see <see cref="StepStatistics.ByStep"/>; null lists all tasks</param>
/// <param name="Only">see <see cref="TaskLists.Open"/></param>
public sealed record TaskListQuery(string? By, string? Key, string? Only, int Start);

/// <param name="Days">how long the task took or has waited, as display text</param>
public sealed record TaskLineView(CaseSummary Case, string StepName, string Unit, DateOnly OpenedOn, string Days)
{
    public bool IsLate { get; init; }

    public string? ReturnReason { get; init; }
}

/// <param name="UnitAddress">for the tasks of a unit, the report of that unit alone</param>
public sealed record TaskListView(string Title, int Count, IReadOnlyList<TaskLineView> Lines, string? UnitAddress);

/// <summary>Lists the tasks behind a number of the view "Where they wait", the longest first.</summary>
[Singleton]
public sealed class TaskLists(ReportStore store)
{
    public const int PageSize = 50;
    public const string Open = "open";
    public const string Late = "late";
    public const string Returned = "returned";

    private sealed record ListedTask(ReportedCase Case, StepTime Time, TaskDays Days);

    public async Task<TaskListView> GetAsync(ReportSelection selection, TaskListQuery query, CancellationToken cancel)
    {
        QueryValues.OneOf("by", query.By, StepStatistics.ByStep, StepStatistics.ByUnit, StepStatistics.ByMonth);
        QueryValues.OneOf("only", query.Only, Open, Late, Returned);
        var context = selection.Context;
        var calendar = new TaskCalendar(context.Calendars.Province, context.Today);
        ListedTask[] tasks =
        [
            .. from @case in CaseTables.NewestFirst(selection)
            from task in @case.Tasks
            where IsWanted(task, query.Only, context.Today)
            where query.Key is null || KeyOf(@case, task) == query.Key
            select new ListedTask(@case, task, calendar.CountDays(task)),
        ];
        ListedTask[] page = [.. tasks.OrderByDescending(task => task.Days.Total).Skip(query.Start).Take(PageSize)];
        var summaries = await store.SummariesAsync(page.Select(task => task.Case.Id), cancel);
        var lines = page.Where(task => summaries.ContainsKey(task.Case.Id)).Select(LineOf);
        if (query.Key is null || tasks is not [var first, ..])
            return new(selection.Name, tasks.Length, [.. lines], UnitAddress: null);

        var unit = selection.GroupOf(first.Case.Organisation);
        var title = query.By switch
        {
            StepStatistics.ByUnit => selection.NameOf(unit),
            StepStatistics.ByMonth => ReportColumns.MonthName(query.Key),
            _ => selection.Names.StepName(query.Key),
        };
        var unitAddress = query.By == StepStatistics.ByUnit ? selection.Narrowed(unit).Address : null;
        return new(title, tasks.Length, [.. lines], unitAddress);

        string KeyOf(ReportedCase @case, StepTime task) =>
            query.By switch
            {
                StepStatistics.ByUnit => selection.GroupOf(@case.Organisation).Unit.ToString(),
                StepStatistics.ByMonth => ReportColumns.MonthId(ReportColumns.MonthNumberOf(task.OpenedOn)),
                _ => task.Step,
            };

        TaskLineView LineOf(ListedTask task) =>
            new(
                summaries[task.Case.Id] with
                {
                    SubjectName = context.CaseName(summaries[task.Case.Id]),
                },
                selection.Names.StepName(task.Time.Step),
                context.Organisation(task.Case.Organisation).Label,
                task.Time.OpenedOn,
                DescribeDays(task, context)
            )
            {
                IsLate = task.Time.IsLateOn(context.Today),
                ReturnReason = task.Time.Return is { } sentBack
                    ? StatisticsWords.ReasonOf(task.Time.Step, sentBack, selection)
                    : null,
            };
    }

    private static bool IsWanted(StepTime task, string? only, DateOnly today) =>
        only switch
        {
            Open => task.DoneOn is null,
            Late => task.IsLateOn(today),
            Returned => task.Return is not null,
            _ => true,
        };

    private static string DescribeDays(ListedTask task, ViewContext context)
    {
        var days = task.Days.Total;
        if (task.Time.Return is not null)
            return context.Say(
                $"Trả lại sau {days} ngày làm việc",
                $"Returned after {Plural.Format(days, "working day")}"
            );
        return task.Time.DoneOn is null
            ? context.Say($"Đang chờ {days} ngày làm việc", $"Open for {Plural.Format(days, "working day")}")
            : context.Say($"Xong sau {days} ngày làm việc", $"Done after {Plural.Format(days, "working day")}");
    }
}
