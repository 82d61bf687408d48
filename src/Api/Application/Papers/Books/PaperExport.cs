using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Papers;

namespace Procedures.Api.Application.Papers.Books;

/// <summary>A book of issued papers as a workbook, the latest number first.</summary>
[Singleton]
internal sealed class PaperExport(PaperRegisterQueries papers, ViewContexts views) : IListExport
{
    public string Id => "papers";
    public Text RowNoun { get; } = new("văn bản", "papers");

    public async ValueTask<ExportTable?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    )
    {
        var query = new PaperQuery(
            filter.Number("organisation"),
            filter["series"],
            filter.Number("book"),
            filter["state"],
            filter[ListFilter.SearchParameter],
            filter.Date("from"),
            filter.Date("to")
        );
        if (await papers.PageAsync(viewer, query, null, 1, language, cancel) is not { } book)
            return null;
        var context = views.Context(viewer, language);
        return new(
            new(book.Issuer.Name),
            [
                new(context.Say("Số, ký hiệu", "Number"), 16),
                new(context.Say("Ngày", "Date"), 12),
                new(context.Say("Loại", "Type"), 16),
                new(context.Say("Trích yếu", "Subject"), 50),
                new(context.Say("Người ký", "Signed by"), 24),
                new(context.Say("Nơi nhận", "Sent to"), 36),
                new(context.Say("Hồ sơ", "Case"), 16),
                new(context.Say("Nơi lưu bản chính", "Location of original"), 24),
                new(context.Say("Tình trạng", "Status"), 16),
                new(context.Say("Ghi chú", "Notes"), 40),
            ],
            papers
                .AllAsync(viewer, query, descending: true, language, cancel)
                .Where(line => !line.IsRestricted)
                .Select<PaperLineView, SheetValue[]>(line =>
                    [
                        line.Written,
                        line.Date,
                        line.Kind,
                        line.About,
                        line.Signer,
                        line.Recipients,
                        line.Case?.Number,
                        line.KeptAt,
                        line.StateWords,
                        string.Join(" ", new[] { line.Note, line.Remark }.OfType<string>()),
                    ]
                )
        )
        {
            Title = new("Sổ văn bản đi", "Paper register"),
            Filters =
            [
                new(book.Book.Name),
                .. EnumIds.ParseOrNull<PaperState>(query.State) is { } state
                    ? [PaperStates.NameOf(state)]
                    : Array.Empty<Text>(),
                .. filter.SearchLabels,
                .. query.From is { } first
                    ? [new Text($"từ {first.Print()}", $"from {first.Print()}")]
                    : Array.Empty<Text>(),
                .. query.To is { } last ? [new Text($"đến {last.Print()}", $"to {last.Print()}")] : Array.Empty<Text>(),
            ],
        };
    }
}
