using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Application.Cases;

/// <summary>Shows the dossier as a checklist.</summary>
internal static class DossierViews
{
    public static DossierView Build(CaseState @case, Definition definition, ViewContext context)
    {
        var lines = definition.Dossier.Select(line => Line(line, @case, context)).ToArray();
        return new DossierView(
            lines,
            lines.Count(line => line.Required && line.State == DossierState.Checked),
            lines.Count(line => line.Required)
        );
    }

    public static DossierLineView Line(DossierLine line, CaseState @case, ViewContext context)
    {
        var state = @case.Dossier.GetValueOrDefault(line.Code) ?? new DossierState(DossierState.None);
        // a paper is shown as expired once its last valid day has passed, even if no event has recorded that yet
        var shown =
            state.State is DossierState.Checked or DossierState.Have && state.ValidUntil < context.Today
                ? DossierState.Expired
                : state.State;
        return new DossierLineView(
            line.Code,
            context.Say(line.Name),
            line.Required && (line.When is null || state.State != DossierState.None),
            shown,
            state.PaperDate,
            state.ValidUntil,
            state.KeptAt,
            CaseLabels.Basis(line.Basis, state.PaperDate ?? context.Today, context),
            CaseLabels.Dossier(state with { State = shown }, context),
            state.CheckedBy is { } by ? context.NameOf(by) : null
        )
        {
            BasisRule = CaseLabels.BasisRule(line.Basis, state.PaperDate ?? context.Today, context),
            Scans = state.Scan is { } scan ? [new ScanView(scan)] : null,
            IsConditional = line is { Required: true, When: not null },
        };
    }
}
