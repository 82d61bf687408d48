using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Figures;

namespace Procedures.Api.Application.Reports.Figures;

/// <summary>Exports the board as a workbook: each figure with its total, and with its value a year earlier.</summary>
[Singleton]
internal sealed class FigureBoardExport(FigureQueries figures) : IListExport
{
    public string Id => "figures";
    public Text RowNoun { get; } = new("chỉ số", "figures");
    public Text Name { get; } = new("bảng số liệu", "table of figures");

    public async ValueTask<ExportTable?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    )
    {
        var query = new FigureQuery(filter.Number("unit"), filter["period"], filter["by"]);
        if (await figures.BoardAsync(viewer, query, language, cancel) is not { } board)
            return null;
        return new(
            new(board.Unit.Name),
            [
                new(language.Say("Chỉ số", "Figure"), 38),
                new(language.Say("Cách tính", "What is counted"), 48),
                new(language.Say("Số lượng", "Number"), 14),
                new(language.Say("Trên tổng số", "Out of"), 14),
                new(language.Say("Tỷ lệ", "Percentage"), 12),
                new(language.Say("Cùng kỳ năm trước", "Previous year"), 18),
                new(language.Say("Nguồn", "Source"), 30),
            ],
            board
                .Lines.Concat(board.Kinds)
                .ToAsyncEnumerable()
                .Select<FigureLineView, SheetValue[]>(line =>
                    [
                        line.Name,
                        line.Counts,
                        line.N is { } n ? (SheetValue)(decimal?)n : line.Number,
                        (decimal?)line.Of,
                        line.Percent,
                        line.Before,
                        line.Source,
                    ]
                )
        )
        {
            Title = new($"Số liệu {board.Period}", $"Figures, {board.Period}"),
            Headline =
                board.On == viewer.Today
                    ? null
                    : language.Say($"Hết ngày {board.On.Print()}", $"At the end of {board.On.Print()}"),
        };
    }
}

/// <summary>The list behind a figure.</summary>
[Singleton]
internal sealed class FigureListExport(FigureLists lists) : IListExport
{
    public string Id => "figure-list";
    public Text RowNoun { get; } = new("dòng", "rows");

    public async ValueTask<ExportTable?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    )
    {
        Task<FigureListView?> PageAsync(string? cursor) =>
            lists.FindAsync(
                viewer,
                filter["figure"] ?? Figure.Members,
                filter.Number("unit"),
                filter["period"],
                filter.Flag("missing"),
                cursor,
                language,
                Paged.Size,
                cancel
            );
        if (await PageAsync(null) is not { } first)
            return null;
        var figure = Figure.Find(first.Figure)!;
        var head = first.Head;
        return new(
            new(first.Unit.Name),
            [
                new(head.Name, 40),
                new(head.Place, 48),
                .. head.Said is { } detailTitle ? [new SheetColumn(detailTitle, 24)] : Array.Empty<SheetColumn>(),
                .. head.On is { } dateTitle ? [new SheetColumn(dateTitle, 14)] : Array.Empty<SheetColumn>(),
            ],
            Paged
                .AllAsync<FigureRowView>(
                    async cursor =>
                        (cursor is null ? first : await PageAsync(cursor)) is { } page
                            ? new(page.Items, page.Next)
                            : null,
                    cancel
                )
                .Select<FigureRowView, SheetValue[]>(row =>
                    [
                        row.Name,
                        row.Place,
                        .. head.Said is null ? Array.Empty<SheetValue>() : [row.Said],
                        .. head.On is null ? Array.Empty<SheetValue>() : [row.On],
                    ]
                )
        )
        {
            Title = new($"{first.Name}, {first.Period}"),
            IsOfPeople = figure.IsOfPeople,
            Filters =
                first.ShowsMissing && first.Missing is not null
                    ? [new(figure.Missing.Vi.LowerFirst(), figure.Missing.En.LowerFirst())]
                    : [],
            CountAsync = _ =>
                Task.FromResult(first.ShowsMissing && first.Missing is { } missing ? missing : first.Count),
        };
    }
}
