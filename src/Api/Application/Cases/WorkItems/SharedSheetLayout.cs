using System.Text.Json.Serialization;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>The layout of a task on a shared sheet, as its step defines it.</summary>
/// <param name="Key">the sheet's key in URLs</param>
/// <param name="Header">fields typed once for all rows</param>
/// <param name="Columns">fields beside the row's name</param>
/// <param name="List">one answer applies to all rows, except those that have their own answer</param>
/// <param name="Group">rows with the same value here are completed together</param>
/// <param name="PutOff">the date to which it was put off</param>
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
internal static class SharedSheetLayout
{
    public static BulkCompletionView Build(SheetKey sheet, IReadOnlyList<BulkCompletionRowView> rows, Language language)
    {
        rows = [.. rows.Select(row => WithPostponement(row, sheet))];
        rows = [.. WithoutCommonSuffix(rows).Select(WithConditionalFields).Select(WithDayInHeader)];
        var sorted = rows.OrderBy(row => row.Item?.Together?.Order ?? "", StringComparer.Ordinal).ToArray();
        var open = sorted.Where(row => row.IsOpen).Select(row => row.Item!).ToArray();
        var editable = open.Where(item => !NeedsOwnPage(item)).ToArray();
        var layout = editable.FirstOrDefault(item => item.Together is not null)?.Together;
        var isList = layout?.List == true;

        var columnIds = editable.SelectMany(ColumnsOf).Distinct().ToArray();
        var fields = editable
            .SelectMany(item => item.Form.Fields)
            .Where(field => field.Shown && (!field.ReadOnly || columnIds.Contains(field.Id)) && !IsWide(field))
            .DistinctBy(field => field.Id)
            .ToArray();
        var columns = columnIds.SelectMany(id => fields.Where(field => field.Id == id));
        var headerIds = editable.SelectMany(item => item.Together?.Header ?? []).ToHashSet();
        var header = fields.Where(field => headerIds.Contains(field.Id));
        // a list shows the answer for all rows above the rows
        var listFields = fields.Except(header).Where(field => isList && IsOtherInput(field, layout!, columnIds));
        var casesHere = open.Select(item => item.Case.Id).ToHashSet();
        var lines = sorted.GroupBy(row => row.Item?.Together?.Group ?? row.Key.ToString());
        return new BulkCompletionView(
            Steps: [.. open.Select(item => item.Step.Name).Distinct()],
            Shared: [.. header.Concat(listFields).Select(field => AsSharedField(field, editable, isList))],
            Own: [.. columns],
            Outcomes: isList ? CommonOutcomes(editable) : [],
            Draft: null,
            Rows: rows,
            Trouble: null
        )
        {
            Sheet = sheet,
            Lines =
            [
                .. lines
                    .Select(group => BuildLine([.. group]))
                    .Select(line => line with { MustWait = IsBlockedByObstacle(line, casesHere) }),
            ],
        };
    }

    /// <summary>An obstacle is ignored if other rows of this sheet will remove it.</summary>
    private static bool IsBlockedByObstacle(BulkLineView line, HashSet<string> casesHere) =>
        line is { IsOpen: true, Rows.Count: 1 }
        && line.Item!.Obstacles.Any(obstacle =>
            obstacle.First.IsEmpty || !obstacle.First.All(id => casesHere.Contains(id.ToString()))
        );

    private static BulkCompletionRowView WithPostponement(BulkCompletionRowView row, SheetKey sheet)
    {
        if (row.Item?.Together is not { PutOff: { } date } layout || layout.Key == sheet.ToString())
            return row;
        return row with { PutOff = date };
    }

    /// <summary>
    /// Moves the event date to the header. It defaults to today, so in a collapsed row it would be recorded without
    /// anybody seeing it.
    /// </summary>
    private static BulkCompletionRowView WithDayInHeader(BulkCompletionRowView row)
    {
        if (
            row.Item is not { EventDate: { } day, Together: { List: false } layout } item
            || layout.Header.Concat(ColumnsOf(item)).Contains(day)
        )
            return row;
        return row with { Item = item with { Together = layout with { Header = [.. layout.Header, day] } } };
    }

    private static BulkCompletionRowView WithConditionalFields(BulkCompletionRowView row)
    {
        if (row.Item is not { } item)
            return row;
        var fields = item.Form.Fields.Select(field => ShowIfConditional(field, item));
        return row with { Item = item with { Form = new([.. fields]) } };
    }

    /// <summary>Whether the field is editable, and neither in the header nor a column.</summary>
    private static bool IsOtherInput(FieldView field, SharedRowView layout, string[] columnIds) =>
        !field.ReadOnly && !layout.Header.Contains(field.Id) && !columnIds.Contains(field.Id);

    private static OutcomeView[] CommonOutcomes(WorkItemView[] items) =>
        [
            .. SimpleOutcomes(items[0])
                .Where(outcome => items.All(item => item.Outcomes.Any(offered => offered.Id == outcome.Id))),
        ];

    private static FieldView AsSharedField(FieldView field, WorkItemView[] items, bool isList)
    {
        // rows of a long list share their field objects
        var copies = items
            .Select(item => item.Form.Fields.FirstOrDefault(copy => copy.Id == field.Id))
            .OfType<FieldView>()
            .Distinct<FieldView>(ReferenceEqualityComparer.Instance);
        var values = copies.Select(copy => copy.Value?.GetRawText()).OfType<string>().Distinct().ToArray();
        var isVotesForList = isList && field.Id == GradedFields.ListFor;
        return field with
        {
            Required = field.Required || isVotesForList,
            Value = values is [var only] ? JsonElement.Parse(only) : null,
        };
    }

    /// <summary>Removes an ending that all names share ("…, năm 2026"), because it does not distinguish them.</summary>
    private static IReadOnlyList<BulkCompletionRowView> WithoutCommonSuffix(IReadOnlyList<BulkCompletionRowView> rows)
    {
        string[] names = [.. rows.Select(row => row.Item?.Case.Subject.Name).OfType<string>()];
        var comma = names.Length < 2 ? -1 : names[0].LastIndexOf(", ", StringComparison.Ordinal);
        if (comma <= 0)
            return rows;
        var suffix = names[0][comma..];
        if (names.Any(name => !name.EndsWith(suffix, StringComparison.Ordinal)))
            return rows;
        return [.. rows.Select(Shorten)];

        BulkCompletionRowView Shorten(BulkCompletionRowView row)
        {
            if (row.Item is not { } item)
                return row;
            var subject = item.Case.Subject with { Name = item.Case.Subject.Name[..^suffix.Length] };
            return row with { Item = item with { Case = item.Case with { Subject = subject } } };
        }
    }

    private static BulkLineView BuildLine(IReadOnlyList<BulkCompletionRowView> rows)
    {
        var line = new BulkLineView(rows);
        if (!line.IsOpen || line.Item is not { Together: { } layout } item)
            return line;
        if (NeedsOwnPage(item))
            return line with { IsAlone = true };
        var columns = ColumnsOf(item).ToArray();
        var below = item.Form.Fields.Where(field =>
            field.Shown && IsOtherInput(field, layout, columns) && !IsWide(field)
        );
        var outcomes = SimpleOutcomes(item).ToArray();
        return line with
        {
            // a row that is taken out of a list gets its own answer; until then its fields are empty
            More = [.. below.Select(field => layout.List ? field with { Value = null, Required = false } : field)],
            Outcomes = outcomes.Length > 1 || item.FindsOutcome ? outcomes : [],
        };
    }

    /// <summary>
    /// Returns the outcomes that need no further choice. An outcome that can return to several steps is chosen on the work's own page.
    /// </summary>
    private static IEnumerable<OutcomeView> SimpleOutcomes(WorkItemView item) =>
        item.Outcomes.Where(outcome => outcome.Id != OutcomeView.Found && outcome.ReturnsTo.Count < 2);

    /// <summary>
    /// Shows conditional fields from the start, because a sheet is filled in at once. A missing value is reported when the sheet is sent.
    /// </summary>
    private static FieldView ShowIfConditional(FieldView field, WorkItemView item)
    {
        // a row of a list is not asked for its own votes until it is taken out of the list
        var isAnsweredByList = item.Together is { List: true } layout && layout.Own.Contains(field.Id);
        var isHidden = field is { Conditional: true, Shown: false };
        return isHidden && !isAnsweredByList ? field with { Shown = true, Required = false } : field;
    }

    /// <summary>Whether the work is done in parts, or requires rows or files that are still missing.</summary>
    private static bool NeedsOwnPage(WorkItemView item) =>
        item.Sheet?.Part is not null
        || item.Form.Fields.Any(field =>
            field.Required && IsWide(field) && field.Value is not { ValueKind: JsonValueKind.Array }
        );

    /// <summary>Whether the field takes rows or files, which do not fit in a line.</summary>
    private static bool IsWide(FieldView field) =>
        field.Type == FieldType.File || field is { Type: FieldType.Repeat, Ballot: null, IsShortList: false };

    /// <summary>Returns a row's columns: those that the workflow names, and those that the step's kind asks of each case.</summary>
    private static IEnumerable<string> ColumnsOf(WorkItemView item) =>
        [
            .. item.Together?.Columns ?? [],
            .. (item.Together?.Own ?? []).Where(id =>
                item.Form.Fields.Any(field => field.Id == id && field.Shown && !field.ReadOnly)
            ),
        ];
}
