using Microsoft.Extensions.Primitives;
using Procedures.Api.Application.Cases.Requests;
using Procedures.Api.Application.Reports.Figures.Known;
using Procedures.Api.Application.Reports.Requests;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Requests;

namespace Procedures.Api.Portal.Cases.Requests;

/// <summary>The inputs of the page for a new request. An input's name is the path at which the engine reports its errors.</summary>
public sealed class PostedRequest(IFormCollection form)
{
    /// <summary>The input that says how many questions the page showed.</summary>
    public const string Rows = "rows";

    /// <summary>The inputs that hold the keys of known figures.</summary>
    public const string Figures = "figures";

    public const int MaxRows = 30;

    private const int DefaultRowCount = 3;

    public int RowCount =>
        int.TryParse(form[Rows], CultureInfo.InvariantCulture, out var count)
            ? Math.Clamp(count, 1, MaxRows)
            : DefaultRowCount;

    private static readonly object?[] FieldsInPageOrder =
    [
        RequestFields.Name,
        RequestFields.Questions,
        RequestFields.Scope,
        RequestFields.Units,
        RequestFields.Due,
        RequestFields.Note,
    ];

    public static string NameOf(int row, string column) =>
        FieldPath.Under(FieldPath.Row(RequestFields.Questions, row), column);

    public string? TextAt(string name) => form[name].ToString().TrimOrNull();

    public T? ChoiceAt<T>(string name)
        where T : struct, Enum =>
        Enum.GetValues<T>().Cast<T?>().FirstOrDefault(member => RequestFields.IdOf(member!.Value) == TextAt(name));

    public string[] FigureKeys => [.. form[Figures].OfType<string>().Where(key => key.Length > 0).Distinct()];

    public bool AsksNobody => FilledRows.Length == 0;

    /// <summary>Returns the rows whose question plainly asks for a figure that the system knows.</summary>
    public IEnumerable<int> RowsAskingFor(KnownFigure figure) =>
        FilledRows.Where(row =>
            QuestionAt(row) is { Kind: null or QuestionKind.Number, Text: { } text } && figure.IsNamedBy(text)
        );

    /// <summary>Returns the form with a known figure in place of the questions that ask for it.</summary>
    public IFormCollection WithFigure(OfferedFigure choice)
    {
        var inputs = new Dictionary<string, StringValues>(form) { [Figures] = new([.. FigureKeys, choice.Key]) };
        foreach (var row in RowsAskingFor(choice.Figure))
            inputs.Remove(NameOf(row, RequestFields.Text));
        return new FormCollection(inputs);
    }

    public IFormCollection WithoutFigure(string key) =>
        new FormCollection(
            new Dictionary<string, StringValues>(form) { [Figures] = FigureKeys.Where(kept => kept != key).ToArray() }
        );

    public bool IsTicked(int unit) => Units.Contains(unit);

    private int[] Units =>
        field ??= [
            .. form[RequestFields.Units]
                .Select(id => int.TryParse(id, CultureInfo.InvariantCulture, out var unit) ? unit : 0),
        ];

    private int[] FilledRows =>
        [
            .. Enumerable
                .Range(0, RowCount)
                .Where(row =>
                    QuestionAt(row) is not { Text: null, Figure: null, Items.Count: 0, NumberColumns.Count: 0 }
                ),
        ];

    /// <summary>Empty questions are left out.</summary>
    public NewRequest ToRequest(int committee) =>
        new(
            TextAt(RequestFields.Name),
            [
                .. FilledRows.Select(QuestionAt),
                .. FigureKeys.Select(key => new NewQuestion(Text: null) { Figure = key }),
            ],
            TextAt(RequestFields.Due)
        )
        {
            Organisation = committee,
            Scope = ChoiceAt<RequestScope>(RequestFields.Scope),
            Units = Units,
            Repeats = ChoiceAt<RequestRhythm>(RequestFields.Repeats),
            Note = TextAt(RequestFields.Note),
        };

    /// <summary>Returns the errors of <see cref="ToRequest"/> at the rows in which the questions were typed.</summary>
    public FormErrors MapErrorsToInputs(FormErrors errors)
    {
        var rows = FilledRows;
        var byInput = errors
            .ByPath.OrderBy(error => Array.IndexOf(FieldsInPageOrder, FieldPath.Parts(error.Key).FirstOrDefault()))
            .GroupBy(error => InputOf(error.Key), error => error.Value)
            .ToDictionary(input => input.Key, IReadOnlyList<string> (input) => [.. input.SelectMany(list => list)]);
        return errors with { ByPath = byInput };

        string InputOf(string path) =>
            FieldPath.Parts(path).ToArray() switch
            {
                [RequestFields.Questions, int index, string column] when index < rows.Length => NameOf(
                    rows[index],
                    column
                ),
                [RequestFields.Questions, ..] => NameOf(0, RequestFields.Text),
                [RequestFields.Units, ..] => RequestFields.Scope,
                _ => path,
            };
    }

    public IFormCollection WithAnotherRow() =>
        new FormCollection(new Dictionary<string, StringValues>(form) { [Rows] = $"{RowCount + 1}" });

    private NewQuestion QuestionAt(int row) =>
        new(TextAt(NameOf(row, RequestFields.Text)))
        {
            Kind = ChoiceAt<QuestionKind>(NameOf(row, RequestFields.Kind)),
            Items = LinesAt(NameOf(row, RequestFields.Items)),
            NumberColumns = LinesAt(NameOf(row, RequestFields.NumberColumns)),
            Figure = TextAt(NameOf(row, RequestFields.Figure)),
        };

    private string[] LinesAt(string name) => TextAt(name)?.ReplaceLineEndings("\n").Split('\n') ?? [];
}
