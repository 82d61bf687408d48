using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.WorkItems.RowFiles;

/// <summary>Saves the rows of an open form as a workbook that <see cref="RowImport"/> reads again.</summary>
[Singleton]
public sealed class RowExport(CaseStore cases, ListExporter lists)
{
    private static readonly Text HeaderOnly = new(
        "Hồ sơ hạn chế: tệp chỉ có tên các cột.",
        "This case is restricted, so the file contains only the column headings."
    );

    /// <returns>the name of the file, or why there is none</returns>
    public async Task<Result<string>> WriteAsync(
        Viewer viewer,
        WorkItemKey key,
        FieldView repeat,
        Language language,
        Stream to
    )
    {
        if (await cases.WorkItemAsync(viewer.ForReads(), key.Case, key.Item) is not { } found)
            return Refusals.NotFound;
        var step = found.Case.Definition.Step(found.Item.Step);
        FieldView[] columns = [.. repeat.Fields!.Where(column => !column.IsComputed)];
        SheetColumn[] header = [.. columns.Select(column => new SheetColumn(column.Label, Width: 24))];
        // for restricted data only the headings are exported, and no audit entry is written
        if (found.State.Class.IsNeedToKnow() || step.Class.IsNeedToKnow())
        {
            using var empty = new SheetWriter(to, repeat.Label, header, HeaderOnly.In(language));
            return "mau.xlsx";
        }

        var rows = repeat.Value is { } value ? Value.From(value).Items.OfType<ObjectValue>() : [];
        var cells = rows.Select(row => columns.Select(column => CellOf(column, row.Json, language)).ToArray());
        var export = new ExportTable(new(found.State.Number), header, cells.ToAsyncEnumerable())
        {
            Title = new(repeat.Label),
            IsOfPeople = repeat.Private || columns.Any(column => column.Private || column.Type == FieldType.Member),
        };
        return await lists.WriteAsync(
            viewer,
            new FormRows(export),
            export,
            step.Label.Vi,
            language,
            to,
            CancellationToken.None
        );
    }

    private static SheetValue CellOf(FieldView column, JsonElement row, Language language)
    {
        if (FieldViews.GetValue(row, column.Id) is not { } cell)
            return default;
        if (column.IsNumeric && FormReader.NumberOf(cell) is { } number)
            return (decimal?)number;
        if (column.Type == FieldType.Date && Value.From(cell).Day is { } day)
            return (DateOnly?)day;
        return CellWords.Describe(column, cell, language);
    }

    private sealed class FormRows(ExportTable export) : IListExport
    {
        public string Id => "form-rows";
        public Text RowNoun => new("dòng", "rows");
        public Text Name => new("danh sách trong biểu mẫu", "list from a form");

        public ValueTask<ExportTable?> OpenAsync(
            Viewer viewer,
            ListFilter filter,
            Language language,
            CancellationToken cancel
        ) => new(export);
    }
}
