using System.Text.Json.Serialization;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Cases.Content;

/// <summary>What a person reads before deciding.</summary>
/// <param name="Facts">at most three, the newest first</param>
/// <param name="Said">what others said in their own words, and who did not agree</param>
/// <param name="Subject">whom it is about, with the form that opened the case</param>
/// <param name="KeySteps">what was typed at the steps whose results matter, the newest first</param>
/// <param name="Way">the last steps in one line</param>
public sealed record DecisionView(
    IReadOnlyList<KeyFactView> Facts,
    IReadOnlyList<SaidView> Said,
    IReadOnlyList<PaperView> Papers,
    IReadOnlyList<ContentFileView> Files,
    int DossierChecked,
    int DossierRequired,
    ContentSubjectView Subject,
    IReadOnlyList<ContentStepView> KeySteps,
    string Way
)
{
    /// <summary>Who completed the previous step, and so is asking for the decision.</summary>
    public ContentRoundView? SentBy { get; init; }

    /// <summary>The number of further opinions in the case that are not listed here.</summary>
    public int MoreSaid { get; init; }
}

/// <summary>What was filled in at earlier steps, shown to the person who continues the case.</summary>
/// <param name="KeySteps">the newest first</param>
public sealed record EarlierView(ContentSubjectView Subject, IReadOnlyList<ContentStepView> KeySteps);

/// <param name="Note">when, or at which step</param>
public sealed record KeyFactView(string Label, string Words, string Note)
{
    /// <summary>It is the outcome or the answer that the workflow names first.</summary>
    [JsonIgnore]
    public bool Agrees { get; init; }
}

/// <summary>An opinion that somebody gave in the case.</summary>
/// <param name="Verdict">null: a remark</param>
public sealed record SaidView(string? Words, string By, string? Verdict, bool Agrees);
