using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;

namespace Procedures.Api.Application.Shared.Exports;

/// <summary>
/// A list that people export as a workbook. It has all rows of its page, with the same filters and order. Each list decides who may export
/// it and what its rows contain. The layout, the question asked before an export and the audit log entry are the same for all: see
/// <see cref="ListExporter"/>.
/// </summary>
public interface IListExport
{
    /// <summary>The id in URLs and in the audit log, such as "cases". It must never change.</summary>
    string Id { get; }

    /// <summary>The noun for its rows, as used after a number: "hồ sơ".</summary>
    Text RowNoun { get; }

    /// <summary>The list's name, as used inside a sentence.</summary>
    Text Name => new($"danh sách {RowNoun.Vi}", $"list of {RowNoun.En}");

    /// <summary>Opens the list. Returns null if the viewer may not export it.</summary>
    /// <exception cref="Storage.Database.RefusedQueryException">a parameter is wrong, or the figures must wait</exception>
    /// <param name="viewer">sees no restricted data: <see cref="Viewer.HidesRestricted"/></param>
    ValueTask<ExportTable?> OpenAsync(Viewer viewer, ListFilter filter, Language language, CancellationToken cancel);
}

/// <summary>A list that somebody is about to export. Its rows are read while they are written.</summary>
/// <param name="Owner">the list's organisation or owner, also used in the file name: "Đảng bộ xã A"; null: the whole installation</param>
/// <param name="Rows">in the page's order; the same array may be reused, because each row is written before the next is read</param>
public sealed record ExportTable(Text? Owner, IReadOnlyList<SheetColumn> Columns, IAsyncEnumerable<SheetValue[]> Rows)
{
    /// <summary>The heading, if it differs from the list's name.</summary>
    public Text? Title { get; init; }

    /// <summary>A one-sentence summary of its figures.</summary>
    public string? Headline { get; init; }

    /// <summary>Its filters, in words: "diện dự bị", "tìm “mai”".</summary>
    public IReadOnlyList<Text> Filters { get; init; } = [];

    /// <summary>Its rows are people. Exporting many of them requires a stated purpose.</summary>
    public bool IsOfPeople { get; init; }

    /// <summary>The file can be imported again. The import understands only Vietnamese, so the file is written in Vietnamese.</summary>
    public bool IsImportable { get; init; }

    /// <summary>Counts the rows, if that is faster than reading them.</summary>
    public Func<CancellationToken, Task<int>>? CountAsync { get; init; }
}
