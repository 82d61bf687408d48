using System.Text.Json.Serialization;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.Content;

/// <summary>Everything that was typed into a case, as far as the viewer may see it: the answer of GET /api/cases/{id}/content and a tab of the case page.</summary>
/// <param name="Attention">remarks, returns, corrections, and who did not agree; newest first</param>
/// <param name="Steps">newest first</param>
/// <param name="Without">steps at which nothing was typed, oldest first</param>
public sealed record ContentView(
    IReadOnlyList<AttentionView> Attention,
    ContentSubjectView Subject,
    IReadOnlyList<ContentStepView> Steps,
    IReadOnlyList<BareStepView> Without
);

/// <param name="Words">describes the item; <paramref name="Quote"/> holds the person's own words</param>
/// <param name="Step">id of the step in <see cref="ContentView.Steps"/> that contains the item; null if no step does</param>
public sealed record AttentionView(string Words, string? Quote, DateOnly On, string? Step);

/// <summary>The subject of the case: the data in the register, and the form that opened the case.</summary>
/// <param name="Opening">null until that form was sent</param>
public sealed record ContentSubjectView(
    string Heading,
    IReadOnlyList<ContentFieldView> Register,
    ContentStepView? Opening
);

/// <summary>
/// What was recorded at a step. A form that was sent again is one step with corrections. Each vote and each paper is listed separately.
/// </summary>
/// <param name="Id">the step's id; from the second vote or paper on, a number is appended: "cell-vote-2"</param>
/// <param name="Rounds">who sent it and when, the last one first</param>
/// <param name="Vote">the result with its calculation, for a vote or any other step that computes a result</param>
/// <param name="Lapsed">a later round has replaced it, or must replace it</param>
public sealed record ContentStepView(
    string Id,
    StepReference Step,
    IReadOnlyList<ContentRoundView> Rounds,
    IReadOnlyList<ContentFieldView> Fields,
    string? Vote,
    IReadOnlyList<PaperView> Papers,
    bool Lapsed
);

/// <param name="On">the day on which it happened; for a correction, the day of the correction</param>
/// <param name="ReturnedTo">the step to which this round returned the case</param>
public sealed record ContentRoundView(
    DateOnly On,
    string By,
    string? Post,
    bool OnBehalf,
    string? Outcome,
    string? Comment,
    string? ReturnedTo
)
{
    /// <summary>It corrects an earlier round, whose sender remains the author of the step.</summary>
    public bool IsCorrection { get; init; }

    /// <summary>The day on which it was typed.</summary>
    public DateOnly EnteredOn { get; init; }

    /// <summary>The post and name of whoever did it on paper, if <see cref="By"/> has only entered it.</summary>
    public string? DoneOnPaperBy { get; init; }

    /// <summary>Nobody gave the step a date, although the case was entered after the fact.</summary>
    [JsonIgnore]
    public bool IsDayOfEntry { get; init; }
}

/// <summary>A field that is filled in. A repeat has <c>Columns</c> and <c>Rows</c>. Every other field has a <c>Value</c>.</summary>
/// <param name="Type">as in forms: text, longText, date …</param>
public sealed record ContentFieldView(
    string Id,
    [property: JsonConverter(typeof(FieldTypeJson))] FieldType Type,
    string Label,
    ContentValueView? Value,
    IReadOnlyList<string> Columns,
    IReadOnlyList<ContentRowView> Rows
)
{
    /// <summary>For each column its total, or an empty text. The list is empty if no column has a total.</summary>
    public IReadOnlyList<string> Totals { get; init; } = [];
}

/// <param name="Before">the value before it was corrected</param>
public sealed record ContentValueView(string Words, string? Before, IReadOnlyList<ContentFileView> Files)
{
    public bool IsNothing => Words.Length == 0 && Before is null && Files.Count == 0;
}

/// <param name="LeftOut">a correction removed the row from the form</param>
public sealed record ContentRowView(IReadOnlyList<ContentValueView> Cells, bool LeftOut);

/// <summary>A file to open at /files/{id}.</summary>
public sealed record ContentFileView(string Id, string Name);

public sealed record BareStepView(string Name, DateOnly On)
{
    /// <summary>Nobody gave the step a date, although the case was entered after the fact.</summary>
    [JsonIgnore]
    public bool IsDayOfEntry { get; init; }
}
