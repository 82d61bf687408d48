using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>A step that is done on one sheet together with those of other cases: its work stands there as a row.</summary>
/// <param name="Sheet">name of the sheet; all steps that name it share it, also those of other procedures</param>
public sealed record SharedSheet(string Sheet)
{
    /// <summary>Its work stands there only while this holds when it opens: a cell has a meeting for it, a committee a page. Null: always.</summary>
    public Condition? When { get; init; }

    /// <summary>Fields that are typed once for all rows.</summary>
    public ImmutableArray<string> Header { get; init; } = [];

    /// <summary>Fields that each row has beside its name; all others open below it.</summary>
    public ImmutableArray<string> Columns { get; init; } = [];

    /// <summary>Rows for which this is the same are one line, done at once.</summary>
    public Term? Group { get; init; }

    /// <summary>In which order the rows stand, and are written.</summary>
    public Term? Order { get; init; }

    /// <summary>One answer counts for the whole list; a row may be taken out and answered for itself.</summary>
    public bool List { get; init; }

    /// <summary>What this part of a sitting is called; null: after what is done on it.</summary>
    public Text? Name { get; init; }

    /// <summary>Answers that all rows are given at one tap: then only the exceptions are typed.</summary>
    public ImmutableArray<SameForAll> Same { get; init; } = [];

    /// <summary>What makes a row worth a look before all others are done at once.</summary>
    public ImmutableArray<RowMark> Marks { get; init; } = [];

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
                Name = source["name"].Words(),
                Same = [.. source["same"].Items.Where(item => item.IsObject).Select(SameForAll.Read)],
                Marks = [.. source["marks"].Items.Where(item => item.IsObject).Select(RowMark.Read).OfType<RowMark>()],
            };
}

/// <summary>Rows for which a condition holds can be looked at alone: "differs from what the cell proposed".</summary>
public sealed record RowMark(string Id, Text Label, Condition When)
{
    internal static RowMark? Read(Source source)
    {
        var id = source["id"].RequiredText("id");
        if (source["when"].IsNothing)
            source["when"].Error("Thiếu điều kiện.", "The condition is missing.");
        return source["when"].Condition is { } when ? new(id, source.Label(id), when) : null;
    }
}

/// <summary>What every row of a sheet is answered with at one tap: "all done in time", "as they rate themselves".</summary>
/// <param name="Set">by field; each row has its own value</param>
public sealed record SameForAll(Text Label, ImmutableSortedDictionary<string, Term> Set)
{
    internal static SameForAll Read(Source source)
    {
        var set = source["set"];
        if (!set.IsObject)
            set.Error("Thiếu các trường được điền.", "The fields to be filled in are missing.");
        IEnumerable<string> fields = set.IsObject ? set.Json.EnumerateObject().Select(field => field.Name) : [];
        return new(
            source.Label("…"),
            fields
                .Select(field => (field, set[field].Term))
                .Where(entry => entry.Term is not null)
                .ToImmutableSortedDictionary(entry => entry.field, entry => entry.Term!, StringComparer.Ordinal)
        );
    }

    /// <summary>What this row is answered with; what has no value is left out.</summary>
    internal JsonElement Of(IValues values) =>
        JsonSerializer.SerializeToElement(
            Set.Select(pair => (pair.Key, Value: pair.Value.Of(values)))
                .Where(entry => !entry.Value.IsEmpty)
                .ToDictionary(entry => entry.Key, entry => entry.Value.ToJson())
        );
}
