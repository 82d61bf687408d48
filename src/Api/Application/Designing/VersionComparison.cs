using Procedures.Api.Application.Designing.Bundles;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Papers;
using Procedures.Publishing;

namespace Procedures.Api.Application.Designing;

public sealed record ChangeView(string? Node, TextView Text);

/// <summary>Says in sentences how two workflows of a procedure differ.</summary>
public sealed class VersionComparison(
    DefinitionVersionStore versions,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    private static readonly Text NewProcedure = new(
        "Quy trình mới, chưa có phiên bản nào được công bố.",
        "This is a new procedure with no published version."
    );

    /// <returns>null when one of the two is no version of this procedure</returns>
    public async Task<ChangeView[]?> BetweenAsync(string procedure, string from, string to, CancellationToken cancel)
    {
        var known = await versions.OfAsync(procedure, cancel);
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
    public ChangeView[] OfDraft(WorkflowDocument? inForce, WorkflowDocument draft)
    {
        var pending = new PendingOverrides(draft.ToDefinition(), referenceData.Current, clock.Today);
        var workflowChanges = inForce is null ? [new(null, TextView.Of(NewProcedure))] : Between(inForce, draft);
        return
        [
            .. workflowChanges,
            .. pending.Sentences.Select(sentence => new ChangeView(null, TextView.Of(sentence))),
        ];
    }

    public ChangeView[] Between(WorkflowDocument before, WorkflowDocument after) =>
        [.. ChangesBetween(before, after).Select(change => new ChangeView(change.Node, TextView.Of(change.Sentence)))];

    internal IEnumerable<DefinitionChange> ChangesBetween(WorkflowDocument before, WorkflowDocument after)
    {
        var current = referenceData.Current;
        var templates = TemplateTexts.On(current.Shipped, current.Overrides, clock.Today);
        return DefinitionChanges
            .Between(before, after, current.Rules, clock.Today, current.Province, current.Directory.Roles)
            .Concat(WordingChanges.Between(before.ToDefinition(), after.ToDefinition(), templates));
    }
}
