using Microsoft.AspNetCore.Components;

namespace Procedures.Api.Portal.Shared.Forms.Types;

public sealed class OrganisationField : ChoiceField
{
    protected override RenderFragment Chooser =>
        Labelled(UsesSearchPage ? SearchPicker(T("Tìm tổ chức", "Find an organisation")) : DropDown);
}
