using System.Text.Json;
using System.Text.Json.Serialization;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.WorkItems;

/// <summary>Where a work item stands on a shared sheet, as its step is drawn.</summary>
/// <param name="Key">names the sheet in addresses</param>
/// <param name="Header">fields typed once for all rows</param>
/// <param name="Columns">fields beside the row's name</param>
/// <param name="List">one answer counts for all rows but those that answer for themselves</param>
/// <param name="Group">rows with the same words here are done at once</param>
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

    /// <summary>What can be answered for all rows at one tap, with the answers of this one.</summary>
    public IReadOnlyList<SameForAllView> Same { get; init; } = [];

    /// <summary>Why somebody should look at it before it is done with the others.</summary>
    public IReadOnlyList<RowMarkView> Marks { get; init; } = [];

    /// <summary>How it counts among those of whom only so many may have a grade.</summary>
    [JsonIgnore]
    public OfferedQuota? Quota { get; init; }
}

/// <param name="Set">values by field</param>
public sealed record SameForAllView(string Label, JsonElement Set);

public sealed record RowMarkView(string Id, string Label);

/// <summary>Lays out a shared sheet as the steps on it are drawn. Pure: the rows of one viewer go in.</summary>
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
        // of a list the answer that is the same for all stands above it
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
            // rows of a long list have their fields in common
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
                // of a list it is counted who is for the whole of it
                Required = field.Required || list && field.Id == GradedFields.ListFor,
                Value = values is [var only] ? JsonDocument.Parse(only).RootElement : null,
            };
        }
    }

    /// <summary>What every name ends with ("…, năm 2026") tells nobody apart.</summary>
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
            // a row that is taken out of a list answers for itself: its fields stand empty until then
            More =
            [
                .. below
                    .Where(field => !IsWide(field))
                    .Select(field => drawn.List ? field with { Value = null, Required = false } : field),
            ],
            Outcomes = own.Length > 1 || item.FindsOutcome ? own : [],
        };
    }

    /// <summary>What can be chosen without saying more; where it could go back to several steps the work has its own page for it.</summary>
    private static IEnumerable<OutcomeView> Chosen(WorkItemView item) =>
        item.Outcomes.Where(outcome => outcome.Id != OutcomeView.Found && outcome.ReturnsTo.Count < 2);

    /// <summary>A sheet is filled in at one go: what is only asked for with another answer stands there already, and is missed when it is sent.</summary>
    private static FieldView Offered(FieldView field, WorkItemView item) =>
        // a row of a list is not asked for votes of its own until it is taken out
        field is { Conditional: true, Shown: false }
        && !(item.Together is { List: true } row && row.Own.Contains(field.Id))
            ? field with
            {
                Shown = true,
                Required = false,
            }
            : field;

    /// <summary>It is done in parts, or demands rows or files that are not there yet.</summary>
    private static bool IsAlone(WorkItemView item) =>
        item.Sheet?.Part is not null
        || item.Form.Fields.Any(field =>
            field.Required && IsWide(field) && field.Value is not { ValueKind: JsonValueKind.Array }
        );

    /// <summary>Asks for rows or files, for which a line has no room.</summary>
    private static bool IsWide(FieldView field) =>
        field.Type == "file" || field is { Type: "repeat", Ballot: null, IsShortList: false };

    /// <summary>What a row has beside its name: what is drawn there, and what its kind asks of each case for itself.</summary>
    private static IEnumerable<string> ColumnsOf(WorkItemView item) =>
        [
            .. item.Together?.Columns ?? [],
            .. (item.Together?.Own ?? []).Where(id =>
                item.Form.Fields.Any(field => field.Id == id && field.Shown && !field.ReadOnly)
            ),
        ];
}
