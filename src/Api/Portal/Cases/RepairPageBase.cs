using Microsoft.AspNetCore.Components;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Running;

namespace Procedures.Api.Portal.Cases;

/// <summary>A page about one fault of a case. It redirects to the case if the fault no longer exists.</summary>
public abstract class RepairPageBase : PortalPage
{
    [Parameter]
    public string Id { get; set; } = "";

    [Parameter]
    public int Token { get; set; }

    [Inject]
    internal CaseQueries Cases { get; set; } = default!;

    [Inject]
    internal ProcedureQueries Procedures { get; set; } = default!;

    protected CaseView? View { get; private set; }
    protected FaultView? Fault { get; private set; }
    protected IReadOnlyList<ProcedureStepView> Steps { get; private set; } = [];

    protected virtual bool IsOffered(CaseView found) => true;

    protected override async Task LoadAsync()
    {
        if (
            !Guid.TryParse(Id, out var guid)
            || await Cases.CaseAsync(Viewer, new CaseId(guid), Language) is not { } found
        )
        {
            ShowNotFound();
            return;
        }
        Fault = IsOffered(found) ? found.Faults.FirstOrDefault(fault => fault.Token == Token) : null;
        if (Fault is null)
        {
            Go($"/cases/{found.Id}");
            return;
        }
        View = found;
        Steps = (await Procedures.FindAsync(Viewer, found.Procedure.Id, Language))?.Steps ?? [];
    }

    /// <summary>Returns the posted repair. If none was chosen, it refuses the form and returns null.</summary>
    protected RepairAct? ReadActOrRefuse()
    {
        if (Enum.TryParse<RepairAct>(PostedText("repair"), out var act))
            return act;
        Refuse(FormErrors.ForField("act", T("Đề nghị chọn cách xử lý.", "Choose an action.")));
        return null;
    }
}
