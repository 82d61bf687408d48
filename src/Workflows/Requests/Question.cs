using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Requests;

/// <summary>What a question is answered with.</summary>
public enum QuestionKind
{
    Number,
    Choice,
    Text,
    Table,
    File,
}

/// <summary>A column of a table that is asked for.</summary>
/// <param name="Id">"c1", "c2" …: the text columns, then the number columns</param>
public sealed record QuestionColumn(string Id, string Name, bool IsNumber);

/// <summary>An option of a choice.</summary>
/// <param name="Id">"o1", "o2" …</param>
public sealed record QuestionOption(string Id, string Name);

/// <summary>One question of a request. It cannot change once the request is sent.</summary>
/// <param name="Id">"q1", "q2" …, by its position. It is the id of the answer's field, also after passing on and in every repetition</param>
/// <param name="Text">the officer's words, in one language</param>
public sealed record Question(string Id, string Text, QuestionKind Kind)
{
    /// <summary>The most rows of a table in one answer.</summary>
    public const int MaxRows = 1_000;

    /// <summary>For a choice.</summary>
    public ImmutableArray<QuestionOption> Options { get; init; } = [];

    /// <summary>For a table.</summary>
    public ImmutableArray<QuestionColumn> Columns { get; init; } = [];

    /// <summary>The id of a figure that the system knows. Nobody is asked such a question.</summary>
    public string? Figure { get; init; }

    /// <summary>Whether units get this question.</summary>
    public bool IsAsked => Figure is null;

    /// <summary>Returns the field in which a unit answers. Only a table may stay empty: that means "none".</summary>
    public Field ToField() =>
        Kind switch
        {
            QuestionKind.Number => RequiredField(FieldType.Number),
            QuestionKind.Choice => RequiredField(FieldType.Choice) with
            {
                Options = [.. Options.Select(option => new FieldOption(option.Id, new(option.Name)))],
            },
            QuestionKind.Text => RequiredField(FieldType.LongText),
            QuestionKind.File => RequiredField(FieldType.File),
            QuestionKind.Table => new(Id, FieldType.Repeat, new(Text))
            {
                // a key field is never collapsed on the page
                Key = true,
                Help = new("Không có thì để trống.", "Leave it empty if there are none."),
                MaxItems = MaxRows,
                Fields = [.. Columns.Select(FieldOf)],
            },
        };

    private Field RequiredField(FieldType type) => new(Id, type, new(Text)) { Required = true };

    private static Field FieldOf(QuestionColumn column) =>
        new(column.Id, column.IsNumber ? FieldType.Number : FieldType.Text, new(column.Name))
        {
            Key = true,
            Required = column.IsNumber,
            HasTotal = column.IsNumber,
        };

    /// <summary>Reads the rows of a request's field <see cref="RequestFields.Questions"/>.</summary>
    public static ImmutableArray<Question> ListOf(JsonElement? rows) =>
        rows is { ValueKind: JsonValueKind.Array } list ? [.. list.EnumerateArray().Select(Read)] : [];

    private static Question Read(JsonElement row, int index)
    {
        var figure = Value.TextAt(row, RequestFields.Figure);
        var kind = figure is null ? RequestFields.EnumAt(row, RequestFields.Kind, QuestionKind.Number) : default;
        var items = LinesAt(row, RequestFields.Items);
        return new($"q{index + 1}", Value.TextAt(row, RequestFields.Text) ?? "", kind)
        {
            Figure = figure,
            Options =
                kind == QuestionKind.Choice
                    ? [.. items.Select((name, number) => new QuestionOption($"o{number + 1}", name))]
                    : [],
            Columns = kind == QuestionKind.Table ? ColumnsOf(items, LinesAt(row, RequestFields.NumberColumns)) : [],
        };
    }

    /// <summary>A column that is named in both lists is a number, in its place among the texts.</summary>
    private static ImmutableArray<QuestionColumn> ColumnsOf(string[] texts, string[] numbers)
    {
        var ignoreCase = StringComparer.OrdinalIgnoreCase;
        var names = texts.Concat(numbers.Except(texts, ignoreCase));
        return
        [
            .. names.Select(
                (name, index) => new QuestionColumn($"c{index + 1}", name, numbers.Contains(name, ignoreCase))
            ),
        ];
    }

    private static string[] LinesAt(JsonElement row, string field) =>
        Value.TextAt(row, field)?.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
        ?? [];
}
