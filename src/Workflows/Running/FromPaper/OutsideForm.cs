using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>
/// A step as it is entered from the paper of a province outside the system. The form asks for that paper's number, date and signer, and
/// for the result. It counts no votes, prints nothing, and takes no number from a book.
/// </summary>
/// <param name="Original">the step as the workflow defines it</param>
/// <param name="NumberField">the field with the paper's number: the step's own, if it has one</param>
/// <param name="DateField">the field with the paper's date</param>
internal sealed record OutsideForm(HumanStep Original, string NumberField, string DateField)
    : HumanStep(Original.Id, Original.Label)
{
    private const string Number = "provinceNumber";
    private const string Date = "provinceDate";
    private const string Signer = "provinceSigner";

    public override string Kind => "task";
    public override bool IsOutside => true;
    public override bool StandsAlone => true;
    public override bool NeedsFacts => Original.NeedsFacts;
    public override string? CompetentAs => Original.CompetentAs;
    public override ImmutableArray<RecordPath> Paths => Original.Paths;

    /// <summary>Whether a stored form was entered this way.</summary>
    public static bool WasUsedFor(JsonElement form) => !Value.GetValue(form, Signer).IsEmpty;

    public static OutsideForm Build(HumanStep step, Definition definition)
    {
        var printed = definition.Papers.FirstOrDefault(paper =>
            paper.Of.Contains(step.Id) && paper.NumberField is not null
        );
        var issued = step.Issues is { Rows: null } ? step.Issues : null;
        var number = issued?.NumberField ?? printed?.NumberField ?? Number;
        var date = issued?.DateField ?? printed?.DateField ?? Date;
        var eventDate = step.EventDate ?? step.Parts.LastOrDefault()?.EventDate ?? date;
        var isCounted = step.IsConfirmed || step.IsMeeting || !step.Parts.IsEmpty;

        // what the province has counted or scored is not on its paper
        HashSet<string> leftOut =
        [
            .. isCounted ? step.KindFields.Select(field => field.Id).Where(id => id != eventDate) : [],
            .. step.Fields.Where(field => field.Scores is not null).Select(field => field.Id),
        ];
        var ownFields = PaperForms
            .AdaptStep(step with { EventDate = eventDate }, definition)
            .Fields.Where(field => !leftOut.Contains(field.Id) && field.Id != number && field.Id != date)
            .Where(field => field.Id != StepDay.FieldId || field.Id == eventDate);
        return new(step, number, date)
        {
            Who = step.Who,
            Basis = step.Basis,
            Class = step.Class,
            SecretUntil = step.SecretUntil,
            Neutral = step.Neutral,
            Deadline = step.Deadline,
            Effects = step.Effects,
            Reroute = step.Reroute,
            EventDate = eventDate,
            Instructions = new(
                "Bước này do cấp tỉnh làm. Khi có văn bản của tỉnh, đồng chí ghi lại theo đúng văn bản đó.",
                "The province does this step. When its paper arrives, enter what the paper says."
            ),
            Fields = [.. PaperFields(step, number, date), .. GradeFields(step), .. ownFields],
            Outcomes = [.. OutcomesOf(step)],
            Dossier = isCounted ? [] : step.Dossier,
            Checks = isCounted ? [] : step.Checks.RemoveAll(check => ReadsAnyField(check, leftOut, step)),
        };
    }

    private static bool ReadsAnyField(OutcomeCheck check, HashSet<string> fields, HumanStep step) =>
        check
            .That.References.Select(reference => reference.Name)
            .Append(check.Path)
            .Select(path => path.Split('.'))
            .Any(path => fields.Contains(path is [var head, var field, ..] && head == step.Id ? field : path[0]));

    private static Field[] PaperFields(HumanStep step, string number, string date) =>
        [
            new(number, FieldType.Text, new("Số văn bản của tỉnh", "Number of the province’s paper"))
            {
                Required = true,
                Help = new("Như ghi trên bản giấy, ví dụ 125-QĐ/TU.", "As on the paper, such as 125-QĐ/TU."),
            },
            new(date, FieldType.Date, new("Ngày của văn bản", "Date of the paper"))
            {
                Required = true,
                NotBefore = step.Field(date)?.NotBefore ?? [],
                NotAfter = step.Field(date)?.NotAfter ?? [],
            },
            new(Signer, FieldType.Text, new("Người ký", "Signed by")) { Required = true },
        ];

    private static Field[] GradeFields(HumanStep step) =>
        step.RuleOfGrades is { } grades
            ?
            [
                new(GradedFields.Grade, FieldType.Choice, new("Mức ghi trong văn bản", "Grade on the paper"))
                {
                    OptionsFrom = RuleChoices.From(grades),
                    Required = step.Outcome(GradedVote.None) is null,
                },
            ]
            : [];

    /// <summary>
    /// Leaves out the outcomes of a meeting without a result, because such a meeting sends no paper. If the province
    /// may decide, the outcome that only proposes is left out too.
    /// </summary>
    private static IEnumerable<Outcome> OutcomesOf(HumanStep step)
    {
        var mayDecide = step.RuleOfGrades is not null && step.Outcome(GradedVote.Decided) is not null;
        return step
            .Outcomes.Where(outcome => outcome.Id is not (Steps.Outcome.NoMeeting or GradedVote.NoneReached))
            .Where(outcome => !mayDecide || outcome.Id != GradedVote.Proposes)
            .Select(outcome => outcome with { Computed = false });
    }

    internal override Seat? Seat(StepContext context) => Original.Seat(context);

    /// <summary>One paper often answers several steps in a row, so the form begins with the paper of the step before.</summary>
    internal override JsonObject Prefill(StepContext context)
    {
        var from = context.Item is { } item ? context.Case.Tokens.GetValueOrDefault(item.Token)?.From : null;
        if (from is null || context.Visit(from) is not { Lapsed: false } before || context.Item?.Returned is not null)
            return [];
        if (Value.GetValue(before.Data, Number).IsEmpty)
            return [];
        return new()
        {
            [NumberField] = Value.TextAt(before.Data, Number),
            [DateField] = Value.TextAt(before.Data, Date),
            [Signer] = Value.TextAt(before.Data, Signer),
        };
    }

    internal override Settled? Settle(StepContext context, JsonElement data, Errors errors)
    {
        if (context.Chosen is not { } chosen)
            return null;
        var grade = GradeIn(context, data);
        var needsGrade = Original.RuleOfGrades is not null && chosen.Id != GradedVote.None;
        if (needsGrade && grade is null)
        {
            errors.Add(
                GradedFields.Grade,
                new("Đề nghị chọn mức ghi trong văn bản.", "Choose the grade on the paper.")
            );
            return null;
        }

        var number = Value.TextAt(data, NumberField) ?? "";
        var day = Value.GetValue(data, DateField).Day ?? context.On;
        var signer = Value.TextAt(data, Signer);
        var source = new Text(
            $"Theo văn bản của tỉnh số {number} ngày {day.Print()}, do {signer} ký.",
            $"From the province’s paper no. {number} of {day.Print()}, signed by {signer}."
        );
        if (!needsGrade || grade is null)
            return new(chosen.Id, source)
            {
                PrintsNothing = true,
                Brings = ReceivedPaperEvents(context, chosen, number, day),
            };

        var explanation = new Text(
            $"{grade.Name.Vi.UpperFirst()}. {source.Vi}",
            $"{grade.Name.En.UpperFirst()}. {source.En}"
        );
        var isNone = grade.Id == Grade.None && Outcome(GradedVote.None) is not null;
        return new(isNone ? GradedVote.None : chosen.Id, explanation)
        {
            PrintsNothing = true,
            Record = Settled.SerializeRecord(
                new
                {
                    grade = grade.Id,
                    gradeName = grade.Vi,
                    words = explanation.Vi,
                }
            ),
        };
    }

    private Grade? GradeIn(StepContext context, JsonElement data) =>
        Original.RuleOfGrades is { } rule && Value.TextAt(data, GradedFields.Grade) is { } id
            ? context.Rule(rule).Grades.Find(id)
            : null;

    /// <summary>
    /// Records the province's paper in place of the one that the step would issue, so that later steps can cite it and
    /// the dossier has it.
    /// </summary>
    private ImmutableArray<CaseEvent> ReceivedPaperEvents(
        StepContext context,
        Outcome chosen,
        string number,
        DateOnly day
    )
    {
        if (Original.Issues is not { } document || chosen.Id != DocumentStep.Issued)
            return [];
        var tree = context.Facts.Organisations;
        var paper = new IssuedPaper(document.Code, number, day, tree.Root, Id);
        return
        [
            new PaperIssued(paper, PaperSeries.Resolve(document.Series, tree.Root, tree, day), day.Year)
            {
                IsOutside = true,
            },
        ];
    }
}
