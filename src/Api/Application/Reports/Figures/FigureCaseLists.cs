using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Figures;
using Procedures.Running;

namespace Procedures.Api.Application.Reports.Figures;

/// <summary>The cases behind a number of the board, the earliest day first.</summary>
[Singleton]
public sealed class FigureCaseLists(FigureCaseStore cases)
{
    /// <param name="view">the list's view, still without its lines</param>
    /// <returns>null if nothing is known about that period</returns>
    public async Task<FigureListView?> FindAsync(
        FigureListView view,
        OrganisationId unit,
        FigurePeriod period,
        string? cursor,
        int size,
        ViewContext context,
        CancellationToken cancel
    )
    {
        var path = context.Organisations.PathPrefixAt(unit, context.Today);
        var byFigure = await cases.ListAsync(path, period, context.Today, view.Figure, cancel);
        if (!byFigure.TryGetValue(view.Figure, out var all))
            return null;
        // Each circulated resolution has its own count of members, and is always listed.
        var hasOwnCounts = view.Figure == Figure.Informed;
        var hasMissing = view.Figure is not (Figure.Informed or Figure.LateTransfers);
        var counted = hasOwnCounts ? all.Count : all.Count(IsCounted);
        var rows = (hasMissing ? all.Where(row => IsCounted(row) != view.ShowsMissing) : all)
            .OrderBy(KeyOf)
            .AsEnumerable();
        if (
            Cursor.Read(cursor, 3) is [var day, var organisation, var id]
            && int.TryParse(day, CultureInfo.InvariantCulture, out var afterDay)
            && int.TryParse(organisation, CultureInfo.InvariantCulture, out var afterUnit)
            && Guid.TryParse(id, out var afterCase)
        )
            rows = rows.SkipWhile(row => KeyOf(row).CompareTo((afterDay, afterUnit, afterCase)) <= 0);
        var page = rows.Take(size + 1).ToArray();
        var names = await cases.NamesAsync(page.Select(row => row.Case).OfType<CaseId>(), cancel);
        return view with
        {
            Head = HeadOf(view.Figure, context),
            Count = counted,
            Missing = hasMissing ? all.Count - counted : null,
            Sum = hasOwnCounts ? context.Say(FigureCaseStore.NumberOf(view.Figure, all).Words) : null,
            Next =
                page.Length > size && KeyOf(page[size - 1]) is var (lastDay, lastUnit, key)
                    ? Cursor.Write(lastDay, lastUnit, key)
                    : null,
            Items = [.. page.Take(size).Select(row => ToRowView(row, hasOwnCounts, unit, names, context))],
        };
    }

    private static bool IsCounted(FigureCase row) => row.Counts.N > 0;

    private static (int Day, int Organisation, Guid Case) KeyOf(FigureCase row) =>
        (row.On?.DayNumber ?? 0, row.Organisation.Value, row.Case?.Value ?? Guid.Empty);

    private static FigureRowView ToRowView(
        FigureCase row,
        bool hasOwnCounts,
        OrganisationId unit,
        Dictionary<CaseId, FigureCaseName> names,
        ViewContext context
    )
    {
        var (number, name) =
            row.Case is { } caseId && names.TryGetValue(caseId, out var found)
                ? ((string?)found.Number, NameOf(found, context))
                : (null, context.OrganisationName(row.Organisation));
        return new(
            null,
            name,
            context.Organisation(row.Organisation),
            context.OrganisationWithParents(row.Organisation),
            row.On
        )
        {
            Case = row.Case?.ToString(),
            Said = hasOwnCounts ? context.Say(row.Counts.Words) : number,
            Address =
                row.Case is not { } id ? $"/organisations/{row.Organisation}"
                : hasOwnCounts ? Addresses.WithQuery($"/campaigns/{id}", ("unit", unit.ToString()))
                : $"/cases/{id}",
        };
    }

    /// <summary>A case that was closed in bulk is listed with the reason.</summary>
    private static string NameOf(FigureCaseName @case, ViewContext context) =>
        ClosingReasons.NameOf(@case.Outcome) is { } reason
            ? $"{@case.Name} ({context.Say(reason).ToLowerInvariant()})"
            : @case.Name;

    private static FigureHeadView HeadOf(string figure, ViewContext context) =>
        new(
            figure == Figure.Informed ? context.Say("Văn bản", "Document") : context.Say("Hồ sơ", "Case"),
            context.Say("Tổ chức", "Organisation"),
            figure == Figure.Informed ? context.Say("Đã được quán triệt", "Briefed") : context.Say("Số", "Number"),
            figure switch
            {
                Figure.Proposals => context.Say("Ngày kiến nghị", "Raised on"),
                Figure.Congresses => context.Say("Hoàn thành", "Completed on"),
                _ => context.Say("Hạn", "Due"),
            }
        );
}
