using System.Text.Json.Serialization;
using Procedures.Overrides;

namespace Procedures.Rules;

/// <summary>One edition of a regulation. A later edition replaces it.</summary>
/// <param name="From">the first day in force; null: its date</param>
public sealed record Generation(string Type, string Number, DateOnly Date, string Issuer, DateOnly? From)
{
    [JsonIgnore]
    public DateOnly FirstDay => From ?? Date;

    /// <summary>The document that a basis cites. Its first day is not known.</summary>
    public static Generation FromBasis(LegalBasis basis) =>
        new(basis.Type, basis.Number, basis.Date, basis.Issuer, null);

    /// <summary>Whether both have the same number and date.</summary>
    public bool IsSameAs(Generation? other) => Number == other?.Number && Date == other.Date;

    public LegalBasis AsBasis(string? article) => new(Type, Issuer, Number, Date, article, null);
}

/// <summary>Knows which text of a regulation replaced which.</summary>
public sealed class Regulations
{
    public static readonly Regulations None = new([], []);

    /// <summary>The generations of each regulation, oldest first.</summary>
    private readonly Generation[][] regulations;

    /// <summary>
    /// An index by the number and date of each generation, because every lookup of a rule value reads it.
    /// </summary>
    private readonly Dictionary<(string Number, DateOnly Date), Place> places = [];

    /// <param name="FirstLater">the index of the first generation that replaces this one</param>
    private sealed record Place(Generation Named, Generation[] Generations, int FirstLater);

    private Regulations(Generation[][] regulations, IReadOnlyList<UploadedEditionHistory> own)
    {
        this.regulations = regulations;
        foreach (var generations in regulations)
        foreach (var (index, generation) in generations.Index())
            places.TryAdd((generation.Number, generation.Date), new(generation, generations, index + 1));
        // values may still cite a number or a date that the office has corrected since
        foreach (var history in own)
        {
            var corrected = places[(history.Latest.Edition.Number, history.Latest.Edition.Date)];
            foreach (var former in history.Versions.Select(version => version.Edition))
                places.TryAdd(
                    (former.Number, former.Date),
                    new(former, corrected.Generations, corrected.FirstLater - 1)
                );
        }
    }

    /// <summary>Reads files that list the generations under the name of each regulation.</summary>
    public static Regulations Load(IEnumerable<string> jsonTexts) =>
        new(
            [
                .. jsonTexts.SelectMany(json =>
                    JsonSerializer
                        .Deserialize<Dictionary<string, Generation[]>>(json, JsonSerializerOptions.Web)!
                        .Values
                ),
            ],
            own: []
        );

    /// <summary>Adds the office's editions. For a shipped edition, the office's first day counts.</summary>
    public Regulations WithOverrides(OverrideSet overrides)
    {
        var uploaded = UploadedEdition.List(overrides);
        if (uploaded.Count == 0)
            return this;
        var all = regulations.Select(generations => generations.ToList()).ToList();
        foreach (var (edition, named) in uploaded.Select(history => history.Latest))
        {
            var isKnown = all.Exists(generations => generations.Exists(known => known.IsSameAs(named)));
            var corrected = uploaded.FirstOrDefault(history => history.HasOrHadNumberAndDateOf(named))?.Latest.Edition;
            var replaced = isKnown ? named : corrected ?? named;
            var first = replaced ?? edition;
            if (!all.Exists(generations => generations.Exists(first.IsSameAs)))
                all.Add([first]);
            foreach (
                var generations in all.Where(known => known.Exists(first.IsSameAs) || known.Exists(edition.IsSameAs))
            )
            {
                generations.RemoveAll(edition.IsSameAs);
                generations.Insert(generations.FindLastIndex(earlier => earlier.Date <= edition.Date) + 1, edition);
            }
        }
        return new([.. all.Select(generations => generations.ToArray())], uploaded);
    }

    /// <summary>
    /// Finds the regulation with an edition that matches, and returns its edition in force on the date.
    /// </summary>
    /// <returns>Null if no regulation has such a generation, or none is in force yet.</returns>
    public Generation? FindInForce(Func<Generation, bool> isNamed, DateOnly day) =>
        places
            .Values.FirstOrDefault(place => isNamed(place.Named))
            ?.Generations.LastOrDefault(generation => generation.FirstDay <= day);

    /// <summary>Returns the later text that is in force on the day in place of a basis, or null.</summary>
    public Generation? FindReplacement(LegalBasis? basis, DateOnly day) =>
        SuccessorsOf(basis).LastOrDefault(generation => generation.FirstDay <= day);

    /// <summary>The editions that replace a basis sooner or later, oldest first.</summary>
    public IEnumerable<Generation> SuccessorsOf(LegalBasis? basis) =>
        basis is not null && places.TryGetValue((basis.Number, basis.Date), out var place)
            ? place.Generations.Skip(place.FirstLater)
            : [];
}
