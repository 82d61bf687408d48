using Procedures.Api.Application.Designing.Bundles;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Papers;
using Procedures.Publishing;

namespace Procedures.Api.Application.Designing;

public sealed record ChangeView(string? Node, TextView Text);

/// <summary>Says in sentences how two workflows of a procedure differ.</summary>
[Singleton]
public sealed class VersionComparison(
    DefinitionVersionStore versions,
    ShippedVersionStore shipped,
    ShippedFiles files,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    private static readonly Text NewProcedure = new(
        "Quy trình mới, chưa có phiên bản nào được công bố.",
        "This is a new procedure with no published version."
    );

    internal ChangeContext Context =>
        new(
            referenceData.Current.Rules,
            clock.Today,
            referenceData.Current.Province,
            referenceData.Current.Directory.Roles
        );

    /// <returns>null when one of the two is no version of this procedure</returns>
    public async Task<ChangeView[]?> BetweenAsync(string procedure, string from, string to, CancellationToken cancel)
    {
        var known = await versions.ListAsync(procedure, cancel);
        var before = await ReadAsync(from);
        var after = await ReadAsync(to);
        return before is null || after is null
            ? null
            : Between(WorkflowDocument.Parse(before), WorkflowDocument.Parse(after));

        async Task<string?> ReadAsync(string id) =>
            known.Any(version => version.Id == id) ? await versions.JsonAsync(id, cancel) : null;
    }

    /// <summary>All that a publication changes, also outside the workflow.</summary>
    /// <param name="inForce">null for a new procedure</param>
    public ChangeView[] ChangesOfDraft(WorkflowDocument? inForce, WorkflowDocument draft)
    {
        var pending = new PendingOverrides(draft.ToDefinition(), referenceData.Current, clock.Today);
        var workflowChanges = inForce is null ? [new(null, TextView.From(NewProcedure))] : Between(inForce, draft);
        return
        [
            .. workflowChanges,
            .. pending.Sentences.Select(sentence => new ChangeView(null, TextView.From(sentence))),
        ];
    }

    public ChangeView[] Between(WorkflowDocument before, WorkflowDocument after) =>
        [
            .. ChangesBetween(before, after)
                .Select(change => new ChangeView(change.Node, TextView.From(change.Sentence))),
        ];

    /// <summary>
    /// Describes a new version to a second person. What people have changed is listed in full.
    /// What comes unchanged from a shipped update is summed up by the release's notes.
    /// </summary>
    internal async Task<Text[]> DescribeForApproverAsync(WorkflowDocument before, WorkflowDocument after)
    {
        var changes = ChangesBetween(before, after).ToArray();
        var oldOrigin = await OriginOfAsync(before);
        var newOrigin = await OriginOfAsync(after);
        if (oldOrigin is null || newOrigin is null || NumberOf(newOrigin) <= NumberOf(oldOrigin))
            return [.. changes.Select(change => change.Sentence)];

        var releasePaths = DefinitionChanges.PathsBetween(oldOrigin, newOrigin);
        var officePaths = DefinitionChanges
            .PathsBetween(oldOrigin, before)
            .AddRange(DefinitionChanges.PathsBetween(newOrigin, after));
        var changesByIsShipped = changes.ToLookup(change =>
            releasePaths.Contains(change.Path) && !officePaths.Any(change.Touches)
        );
        var notes = files
            .Notes[after.ToDefinition().Id]
            .Where(note =>
                note.Version > NumberOf(oldOrigin) && changesByIsShipped[true].Any(change => note.Explains(change.Path))
            );
        var count = changesByIsShipped[true].Count();
        return
        [
            .. changesByIsShipped[false].Select(change => change.Sentence),
            new(
                $"Ngoài ra có {count} thay đổi lấy nguyên từ bản cập nhật của hệ thống, không do người quản trị viết.",
                $"In addition, {Plural.Format(count, "change comes", "changes come")} from a shipped update, not from the administrator."
            ),
            .. notes.Select(note => new Text(note.Vi, note.En)),
        ];

        static int NumberOf(WorkflowDocument workflow) => workflow.ToDefinition().Version;
    }

    private async Task<WorkflowDocument?> OriginOfAsync(WorkflowDocument workflow)
    {
        var definition = workflow.ToDefinition();
        var version = (await versions.ListAsync(definition.Id)).FirstOrDefault(stored =>
            stored.Id == definition.VersionId
        );
        return version?.Origin is { } origin && await shipped.JsonAsync(origin) is { } json
            ? WorkflowDocument.Parse(json)
            : null;
    }

    private IEnumerable<DefinitionChange> ChangesBetween(WorkflowDocument before, WorkflowDocument after)
    {
        var current = referenceData.Current;
        var templates = TemplateTexts.On(current.Shipped, current.Overrides, clock.Today);
        return DefinitionChanges
            .Between(before, after, Context)
            .Concat(WordingChanges.Between(before.ToDefinition(), after.ToDefinition(), templates));
    }
}
