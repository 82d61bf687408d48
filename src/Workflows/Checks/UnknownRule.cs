using Procedures.Definitions;
using Procedures.Papers;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>A rule id that no rule file has, or whose value is of another kind than the step needs: a duration where a share is asked for.</summary>
internal sealed class UnknownRule : DefinitionCheck
{
    public override string Id => "unknown-rule";

    public override IEnumerable<DefinitionProblem> Find(Drawing drawing) =>
        drawing.Facts.Rules is not { } rules
            ? []
            :
            [
                .. RulesIn(drawing)
                    .Where(reference => !rules.Knows(reference.Rule))
                    .Select(reference =>
                        Error(
                            reference.Node,
                            reference.Path,
                            $"{At(drawing, reference.Node).Vi}: không có quy định “{reference.Rule}”.",
                            $"{At(drawing, reference.Node).En}: there is no rule “{reference.Rule}”."
                        )
                    ),
                .. drawing
                    .Uses.Where(use =>
                        use.Use is RuleUse needed
                        && drawing.Facts.Rule(needed.Id) is { } value
                        && !needed.Content.IsInstanceOfType(value.Content)
                    )
                    .Select(use =>
                        Error(
                            use.Node.Id,
                            use.Use.Path,
                            $"{At(use.Node).Vi}: quy định “{((RuleUse)use.Use).Id}” có nội dung khác loại, không dùng được ở đây.",
                            $"{At(use.Node).En}: the rule “{((RuleUse)use.Use).Id}” is the wrong type for "
                                + "this setting."
                        )
                    ),
            ];

    /// <summary>Every rule that a definition names.</summary>
    internal static IEnumerable<(string? Node, string Path, string Rule)> RulesIn(Drawing drawing)
    {
        IEnumerable<(string? Node, string Path, string? Rule)> named =
        [
            (null, "circle.afterClose", drawing.Definition.Circle?.AfterClose),
            .. drawing
                .Definition.Spans.Index()
                .SelectMany(span =>
                    new[]
                    {
                        ((string?)null, $"spans[#{span.Index}].rule", span.Item.Rule),
                        (null, $"spans[#{span.Index}].ladder", span.Item.Ladder),
                        (null, $"spans[#{span.Index}].extension", span.Item.Extension),
                    }
                ),
            .. drawing
                .Definition.Start.Openings.Index()
                .SelectMany(indexed =>
                    new[]
                    {
                        ((string?)null, $"start.openings[#{indexed.Index}].minDays", indexed.Item.MinDays),
                        (null, $"start.openings[#{indexed.Index}].alert.after", indexed.Item.AlertAfter),
                        (null, $"start.openings[#{indexed.Index}].every.rule", indexed.Item.Every?.Rounds),
                    }
                ),
            .. drawing.Steps.SelectMany(step =>
                new[]
                {
                    ((string?)step.Id, "deadline.rule", step.Deadline?.Rule),
                    (step.Id, "deadline.ladder", step.Deadline?.Ladder),
                }
            ),
            .. drawing.Steps.SelectMany(step =>
                step.Reminders.Select(reminder =>
                    ((string?)step.Id, $"reminders[{reminder.Id}].rule", (string?)reminder.Rule)
                )
            ),
            .. drawing.UsesOf<RuleUse>().Select(use => ((string?)use.Node.Id, use.Use.Path, (string?)use.Use.Id)),
            .. drawing.Papers.SelectMany(paper =>
                paper
                    .Paper.Grounds.Where(id => id != PrintedPaper.ByCompetence)
                    .Select(id => (paper.Node, $"{paper.Path}.grounds", (string?)id))
            ),
            .. drawing.Mentions.SelectMany(mention =>
                mention
                    .References.Where(reference => reference.IsRule)
                    .Select(reference => (mention.Node, mention.Path, (string?)reference.Name))
            ),
        ];
        return named
            .Where(entry => !string.IsNullOrEmpty(entry.Rule))
            .Select(entry => (entry.Node, entry.Path, entry.Rule!));
    }
}
