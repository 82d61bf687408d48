using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Publishing;

namespace Procedures.Api.Application.Designing;

public sealed record ChangeView(string? Node, TextView Text);

/// <summary>Says in sentences how two drawings of a procedure differ.</summary>
public sealed class VersionComparison(
    DefinitionVersionStore versions,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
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

    public ChangeView[] Between(WorkflowDocument before, WorkflowDocument after)
    {
        var current = referenceData.Current;
        var changes = DefinitionChanges.Between(
            before,
            after,
            current.Rules,
            clock.Today,
            current.Province,
            current.Directory.Roles
        );
        return [.. changes.Select(change => new ChangeView(change.Node, TextView.Of(change.Sentence)))];
    }
}
