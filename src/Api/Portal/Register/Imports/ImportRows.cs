using Procedures.Api.Application.Register.Imports;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Portal.Register.Imports;

/// <summary>
/// The rows that an import's page shows: the first few of each important state, or all rows of one state, page by page.
/// </summary>
/// <param name="Only">the state that was asked for</param>
/// <param name="Chosen">the rows for which a choice has already been made</param>
public sealed record ImportRows(
    string? Only,
    Page<ImportRowView> Conflicts,
    Page<ImportRowView> Changed,
    Page<ImportRowView> New,
    Page<ImportRowView> Errors,
    Page<ImportRowView> Missing,
    Page<ImportRowView> Listed,
    IReadOnlyList<ImportRowView> Chosen,
    IReadOnlyList<ImportEffectView> Cells,
    int AllCells
)
{
    private const int PreviewSize = 10;
    private static readonly Page<ImportRowView> EmptyPage = new([], null);

    public static readonly ImportRows None = new(
        Only: null,
        Conflicts: EmptyPage,
        Changed: EmptyPage,
        New: EmptyPage,
        Errors: EmptyPage,
        Missing: EmptyPage,
        Listed: EmptyPage,
        Chosen: [],
        Cells: [],
        AllCells: 0
    );

    public static async Task<ImportRows> LoadAsync(
        ImportQueries queries,
        Viewer viewer,
        ImportView import,
        string? state,
        string? cursor,
        Language language
    )
    {
        if (RowStates.Find(state) is not null)
            return None with
            {
                Only = state,
                Listed = (await queries.RowsAsync(viewer, import.Number, state, cursor, language))!,
            };
        async Task<Page<ImportRowView>> LoadPageAsync(RowState rowState, int size = PreviewSize) =>
            import.Counts.Count(rowState) == 0
                ? EmptyPage
                : (await queries.RowsAsync(viewer, import.Number, rowState.Id(), null, language, size))!;
        var (cells, cellCount) = await queries.EffectsAsync(viewer, import.Number, language);
        return new(
            null,
            await LoadPageAsync(RowState.Conflict, size: 50),
            await LoadPageAsync(RowState.Changed),
            await LoadPageAsync(RowState.New, size: 5),
            await LoadPageAsync(RowState.Error),
            await LoadPageAsync(RowState.Missing),
            EmptyPage,
            await queries.ChosenAsync(viewer, import.Number, language),
            cells,
            cellCount
        );
    }
}
