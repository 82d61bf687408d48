using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>The paths from which a poll or ranking reads its contenders, their groups and the number of places.</summary>
/// <param name="Names">a column, "apply.rows.name", or one value, "subject.person"</param>
/// <param name="Group">a column of the same rows</param>
/// <param name="Places">one number, or a column of the rows from which the group was chosen; null: no limit</param>
internal sealed record ContenderList(string Names, string? Group, Term? Places)
{
    /// <summary>The column in which a poll passes a group's name to the next poll.</summary>
    public const string GroupName = "groupName";

    /// <summary>The field from which the term for the places reads the current group.</summary>
    private static readonly Field CurrentGroupField = new(
        "group",
        FieldType.Text,
        new("Nhóm đang xét", "Current group")
    );

    public static readonly ImmutableArray<StepInput> Inputs =
    [
        StepInput.Text(
            "Names",
            InputEditor.Path,
            "Những người được xét",
            "Candidates",
            "Cột họ tên của một danh sách ở bước trước",
            "The name column of a list from an earlier step"
        ),
        StepInput.Text(
            "Group",
            InputEditor.Path,
            "Xét riêng theo",
            "Group by",
            "Cột chức danh hoặc vị trí của danh sách đó; để trống: xét chung",
            "The title or position column. Leave empty to consider everyone together"
        ),
        StepInput.Json(
            "Places",
            InputEditor.Term,
            "Số người được chọn",
            "Places",
            "Một số, hoặc cột chỉ tiêu của danh sách vị trí; để trống: không giới hạn",
            "A number, or a column of the list of positions. Default: no limit"
        ),
    ];

    public static ContenderList Read(Source activity)
    {
        var names = activity["names"].Input.Text ?? "";
        if (names == "")
            activity["names"].ReportMissing(Inputs[0].Label.Vi, Inputs[0].Label.En);
        var list = new ContenderList(names, null, activity["places"].Input.Term);
        return list with { Group = list.ReadColumnPath(activity["group"].Input) };
    }

    /// <summary>Reads a path that must be a column of these rows.</summary>
    public string? ReadColumnPath(Source source)
    {
        if (source.Text is not { Length: > 0 } path)
            return null;
        if (RowsOf(path) != RowsOf(Names))
            source.ReportError(
                "Cột này phải thuộc cùng danh sách với những người được xét.",
                "This column must be in the same list as the names."
            );
        return path;
    }

    public IEnumerable<Use> Uses => [.. Use.Value("group", Group), .. Use.Term("places", Places, [CurrentGroupField])];

    /// <summary>The value of a column in each row, empty ones included.</summary>
    public static ImmutableArray<Value> Cells(StepContext context, string path) =>
        RowsOf(path) is { } rows
            ?
            [
                .. context
                    .StoredValues.GetValue(rows)
                    .Items.OfType<ObjectValue>()
                    .Select(row => Value.GetValue(row.Json, path[(rows.Length + 1)..])),
            ]
            : context.StoredValues.GetValue(path).Items;

    /// <summary>Returns a contender for each row that has a name.</summary>
    public ImmutableArray<Contender> List(StepContext context)
    {
        var groups = GroupsIn(context);
        var named = Cells(context, Names).Index().Where(cell => !cell.Item.IsEmpty);
        return
        [
            .. named.Select(cell => new Contender(
                cell.Index,
                NameOf(context, cell.Item),
                groups.ElementAtOrDefault(cell.Index) ?? new("", new(""))
            )),
        ];
    }

    public int PlacesOf(StepContext context, string group)
    {
        if (Places is null)
            return int.MaxValue;
        var places =
            Places is PathTerm { Path: var path } && RowsOf(path) is not null && RowOf(context, group) is { } row
                ? Cells(context, path).ElementAtOrDefault(row)
                : Places.Evaluate(context.StoredValues.InRow(new(JsonSerializer.SerializeToElement(new { group }))));
        return Math.Max(0, places?.Whole ?? 0);
    }

    /// <summary>A choice among the rows of a list has the row's number as its id; a choice from a column has the value.</summary>
    private int? RowOf(StepContext context, string group)
    {
        if (Group is not null && FieldAt(context, Group)?.OptionsFrom is { } column && RowsOf(column) is not null)
            return Cells(context, column).Select(cell => cell.Print()).ToList().IndexOf(group);
        return int.TryParse(group, out var number) ? number - 1 : null;
    }

    /// <summary>The configured field of a column; null when a step has computed it.</summary>
    private static Field? FieldAt(StepContext context, string path) =>
        path.Split('.') is [var step, var list, var column]
            ? ColumnsOf(context, step, list).FirstOrDefault(field => field.Id == column)
            : null;

    private static ImmutableArray<Field> ColumnsOf(StepContext context, string step, string list) =>
        (context.Definition.Nodes.GetValueOrDefault(step) as HumanStep)?.Field(list)?.Fields ?? [];

    private FieldOption[] GroupsIn(StepContext context)
    {
        if (Group is null)
            return [];
        var options = FieldAt(context, Group) is { } field ? OptionsOf(context, field) : [];
        var groupNames = RowsOf(Group) is { } rows ? Cells(context, $"{rows}.{GroupName}") : [];
        return
        [
            .. Cells(context, Group)
                .Select(cell => cell.Print())
                .Select(
                    (id, row) =>
                        options.FirstOrDefault(option => option.Id == id)
                        ?? new(
                            id,
                            new(groupNames.ElementAtOrDefault(row) is { IsEmpty: false } name ? name.Print() : id)
                        )
                ),
        ];
    }

    /// <summary>A row of a list of positions is called by its first column alone, as a paper would print it.</summary>
    private static ImmutableArray<FieldOption> OptionsOf(StepContext context, Field group)
    {
        var options = context.OptionsOf(group);
        if (
            group.OptionsFrom?.Split('.') is not [var step, var list]
            || ColumnsOf(context, step, list) is not [{ Type: FieldType.Text } first, ..]
        )
            return options;
        return
        [
            .. options.Zip(Cells(context, $"{step}.{list}.{first.Id}"), (option, name) =>
                option with
                {
                    Label = new(name.Print()),
                }
            ),
        ];
    }

    private string NameOf(StepContext context, Value cell) =>
        FieldAt(context, Names) is null or { Type: FieldType.Member } && cell.Whole is { } id
            ? context.Facts.Member(new(id), context.Today)?.Name ?? ""
            : cell.Print();

    /// <summary>"apply.rows" of "apply.rows.name"; null for a path that is not a column.</summary>
    private static string? RowsOf(string path) => path.Split('.') is [var step, var list, _] ? $"{step}.{list}" : null;
}
