using Procedures.Api.Application.Designing.Flowcharts;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Designing;
using Procedures.Definitions;

namespace Procedures.Api.Application.Designing.Descriptions;

/// <summary>Describes the version in force to every official, and the latest draft to an administrator.</summary>
[Singleton]
public sealed class ProcedureDescriptions(
    DefinitionStore definitions,
    DefinitionVersionStore versions,
    VersionComparison comparison,
    ViewContexts views
)
{
    /// <param name="draft">the latest version, published or not, with its restricted steps</param>
    /// <returns>null when there is no such procedure, or the viewer may not read it</returns>
    public async Task<ProcedureDescription?> FindAsync(
        Viewer viewer,
        string procedure,
        bool draft,
        CancellationToken cancel
    )
    {
        if (draft && !viewer.Administrator)
            return null;
        var all = await versions.ListAsync(procedure, cancel);
        var inForce = definitions.Latest(procedure)?.VersionId;
        if (
            all.FirstOrDefault(candidate => draft ? candidate.IsLatest : candidate.Id == inForce) is not { } version
            || await ReadAsync(version, cancel) is not { } file
        )
            return null;

        var context = views.Context(viewer, Language.Vietnamese);
        var whole = file.ToDefinition();
        var visible = draft ? whole : whole.ForOutsiders();
        var describer = new ProcedureDescriber(visible, context);
        var lists = describer.Lists().ToList();
        var previous = all.Where(candidate =>
                candidate is { IsDraft: false, Undone: false } && candidate.Version < version.Version
            )
            .MaxBy(candidate => candidate.Version);
        // A sentence about a change may name a restricted step or paper.
        if (
            previous is not null
            && await ReadAsync(previous, cancel) is { } before
            && (draft || (HidesNothing(whole) && HidesNothing(before.ToDefinition())))
        )
        {
            var changes = comparison.Between(before, file).Select(change => change.Text.Vi);
            lists.Add(
                new(
                    $"Thay đổi so với phiên bản {previous.Version}",
                    [.. changes.DefaultIfEmpty("Các bước giữ nguyên.")]
                )
            );
        }
        return new()
        {
            Name = whole.Name.Vi,
            NameEn = whole.Name.En,
            Version = version.Version,
            IsDraft = version.IsDraft,
            Day = (version.PublishedAt ?? version.SavedAt).Day,
            Office = context.Organisations.NameOf(context.Organisations.Root),
            Purpose = describer.Purpose(),
            Grounds = describer.Grounds(),
            Phases = describer.Phases(),
            Visible = visible,
            Lists = [.. lists.Where(list => list.Items.Count > 0)],
        };
    }

    public Flowchart FlowchartOf(ProcedureDescription description, Viewer viewer, Language language) =>
        Flowchart.Build(description.Visible, views.Context(viewer, language));

    /// <summary>False for a retired procedure, and for one that was generated for a step of another procedure.</summary>
    public bool IsInForce(string procedure) => definitions.Published.Any(definition => definition.Id == procedure);

    private static bool HidesNothing(Definition definition) => ReferenceEquals(definition.ForOutsiders(), definition);

    private async Task<WorkflowDocument?> ReadAsync(DefinitionVersion version, CancellationToken cancel) =>
        await versions.JsonAsync(version.Id, cancel) is { } json ? WorkflowDocument.Parse(json) : null;
}
