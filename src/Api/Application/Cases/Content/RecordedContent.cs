using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.Content;

/// <summary>One completion of a step, or one interrupt: what was typed, and by whom.</summary>
/// <param name="Definition">the version on which the case ran at that time; field labels come from it</param>
internal sealed record StepSubmission(
    CaseEntry Entry,
    int? WorkItem,
    string Step,
    JsonElement Data,
    Definition Definition
)
{
    /// <summary>The day on which it happened. It may be long before the day of <see cref="Entry"/>.</summary>
    public required DateOnly On { get; init; }
    public string? Outcome { get; init; }
    public string? Comment { get; init; }
    public string? ReturnTo { get; init; }

    /// <summary>The human step from which the case had come.</summary>
    public string? From { get; init; }
    public bool OnBehalf { get; init; }

    /// <summary>Who did the step on paper, if <see cref="Author"/> has only entered it.</summary>
    public PaperAuthor? PaperAuthor { get; init; }

    /// <summary>The entry of whoever filled in the form. It differs from <see cref="Entry"/> if a second person confirmed the form.</summary>
    public CaseEntry Author { get; init; } = Entry;

    /// <summary>The entry of whoever wrote the comment.</summary>
    public CaseEntry Commenter { get; init; } = Entry;
    public bool IsAtSitting { get; init; }

    /// <summary>This submission corrects the previous one.</summary>
    public bool IsCorrection => Corrects is not null;

    /// <summary>The entry that this submission corrects; null if it is not a correction.</summary>
    public int? Corrects { get; init; }
    public VoteRecord? Vote { get; init; }

    /// <summary>What the step's kind computed in addition to the form.</summary>
    public JsonElement? Record { get; init; }

    /// <summary>The result with its calculation.</summary>
    public Text? Explanation { get; init; }

    public HumanStep? Node => Definition.Nodes.GetValueOrDefault(Step) as HumanStep;
    public ImmutableArray<Field> Fields => MergeFieldBuilder.FieldsOf(Definition, Step);
    public Outcome? ChosenOutcome => Outcome is { } id ? Node?.Outcome(id) : null;

    /// <summary>Whether it finished only a part of its step, such as the invitation to a meeting.</summary>
    public bool IsPart => Node?.Parts.Any(part => part.Id == Outcome) == true;

    /// <summary>Whether the submission ended with the step's first outcome, which is the main path.</summary>
    public bool IsOnMainPath => Node?.Outcomes is not [var first, ..] || first.Id == Outcome;

    public JsonElement? GetValue(string field) => FieldViews.GetValue(Data, field);

    public JsonElement[] RowsOf(Field repeat) => FieldViews.RowsAt(Data, repeat.Id);

    public string StepName(ViewContext context) => CaseLabels.Step(Step, Definition, context).Name;
}

/// <summary>
/// A step with its submissions, oldest first. A repeated form starts with its earlier values, so its submissions are one record with corrections.
/// Each meeting and each paper is a separate record.
/// </summary>
internal sealed record RecordedStep(string Id, ImmutableArray<StepSubmission> Submissions)
{
    public StepSubmission Last => Submissions[^1];

    /// <summary>Whether anybody typed anything.</summary>
    public bool HasContent =>
        Submissions.Any(submission =>
            submission.Comment is { Length: > 0 }
            || submission.Explanation is not null
            || submission.Fields.Any(formField => submission.GetValue(formField.Id) is not null)
        );
}

/// <summary>Words that belong to no form: a remark in the case, a second person's objection.</summary>
internal sealed record Remark(CaseEntry Entry, string Words);

/// <summary>What was typed into a case, read from its history in one pass. Storage has already removed what the viewer may not see.</summary>
/// <param name="Steps">ordered by their last completion</param>
internal sealed record RecordedContent(ImmutableArray<RecordedStep> Steps, ImmutableArray<Remark> Remarks)
{
    public static RecordedContent From(
        IEnumerable<CaseEntry> entries,
        Definition latest,
        Func<string, Definition?> findVersion,
        Language language
    )
    {
        var definition = latest;
        var submissions = new List<StepSubmission>();
        var unconfirmed = new Dictionary<int, (CaseEntry Entry, string? Comment)>();
        var remarks = ImmutableArray.CreateBuilder<Remark>();
        foreach (var entry in entries)
        foreach (var @event in entry.Events)
        {
            if (HistorySentences.VersionIn(@event) is { } version)
                definition = findVersion(version) ?? definition;
            switch (@event)
            {
                case SheetEntered entered:
                    unconfirmed[entered.WorkItem] = (entry, entered.Sheet.Comment);
                    break;
                case WorkItemCompleted done:
                    var (author, authorComment) = unconfirmed.GetValueOrDefault(done.WorkItem, (entry, null));
                    submissions.Add(
                        new StepSubmission(entry, done.WorkItem, done.Step, done.Data, definition)
                        {
                            On = CaseDays.GetDay(
                                definition.Nodes.GetValueOrDefault(done.Step) as HumanStep,
                                done.On,
                                entry.At
                            ),
                            Author = author,
                            Commenter = authorComment is null ? entry : author,
                            IsAtSitting = done is { Sitting: not null, Body.Body: not Bodies.CellMeeting },
                            Outcome = done.Outcome,
                            Comment = done.Comment,
                            ReturnTo = done.ReturnTo,
                            From = done.From,
                            OnBehalf = done.How == Holder.OnBehalf,
                            PaperAuthor = done.PaperAuthor,
                            Vote = done.Vote,
                            Record = done.Record,
                            Explanation = done.Explanation,
                        }
                    );
                    break;
                case StepCorrected corrected
                    when submissions.FindLast(submission => submission.Step == corrected.Step) is { } original:
                    if (corrected.On is { } day)
                        submissions = submissions.ConvertAll(sent =>
                            sent.Entry.Number == corrected.Entry && sent.Step == corrected.Step
                                ? sent with
                                {
                                    On = day,
                                }
                                : sent
                        );
                    submissions.Add(
                        original with
                        {
                            Entry = entry,
                            On = corrected.On ?? original.On,
                            Author = entry,
                            Commenter = entry,
                            Data = corrected.Data,
                            Comment = $"{LabelOf(corrected).In(language)}: {corrected.Reason}",
                            OnBehalf = false,
                            PaperAuthor = null,
                            Corrects = corrected.Entry,
                            Vote = corrected.Vote,
                            Explanation = corrected.Vote is { } vote ? new(vote.Vi, vote.En) : corrected.Words,
                        }
                    );
                    break;
                case InterruptRaised raised:
                    submissions.Add(
                        new StepSubmission(entry, null, raised.Interrupt, raised.Data, definition) { On = raised.On }
                    );
                    break;
                // submissions that were undone are left out
                case TakenBack takenBack:
                    submissions.RemoveAll(submission => submission.Entry.Number > takenBack.Before.Version);
                    break;
                case CaseRewound { KeepsCorrections: true } rewound:
                    submissions.RemoveAll(submission =>
                        (submission.Corrects ?? submission.Entry.Number) >= rewound.Entry
                    );
                    break;
                case CaseRewound rewound:
                    submissions.RemoveAll(submission => submission.Entry.Number >= rewound.Entry);
                    break;
                case CommentAdded comment:
                    remarks.Add(new Remark(entry, comment.Text));
                    break;
                case SheetDisputed disputed:
                    remarks.Add(new Remark(entry, disputed.Reason));
                    break;
            }
        }
        return new RecordedContent(GroupByStep(submissions), remarks.ToImmutable());
    }

    private static Text LabelOf(StepCorrected corrected) =>
        corrected.ProposedBy is { } name
            ? new($"Đính chính theo đề nghị của {name}", $"Correction proposed by {name}")
            : new("Đính chính", "Correction");

    private static ImmutableArray<RecordedStep> GroupByStep(List<StepSubmission> submissions)
    {
        var steps = new List<RecordedStep>();
        foreach (var submission in submissions)
        {
            var previousIndex = steps.FindLastIndex(step => step.Last.Step == submission.Step);
            if (previousIndex >= 0 && (submission.IsCorrection || submission.Node is { StandsAlone: false }))
            {
                steps.Add(steps[previousIndex] with { Submissions = steps[previousIndex].Submissions.Add(submission) });
                steps.RemoveAt(previousIndex);
            }
            else
            {
                var times = steps.Count(step => step.Last.Step == submission.Step) + 1;
                steps.Add(new RecordedStep(times == 1 ? submission.Step : $"{submission.Step}-{times}", [submission]));
            }
        }
        return [.. steps];
    }
}
