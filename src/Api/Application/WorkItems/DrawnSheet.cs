using System.Text.Json.Serialization;
using Procedures.Api.Application.Forms;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.WorkItems;

/// <summary>The layout of a work item on a shared sheet, as its step defines it.</summary>
/// <param name="Key">the sheet's key in URLs</param>
/// <param name="Header">fields typed once for all rows</param>
/// <param name="Columns">fields beside the row's name</param>
/// <param name="List">one answer applies to all rows, except those that have their own answer</param>
/// <param name="Group">rows with the same value here are completed together</param>
/// <param name="PutOff">the day to which it was put off</param>
public sealed record SharedRowView(
    string Key,
    IReadOnlyList<string> Header,
    IReadOnlyList<string> Columns,
    bool List,
    string? Group,
    string? Order,
    DateOnly? PutOff
)
{
    /// <summary>Fields that each row has for itself, beside the columns.</summary>
    public IReadOnlyList<string> Own { get; init; } = [];

    /// <summary>The answers that can be given for all rows with one tap, with the values for this row.</summary>
    public IReadOnlyList<SameForAllView> Same { get; init; } = [];

    /// <summary>Reasons to check this row before it is completed with the others.</summary>
    public IReadOnlyList<RowMarkView> Marks { get; init; } = [];

    /// <summary>How the row counts towards the quota of a grade.</summary>
    [JsonIgnore]
    public OfferedQuota? Quota { get; init; }
}

/// <param name="Set">values by field</param>
public sealed record SameForAllView(string Label, JsonElement Set);

public sealed record RowMarkView(string Id, string Label);

/// <summary>Lays out a shared sheet as its steps define it. Pure: the input is the rows of one viewer.</summary>
internal static class DrawnSheet
{
    public static BulkCompletionView Of(SheetKey sheet, IReadOnlyList<BulkCompletionRowView> rows, Language language)
    {
        rows =
        [
            .. rows.Select(row =>
                row.Item?.Together is { PutOff: { } day } now && now.Key != sheet.ToString()
                    ? row with
                    {
                        PutOff = day,
                    }
                    : row
            ),
        ];
        rows = Named(rows);
        rows =
        [
            .. rows.Select(row =>
                row.Item is { } item
                    ? row with
                    {
                        Item = item with { Form = new([.. item.Form.Fields.Select(field => Offered(field, item))]) },
                    }
                    : row
            ),
        ];
        BulkCompletionRowView[] sorted =
        [
            .. rows.OrderBy(row => row.Item?.Together?.Order ?? "", StringComparer.Ordinal),
        ];
        var open = sorted.Where(row => row.IsOpen && !IsAlone(row.Item!)).Select(row => row.Item!).ToArray();
        var drawn = open.FirstOrDefault(item => item.Together is not null)?.Together;
        var list = drawn?.List == true;
        string[] columns = [.. open.SelectMany(item => ColumnsOf(item)).Distinct()];
        FieldView[] all =
        [
            .. open.SelectMany(item => item.Form.Fields)
                .Where(field => field.Shown && (!field.ReadOnly || columns.Contains(field.Id)) && !IsWide(field))
                .DistinctBy(field => field.Id),
        ];
        FieldView[] shared =
        [
            .. all.Where(field => drawn!.Header.Contains(field.Id)),
            .. list
                ? all.Where(field =>
                    !field.ReadOnly && !drawn!.Header.Contains(field.Id) && !columns.Contains(field.Id)
                )
                : [],
        ];
        // a list shows the answer for all rows above the rows
        OutcomeView[] outcomes = list
            ? [.. Chosen(open[0]).Where(outcome => open.All(item => item.Outcomes.Any(same => same.Id == outcome.Id)))]
            : [];
        var lines = sorted
            .GroupBy(row => row.Item?.Together?.Group is { } group ? group : row.Key.ToString())
            .Select(group => Line([.. group]))
            .ToArray();
        return new BulkCompletionView(
            [.. sorted.Where(row => row.IsOpen).Select(row => row.Item!.Step.Name).Distinct()],
            [.. shared.Select(Once)],
            [.. columns.Select(id => all.FirstOrDefault(field => field.Id == id)).OfType<FieldView>()],
            outcomes,
            null,
            rows,
            null
        )
        {
            Sheet = sheet,
            Lines = lines,
        };

        FieldView Once(FieldView field)
        {
            // rows of a long list share their field objects
            var seen = new HashSet<FieldView>(ReferenceEqualityComparer.Instance);
            var values = open.Select(item => item.Form.Fields.FirstOrDefault(same => same.Id == field.Id))
                .OfType<FieldView>()
                .Where(seen.Add)
                .Select(same => same.Value?.GetRawText())
                .OfType<string>()
                .Distinct()
                .ToArray();
            return field with
            {
                // a list always needs the number of votes for the whole list
                Required = field.Required || list && field.Id == GradedFields.ListFor,
                Value = values is [var only] ? JsonDocument.Parse(only).RootElement : null,
            };
        }
    }

    /// <summary>Removes an ending that all names share ("…, năm 2026"), because it does not distinguish them.</summary>
    private static IReadOnlyList<BulkCompletionRowView> Named(IReadOnlyList<BulkCompletionRowView> rows)
    {
        string[] names = [.. rows.Select(row => row.Item?.Case.Subject.Name).OfType<string>()];
        if (names.Length < 2 || names[0].LastIndexOf(", ", StringComparison.Ordinal) is not (> 0 and var at))
            return rows;
        var end = names[0][at..];
        if (names.Any(name => !name.EndsWith(end, StringComparison.Ordinal)))
            return rows;
        return
        [
            .. rows.Select(row =>
                row.Item is { } item
                    ? row with
                    {
                        Item = item with
                        {
                            Case = item.Case with
                            {
                                Subject = item.Case.Subject with { Name = item.Case.Subject.Name[..^end.Length] },
                            },
                        },
                    }
                    : row
            ),
        ];
    }

    private static BulkLineView Line(IReadOnlyList<BulkCompletionRowView> rows)
    {
        var line = new BulkLineView(rows);
        if (!line.IsOpen || line.Item is not { Together: { } drawn } item)
            return line;
        if (IsAlone(item))
            return line with { IsAlone = true };
        var columns = ColumnsOf(item).ToArray();
        var below = item
            .Form.Fields.Where(field =>
                field.Shown && !field.ReadOnly && !drawn.Header.Contains(field.Id) && !columns.Contains(field.Id)
            )
            .ToArray();
        var own = Chosen(item).ToArray();
        return line with
        {
            // a row that is taken out of a list gets its own answer; until then its fields are empty
            More =
            [
                .. below
                    .Where(field => !IsWide(field))
                    .Select(field => drawn.List ? field with { Value = null, Required = false } : field),
            ],
            Outcomes = own.Length > 1 || item.FindsOutcome ? own : [],
        };
    }

    /// <summary>
    /// Returns the outcomes that need no further choice. An outcome that can return to several steps is chosen on the work's own page.
    /// </summary>
    private static IEnumerable<OutcomeView> Chosen(WorkItemView item) =>
        item.Outcomes.Where(outcome => outcome.Id != OutcomeView.Found && outcome.ReturnsTo.Count < 2);

    /// <summary>
    /// Shows conditional fields from the start, because a sheet is filled in at once. A missing value is reported when the sheet is sent.
    /// </summary>
    private static FieldView Offered(FieldView field, WorkItemView item) =>
        // a row of a list is not asked for its own votes until it is taken out of the list
        field is { Conditional: true, Shown: false }
        && !(item.Together is { List: true } row && row.Own.Contains(field.Id))
            ? field with
            {
                Shown = true,
                Required = false,
            }
            : field;

    /// <summary>Whether the work is done in parts, or requires rows or files that are still missing.</summary>
    private static bool IsAlone(WorkItemView item) =>
        item.Sheet?.Part is not null
        || item.Form.Fields.Any(field =>
            field.Required && IsWide(field) && field.Value is not { ValueKind: JsonValueKind.Array }
        );

    /// <summary>Whether the field takes rows or files, which do not fit in a line.</summary>
    private static bool IsWide(FieldView field) =>
        field.Type == FieldType.File || field is { Type: FieldType.Repeat, Ballot: null, IsShortList: false };

    /// <summary>Returns a row's columns: those that the drawing names, and those that the step's kind asks of each case.</summary>
    private static IEnumerable<string> ColumnsOf(WorkItemView item) =>
        [
            .. item.Together?.Columns ?? [],
            .. (item.Together?.Own ?? []).Where(id =>
                item.Form.Fields.Any(field => field.Id == id && field.Shown && !field.ReadOnly)
            ),
        ];
}
