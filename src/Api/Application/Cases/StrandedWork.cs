using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.WorkItems;

namespace Procedures.Api.Application.Cases;

/// <param name="Post">"Trưởng ban tổ chức, Đảng bộ xã A"</param>
public sealed record StrandedHolderView(int Person, string Name, string Post, int Items);

/// <summary>Shows the administrator the tasks whose assignees cannot sign in.</summary>
[Singleton]
public sealed class StrandedWork(StrandedWorkStore store, ViewContexts views)
{
    public const int MaxItems = 200;

    public async Task<IReadOnlyList<StrandedHolderView>> AssigneesAsync(Viewer viewer, Language language)
    {
        if (!viewer.Administrator)
            return [];
        var context = views.Context(viewer, language);
        return (await store.AssigneesAsync(MaxItems)).ConvertAll(assignee =>
        {
            var organisation = context.OrganisationName(assignee.Organisation);
            return new StrandedHolderView(
                assignee.Person.Value,
                assignee.Name,
                $"{context.Role(assignee.Role, assignee.Organisation)}, {organisation}",
                assignee.Items
            );
        });
    }
}
