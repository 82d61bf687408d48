using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases;

/// <summary>Display texts for states, kinds and reasons that are stored as ids.</summary>
internal static class CaseLabels
{
    public static string State(CaseStatus status, ViewContext context) =>
        status switch
        {
            CaseStatus.Running => context.Say("Đang xử lý", "In progress"),
            CaseStatus.Suspended => context.Say("Tạm dừng", "Suspended"),
            CaseStatus.Finished => context.Say("Đã kết thúc", "Finished"),
            CaseStatus.Withdrawn => context.Say("Đã rút", "Withdrawn"),
        };

    public static string Id(CaseStatus status) => status.ToString().ToLowerInvariant();

    public static string Dossier(string state, ViewContext context) => context.Say(DossierState.NameOf(state));

    /// <summary>
    /// A paper that the system printed counts as checked, but its label does not say that a person checked it.
    /// </summary>
    public static string Dossier(DossierState line, ViewContext context) =>
        line is { State: DossierState.Checked, CheckedBy: null }
            ? context.Say("Đã có trong hệ thống", "In the system")
            : Dossier(line.State, context);

    /// <summary>The name of the case's outcome: the label of the finish node that produced it.</summary>
    public static string? Outcome(CaseState @case, Definition definition, ViewContext context)
    {
        if (@case.Outcome is not { } outcome)
            return null;
        if (definition.Nodes.Values.OfType<FinishNode>().FirstOrDefault(node => node.Result == outcome) is { } finish)
            return context.Say(finish.Label)
                + (@case.EnteredLater ? context.Say(" (nhập sau)", " (entered retrospectively)") : "");
        return PeriodEnds.NameOf(outcome) is { } ended ? context.Say(ended) : State(@case.Status, context);
    }

    public static StepReference Step(string id, Definition definition, ViewContext context) =>
        definition.Nodes.GetValueOrDefault(id) is { } node
            ? new StepReference(id, node.Kind, context.Say(node.Label))
            {
                Question = node is HumanStep { Question: { } question } ? context.Say(question) : null,
                Icon = StepKinds.Find(node.TypeName)?.Icon ?? "circle",
            }
        : definition.Interrupts.FirstOrDefault(candidate => candidate.Id == id) is { } interrupt
            ? new StepReference(id, "interrupt", context.Say(interrupt.Name))
        : new StepReference(id, "unknown", id);

    /// <summary>Returns the name of one part of a step that is done in parts.</summary>
    public static string? Part(string step, string? part, Definition definition, ViewContext context) =>
        part is not null
        && definition.Nodes.GetValueOrDefault(step) is HumanStep human
        && human.Outcome(part) is { } named
            ? context.Say(named.Label)
            : null;

    /// <summary>The value of a basis that is a rule id, as "id@version". Null for any other basis.</summary>
    public static string? BasisRule(string? basis, DateOnly on, ViewContext context) =>
        basis is not null && context.Rules.TryAt(basis, on, out var rule) ? rule.Recorded : null;

    /// <summary>Turns a rule id into the rule's text and source. Any other value is already text and is returned unchanged.</summary>
    public static string? Basis(string? basis, DateOnly on, ViewContext context)
    {
        if (basis is null || !context.Rules.IsKnown(basis))
            return basis;
        return context.Rules.TryAt(basis, on, out var rule) ? context.Say(rule.ViWithSource, rule.EnWithSource) : null;
    }
}
