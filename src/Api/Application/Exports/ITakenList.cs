using Procedures.Api.Application.Viewing;
using Procedures.Api.OfficeFiles.Excel;

namespace Procedures.Api.Application.Exports;

/// <summary>
/// A list that people take as a workbook: what its page shows as it is filtered, in its order, with all its pages. Each says who may have it and what its lines tell;
/// how a workbook looks, what is asked before and what the protocol notes is the same for all: <see cref="TakenLists"/>.
/// </summary>
public interface ITakenList
{
    /// <summary>In addresses and in the protocol, for good: "cases".</summary>
    string Id { get; }

    /// <summary>What its lines are, after a number: "hồ sơ".</summary>
    Text Lines { get; }

    /// <summary>What it is, within a sentence.</summary>
    Text Name => new($"danh sách {Lines.Vi}", $"list of {Lines.En}");

    /// <summary>Null: there is no such list for him.</summary>
    /// <param name="viewer">he is shown only what no circle keeps to itself: <see cref="Viewer.IsOpenOnly"/></param>
    ValueTask<TakenList?> OpenAsync(Viewer viewer, ListFilter filter, Language language, CancellationToken cancel);
}

/// <summary>A list that somebody is about to take. Its lines are read when they are written.</summary>
/// <param name="Of">whose it is: "Đảng bộ xã A"; null: of the whole installation. It names the file, too</param>
/// <param name="Rows">in the order of its page; a line may be the same array again, and is written before the next one is asked for</param>
public sealed record TakenList(Text? Of, IReadOnlyList<SheetColumn> Columns, IAsyncEnumerable<SheetValue[]> Rows)
{
    /// <summary>What stands above it, where that is more than the list's name.</summary>
    public Text? Title { get; init; }

    /// <summary>What its figures come to, in one sentence.</summary>
    public string? Headline { get; init; }

    /// <summary>What it is narrowed to, in words: "diện dự bị", "tìm “mai”".</summary>
    public IReadOnlyList<Text> Narrowed { get; init; } = [];

    /// <summary>Its lines are people: many of them are given out for a purpose only.</summary>
    public bool IsOfPeople { get; init; }

    /// <summary>Lists drop it back in, and know its words in Vietnamese alone.</summary>
    public bool IsReadAgain { get; init; }

    /// <summary>How many lines it has, where that is told sooner than they are read.</summary>
    public Func<CancellationToken, Task<int>>? CountAsync { get; init; }
}
