using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Register;
using Procedures.Organisations;

namespace Procedures.Api.Application.Register;

/// <summary>Limits the reading and searching of members' details to the cells in which the viewer may see them.</summary>
internal static class DetailAccess
{
    public static bool MaySee(Viewer viewer, OrganisationId cell, OrganisationDirectory directory) =>
        directory.Find(cell) is not null
        && RegisterRights.MaySeeDetailsOf(cell, viewer.Person, directory, viewer.Today);

    /// <summary>Returns a filter that searches one of the members' details instead of their names.</summary>
    /// <param name="detail">null for the name</param>
    public static MemberFilter WithDetailSearch(
        MemberFilter filter,
        string? detail,
        Viewer viewer,
        OrganisationDirectory directory
    )
    {
        if (
            QueryValues.OneOf("detail", detail, DetailSearch.Choices) is not { } id
            || TextFolding.Fold(filter.Query).Length == 0
        )
            return filter;
        var cells = directory
            .All.Select(organisation => organisation.Id)
            .Where(cell => MaySee(viewer, cell, directory));
        return filter with { Query = null, Detail = new(id, filter.Query!), Cells = [.. cells] };
    }
}
