using Procedures.Api.Application.Viewing;

namespace Procedures.Api.Application.Cases.Content;

/// <summary>Everything that was typed into a case, as far as the viewer may know it: the answer of GET /api/cases/{id}/content and a tab of the case page.</summary>
/// <param name="Attention">remarks, returns, corrections, and who did not agree; newest first</param>
/// <param name="Steps">newest first</param>
/// <param name="Without">steps at which nothing was typed, oldest first</param>
public sealed record ContentView(
    IReadOnlyList<AttentionView> Attention,
    ContentSubjectView Subject,
    IReadOnlyList<ContentStepView> Steps,
    IReadOnlyList<BareStepView> Without
);

/// <param name="Words">what it is; <paramref name="Quote"/> what somebody wrote himself</param>
/// <param name="Step">id of the step told in <see cref="ContentView.Steps"/> where it stands; null: nowhere else</param>
public sealed record AttentionView(string Words, string? Quote, DateOnly On, string? Step);

/// <summary>Whom the case is about: what the register says, and the form that opened the case.</summary>
/// <param name="Opening">null until that form was sent</param>
public sealed record ContentSubjectView(
    string Heading,
    IReadOnlyList<ContentFieldView> Register,
    ContentStepView? Opening
);

/// <summary>What was recorded at a step. A form that was sent again is one step with its corrections; every vote and every paper stands for itself.</summary>
/// <param name="Id">the step's id, from its second vote or paper on with its number: "cell-vote-2"</param>
/// <param name="Rounds">who sent it and when, the last one first</param>
/// <param name="Vote">the result of a vote, or of any other step that finds one, with its arithmetic</param>
/// <param name="Lapsed">a later round has taken its place, or has to</param>
public sealed record ContentStepView(
    string Id,
    StepReference Step,
    IReadOnlyList<ContentRoundView> Rounds,
    IReadOnlyList<ContentFieldView> Fields,
    string? Vote,
    IReadOnlyList<PaperView> Papers,
    bool Lapsed
);

/// <param name="On">the day it was typed</param>
/// <param name="ReturnedTo">the step to which the case went back with it</param>
public sealed record ContentRoundView(
    DateOnly On,
    string By,
    string? Post,
    bool OnBehalf,
    string? Outcome,
    string? Comment,
    string? ReturnedTo
);

/// <summary>A field in which something stands. A repeat has <c>Rows</c> under the names of its <c>Columns</c>, every other one a <c>Value</c>.</summary>
/// <param name="Type">as in forms: text, longText, date …</param>
public sealed record ContentFieldView(
    string Id,
    string Type,
    string Label,
    ContentValueView? Value,
    IReadOnlyList<string> Columns,
    IReadOnlyList<ContentRowView> Rows
);

/// <param name="Before">what stood there before it was corrected</param>
public sealed record ContentValueView(string Words, string? Before, IReadOnlyList<ContentFileView> Files)
{
    public static readonly ContentValueView Nothing = new("", null, []);
    public bool IsNothing => Words.Length == 0 && Before is null && Files.Count == 0;
}

/// <param name="LeftOut">stood in the form before it was corrected</param>
public sealed record ContentRowView(IReadOnlyList<ContentValueView> Cells, bool LeftOut);

/// <summary>A file to open at /files/{id}.</summary>
public sealed record ContentFileView(string Id, string Name);

public sealed record BareStepView(string Name, DateOnly On);
