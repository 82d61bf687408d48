using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Database.Cryptography;
using Procedures.Api.Storage.Rules;
using Procedures.Overrides;
using Procedures.Running;

namespace Procedures.Api.Storage.Papers;

/// <summary>The shipped templates, rule values and regulations with which this installation made papers for some time.</summary>
/// <param name="Number">its position in the installation's history, from 0</param>
/// <param name="Name">the hash of its files, or the name of one of the <see cref="EarlierEditions"/></param>
/// <param name="From">when a program with these files first started, by the clock of cases</param>
public sealed record PaperEdition(int Number, string Name, Instant From);

/// <summary>Keeps every edition that this installation has run with, so that an upgrade rewords no paper.</summary>
[Singleton]
public sealed class PaperEditionStore(IDatabase database, SettingStore settings, ShippedFiles shipped, CaseClock clock)
{
    private const string EditionSetting = "paper-edition.";
    private const string FilesSetting = "paper-files.";
    private static readonly string[] Folders = ["templates", "rules", "regulations"];

    private static readonly Statement ReadEditions = new(
        $"select value from settings where name like '{EditionSetting}%'"
    );
    private static readonly Statement ReadShippedDefinitions = new(
        "select version_id, created_at from definitions where author is null"
    );
    private static readonly Statement ReadLastEntry = new("select coalesce(max(at), 0) from case_events")
    {
        IsLong = true,
    };

    /// <summary>Oldest first. The last is the edition of this program.</summary>
    private ImmutableArray<PaperEdition> editions = [];

    public PaperEdition Current => editions[^1];

    public PaperEdition this[int number] => editions.ElementAtOrDefault(number) ?? Current;

    /// <summary>The first edition also covers the time before it, because a demo's history lies in that time.</summary>
    public PaperEdition Find(Instant time) => editions.LastOrDefault(edition => edition.From <= time) ?? editions[0];

    public async Task<Shipped> FilesOfAsync(PaperEdition edition)
    {
        if (await settings.GetAsync(FilesSetting + edition.Name) is not { } stored)
            return new(EarlierEditions.FilesOf(edition.Name));
        var json = Packed.Open(Convert.FromBase64String(stored));
        return new(JsonSerializer.Deserialize<Dictionary<string, string>>(json)!);
    }

    /// <summary>
    /// Adds this program's edition, unless it is the last one already. Call it before this program's workflows are imported, because the
    /// stored workflows tell which releases ran here before.
    /// </summary>
    internal async Task LoadAsync(CancellationToken cancel)
    {
        var files = JsonSerializer.SerializeToUtf8Bytes(CurrentFiles(), CaseJson.Options);
        var name = Convert.ToHexStringLower(Hashes.Compute(files));
        editions = await ReadAsync(cancel);
        // if two hosts add an edition at once, the first write is kept
        while (editions.LastOrDefault()?.Name != name)
        {
            var added = editions.IsEmpty ? await FindEarlierAsync(cancel) : [];
            added.Add(new(editions.Length + added.Count, name, await StartTimeAsync(cancel)));
            var packed = SettingStore.BuildSetIfMissingCall(
                FilesSetting + name,
                Convert.ToBase64String(Packed.Pack(files))
            );
            await database.WriteAsync([packed, .. added.Select(BuildAddCall)], cancel);
            editions = await ReadAsync(cancel);
        }
    }

    /// <summary>A new edition begins after the last stored entry, even if the clock is behind.</summary>
    private async Task<Instant> StartTimeAsync(CancellationToken cancel)
    {
        var lastEntry = await database.SingleAsync(ReadLastEntry.With(), row => row.Long(0), cancel);
        return new(Math.Max(clock.Now.Milliseconds, lastEntry + 1));
    }

    private SortedDictionary<string, string> CurrentFiles()
    {
        var files = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var folder in Folders)
        foreach (var (name, text) in shipped.Shipped.ReadFolder(folder, extension: ""))
            files[$"{folder}/{name}"] = text;
        return files;
    }

    /// <summary>A release imported its workflows at its first start, so their time is the time of that upgrade.</summary>
    private async Task<List<PaperEdition>> FindEarlierAsync(CancellationToken cancel)
    {
        var imports = await database.ListAsync(
            ReadShippedDefinitions.With(),
            row => (Version: row.Text(0), At: row.Instant(1)),
            cancel
        );
        var found = new List<PaperEdition>();
        foreach (var edition in EarlierEditions.All)
        {
            var times = imports.Where(import => edition.WorkflowVersions.Contains(import.Version)).ToList();
            if (times.Count > 0)
                found.Add(new(found.Count, edition.Name, clock.FromReal(times.MinBy(time => time.At.Milliseconds).At)));
        }
        return found;
    }

    private async Task<ImmutableArray<PaperEdition>> ReadAsync(CancellationToken cancel)
    {
        var stored = await database.ListAsync(ReadEditions.With(), row => row.Text(0), cancel);
        var read = stored.Select(json => JsonSerializer.Deserialize<PaperEdition>(json, CaseJson.Options)!);
        return [.. read.OrderBy(edition => edition.Number)];
    }

    private static Call BuildAddCall(PaperEdition edition) =>
        SettingStore.BuildSetIfMissingCall(
            FormattableString.Invariant($"{EditionSetting}{edition.Number}"),
            JsonSerializer.Serialize(edition, CaseJson.Options)
        );
}
