using System.ComponentModel.DataAnnotations;
using Procedures.Requests;

namespace Procedures.Api.Application.Cases.Requests;

/// <summary>A request to the units below a committee.</summary>
/// <param name="Name">the title that the units see</param>
/// <param name="Due">the last day for an answer that is on time: <c>2026-01-09</c> or <c>09/01/2026</c></param>
public sealed record NewRequest(
    [Required] string? Name,
    [Required] IReadOnlyList<NewQuestion?>? Questions,
    [Required] string? Due
)
{
    /// <summary>The id of the committee that asks. The default is the highest one that the caller works for.</summary>
    public int? Organisation { get; init; }

    /// <summary>The default is <c>below</c>.</summary>
    public RequestScope? Scope { get; init; }

    /// <summary>For the scope <c>chosen</c>: the ids of the units.</summary>
    public IReadOnlyList<int>? Units { get; init; }

    /// <summary>The default is <c>once</c>.</summary>
    public RequestRhythm? Repeats { get; init; }

    /// <summary>Guidance for the units.</summary>
    public string? Note { get; init; }

    /// <summary>Returns the request's first form. The engine checks it.</summary>
    internal JsonElement ToForm() =>
        JsonSerializer.SerializeToElement(
            new Dictionary<string, object?>
            {
                [RequestFields.Name] = Name,
                [RequestFields.Questions] = (Questions ?? []).Select(question => question?.ToRow()),
                [RequestFields.Scope] = RequestFields.IdOf(Scope ?? RequestScope.Below),
                [RequestFields.Units] = (Units ?? []).Select(unit => new Dictionary<string, int>
                {
                    [RequestFields.Unit] = unit,
                }),
                [RequestFields.Due] = Due,
                [RequestFields.Repeats] = RequestFields.IdOf(Repeats ?? RequestRhythm.Once),
                [RequestFields.Note] = Note,
            }
        );
}

/// <summary>A question of a request. Its answer is the field <c>q1</c>, <c>q2</c> … of each unit's task, by its position.</summary>
public sealed record NewQuestion([Required] string? Text)
{
    /// <summary>The default is <c>number</c>.</summary>
    public QuestionKind? Kind { get; init; }

    /// <summary>The options of a choice, or the text columns of a table.</summary>
    public IReadOnlyList<string>? Items { get; init; }

    /// <summary>The columns of a table that hold numbers. They follow the text columns.</summary>
    public IReadOnlyList<string>? NumberColumns { get; init; }

    /// <summary>A figure that the system knows, such as <c>members.women</c> or <c>admitted/last-month</c>. Nobody is asked such a question.</summary>
    public string? Figure { get; init; }

    internal Dictionary<string, string?> ToRow() =>
        new()
        {
            [RequestFields.Text] = Text,
            [RequestFields.Kind] = RequestFields.IdOf(Kind ?? QuestionKind.Number),
            [RequestFields.Items] = Kind is QuestionKind.Choice or QuestionKind.Table ? LinesOf(Items) : null,
            [RequestFields.NumberColumns] = Kind is QuestionKind.Table ? LinesOf(NumberColumns) : null,
            [RequestFields.Figure] = Figure,
        };

    private static string LinesOf(IReadOnlyList<string>? names) => string.Join('\n', names ?? []);
}
