using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.Content;

/// <summary>Shows what was recorded: fields with their corrections, repeats as tables, files by their names.</summary>
/// <param name="files">names of files by their ids</param>
/// <param name="papers">by the entry that made them</param>
internal sealed class ContentViews(
    RecordedContent recorded,
    CaseState @case,
    ViewContext context,
    FieldWords words,
    IReadOnlyDictionary<string, string> files,
    ILookup<int, PaperView> papers
)
{
    private const int MaxOpinions = 5,
        MaxRecentSteps = 4;

    public ContentView BuildAll()
    {
        var opening = Opening;
        var byContent = recorded.Steps.Reverse().Where(step => step != opening).ToLookup(step => step.HasContent);
        return new ContentView(
            Attention.List(recorded, words, context),
            SubjectSection(),
            [.. byContent[true].Select(step => Describe(step))],
            [
                .. byContent[false]
                    .Reverse()
                    .Select(step => new BareStepView(step.Last.StepName(context), step.Last.On)
                    {
                        IsDayOfEntry = IsDayOfEntry(step.Last),
                    }),
            ]
        );
    }

    private RecordedStep? Opening => recorded.Steps.LastOrDefault(step => step.Last.Node is { Opens: true });

    private ContentSubjectView SubjectSection(bool brief = false) =>
        new(Heading(), RegisterFields(Opening), Opening is { } opening ? Describe(opening, brief) : null);

    /// <summary>Returns what was sent with one task, without later changes.</summary>
    public ContentStepView? DescribeSent(int workItem) =>
        recorded.Steps.SelectMany(step => step.Submissions).LastOrDefault(submission => submission.WorkItem == workItem)
            is { } submission
            ? Describe(new RecordedStep(submission.Step, [submission]))
            : null;

    /// <summary>Returns what a person should read before deciding at a step.</summary>
    public DecisionView ForDecision(string decisionStep, DossierView dossier)
    {
        var opinions = Opinion
            .ListInCase(recorded, words, context)
            .Select(opinion => new SaidView(opinion.Words, opinion.By, opinion.Verdict, opinion.Agrees))
            .Distinct()
            .ToArray();
        var recentSteps = recorded
            .Steps.TakeLast(MaxRecentSteps)
            .Select(step => $"{step.Last.StepName(context)} {FormatDay(step.Last)}");
        var attached = recorded.Steps.SelectMany(step =>
            step.Last.Fields.Where(field => field is { Type: FieldType.File, Private: false })
                .SelectMany(field => Describe(field, step.Last.Data, step.Last, []).Files)
        );
        return new DecisionView(
            KeyFacts.List(recorded, @case, decisionStep, words, context),
            [.. opinions.Take(MaxOpinions)],
            [
                .. papers
                    .SelectMany(ofEntry => ofEntry)
                    .Where(paper => !paper.Lapsed)
                    .Reverse()
                    .DistinctBy(paper => (paper.Code, paper.Number)),
            ],
            [.. attached],
            dossier.Checked,
            dossier.Required,
            SubjectSection(brief: true),
            KeyStepViews(decisionStep),
            string.Join(" → ", recentSteps)
        )
        {
            MoreSaid = Math.Max(0, opinions.Length - MaxOpinions),
            SentBy = recorded
                .Steps.Select(step => step.Last)
                .LastOrDefault(submission => submission.Step != decisionStep && submission.Entry.Person is not null)
                is { } sent
                ? Describe(sent)
                : null,
        };
    }

    /// <summary>Returns what was filled in earlier, for a step that is not a decision. Null if nothing was filled in.</summary>
    public EarlierView? DescribeEarlier(string step)
    {
        var subject = SubjectSection(brief: true);
        var keySteps = KeyStepViews(step);
        // whoever fills in the opening form again already sees its values in the form
        if (subject.Opening?.Step.Id == step)
            subject = subject with { Opening = null };
        return keySteps.Count == 0 && subject.Opening is null ? null : new EarlierView(subject, keySteps);
    }

    private IReadOnlyList<ContentStepView> KeyStepViews(string currentStep) =>
        [
            .. ReturnsTo(currentStep),
            .. KeySteps(currentStep).Select(step => Describe(step, brief: true)).Where(step => !step.Lapsed),
        ];

    /// <summary>A step that returned the case counts as not done. Its form is still shown, because it says what to correct.</summary>
    private IEnumerable<ContentStepView> ReturnsTo(string currentStep) =>
        StepsBefore(currentStep)
            .Where(step => step.Last.ReturnTo == currentStep)
            .Select(step => Describe(step, brief: true))
            .Where(step => step is { Lapsed: true, Fields.Count: > 0 });

    /// <summary>
    /// Returns the steps on which the decision is based: those that the workflow marks as key, or that have a key field. If the workflow
    /// marks none, returns all earlier steps.
    /// </summary>
    private IEnumerable<RecordedStep> KeySteps(string currentStep) =>
        MarkedSteps(currentStep) is var marked
        && marked.Any(step => step.Last.Node is not HumanStep { AsksUnits: true })
            ? marked
            : StepsBefore(currentStep);

    private IEnumerable<RecordedStep> MarkedSteps(string currentStep) =>
        StepsBefore(currentStep)
            .Where(step =>
                step.Last.Node is HumanStep { AsksUnits: true }
                || step.Last.Node!.Key
                || step.Last.Fields.Any(field => field.Key)
            );

    private IEnumerable<RecordedStep> StepsBefore(string currentStep) =>
        recorded
            .Steps.Reverse()
            .Where(step => step is { HasContent: true, Last.Node: { Opens: false } node } && node.Id != currentStep);

    /// <param name="brief">leaves out identity fields and private fields, because no decision depends on them</param>
    public ContentStepView Describe(RecordedStep step, bool brief = false)
    {
        var last = step.Last;
        return new ContentStepView(
            step.Id,
            CaseLabels.Step(last.Step, last.Definition, context),
            [.. step.Submissions.Reverse().Select(Describe)],
            [
                .. last
                    .Fields.Where(field => !brief || field is { Identity: false, Private: false })
                    .Select(field => Describe(field, step))
                    .OfType<ContentFieldView>(),
                .. AnswersOf(step),
            ],
            last.Explanation is { } words ? context.Say(words) : null,
            [
                .. step
                    .Submissions.SelectMany(submission => papers[submission.Entry.Number])
                    .Where(paper => paper.Step == last.Step),
            ],
            IsReplaced(last)
        );
    }

    /// <summary>
    /// Whether a submission is void. A postponement is never void. A part, such as an invitation, is void only if one
    /// of its papers has lapsed.
    /// </summary>
    private bool IsReplaced(StepSubmission submission)
    {
        if (submission.ChosenOutcome is { DidNotHappen: true })
            return false;
        if (submission.IsPart)
            return papers[submission.Entry.Number].Any(paper => paper.Lapsed);
        var isRepeated = recorded.Steps.Any(other =>
            other.Last.Step == submission.Step && other.Last.Entry.Number > submission.Entry.Number
        );
        return @case.Visits.GetValueOrDefault(submission.Step) is { Lapsed: true }
            || isRepeated && submission.Node is { StandsAlone: true };
    }

    private string FormatDay(StepSubmission submission)
    {
        var day = submission.On.Print();
        return IsDayOfEntry(submission) ? context.Say($"(nhập ngày {day})", $"(entered on {day})") : day;
    }

    /// <summary>Returns the answers of a consultation as a table, and nothing for other steps.</summary>
    private IEnumerable<ContentFieldView> AnswersOf(RecordedStep step)
    {
        ContentRowView[] rows =
        [
            .. Opinion
                .Answers(step, words, context)
                .Select(answer => new ContentRowView(
                    [Cell(answer.By), Cell(answer.Verdict), Cell(answer.Words)],
                    false
                )),
        ];
        string[] columns =
        [
            context.Say("Ai trả lời", "Respondent"),
            context.Say("Trả lời", "Answer"),
            context.Say("Ý kiến", "Opinion"),
        ];
        if (rows.Length > 0)
            yield return new(
                "answers",
                FieldType.Repeat,
                context.Say("Từng ý kiến", "Individual responses"),
                null,
                columns,
                rows
            );

        static ContentValueView Cell(string? text) => new(text ?? "", null, []);
    }

    private ContentRoundView Describe(StepSubmission submission) =>
        new(
            submission.IsCorrection ? submission.Entry.At.Day : submission.On,
            submission.Author.Person is null
                ? context.Say(submission.Author.PersonName, "System")
                : submission.Author.PersonName,
            submission.Author.Role is { } role ? context.Role(role) : null,
            submission.OnBehalf,
            submission is { IsCorrection: false, ChosenOutcome: { } outcome } ? context.Say(outcome.Label) : null,
            submission.Comment is { Length: > 0 } comment ? comment : null,
            submission.ReturnTo is { } to ? CaseLabels.Step(to, submission.Definition, context).Name : null
        )
        {
            EnteredOn = submission.Author.At.Day,
            IsCorrection = submission.IsCorrection,
            DoneOnPaperBy = submission.PaperAuthor is { } author ? $"{context.Role(author.Role)} {author.Name}" : null,
            IsDayOfEntry = IsDayOfEntry(submission),
        };

    private bool IsDayOfEntry(StepSubmission submission) =>
        submission is { IsCorrection: false, Node: { } step } && CaseDays.IsDayOfEntry(step, submission.Data, @case);

    private ContentFieldView? Describe(Field field, RecordedStep step)
    {
        var last = step.Last;
        var earlier = step.Submissions.Reverse().Skip(1);
        var label = context.Say(context.WithSafeLabels(field, @case, last.Definition).Label);
        if (field.Type != FieldType.Repeat)
        {
            var value = Describe(
                field,
                last.Data,
                last,
                earlier.Select(submission => words.Format(field, submission.Data, submission))
            );
            return value.IsNothing ? null : new ContentFieldView(field.Id, field.Type, label, value, [], []);
        }
        if (words.IsHidden(field, last))
            return null;
        var rows = Rows(field, last, earlier.FirstOrDefault(submission => submission.GetValue(field.Id) is not null));
        var filledColumns = Enumerable
            .Range(0, field.Fields.Length)
            .Where(column => rows.Any(row => !row.Cells[column].IsNothing))
            .ToArray();
        string[] totals = [.. filledColumns.Select(column => words.TotalOf(field, field.Fields[column], last))];
        return rows.Count == 0
            ? null
            : new ContentFieldView(
                field.Id,
                field.Type,
                label,
                null,
                [.. filledColumns.Select(column => context.Say(field.Fields[column].Label))],
                [.. rows.Select(row => row with { Cells = [.. filledColumns.Select(column => row.Cells[column])] })]
            )
            {
                Totals = totals.Any(total => total.Length > 0) ? totals : [],
            };
    }

    /// <param name="before">the values in earlier submissions, newest first</param>
    private ContentValueView Describe(
        Field field,
        JsonElement data,
        StepSubmission submission,
        IEnumerable<string> before
    )
    {
        var text = words.Format(field, data, submission);
        var old = before.FirstOrDefault(earlier => earlier != text);
        if (field.Type != FieldType.File)
            return new(text, old is { Length: > 0 } ? old : null, []);
        if (words.IsHidden(field, submission))
            return new(text, null, []);
        var ids = FieldViews.RowsAt(data, field.Id).Select(id => id.ToString());
        return new(
            "",
            null,
            [.. ids.Select(id => new ContentFileView(id, files.GetValueOrDefault(id) ?? context.Say("Tệp", "File")))]
        );
    }

    /// <summary>Returns the rows of a repeat. Each row is compared with the earlier row that has the most cells in common with it.</summary>
    private List<ContentRowView> Rows(Field repeat, StepSubmission last, StepSubmission? earlier)
    {
        var old = (earlier?.RowsOf(repeat) ?? [])
            .Select((row, index) => (Row: row, Index: index, Cells: CellsOf(row, earlier!)))
            .ToList();
        var views = new List<ContentRowView>();
        foreach (var (index, row) in last.RowsOf(repeat).Index())
        {
            var cells = CellsOf(row, last);
            var closest = old.Select(entry =>
                    (
                        OldRow: entry,
                        Same: entry.Cells.Zip(cells).Count(pair => pair.First.Length > 0 && pair.First == pair.Second)
                    )
                )
                .Where(pair => pair.Same > 0)
                .OrderByDescending(pair => pair.Same)
                .ThenByDescending(pair => pair.OldRow.Index == index)
                .Select(pair => pair.OldRow)
                .FirstOrDefault();
            if (closest.Cells is not null)
                old.Remove(closest);
            var values = repeat.Fields.Select(
                (column, at) => Describe(column, row, last, closest.Cells is null ? [] : [closest.Cells[at]])
            );
            views.Add(new([.. values], LeftOut: false));
        }
        foreach (var (row, _, _) in old)
            views.Add(new([.. repeat.Fields.Select(column => Describe(column, row, earlier!, []))], LeftOut: true));
        return views;

        string[] CellsOf(JsonElement row, StepSubmission submission) =>
            [.. repeat.Fields.Select(column => words.Format(column, row, submission))];
    }

    private string Heading() =>
        @case.Subject.Kind switch
        {
            Subject.OrganisationKind => context.Say("Tổ chức được xét", "Organisation concerned"),
            Subject.Member => context.Say("Đảng viên được xét", "Member concerned"),
            _ => context.Say("Người được xét", "Person concerned"),
        };

    /// <summary>Returns the subject's dates from the register, except those that the opening form already has.</summary>
    private IReadOnlyList<ContentFieldView> RegisterFields(RecordedStep? opening)
    {
        var facts = @case.Subject.Facts;
        (string Id, string Label, DateOnly? Day)[] days =
        [
            ("birthDate", context.Say("Ngày sinh", "Date of birth"), facts.BirthDate),
            ("joinDate", context.Say("Ngày vào Đảng", "Joined"), facts.JoinDate),
            ("probationEnd", context.Say("Ngày hết dự bị", "Probation ends"), facts.ProbationEnd),
            ("officialDate", context.Say("Ngày chính thức", "Full member since"), facts.OfficialDate),
        ];
        return
        [
            .. days.Where(day => day.Day is not null && opening?.Last.GetValue(day.Id) is null)
                .Select(day => new ContentFieldView(
                    day.Id,
                    FieldType.Date,
                    day.Label,
                    new ContentValueView(day.Day!.Value.Print(), null, []),
                    [],
                    []
                )),
        ];
    }
}
