using System.Runtime.CompilerServices;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Api.Storage.Reports;
using Procedures.Running;

namespace Procedures.Api.Application.Reports;

/// <summary>The view "Cases" of a report, as a workbook.</summary>
[Singleton]
internal sealed class ReportExport(ReportSelector selector, CaseTables tables) : IListExport
{
    public string Id => "report";

    public Text RowNoun { get; } = new("dòng", "rows");

    public Text Name { get; } = new("báo cáo theo quy trình", "report on a procedure");

    public async ValueTask<ExportTable?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    )
    {
        var query = ReportQuery.Read(filter) with { View = ReportQuery.CasesView };
        if (await selector.SelectForExportAsync(viewer, query, language, cancel) is not { } selection)
            return null;
        var table = query.ListsCases ? ListOf(selection, cancel) : GroupsOf(selection);
        return table with
        {
            Title = selection.Shown.Name,
            Filters = [.. selection.Filters.Select(applied => new Text(applied.Words))],
        };
    }

    private static ExportTable GroupsOf(ReportSelection selection)
    {
        var context = selection.Context;
        CaseGroupView[] groups = [.. CaseGroups.Build(selection), CaseGroups.TotalOf(selection)];
        return new(
            new(selection.Scope),
            [
                new(StatisticsWords.GroupName(selection.Find(selection.Query.Group)!, context.Language), 40),
                new(context.Say("Số hồ sơ", "Cases"), 12),
                .. CaseGroups.ColumnsOf(selection).Select(column => new SheetColumn(column.Label)),
                new(context.Say(StatisticsWords.MedianDays), 14),
            ],
            groups.Select(RowOf).ToAsyncEnumerable()
        );
    }

    private static SheetValue[] RowOf(CaseGroupView group) =>
        [group.Name, group.Cases, .. group.Sums.Values.Select(sum => (SheetValue)sum), group.MedianDays];

    private ExportTable ListOf(ReportSelection selection, CancellationToken cancel)
    {
        var context = selection.Context;
        var columns = CaseTables.ColumnsOf(selection);
        var hasPersonalValues = columns.Any(column => column.Step is not null || column.Id == ReportColumns.Age);
        return new(
            new(selection.Scope),
            [
                new(context.Say("Số", "Number"), 16),
                new(context.Say("Hồ sơ", "Case"), 30),
                .. columns.Select(column => new SheetColumn(column.Label, column.Id == ReportColumns.Unit ? 36 : 18)),
            ],
            RowsAsync(selection, columns, cancel)
        )
        {
            IsOfPeople = hasPersonalValues && selection.Shown.SubjectKind != Subject.OrganisationKind,
            CountAsync = _ => Task.FromResult(selection.Count),
        };
    }

    private async IAsyncEnumerable<SheetValue[]> RowsAsync(
        ReportSelection selection,
        ReportColumn[] columns,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        foreach (var batch in CaseTables.NewestFirst(selection).Chunk(Paged.Size))
        foreach (var line in await tables.LinesAsync(batch, columns, selection.Context, cancel))
            yield return [line.Number, line.Name, .. columns.Select(column => CellOf(line, column))];
    }

    private static SheetValue CellOf(CaseLineView line, ReportColumn column) =>
        column.Type switch
        {
            ReportType.Number => (SheetValue)line.Values[column.Id]?.GetDecimal(),
            ReportType.Date => (SheetValue)Dates.ParseIsoOrNull(line.Values[column.Id]?.GetString()),
            _ => (SheetValue)line.Words[column.Id],
        };
}
