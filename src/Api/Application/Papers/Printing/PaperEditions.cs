using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Rules;
using Procedures.Overrides;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>An edition, ready to print with.</summary>
/// <param name="Data">the reference data with the edition's rule values and competence table</param>
internal sealed record OpenEdition(PaperEdition Edition, TemplateCatalogue Catalogue, ReferenceData Data);

/// <summary>
/// Gives each paper the templates and rule values of the release that created it. The office's overrides still apply.
/// </summary>
[Singleton]
public sealed class PaperEditions(PaperEditionStore store, TemplateCatalogue catalogue)
{
    private readonly ConcurrentDictionary<string, EarlierEdition> earlierEditions = [];

    /// <summary>The number of this program's edition.</summary>
    public int Current => store.Current.Number;

    /// <summary>Returns the number of the edition that was in use at that time.</summary>
    public int GetNumber(Instant time) => store.Find(time).Number;

    internal async Task<OpenEdition> OpenAsync(int number, ReferenceData data)
    {
        var edition = store[number];
        if (edition.Name == store.Current.Name)
            return new(edition, catalogue, data);
        var loaded = await LoadAsync(edition);
        return new(edition, loaded.Catalogue, loaded.ApplyTo(data));
    }

    internal async Task<MergeFieldRevision> RevisionOfAsync(int number) =>
        store[number].Name == store.Current.Name
            ? MergeFieldRevision.Namesakes
            : (await LoadAsync(store[number])).Revision;

    private async Task<EarlierEdition> LoadAsync(PaperEdition edition) =>
        earlierEditions.GetValueOrDefault(edition.Name)
        ?? earlierEditions.GetOrAdd(edition.Name, new EarlierEdition(await store.FilesOfAsync(edition)));

    private sealed class EarlierEdition(Shipped files)
    {
        private readonly ConditionalWeakTable<ReferenceData, ReferenceData> dataCache = [];

        public TemplateCatalogue Catalogue { get; } = new(files);

        public MergeFieldRevision Revision { get; } = MergeFieldRevisions.Detect(files);

        public ReferenceData ApplyTo(ReferenceData data) => dataCache.GetValue(data, WithEditionRules);

        private ReferenceData WithEditionRules(ReferenceData data) =>
            data with
            {
                Rules = files.Rules.WithOverrides(data.Overrides),
                Competence = files.Competence.ApplyOverrides(data.Overrides),
            };
    }
}
