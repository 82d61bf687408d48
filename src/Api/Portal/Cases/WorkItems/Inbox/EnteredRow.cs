using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Steps;

namespace Procedures.Api.Portal.Cases.WorkItems.Inbox;

/// <summary>What a second person must confirm on a shared sheet: the shared head once, and each row's own values.</summary>
internal static class EnteredRow
{
    /// <summary>
    /// Returns a text such as "Xuất sắc, 12; Tốt, 4 · Cần 11/20 phiếu; …", or an empty one if there is nothing to
    /// confirm.
    /// </summary>
    public static string DescribeValues(WorkItemView item) =>
        item.ToConfirm is not { } entered
            ? ""
            : string.Join(
                " · ",
                entered
                    .Sheet.Where(field => IsRowField(item, field) && field.Id != VoteSheetFields.Valid)
                    .Select(field => field.ValueWords)
                    .Append(item.Sheet?.Result)
                    .Where(words => !string.IsNullOrEmpty(words))
            );

    /// <summary>
    /// Returns each shared field with the value that most rows have. Rows can differ: the chair's own row names the
    /// stand-in, and a teller's row lacks that teller.
    /// </summary>
    public static IReadOnlyList<FieldView> GetSharedFields(IEnumerable<WorkItemView> items)
    {
        var fields = items.SelectMany(SharedFieldsOf).ToLookup(field => field.Id);
        var standIns = fields[GradedFields.StandIn].Select(field => field.ValueWords).ToHashSet();
        return [.. fields.Select(MostCommon)];

        FieldView MostCommon(IEnumerable<FieldView> fieldPerRow) =>
            fieldPerRow
                .GroupBy(field => field.ValueWords!)
                .OrderByDescending(same => same.Count())
                .ThenBy(same => standIns.Contains(same.Key))
                .ThenByDescending(same => same.Key.Length)
                .First()
                .First();
    }

    private static IEnumerable<FieldView> SharedFieldsOf(WorkItemView item) =>
        (item.ToConfirm?.Sheet ?? []).Where(field =>
            !string.IsNullOrEmpty(field.ValueWords)
            && item.Together is { } row
            && (row.Header.Contains(field.Id) || row.List && !IsRowField(item, field))
        );

    private static bool IsRowField(WorkItemView item, FieldView field) =>
        item.Together is { } row && (row.Own.Contains(field.Id) || row.Columns.Contains(field.Id));
}
