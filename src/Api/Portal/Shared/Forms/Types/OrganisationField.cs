using Microsoft.AspNetCore.Components;

namespace Procedures.Api.Portal.Shared.Forms.Types;

public sealed class OrganisationField : ChoiceField
{
    protected override RenderFragment Chooser =>
        Labelled(IsSearched ? Searched(T("Tìm tổ chức", "Find an organisation")) : DropDown);
}
