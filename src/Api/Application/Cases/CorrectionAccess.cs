using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases;

/// <summary>What a viewer may correct in a case.</summary>
internal static class CorrectionAccess
{
    public static CorrectionRights RightsOf(PersonId person, FoundCase found, ViewContext context) =>
        new(found.State, found.Entries, found.Definition, context.Organisations, person, context.Today);

    /// <summary>Returns the fields that the viewer may correct. Fields that the viewer may not read are left out.</summary>
    public static HashSet<string> CorrectableFields(FoundCase found, SentForm sent, Viewer viewer)
    {
        var seesPrivate = PrivateFields.MaySee(viewer.Person, sent.Done.By, found.State);
        var step = StepDay.AddTo(found.Definition.Step(sent.Done.Step), found.Definition);
        var fields = CorrectionRights.FieldsOf(step, sent);
        return [.. fields.Where(IsVisible).Select(field => field.Id)];

        bool IsVisible(Field field) => (seesPrivate || !field.Private) && field.Fields.All(IsVisible);
    }
}
