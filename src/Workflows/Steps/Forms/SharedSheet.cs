using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>Settings for a step that is done on one sheet together with other cases. Each case's work is a row of the sheet.</summary>
/// <param name="Sheet">name of the sheet; all steps that name it share it, also those of other procedures</param>
public sealed record SharedSheet(string Sheet)
{
    /// <summary>
    /// The work goes on the sheet only if this holds when it opens. For example, a cell uses a meeting and a committee uses a page. Null:
    /// always.
    /// </summary>
    public Condition? When { get; init; }

    /// <summary>Fields that are typed once for all rows.</summary>
    public ImmutableArray<string> Header { get; init; } = [];

    /// <summary>The fields of <see cref="Header"/>, and those that a vote may ask beside the number present and the second person.</summary>
    public ImmutableArray<string> CommonFields => [.. Header, .. Header.Select(CompanionFieldOf).OfType<string>()];

    /// <summary>Fields that each row shows beside its name. All other fields open below the row.</summary>
    public ImmutableArray<string> Columns { get; init; } = [];

    /// <summary>Rows with the same value of this term form one line and are completed together.</summary>
    public Term? Group { get; init; }

    /// <summary>The order in which the rows are shown and written.</summary>
    public Term? Order { get; init; }

    /// <summary>One answer counts for the whole list; a row may be taken out and answered separately.</summary>
    public bool List { get; init; }

    /// <summary>The name of this part of a sitting; null: it is named after the work that is done on it.</summary>
    public Text? Name { get; init; }

    /// <summary>Answers that one tap gives to all rows, so that only the exceptions are typed.</summary>
    public ImmutableArray<SameForAll> Same { get; init; } = [];

    /// <summary>Marks for the rows that should be reviewed before all the others are completed at once.</summary>
    public ImmutableArray<RowMark> Marks { get; init; } = [];

    private static string? CompanionFieldOf(string field) =>
        field switch
        {
            VoteSheetFields.Present => VoteSheetFields.AlsoPresent,
            VoteSheetFields.SecondPerson => PaperConfirmation.Id,
            _ => null,
        };

    internal static SharedSheet? Read(Source source) =>
        !source.IsObject
            ? null
            : new(source["sheet"].RequiredText("sheet"))
            {
                When = source["when"].Condition,
                Header = source["header"].Texts,
                Columns = source["columns"].Texts,
                Group = source["group"].Term,
                Order = source["order"].Term,
                List = source["list"].Flag,
                Name = source["name"].ReadLocalizedText(),
                Same = [.. source["same"].Items.Where(item => item.IsObject).Select(SameForAll.Read)],
                Marks = [.. source["marks"].Items.Where(item => item.IsObject).Select(RowMark.Read).OfType<RowMark>()],
            };
}

/// <summary>Marks the rows for which a condition holds, so that they can be viewed alone: "differs from what the cell proposed".</summary>
public sealed record RowMark(string Id, Text Label, Condition When)
{
    internal static RowMark? Read(Source source)
    {
        var id = source["id"].RequiredText("id");
        if (source["when"].IsNothing)
            source["when"].ReportError("Thiếu điều kiện.", "The condition is missing.");
        return source["when"].Condition is { } when ? new(id, source.Label(id), when) : null;
    }
}

/// <summary>An answer that one tap gives to every row of a sheet: "all done in time", "as they rate themselves".</summary>
/// <param name="Set">a term for each field; it is evaluated for each row</param>
public sealed record SameForAll(Text Label, ImmutableSortedDictionary<string, Term> Set)
{
    internal static SameForAll Read(Source source)
    {
        var set = source["set"];
        if (!set.IsObject)
            set.ReportError("Thiếu các trường được điền.", "Choose the fields to fill in.");
        IEnumerable<string> fields = set.IsObject ? set.Json.EnumerateObject().Select(field => field.Name) : [];
        return new(
            source.Label("…"),
            fields
                .Select(field => (field, set[field].Term))
                .Where(entry => entry.Term is not null)
                .ToImmutableSortedDictionary(entry => entry.field, entry => entry.Term!, StringComparer.Ordinal)
        );
    }

    /// <summary>Returns the answer for one row. Empty values are left out.</summary>
    internal JsonElement BuildAnswer(IValues values) =>
        JsonSerializer.SerializeToElement(
            Set.Select(pair => (pair.Key, Value: pair.Value.Evaluate(values)))
                .Where(entry => !entry.Value.IsEmpty)
                .ToDictionary(entry => entry.Key, entry => entry.Value.ToJson())
        );
}
