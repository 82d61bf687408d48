using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Api.Application.Designing.Flowcharts;

/// <summary>Texts about a step for flowcharts and descriptions.</summary>
internal static class StepWords
{
    private static readonly Dictionary<string, StepKind> Kinds = StepKinds.All.ToDictionary(kind =>
        JsonNamingPolicy.KebabCaseLower.ConvertName(kind.ShortName.Replace("Flow", "", StringComparison.Ordinal))
    );

    public static StepKind? KindOf(Node node) => Kinds.GetValueOrDefault(node.Kind);

    public static string PortName(Definition definition, Node node, string port, ViewContext context) =>
        context.Say(
            node switch
            {
                HumanStep step when step.Outcome(port) is { } outcome => outcome.Label,
                _ when definition.Layout.PortNames.TryGetValue((node.Id, port), out var name) => name,
                _ => KindOf(node)?.Ports.FirstOrDefault(candidate => candidate.Id == port)?.Label
                    ?? KindOf(node)?.Outcomes.FirstOrDefault(candidate => candidate.Id == port)?.Label
                    ?? new Text(port),
            }
        );

    /// <summary>Returns who does the step and in what time, according to the workflow.</summary>
    public static string Caption(Node node, ViewContext context) =>
        node switch
        {
            HumanStep step => JoinParts(DescribeAssignees(step.Who, context), DescribeTimeLimit(step, context)),
            { OnlySends: true } and ISendingStep => context.Say("gửi hệ thống khác", "to another system"),
            { OnlySends: true } notice => context.Say("gửi ", "to ") + DescribeAssignees(notice.MailsTo, context),
            _ => "",
        };

    public static string JoinParts(params string?[] parts) =>
        string.Join(" · ", parts.Where(part => !string.IsNullOrEmpty(part)));

    public static string DescribeAssignees(ImmutableArray<Who> who, ViewContext context) =>
        string.Join(
            context.Say(" hoặc ", " or "),
            who.Select(assignee =>
                assignee.Role is not { } role ? context.Say("người được nêu trong hồ sơ", "a person named in the case")
                : Places.All.FirstOrDefault(place => place.Id == assignee.Of).Name is { } at
                    ? $"{context.Role(role)} · {context.Say(at)}"
                : context.Role(role)
            )
        );

    public static string DescribeTimeLimit(HumanStep step, ViewContext context)
    {
        if (step.Deadline?.Rule is { } rule)
        {
            if (!context.Rules.TryAt(rule, context.Today, out var value) || value.Short is not { } time)
                return "";
            // an assumed time must not read like a legal limit
            return value.State == Confidence.Assumed
                ? context.Say($"khoảng {time.Vi}", $"about {time.En}")
                : context.Say(time);
        }
        return step.Deadline?.Lasts.FirstOrDefault(length => length.When is null) is { } usual
            ? context.Say(usual.Length.Vi, usual.Length.En)
            : "";
    }
}
