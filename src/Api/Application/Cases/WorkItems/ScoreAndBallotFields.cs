using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Guarding;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>
/// Adds extra data to form fields. A points field gets its criteria and the grades that they allow. A votes field gets its ballot.
/// </summary>
internal static class ScoreAndBallotFields
{
    public static FieldView Build(FieldView field, Offer offer, ViewContext context)
    {
        if (offer.Scores.TryGetValue(field.Id, out var scores))
            return field with { Scores = Scores(scores, context) };
        if (field is { Id: GradedFields.Votes, Type: FieldType.Repeat } && offer.Sheet?.Ballot is { } ballot)
            return field with { Ballot = WithUsualGrade(Ballot(ballot, context), ballot.Proposed) };
        return field;
    }

    private static BallotView WithUsualGrade(BallotView ballot, string? proposed) =>
        ballot with
        {
            Usual = ballot.Grades.FirstOrDefault(grade => grade.Id == proposed && grade.Barred is null),
        };

    private static BallotView Ballot(OfferedBallot ballot, ViewContext context) =>
        new(
            ballot.Base,
            ballot.Needed,
            ballot.PresentNeeded,
            [
                .. ballot.Grades.Select(grade => new BallotGradeView(
                    grade.Id,
                    context.Say(grade.Name),
                    context.Say(grade.Short),
                    AccumulationOf(grade.Accumulates, grade.Decides),
                    grade.Needed,
                    WhyBarred(grade.Barred, context)
                )
                {
                    Decides = grade.Decides,
                }),
            ]
        )
        {
            One = context.Say(ballot.One ?? new Text("mức", "grade")),
            Question = ballot.Question is { } question ? context.Say(question) : null,
        };

    internal static string AccumulationOf(Accumulates accumulates, bool decides) =>
        accumulates switch
        {
            Accumulates.Always => BallotGradeView.Ends,
            Accumulates.Deciding => decides ? BallotGradeView.Ends : BallotGradeView.GoesUp,
            Accumulates.Never => BallotGradeView.FlowsDown,
        };

    internal static ScoresView Scores(OfferedScores scores, ViewContext context) =>
        new(
            scores.By,
            [
                .. scores.Lines.Select(line => new ScoreLineView(
                    line.Id,
                    line.Group,
                    context.Say(line.Label),
                    line.Max,
                    line.Step,
                    line.Kind,
                    line.Points
                )),
            ],
            [
                .. scores.Bands.Select(band => new BandView(
                    band.Id,
                    context.Say(band.Name),
                    band.From,
                    WhyBarred(band.Barred, context)
                )),
            ],
            [
                .. scores.Before.Select(column => new ScoredBeforeView(
                    context.Say(column.Name),
                    column.Sum,
                    scores.Bands.FirstOrDefault(band => band.Id == column.Grade) is { } grade
                        ? context.Say(grade.Name)
                        : null
                )),
            ],
            scores.Sum,
            scores.Ceiling,
            scores.Chosen
        );

    /// <summary>The reason may be a sanction, which an offline copy must not reveal.</summary>
    private static string? WhyBarred(Text? reason, ViewContext context) =>
        reason is { } why ? context.Say(context.Viewer.IsOfflineCopy ? SanctionWords.NeutralReason : why) : null;
}
