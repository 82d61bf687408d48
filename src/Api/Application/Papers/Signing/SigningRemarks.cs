using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.Projecting;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Signing;

/// <summary>Records signing actions as remarks in the history of their cases.</summary>
[Singleton]
public sealed class SigningRemarks(ViewContexts views)
{
    /// <summary>A restricted step of an ordinary case gets no remark, because everybody who sees the case reads its remarks.</summary>
    public IEnumerable<(CaseId, Command)> CreateCommands(CaseState @case, string step, Viewer by, string text)
    {
        var isRestrictedStep = Projection.ClassOf(step, @case.Class, views.Definition(@case)).IsNeedToKnow();
        if (isRestrictedStep && !@case.Class.IsNeedToKnow())
            return [];
        var actor = Actors.FromViewer(by, @case.Organisation, views.Context(by, Language.Vietnamese));
        return [(@case.Id, new AddComment(text) { By = actor })];
    }
}
